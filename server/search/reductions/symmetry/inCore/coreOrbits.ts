/**
 * Symmetry for a search in the core. The core finds representatives by itself, in all threads. The conditions of
 * {@link Symmetry} are verified when the core asks for something new: a step when its moves are recorded, and a predicate
 * when it is evaluated. The core skips both only where their results are the same as before.
 */
import { ProtocolError } from '../../../../../protocols/model/index.js'
import type { StatePredicate } from '../../../../properties/index.js'
import type { Model, Successors, VectorPair } from '../../../../semantics/index.js'
import { hashOf } from '../../../contentRuns/valueHashes.js'
import type { Renamed } from '../../../core/coreMemory.js'
import type { Orbits } from '../../../core/coreStates.js'
import type { MoveLists } from '../../../core/moveLists.js'
import { RoleViews } from '../../../core/roleViews.js'
import { ReductionRefused } from '../../refusal.js'
import type { Reads } from '../predicates/projection.js'
import { erasedKey } from '../renamedValues.js'
import type { SymmetricNodes } from '../symmetricNodes.js'
import { Symmetry } from '../symmetry.js'
import { Shapes } from './shapes.js'

export class CoreOrbits implements Orbits {
  readonly symmetry: Symmetry
  readonly views: RoleViews
  /** It is set when the core begins. */
  #shapes!: Shapes
  #refusal: ProtocolError | undefined

  /** @throws ReductionRefused if the nodes are not interchangeable at the start */
  constructor(nodes: SymmetricNodes, successors: Successors) {
    this.views = new ComparingViews(nodes.model, (predicate, state) =>
      this.verifying(() => this.symmetry.properties.compareOne(predicate, state)),
    )
    this.symmetry = new Symmetry(nodes, successors)
  }

  begin(moves: MoveLists): void {
    this.#shapes = new Shapes(this.symmetry, moves)
  }

  /**
   * Runs a part of the search. A search goes on after a fault, which does not count if the level decides all properties.
   * A refusal always counts, because the states of the level may be unreachable then.
   *
   * @throws ReductionRefused if a condition was found to be false, now or earlier
   */
  unlessRefused<T>(search: { readonly depth: number }, part: () => T): T {
    try {
      const result = part()
      if (!this.#refusal) return result
    } catch (error) {
      if (!this.#refusal) throw error
    }
    if (this.#refusal instanceof ReductionRefused) this.#refusal.depth = search.depth
    throw this.#refusal
  }

  /** Does work that verifies a condition. If it fails, the error is kept, because each condition is only verified once. */
  verifying<T>(work: () => T): T {
    try {
      return work()
    } catch (error) {
      if (error instanceof ProtocolError) this.#refusal ??= error
      throw error
    }
  }

  represent(state: VectorPair): void {
    this.#shapes.represent(state)
  }

  outlineOf(value: unknown): number {
    const { renaming } = this.symmetry
    return hashOf(erasedKey(value, (text) => (renaming.numberOf(text) === undefined ? undefined : '#')))[0]
  }

  isOneOf(states: readonly VectorPair[]): (state: VectorPair) => boolean {
    const tests = states.map((state) => this.symmetry.orbitOf(state))
    return (state) => tests.some((test) => test(state))
  }

  describe(component: number, value: number): number {
    return this.verifying(() => this.#shapes.describe(component, value))
  }

  rename(...question: Renamed): number {
    return this.verifying(() => this.#shapes.rename(...question))
  }

  ownSteps(local: number, surroundings: number): void {
    this.verifying(() => this.symmetry.equivariance.verifyOwn(local, surroundings))
  }

  delivery(local: number, envelope: number): void {
    this.verifying(() => this.symmetry.equivariance.verifyDelivery(local, envelope))
  }

  observation(observer: number, state: number, observations: number): void {
    this.verifying(() => this.symmetry.observers.verifyIn(observer, state, observations))
  }
}

/**
 * Views that have each evaluation of a predicate compared with those in the renamed states. What it reads there counts as
 * read, so a value is remembered for a configuration, an excerpt or a number of messages only if no renaming reads more.
 */
class ComparingViews extends RoleViews {
  #network: Int32Array = new Int32Array(0)

  constructor(
    model: Model,
    readonly compare: (predicate: unknown, state: VectorPair) => Reads | undefined,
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
    this.networkRead ||= reads.network
    this.contentsRead ||= reads.contents
    for (const { role } of reads.facts) this.unread.delete(role)
    return value
  }
}
