import { useCallback, useEffect, useState, type ReactNode, type SyntheticEvent } from 'react'
import { asApiError, type ApiError } from '../api/problem'
import type { Addon, AddonChart } from '../api/types'
import { changedSince } from '../flow/change'
import { losesData, lossOf } from '../flow/loss'
import { nameOf } from '../flow/rows'
import { useAddon, useRead } from '../flow/watch'
import { useHere, useRouter } from '../router'
import { useServices } from '../services'
import { Bones, Button, Card, Checkbox, Notice, TextInput } from '../ui'
import { Freshness, Head, Problem } from './parts'

/** Lists what will be deleted. If that includes data, the user must type the addon's name. */
export default function RemovePage({ name }: { name: string }) {
  const { doc, stream, error, gone, refresh } = useAddon(name)
  const { api, flash } = useServices()
  const { go } = useRouter()
  const [asked, setAsked] = useState<string>()
  // Addons registered by address have no resource and appear only in the list.
  const list = useRead(useCallback((signal: AbortSignal) => api.addons(signal), [api]))
  const row = list.doc?.addons.find((a) => a.name === name)
  const planned = doc !== undefined && doc.suspended && !doc.lastAppliedChart

  useEffect(() => {
    if (!gone || asked === undefined) return
    flash({ kind: 'good', text: asked })
    go({ page: 'list' })
  }, [gone, asked, flash, go])

  let body: ReactNode
  if (doc && !gone) body = <RemoveChart doc={doc} planned={planned} onAsked={setAsked} onChanged={refresh} />
  else if (row && row.address !== undefined) body = <RemoveAddress addon={row} />
  else if (gone && list.doc && asked === undefined) body = <Notice kind="warn" live title={`Addon ${name} not found`} />
  else if (error && !gone) body = <Problem error={error} onAgain={refresh} />
  else body = <Bones label="Loading" />
  return (
    <>
      <Head
        title={planned ? `Cancel ${name}` : `Remove ${name}`}
        pageKey={`remove/${name}`}
        back={{ to: doc && !gone ? { page: 'addon', name } : { page: 'list' }, text: doc && !gone ? name : 'Addons' }}
        badge={doc && !gone ? <Freshness stream={stream} onRefresh={refresh} /> : null}
      />
      {body}
    </>
  )
}

function RemoveChart({ doc, planned, onAsked, onChanged }: { doc: AddonChart; planned: boolean; onAsked: (text: string | undefined) => void; onChanged: () => void }) {
  const { api, begun, flash } = useServices()
  const { go } = useRouter()
  const here = useHere()
  const [keep, setKeep] = useState(false)
  const [typed, setTyped] = useState('')
  const [wrong, setWrong] = useState('')
  const [error, setError] = useState<ApiError>()
  const [elsewhere, setElsewhere] = useState(false)
  const [sending, setSending] = useState(false)
  const { name } = doc
  // If this request fails, assume that nothing is kept.
  const secrets = useRead(useCallback((signal: AbortSignal) => api.valuesSecrets(name, signal), [api, name]))
  const loss = lossOf(doc, keep, secrets.doc?.secrets)
  const data = losesData(loss)
  const deleting = doc.deleting === true

  const submit = async (e: SyntheticEvent) => {
    e.preventDefault()
    if (sending || deleting) return
    if (data && typed.trim() !== name) {
      setWrong('The name does not match')
      document.getElementById('remove-name')?.focus()
      return
    }
    setWrong('')
    setError(undefined)
    setElsewhere(false)
    setSending(true)
    onAsked(planned ? `${name} was cancelled; nothing was installed` : keep ? `${name} was removed; its secrets and generated values were kept` : `${name} was removed`)
    try {
      await api.remove(name, keep, doc.generation)
      begun.delete(name)
    } catch (err) {
      onAsked(undefined)
      const problem = asApiError(err)
      if (!here()) flash({ kind: 'bad', text: `${name} was not removed: ${problem.message}`, hint: problem.hint })
      if ((await changedSince(api, name, doc.generation, problem)) === undefined) setError(problem)
      else {
        // The list of deletions may have changed, so require confirmation again.
        setElsewhere(true)
        setTyped('')
        onChanged()
      }
      setSending(false)
    }
  }

  return (
    <>
      {error ? <Problem error={error} /> : null}
      {elsewhere ? (
        <Notice kind="warn" live title={`${name} was changed by another user`}>
          <p>Nothing was deleted. The list below now reflects generation {doc.generation}.</p>
        </Notice>
      ) : null}
      {deleting || sending ? (
        <Notice live title={`${name} is being removed`}>
          <p className="soft">You will return to the list when removal finishes.</p>
        </Notice>
      ) : null}
      <form onSubmit={(e) => void submit(e)} noValidate className="narrow">
        <Card
          title={`${planned ? 'Cancelling' : 'Removing'} ${[name, doc.chart.version ?? ''].join(' ').trim()} deletes`}
          foot={
            <div className="stack">
              {data ? <TextInput id="remove-name" label={`This permanently deletes data. Type "${name}" to confirm`} value={typed} onChange={(e) => setTyped(e.target.value)} error={wrong || undefined} /> : null}
              <div className="row">
                <Button type="submit" look="danger" whyNot={deleting || sending ? 'The addon is being removed' : data && typed.trim() !== name ? 'Type the name to confirm' : undefined} showWhy={data}>
                  {planned ? `Cancel ${name}` : `Remove ${name}`}
                </Button>
                <Button onClick={() => go({ page: 'addon', name })}>Back</Button>
              </div>
            </div>
          }
        >
          <div className="stack">
            <ul className="list-plain loss">
              {loss.claims.map((o) => (
                <li key={nameOf(o)} className="bad-text">
                  <span className="mono">{nameOf(o)}</span>: its data may be deleted
                </li>
              ))}
              {loss.objects.map((o) => (
                <li key={nameOf(o)} className="mono">
                  {nameOf(o)}
                </li>
              ))}
              {!loss.kept && loss.secrets.length > 0 ? <li>Secret inputs: {loss.secrets.join(', ')}</li> : null}
              {!loss.kept && loss.generated.length > 0 ? (
                <li className={loss.ran ? 'bad-text' : undefined}>
                  Generated values: {loss.generated.join(', ')}
                  {loss.ran ? ' (data encrypted with them becomes unreadable)' : ' (never used)'}
                </li>
              ) : null}
              {!loss.kept && loss.generated.length === 0 && loss.unknown && loss.ran ? <li className="bad-text">Any generated values (data encrypted with them becomes unreadable)</li> : null}
              <li>Portal registration: app, tiles and slots</li>
            </ul>
            {loss.kept ? <p className="good-text">Kept: secrets and generated values</p> : null}
            {!loss.kept && loss.outlives.length > 0 ? (
              <p className="good-text">
                Kept from a previous install: <span className="mono">{loss.outlives.join(', ')}</span>
              </p>
            ) : null}
            {keep || loss.secrets.length + loss.generated.length > 0 || loss.unknown ? (
              <Checkbox id="remove-keep" label="Keep values" help="Keep secrets and generated values for a later install with the same name" checked={keep} onChange={(e) => setKeep(e.target.checked)} />
            ) : null}
          </div>
        </Card>
      </form>
    </>
  )
}

function RemoveAddress({ addon }: { addon: Addon }) {
  const { api, flash } = useServices()
  const { go } = useRouter()
  const here = useHere()
  const [error, setError] = useState<ApiError>()
  const [sending, setSending] = useState(false)
  const remove = async () => {
    setSending(true)
    try {
      await api.removeAddress(addon.name)
      flash({ kind: 'good', text: `${addon.name} was removed` })
      if (here()) go({ page: 'list' })
    } catch (err) {
      if (!here()) flash({ kind: 'bad', text: `${addon.name} was not removed: ${asApiError(err).message}` })
      setError(asApiError(err))
      setSending(false)
    }
  }
  return (
    <div className="narrow stack">
      {error ? <Problem error={error} /> : null}
      <Card
        title={`Removing ${addon.name} deletes`}
        foot={
          <div className="row">
            <Button look="danger" whyNot={sending ? 'The addon is being removed' : undefined} onClick={() => void remove()}>
              Remove {addon.name}
            </Button>
            <Button onClick={() => go({ page: 'list' })}>Back</Button>
          </div>
        }
      >
        <ul className="list-plain">
          <li>Portal registration: app, tiles and slots</li>
          <li className="soft">The service at {addon.address} is not affected</li>
        </ul>
      </Card>
    </div>
  )
}
