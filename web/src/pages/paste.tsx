import { useEffect, useLayoutEffect, useRef, useState, type DragEvent, type ReactNode } from 'react'
import type { Values } from '../api/types'
import { DocumentEditor } from '../form/document-editor'
import { lineOf } from '../form/json-scanner'
import { lineOfValue, parsePasted, readFile, type Pasted } from '../form/pasted'
import type { UnsavedTracker } from '../form/unsaved'
import { focusHeading } from '../router'
import { Button, Card, Field, Fold, Notice } from '../ui'
import { revealAndFocus } from './plan-alerts'

const areaId = 'add-paste'

/** The box that a document came from. Its methods do nothing once the user has changed the text. */
export interface DocumentBox {
  /** Call it once the document is accepted, since its text may contain secrets. */
  clear: () => void
  /** Marks the line of a refused value. */
  mark: (keys: string[]) => void
}

interface PasteProps {
  /** Tracks the text until it is imported. */
  unsaved: UnsavedTracker
  disabledReason?: string | undefined
  onImport: (pasted: Pasted, box: DocumentBox) => void
}

/** Reads a chart reference and values from YAML or JSON. A file, or a paste into the empty box, is imported at once. */
export function Paste({ unsaved, disabledReason, onImport }: PasteProps) {
  const [text, setText] = useState('')
  const [problem, setProblem] = useState('')
  const [marked, setMarked] = useState<{ source: string; line: number | undefined }>()
  if (marked && marked.source !== text) setMarked(undefined)
  const importsNextText = useRef(false)
  const filePicker = useRef<HTMLInputElement>(null)
  const isEmpty = text.trim() === ''

  useLayoutEffect(() => unsaved.setDirty(areaId, !isEmpty), [unsaved, isEmpty])
  useEffect(() => {
    const send = () => {
      if (unsaved.isDirty(areaId)) {
        setProblem('Import this document, or delete its text')
        focusArea()
      }
      return !unsaved.isDirty(areaId)
    }
    const drop = () => {
      setText('')
      setProblem('')
    }
    return unsaved.register(areaId, { send, drop })
  }, [unsaved])

  const read = (source: string) => {
    const pasted = parsePasted(source)
    if ('problem' in pasted) {
      setProblem(pasted.problem)
      focusArea()
      return
    }
    setProblem('')
    onImport(pasted, {
      clear: () => {
        setText((now) => (now === source ? '' : now))
        setProblem('')
      },
      mark: (keys) => setMarked({ source, line: lineOfValue(source, keys) }),
    })
  }

  const change = (next: string) => {
    setText(next)
    setProblem('')
    if (importsNextText.current && !disabledReason) read(next)
    importsNextText.current = false
  }

  const open = async (file: File | undefined) => {
    if (!file || disabledReason) return
    const content = await readFile(file)
    if (typeof content !== 'string') return setProblem(content.problem)
    setText(content)
    read(content)
  }

  /** Keeps the browser from opening a dragged file, and the editor from inserting it. */
  const takeFile = (e: DragEvent) => {
    if (!e.dataTransfer.types.includes('Files')) return
    e.preventDefault()
    e.stopPropagation()
    if (e.type === 'drop') void open(e.dataTransfer.files[0])
  }

  const actions = (
    <>
      <Button disabledReason={isEmpty ? 'Paste a document to import it' : disabledReason} onClick={() => read(text)}>
        Import
      </Button>
      <Button disabledReason={disabledReason} onClick={() => filePicker.current?.click()}>
        Choose a file
      </Button>
      <input
        ref={filePicker}
        type="file"
        hidden
        onChange={(e) => {
          void open(e.target.files?.[0])
          e.target.value = '' // so that the same file can be chosen again
        }}
      />
    </>
  )

  return (
    <div
      role="presentation"
      onDragOverCapture={takeFile}
      onDropCapture={takeFile}
      onPasteCapture={() => (importsNextText.current = isEmpty)}
    >
      <Card title="Paste a document, or drop a file" actions={actions}>
        <Field
          id={areaId}
          label="Document"
          help="YAML or JSON: an API request or response, a ZaentrumAddon resource, or only values. Its secrets become secret inputs."
          error={problem || undefined}
        >
          {(wiring) => (
            <DocumentEditor
              {...wiring}
              label="Document"
              value={text}
              onChange={change}
              errorLine={lineOf(problem) ?? marked?.line}
              showsError
            />
          )}
        </Field>
      </Card>
    </div>
  )
}

function focusArea() {
  const area = document.getElementById(areaId)
  if (area) revealAndFocus(area)
}

/** Paths beyond this count are collapsed. */
const shownPaths = 12

/** Lists the imported paths, never their values. */
export function ImportSummary({
  pasted,
  moved = [],
  onDrop,
  children,
}: {
  pasted: Pasted
  /** The secrets that were among the values. */
  moved?: string[]
  onDrop?: () => void
  children: ReactNode
}) {
  const values = pathsOf(pasted.values)
  const given = Object.keys(pasted.secretValues).filter((path) => !moved.includes(path))
  const refs = Object.entries(pasted.secretRefs)
  const drop = () => {
    focusHeading()
    onDrop?.()
  }
  return (
    <Notice live title="From the document">
      <ul className="list-plain small" aria-label="from the document">
        {values.length > 0 ? (
          <li>
            Values: <Paths of={values} />
          </li>
        ) : null}
        {pasted.route ? <li>Route: {pasted.route.mode}</li> : null}
        {given.length > 0 ? (
          <li>
            Secret inputs: <Paths of={given} />
          </li>
        ) : null}
        {moved.length > 0 ? (
          <li>
            Moved to secret inputs: <Paths of={moved} />
          </li>
        ) : null}
        {refs.map(([path, ref]) => (
          <li key={path}>
            <code>{path}</code> is read from the Secret <code>{ref.name}</code>
          </li>
        ))}
        {values.length + given.length + moved.length + refs.length === 0 ? <li>No values</li> : null}
      </ul>
      {children}
      {onDrop ? (
        <div className="row">
          <Button small onClick={drop}>
            Discard imported values
          </Button>
        </div>
      ) : null}
    </Notice>
  )
}

export function Paths({ of }: { of: string[] }) {
  const more = of.slice(shownPaths)
  return (
    <>
      <code>{of.slice(0, shownPaths).join(', ')}</code>
      {more.length > 0 ? (
        <Fold plain title={`and ${more.length} more`}>
          <code>{more.join(', ')}</code>
        </Fold>
      ) : null}
    </>
  )
}

/** Returns leaf paths in document order. A list counts as one leaf. */
function pathsOf(values: Values, before = ''): string[] {
  return Object.entries(values).flatMap(([key, value]) => {
    const path = before + key
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return [path]
    const inside = pathsOf(value as Values, `${path}.`)
    return inside.length > 0 ? inside : [path]
  })
}
