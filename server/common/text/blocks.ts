/** Draws the blocks of a report as lines of a terminal. */

import { capital } from '../util/amounts.js'
import {
  type Block,
  type Heading,
  muted,
  present,
  type Some,
  type TableBlock,
  type Verdicts,
} from '../wording/blocks/block.js'
import { columnsOf, tableLines, toLeft } from './columns.js'
import { indentAfter, type Layout, marks, type Style, wrap } from './style.js'

export const draw = (blocks: Some<Block>, layout: Layout, margin = '  '): string[] =>
  present(blocks).flatMap((block) => linesOf(block, layout, margin))

function linesOf(block: Block, layout: Layout, margin: string): string[] {
  const { style, width } = layout
  const paragraph = (parts: Some<string>, between: string) =>
    wrap(present(parts).join(between), width, margin, `${margin}  `)
  switch (block.type) {
    case 'heading': {
      const text = [block.tone ? `${marks[block.tone]} ${block.text}` : block.text, ...present(block.notes)].join(' · ')
      return wrap(text, width, '', '  ').map(style[colourOf(block)])
    }
    case 'line':
      return paragraph([block.subject, block.kind, block.text], ': ').map(block.isMuted ? style.dim : String)
    case 'list':
      return paragraph([block.title, block.items.join(', ')], ': ').map(style.dim)
    case 'terms':
      return present(block.terms).flatMap(({ label, labelAt, text, advice }) =>
        paragraph([!labelAt && `${label}:`, text, advice], ' '),
      )
    case 'figures': {
      const figures = present(block.figures).map(({ label, labelAt, text }) =>
        present([!labelAt && label, text, labelAt === 'after' && label]).join(' '),
      )
      return paragraph([...figures, ...block.notes], ', ').map(style.dim)
    }
    case 'verdicts':
      return verdictLines(block, layout)
    case 'table':
      return [...rowLines(block), '', ...block.groups.flatMap(({ name, note }) => paragraph([name, note], ': '))]
    case 'section':
      return [...(block.title ? wrap(block.title, width, margin) : []).map(style.bold), ...draw(block.blocks, layout)]
  }
}

const colourOf = ({ tone, asExpected }: Pick<Heading, 'tone' | 'asExpected'>): keyof Style =>
  !tone || (asExpected && tone !== 'good') ? 'bold' : tone

function verdictLines({ rows, verdictWidth }: Verdicts, { style, width }: Layout): string[] {
  const nameWidth = Math.max(...rows.map(({ name }) => columnsOf(name)))
  return rows.flatMap((row) => {
    const judged = `${row.tone ? marks[row.tone] : '·'} ${row.verdict.padEnd(verdictWidth)}`
    const margin = `  ${judged}  ${toLeft(row.name, nameWidth)}  `
    const text = row.expectation ? `${capital(row.expectation)}. ${row.text}` : row.text
    const [first, ...rest] = wrap(text, width, margin, indentAfter(margin, width))
    return [first.replace(judged, () => style[colourOf(row)](judged)), ...rest]
  })
}

function rowLines({ heads, groups }: TableBlock): string[] {
  const body = groups.flatMap(({ name, rows }) =>
    rows.map(({ amounts, result }, index) => [index === 0 ? name : '', ...amounts, result]),
  )
  const rows = [heads, ...body]
  // Results are words, and so are aligned to the left.
  return tableLines(rows.map((row) => row.slice(0, -1))).map((line, index) => `${line}  ${rows[index].at(-1)}`)
}

export const assuming = (assumptions: readonly string[]): Block | false =>
  assumptions.length > 0 && muted(`assuming ${assumptions.join(', ')}`)

export const warningLines = ({ warnings = [] }: { warnings?: readonly string[] }, { style, width }: Layout): string[] =>
  warnings.flatMap((warning) => wrap(`Warning: ${warning}`, width, '  ', '    ').map(style.open))
