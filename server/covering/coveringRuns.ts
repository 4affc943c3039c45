/** Chooses a few short runs that together show all goals. */
import { type CodedStep, pairOf, pathTo } from '../search/index.js'
import { ActionKind, actorOf, anyStep, findStep, type Step } from '../semantics/index.js'
import type { CoveringSearch } from './coveringSearch.js'
import type { Goal } from './goals.js'
import { type Twins, tells } from './twins.js'

/** A run, with the goals that it shows. */
export interface CoveringRun {
  /** The goal that the run was made for. */
  readonly goal: Goal
  readonly steps: readonly CodedStep[]
  readonly shows: ReadonlySet<Goal>
}

/**
 * Yields often, because it may take long.
 *
 * @param twins twins of the nodes in a search that has ended
 * @returns runs in the order of the goals that they were made for
 */
export function* coveringRuns(goals: readonly Goal[], twins: Twins): Generator<void, readonly CoveringRun[]> {
  const { search } = twins
  const untold = new Set<Goal>()
  const found: Omit<CoveringRun, 'shows'>[] = []
  for (const goal of goals) {
    const told = yield* twins.telling(goal)
    // A goal that no message reveals is unobservable and needs no run, but every transition must still be taken.
    const taken = told ? undefined : search.steps.find((each) => isTaken(goal, each.step))
    if (taken) untold.add(goal)
    const last = told ?? (taken && [{ from: taken.state, action: taken.action }])
    if (last) found.push({ goal, steps: [...stepsTo(search, last[0].from), ...last] })
  }
  const runs = found.map((run): CoveringRun => ({ ...run, shows: shownBy(run, goals, twins, untold) }))
  // Choose greedily, longest first: a long run usually covers the goals of shorter ones.
  const chosen = new Set<CoveringRun>()
  const left = new Set(runs.map(({ goal }) => goal))
  for (const run of runs.toSorted((one, other) => other.steps.length - one.steps.length)) {
    if (!left.has(run.goal)) continue
    chosen.add(run)
    for (const goal of run.shows) left.delete(goal)
  }
  for (const run of [...chosen].reverse()) {
    const others = [...chosen].filter((other) => other !== run)
    if ([...run.shows].every((goal) => others.some(({ shows }) => shows.has(goal)))) chosen.delete(run)
  }
  return runs.filter((run) => chosen.has(run))
}

export const isTaken = (goal: Goal, { transitions }: Step): boolean =>
  goal.type === 'transition' && transitions.includes(goal.transition)

/** The steps by which the search reached a state. */
function stepsTo(search: CoveringSearch, state: number): readonly CodedStep[] {
  const path = pathTo(search.states, state)
  return path.slice(0, -1).map((from, at) => ({
    from,
    action: anyStep(search.successors, pairOf(search, from), () => search.find() === path[at + 1])!.action,
  }))
}

/** @param untold transitions that no message reveals, so that taking them is enough */
function shownBy(
  { goal: own, steps }: Omit<CoveringRun, 'shows'>,
  goals: readonly Goal[],
  twins: Twins,
  untold: ReadonlySet<Goal>,
): Set<Goal> {
  const { model, successors } = twins.search
  const shown = new Set<Goal>([own])
  let open: { readonly goal: Goal; readonly node: number; readonly twin: number }[] = []
  for (const { from, action } of steps) {
    twins.search.load(from)
    const before = successors.configuration.slice()
    const step = findStep(successors, action, (taken) => taken)
    const node = actorOf(model, action.kind, action.a)
    // Drop all twins at a tick, because their clocks do not advance, and a node's twins when it crashes.
    if (action.kind === ActionKind.tick) open = []
    if (!step) {
      if (action.kind !== ActionKind.lose) open = open.filter((each) => each.node !== node)
      continue
    }
    open = open.flatMap((each) => {
      if (each.node !== node) return [each]
      const other = twins.step(each.twin, before[node], action, step)
      if (tells(step, other)) shown.add(each.goal)
      const twin = other?.next ?? each.twin
      return shown.has(each.goal) || twin === step.next ? [] : [{ ...each, twin }]
    })
    for (const goal of goals) {
      const twin = twins.lacking(goal, { node, action, step }, before[node])
      if (!twin) continue
      if (tells(step, twin) || untold.has(goal)) shown.add(goal)
      else if (twin.next !== step.next) open.push({ goal, node, twin: twin.next })
    }
  }
  return shown
}
