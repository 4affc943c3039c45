import type { IsolationLevel, SequentialSpec, WeakPromise } from '../../../protocols/model/index.js'
import type { TraceCycle } from '../../common/report/trace/trace.js'
import { listed } from '../../common/util/amounts.js'
import { operationText, valueText } from '../../common/wording/values.js'
import { withPatches } from '../confinement/index.js'
import {
  breaksCausality,
  finalStates,
  isIsolationLevel,
  isResultIn,
  judges,
  maxWork,
  type Recorded,
  type Sequential,
  sequentialOf,
  singleOf,
  tooManyOrders,
  type Work,
} from '../semantics/index.js'
import { demandOf, maxListedOperations, removeRanges } from './explain.js'
import { judge as judgeLinearizable } from './history.js'
import { type Operation, shortestFailing, UnjudgedOperations } from './operations.js'
import { type Anomaly, anomalyOf, type CycleEdge } from './transactions/anomalies.js'
import { judgeIsolation } from './transactions/isolation.js'

/** Why a history violates a consistency model. */
export interface Violation {
  /** The reason, in sentences for readers. */
  readonly text: string
  /**
   * Operations that violate the model by themselves, whatever the others did, or the transactions of the anomaly. The
   * one that ended last comes last.
   */
  readonly conflict: readonly Operation[]
  /** For an isolation level: the name of what went wrong, unless only a search of all orders has shown it. */
  readonly anomaly?: Anomaly
  /** The dependencies that make the anomaly, if it is a cycle. */
  readonly cycle?: readonly CycleEdge[]
  /** The same cycle, for a trace. */
  readonly drawn?: TraceCycle
}

/**
 * Judges the operations of a history.
 *
 * @param operations in the order of their invocations
 * @param failed operations that certainly did not take effect. They only serve to name an aborted read.
 * @returns `undefined` if they satisfy the consistency model
 * @throws ProtocolError if the model cannot be checked for these operations
 */
export function violationOf(
  promise: 'linearizable' | WeakPromise | IsolationLevel,
  sequential: Sequential,
  operations: readonly Operation[],
  failed: readonly Operation[] = [],
): Violation | undefined {
  if (isIsolationLevel(promise)) return violatedIsolation(promise, sequential, operations, failed)
  if (promise === 'linearizable') {
    const report = judgeLinearizable(sequential, operations)
    return report.linearizable ? undefined : report
  }
  const recordedOf = (some: readonly Operation[], free: ReadonlySet<number> = new Set()) =>
    some.map((operation, index) => recorded(sequential, operation, free.has(index)))
  const all = recordedOf(operations)
  const verdict = judges[promise](sequential, all, { left: maxWork })
  if (verdict === undefined) throw unjudged()
  if (verdict) return undefined
  const isAcausal = promise === 'sequentiallyConsistent' && breaksCausality(sequential, all)
  const judge = judges[isAcausal ? 'causallyConsistent' : promise]
  // If this budget runs out, the conflict may not be minimal.
  const work: Work = { left: maxWork }
  const isBroken = (...some: Parameters<typeof recordedOf>) => judge(sequential, recordedOf(...some), work) === false
  const failing = shortestFailing(operations, isBroken)
  const conflict = conflictOf(failing, work, (free) => isBroken(failing, free))
  return { conflict, text: textOf(promise, sequential, conflict) }
}

const unjudged = (advice = '') =>
  new UnjudgedOperations(`The consistency model cannot be checked: ${tooManyOrders}${advice}`)

/** Work that it takes to analyse one transaction, in the units of a search. */
const workPerTransaction = 200

function violatedIsolation(
  level: IsolationLevel,
  sequential: Sequential,
  operations: readonly Operation[],
  failed: readonly Operation[],
): Violation | undefined {
  const single = singleOf(sequential)
  const verdict = judgeIsolation(level, single, operations, failed, { left: maxWork })
  if (verdict === undefined) throw unjudged(' Or let them append unique values to the lists of a listMap().')
  if (verdict === true) return undefined
  if (verdict) return anomalyOf(single, verdict)
  // If this budget runs out, the conflict may not be minimal.
  const work: Work = { left: maxWork }
  const conflict = conflictOf(operations, work, (free) => {
    work.left -= workPerTransaction * operations.length
    const some = operations.map((one, index) => (free.has(index) ? { ...one, responded: undefined } : one))
    const verdict = judgeIsolation(level, single, some, [], work)
    return verdict !== true && verdict !== undefined
  })
  return { conflict, text: textOf(level, sequential, conflict) }
}

/** Few operations that violate a model. @param isBroken is it still violated if those at these indices are free? */
function conflictOf(
  operations: readonly Operation[],
  work: Work,
  isBroken: (free: ReadonlySet<number>) => boolean,
): Operation[] {
  let free: ReadonlySet<number> = new Set()
  removeRanges(operations.length, (from, to) => {
    if (work.left < 0) return false
    const more = new Set([...free, ...Array.from({ length: to - from }, (_, index) => from + index)])
    const isStillBroken = isBroken(more)
    if (isStillBroken) free = more
    return isStillBroken
  })
  return operations.filter((_, index) => !free.has(index)).sort((a, b) => (a.responded ?? -1) - (b.responded ?? -1))
}

export function recorded(sequential: Sequential, given: Operation, isFree = false): Recorded {
  const { operation, result } = demandOf(sequential, isFree ? { ...given, responded: undefined } : given)
  return { process: given.process, operation, result, isFree }
}

/** What each consistency model requires. The sentence ends the description of a violation. */
const demands: Record<WeakPromise | IsolationLevel, string> = {
  sequentiallyConsistent: 'No total order explains all results and respects the program order of each process.',
  causallyConsistent: 'No process may see an effect before its cause.',
  monotonicReads: 'A process must not read an older value after a newer one.',
  serializable: 'No serial order of the transactions explains all results.',
  strictlySerializable: 'No serial order of the transactions explains all results and respects real time.',
  readCommitted: 'Each read must see only committed writes, and those must have one order.',
  snapshotIsolation:
    'Each transaction must read from one snapshot, and what it writes must not have changed since that snapshot.',
  readYourWrites: 'A process must see its own writes.',
}

/** "client2's read() returned 0, although client2 did read() → 1 before; client1 did write(0), then write(1). ..." */
function textOf(promise: WeakPromise | IsolationLevel, sequential: Sequential, conflict: readonly Operation[]): string {
  const last = conflict[conflict.length - 1]
  const rest = conflict.slice(0, -1).sort((a, b) => a.invoked - b.invoked)
  const isAnswer = ({ operation, result, responded }: Operation) =>
    responded !== undefined && (result !== undefined || sequential.accessOf(sequential.operation(operation)) === 'read')
  const did = (one: Operation) => operationText(one.operation) + (isAnswer(one) ? ` → ${valueText(one.result)}` : '')
  const happened = isAnswer(last) ? `returned ${valueText(last.result)}` : 'took effect'
  const start = `${last.process}'s ${operationText(last.operation)} ${happened}`
  if (rest.length === 0) return `${start}, which no operation so far explains.`
  if (rest.length >= maxListedOperations)
    return `${start}, which is inconsistent with the earlier operations. ${demands[promise]}`
  const ofProcess = (process: string) => rest.filter((one) => one.process === process).map(did)
  const own = ofProcess(last.process)
  const others = [...new Set(rest.map(({ process }) => process))].filter((process) => process !== last.process)
  const reasons = [
    ...(own.length > 0 ? [`${last.process} did ${own.join(', then ')} before`] : []),
    ...others.map((process) => `${process} did ${ofProcess(process).join(', then ')}`),
  ]
  return `${start}, although ${reasons.join('; ')}. ${demands[promise]}`
}

/** {@link violationOf} for a specification that nothing else has used. */
export const violationIn = (
  kind: Parameters<typeof violationOf>[0],
  spec: SequentialSpec,
  operations: readonly Operation[],
  failed: readonly Operation[],
): Violation | undefined => withPatches(() => violationOf(kind, sequentialOf({ kind, spec }), operations, failed))

/** The name of an operation in the cycle of a violation, as a part of a trace's operation. */
export function nameInCycleOf(violation: Violation | undefined, operation: Operation): { nameInCycle?: string } {
  const { cycle = [], drawn } = violation ?? {}
  const at = cycle.findIndex(({ from }) => from.invoked === operation.invoked && from.process === operation.process)
  return drawn && at >= 0 ? { nameInCycle: drawn.edges[at].name } : {}
}

/**
 * Checks eventual consistency: the reads made after all writes have finished must agree.
 *
 * @param operations all operations of the history, in the order of their invocations
 * @param late the reads that must agree
 * @returns `undefined` if one final state of the object explains the late answers
 */
export function disagreementOf(
  sequential: Sequential,
  operations: readonly Operation[],
  late: (operation: Operation) => boolean,
): Violation | undefined {
  const known = operations.map((operation) => ({ operation, recorded: recorded(sequential, operation) }))
  const parts = Map.groupBy(known, (one) => sequential.keyOf(one.operation.operation))
  for (const part of parts.values()) {
    const isWrite = ({ recorded }: (typeof known)[number]) => sequential.accessOf(recorded.operation) === 'write'
    const writes = part.filter(isWrite)
    const finals = finalStates(
      sequential,
      writes.map(({ recorded }) => recorded),
    )
    const disagree = (answers: typeof known) =>
      !finals.some((final) => answers.every(({ recorded }) => isResultIn(sequential, final, recorded)))
    let answers = part.filter((one) => !isWrite(one) && one.operation.responded !== undefined && late(one.operation))
    if (!disagree(answers)) continue
    for (const answer of answers) {
      const others = answers.filter((one) => one !== answer)
      if (disagree(others)) answers = others
    }
    // Two differing reads already show the violation, so the writes are listed only for a single read.
    const reasons = answers.length === 1 && writes.length <= maxNamed ? writes : []
    const conflict = [...reasons, ...answers].map(({ operation }) => operation)
    return { conflict, text: disagreementText(reasons, answers) }
  }
  return undefined
}

type Named = readonly { readonly operation: Operation }[]

/** Maximum number of writes that the explanation lists. */
const maxNamed = 4

/** "reader1's read() returns 0 again and again, although writer1 did write(1)." */
function disagreementText(writes: Named, answers: Named): string {
  const given = answers.map(
    ({ operation: { process, operation, result } }) =>
      `${process}'s ${operationText(operation)} returns ${valueText(result)}`,
  )
  const done = writes.map(({ operation: { process, operation } }) => `${process} did ${operationText(operation)}`)
  const although = done.length > 0 ? `, although ${listed(done)}` : ''
  return `${listed(given)} again and again${although}. Once the writes stop, all responses must come from a single state that includes them.`
}
