/** Formats "1 object" or "3 objects". */
export function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? '' : 's'}`
}

export const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1)

/** The DOM ID of an input's control, which errors link to. */
export function fieldId(path: string): string {
  return `input-${path}`
}

const turning = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu

const unseen = /[\p{Cc}\p{Cf}\u2028\u2029]/gu

/** Replaces bidirectional control characters, which a chart could use to disguise text. */
export function legible(text: string): string {
  return text.replace(turning, '\ufffd')
}

/** Escapes bidirectional controls, and all invisible characters if the text has no visible ones. */
export function escaped(text: string): string {
  const marks = text.replace(unseen, '').trim() === '' ? unseen : turning
  return text.replace(marks, (mark) => `\\u${(mark.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`)
}

/** Formats a key so that it is visible even if blank. */
export function keyText(key: string): string {
  const text = key.replace(unseen, '\ufffd')
  return text.trim() === '' ? JSON.stringify(text) : text
}
