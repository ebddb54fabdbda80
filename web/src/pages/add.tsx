import { useCallback, useEffect, useRef, useState, type SyntheticEvent } from 'react'
import type { Availability } from '../api/types'
import { carriedOver } from '../flow/draft'
import { useDraft, useEditorActivity } from '../flow/draft-context'
import { defaultName, validateDigest, validateName, parseReference } from '../flow/reference'
import type { Pasted } from '../form/pasted'
import { useUnsaved } from '../form/unsaved'
import { Button, Card, Dialog, Fold, TextInput } from '../ui'
import { AddressForm } from './address'
import { CatalogSearch } from './catalog/search'
import { PageHeader, backToList, UnavailableNotice } from './common'
import { useNewAddon } from './new-addon'
import { Paste, ImportSummary, type DocumentBox } from './paste'

type FieldErrors = Partial<Record<'ref' | 'version' | 'digest' | 'name', string>>

/** Selects a chart to preview, from the catalog or by reference, or registers an address. */
export default function AddPage({ availability }: { availability: Availability | undefined }) {
  const [previous] = useDraft()
  const draft = previous?.catalog ? undefined : previous
  const { review, notices, disabledReason, clearNotices, isRefused } = useNewAddon()
  const [ref, setRef] = useState(draft?.patch.chart ?? '')
  const [version, setVersion] = useState(draft?.patch.version ?? '')
  const [digest, setDigest] = useState(draft?.patch.digest ?? '')
  const [name, setName] = useState(draft && draft.name !== defaultName(ref) ? draft.name : '')
  const [invalid, setInvalid] = useState<FieldErrors>({})
  const [pasted, setPasted] = useState<Pasted>()
  /** Imports a document that waits for the user's consent to replace earlier inputs. */
  const [replace, setReplace] = useState<{ proceed: () => void }>()
  const { unsaved, typing } = useUnsaved()
  useEditorActivity(typing || pasted ? 'typing' : 'idle')
  const [unfolded, setUnfolded] = useState(false)
  const unfold = useCallback(() => setUnfolded(true), [])
  const form = useRef<HTMLFormElement>(null)
  const proposed = defaultName(ref)
  const unavailable = availability && !availability.available

  const replacePasted = (p: Pasted | undefined) => {
    setPasted(p)
    clearNotices()
  }

  const importDocument = (p: Pasted) => {
    replacePasted(p)
    setInvalid({})
    // Keep the fields that the document does not set.
    if (p.ref !== undefined) {
      setRef(p.ref)
      setVersion(p.version ?? '')
      setDigest(p.digest ?? '')
    }
    if (p.name !== undefined) setName(p.name)
    document.getElementById('add-ref')?.focus()
  }

  const receive = (p: Pasted, box: DocumentBox) => {
    const proceed = () => {
      setReplace(undefined)
      box.clear()
      importDocument(p)
    }
    const replacesDocument = pasted !== undefined && !isRefused
    const replacesChart = draft?.edited === true && p.ref !== undefined && p.ref !== draft.patch.chart
    if (replacesDocument || replacesChart) setReplace({ proceed })
    else proceed()
  }

  // Focus the first invalid field.
  useEffect(() => form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus(), [invalid])

  const submit = (e: SyntheticEvent) => {
    e.preventDefault()
    if (disabledReason || unavailable || !unsaved.send()) return
    const found: FieldErrors = { digest: validateDigest(digest) }
    const source = parseReference(ref, version)
    if ('invalid' in source) found[source.field] = source.invalid
    const addonName = name.trim() || proposed
    if (!found.ref && addonName === '') found.name = 'Cannot derive a name from the reference. Enter a name.'
    else if (addonName !== '' && validateName(addonName)) found.name = validateName(addonName)
    setInvalid(found)
    if ('invalid' in source || Object.values(found).some(Boolean)) return
    // Inputs entered earlier are kept only for the same chart.
    const inputs = draft?.patch.chart === source.ref ? carriedOver(draft, addonName) : {}
    const start = {
      name: addonName,
      base: undefined,
      edited: draft?.edited,
      versionIsDefault: source.ref.startsWith('oci://') && !source.version && !digest.trim(),
      patch: { ...inputs, chart: source.ref, version: source.version || undefined, digest: digest.trim() || undefined },
    }
    review(start, pasted)
  }

  return (
    <>
      <PageHeader
        title="Add an addon"
        pageKey="add"
        back={backToList}
        sub="You will review a plan before anything is installed."
      />
      <UnavailableNotice availability={availability} />
      <div className="columns">
        {unavailable ? null : <CatalogSearch onUnavailable={unfold} />}
        <div className="stack">
          <form ref={form} onSubmit={submit} onChange={clearNotices} noValidate>
            <Card
              title="Install by reference"
              actions={
                <Button
                  type="submit"
                  variant="primary"
                  showReason
                  disabledReason={unavailable ? 'This server cannot install charts' : disabledReason}
                >
                  Review plan
                </Button>
              }
            >
              <div className="stack">
                {notices}
                <TextInput
                  id="add-ref"
                  label="Chart"
                  marks={<span className="field-mark">Required</span>}
                  help="oci://registry/path/chart or the https:// URL of a chart archive"
                  value={ref}
                  onChange={(e) => setRef(e.target.value)}
                  error={invalid.ref}
                  required
                />
                <TextInput
                  id="add-version"
                  label="Version"
                  help="A version or a range such as ^1.2. Leave empty for the latest stable version."
                  value={version}
                  onChange={(e) => setVersion(e.target.value)}
                  error={invalid.version}
                />
                <TextInput
                  id="add-digest"
                  label="Digest"
                  help="Optional sha256:… digest to verify the chart archive"
                  value={digest}
                  onChange={(e) => setDigest(e.target.value)}
                  error={invalid.digest}
                />
                <TextInput
                  id="add-name"
                  label="Name"
                  help="Defaults to the last part of the reference"
                  placeholder={proposed}
                  value={name}
                  onChange={(e) => setName(e.target.value)}
                  error={invalid.name}
                />
                {pasted ? (
                  <ImportSummary pasted={pasted} onDrop={() => replacePasted(undefined)}>
                    <p className="small soft">
                      Review plan checks these values against the chart, and moves its secrets to secret inputs.
                    </p>
                  </ImportSummary>
                ) : null}
              </div>
            </Card>
          </form>
          <Fold plain title="Other ways to add an addon" open={unfolded || unavailable} onToggle={setUnfolded}>
            <div className="stack">
              <Paste unsaved={unsaved} onImport={receive} />
              <AddressForm />
            </div>
          </Fold>
        </div>
      </div>
      {replace ? <ReplaceDialog onReplace={replace.proceed} onClose={() => setReplace(undefined)} /> : null}
    </>
  )
}

function ReplaceDialog({ onReplace, onClose }: { onReplace: () => void; onClose: () => void }) {
  return (
    <Dialog
      title="Replace your earlier values?"
      onClose={onClose}
      actions={
        <Button variant="danger" onClick={onReplace}>
          Replace
        </Button>
      }
    >
      <p>This document replaces the one that you imported before, and the values that you entered for another chart.</p>
    </Dialog>
  )
}
