import { visit, type Document, type ErrorCode, type YAMLError } from 'yaml'

/** Where to correct a document, and how. The cause never quotes the text. */
export interface Mistake {
  offset: number
  cause: string
}

/** Describes the common errors. The parser's own messages can quote the text. */
const causes: Partial<Record<ErrorCode, string>> = {
  BAD_ALIAS: 'a value starts with * or &; quote the value',
  BAD_DQ_ESCAPE: 'invalid escape sequence; use single quotes',
  BAD_INDENT: 'wrong indentation, or a missing closing bracket',
  BAD_SCALAR_START: 'a value starts with a reserved character; quote the value',
  BLOCK_AS_IMPLICIT_KEY: 'unexpected colon; quote the value, or correct the indentation',
  MISSING_CHAR: 'a closing quote, colon, comma or space is missing',
  MULTILINE_IMPLICIT_KEY: 'a colon, or the space after it, is missing',
  TAB_AS_INDENT: 'indent with spaces, not tabs',
  TAG_RESOLVE_FAILED: 'a value starts with !; quote the value',
  UNEXPECTED_TOKEN: 'unexpected text; if it is part of a value, quote the value',
}

/** Finds the mistake behind an error. The parser reports where it noticed it, which can be on another line. */
export function locateMistake(source: string, doc: Document.Parsed | undefined, error: YAMLError): Mistake {
  const [start] = error.pos
  const quote = doc && error.code === 'MISSING_CHAR' ? unclosedQuote(source, doc, start) : undefined
  if (quote !== undefined) return { offset: quote, cause: 'the closing quote is missing' }

  // A line that is indented too far continues the value above it, which then becomes a key of several lines.
  const key = doc?.errors.find(({ code, pos }) => code === 'MULTILINE_IMPLICIT_KEY' && pos[0] === start)
  if (key && error.code === 'BLOCK_AS_IMPLICIT_KEY') {
    const lastLine = source.lastIndexOf('\n', key.pos[1] - 1)
    return { offset: skipBlanks(source, Math.max(lastLine, start)), cause: 'this line is indented too far' }
  }

  const offset = error.code === 'BAD_INDENT' ? skipBlanks(source, start) : start
  return { offset, cause: causes[error.code] ?? error.code.toLowerCase().replaceAll('_', ' ') }
}

/** Returns the start of the quoted string that ends at an offset without its closing quote. */
function unclosedQuote(source: string, doc: Document.Parsed, offset: number): number | undefined {
  let found: number | undefined
  visit(doc, {
    Scalar(_, { type, range }) {
      if (!type?.startsWith('QUOTE') || range?.[1] !== offset) return
      const isClosed = offset - range[0] > 1 && source[offset - 1] === source[range[0]]
      if (!isClosed) found = range[0]
    },
  })
  return found
}

/** Returns the first offset that is neither white space nor in a comment. */
function skipBlanks(source: string, from: number): number {
  return from + (/^(?:\s|#.*)*/.exec(source.slice(from))?.[0].length ?? 0)
}

/** Finds the non-breaking space that has caused an error: the closest one in a place where YAML needs a space. */
export function locateNonBreakingSpace(source: string, error: YAMLError): Mistake {
  const lineEnd = source.indexOf('\n', error.pos[1])
  const before = lineEnd < 0 ? source : source.slice(0, lineEnd)
  const closest = [...before.matchAll(/(?:^ *|[:,-])\u00a0/gm)].at(-1)
  return { offset: source.indexOf('\u00a0', closest?.index), cause: 'non-breaking space' }
}
