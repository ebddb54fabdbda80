import { cleanup, configure } from '@testing-library/react'
import { afterEach } from 'vitest'

// The default error serializes the whole DOM on every failed poll.
configure({ asyncUtilTimeout: 15_000, getElementError: (message) => new Error(message ?? undefined) })

// React captures a stack trace for every element in development, and Vitest raises the depth to 100.
Error.stackTraceLimit = 10

afterEach(cleanup)

// jsdom implements neither scrolling nor modal dialogs.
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
