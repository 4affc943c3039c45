import type { BoundReport } from '../../../common/report/bounds.js'
import { isPure, pure, Speculation, TimedOut, unlessFailing } from '../../confinement/index.js'
import { Judge, propertiesOf, StatePredicate } from '../../properties/index.js'
import {
  type CodedAction,
  copyOf,
  type Model,
  membersReadBy,
  RoleViews,
  type VectorPair,
  Views,
} from '../../semantics/index.js'
import { PropertyTest } from '../contentRuns/propertyTest.js'
import { CutScan, type CutScanFacts, type ScannedSearch } from './alwaysCut.js'
import { apartBound, CuttingBounds } from './cuts.js'
import { MessageBound } from './messageBound.js'

/** A state just outside the bound, and the id of its configuration (the state without its messages). */
interface OutsideState {
  readonly state: VectorPair
  readonly number: number
}

interface ExitingStep {
  readonly before: VectorPair
  readonly action: CodedAction
  readonly after: VectorPair
}

/** Evaluates one property. `isViolatedBy` returns `undefined` if other messages in flight might violate it. */
interface BorderTest<Out> {
  readonly name: string
  isViolatedBy(out: Out): boolean | undefined
  /** True if the property's value is cached for the configuration with this id. */
  knows?(configuration: number): boolean
  forget?(): void
}

const batchSize = 1024

/** What a search observed just outside its bound. Plain JSON, because cluster workers send it. */
export interface BorderFacts {
  /** How much `within` has read of the messages in flight. */
  read?: 'count' | 'contents'
  /** Properties that a state beyond the bound violates. */
  readonly violated: string[]
  /** Properties that the search could not evaluate in every state just outside the bound. */
  readonly unjudged: string[]
}

/** The bounds that truncated a search. Plain JSON, like {@link BorderFacts}. */
export interface CutFacts {
  /** The conditions of `within`, and the `growing.apart` limit, that have excluded some state. */
  readonly met: readonly BoundReport[]
  /** The result of the `CutScan`. The key `survey` is stored in cluster checkpoints, so it cannot be renamed. */
  readonly survey: CutScanFacts
}

/** Evaluates properties in batches, because setting up a timeout costs as much as many predicate calls. */
class BatchedTests<Out> {
  readonly #speculation = new Speculation()
  /** The pending states or steps. `isEvery` is false if an entry also stands for states with other messages. */
  #batch: { readonly out: Out; readonly isEvery: boolean }[] = []
  /** True if the source of some property mentions `messages`. */
  readonly readsMessages: boolean

  /** @param tests one test for each property that is not yet known to be violated outside the bound */
  constructor(
    public tests: readonly BorderTest<Out>[],
    { protocol }: Model,
    readonly facts: BorderFacts,
  ) {
    const declared = tests.flatMap(({ name }) => protocol.properties[name] ?? [])
    this.readsMessages = declared.length > 0 && membersReadBy(declared).has('messages')
  }

  add(out: Out, isEvery: boolean): void {
    if (this.#batch.push({ out, isEvery }) >= batchSize) this.judge()
  }

  judge(): void {
    if (this.#batch.length === 0) return
    const judgeAll = () => this.tests.filter((test) => this.#holdsInBatch(test))
    // Avoid nesting `pure`, which would forget the side effects that were blocked so far.
    this.tests = isPure() ? judgeAll() : pure(judgeAll)
    this.#batch = []
  }

  /** @returns `false` once the property needs no more testing, because it was violated or its code hung */
  #holdsInBatch({ name, isViolatedBy }: BorderTest<Out>): boolean {
    try {
      const violating = this.#speculation.find(this.#batch, ({ out, isEvery }) => {
        // A predicate may rely on the bound, so errors beyond it are ignored.
        const [isViolated] = unlessFailing(() => [isViolatedBy(out)]) ?? [false]
        if (isViolated === undefined && !isEvery) addOnce(this.facts.unjudged, name)
        return isViolated === true
      })
      if (violating) addOnce(this.facts.violated, name)
      return !violating
    } catch (error) {
      if (!(error instanceof TimedOut)) throw error
      addOnce(this.facts.unjudged, name)
      return false
    }
  }
}

function addOnce(names: string[], name: string): void {
  if (!names.includes(name)) names.push(name)
}

/**
 * Evaluates the safety properties in the states just outside a bound, and on the steps to them, as the search discards
 * those states. No runs are kept, so the results only tell `BeyondSearch` which properties to examine.
 */
export class Border {
  readonly #facts: BorderFacts = { violated: [], unjudged: [] }
  /** The property tests for states, and below for steps. Created lazily, because most searches never hit a bound. */
  #cachedStateTests: BatchedTests<OutsideState> | undefined
  #stepTests: BatchedTests<ExitingStep> | undefined
  #views: Views | undefined

  #cachedCuttingBounds: CuttingBounds | undefined
  #cutScan: CutScan | undefined
  /** True if the `growing.apart` limit on the difference between counters has excluded a state. */
  isCutByApart = false

  constructor(readonly model: Model) {}

  get facts(): BorderFacts {
    this.#cachedStateTests?.judge()
    this.#stepTests?.judge()
    return this.#facts
  }

  /** True if a property reads messages, so that testing one excluded state per configuration is not enough. */
  get needsEveryState(): boolean {
    return this.#stateTests.readsMessages
  }

  get #stateTests(): BatchedTests<OutsideState> {
    return (this.#cachedStateTests ??= new BatchedTests(invariantTestsOf(this.model), this.model, this.#facts))
  }

  get #cuttingBounds(): CuttingBounds {
    this.#cachedCuttingBounds ??= new CuttingBounds(this.model)
    return this.#cachedCuttingBounds
  }

  get cutFacts(): CutFacts {
    const ofApart = this.isCutByApart ? [apartBound(this.model.protocol)] : []
    const scan = this.#cutScan?.facts ?? { passed: [], cut: [], timers: [] }
    return { met: [...(this.#cachedCuttingBounds?.parts ?? []), ...ofApart], survey: scan }
  }

  /** Runs a {@link CutScan}. @param mayCut true if some step may have left a bound, in any partition of the search */
  *scanCuts(search: ScannedSearch, mayCut: boolean): Generator<void, CutScanFacts> {
    this.#cutScan ??= new CutScan(search, () => this.#cuttingBounds)
    yield* this.#cutScan.run(mayCut)
    return this.#cutScan.facts
  }

  /** Records that `within` read a state's messages. @param isByCount true if it certainly read only their count */
  noteRead({ configuration, network }: VectorPair, isByCount: boolean): void {
    const [facts, model] = [this.#facts, this.model]
    facts.read ??= 'count'
    if (isByCount || facts.read === 'contents') return
    // The engine itself may have read the messages on behalf of `within`, so run `within` alone to see what it reads.
    const bound = new MessageBound(model.protocol.within!)
    this.#views ??= new Views(model)
    bound.admits(this.#views.of(configuration, network) as never)
    if (bound.hasReadContents) facts.read = 'contents'
  }

  /**
   * Evaluates the invariants in a state just outside the bound.
   *
   * @param number the id of the state's configuration
   * @param isEvery true if the search reports every such state, with its real network
   */
  judge(state: VectorPair, number: number, isEvery = false): void {
    const { model } = this
    this.#cuttingBounds.note(state)
    const states = this.#stateTests
    if (states.tests.some((test) => !test.knows?.(number))) states.add({ state: copyOf(state), number }, isEvery)
    model.observers.all.forEach(({ property }, observer) => {
      if (model.observers.violated(observer, state.configuration)) addOnce(this.#facts.violated, property)
    })
  }

  /**
   * Evaluates the step properties on a step that leaves the bound.
   *
   * @param hasNetworks true if `before` and `after` contain the real messages in flight
   * @returns `true` if the result holds for every step with the same action and configuration
   */
  judgeStep(before: VectorPair, action: CodedAction, after: VectorPair, hasNetworks = true): boolean {
    const steps = (this.#stepTests ??= new BatchedTests(stepPropertyTestsOf(this.model), this.model, this.#facts))
    if (steps.tests.length === 0) return true
    steps.add({ before: copyOf(before), action, after: copyOf(after) }, hasNetworks && steps.readsMessages)
    return !steps.readsMessages
  }

  /** Clears the caches that are keyed by configuration id. Called when those ids change. */
  forget(): void {
    this.#cachedStateTests?.judge()
    for (const test of this.#cachedStateTests?.tests ?? []) test.forget?.()
  }
}

function invariantTestsOf(model: Model): BorderTest<OutsideState>[] {
  const views = new RoleViews(model)
  return propertiesOf(model.protocol).flatMap(([name, property]): BorderTest<OutsideState> | [] => {
    if (property.decidedBy !== 'state' || property.isGoal) return []
    const predicate = new StatePredicate(name, views, property.predicate)
    const knows = (number: number) => predicate.knownValue(number) !== undefined
    return {
      name,
      knows,
      forget: () => predicate.forget(),
      isViolatedBy: ({ state, number }) =>
        predicate.at(number, state.configuration, state.network) === property.decisive ||
        (knows(number) ? false : undefined),
    }
  })
}

function stepPropertyTestsOf(model: Model): BorderTest<ExitingStep>[] {
  const views = new Views(model)
  const judge = new Judge(model, views)
  return propertiesOf(model.protocol).flatMap(([name, { decidedBy }]): BorderTest<ExitingStep> | [] => {
    if (decidedBy !== 'step') return []
    const test = new PropertyTest(name, judge, views)
    return {
      name,
      isViolatedBy({ before, action, after }) {
        // Searches number configurations differently, so always use the ids 0 and 1, and clear the caches.
        judge.refinement(name)?.forget()
        const [from, to] = [before, after].map(({ configuration: locals, network }, configuration) => ({
          configuration,
          locals,
          network,
        }))
        views.forget()
        return test.isDecidedBy(from, action, to) || (views.networkRead ? undefined : false)
      },
    }
  })
}
