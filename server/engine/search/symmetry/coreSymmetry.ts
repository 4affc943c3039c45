/**
 * Symmetry reduction for the WebAssembly core, which computes representatives itself, in all threads. The conditions of
 * {@link Symmetry} are verified on the core's cache misses: for a step when its moves are recorded, and for a predicate
 * when it is evaluated. A cache hit needs no verification, since its result is unchanged.
 */

import type { ReductionReport } from '../../../common/report/report.js'
import { PairMemo } from '../../interning/index.js'
import type { StatePredicate } from '../../properties/index.js'
import { messageReads, type PredicateReads } from '../../properties/index.js'
import { type CodedAction, copyOf, type Model, RoleViews, type VectorPair } from '../../semantics/index.js'
import { hashOf } from '../contentRuns/valueHashes.js'
import type { OrbitOperations } from '../core/coreJudging.js'
import type { RenameArguments } from '../core/coreMemory.js'
import type { InterningJournal } from '../core/journal.js'
import type { MoveLists, StepListener } from '../core/moveLists.js'
import type { Reduction } from '../parts.js'
import { ReductionRefused } from '../reductions/refusal.js'
import { pairIn, type StateTest } from '../vectorPairs.js'
import { keyWithIdsErased } from './renamedValues.js'
import { ValueShapes } from './shapes.js'
import type { Symmetry } from './symmetry.js'

export class CoreSymmetry implements Reduction, OrbitOperations, StepListener {
  readonly report: ReductionReport
  readonly finishesLevels = true
  /** State views for evaluating properties. They also track what a predicate reads in the other states of an orbit. */
  readonly views: RoleViews
  readonly #valueShapes: ValueShapes
  readonly #journalStep: ReturnType<InterningJournal['registerKind']>

  constructor(
    readonly symmetry: Symmetry,
    readonly moves: MoveLists,
  ) {
    const { model, properties } = symmetry
    this.report = { symmetry: symmetry.report }
    this.#valueShapes = new ValueShapes(symmetry, moves)
    moves.listener = this
    // Journal uncached comparisons: renaming may intern new values, which a restored checkpoint must intern too.
    const record = moves.journal.registerKind((words) => properties.comparePredicate(words[0], pairIn(model, words, 1)))
    this.#journalStep = moves.journal.registerKind((words) => {
      const [kind, a, b] = words
      properties.compareStep(pairIn(model, words, 3), { kind, a, b }, pairIn(model, words, 3 + moves.components.count))
    })
    this.views = new ComparingViews(model, (predicate, state) => {
      const index = properties.indexOf(predicate)
      const { additions } = PairMemo
      const reads = symmetry.verifying(() => properties.comparePredicate(index, state))
      if (PairMemo.additions > additions) record([index], state.configuration, state.network)
      return reads
    })
  }

  get bytes(): number {
    return this.symmetry.bytes
  }

  /** Throws any asymmetry found so far, even if all properties have verdicts: an asymmetry can make them wrong. */
  verifySlice(depth: number): void {
    const { refusal } = this.symmetry
    if (refusal instanceof ReductionRefused) refusal.depth = depth
    if (refusal) throw refusal
  }

  verifyState({ configuration, network }: VectorPair): void {
    this.symmetry.verifying(() => this.symmetry.equivariance.verify(configuration, network))
  }

  verifyStep(before: VectorPair, action: CodedAction, after: VectorPair): boolean {
    const { kind, a, b } = action
    const { additions } = PairMemo
    const isSettled = this.symmetry.verifying(() => this.symmetry.properties.compareStep(before, action, after))
    if (PairMemo.additions > additions)
      this.#journalStep([kind, a, b], before.configuration, before.network, after.configuration, after.network)
    return isSettled
  }

  represent(state: VectorPair): VectorPair {
    const { memory, components } = this.moves
    const found = copyOf(state)
    memory.core.showRepresentative(components.put(state.configuration, state.network))
    components.readShown(found.configuration, found.network)
    return found
  }

  orbitOf(state: VectorPair): StateTest {
    return this.symmetry.orbitOf(state)
  }

  restore(): void {
    this.#valueShapes.restore()
  }

  symmetricHashOf(value: unknown): number {
    const { renaming } = this.symmetry
    return hashOf(keyWithIdsErased(value, (text) => (renaming.numberOf(text) === undefined ? undefined : '#')))[0]
  }

  isOneOf(states: readonly VectorPair[]): (state: VectorPair) => boolean {
    const tests = states.map((state) => this.symmetry.orbitOf(state))
    return (state) => tests.some((test) => test(state))
  }

  describe(component: number, value: number): number {
    return this.symmetry.verifying(() => this.#valueShapes.describe(component, value))
  }

  rename(...question: RenameArguments): number {
    return this.symmetry.verifying(() => this.#valueShapes.rename(...question))
  }

  ownSteps(local: number, environment: number): void {
    this.symmetry.verifying(() => this.symmetry.equivariance.verifySpontaneousSteps(local, environment))
  }

  delivery(local: number, envelope: number): void {
    this.symmetry.verifying(() => this.symmetry.equivariance.verifyDelivery(local, envelope))
  }

  observation(observer: number, state: number, observations: number): void {
    this.symmetry.verifying(() => this.symmetry.observers.verifyObserverState(observer, state, observations))
  }
}

/**
 * State views that compare each result of a predicate with its results in the renamed states. Reads in those states
 * count too, so a result is cached by a part of the state only if no renaming reads beyond that part.
 */
class ComparingViews extends RoleViews {
  #network: Int32Array = new Int32Array(0)

  constructor(
    model: Model,
    readonly compare: (predicate: unknown, state: VectorPair) => PredicateReads | undefined,
  ) {
    super(model)
  }

  override of(configuration: Int32Array, network: Int32Array): object {
    this.#network = network
    return super.of(configuration, network)
  }

  override valueOf({ predicate }: StatePredicate, configuration: Int32Array, run: () => boolean): boolean {
    const value = run()
    const reads = this.compare(predicate, { configuration, network: this.#network })
    if (!reads) return value
    this.networkRead ||= reads.messages > messageReads.nothing
    this.contentsRead ||= reads.messages > messageReads.count
    for (const { role } of reads.facts) this.unread.delete(role)
    return value
  }
}
