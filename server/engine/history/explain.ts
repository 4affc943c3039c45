import { listed, plural } from '../../common/util/amounts.js'
import { operationText, resultText, valueText } from '../../common/wording/values.js'
import type { Sequential } from '../semantics/index.js'
import { type Demand, Linearization } from './linearize.js'
import type { Operation } from './operations.js'

/** One operation of a conflict, and the facts about it that matter. */
interface Culprit {
  /** Index of the operation in the history's list of operations. */
  readonly operation: number
  /** True if the conflict depends on when this operation was invoked and answered. */
  readonly timed: boolean
  /** True if its result matters. Otherwise it only matters that the operation took effect. */
  readonly answered: boolean
}

/**
 * A minimal set of operations that cannot be linearized, whatever the other operations did. The one that finished last
 * comes last.
 */
export type Conflict = readonly Culprit[]

/** Bit flags for the constraints on one operation: that it took effect, when, and with which result. */
const Asked = { nothing: 0, effect: 1, moment: 2, answer: 4, all: 7 } as const

/** Budget for minimising one conflict, in the units of a search. */
const workBudget = 1_000_000
const workPerOperation = 1000

/**
 * Finds a minimal conflict by relaxing constraints for as long as the history stays non-linearizable. With thousands of
 * operations the budget may run out, and the result may then not be minimal.
 *
 * @param operations a non-linearizable history of one key
 */
export function explain(sequential: Sequential, operations: readonly Operation[]): Conflict {
  const work = { left: workBudget }
  const whole = operations.map((operation) => demandOf(sequential, operation))
  let asked: readonly number[] = operations.map(() => Asked.all)
  /**
   * Relaxes the constraints on operations `from` to `to` if the history stays non-linearizable.
   *
   * @returns true if it did
   */
  const weaken = (from: number, to: number, mask: number): boolean => {
    if (work.left < 0) return false
    const weaker = asked.map((now, index) => (index >= from && index < to ? now & mask : now))
    if (weaker.every((now, index) => now === asked[index])) return true
    const demands = whole.map((demand, index) => relaxed(demand, weaker[index]))
    work.left -= demands.length
    const isStillImpossible = new Linearization(sequential, demands, true).search(work) === false
    if (isStillImpossible) asked = weaker
    return isStillImpossible
  }
  removeRanges(operations.length, (from, to) => weaken(from, to, Asked.nothing))
  operations.forEach((_, index) => {
    weaken(index, index + 1, Asked.effect | Asked.moment)
    weaken(index, index + 1, Asked.effect | Asked.answer)
  })
  return asked
    .flatMap((now, operation) =>
      now === Asked.nothing
        ? []
        : [{ operation, timed: (now & Asked.moment) !== 0, answered: (now & Asked.answer) !== 0 }],
    )
    .sort((a, b) => (operations[a.operation].responded ?? -1) - (operations[b.operation].responded ?? -1))
}

/**
 * Removes operations from a conflict as long as it remains one. The earliest are removed first, because a reason near
 * the end is the easiest to follow. Many are removed at once, because most operations of a long history have no part in
 * the conflict.
 *
 * @param remove removes the operations `from` to `to` if a conflict remains, and returns true if it did
 */
export function removeRanges(length: number, remove: (from: number, to: number) => boolean): void {
  for (let from = 0; from < length; from++) {
    for (let most = length; from < most;) {
      const to = Math.ceil((from + most) / 2)
      if (remove(from, to)) from = to
      else most = to - 1
    }
  }
}

/**
 * Constraints on an operation, as the search needs them. An operation without a response need not take effect, but
 * cannot take effect before its invocation.
 */
export const demandOf = (sequential: Sequential, { operation, invoked, responded, result }: Operation): Demand => ({
  operation: sequential.operation(operation),
  result: responded === undefined ? undefined : sequential.result(result),
  invoked,
  responded,
})

/** @param asked constraints that are kept, as bits */
function relaxed({ operation, result, invoked, responded }: Demand, asked: number): Demand {
  const timed = (asked & Asked.moment) !== 0
  const must = responded !== undefined && (asked & Asked.effect) !== 0
  return {
    operation,
    result: must && (asked & Asked.answer) !== 0 ? result : undefined,
    invoked: timed ? invoked : Number.NEGATIVE_INFINITY,
    responded: must ? (timed ? responded : Number.POSITIVE_INFINITY) : undefined,
  }
}

/** What a history allows up to its last response. */
export interface Alternatives {
  /** The results with which the last response would fit. */
  readonly possibleResults: readonly unknown[]
  /** An order that explains all results before it. If it needs the last operation, that is still without a result. */
  readonly fittingOrder: readonly Operation[]
}

/**
 * @param operations a non-linearizable history of one key
 * @returns `undefined` if an earlier response is at fault, or if the budget runs out
 */
export function alternativesOf(sequential: Sequential, operations: readonly Operation[]): Alternatives | undefined {
  const work = { left: workBudget + workPerOperation * operations.length }
  const demands = operations.map((operation) => demandOf(sequential, operation))
  const end = demands.reduce((latest, { responded = -1 }) => Math.max(latest, responded), -1)
  const last = demands.findIndex(({ responded }) => responded === end)
  const searchWith = (changes: Partial<Demand>) => {
    const search = new Linearization(sequential, demands.with(last, { ...demands[last], ...changes }))
    search.search(work)
    return search
  }
  const before = searchWith({ result: undefined, responded: undefined })
  const failed = searchWith({})
  if (!before.isPossible || failed.isPossible !== false) return undefined
  const possibleResults: unknown[] = []
  for (const result of failed.offered) {
    const { isPossible } = searchWith({ result })
    if (isPossible === undefined) return undefined
    if (isPossible) possibleResults.push(sequential.resultAt(result))
  }
  const { responded: _, result: __, ...open } = operations[last]
  return { possibleResults, fittingOrder: before.order.map((demand) => (demand === last ? open : operations[demand])) }
}

/** Longer lists of results and of operations are cut. */
const maxNamed = 4

/** "Only 1 was possible. Until then, this order fits: a's write(0), a's write(1)." */
function alternativesText({ operation }: Operation, { possibleResults, fittingOrder }: Alternatives): string {
  const results = possibleResults.map((result) => resultText(operation, result))
  const named =
    results.length > maxNamed
      ? [...results.slice(0, maxNamed - 1), plural(results.length - maxNamed + 1, 'other result')]
      : results
  const possible = results.length > 0 ? `Only ${listed(named, 'or')} was possible.` : 'No result was possible.'
  if (fittingOrder.length < 2) return possible
  const order = fittingOrder.slice(-maxNamed).map(({ process, operation, result }) => {
    return `${process}'s ${operationText(operation)}${result === undefined ? '' : ` → ${resultText(operation, result)}`}`
  })
  const earlier = fittingOrder.length > maxNamed ? `${plural(fittingOrder.length - maxNamed, 'operation')}, then ` : ''
  return `${possible} Until then, this order fits: ${earlier}${order.join(', ')}.`
}

/** Conflicts with more operations are not spelled out: the sentence would be unreadable. */
export const maxListedOperations = 8

/** Text of a conflict: "client2's read() returned 0, although client1's write(1) was over before it began." */
export function conflictText(
  operations: readonly Operation[],
  conflict: Conflict,
  alternatives: Alternatives | undefined,
): string {
  const last = conflict[conflict.length - 1]
  const rest = conflict.slice(0, -1)
  const name = ({ operation }: Culprit) =>
    `${operations[operation].process}'s ${operationText(operations[operation].operation)}`
  const returned = ({ operation, answered }: Culprit) =>
    answered && operations[operation].result !== undefined
      ? ` (which returned ${valueText(operations[operation].result)})`
      : ''
  const precedes = (a: Culprit, b: Culprit) =>
    a.timed && b.timed && (operations[a.operation].responded as number) < operations[b.operation].invoked
  /** Operations that ended before `b` began, with no other operation of the conflict in between. */
  const before = (b: Culprit) =>
    rest.filter((a) => precedes(a, b) && !rest.some((between) => precedes(a, between) && precedes(between, b)))
  const lastOperation = operations[last.operation]
  const happened = last.answered ? `returned ${valueText(lastOperation.result)}` : 'took effect'
  const instead = alternatives && alternativesText(lastOperation, alternatives)
  if (conflict.length > maxListedOperations) {
    if (instead) return `${name(last)} ${happened}. ${instead}`
    return `${name(last)} ${happened}, and no order of the ${operations.length} operations until then allows that.`
  }
  const endedBefore = (some: readonly Culprit[]) =>
    `${listed(some.map((one) => name(one) + returned(one)))} ${some.length > 1 ? 'were' : 'was'} over before`
  const direct = before(last)
  const named = new Set(direct)
  const links: string[] = []
  for (const one of [...rest].reverse()) {
    const earlier = before(one)
    if (earlier.length === 0) continue
    for (const each of [one, ...earlier]) named.add(each)
    links.push(`${endedBefore(earlier)} ${name(one)} began`)
  }
  const loose = rest.filter((one) => !named.has(one))
  const reasons = [
    ...(direct.length ? [`${endedBefore(direct)} it began`] : []),
    ...links,
    ...loose.map(
      (one) =>
        `${name(one)} ${one.answered ? `returned ${valueText(operations[one.operation].result)}` : 'took effect'}`,
    ),
  ]
  const others = operations.length > conflict.length
  const because = reasons.length ? `, although ${reasons.join('; ')}` : ''
  const ending = others ? 'No order fits, no matter when the other operations took effect.' : 'No order fits.'
  return `${name(last)} ${happened}${because}. ${instead ?? ending}`
}
