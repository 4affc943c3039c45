/** `judgeHistory`: judges the file of a Jepsen history, without a protocol. */

import { basename } from 'node:path'
import type { IsolationLevel } from '../../../../protocols/model/index.js'
import { type HistoryModel, historyModels, isolationLevels } from '../../../common/report/historyModels.js'
import { type CheckReport, unknownVacuity, type Verdict } from '../../../common/report/report.js'
import { printable } from '../../../common/text/index.js'
import { number, plural } from '../../../common/util/amounts.js'
import { assuming } from '../../../common/wording/assumptions.js'
import { operationText, resultText } from '../../../common/wording/values.js'
import {
  failedOperationsOf,
  type Operation,
  operationsOf,
  type Violation,
  violationIn,
} from '../../../engine/history/index.js'
import { violatedConsistency } from '../../../tools/replay/index.js'
import { canonicalText } from '../formats/edn.js'
import { normalized } from './ednOption.js'
import { callOf, type Judgement, judgeByKey } from './jepsenCheckers.js'
import { type JepsenEvent, jepsenEvents } from './jepsenEvents.js'
import { independently, type JepsenModel, jepsenModels } from './jepsenModels.js'

/** Options of `judgeHistory`. */
export interface HistoryOptions {
  /** The object that the clients use. */
  readonly model: HistoryModel
  /** What transactions must satisfy. Default: `strictlySerializable`. */
  readonly consistency?: IsolationLevel | undefined
  /** True if each value is a tuple `[key value]`, and each key an object of its own. Default: false. */
  readonly independent?: boolean
  /** What each register or counter starts with. A keyword is `{ $edn: ':open' }`. Default: `null`; for a counter 0. */
  readonly initial?: unknown
  /** For `bank`: the sum of all balances. Default: 100. */
  readonly total?: number | undefined
  /** For `bank`: the accounts that a read may show. Default: any. */
  readonly accounts?: readonly unknown[] | undefined
  /** For `bank`: true if a balance may be negative. Default: false. */
  readonly negativeBalances?: boolean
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
  const consistency = model.isOfTransactions ? (options.consistency ?? 'strictlySerializable') : 'linearizable'
  const name = basename(file)
  const { events, hasInvocations } = await jepsenEvents(file, model)
  const kind = 'checker' in model ? 'always' : consistency
  const property = 'checker' in model ? `the ${options.model} invariant` : consistency
  const located = (one: Operation) => ({
    ...one,
    called: `line ${events[one.invoked].line}`,
    ...(one.responded !== undefined && { answered: `line ${events[one.responded].line}` }),
  })
  const operations = operationsOf(events).map(located)
  const failed = failedOperationsOf(events).map(located)
  const judge = (): Judgement => {
    if ('checker' in model) return judgeByKey(model.checker, operations, failed)
    const spec = model.specFor(operations.map(({ result }) => result))
    const lacksTime = consistency === 'strictlySerializable' && !hasInvocations
    const isObserved = operations.some((one) => one.responded !== undefined && isObservation(one.operation))
    return {
      violation: violationIn(lacksTime ? 'serializable' : consistency, spec, operations, failed),
      undecided: !isObserved ? 'No read succeeded.' : lacksTime ? noRealTime : undefined,
    }
  }
  let judgement: Judgement = {}
  const found = violatedConsistency(property, kind, name, () => {
    judgement = judge()
    return judgement.violation
  }) ?? { kind, ...unviolated(events, model, judgement.undecided) }
  const { violation } = judgement
  const { verdict } = found
  const text = found.text + initialHint(options, violation?.conflict ?? [], operations)
  const { expect: expected } = options
  const asExpected = verdict === (expected ?? 'holds')
  return printable<HistoryVerdict>({
    type: 'check',
    version: 1,
    protocol: name,
    ...assuming([{ kind: 'setting', text: `the model ${options.model}` }]),
    verdict,
    asExpected,
    text,
    limits: [],
    vacuity: unknownVacuity,
    properties: { [property]: { ...found, text, asExpected, ...(expected && { expected }) } },
    statistics: {
      distinct: 0,
      generated: 0,
      depth: 0,
      outside: 0,
      missProbability: 0,
      localSteps: 0,
      configurations: 0,
      seconds: (performance.now() - started) / 1000,
      memoryBytes: process.memoryUsage().heapUsed,
      complete: false,
    },
    ...evidenceOf(violation, events),
  })
}

const verdicts: readonly Verdict[] = ['holds', 'violated', 'unknown']

const transactionModels: readonly HistoryModel[] = ['rw-register', 'list-append']

/** The models that take each option. */
const modelsTaking = {
  consistency: transactionModels,
  independent: historyModels.filter((name) => !transactionModels.includes(name)),
  initial: ['register', 'cas-register', 'rw-register', 'counter'],
  total: ['bank'],
  accounts: ['bank'],
  negativeBalances: ['bank'],
}

function modelOf(options: Partial<HistoryOptions> = {}): JepsenModel {
  const { model: name, consistency, independent, total, accounts, expect } = options
  if (!name || !historyModels.includes(name)) throw new TypeError(`model must be one of ${historyModels.join(', ')}.`)
  if (consistency !== undefined && !isolationLevels.includes(consistency))
    throw new TypeError(`consistency must be one of ${isolationLevels.join(', ')}.`)
  if (expect !== undefined && !verdicts.includes(expect))
    throw new TypeError(`expect must be one of ${verdicts.join(', ')}.`)
  if (total !== undefined && !Number.isSafeInteger(total)) throw new TypeError('total must be an integer.')
  if (accounts !== undefined && !Array.isArray(accounts))
    throw new TypeError('accounts must be a list, such as [0, 1, 2].')
  for (const [option, models] of Object.entries<readonly string[]>(modelsTaking)) {
    const isGiven = (options[option as keyof HistoryOptions] ?? false) !== false
    if (isGiven && !models.includes(name)) throw new TypeError(`The model ${name} does not take the option ${option}.`)
  }
  const model = jepsenModels[name]({ ...options, initial: normalized(options.initial, 'initial') })
  return independent ? independently(model) : model
}

/** Points to the option `initial` if an operation is blamed alone, and none on its object had succeeded before it. */
function initialHint(
  { model, initial }: HistoryOptions,
  conflict: readonly Operation[],
  all: readonly Operation[],
): string {
  if (initial !== undefined || !modelsTaking.initial.includes(model) || conflict.length !== 1) return ''
  const keyOf = (one: Operation) => canonicalText(callOf(one).key)
  const [blamed] = conflict
  const earlier = all.filter(({ responded }) => responded !== undefined && responded < blamed.invoked)
  if (earlier.some((one) => keyOf(one) === keyOf(blamed))) return ''
  return ` If the ${model} does not start with ${model === 'counter' ? 0 : 'nil'}, set the option initial (--initial).`
}

/** Does the answer to an operation, or to a transaction, say something about the state? That of a `cas` or a lock does. */
const isObservation = (operation: unknown): boolean =>
  [operation].flat().some((part) => !['write', 'put', 'append'].includes(Object(part).type))

const noRealTime =
  'They are serializable, but without invocations their order in real time is unknown. Set the option consistency to serializable.'

/** The verdict on a history without a violation. @param undecided why it does not hold either */
function unviolated(
  events: readonly JepsenEvent[],
  model: JepsenModel,
  undecided?: string,
): { verdict: Verdict; text: string } {
  const [all, ok, failed] = ['invoke', 'ok', 'fail'].map((word) => events.filter(({ type }) => type === word).length)
  const counts = `${plural(all, 'operation')}: ${number(ok)} ok, ${number(failed)} failed, ${number(all - ok - failed)} without an answer.`
  const reason = ok > 0 ? undecided : 'No operation succeeded, so this says nothing about the system.'
  if (reason) return { verdict: 'unknown', text: `${counts} ${reason}` }
  return { verdict: 'holds', text: 'checker' in model ? `${counts} ${model.checker.claim}` : counts }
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
