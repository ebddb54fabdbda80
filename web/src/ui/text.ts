/** Formats "1 object" or "3 objects". */
export function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`
}

export const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

/** Formats a server's message for the page. It is capitalized unless it starts with a path, a key, zae, or the object that `name` names. */
export function sentence(text: string, name?: string): string {
  const word = /^[a-z]+(?:-in)?(?=[ ,;]|$)/.exec(text)?.[0]
  const startsWithName = word === undefined || ['zae', 'kubectl', name].includes(word)
  const startsWithKey = /^\S+ is not in the chart's schema/.test(text)
  return sanitize(startsWithName || startsWithKey ? text : capitalize(text))
}

/** Shows the timestamps in a server's message in the user's time zone and format, except a flag's argument. */
export const withLocalTimes = (text: string) =>
  text.replace(/(?<= )(?<!--[\w-]+ )\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/g, (time) => new Date(time).toLocaleString())

/** The DOM ID of an input's control, which errors link to. */
export function fieldId(path: string): string {
  return `input-${path}`
}

const bidiControls = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu

const invisible = /[\p{Cc}\p{Cf}\u2028\u2029]/gu

/** Replaces bidirectional control characters, which a chart could use to disguise text. */
export function sanitize(text: string): string {
  return text.replace(bidiControls, '\ufffd')
}

/** Escapes bidirectional controls, and all invisible characters if the text has no visible ones. */
export function escapeInvisible(text: string): string {
  const marks = text.replace(invisible, '').trim() === '' ? invisible : bidiControls
  return text.replace(marks, (mark) => `\\u${(mark.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`)
}

/** Formats a key so that it is visible even if blank. */
export function keyText(key: string): string {
  const text = key.replace(invisible, '\ufffd')
  return text.trim() === '' ? JSON.stringify(text) : text
}
