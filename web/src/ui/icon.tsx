/** Decorative icons on a 24×24 grid. */
export const paths = {
  plus: 'M12 5v14M5 12h14',
  search: 'M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14M20 20l-4-4',
  good: 'M5 12.5l4.5 4.5L19 7.5',
  bad: 'M12 7v6M12 16.5v.5M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18',
  warn: 'M12 9v5M12 17v.5M12 3.5 2.5 20h19z',
  info: 'M12 11v6M12 7.5V7M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18',
  back: 'M15 5l-7 7 7 7',
  next: 'M9 5l7 7-7 7',
  down: 'M5 9l7 7 7-7',
  open: 'M14 4h6v6M20 4l-9 9M18 14v5a1 1 0 0 1-1 1H5a1 1 0 0 1-1-1V7a1 1 0 0 1 1-1h5',
  again: 'M20 11a8 8 0 1 0-.5 4M20 5v6h-6',
  key: 'M15.5 8.5a4.5 4.5 0 1 0-3.6 4.4L14 15h2v2h2v2h3v-3l-5.6-5.6c.1-.6.1-1.3.1-1.9M8 8h.5',
  puzzle: 'M4 8h4a2.5 2.5 0 1 1 5 0h4v4a2.5 2.5 0 1 1 0 5v4H4z',
  close: 'M6 6l12 12M18 6L6 18',
  clock: 'M12 7v5l3.5 2M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18',
  offline:
    'M3 3l18 18M8.5 16a5 5 0 0 1 7 0M5 12.5a10 10 0 0 1 4-2.4M19 12.5a10 10 0 0 0-5-2.7M2 9a15 15 0 0 1 4-2.7M22 9a15 15 0 0 0-11-4M12 19.5v.5',
} as const

export type IconName = keyof typeof paths

export const Icon = ({ name }: { name: IconName }) => <Glyph path={paths[name]} />

/** Draws an SVG path in the style of the icons. */
export function Glyph({ path }: { path: string }) {
  return (
    <svg
      className="icon"
      viewBox="0 0 24 24"
      fill="none"
      stroke="currentColor"
      strokeWidth="2"
      strokeLinecap="round"
      strokeLinejoin="round"
      aria-hidden="true"
      focusable="false"
    >
      <path d={path} />
    </svg>
  )
}
