import type { ReactNode } from 'react'

interface Props<Row> {
  label: string
  rows: readonly Row[]
  rowKey: (row: Row) => string
  /** Cell renderers by column heading, in display order. */
  columns: Record<string, (row: Row) => ReactNode>
}

/** A table with one renderer per column. */
export function Table<Row>({ label, rows, rowKey, columns }: Props<Row>) {
  return (
    <TableFrame label={`${label} table`} heads={Object.keys(columns)}>
      {rows.map((row) => (
        <tr key={rowKey(row)}>
          {Object.entries(columns).map(([heading, cell]) => (
            <td key={heading} data-label={heading}>
              <div>{cell(row)}</div>
            </td>
          ))}
        </tr>
      ))}
    </TableFrame>
  )
}

/** The frame and headings of a table whose cells stack on narrow screens. */
export function TableFrame({ label, heads, children }: { label: string; heads: string[]; children: ReactNode }) {
  return (
    // A scrollable region must be reachable by keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <div className="table-frame" role="region" aria-label={label} tabIndex={0}>
      <table className="table">
        <thead>
          <tr>
            {heads.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  )
}
