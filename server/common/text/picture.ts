/** The protocol's picture of a state, as text. */
import type { Figure, Item, Picture, Thing } from '../report/trace/picture.js'
import { columnsOf, toLeft } from './columns.js'
import { type Layout, wrap } from './style.js'

/** Largest number of lines. Larger pictures are left out, because the editor shows them better. */
const maxLines = 16
/** Cell texts longer than this are truncated. */
const maxCellLength = 60

/** Renders a picture as lines of text. Empty if there is no picture, or if it is too large. */
export function pictureLines(picture: Picture | undefined, title: string, { style, width }: Layout): string[] {
  if (!picture) return []
  if (picture.fault) return wrap(picture.fault, width).map(style.bad)
  const lines = picture.figures.flatMap((figure) => [
    ...(figure.title ? [`  ${figure.title}`] : []),
    ...alignedLines(rowsOf(figure)).map((line) => `  ${figure.title ? '  ' : ''}${line}`),
  ])
  const isSmall = lines.length > 0 && lines.length <= maxLines && lines.every((line) => columnsOf(line) <= width)
  return isSmall ? [style.bold(title), ...lines] : []
}

/** Aligns cells in columns, and drops empty columns. */
function alignedLines(rows: readonly (readonly string[])[]): string[] {
  const cells = rows.map((row) => row.map(cut))
  const widths = Array.from({ length: Math.max(0, ...cells.map((row) => row.length)) }, (_, column) =>
    Math.max(...cells.map((row) => columnsOf(row[column] ?? ''))),
  )
  const aligned = (row: readonly string[]) =>
    row.flatMap((cell, column) => (widths[column] > 0 ? toLeft(cell, widths[column]) : []))
  return cells.map((row) => aligned(row).join('  ').trimEnd())
}

const cut = (text: string): string => (text.length > maxCellLength ? `${text.slice(0, maxCellLength - 1)}…` : text)

function rowsOf(figure: Figure): string[][] {
  switch (figure.kind) {
    case 'ring': {
      const { places, arrows } = figure
      return places.map((place, index) => {
        const sent = arrows.filter(({ from }) => from === index).map(({ to, text }) => `${text} → ${places[to].id}`)
        return [...headOf(place), place.text, sent.join(', ')]
      })
    }
    case 'table':
      return [['', '', ...figure.columns], ...figure.rows.map((row) => [...headOf(row), ...row.cells])]
    default:
      return figure.rows.map((row) => [
        ...headOf(row),
        ...row.items.map((item, place) => itemText(item, row.committed === undefined || place < row.committed)),
      ])
  }
}

const headOf = ({ id, state = '', down }: Thing): string[] => [id, down ? 'down' : state]

const itemText = ({ text }: Item, isSettled: boolean): string => (isSettled ? `[${text}]` : `(${text})`)
