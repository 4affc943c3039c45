/** Finds a few short traces that together take every transition of the machines of some roles. */

import type { Protocol } from '../../protocols/model/index.js'
import { propertiesOf, withBoundOnChildren, withImpliedProperty } from '../properties/index.js'
import { type Advisor, Progress, pathTo } from '../search/index.js'
import { Model, now, pause, pure, Slices, slice, substitutionsOf, transitionId } from '../semantics/index.js'
import { lanesOf, Replay, traceOf as traceOfFinding } from '../traces/index.js'
import type { Assumption } from '../wire/assumptions.js'
import type { CheckProgress } from '../wire/report.js'
import type { Trace, TransitionId } from '../wire/trace/trace.js'
import { type CoveringRun, coveringRuns, isTaken } from './coveringRuns.js'
import { type CoveringSearch, coveringSearch } from './coveringSearch.js'
import { type Goal, goalsOf } from './goals.js'
import { Guards } from './guards.js'
import { Twins } from './twins.js'

interface SearchOptions {
  /** Largest number of states to search. */
  readonly states: number
  readonly signal: AbortSignal | undefined
  readonly progress: ((progress: CheckProgress) => void) | undefined
  readonly advisor: Advisor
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
    this.#model = pure(() => new Model(this.#guards.protocol))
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
    return new Set(
      this.goals.filter(
        (goal) => goal.type === 'transition' && keys.has(keyOf(goal.role, transitionId(goal.transition))),
      ),
    )
  }

  /**
   * Searches for traces.
   *
   * @param goals what the traces have to show
   * @throws the reason with which the signal was aborted
   */
  async find(goals: readonly Goal[], { states, signal, progress, advisor }: SearchOptions): Promise<Found> {
    const search = pure(() => coveringSearch(this.#model, this.roles, states))
    const reports = new Progress(progress, advisor)
    while (!pure(() => search.run(now, now() + slice))) {
      await pause()
      signal?.throwIfAborted()
      reports.report(search)
    }
    const errors = search.findings.map((finding) => traceOfFinding(search, finding, 'violation', '', undefined))
    if (errors.length > 0) return { traces: [], neverTaken: [], errors, search }
    const between = () => {
      signal?.throwIfAborted()
      reports.report(search, () => ({ doing: 'minimising' }))
    }
    const runs = await new Slices(between).run(coveringRuns(goals, new Twins(search, this.#guards)))
    const neverTaken = goals.filter(
      (goal) => goal.type === 'transition' && !search.steps.some(({ step }) => isTaken(goal, step)),
    )
    const traces = pure(() => runs.map((run) => ({ ...run, trace: traceOf(search, run) })))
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
