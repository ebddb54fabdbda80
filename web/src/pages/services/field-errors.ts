import type { ApiError } from '../../api/problem'
import { sentence } from '../../ui/text'
import type { SpecField } from './spec-fields'

/** Messages by the path of a form's field. */
export type FieldErrors = Record<string, string>

/** Assigns a refusal to the fields that the server names. It returns undefined unless the form has all of them. */
export function fieldErrorsOf(error: ApiError, fields: SpecField[]): FieldErrors | undefined {
  const errors = error.fields.map((path) => [path.replace(/^spec\./, ''), messageFor(error, path)] as const)
  const shown = errors.every(([path]) => fields.some((field) => field.path === path))
  return errors.length > 0 && shown ? Object.fromEntries(errors) : undefined
}

function messageFor({ fieldMessages, message, hint }: ApiError, path: string): string {
  const text = fieldMessages[path] ?? message
  return sentence(hint ? `${text}; ${hint}` : text)
}
