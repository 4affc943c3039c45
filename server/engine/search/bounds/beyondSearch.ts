import { ProtocolError } from '../../../../protocols/model/index.js'
import { restartFor } from '../../confinement/index.js'
import { Judge, type StatePredicate } from '../../properties/index.js'
import {
  type CodedAction,
  copyOf,
  exceedsDeclaredMax,
  type Model,
  type StateVectors,
  Successors,
  stepsFrom,
  type VectorPair,
  Views,
} from '../../semantics/index.js'
import { PropertyTest } from '../contentRuns/propertyTest.js'
import { runOf } from '../contentRuns/runs.js'
import { unprepared } from '../incidents.js'
import { ContentOrder } from '../leastPaths.js'
import type { ShownRun } from '../parts.js'
import { TableStore } from '../storage/tableStore.js'
import { pairOf, pathTo } from '../vectorPairs.js'
import { MessageBound } from './messageBound.js'

/** Limit on the length of a run outside the bound, where each step may make the states larger and slower. */
const maxStepsBeyondBound = 40

/** A real run that leaves the bound of a check, and violates a property. */
export interface RunBeyond {
  readonly shown: ShownRun
  /** The bound that the run exceeds: the default child limit, the message count, or (in its last step) any other. */
  readonly exceeds: 'children' | 'messages' | 'declared'
}

export interface BeyondTask {
  /** The names of the safety properties that no run inside the bound is known to violate. */
  readonly names: readonly string[]
  /** The properties that may be violated just outside the bound, so that every step leaving it must be checked. */
  readonly sought: readonly string[]
  /** True if `within` has read only the number of messages, and not their contents. */
  readonly countsMessages: boolean
  /** True if states that differ only in absolute time, or in the size of growing numbers, are merged. */
  readonly isRelative: boolean
  readonly maxInsideStates: number
  /** Limit on the states explored beyond the soft bounds: the default child limit and the message count. */
  readonly maxStatesBeyond: number
}

/**
 * Looks for violations outside the bound. The search revisits the states inside, and checks the steps that leave the
 * bound. It then continues past the soft bounds (the default child limit and the message count), which do not excuse a
 * violation. It uses no reductions and orders steps by content, so its runs do not depend on how the check searched.
 */
export class BeyondSearch {
  readonly isSpeculative = true
  /** True if the properties were evaluated on every step that leaves the bound. */
  isComplete = false
  readonly #runsByProperty = new Map<string, RunBeyond & { readonly leavesEarly: boolean }>()
  readonly #store: TableStore
  readonly #judge: Judge
  readonly #contentOrder: ContentOrder
  readonly #propertyTests: readonly PropertyTest[]
  readonly #messageBound: MessageBound
  /** The declared `within`, and a version without its limit on the number of messages. */
  readonly #within: { readonly declared: StatePredicate; readonly lifted: StatePredicate }
  /** The ids of the states inside the bound that have a step past the default child limit or the message count. */
  readonly #exitStateIds = new Set<number>()
  #isBeyondBound = false

  constructor(
    readonly model: Model,
    readonly task: BeyondTask,
  ) {
    const views = new Views(model)
    const judge = new Judge(model, views)
    const bound = new MessageBound(unprepared(model.protocol).within ?? (() => true))
    const declared = judge.predicate('within', bound.within)
    const successors = new Successors(model)
    let initialCount = 0
    // Read `messages` only if `within` does, because reading them restarts the check with more message losses.
    for (const start of task.countsMessages ? successors.starts : []) {
      successors.initialise(start)
      const { configuration, network } = copyOf(successors)
      const { messages } = views.of(configuration, network) as { messages: readonly unknown[] }
      initialCount = Math.max(initialCount, messages.length)
    }
    const lifted = task.countsMessages
      ? judge.predicate('within', (state) => bound.admitsAnyMessageCount(state, initialCount))
      : declared
    this.#store = new TableStore(successors, task.isRelative ? model.relative : undefined)
    this.#judge = judge
    this.#contentOrder = new ContentOrder(model)
    this.#propertyTests = task.names.map((name) => new PropertyTest(name, judge, views))
    this.#messageBound = bound
    this.#within = { declared, lifted }
  }

  get runs(): RunBeyond[] {
    // If `within` has since read a message's contents, no counterexample may continue past it.
    return [...this.#runsByProperty.values()].flatMap((run): RunBeyond | [] => {
      if (run.exceeds !== 'messages' || !this.#messageBound.hasReadContents) return run
      return run.leavesEarly ? [] : { ...run, exceeds: 'declared' }
    })
  }

  get bytes(): number {
    return this.#store.bytes + this.model.bytes
  }

  /** Runs the search, yielding after each state. */
  *run(): Generator<void, void> {
    const store = this.#store
    const { sought, maxInsideStates, maxStatesBeyond } = this.task
    const isNeeded = () =>
      this.#exitStateIds.size < maxStatesBeyond || sought.some((name) => !this.#runsByProperty.has(name))
    this.#visitInitialStates()
    let state = 0
    for (; state < Math.min(store.size, maxInsideStates) && isNeeded(); state++) yield this.#expand(state)
    this.isComplete = state === store.size

    this.#isBeyondBound = true
    const first = store.size
    this.#visitInitialStates()
    for (const exit of this.#exitStateIds) yield this.#expand(exit)
    let [steps, levelEnd] = [1, store.size]
    for (state = first; state < Math.min(store.size, first + maxStatesBeyond); state++) {
      if (state === levelEnd) [steps, levelEnd] = [steps + 1, store.size]
      if (steps === maxStepsBeyondBound || this.task.names.every((name) => this.#runsByProperty.has(name))) return
      yield this.#expand(state)
    }
  }

  #visitInitialStates(): void {
    const { successors } = this.#store
    for (const start of successors.starts) {
      successors.initialise(start)
      const state = this.#store.numbered(copyOf(successors))
      this.#visit(-1, state, (test) => test.property.decidedBy === 'state' && test.isDecidedAt(state))
    }
  }

  #expand(state: number): void {
    const { successors } = this.#store
    const { relative, timerBudgets } = this.model
    const pair = pairOf(this.#store, state)
    const before = this.#store.numbered(pair)
    const steps = this.#unlessFailing(() =>
      stepsFrom(successors, pair, () => !this.task.isRelative || relative!.isInside(successors)),
    )
    if (!steps) return
    if (this.#isBeyondBound && !successors.progress && timerBudgets.overdrawn(before.locals).length === 0) {
      const from = this.#store.predecessor(state)
      this.#recordViolations(from, before, false, (test) => test.isAboutDeadlocks && test.isDecidedByDeadlock(before))
    }
    for (const step of this.#contentOrder.sorted(steps)) {
      const after = this.#store.numbered(step)
      this.#visit(state, after, (test) => test.isDecidedBy(before, step.action, after), step.action)
    }
  }

  /** Visits a successor. @param from the id of its predecessor; -1 for an initial state */
  #visit(from: number, state: StateVectors, violates: (test: PropertyTest) => boolean, action?: CodedAction): void {
    const { configuration, locals, network } = state
    if (!this.#isBeyondBound && this.#unlessFailing(() => this.#judge.inside(configuration, locals, network))) {
      this.#storeState(from, state)
      return
    }
    // A run ends as soon as it exceeds a hard bound: anything but the message count or the default child limit.
    const isLast = this.#exceedsDeclaredChildLimit(locals) || !this.#satisfiesWithin('lifted', state)
    this.#recordViolations(from, state, isLast, violates, action)
    if (isLast) return
    if (this.#isBeyondBound) this.#storeState(from, state)
    else if (from >= 0 && this.#exitStateIds.size < this.task.maxStatesBeyond) this.#exitStateIds.add(from)
  }

  /** Records the run to `state` as the counterexample of each property that it violates and that has none yet. */
  #recordViolations(
    from: number,
    state: StateVectors,
    isLast: boolean,
    violates: (test: PropertyTest) => boolean,
    action?: CodedAction,
  ): void {
    for (const test of this.#propertyTests) {
      const { name: property } = test
      if (this.#runsByProperty.has(property)) continue
      if (!this.#unlessFailing(() => violates(test))) continue
      const earlier = pathTo(this.#store, from).map((each) => pairOf(this.#store, each))
      const path = [...earlier, { configuration: state.locals, network: state.network }]
      const searched = { model: this.model, limits: {}, shortest: false }
      const shown =
        test.property.decidedBy === 'step'
          ? runOf(searched, earlier, { property, last: action })
          : runOf(searched, path, { property })
      const isWithin = (each: VectorPair) => this.#satisfiesWithin('declared', this.#store.numbered(each))
      const leavesEarly = !earlier.every(isWithin)
      const exceeds = isLast && !leavesEarly ? 'declared' : path.every(isWithin) ? 'children' : 'messages'
      this.#runsByProperty.set(property, { shown, exceeds, leavesEarly })
    }
  }

  #satisfiesWithin(how: 'declared' | 'lifted', { configuration, locals, network }: StateVectors): boolean {
    return this.#unlessFailing(() => this.#within[how].at(configuration, locals, network)) ?? false
  }

  #exceedsDeclaredChildLimit(locals: Int32Array): boolean {
    const { nodes, localStates, coverage } = this.model
    return (
      coverage.excesses.size > 0 &&
      nodes.some(({ stepper }, node) => exceedsDeclaredMax(localStates.all[locals[node]].chart, stepper.logics!))
    )
  }

  #storeState(from: number, { locals, network }: StateVectors): void {
    this.#store.add({ configuration: locals, network }, from)
  }

  /** Machines and predicates may rely on the bound, so errors beyond it are ignored. */
  #unlessFailing<T>(work: () => T): T | undefined {
    try {
      return work()
    } catch (error) {
      if (!(error instanceof ProtocolError || restartFor(error, 'order'))) throw error
      return undefined
    }
  }
}
