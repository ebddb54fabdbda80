import { useId, useRef, useState } from 'react'
import { Link } from '../router'
import { Icon, useEvent } from '../ui'
import type { Action } from './lifecycle'

/** Approximate height of a menu item, in pixels. */
const entryHeight = 44

/** Returns the item to which a key moves the focus. The arrow keys wrap around. */
function itemForKey(items: HTMLElement[], key: string): HTMLElement | undefined {
  const focused = items.findIndex((item) => item === document.activeElement)
  switch (key) {
    case 'ArrowDown':
      return items[(focused + 1) % items.length]
    case 'ArrowUp':
      return items.at(Math.max(focused, 0) - 1)
    case 'Home':
      return items[0]
    case 'End':
      return items.at(-1)
    default:
      return undefined
  }
}

/** The menu renders only while open, because 500 rows would otherwise need 3,000 links. */
export function ActionMenu({ name, entries, inRow }: { name: string; entries: Action[]; inRow?: boolean }) {
  const [open, setOpen] = useState<'up' | 'down' | undefined>()
  const box = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const list = useId()
  const whileOpen = open && document
  const close = () => {
    setOpen(undefined)
    button.current?.focus()
  }
  const closeIfOutside = (e: Event) => {
    if (e.target instanceof Node && !box.current?.contains(e.target)) setOpen(undefined)
  }
  useEvent(whileOpen, 'pointerdown', closeIfOutside)
  useEvent(whileOpen, 'focusin', closeIfOutside)
  useEvent(whileOpen, 'keydown', (e) => {
    if (!(e instanceof KeyboardEvent)) return
    if (e.key === 'Escape') return close()
    const next = itemForKey([...(box.current?.querySelectorAll<HTMLElement>('.menu :is(a, button)') ?? [])], e.key)
    if (!next) return
    e.preventDefault()
    next.focus()
  })
  // Open upwards if there is no room below.
  const press = () => {
    const at = button.current?.getBoundingClientRect()
    const high = entries.length * entryHeight
    setOpen(open ? undefined : at && at.bottom + high > window.innerHeight && at.top > high ? 'up' : 'down')
  }
  return (
    <div className="menu-anchor" ref={box}>
      <button
        ref={button}
        type="button"
        className={inRow ? 'button quiet small' : 'button'}
        aria-expanded={open !== undefined}
        aria-controls={open ? list : undefined}
        onClick={press}
      >
        <span aria-hidden="true">Actions</span>
        <span className="sr-only">Actions for {name}</span>
        <Icon name="down" />
      </button>
      {open ? (
        <ul id={list} className={open === 'up' ? 'menu up' : 'menu'}>
          {entries.map((e) => (
            <li key={e.text}>
              {'to' in e ? (
                <Link to={e.to} className={e.to.page === 'remove' ? 'menu-danger' : undefined}>
                  {e.text}
                </Link>
              ) : (
                <button
                  type="button"
                  onClick={() => {
                    close()
                    e.run()
                  }}
                >
                  {e.text}
                </button>
              )}
            </li>
          ))}
        </ul>
      ) : null}
    </div>
  )
}
