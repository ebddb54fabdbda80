let pressed = false
window.addEventListener('mousedown', () => (pressed = true), true)
window.addEventListener('mouseup', () => (pressed = false), true)
// A native menu can swallow the release.
window.addEventListener('keydown', () => (pressed = false), true)

/** Runs a change of layout once no mouse button is down. A click is lost if its target moves before the release. */
export function afterMouseRelease(change: () => void) {
  if (pressed) window.addEventListener('mouseup', change, { capture: true, once: true })
  else change()
}
