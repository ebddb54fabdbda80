import type { Token } from '../api/types'
import { Ago, Table, useNow } from '../ui'
import { capitalize } from '../ui/text'

export const roleOf = (t: Token) => capitalize(t.role) + (t.addons ? ` of ${t.addons.join(', ')}` : '')

/** The columns that show what depends on a token. */
export const usageColumns = (now: number) => ({
  Role: roleOf,
  Used: (t: Token) => (t.usedAt ? <Ago at={t.usedAt} now={now} /> : 'Never'),
})

/** Lists the API tokens of one person. */
export function TokenTable({ tokens }: { tokens: Token[] }) {
  const now = useNow(15_000)
  return (
    <Table
      label="API tokens"
      rows={tokens}
      rowKey={(t) => t.id}
      columns={{ Name: (t: Token) => t.name, ...usageColumns(now) }}
    />
  )
}
