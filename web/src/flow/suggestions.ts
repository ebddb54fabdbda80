import type { AddonChart, Service } from '../api/types'
import { bindingRef } from './binding'
import { applyChange, draftInputs, inheritRequest, type Draft } from './draft'
import type { Review } from './preview'
import { isIsolated, sameRoute } from './route'

/** Adds what a draft inherits, and then the services that a new addon's chart suggests. Returns the same draft if there is nothing to add. */
export function withSuggestions(
  draft: Draft,
  review: Review,
  appsDomain: string | undefined,
  services: Service[] | undefined,
): Draft {
  const started = withInherited(draft, review)
  if (started !== draft) return started
  if (draft.base) return withSuggestedRoute(draft, review)
  // The draft can still be saved, and would be shared without a route.
  const cannotAsk = review.error?.code === 'unavailable'
  if (cannotAsk && appsDomain && !draft.patch.route)
    return { ...draft, patch: { ...draft.patch, route: { mode: 'Isolated' } } }
  return review.current && review.doc && services && !draft.servicesSuggested
    ? withServices(draft, review.doc, services)
    : draft
}

/** Applies the server's answer to inheritRequest. Returns the same draft if there is none yet. */
function withInherited(draft: Draft, { doc, current, inherited }: Review): Draft {
  if (!inheritRequest(draft) || !current) return draft
  if (!inherited) {
    // Without the chart, the server has decided nothing. An unchanged patch needs no second preview.
    const chartWasFetched = Boolean(doc?.plan?.chart?.digest)
    return chartWasFetched ? { ...draft, inherited: {} } : draft
  }
  const { patch } = draft
  return {
    ...draft,
    inherited,
    patch: {
      ...patch,
      version: inherited.version ?? patch.version,
      values: inherited.values ?? patch.values,
      secretRefs: inherited.secretRefs ?? patch.secretRefs,
      route: inherited.route ?? patch.route,
    },
  }
}

/** A shared addon that becomes isolated starts from its chart's suggestion, as a new one does. */
function withSuggestedRoute(draft: Draft, { doc, current }: Review): Draft {
  const { base, patch } = draft
  const onlyIsolates = !isIsolated(base?.route) && sameRoute(patch.route, { mode: 'Isolated' })
  const route = current ? doc?.plan?.suggestedRoute : undefined
  if (!onlyIsolates || !isIsolated(route) || sameRoute(route, patch.route)) return draft
  return { ...draft, patch: { ...patch, route } }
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
