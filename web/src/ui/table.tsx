import type { ReactNode } from 'react'

interface Props<Row> {
  label: string
  rows: readonly Row[]
  rowKey: (row: Row) => string
  /** Cell renderers by column heading, in display order. An empty string is shown as a dash, and a column of them is omitted. */
  columns: Record<string, (row: Row) => ReactNode>
}

const orDash = (content: ReactNode) => (content === '' ? '–' : content)

/** A table with one renderer per column. Its cells stack on narrow screens. */
export function Table<Row>({ label, rows, rowKey, columns }: Props<Row>) {
  const shown = Object.entries(columns).filter(([, cell]) => rows.some((row) => cell(row) !== ''))
  return (
    // A scrollable region must be reachable by keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div className="table-frame" role="region" aria-label={`${label} table`} tabIndex={0}>
      <table className="table">
        <thead>
          <tr>
            {shown.map(([heading]) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={rowKey(row)}>
              {shown.map(([heading, cell]) => (
                <td key={heading} data-label={heading}>
                  <div>{orDash(cell(row))}</div>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
