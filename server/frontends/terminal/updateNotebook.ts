/** Updates a notebook's expectations to the actual results. The rest of its file is preserved byte for byte. */
import { readFileSync, realpathSync, statSync } from 'node:fs'
import {
  decodeFile,
  EncodingError,
  encodeFile,
  hasExerciseMark,
  parseNotebook,
} from '../../../notebooks/format/index.js'
import { checksOf, withReports } from '../../common/report/checkTable.js'
import type { FrontierProperty } from '../../common/report/frontier.js'
import { isOpen } from '../../common/report/outcome.js'
import type { Reports } from '../../common/report/output.js'
import type { PropertyReport } from '../../common/report/report.js'
import type { SimulatedProperty } from '../../common/report/simulation/simulation.js'
import { unlessThrown } from '../../common/util/errors.js'
import { writeWhole } from '../../runtime/execution/files.js'
import type { RanOutput } from './cache/resultCache.js'
import { type ExpectingReport, expectationEdits, type TextEdit, type Unexpected } from './expectations.js'
import type { FileCell } from './notebookFile.js'

/** A changed line of the notebook. */
export interface ChangedLine {
  /** Number of the line, from 1. */
  readonly line: number
  readonly before: string
  readonly after: string
}

export interface Update {
  readonly lines: readonly ChangedLine[]
  /** The outputs as they are with the new expectations. */
  readonly outputs: readonly RanOutput[]
  /** Sentences about expectations that were not changed. */
  readonly refusals: readonly string[]
}

type Judging = Extract<RanOutput['output'], { type: ExpectingReport['type'] | 'checkTable' }>

type JudgedReport = Reports[ExpectingReport['type']]

/** @throws Error if the file cannot be written */
export function updateNotebook(file: string, cells: readonly FileCell[], outputs: readonly RanOutput[]): Update {
  const accepted = new Map<RanOutput, RanOutput>()
  const refusals: string[] = []
  const edits = new Map<FileCell, TextEdit[]>()
  for (const [index, cell] of cells.entries()) {
    const own = outputs.filter((each) => each.cell === index && isJudging(each.output))
    // The expectations of an exercise are those of its right answer.
    if (own.length === 0 || hasExerciseMark(cell.text)) continue
    const reports = own.map(({ output }) => expectingReport(output as Judging, cell))
    for (const [at, found] of expectationEdits(cell.text, reports).entries()) {
      const { output } = own[at]
      if (typeof found === 'string') {
        for (const { protocol } of judgedIn(output as Judging).filter((report) => unexpectedIn(report).length > 0))
          refusals.push(
            `${file}:${cell.line + 1}: “${protocol}” stays as it is, because ${found}. Change that by hand.`,
          )
      } else if (found.length > 0) {
        edits.set(cell, [...(edits.get(cell) ?? []), ...found])
        accepted.set(own[at], { cell: index, output: withExpectations(output as Judging) })
      }
    }
  }
  const lines = edits.size > 0 ? write(file, cells, edits) : []
  if (typeof lines === 'string') return { lines: [], outputs, refusals: [lines] }
  return { lines, outputs: outputs.map((each) => accepted.get(each) ?? each), refusals }
}

const isJudging = (output: RanOutput['output']): output is Judging =>
  ['check', 'checkTable', 'frontier', 'simulation'].includes(output.type)

const judgedIn = ({ report }: Judging): JudgedReport[] => (report.type === 'checkTable' ? checksOf(report) : [report])

type JudgedProperty = PropertyReport | FrontierProperty | SimulatedProperty

const propertiesOf = ({ properties }: JudgedReport): [string, JudgedProperty][] =>
  Object.entries<JudgedProperty>(properties)

function expectingReport(output: Judging, cell: FileCell): ExpectingReport {
  const isTable = output.type === 'checkTable'
  const reports = judgedIn(output)
  return {
    type: isTable ? 'check' : output.type,
    calledAt: output.calledAt?.uri === cell.id ? output.calledAt : undefined,
    hadExpectations: reports.flatMap(propertiesOf).some(([, { expected }]) => expected !== undefined),
    unexpected: reports.flatMap((report) =>
      unexpectedIn(report).map((each) => (isTable ? { ...each, row: report.protocol } : each)),
    ),
  }
}

const unexpectedIn = (report: JudgedReport): Unexpected[] =>
  propertiesOf(report).flatMap(([property, judged]) => {
    const value = judged.asExpected ? undefined : resultOf(judged)
    return value === undefined ? [] : { property, value }
  })

/** Value of `expect` that fits a result; `undefined` if it is unknown or vacuous, which only the user may accept. */
function resultOf(report: JudgedProperty): unknown {
  if ('judgement' in report) return report.judgement === 'not judged' ? undefined : report.judgement
  if ('minimal' in report) return report.unknown.length > 0 ? undefined : report.minimal.map(({ budgets }) => budgets)
  return isOpen(report) ? undefined : report.verdict
}

function withExpectations(output: Judging): RanOutput['output'] {
  const report = output.type === 'checkTable' ? withReports(output.report, accepting) : accepting(output.report)
  return { ...output, report } as RanOutput['output']
}

/** The report as it is once `expect` has its results. */
function accepting<Report extends JudgedReport>(report: Report): Report {
  const values = new Map(unexpectedIn(report).map(({ property, value }) => [property, value]))
  const properties = Object.fromEntries(
    propertiesOf(report).map(([name, judged]) => [
      name,
      values.has(name) ? { ...judged, expected: values.get(name), asExpected: true } : judged,
    ]),
  )
  return { ...report, properties, asExpected: Object.values(properties).every(({ asExpected }) => asExpected) }
}

/** @returns the changed lines, or the reason why nothing was changed */
function write(
  file: string,
  cells: readonly FileCell[],
  edits: ReadonlyMap<FileCell, readonly TextEdit[]>,
): ChangedLine[] | string {
  const path = realpathSync(file)
  const changed = `${file} has changed since its cells ran, so its expectations stay as they are. Run it again.`
  const decoded = unlessThrown(() => decodeFile(readFileSync(path), file), EncodingError)
  if (!decoded) return changed
  const { text, encoding } = decoded
  if (codeIn(text).join('\0') !== cells.map((cell) => cell.text).join('\0')) return changed
  const starts = [0, ...Array.from(text.matchAll(/\r\n|\r|\n/g), ({ index, 0: end }) => index + end.length)]
  const lineIn = (whole: string, line: number) => whole.slice(starts[line]).split(/[\r\n]/, 1)[0]
  const all = [...edits].flatMap(([cell, own]) => {
    // Maps an offset in the cell to one in the file, whose lines may be indented or have different line endings.
    const offsetOf = (position: number) => {
      const before = cell.text.slice(0, position).split('\n')
      const line = cell.line + before.length - 1
      const own = cell.text.split('\n')[before.length - 1]
      return starts[line] + lineIn(text, line).length - own.length + (before.at(-1)?.length ?? 0)
    }
    return own.map((edit) => ({ ...edit, start: offsetOf(edit.start), end: offsetOf(edit.end) }))
  })
  const updated = edited(text, all)
  // Safety check: write the file only if parsing it gives exactly the edited cells.
  const wanted = cells.map((cell) => edited(cell.text, edits.get(cell) ?? []))
  if (codeIn(updated).join('\0') !== wanted.join('\0')) return changed
  writeWhole(path, encodeFile({ text: updated, encoding }), statSync(path).mode)
  const linesBefore = text.split(/\r\n|\r|\n/)
  const linesAfter = updated.split(/\r\n|\r|\n/)
  return linesBefore.flatMap((before, index) =>
    before === linesAfter[index] ? [] : { line: index + 1, before, after: linesAfter[index] },
  )
}

const codeIn = (text: string): string[] =>
  parseNotebook(text).cells.flatMap((cell) => (cell.kind === 'code' ? cell.text : []))

const edited = (text: string, edits: readonly TextEdit[]): string =>
  edits
    .toSorted((one, other) => other.start - one.start)
    .reduce((whole, { start, end, text: added }) => whole.slice(0, start) + added + whole.slice(end), text)
