import { useEffect, useState } from 'react'
import type { CodeEditor, DocumentEditorProps } from './code-editor'
import './document-editor.css'

/** Set after the first load, so that later editors start without the text area. */
let loaded: typeof CodeEditor | undefined

/** An editor for YAML or JSON. It is a plain text area until the library has loaded, or if it cannot be loaded. */
export function DocumentEditor(props: DocumentEditorProps) {
  const { id, value, onChange, readOnly, placeholder } = props
  const [{ Editor, takesFocus }, setEditor] = useState({ Editor: loaded, takesFocus: false })
  useEffect(() => {
    if (Editor) return
    import('./code-editor').then(
      (module) => {
        loaded = module.CodeEditor
        setEditor({ Editor: loaded, takesFocus: document.activeElement?.id === id })
      },
      () => undefined,
    )
  }, [Editor, id])

  if (Editor) return <Editor {...props} takesFocus={takesFocus} />
  return (
    <textarea
      id={id}
      aria-describedby={props['aria-describedby']}
      aria-invalid={props['aria-invalid']}
      className="control"
      rows={Math.min(16, Math.max(4, value.split('\n').length))}
      autoComplete="off"
      spellCheck={false}
      value={value}
      readOnly={readOnly}
      placeholder={placeholder}
      onChange={(e) => onChange(e.target.value)}
    />
  )
}
