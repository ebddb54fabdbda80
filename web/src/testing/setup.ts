import { cleanup, configure } from '@testing-library/react'
import { afterEach, vi } from 'vitest'

// The default error serializes the whole DOM on every failed poll.
configure({ asyncUtilTimeout: 15_000, getElementError: (message) => new Error(message ?? undefined) })

// React captures a stack trace for every element in development, and Vitest raises the depth to 100.
Error.stackTraceLimit = 10

afterEach(cleanup)

// CodeMirror needs layout, so documents stay in their text areas. The browser tests cover it.
vi.mock('../form/code-editor', () => ({ CodeEditor: undefined }))

// Node.js has its own Web Storage, which Vitest does not replace with jsdom's.
declare const jsdom: { window: typeof window }
for (const name of ['localStorage', 'sessionStorage', 'Storage'] as const) {
  Object.defineProperty(globalThis, name, { value: jsdom.window[name], configurable: true, writable: true })
}

// Queries by role ask for the style of every element, and jsdom matches its whole default style sheet again after each
// change. The tests load no other sheet, so visibility depends only on these properties of an element and its ancestors.
function styleKey(element: Element | null): string {
  if (!element) return ''
  const attributes = ['hidden', 'open', 'popover', 'style', 'type'].map((name) => String(element.getAttribute(name)))
  return `${styleKey(element.parentElement)}>${element.tagName},${attributes.join()}`
}
const styles = new Map<string, CSSStyleDeclaration>()
const computeStyle = jsdom.window.getComputedStyle.bind(jsdom.window)
window.getComputedStyle = (element) => {
  const key = styleKey(element)
  const style = styles.get(key) ?? computeStyle(element)
  styles.set(key, style)
  return style
}

// jsdom implements neither scrolling, media queries nor modal dialogs.
window.matchMedia = () => Object.assign(new EventTarget(), { matches: false }) as MediaQueryList
window.scrollTo = () => undefined
window.scrollBy = () => undefined
window.CSS = { escape: (text: string) => text } as typeof CSS
Element.prototype.scrollIntoView = () => undefined
HTMLDialogElement.prototype.showModal = function () {
  this.open = true
}
HTMLDialogElement.prototype.close = function () {
  this.open = false
}
