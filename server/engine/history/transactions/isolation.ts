/** Judges transactions: first single reads, then dependency cycles, then a search for an order that explains them. */
import type { IsolationLevel } from '../../../../protocols/model/index.js'
import {
  byKey,
  Moves,
  type PartAutomaton,
  type Sequential,
  SpecifiedPart,
  serialOrder,
  stepsOf,
  type Task,
  type Work,
} from '../../semantics/index.js'
import type { Operation } from '../operations.js'
import { type Arrow, Dependencies } from './dependencies.js'
import { ListKey } from './listKey.js'
import { RegisterKey } from './registerKey.js'
import { Shape } from './shapes.js'
import { type Access, type BadRead, byTransaction, isWrite, type TracedKey, type Transaction } from './transaction.js'

/** Evidence of a violation that needs no search. */
export type Finding = BadRead | { readonly cycle: readonly Arrow[] } | { readonly malformed: Transaction }

/**
 * Do the transactions satisfy the isolation level? `true` always rests on an order that the specification has confirmed.
 *
 * @param single specification of the single operations
 * @param operations in the order of their invocations
 * @param failed transactions that certainly did not commit
 * @returns `false` if only the search shows the violation; `undefined` if its budget runs out
 */
export function judgeIsolation(
  level: IsolationLevel,
  single: Sequential,
  operations: readonly Operation[],
  failed: readonly Operation[],
  work: Work,
): Finding | boolean | undefined {
  const all: Transaction[] = []
  for (const [index, recorded] of [...operations, ...failed].entries()) {
    const isAnswered = index < operations.length && recorded.responded !== undefined
    const status = isAnswered ? 'committed' : index < operations.length ? 'unseen' : 'failed'
    const transaction: Transaction = { recorded, steps: [], status }
    const steps = stepsOf(single, recorded.operation, isAnswered ? recorded : undefined)
    if (!steps) return { malformed: transaction }
    transaction.steps = steps
      .filter((step) => isAnswered || isWrite(step))
      .map(({ key, operation, access, result }) => ({ key, operation, access, isAnswered, result, transaction }))
    all.push(transaction)
  }
  const keys = byKey(all.flatMap(({ steps }) => steps))
  const shapes = new Map<string, Shape>()
  for (const [key, steps] of keys) {
    const shape = Shape.of(single, steps)
    if (shape) shapes.set(key, shape)
  }
  for (;;) {
    const order = findOrder(level, single, all, keys, shapes, work)
    if (!Array.isArray(order)) return order
    const writes = byKey(order.flatMap(({ steps }) => steps.filter(isWrite)))
    const mistaken = [...writes].filter(([key, some]) => shapes.get(key)?.fits(some) === false)
    if (mistaken.length === 0) return true
    // In this order, these keys do not behave as they seemed to. Forget what followed from that.
    for (const [key] of mistaken) shapes.delete(key)
    for (const one of all) if (one.status !== 'failed' && one.recorded.responded === undefined) one.status = 'unseen'
  }
}

/** An order of commits that explains the history, provided that the keys have these shapes. */
function findOrder(
  level: IsolationLevel,
  single: Sequential,
  all: readonly Transaction[],
  keys: ReadonlyMap<string, readonly Access[]>,
  shapes: ReadonlyMap<string, Shape>,
  work: Work,
): Transaction[] | Finding | false | undefined {
  const parts = new Map<string, PartAutomaton>()
  const traced: TracedKey[] = []
  for (const [key, steps] of keys) {
    const shape = shapes.get(key)
    if (!shape) {
      parts.set(key, new SpecifiedPart(single))
      for (const { transaction } of steps) if (transaction.status === 'unseen') transaction.status = 'possible'
      continue
    }
    const part = shape.kind === 'list' ? new ListKey(shape, steps) : new RegisterKey(shape, steps)
    const bad = wrongResult(shape, steps) ?? part.trace() ?? (level !== 'readCommitted' && unrepeatable(shape, steps))
    if (bad) return bad
    parts.set(key, part)
    traced.push(part)
  }
  const isStrict = level === 'strictlySerializable'
  const dependencies = new Dependencies(
    new Moves(level, single, (key) => parts.get(key)!),
    all.filter(({ status }) => status === 'committed' || status === 'possible'),
    traced.flatMap((key) => key.versions(isStrict)),
  )
  const tasks = dependencies.tasks()
  if (!tasks) return { cycle: dependencies.cycle() }
  const order = isStrict ? serialOrder(tasks, 0, work) : anyOrder(tasks, work)
  return Array.isArray(order) ? order.flatMap((index) => tasks[index].commits ?? []) : order
}

function wrongResult(shape: Shape, steps: readonly Access[]): BadRead | undefined {
  const step = steps.find((one) => one.isAnswered && isWrite(one) && !shape.areEqual(one.result, shape.resultOf(one)))
  return step && { fault: 'result', step }
}

/** Two reads of one transaction that differ, although it did not write in between. */
function unrepeatable(shape: Shape, steps: readonly Access[]): BadRead | undefined {
  for (const own of byTransaction(steps)) {
    const at = own.findIndex(
      (step, at) =>
        at > 0 && !isWrite(step) && !isWrite(own[at - 1]) && !shape.areEqual(step.result, own[at - 1].result),
    )
    if (at > 0) return { fault: 'unrepeatable', step: own[at], other: own[at - 1] }
  }
  return undefined
}

/**
 * By how many events the attempts may depart from real time. Without a bound, a search succeeds at once if the order of
 * the writes is known, but else notices a wrong choice too late. Real databases stay close to real time.
 */
const slacks = [Number.POSITIVE_INFINITY, 0, 16, 128]

/** An order that need not respect real time. */
function anyOrder(tasks: readonly Task[], work: Work): number[] | false | undefined {
  for (const [attempt, slack] of slacks.entries()) {
    const order = serialOrder(tasks, slack, { left: work.left / (attempt === 0 ? 100 : 4) })
    if (order || (order === false && attempt === 0)) return order
  }
  return serialOrder(tasks, Number.POSITIVE_INFINITY, work)
}
