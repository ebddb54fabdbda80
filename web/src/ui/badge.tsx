import type { ReactNode } from 'react'

export type Tone = 'neutral' | 'good' | 'warn' | 'bad' | 'busy'

/** A status label. The text must carry the meaning without the color. The tone good is reserved for health. */
export function Badge({ tone = 'neutral', plain, children }: { tone?: Tone; plain?: boolean; children: ReactNode }) {
  return <span className={`badge ${tone}${plain ? ' plain' : ''}`}>{children}</span>
}
