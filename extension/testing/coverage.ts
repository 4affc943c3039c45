/**
 * Shows the states and transitions that checks exercised as VS Code's coverage: states are declarations, and
 * transitions are statements. VS Code tells documents apart by their paths, and all cells of a notebook have the same
 * path. So the coverage of cells is reported for the notebook's file, at its lines.
 */
import {
  BranchCoverage,
  DeclarationCoverage,
  FileCoverage,
  type FileCoverageDetail,
  type NotebookDocument,
  StatementCoverage,
  TestCoverageCount,
  Uri,
} from 'vscode'
import type { CoveredPart, CoveredText, CoveredTransition } from '../../server/common/editor/tests.js'
import { firstLinesOf, rangeOf } from '../notebook/cellPlaces.js'

/** Coverage of a notebook's cells, as one file, and of the files that they import. */
export function coveredFiles(
  notebook: NotebookDocument,
  texts: readonly CoveredText[],
  uriOf: (uri: Uri) => string,
): CoveredFile[] {
  const lines = firstLinesOf(notebook)
  const offsets = new Map(notebook.getCells().map(({ document: { uri } }) => [uriOf(uri), lines[uri.toString()]]))
  const inCells = texts.flatMap((text) => {
    const offset = offsets.get(text.uri)
    return offset === undefined ? [] : [movedDown(text, offset)]
  })
  const whole: CoveredText = {
    uri: notebook.uri.toString(),
    states: inCells.flatMap(({ states }) => states),
    transitions: inCells.flatMap(({ transitions }) => transitions),
  }
  const files = texts.filter(({ uri }) => !offsets.has(uri))
  return [...(inCells.length > 0 ? [whole] : []), ...files].map((text) => new CoveredFile(text))
}

function movedDown({ uri, states, transitions }: CoveredText, lines: number): CoveredText {
  const part = <P extends CoveredPart>(of: P): P => ({ ...of, range: rangeOf(of.range, lines) })
  const transition = (of: CoveredTransition) => ({ ...part(of), branches: of.branches.map(part) })
  return { uri, states: states.map(part), transitions: transitions.map(transition) }
}

/** Coverage of one file. VS Code requests its details when a user opens the file. */
class CoveredFile extends FileCoverage {
  constructor(readonly text: CoveredText) {
    const branches = text.transitions.flatMap((each) => each.branches)
    super(
      Uri.parse(text.uri),
      countOf(text.transitions),
      branches.length > 0 ? countOf(branches) : undefined,
      text.states.length > 0 ? countOf(text.states) : undefined,
    )
  }
}

export function detailsOf(file: FileCoverage): FileCoverageDetail[] {
  if (!(file instanceof CoveredFile)) return []
  const { states, transitions } = file.text
  return [
    ...states.map(({ name, taken, range }) => new DeclarationCoverage(name, taken, rangeOf(range))),
    ...transitions.map(({ taken, range, branches }) => {
      const parts = branches.map((branch) => new BranchCoverage(branch.taken, rangeOf(branch.range), branch.name))
      return new StatementCoverage(taken, rangeOf(range), parts)
    }),
  ]
}

const countOf = (parts: readonly CoveredPart[]): TestCoverageCount =>
  new TestCoverageCount(parts.filter(({ taken }) => Number(taken) > 0).length, parts.length)
