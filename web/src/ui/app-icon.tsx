import type { CSSProperties } from 'react'
import { Glyph, paths } from './icon'

/** The icons that a manifest can name. Keep in sync with docs/reference/charts.md. */
const appIcons = new Map(
  Object.entries({
    bell: 'M6 17v-6a6 6 0 0 1 12 0v6M4 17h16M10 20.5h4',
    book: 'M12 6v14M12 6c-2-1.5-5-2-9-1.5v14c4-.5 7 0 9 1.5 2-1.5 5-2 9-1.5v-14c-4-.5-7 0-9 1.5',
    bookmark: 'M6 3h12v18l-6-5-6 5z',
    branch:
      'M7 3v13M7 16a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5M17 3a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5M17 8c0 5-10 2-10 7',
    calendar: 'M4 5h16v16H4zM4 10h16M8 3v4M16 3v4',
    chart: 'M4 4v16h16M9 16v-4M14 16V7M19 16v-6',
    chat: 'M4 4h16v12H10l-6 5z',
    check: paths.good,
    clock: paths.clock,
    cloud: 'M7 19a4.5 4.5 0 0 1-.5-9 6 6 0 0 1 11.5 1 4 4 0 0 1 0 8z',
    code: 'M8 7l-5 5 5 5M16 7l5 5-5 5M13.5 5l-3 14',
    database: 'M4 6c0-4 16-4 16 0S4 10 4 6v12c0 4 16 4 16 0V6M4 12c0 4 16 4 16 0',
    download: 'M12 4v11M7 10l5 5 5-5M4 20h16',
    file: 'M6 3h8l5 5v13H6zM13 3v6h6M9.5 13h6M9.5 17h6',
    flow: 'M2 9.5h6v5H2zM16 3.5h6v5h-6zM16 15.5h6v5h-6zM8 12c5 0 3-6 8-6M8 12c5 0 3 6 8 6',
    folder: 'M3 5h6l2 3h10v11H3z',
    globe: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M3 12h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18',
    home: 'M3 11l9-8 9 8M5 10v10h5v-6h4v6h5V10',
    image: 'M3 4h18v16H3zM3 17l6-6 5 5 3-3 4 4M16 8.5h.5',
    key: paths.key,
    mail: 'M3 5h18v14H3zM3 6l9 7 9-7',
    music: 'M9 18V6l11-2v12M9 18a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0M20 16a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0',
    notebook: 'M6 3h14v18H6zM3.5 7H7M3.5 12H7M3.5 17H7M10 15l2-4 2 2 2.5-5',
    puzzle: paths.puzzle,
    rss: 'M5 4a15 15 0 0 1 15 15M5 11a8 8 0 0 1 8 8M6 17a1 1 0 1 0 0 2 1 1 0 0 0 0-2',
    search: paths.search,
    settings: 'M4 7h16M4 17h16M9 4v6M15 14v6',
    user: 'M12 4a4 4 0 1 0 0 8 4 4 0 0 0 0-8M4 21c0-8 16-8 16 0',
    video: 'M3 6h13v12H3zM16 11l5-3v8l-5-3',
    wallet: 'M17 8V4H5a2 2 0 0 0 0 4h16v12H5a2 2 0 0 1-2-2V6M16 14h1',
  }),
)

/** Derives a hue in degrees from a title, so that an application has the same color everywhere. */
function hueOf(title: string): number {
  let hash = 0
  for (const character of title) hash = (hash * 31 + (character.codePointAt(0) ?? 0)) % 65_521
  return (hash * 137) % 360
}

/** Draws a named icon, or else the first letter of the title, in the application's color. */
export function AppIcon({ name = '', title }: { name: string | undefined; title: string }) {
  const path = appIcons.get(name.toLowerCase())
  return (
    <span className="mark app-mark" style={{ '--hue': hueOf(title) } as CSSProperties} aria-hidden="true">
      {path ? <Glyph path={path} /> : (/[\p{L}\p{N}]/u.exec(title)?.[0].toUpperCase() ?? '?')}
    </span>
  )
}
