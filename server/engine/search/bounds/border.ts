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

/** A state beyond the bound, and the number of its configuration. */
interface OutsideState {
  readonly state: VectorPair
  readonly number: number
}

interface ExitingStep {
  readonly before: VectorPair
  readonly action: CodedAction
  readonly after: VectorPair
}

/** Tests one property. `isViolatedBy` returns `undefined` if it holds here but depends on the messages in flight. */
interface BorderTest<Out> {
  readonly name: string
  isViolatedBy(out: Out): boolean | undefined
  /** Is the value for this configuration cached? */
  knows?(configuration: number): boolean
  forget?(): void
}

const batchSize = 1024

/** What a search observed just outside its bound. Plain JSON, because the workers of a cluster send it. */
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
  /** The parts of `within`, and `growing.apart`, that have excluded a state. */
  readonly met: readonly BoundReport[]
  /** This key is stored in the checkpoints of clusters, so it cannot be renamed. */
  readonly survey: CutScanFacts
}

/** Evaluates properties in batches, because setting up a timeout costs as much as many predicate calls. */
class BatchedTests<Out> {
  readonly #speculation = new Speculation()
  /** `isEvery` is true if the search reports each network separately, so that this entry represents only itself. */
  #batch: { readonly out: Out; readonly isEvery: boolean }[] = []
  /** True if the source of some property mentions `messages`. */
  readonly readsMessages: boolean

  /** @param tests one for each property that is not yet known to be violated beyond the bound */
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
    // A nested `pure` would forget the effects that were blocked before it.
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
 * Checks the states just outside a bound, and the steps to them, as the search discards them. It keeps no runs, so it
 * only tells `BeyondSearch` what to look for.
 */
export class Border {
  readonly #facts: BorderFacts = { violated: [], unjudged: [] }
  /** Created lazily, because most searches never hit a bound. */
  #ofStates: BatchedTests<OutsideState> | undefined
  #ofSteps: BatchedTests<ExitingStep> | undefined
  #views: Views | undefined

  #knownCuts: CuttingBounds | undefined
  #cutScan: CutScan | undefined
  /** Has `growing.apart` excluded a state? */
  isCutByApart = false

  constructor(readonly model: Model) {}

  get facts(): BorderFacts {
    this.#ofStates?.judge()
    this.#ofSteps?.judge()
    return this.#facts
  }

  /** Must {@link judge} see each state beyond the bound, and not only one for each configuration? */
  get needsEveryState(): boolean {
    return this.#states.readsMessages
  }

  get #states(): BatchedTests<OutsideState> {
    return (this.#ofStates ??= new BatchedTests(invariantsOf(this.model), this.model, this.#facts))
  }

  get #cuts(): CuttingBounds {
    this.#knownCuts ??= new CuttingBounds(this.model)
    return this.#knownCuts
  }

  get cutFacts(): CutFacts {
    const ofApart = this.isCutByApart ? [apartBound(this.model.protocol)] : []
    const scan = this.#cutScan?.facts ?? { passed: [], cut: [], timers: [] }
    return { met: [...(this.#knownCuts?.parts ?? []), ...ofApart], survey: scan }
  }

  /** Runs a {@link CutScan}. @param mayCut true if a bound may have cut a step, in any partition of the search */
  *scanCuts(search: ScannedSearch, mayCut: boolean): Generator<void, CutScanFacts> {
    this.#cutScan ??= new CutScan(search, () => this.#cuts)
    yield* this.#cutScan.run(mayCut)
    return this.#cutScan.facts
  }

  /** Records that `within` read a state's messages. @param isByCount true if it certainly read only their number */
  noteRead({ configuration, network }: VectorPair, isByCount: boolean): void {
    const [facts, model] = [this.#facts, this.model]
    facts.read ??= 'count'
    if (isByCount || facts.read === 'contents') return
    // The engine also reads messages on a predicate's behalf, as when counting them mid-step, so test `within` itself.
    const bound = new MessageBound(model.protocol.within!)
    this.#views ??= new Views(model)
    bound.admits(this.#views.of(configuration, network) as never)
    if (bound.hasReadContents) facts.read = 'contents'
  }

  /**
   * Checks a state beyond the bound.
   *
   * @param number the id of its configuration
   * @param isEvery true if the search reports every such state, with its real network
   */
  judge(state: VectorPair, number: number, isEvery = false): void {
    const { model } = this
    this.#cuts.note(state)
    const states = this.#states
    if (states.tests.some((test) => !test.knows?.(number))) states.add({ state: copyOf(state), number }, isEvery)
    model.observers.all.forEach(({ property }, observer) => {
      if (model.observers.violated(observer, state.configuration)) addOnce(this.#facts.violated, property)
    })
  }

  /**
   * Judges a step that leaves the bound.
   *
   * @param hasNetworks are these the real messages in flight?
   * @returns `true` if the same action in the same configuration need not be judged again
   */
  judgeStep(before: VectorPair, action: CodedAction, after: VectorPair, hasNetworks = true): boolean {
    const steps = (this.#ofSteps ??= new BatchedTests(stepRulesOf(this.model), this.model, this.#facts))
    if (steps.tests.length === 0) return true
    steps.add({ before: copyOf(before), action, after: copyOf(after) }, hasNetworks && steps.readsMessages)
    return !steps.readsMessages
  }

  /** Clears the caches when configurations are renumbered. */
  forget(): void {
    this.#ofStates?.judge()
    for (const test of this.#ofStates?.tests ?? []) test.forget?.()
  }
}

function invariantsOf(model: Model): BorderTest<OutsideState>[] {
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

function stepRulesOf(model: Model): BorderTest<ExitingStep>[] {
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
