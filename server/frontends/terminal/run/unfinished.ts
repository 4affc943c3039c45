/** Describes the cells of a notebook that did not end or did not run. */
import { listed } from '../../../common/util/amounts.js'
import type { FileCell } from '../notebookFile.js'
import type { UnfinishedCell } from '../result.js'

/** Progress of a run, by the ids of its cells. */
export interface RunProgress {
  readonly began: ReadonlySet<string>
  /** Cell that was running when the run was stopped or its kernel died. */
  readonly unfinished: string | undefined
}

export interface LeftCell extends UnfinishedCell {
  /** True for a cell that the command has added. */
  readonly isAdded: boolean
}

/**
 * The cell that was cut short, and those that were to run and did not.
 * @param own cells of the notebook
 * @param asked cells that were to run
 */
export function leftCells(own: readonly FileCell[], asked: readonly FileCell[], progress: RunProgress): LeftCell[] {
  const wanted = new Set(asked)
  return [...new Set([...own, ...asked])].flatMap((cell, index) => {
    const began = progress.began.has(cell.id)
    const isLeft = began ? cell.id === progress.unfinished : wanted.has(cell)
    return isLeft ? { line: cell.line + 1, began, isAdded: index >= own.length } : []
  })
}

/**
 * Sentences about the cells that were cut short or skipped, each followed by a space.
 * @param hasOutput true if a cell has shown something other than an error
 * @param seconds time limit, if that has stopped the run
 */
export function leftText(cells: readonly LeftCell[], hasOutput: boolean, seconds?: number): string {
  const cut = cells.filter(({ began }) => began)
  const skipped = cells.filter(({ began }) => !began)
  const sentences = [
    ...(cut.length > 0
      ? [`${named(cut)} ${seconds === undefined ? 'was stopped' : `did not end within ${seconds} s`}.`]
      : []),
    ...(cut.length > 0 && hasOutput ? ['The output so far is above.'] : []),
    ...(skipped.length > 0 ? [`${named(skipped)} did not run.`] : []),
  ]
  return sentences.map((sentence) => `${sentence} `).join('')
}

const maxListedCells = 3

/**
 * Names cells in a message about their file: `The cells at lines 12 and 40`. An added cell has the line that declares
 * its scenario or protocol.
 */
function named(cells: readonly LeftCell[]): string {
  const own = cells.filter(({ isAdded }) => !isAdded)
  const added = cells.filter(({ isAdded }) => isAdded)
  if (own.length > 0 && added.length > 0) return `${named(own)} and ${named(added).toLowerCase()}`
  if (own.length > maxListedCells) return `${own.length} cells from line ${own[0].line} on`
  const plural = cells.length > 1 ? 's' : ''
  const lines = `line${plural} ${listed(cells.map(({ line }) => `${line}`))}`
  return own.length > 0 ? `The cell${plural} at ${lines}` : `The call${plural} for ${lines}`
}
