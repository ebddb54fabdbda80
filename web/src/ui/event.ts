import { useEffect, useEffectEvent } from 'react'

/** Calls the latest handler for each event while the component is mounted. Without a target, it does not listen. */
export function useEvent(target: EventTarget | undefined, type: string, handler: (event: Event) => void) {
  const onEvent = useEffectEvent(handler)
  useEffect(() => {
    const listener = (event: Event) => onEvent(event)
    target?.addEventListener(type, listener)
    return () => target?.removeEventListener(type, listener)
  }, [target, type])
}
