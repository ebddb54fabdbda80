import type { AddonChart, AddonRoute, Service } from '../api/types'
import { bindingRef } from './binding'
import { applyChange, draftInputs, type Draft } from './draft'
import { withKeptData } from './kept-data'
import type { Review } from './preview'

/** Preselects a new addon's kept values, and the route and services that its chart suggests. Returns the same draft if there is nothing to add. */
export function withSuggestions(
  draft: Draft,
  review: Review,
  appsDomain: string | undefined,
  services: Service[] | undefined,
): Draft {
  if (draft.base) return draft
  const started = withKeptData(draft, review)
  if (started !== draft) return started
  const route = appsDomain && !draft.patch.route ? suggestedRoute(review) : undefined
  const routed = route ? { ...draft, patch: { ...draft.patch, route } } : draft
  return review.current && review.doc && services && !draft.servicesSuggested
    ? withServices(routed, review.doc, services)
    : routed
}

/** An addon that could be stored without a suggestion is isolated too. */
function suggestedRoute({ doc, current, error }: Review): AddonRoute | undefined {
  const storable = current ? doc?.phase === 'Planned' : error?.code === 'unavailable'
  return (current ? doc?.plan?.suggestedRoute : undefined) ?? (storable ? { mode: 'Isolated' } : undefined)
}

/** Binds each empty input that names a kind of service to a new one. An existing service is never preselected. */
function withServices(draft: Draft, doc: AddonChart, services: Service[]): Draft {
  const { name } = draft
  const { secretRefs } = draftInputs(draft)
  const bindings = (doc.inputs ?? []).flatMap(({ path, secret, keys, state, service: kind }) => {
    if (!kind || !secret || keys || state === 'set' || Object.hasOwn(secretRefs, path)) return []
    return services.some((s) => s.kind === kind && s.name === name)
      ? []
      : [[path, bindingRef(name, { kind, name }, 'uri')] as const]
  })
  return (
    (bindings.length > 0 &&
      applyChange({ ...draft, servicesSuggested: true }, { secretRefs: Object.fromEntries(bindings) })) ||
    draft
  )
}
