import { useEffect, useRef, type ClipboardEvent, type InputHTMLAttributes } from 'react'

export const isMultiline = (text: string) => /[\r\n]/.test(text)

interface Props extends InputHTMLAttributes<HTMLInputElement> {
  value: string
  /** Receives the full text when line breaks are inserted, so the parent can switch to a textarea. */
  onMultiline: ((text: string) => void) | undefined
}

/** A text input that intercepts multiline text before the browser strips its line breaks. */
export function SingleLineInput({ onMultiline, ...props }: Props) {
  const input = useRef<HTMLInputElement>(null)
  /** Returns whether the inserted text was intercepted. */
  const intercept = (text: string | null): boolean => {
    const el = input.current
    // Ignore a trailing newline, which copied lines often have.
    if (!onMultiline || !el || text === null || el.readOnly || !/[\r\n]./s.test(text)) return false
    onMultiline(
      el.value.slice(0, el.selectionStart ?? 0) +
        text.replace(/\r\n?/g, '\n') +
        el.value.slice(el.selectionEnd ?? el.value.length),
    )
    return true
  }
  const interceptRef = useRef(intercept)
  useEffect(() => {
    interceptRef.current = intercept
  })
  useEffect(() => {
    const el = input.current
    // For drops, dictation and autofill, only the native beforeinput event preserves line breaks.
    const before = (e: InputEvent) => {
      if (interceptRef.current(e.data)) e.preventDefault()
    }
    el?.addEventListener('beforeinput', before)
    return () => el?.removeEventListener('beforeinput', before)
  }, [])
  return (
    <input
      {...props}
      ref={input}
      type="text"
      onPaste={(e: ClipboardEvent<HTMLInputElement>) => {
        if (intercept(e.clipboardData.getData('text'))) e.preventDefault()
      }}
    />
  )
}
