/** Checks `alwaysPossible`. A trap is a state from which no fault-free path leads to the goal. */

import { maxFailuresOf } from '../../../../protocols/model/roles/asyncRoles.js'
import type { ReplayableStates } from '../../properties/index.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  choosesFault,
  findStep,
  indexIn,
  isFailure,
  isFault,
  outcomeIn,
} from '../../semantics/index.js'
import type { Search } from '../search.js'
import { pathTo } from '../vectorPairs.js'
import type { StateTest } from './fairGraph.js'
import type { MinimalStem, MinimalStems } from './minimalStem.js'
import { StateGraph } from './stateGraph.js'

/** A run that ends in the first state from which the goal is unreachable. */
export interface RunToTrap {
  readonly stem: readonly number[]
  readonly least: MinimalStem | undefined
}

/** Marks for states. A state on the search stack has a positive mark instead: its 1-based index in that stack. */
const [unvisited, reachesGoal] = [0, -1]
export const trapped = -2
const statesPerYield = 256

/**
 * Finds a shortest run into a trap. Yields often.
 *
 * @param trustsTimeouts whether to assume that a timer held back by `prematureTimeouts` may lead to the goal
 * @returns `undefined` if no stored state is known to be a trap
 */
export function* findTrap(
  search: Search,
  isGoal: StateTest,
  stems: MinimalStems | undefined,
  size = search.states.size,
  trustsTimeouts = true,
): Generator<void, RunToTrap | undefined> {
  const graph = new FaultFreeGraph(search, size, trustsTimeouts)
  return yield* firstTrap(graph, (state) => (isGoal(state) ? undefined : graph.targetsOf(state)), stems)
}

/** Like {@link findTrap}. @param targetsOf returns a state's successors, or `undefined` if it counts as a goal */
export function* firstTrap(
  { search, size }: FaultFreeGraph,
  targetsOf: (state: number) => number[] | undefined,
  stems: MinimalStems | undefined,
): Generator<void, RunToTrap | undefined> {
  const marks = yield* markGoalReachability(size, targetsOf)
  // Every state has a higher number than its predecessor.
  const first = marks.indexOf(trapped)
  if (first < 0) return undefined
  const stem = pathTo(search.states, first)
  const isTrap = (state: number) => marks[state] === trapped
  return { stem, least: stems && (yield* stems.of({ among: isTrap }, isTrap, stem.length - 1)) }
}

/**
 * Marks each state by whether it can reach a goal. Uses Gabow's algorithm for strongly connected components, which
 * expands each state once and needs no reverse edges. Every state on the stack leads to the current one, so all of them
 * reach a goal once it does. A component that completes before that is trapped.
 *
 * @param targetsOf returns a state's successors, or `undefined` if it counts as a goal
 * @param countsAsGoal whether a component that reaches no goal counts as one itself
 */
export function* markGoalReachability(
  size: number,
  targetsOf: (state: number) => number[] | undefined,
  countsAsGoal: (component: readonly number[]) => boolean = () => false,
): Generator<void, Int32Array> {
  const marks = new Int32Array(size)
  let visits = 0
  for (let start = 0; start < size; start++) {
    if (marks[start] !== unvisited) continue
    const open: number[] = []
    const roots: number[] = []
    const path = [{ place: 0, targets: [start] }]
    while (path.length > 0) {
      const { place, targets } = path.at(-1)!
      const next = targets.pop()
      if (next === undefined) {
        path.pop()
        if (roots.at(-1) !== place) continue
        if (countsAsGoal(open.slice(place - 1))) break
        for (const state of open.splice(roots.pop()! - 1)) marks[state] = trapped
      } else if (marks[next] === unvisited) {
        if (++visits % statesPerYield === 0) yield
        marks[next] = open.push(next)
        const later = targetsOf(next)
        if (!later || later.some((state) => marks[state] === reachesGoal)) break
        roots.push(marks[next])
        path.push({ place: marks[next], targets: later })
      } else if (marks[next] !== trapped) {
        while (roots.at(-1)! > marks[next]) roots.pop()
      }
    }
    for (const state of open) marks[state] = reachesGoal
  }
  return marks
}

/** The state graph without its fault edges. */
export class FaultFreeGraph extends StateGraph {
  constructor(
    search: Search,
    size: number,
    readonly trustsTimeouts = true,
  ) {
    super(search, {}, undefined, false, size)
  }

  /** A state's successors; `undefined` if a bound, limit or timer budget hides a step, which might reach the goal. */
  targetsOf(state: number): number[] | undefined {
    if (this.isTimerOverBudget(state)) return undefined
    const found = this.edgesOf(state).map(({ target }) => target)
    return found.includes(-1) ? undefined : found
  }

  /** Whether only a budget keeps some timer from firing in the state. */
  isTimerOverBudget(state: number): boolean {
    const { model, successors } = this.search
    const premature = this.trustsTimeouts ? model.premature : undefined
    if (model.timerBudgets.slots.size === 0 && !premature) return false
    this.search.load(state)
    return (
      model.timerBudgets.overdrawn(successors.configuration).length > 0 ||
      Boolean(premature?.heldBack(successors).length)
    )
  }

  /** The fault-free edges of a state. An edge that a bound or limit truncates has the target -1. */
  edgesOf(state: number): { action: CodedAction; target: number }[] {
    const found = []
    for (let edge = this.expand(state) - 1; edge >= 0; edge--) {
      const action = this.actionAt(edge)
      if (isFaultFree(this.search, state, action)) found.push({ action, target: this.targets[edge] })
    }
    return found
  }
}

type LoadableStates = Pick<ReplayableStates, 'model' | 'successors' | 'load'>

/** Whether an action of a state may be a part of a way out of a trap. */
export const isFaultFree = (states: LoadableStates, state: number, action: CodedAction): boolean =>
  !(
    isFault(action.kind) ||
    isOptionalDelivery(states, state, action) ||
    isActorFailure(states, state, action) ||
    hasChosenFault(states, state, action)
  )

function isOptionalDelivery(states: LoadableStates, state: number, { kind, a, b }: CodedAction): boolean {
  if (kind !== ActionKind.deliver) return false
  const { model, successors } = states
  const { from, to, arrived } = model.envelopes.all[a]
  if (!model.envelopes.overlaps(from, to)) return arrived
  states.load(state)
  return model.mailboxes.isOptional(successors.network[to], indexIn(b))
}

function isActorFailure(states: LoadableStates, state: number, { kind, a, b }: CodedAction): boolean {
  const { model, successors } = states
  if (kind !== ActionKind.timer || !model.nodes[a].stepper.logics?.areUsed) return false
  states.load(state)
  return isFailure(model.localStates.all[successors.configuration[a]].timers[indexIn(b)])
}

function hasChosenFault(states: LoadableStates, state: number, action: CodedAction): boolean {
  // Outcome 0 of a step is never a fault.
  if (outcomeIn(action.b) === 0) return false
  const { model, successors } = states
  const node = actorOf(model, action.kind, action.a)
  const role = model.protocol.nodes[model.nodes[node].role]
  if (!maxFailuresOf(role) && !model.nodes[node].kind.isFault) return false
  states.load(state)
  const before = successors.configuration.slice()
  const step = findStep(successors, action, (found) => found)
  return choosesFault(model, before, action, step)
}
