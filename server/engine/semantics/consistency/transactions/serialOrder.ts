/** Backtracking search for a serial order of moves. It takes linear time if few choices are wrong. */

import type { IsolationLevel } from '../../../../../protocols/model/index.js'
import { getOrMake } from '../../../../common/util/collections.js'
import { imul, mix } from '../../../interning/hash.js'
import type { Recorded, Sequential } from '../../linearizability/sequential.js'
import { maxPoints, type Work } from '../order.js'
import { type Change, Moves, type PartAutomaton, SpecifiedPart } from './moves.js'
import { singleOf, stepsOf } from './transactions.js'

/** A move with the constraints on its place in the order. */
export interface Task {
  /** Empty for a task that only connects others. */
  readonly changes: readonly Change[]
  /** False if it may be left out. */
  readonly isRequired: boolean
  /** Indices of the tasks that must come later. */
  readonly successors: readonly number[]
  /** In real time, it takes effect after `invoked` and before `deadline`. */
  readonly invoked: number
  readonly deadline: number
}

/** A task that was taken, and what is needed to take it back. */
interface Taken {
  readonly index: number
  /** Which combination of the outcomes of its changes. */
  readonly choice: number
  readonly before: readonly number[]
}

/** Work that is given back for each task by which the search gets further than before, up to the initial budget. */
const workPerTask = 1000

/**
 * Finds an order of all required tasks in which every change fits. Tasks are tried in the order given.
 *
 * @param tasks sorted by deadline
 * @param slack by how much the order may depart from real time
 * @returns indices of the tasks in order; `false` if there is no order; `undefined` if the budget runs out
 */
export function serialOrder(tasks: readonly Task[], slack: number, work: Work): number[] | false | undefined {
  const search = new Search(tasks)
  const { path, later } = search
  const end = tasks.length
  const firstInvoked = new Float64Array(end + 1).fill(Number.POSITIVE_INFINITY)
  for (let at = end - 1; at >= 0; at--) firstInvoked[at] = Math.min(firstInvoked[at + 1], tasks[at].invoked)
  const deadEnds = new Set<string>()
  const budget = work.left
  let furthest = 0
  let [index, choice] = [later[end], 0]
  while (search.missing > 0) {
    if (--work.left < 0) return undefined
    const limit = tasks[later[end]].deadline + slack
    if (index === end || firstInvoked[index] > limit) {
      if (path.length === 0) return false
      if (deadEnds.size >= maxPoints) deadEnds.clear()
      deadEnds.add(search.key)
    } else if (tasks[index].invoked > limit || !search.take(index, choice)) {
      index = later[index]
      choice = 0
      continue
    } else if (deadEnds.size === 0 || !deadEnds.has(search.key)) {
      if (path.length > furthest) work.left = Math.min(budget, work.left + workPerTask)
      furthest = Math.max(furthest, path.length)
      index = later[end]
      choice = 0
      continue
    }
    const last = search.undo()
    work.left -= 10
    // If a safe task leads to a dead end, so does every other one.
    index = tasks[last.index].changes.every(({ isSafe }) => isSafe) ? end : last.index
    choice = last.choice + 1
  }
  return path.map((taken) => taken.index)
}

/** The tasks that are taken, and the states of the parts after them. */
class Search {
  readonly path: Taken[] = []
  /** Number of required tasks that are not taken. */
  missing = 0
  /** The other tasks as a doubly linked ring, which starts and ends at the index `tasks.length`. */
  readonly later: Int32Array
  readonly #earlier: Int32Array
  /** For each task, the number of its predecessors that are not taken. */
  readonly #blockers: Int32Array
  readonly #parts = new Map<PartAutomaton, { readonly number: number; state: number }>()
  /** Zobrist hash, of 64 bits, of the set of taken tasks and of the states. */
  #low = 0
  #high = 0

  constructor(readonly tasks: readonly Task[]) {
    const length = tasks.length + 1
    this.later = new Int32Array(length).map((_, index) => (index + 1) % length)
    this.#earlier = new Int32Array(length).map((_, index) => (index + length - 1) % length)
    this.#blockers = new Int32Array(length)
    for (const { successors, isRequired, changes } of tasks) {
      if (isRequired) this.missing++
      for (const successor of successors) this.#blockers[successor]++
      for (const { part } of changes)
        if (!this.#parts.has(part)) this.#parts.set(part, { number: this.#parts.size, state: part.initial })
    }
  }

  get key(): string {
    return `${this.#low} ${this.#high}`
  }

  /** Appends a task to the order. @returns false if it does not fit, or has no such choice of outcomes */
  take(index: number, choice: number): boolean {
    if (this.#blockers[index] > 0) return false
    const [before, after]: number[][] = [[], []]
    let rest = choice
    for (const { part, next } of this.tasks[index].changes) {
      const { state } = this.#parts.get(part)!
      const outcomes = next(state)
      if (outcomes.length === 0) return false
      before.push(state)
      after.push(outcomes[rest % outcomes.length])
      rest = Math.floor(rest / outcomes.length)
    }
    if (rest > 0) return false
    this.path.push({ index, choice, before })
    this.later[this.#earlier[index]] = this.later[index]
    this.#earlier[this.later[index]] = this.#earlier[index]
    this.#update(index, after, -1)
    return true
  }

  undo(): Taken {
    const last = this.path.pop()!
    const { index, before } = last
    this.later[this.#earlier[index]] = index
    this.#earlier[this.later[index]] = index
    this.#update(index, before, 1)
    return last
  }

  /** @param added -1 if the task is taken, 1 if it is taken back */
  #update(index: number, states: readonly number[], added: number): void {
    const { changes, successors, isRequired } = this.tasks[index]
    if (isRequired) this.missing += added
    for (const successor of successors) this.#blockers[successor] += added
    this.#toggle(-1, index)
    changes.forEach(({ part }, at) => {
      const slot = this.#parts.get(part)!
      this.#toggle(slot.number, slot.state)
      slot.state = states[at]
      this.#toggle(slot.number, slot.state)
    })
  }

  #toggle(one: number, other: number): void {
    this.#low ^= mix(mix(one + 0x9e3779b9) ^ imul(other, 0x85ebca6b))
    this.#high ^= mix(mix(other + 0x7f4a7c15) + imul(one, 0xc2b2ae35))
  }
}

/**
 * Do a few transactions satisfy an isolation level that ignores real time?
 *
 * @returns `undefined` if the budget runs out before the answer is known
 */
export function isIsolated(
  level: Exclude<IsolationLevel, 'strictlySerializable'>,
  sequential: Sequential,
  operations: readonly Recorded[],
  work: Work,
): boolean | undefined {
  const single = singleOf(sequential)
  const parts = new Map<string, PartAutomaton>()
  const moves = new Moves(level, single, (key) => getOrMake(parts, key, () => new SpecifiedPart(single)))
  const tasks: Task[] = []
  for (const { operation, result } of operations) {
    const answer = result === undefined ? undefined : { result: sequential.resultAt(result) }
    const steps = stepsOf(single, sequential.operationAt(operation), answer)
    if (!steps) return false
    const own = moves.of(steps)
    const commit = tasks.length + own.length - 1
    for (const { changes } of own) {
      const successors = tasks.length < commit ? [commit] : []
      tasks.push({ changes, successors, isRequired: answer !== undefined, invoked: 0, deadline: 0 })
    }
  }
  const order = serialOrder(tasks, 0, work)
  return order && true
}
