const blocks =
  'blockquote caption center dd details div dl dt figcaption figure h1 h2 h3 h4 h5 h6 hr li ol p pre section summary table tbody tfoot thead tr ul'
const phrases =
  'a abbr b big code col colgroup del em font i iframe ins kbd mark picture q s samp script small source span strike strong style sub sup tt u var video wbr'

const blockTags = new Set(blocks.split(' '))
const phraseTags = new Set(phrases.split(' '))

// A comment, a script or style with its content, a tag, an entity or white space.
const markup =
  /<!--[^]*?(?:-->|$)|<(script|style)\b[^]*?<\/\1>|<(\/?)([a-z][a-z\d-]*)((?:\s(?:"[^"<]*"|'[^'<]*'|[^"'<>])*)?\/?)>|(&#?\w+;)|\s+/gi

/**
 * Returns the text of an HTML fragment, with a line for each block and table row. The result is not safe as HTML.
 * A tag that is not a common element, such as the placeholder <release-name>, stays in the text.
 */
export function htmlText(html: string, decodeEntity: (entity: string) => string): string {
  const preformatted = /^\s*<pre\b/i.test(html)
  const text = html.replace(
    markup,
    (match, _script?: string, closing?: string, name?: string, attributes?: string, entity?: string) => {
      if (entity) return decodeEntity(entity)
      if (!match.startsWith('<')) return preformatted ? match : ' '
      const tag = name?.toLowerCase()
      if (tag === undefined || phraseTags.has(tag)) return ''
      if (tag === 'br' || blockTags.has(tag)) return '\n'
      if (tag === 'td' || tag === 'th') return closing ? '' : '\t'
      if (tag === 'img') return /\salt\s*=\s*(["'])(.*?)\1/i.exec(attributes ?? '')?.[2] ?? ''
      return match
    },
  )
  return preformatted ? text : text.replace(/\s+/g, separator)
}

/** Reduces a run of white space to its strongest separator. A tab starts a table cell. */
function separator(space: string): string {
  if (space.includes('\n')) return '\n'
  return space.includes('\t') ? ' | ' : ' '
}
