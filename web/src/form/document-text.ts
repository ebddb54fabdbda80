import { useMemo, useState } from 'react'
import { deepEqual } from '../api/json'
import type { Edit } from './edit-buffer'
import { toYaml } from './yaml'

/**
 * Returns the text of an editor for YAML or JSON. What the user typed stays for as long as it describes the value, because
 * reformatting it would drop comments and move the controls below it during a click.
 */
export function useDocumentText(value: unknown, edit: Edit | undefined): string {
  const [lastEdit, setLastEdit] = useState(edit)
  if (edit && edit !== lastEdit) setLastEdit(edit)
  const formatted = useMemo(() => (value === undefined ? '' : toYaml(value)), [value])

  if (typeof edit?.draft === 'string') return edit.draft
  if (typeof lastEdit?.draft !== 'string' || !('value' in lastEdit.result)) return formatted
  return deepEqual(lastEdit.result.value, value) ? lastEdit.draft : formatted
}
