import { defaultKeymap, history, historyKeymap } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { Annotation, Compartment, EditorState, type Extension } from '@codemirror/state'
import { Decoration, EditorView, keymap, lineNumbers, placeholder } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { useEffectEvent, useLayoutEffect, useRef } from 'react'
import { StyleModule } from 'style-mod'
import { useEvent } from '../ui'

export interface DocumentEditorProps {
  id: string
  'aria-describedby': string | undefined
  'aria-invalid': true | undefined
  label: string
  value: string
  onChange: (text: string) => void
  readOnly?: boolean
  placeholder?: string | undefined
  /** The line to mark, counted from 1. */
  errorLine?: number | undefined
  /** Moves the cursor to the marked line. Omit it if errors appear while the user types. */
  showsError?: boolean
}

// CodeMirror would add a style element, which the Content Security Policy forbids. It allows a constructed sheet.
const sheet = new CSSStyleSheet()
document.adoptedStyleSheets.push(sheet)
StyleModule.mount = (_, modules) =>
  sheet.replaceSync(
    [modules]
      .flat()
      .map((module) => module.getRules())
      .join('\n'),
  )

const theme = EditorView.theme({
  '&': { maxHeight: '21rem', fontSize: 'var(--text-2)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-content': { minHeight: '5.5rem', padding: 'var(--space-2) 0', caretColor: 'var(--ink)', outline: 'none' },
  '.cm-gutters': { border: 'none', backgroundColor: 'var(--sunken)', color: 'var(--ink-faint)' },
  '.cm-gutter': { minHeight: '5.5rem' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '2rem', paddingInline: 'var(--space-2)' },
  '.cm-placeholder': { color: 'var(--ink-faint)' },
  '.cm-error-line': { backgroundColor: 'var(--bad-soft)', boxShadow: 'inset 3px 0 var(--bad)' },
})

const colors = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: tags.string, color: 'var(--good)' },
  { tag: [tags.labelName, tags.typeName, tags.keyword], color: 'var(--warn)' },
  { tag: [tags.comment, tags.meta], color: 'var(--ink-faint)' },
])

/** Types over a selection. Chromium would keep its color in an inline style, which violates the Content Security Policy. */
function replaceSelectedText(event: InputEvent, view: EditorView): boolean {
  const selection = document.getSelection()
  const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined
  if (event.inputType !== 'insertText' || !range || range.collapsed || view.state.readOnly) return false
  const from = view.posAtDOM(range.startContainer, range.startOffset)
  const to = view.posAtDOM(range.endContainer, range.endOffset)
  const insert = view.state.toText(event.data ?? '')
  view.dispatch({
    changes: { from, to, insert },
    selection: { anchor: from + insert.length },
    userEvent: 'input.type',
    scrollIntoView: true,
  })
  return true
}

// Tab is not bound, so it leaves the editor.
const fixed = [
  lineNumbers(),
  history(),
  keymap.of([...defaultKeymap, ...historyKeymap]),
  EditorView.domEventHandlers({ beforeinput: replaceSelectedText }),
  yaml(),
  syntaxHighlighting(colors),
  EditorView.lineWrapping,
  theme,
]

const fromProps = new Compartment()
/** Marks a change that the parent made, and that is therefore not reported to it. */
const fromParent = Annotation.define<true>()

function markLine(number: number): Extension {
  const mark = Decoration.line({ class: 'cm-error-line' })
  return EditorView.decorations.compute(['doc'], ({ doc }) =>
    number <= doc.lines ? Decoration.set(mark.range(doc.line(number).from)) : Decoration.none,
  )
}

function extensionsOf({ id, label, readOnly = false, errorLine, ...props }: DocumentEditorProps): Extension {
  return [
    EditorView.contentAttributes.of({
      id,
      tabindex: '0',
      'aria-label': label,
      'aria-describedby': props['aria-describedby'] ?? '',
      ...(props['aria-invalid'] && { 'aria-invalid': 'true' }),
    }),
    EditorState.readOnly.of(readOnly),
    props.placeholder ? placeholder(props.placeholder) : [],
    errorLine ? markLine(errorLine) : [],
  ]
}

/** Edits YAML or JSON in CodeMirror. With `takesFocus`, it starts with the cursor at the end. */
export function CodeEditor({ takesFocus, ...props }: DocumentEditorProps & { takesFocus: boolean }) {
  const { id, value, errorLine, showsError } = props
  const frame = useRef<HTMLDivElement>(null)
  const view = useRef<EditorView>(undefined)

  const onChange = useEffectEvent(props.onChange)
  const newState = useEffectEvent(() => {
    const listener = EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && !transactions.some((change) => change.annotation(fromParent))) onChange(state.doc.toString())
    })
    return EditorState.create({ doc: value, extensions: [fixed, listener, fromProps.of(extensionsOf(props))] })
  })
  const start = useEffectEvent(() => {
    const editor = new EditorView({ parent: frame.current ?? undefined, state: newState() })
    if (!takesFocus) return editor
    editor.dispatch({ selection: { anchor: editor.state.doc.length } })
    editor.focus()
    return editor
  })
  useLayoutEffect(() => {
    view.current = start()
    return () => view.current?.destroy()
  }, [])

  useLayoutEffect(() => {
    const editor = view.current
    if (!editor || editor.state.doc.toString() === value) return
    // A new state has no history, so Undo cannot bring back the secrets of an imported document.
    if (value === '') return editor.setState(newState())
    editor.dispatch({
      changes: { from: 0, to: editor.state.doc.length, insert: value },
      annotations: fromParent.of(true),
    })
  }, [value])

  useLayoutEffect(() => view.current?.dispatch({ effects: fromProps.reconfigure(extensionsOf(props)) }))

  useLayoutEffect(() => {
    const doc = view.current?.state.doc
    if (!doc || !showsError || !errorLine || errorLine > doc.lines) return
    view.current?.dispatch({ selection: { anchor: doc.line(errorLine).to }, scrollIntoView: true })
  }, [showsError, errorLine])

  // A label focuses only native controls.
  useEvent(document, 'click', (e) => {
    if (e.target instanceof HTMLLabelElement && e.target.htmlFor === id) view.current?.focus()
  })

  return <div ref={frame} className="control code-editor" />
}
