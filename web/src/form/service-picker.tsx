import { createContext, useContext, useEffect, useId, useState, type ReactNode } from 'react'
import type { SecretRef, Service } from '../api/types'
import { bindingRef, connectionKeys, serviceId } from '../flow/binding'
import { Select } from '../ui'

/** The services that the addon's secret inputs can be bound to. Undefined if they are unavailable. */
export const Bindable = createContext<{ addon: string; services: Service[] | undefined }>({
  addon: '',
  services: undefined,
})

export const canBind = (service: Service) => Boolean(service.status.binding) && service.status.phase !== 'Deleting'

/** Describes the service, named after the addon, that an input asks for. Undefined if services are unavailable. */
export function useOwnService(kind: string | undefined) {
  const { addon, services } = useContext(Bindable)
  const existing = services?.find((s) => s.kind === kind && s.name === addon)
  if (!kind || !services || existing?.status.phase === 'Deleting') return undefined
  const id = serviceId({ kind, name: addon })
  return {
    id,
    exists: existing !== undefined,
    ref: bindingRef(addon, { kind, name: addon }, 'uri'),
    action: existing ? `Use existing ${id}` : `Create ${id} for this addon`,
  }
}

export interface PickerProps {
  label: string
  path: string
  disabled: boolean
  onChoose: (ref: SecretRef) => void
  onCancel: () => void
}

/** Selects a service and a key of its connection. */
export function ServicePicker({ label, path, disabled, onChoose, onCancel }: PickerProps) {
  const { addon, services: all = [] } = useContext(Bindable)
  const services = all.filter(canBind)
  const id = useId()
  const [chosen, setChosen] = useState(0)
  const [key, setKey] = useState(path.toLowerCase().endsWith('password') ? 'password' : 'uri')
  useEffect(() => document.getElementById(id)?.focus(), [id])
  const service = services[chosen]
  return (
    <Picker
      verb="Bind"
      disabled={disabled}
      onChoose={() => service && onChoose(bindingRef(addon, service, key))}
      onCancel={onCancel}
    >
      <Select
        id={id}
        label={`Service for ${label}`}
        value={chosen}
        disabled={disabled}
        onChange={(e) => setChosen(Number(e.target.value))}
      >
        {services.map((s, i) => (
          <option key={serviceId(s)} value={i}>
            {serviceId(s)}
          </option>
        ))}
      </Select>
      <Select
        label="Connection key"
        help="The input follows password rotations and migrations"
        value={key}
        disabled={disabled}
        onChange={(e) => setKey(e.target.value)}
      >
        {connectionKeys.map((k) => (
          <option key={k}>{k}</option>
        ))}
      </Select>
    </Picker>
  )
}

/** The frame and buttons of a choice of where a secret comes from. */
export function Picker({
  verb,
  disabled,
  onChoose,
  onCancel,
  children,
}: Pick<PickerProps, 'disabled' | 'onCancel'> & { verb: string; onChoose: () => void; children: ReactNode }) {
  return (
    <div className="form-secret-picker stack tight">
      {children}
      <div className="form-row">
        <button type="button" className="button small" disabled={disabled} onClick={onChoose}>
          {verb}
        </button>
        <button type="button" className="button quiet small" onClick={onCancel}>
          Back
        </button>
      </div>
    </div>
  )
}
