import { useEffect, useRef, type ClipboardEvent, type InputHTMLAttributes } from 'react'

export const hasLines = (text: string) => /[\r\n]/.test(text)

interface Props extends InputHTMLAttributes<HTMLInputElement> {
  value: string
  /** Receives the full text when line breaks are inserted, so the parent can switch to a textarea. */
  onLines: ((text: string) => void) | undefined
}

/** A text input that intercepts multiline text before the browser strips its line breaks. */
export function OneLine({ onLines, ...props }: Props) {
  const own = useRef<HTMLInputElement>(null)
  /** Returns whether the inserted text was intercepted. */
  const take = (text: string | null): boolean => {
    const el = own.current
    // Ignore a trailing newline, which copied lines often have.
    if (!onLines || !el || text === null || el.readOnly || !/[\r\n]./s.test(text)) return false
    onLines(el.value.slice(0, el.selectionStart ?? 0) + text.replace(/\r\n?/g, '\n') + el.value.slice(el.selectionEnd ?? el.value.length))
    return true
  }
  const now = useRef(take)
  useEffect(() => {
    now.current = take
  })
  useEffect(() => {
    const el = own.current
    // For drops, dictation and autofill, only the native beforeinput event preserves line breaks.
    const before = (e: InputEvent) => {
      if (now.current(e.data)) e.preventDefault()
    }
    el?.addEventListener('beforeinput', before)
    return () => el?.removeEventListener('beforeinput', before)
  }, [])
  return (
    <input
      {...props}
      ref={own}
      type="text"
      onPaste={(e: ClipboardEvent<HTMLInputElement>) => {
        if (take(e.clipboardData.getData('text'))) e.preventDefault()
      }}
    />
  )
}
