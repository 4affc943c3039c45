/** `judgeHistory`: judges the file of a Jepsen history, without a protocol. */
import { basename } from 'node:path'
import type { IsolationLevel } from '../../../protocols/model/index.js'
import { violatedConsistency } from '../../conformance/index.js'
import { failedOperationsOf, type Operation, operationsOf, type Violation, violationIn } from '../../history/index.js'
import { type HistoryModel, historyModels, isolationLevels } from '../../wire/historyModels.js'
import { type CheckReport, unknownVacuity, type Verdict } from '../../wire/report.js'
import { number, plural } from '../../wire/text/amounts.js'
import { operationText, resultText } from '../../wire/text/operations.js'
import { type JepsenEvent, jepsenEvents } from './jepsenEvents.js'
import { independently, type JepsenModel, jepsenModels } from './jepsenModels.js'

/** Options of `judgeHistory`. */
export interface HistoryOptions {
  /** The object that the clients use. */
  readonly model: HistoryModel
  /** What transactions must satisfy. Default: `strictlySerializable`. Other operations must be linearizable. */
  readonly consistency?: IsolationLevel | undefined
  /** True if each value is a tuple `[key value]`, and each key an object of its own. Default: false. */
  readonly independent?: boolean
  /** Verdict that is expected. Any other one fails the cell. Default: `holds`. */
  readonly expect?: Verdict
}

/** Result of `judgeHistory`: a report like that of `conforms`, with the consistency model as its only property. */
export interface HistoryVerdict extends CheckReport {
  /** The reason for the verdict, in sentences for readers. */
  readonly text: string
  /** Name of what went wrong among transactions, such as `write skew`. */
  readonly anomaly?: string
  /** Operations that violate the consistency model. */
  readonly conflict: readonly {
    /** Line of the invocation. */
    readonly line: number
    readonly process: string
    readonly operation: string
    /** `undefined` unless the operation ended with `ok`. */
    readonly answer?: { readonly line: number; readonly result?: string }
  }[]
  /** The dependencies, if the anomaly is a cycle. `from` and `to` are indices into `conflict`. */
  readonly cycle?: readonly {
    readonly from: number
    readonly to: number
    readonly kind: 'write-write' | 'write-read' | 'read-write' | 'real-time'
    readonly text: string
  }[]
}

/**
 * Judges a history as Jepsen writes it: EDN, JSON, history.txt, or the lines of its log. The file is read line by line.
 * Entries of the nemesis are skipped. A notebook draws the operations of a violation.
 *
 * @param file path of the file. In a notebook it is relative to the notebook's folder.
 * @throws LogError with the line, if an entry is malformed or does not fit the model
 * @example await judgeHistory('history.edn', { model: 'cas-register', independent: true })
 */
export async function judgeHistory(file: string, options: HistoryOptions): Promise<HistoryVerdict> {
  const started = performance.now()
  const model = modelOf(options)
  const kind = model.isOfTransactions ? (options.consistency ?? 'strictlySerializable') : 'linearizable'
  const name = basename(file)
  const { events, hasInvocations } = await jepsenEvents(file, model)
  const level = kind === 'strictlySerializable' && !hasInvocations ? 'serializable' : kind
  const spec = model.specFor(events.map((event) => (event.type === 'ok' ? event.result : undefined)))
  const located = (one: Operation) => ({
    ...one,
    called: `line ${events[one.invoked].line}`,
    ...(one.responded !== undefined && { answered: `line ${events[one.responded].line}` }),
  })
  let violation: Violation | undefined
  const found = violatedConsistency(kind, kind, name, () => {
    violation = violationIn(level, spec, operationsOf(events).map(located), failedOperationsOf(events).map(located))
    return violation
  }) ?? { kind, ...unviolated(events, level === kind ? undefined : noRealTime) }
  const { verdict, text } = found
  const { expect: expected } = options
  const asExpected = verdict === (expected ?? 'holds')
  return {
    ...{ type: 'check', version: 1, protocol: name, assumptions: [`the model ${options.model}`] },
    ...{ verdict, asExpected, text, limits: [], vacuity: unknownVacuity },
    properties: { [kind]: { ...found, asExpected, ...(expected && { expected }) } },
    statistics: {
      ...{ distinct: 0, generated: 0, depth: 0, outside: 0, missProbability: 0, localSteps: 0, configurations: 0 },
      seconds: (performance.now() - started) / 1000,
      memoryBytes: process.memoryUsage().heapUsed,
      complete: false,
    },
    ...evidenceOf(violation, events),
  }
}

const verdicts: readonly Verdict[] = ['holds', 'violated', 'unknown']

function modelOf({ model: name, consistency, independent, expect }: Partial<HistoryOptions> = {}): JepsenModel {
  if (!name || !historyModels.includes(name)) throw new TypeError(`model must be one of ${historyModels.join(', ')}.`)
  if (consistency !== undefined && !isolationLevels.includes(consistency))
    throw new TypeError(`consistency must be one of ${isolationLevels.join(', ')}.`)
  if (expect !== undefined && !verdicts.includes(expect))
    throw new TypeError(`expect must be one of ${verdicts.join(', ')}.`)
  const model = jepsenModels[name]
  if (model.isOfTransactions ? independent : consistency)
    throw new TypeError(
      `The model ${name} does not take the option ${model.isOfTransactions ? 'independent' : 'consistency'}.`,
    )
  return independent ? independently(model) : model
}

const noRealTime =
  'They are serializable, but without invocations their order in real time is unknown. Set the option consistency to serializable.'

/** The verdict on a history without a violation. @param undecided why it does not hold either */
function unviolated(events: readonly JepsenEvent[], undecided?: string): { verdict: Verdict; text: string } {
  const [all, ok, failed] = ['invoke', 'ok', 'fail'].map((word) => events.filter(({ type }) => type === word).length)
  const counts = `${plural(all, 'operation')}: ${number(ok)} ok, ${number(failed)} failed, ${number(all - ok - failed)} without an answer.`
  const reason = ok > 0 ? undecided : 'No operation succeeded, so this says nothing about the system.'
  return reason ? { verdict: 'unknown', text: `${counts} ${reason}` } : { verdict: 'holds', text: counts }
}

function evidenceOf(
  violation: Violation | undefined,
  events: readonly JepsenEvent[],
): Pick<HistoryVerdict, 'anomaly' | 'conflict' | 'cycle'> {
  if (!violation) return { conflict: [] }
  const { anomaly, conflict, cycle } = violation
  const indices = new Map(conflict.map((one, index) => [one, index]))
  return {
    ...(anomaly && { anomaly }),
    conflict: conflict.map(({ process, operation, invoked, responded, result }) => {
      const answer = responded !== undefined && {
        line: events[responded].line,
        ...(result !== undefined && { result: resultText(operation, result) }),
      }
      return { line: events[invoked].line, process, operation: operationText(operation), ...(answer && { answer }) }
    }),
    ...(cycle && {
      cycle: cycle.map((edge) => ({ ...edge, from: indices.get(edge.from)!, to: indices.get(edge.to)! })),
    }),
  }
}
