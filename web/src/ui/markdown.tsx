import MarkdownIt from 'markdown-it'
import { createElement, useMemo, type ReactNode } from 'react'
import { htmlText } from './html-text'
import { sanitize } from './text'
import './markdown.css'

// HTML is parsed only so that its tags can be dropped. The parser's own HTML output is never used.
const parser = new MarkdownIt({ html: true })

type Token = ReturnType<typeof parser.parse>[number]

const elements = new Set([
  'p',
  'blockquote',
  'ul',
  'ol',
  'li',
  'em',
  'strong',
  's',
  'table',
  'thead',
  'tbody',
  'tr',
  'th',
  'td',
])

/** Renders untrusted Markdown. It has no HTML and no images, and links only to absolute http and https URLs. */
export default function Markdown({ text }: { text: string }) {
  const nodes = useMemo(() => render(parser.parse(text, {})), [text])
  return <div className="markdown">{nodes}</div>
}

/** Turns a flat list of opening, closing and leaf tokens into a tree. */
function render(tokens: Token[]): ReactNode[] {
  const open: { token: Token; siblings: ReactNode[] }[] = []
  let nodes: ReactNode[] = []
  for (const [key, token] of tokens.entries()) {
    if (token.nesting === 0) {
      nodes.push(leaf(token, key))
    } else if (token.nesting === 1) {
      open.push({ token, siblings: nodes })
      nodes = []
    } else {
      const parent = open.pop()
      if (!parent) continue
      parent.siblings.push(container(parent.token, key, nodes))
      nodes = parent.siblings
    }
  }
  return nodes
}

function container(token: Token, key: number, children: ReactNode[]): ReactNode {
  const href = String(token.attrGet('href') ?? '')
  if (token.tag === 'a' && /^https?:\/\//i.test(href)) {
    return (
      <a key={key} href={href} title={href} target="_blank" rel="noopener noreferrer nofollow">
        {children}
      </a>
    )
  }
  // The page has its own first two heading levels.
  const level = /^h(\d)$/.exec(token.tag)?.[1]
  if (level) return createElement(`h${Math.min(Number(level) + 2, 6)}`, { key }, children)
  if (token.hidden || !elements.has(token.tag)) return children
  const start = token.attrGet('start')
  return createElement(token.tag, { key, start: start === null ? undefined : Number(start) }, children)
}

function leaf(token: Token, key: number): ReactNode {
  const text = sanitize(token.content)
  switch (token.type) {
    case 'inline':
      return render(token.children ?? [])
    case 'text':
    case 'image': // its alternative text
      return text
    case 'softbreak':
      return ' '
    case 'hardbreak':
    case 'hr':
      return createElement(token.tag, { key })
    case 'code_inline':
      return <code key={key}>{text}</code>
    case 'fence':
    case 'code_block':
      return (
        <pre key={key}>
          <code>{text}</code>
        </pre>
      )
    case 'html_inline':
      return withBreaks(htmlText(token.content, decodeEntity), key)
    case 'html_block': {
      const content = htmlText(token.content, decodeEntity).trim()
      if (!content) return null
      return /^\s*<pre\b/i.test(token.content) ? (
        <pre key={key}>{sanitize(content)}</pre>
      ) : (
        <p key={key}>{withBreaks(content, key)}</p>
      )
    }
    default:
      return null
  }
}

const decodeEntity = (entity: string) => parser.utils.unescapeAll(entity)

function withBreaks(text: string, key: number): ReactNode[] {
  return text
    .split('\n')
    .flatMap((line, i) => (i === 0 ? [sanitize(line)] : [<br key={`${key}.${i}`} />, sanitize(line)]))
}
