/** The opening of a notebook of the gallery: the cells that run by themselves, so that the reader sees a counterexample. */

import type { Cell } from '../../notebooks/format/index.js'
import type { CellFacts } from '../../server/common/editor/cellFacts.js'
import type { CellOutput } from '../../server/common/report/output.js'

/** Indexes of the cells to run. */
type Opening = readonly number[]

/** Facts of code cells, by their texts. */
type Facts = ReadonlyMap<string, CellFacts>

/**
 * Returns the cells up to the first check that expects a violation, without those that start real programs. Later cells
 * are included up to the next one with an `await`: they finish instantly, as `play` does, and may show a statechart.
 */
export function openingOf(cells: readonly Cell[], facts: Facts): Opening | undefined {
  const code = cells.flatMap(({ kind, text }, index) => (kind === 'code' ? [{ ...facts.get(text), index }] : []))
  const withoutPrograms = code.filter(({ calls }) => !calls?.includes('drive'))
  const first = withoutPrograms.find(({ expectsViolation }) => expectsViolation)
  if (!first) return undefined
  const end =
    code.find(({ awaits, calls, index }) => index > first.index && awaits && !calls?.includes('play'))?.index ??
    cells.length
  return withoutPrograms.map(({ index }) => index).filter((index) => index < end)
}

/**
 * Returns the opening cells of a copy if their code is identical to the original's. A cell sees only the cells above
 * it, so no other code can run.
 */
export function unchangedOpening(copy: readonly Cell[], original: readonly Cell[], facts: Facts): Opening | undefined {
  const [own, given] = [openingOf(copy, facts), openingOf(original, facts)]
  return own && given && codeOf(copy, own) === codeOf(original, given) ? own : undefined
}

const codeOf = (cells: readonly Cell[], opening: Opening): string =>
  JSON.stringify(
    cells
      .slice(0, Math.max(...opening) + 1)
      .flatMap(({ kind, text }) => (kind === 'code' ? [text.split(/\r?\n/)] : [])),
  )

/** A code cell at the beginning of a lesson, with its results; `openings/NAME.json` lists them. */
export interface ShippedCell {
  /** As the outputs name the cell. */
  readonly uri: string
  readonly text: string
  /** See `codeKeys`. */
  readonly key: string
  readonly outputs: readonly CellOutput[]
}
