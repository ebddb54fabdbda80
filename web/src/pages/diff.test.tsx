import { fireEvent, render, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { FieldDiffs } from './diff'

const numbered = (prefix: string, length: number) => Array.from({ length }, (_, i) => `${prefix}${i}`)
const file = (lines: string[]) => JSON.stringify(`${lines.join('\n')}\n`)
const shownLines = () => [...document.querySelectorAll('.diff-line')].map((line) => line.textContent)

function show(before: string | undefined, after: string | undefined) {
  return render(<FieldDiffs label="Fields" fields={[{ path: 'data[site.conf]', old: before, new: after }]} />).container
}

it('shows one changed line of 60 with three lines of context', () => {
  const lines = numbered('  a', 60)
  show(file(lines), file(lines.with(30, 'timeout = 60')))
  expect(shownLines()).toEqual(['   a27', '   a28', '   a29', '-  a30', '+timeout = 60', '   a31', '   a32', '   a33'])
  expect([screen.getByRole('deletion').textContent, screen.getByRole('insertion').textContent]).toEqual([
    '-  a30',
    '+timeout = 60',
  ])
})

it('separates distant changes', () => {
  const lines = numbered('a', 20)
  show(file(lines), file(lines.slice(1, -1)))
  expect(shownLines()).toEqual(['-a0', ' a1', ' a2', ' a3', ' …', ' a16', ' a17', ' a18', '-a19'])
})

it.each([
  ['an added file', undefined, file(['a', 'b']), ['+a', '+b']],
  ['a removed file', file(['a', 'b']), undefined, ['-a', '-b']],
  ['a removed final line break', '"a\\nb\\n"', '"a\\nb"', [' a', ' b', '-']],
  ['a file that is now masked', file(['a', 'b']).replace('\\n"', '"'), '(masked)', ['-a', '-b', '+(masked)']],
])('shows %s', (_, before, after, lines) => {
  show(before, after)
  expect(shownLines()).toEqual(lines)
})

it.each([
  ['"a"', '"b"'],
  ['(masked)', '(masked)'],
  ['{"a":"x\\ny"}', '1'],
])('keeps %s and %s on one line, as the server sent them', (before, after) => {
  expect(show(before, after).textContent).toBe(`data[site.conf]: ${before} → ${after}`)
})

it('renders a file as text, without bidirectional controls', () => {
  const container = show(file(['a']), file(['<img src=x>', '\u202eb']))
  expect(shownLines()).toEqual(['-a', '+<img src=x>', '+\ufffdb'])
  expect(container.querySelector('img')).toBeNull()
})

it('finds one changed line in a very large file', () => {
  const lines = numbered('a', 20_000)
  show(file(lines), file(lines.with(10_000, 'b')))
  expect(shownLines()).toHaveLength(8)
})

it('neither compares nor renders all lines of a very large file that was rewritten', () => {
  show(file(numbered('a', 20_000)), file(numbered('b', 20_000)))
  expect(screen.getByText(/too many lines differ/)).toBeTruthy()
  expect(shownLines()).toHaveLength(200)
  fireEvent.click(screen.getByText('Show more (39800 lines left)'))
  expect(shownLines()).toHaveLength(400)
})
