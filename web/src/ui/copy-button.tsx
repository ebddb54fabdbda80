import { useState, type ComponentProps } from 'react'
import { Button } from './button'

interface Props extends Pick<ComponentProps<typeof Button>, 'variant' | 'small' | 'aria-describedby'> {
  text: string
  label: string
}

/** Copies text to the clipboard, and shows the result in place of its label. */
export function CopyButton({ text, label, ...rest }: Props) {
  const [result, setResult] = useState<string>()
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text)
      setResult('Copied')
    } catch {
      setResult('Cannot copy')
    }
  }
  return (
    <Button {...rest} onClick={() => void copy()} onBlur={() => setResult(undefined)}>
      {result ?? label}
    </Button>
  )
}
