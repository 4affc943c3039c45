/** Checks liveness on the over-approximating link graph. A property that may be violated there is abandoned. */
import { instancesOf } from '../../../../protocols/model/forEach.js'
import { getOrMake } from '../../../common/util/collections.js'
import {
  awaitsAtStart,
  fairnessFor,
  type KnownProperty,
  propertiesOf,
  StatePredicate,
  StateValue,
} from '../../../engine/properties/index.js'
import { type ViolatingPaths, violatingPathsOf } from '../../../engine/search/liveness/violatingPaths.js'
import type { PendingGoalCuts } from '../../../engine/search/parts.js'
import { isLivenessIn } from '../../../engine/search/plan.js'
import { Views } from '../../../engine/semantics/index.js'
import { FairLoopAnalysis } from './fairLoopAnalysis.js'
import type { LinkExpander } from './linkExpander.js'
import { LinkGraph, MoveLabels } from './linkGraph.js'
import { type LinkState, representativeOf } from './linkStore.js'

type PathProperty = Parameters<typeof violatingPathsOf>[0]

export class LinkLiveness {
  /** For each property, the bounds that truncated a run with a pending goal in the last pass; see `Liveness.debts`. */
  readonly debts = new Map<string, PendingGoalCuts>()
  readonly #moveLabels = new Map<string, MoveLabels>()
  #workOfEarlierGraphs = 0
  #graph: LinkGraph | undefined

  constructor(readonly expander: LinkExpander) {}

  /** Number of edges that all passes have visited. */
  get work(): number {
    return this.#workOfEarlierGraphs + (this.#graph?.work ?? 0)
  }

  get unresolvedProperties(): [string, KnownProperty][] {
    const { search, judge } = this.expander
    return propertiesOf(search.model.protocol).filter(
      ([name]) => isLivenessIn(search.model, name) && judge.isOpen(name),
    )
  }

  /** Checks the unresolved liveness properties on the states expanded so far. Yields often. */
  *run(): Generator<void, void> {
    for (const [name, property] of this.unresolvedProperties) {
      this.debts.delete(name)
      for (const instance of instancesOf(property)) {
        if (!(yield* this.#mayViolate(name, property, instance as PathProperty))) continue
        this.expander.judge.abandon(name)
        break
      }
    }
  }

  *#mayViolate(name: string, property: KnownProperty, instance: PathProperty): Generator<void, boolean> {
    const { search, store } = this.expander
    const fairness = fairnessFor(search.model.protocol, property)
    const labels = getOrMake(this.#moveLabels, JSON.stringify(fairness), () => new MoveLabels(store.graph, fairness))
    let hasReadMessages = false
    const forbidden = this.#violatingPathsFor(name, instance, () => {
      hasReadMessages = true
    })
    const pending = yield* pendingStates(store.all, forbidden)
    if (forbidden.entered) this.#noteTruncatedGoals(name, pending)
    this.#workOfEarlierGraphs = this.work
    this.#graph = new LinkGraph(store.all, labels)
    const mayStay = yield* new FairLoopAnalysis(this.#graph, store.builder.table, fairness).mayStay(pending, forbidden)
    return mayStay || hasReadMessages
  }

  /** @param onRead called if a function of the property reads the messages in flight, which are hidden from it */
  #violatingPathsFor(name: string, property: PathProperty, onRead: () => void): ViolatingPaths {
    const { search, store } = this.expander
    const { model } = search
    const views = new Views(model)
    const inState =
      <T>(of: { at(configuration: number, locals: Int32Array, network: Int32Array): T }) =>
      (state: number): T => {
        const { configuration, locals, network } = this.expander.vectorsOf(store.all[state].configuration)
        const value = of.at(configuration, locals, network)
        if (views.networkRead) onRead()
        return value
      }
    const observer = model.observers.all.findIndex((each) => each.property === name && each.mayPend)
    const starts = new Set(store.all.slice(0, store.starts.length).map((state) => representativeOf(state).id))
    return violatingPathsOf(
      property,
      (predicate) => inState(new StatePredicate(name, views, predicate)),
      (value) => inState(new StateValue(name, views, value)),
      {
        isPending: (state) => model.observers.pending(observer, store.all[state].configuration.vector),
        mistake: (state) => model.observers.mistake(observer, store.all[state].configuration.vector),
      },
      (state) => starts.has(state) && awaitsAtStart(model, name),
    )
  }

  /** Records the bounds that truncate a run with a pending goal. For a `forEach`, any instance counts. */
  #noteTruncatedGoals(name: string, pending: ReadonlySet<LinkState>): void {
    const { model, hasInitialStateOutside } = this.expander.search
    const { timerBudgets } = model
    const debts = getOrMake(this.debts, name, () => ({
      isOutside: hasInitialStateOutside && awaitsAtStart(model, name),
      timers: new Set<string>(),
    }))
    for (const { configuration, edges } of pending) {
      if (edges!.some(({ to }) => !to)) debts.isOutside = true
      for (const { timer } of timerBudgets.overdrawn(configuration.vector))
        debts.timers.add(timerBudgets.keyOf(timer.name))
    }
  }
}

const statesPerYield = 256

/** The expanded states in which a violating path may stay, because the goal is pending there. */
function* pendingStates(
  all: readonly LinkState[],
  { among, entered }: ViolatingPaths,
): Generator<void, Set<LinkState>> {
  const pending = new Set<LinkState>()
  for (const state of all) {
    if (state.id % statesPerYield === 0) yield
    if (state.edges && among(state.id) && (entered?.(state.id) ?? true)) pending.add(state)
  }
  let count = 0
  for (const { edges } of entered ? pending : []) {
    if (++count % statesPerYield === 0) yield
    for (const { to } of edges!)
      if (to && representativeOf(to).edges && among(representativeOf(to).id)) pending.add(representativeOf(to))
  }
  return pending
}
