/** Coverage goals: the transitions, durable keys and guards that the traces must exercise. */

import { countIn } from '../../common/util/collections.js'
import { branchText } from '../../common/wording/transitions.js'
import { type AnyTransition, stateNodes, transitionsOf } from '../../engine/confinement/index.js'
import { directSearch, type Search } from '../../engine/search/index.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  type Model,
  outcomesOf,
  type Step,
  transitionId,
} from '../../engine/semantics/index.js'

interface Transition {
  readonly type: 'transition'
  readonly transition: AnyTransition
}

/** A durable key: a node that starts again after a crash finds its value. */
interface Durable {
  readonly type: 'durable'
  readonly key: string
}

/** A named guard: there is a run in which it makes a difference that the guard is false. */
interface Guarded {
  readonly type: 'guard'
  readonly guard: string
}

/** Something that a trace can show of the machine of a role. */
export type Goal = (Transition | Durable | Guarded) & {
  readonly role: string
  /** Description, such as `on ask, otherwise`. No other goal of the role has the same. */
  readonly words: string
}

/**
 * All goals of some roles, in the order of the machines' source.
 *
 * @param guards by role: names of the guards
 */
export const goalsOf = (model: Model, guards: ReadonlyMap<string, readonly string[]>): Goal[] =>
  [...guards].flatMap(([role, names]) => {
    const nodes = model.nodes.flatMap((node, number) => (node.role === role ? [{ ...node, number }] : []))
    if (nodes.length === 0) return []
    const [{ stepper, durable }] = nodes
    // What every node does at the start needs no trace.
    const starts = nodes.flatMap(({ number, inputs }) =>
      inputs.map((_, input) => model.localStates.initial(number, input)),
    )
    const first = new Set(starts.flatMap(outcomesOf).flatMap(({ transitions }) => transitions))
    const transitions = stateNodes(stepper.machine.root)
      .flatMap(transitionsOf)
      .filter((transition) => !first.has(transition))
      .map(
        (transition): Goal => ({ type: 'transition', role, transition, words: branchText(transitionId(transition)) }),
      )
    const keys = nodes.some(({ mayCrash }) => mayCrash) ? durable : []
    return numbered([
      ...transitions,
      ...keys.map((key): Goal => ({ type: 'durable', role, key, words: `keeps ${key} in a crash` })),
      ...names.map((guard): Goal => ({ type: 'guard', role, guard, words: `checks ${guard}` })),
    ])
  })

/** Appends (2), (3), ... to goals whose description repeats an earlier one. */
function numbered(goals: readonly Goal[]): Goal[] {
  const counts = new Map<string, number>()
  return goals.map((goal) => {
    const count = countIn(counts, goal.words)
    return count === 1 ? goal : { ...goal, words: `${goal.words} (${count})` }
  })
}

/** A step of a node. */
export interface Occurrence {
  /** Number of the state before the step. */
  readonly state: number
  readonly action: CodedAction
  readonly node: number
  readonly step: Step
}

export type CoveringSearch = Search & {
  /** First occurrence of each distinct step of a node, in breadth-first order. */
  readonly steps: readonly Occurrence[]
}

/**
 * Breadth-first search that remembers where each step of a single node happens first.
 * @param roles roles whose steps are remembered
 * @param states largest number of states to search
 */
export function coveringSearch(model: Model, roles: readonly string[], states: number): CoveringSearch {
  const search = directSearch(model, { states, complete: true })
  const steps: Occurrence[] = []
  const known = new Set<Step>()
  search.expander.onStep = (state, action, step) => {
    if (!step || action.kind === ActionKind.lose || known.has(step)) return
    known.add(step)
    const node = actorOf(model, action.kind, action.a)
    if (roles.includes(model.nodes[node].role)) steps.push({ state, action, node, step })
  }
  return Object.assign(search, { steps })
}
