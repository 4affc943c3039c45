/** Finds a few short traces that together take every transition of the machines of some roles. */

import type { Protocol } from '../../../protocols/model/index.js'
import { SizeAdvisor } from '../../audits/advice/sizeAdvisor.js'
import type { Assumption } from '../../common/report/assumptions.js'
import type { CheckProgress } from '../../common/report/report.js'
import type { Trace, TransitionId } from '../../common/report/trace/trace.js'
import { atOnce, inTask, now, pause, pure, Slices, slice, substitutionsOf } from '../../engine/confinement/index.js'
import { propertiesOf, withBoundOnChildren, withImpliedProperty } from '../../engine/properties/index.js'
import { type CodedStep, Progress, pairOf, pathTo } from '../../engine/search/index.js'
import {
  ActionKind,
  actorOf,
  anyStep,
  findStep,
  Model,
  type Step,
  transitionId,
  withIds,
} from '../../engine/semantics/index.js'
import { lanesOf } from '../../engine/traces/index.js'
import { Replay, traceOf as traceOfFinding } from '../../engine/traces/writer.js'
import { type CoveringSearch, coveringSearch, type Goal, goalsOf } from './goals.js'
import { Guards } from './guards.js'
import { Twins, tells } from './twins.js'

interface SearchOptions {
  /** Largest number of states to search. */
  readonly states: number
  readonly signal: AbortSignal | undefined
  readonly progress: ((progress: CheckProgress) => void) | undefined
}

/** Traces that a search has found. */
export interface Found {
  readonly traces: readonly (Pick<CoveringRun, 'goal' | 'shows'> & { readonly trace: Trace })[]
  /** Transitions that no run takes, as far as the search has seen. */
  readonly neverTaken: readonly Goal[]
  /** Shortest runs to unhandled errors, one for each property that forbids them. If there is one, `traces` is empty. */
  readonly errors: readonly Trace[]
  readonly search: CoveringSearch
}

export class Covering {
  readonly #guards: Guards
  readonly #model: Model
  readonly goals: readonly Goal[]

  /** @throws ProtocolError if a machine is at fault */
  constructor(
    protocol: Protocol,
    readonly roles: readonly string[],
  ) {
    const ofErrors = propertiesOf(protocol).filter(([, { kind }]) => kind === 'noUnhandledError')
    const judged = withImpliedProperty({
      ...protocol,
      properties: Object.fromEntries(ofErrors) as Protocol['properties'],
    })
    this.#guards = new Guards(withBoundOnChildren(judged), roles)
    this.#model = pure(() => new Model(withIds(this.#guards.protocol, 'reused')))
    this.goals = pure(() => goalsOf(this.#model, this.#guards.names))
  }

  get bytes(): number {
    return this.#model.bytes
  }

  /** What the steps have replaced or skipped. */
  get substitutions(): Assumption[] {
    return substitutionsOf(this.#model)
  }

  /** Transitions of the machines that a trace takes. */
  takenIn({ nodes, steps }: Trace): ReadonlySet<Goal> {
    const roles = new Map(nodes.map(({ id, role }) => [id, role]))
    const keys = new Set(
      steps.flatMap(({ action, taken = [] }) =>
        'node' in action ? taken.map((id) => keyOf(roles.get(action.node)!, id)) : [],
      ),
    )
    const isShown = (goal: Goal) =>
      goal.type === 'transition' && keys.has(keyOf(goal.role, transitionId(goal.transition)))
    return new Set(this.goals.filter(isShown))
  }

  /**
   * Searches for traces.
   *
   * @param goals what the traces have to show
   * @throws the reason with which the signal was aborted
   */
  async find(goals: readonly Goal[], { states, signal, progress }: SearchOptions): Promise<Found> {
    const search = await inTask(() => pure(() => coveringSearch(this.#model, this.roles, states)))
    const reports = new Progress(progress, new SizeAdvisor())
    while (!(await inTask(() => pure(() => search.run(now, now() + slice))))) {
      await pause()
      signal?.throwIfAborted()
      await inTask(() => reports.report(search))
    }
    const errors = await inTask(() =>
      search.findings.map((finding) => atOnce(traceOfFinding(search, finding, 'violation', '', undefined))),
    )
    if (errors.length > 0) return { traces: [], neverTaken: [], errors, search }
    const between = () => {
      signal?.throwIfAborted()
      reports.report(search, () => ({ doing: 'minimising' }))
    }
    const runs = await new Slices(between).run(coveringRuns(goals, new Twins(search, this.#guards)))
    const neverTaken = goals.filter(
      (goal) => goal.type === 'transition' && !search.steps.some(({ step }) => isTaken(goal, step)),
    )
    const traces = await inTask(() => pure(() => runs.map((run) => ({ ...run, trace: traceOf(search, run) }))))
    return { traces, neverTaken, errors, search }
  }
}

const keyOf = (role: string, { state, on, order, actor }: TransitionId): string =>
  JSON.stringify([role, actor, state, on, order])

function traceOf(search: CoveringSearch, { goal, steps }: CoveringRun): Trace {
  const replay = new Replay(search, goal.words)
  const initial = replay.initial(pathTo(replay.search.states, steps[0].from)[0])
  return {
    purpose: 'witness',
    property: goal.words,
    text: '',
    shortest: false,
    ...lanesOf(search.model.protocol),
    initial,
    steps: steps.map(({ from, action }) => replay.step(from, action)),
  }
}

// Chooses a few short runs that together show all goals.

/** A run, with the goals that it shows. */
interface CoveringRun {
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
function* coveringRuns(goals: readonly Goal[], twins: Twins): Generator<void, readonly CoveringRun[]> {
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

const isTaken = (goal: Goal, { transitions }: Step): boolean =>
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
