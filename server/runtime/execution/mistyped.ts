/** A property with a type error probably reads something that does not exist, so its `holds` is an error. */
import { mapValues } from 'es-toolkit'
import { checksOf, withReports } from '../../common/report/checkTable.js'
import type { CellOutput, ReportOutput } from '../../common/report/output.js'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import { textOfReport } from '../../common/text/index.js'
import { untestedFields } from '../../common/wording/caveats.js'
import type { MachineIndex } from '../language/machines/machineIndex.js'
import type { DeclaredProperty } from '../language/machines/reading/declaredProtocol.js'
import { reportedProtocol } from '../language/machines/stepPlaces.js'
import type { TypeProblem } from '../language/questions.js'
import type { SessionListener } from './session.js'

export type ErrorPlace = Pick<TypeProblem, 'uri' | 'line' | 'character'>

/** The type errors of a notebook, and its index, which is only asked for if there are any. */
export interface NotebookTypes {
  /** At least the errors of this cell, of the cells that it needs, and of imported files. */
  errors(cell: string): Promise<readonly ErrorPlace[]>
  index(): MachineIndex
}

export const typeErrorIn = ({ value, parts }: DeclaredProperty, index: MachineIndex, errors: readonly ErrorPlace[]) =>
  errors.find(({ uri, line, character }) => {
    const at = (index.files.get(uri)?.getLineStarts()[line] ?? Number.NaN) + character
    return [value, ...parts].some(({ source, start, end }) => source === uri && start <= at && at < end)
  })

export function withTypeError(found: PropertyReport): PropertyReport {
  // The type error says better why the property cannot fail.
  const others = found.untested?.filter(({ kind }) => kind !== 'typeError' && kind !== 'cannotFail') ?? []
  if (found.verdict !== 'holds') return found
  return { ...found, ...untestedFields([...others, { kind: 'typeError' }]), asExpected: false }
}

type Checked = ReportOutput<'check' | 'checkTable'>

/** @returns the output, followed by an error for each property that holds and has a type error */
async function withTypeErrors(output: Checked, cell: string, types: NotebookTypes): Promise<CellOutput[]> {
  const errors = await types.errors(cell)
  if (errors.length === 0) return [output]
  const index = types.index()
  const mistyped = new Map<string, ErrorPlace>()
  const marked = (report: CheckReport): CheckReport => {
    const properties = mapValues(report.properties, (found, name: string) => {
      const protocol = reportedProtocol(index, cell, report.protocol, name)
      const declared = protocol?.properties.findLast((each) => each.name.name === name)
      const place = found.verdict === 'holds' && declared && typeErrorIn(declared, index, errors)
      if (place) mistyped.set(name, place)
      return place ? withTypeError(found) : found
    })
    return {
      ...report,
      properties,
      asExpected: report.asExpected && Object.values(properties).every((each) => each.asExpected),
    }
  }
  const report = output.type === 'check' ? marked(output.report) : withReports(output.report, marked)
  const refusals = [...mistyped].map(
    ([name, { uri, line, character }]): CellOutput => ({
      type: 'error',
      error: {
        name: 'ProtocolError',
        message: `The property "${name}" has a type error, so it may read something that does not exist. Correct it.`,
        frames: [{ name: '', position: { uri, line, column: character } }],
      },
    }),
  )
  return [{ ...output, report, text: textOfReport(output.type, report) } as Checked, ...refusals]
}

/**
 * Passes the events of a session on in their order. A report in which a property holds waits until the types are known.
 * `passed` resolves when no event so far is waiting.
 */
export function heedingTypes(then: SessionListener, types?: NotebookTypes) {
  let waiting: Promise<void> | undefined
  const enqueue = (pass: () => void | Promise<void>) => {
    const last: Promise<void> = Promise.resolve(waiting)
      .then(pass)
      .finally(() => {
        if (waiting === last) waiting = undefined
      })
    waiting = last
  }
  const inOrder = (pass: () => void) => (waiting ? enqueue(pass) : pass())
  /** The running cells that have got an error here. */
  const refused = new Set<string>()
  const listener: SessionListener = {
    started: (...event) => inOrder(() => then.started(...event)),
    progress: (...event) => inOrder(() => then.progress(...event)),
    ended: (cell, success, files) => inOrder(() => then.ended(cell, !refused.delete(cell) && success, files)),
    status: (...event) => inOrder(() => then.status(...event)),
    stale: (...event) => inOrder(() => then.stale(...event)),
    output(cell, output) {
      if (
        types &&
        (output.type === 'check' || output.type === 'checkTable') &&
        checksOf(output.report).some(hasHolding)
      ) {
        // A failure of TypeScript must not lose the report.
        enqueue(async () => {
          const outputs = await withTypeErrors(output, cell, types).catch(() => [output])
          if (outputs.length > 1) refused.add(cell)
          for (const each of outputs) then.output(cell, each)
        })
      } else inOrder(() => then.output(cell, output))
    },
  }
  return { ...listener, passed: async () => waiting }
}

const hasHolding = ({ properties }: CheckReport): boolean =>
  Object.values(properties).some(({ verdict }) => verdict === 'holds')
