/**
 * Symmetry of a protocol (Ip, Dill, "Better Verification Through Symmetry", 1996; Clarke, Enders, Filkorn, Jha,
 * "Exploiting Symmetry in Temporal Logic Model Checking", 1996). An orbit is a set of states that differ only in the
 * names of nodes. A search may store and expand just one state of each orbit, its representative. This is sound if
 * renaming preserves the set of initial states and the values of properties, and commutes with every local step. The
 * first condition is verified here. The others are verified on the fly, and a failure ends the search with the reason.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import type { ReductionReport } from '../../../common/report/report.js'
import { areEqual } from '../../interning/index.js'
import type { Model, Successors, VectorPair } from '../../semantics/index.js'
import type { SearchPlan } from '../plan.js'
import { ReductionRefused } from '../reductions/refusal.js'
import { Canonicaliser } from './canonical.js'
import { Equivariance } from './equivariance.js'
import { verifySendOrder } from './refusal.js'
import { RenamedObservers } from './renamedObservers.js'
import { Renaming } from './renaming.js'
import { type Permutation, SymmetricNodes } from './symmetricNodes.js'
import { SymmetricProperties } from './symmetricPredicate.js'

export class Symmetry {
  readonly model: Model
  readonly renaming: Renaming
  readonly observers: RenamedObservers
  readonly canonical: Canonicaliser
  readonly equivariance: Equivariance
  readonly properties: SymmetricProperties
  /** The first error that a call of {@link verifying} threw. */
  refusal: ProtocolError | undefined

  /** @throws ReductionRefused if the nodes are not interchangeable at the start */
  constructor(
    readonly nodes: SymmetricNodes,
    readonly successors: Successors,
  ) {
    const { model } = nodes
    this.model = model
    // Start index 0 gives all nodes of a role the same input, even if the result is not a real initial state.
    successors.initialise(0)
    this.renaming = new Renaming(model, nodes, successors.configuration)
    this.observers = new RenamedObservers(model, nodes, this.renaming)
    this.canonical = new Canonicaliser(model, nodes, this.renaming, this.observers)
    this.equivariance = new Equivariance(model, nodes, this.renaming, this.observers)
    this.properties = new SymmetricProperties(this.canonical)
    this.#verifyInitialStates()
  }

  get report(): NonNullable<ReductionReport['symmetry']> {
    const { roles, size } = this.nodes
    return { roles, renamings: size, sampled: false }
  }

  get bytes(): number {
    return this.renaming.bytes + this.canonical.bytes + this.observers.bytes + this.properties.bytes
  }

  /** Runs a symmetry check. Its error is kept in {@link refusal}, because a second attempt would hit the cache. */
  verifying<T>(work: () => T): T {
    try {
      return work()
    } catch (error) {
      if (error instanceof ProtocolError) this.refusal ??= error
      throw error
    }
  }

  /** Returns a predicate that is true for the renamings of the given state. */
  orbitOf({ configuration, network }: VectorPair): (state: VectorPair) => boolean {
    const { canonical } = this
    canonical.of(configuration, network)
    const [locals, mailboxes] = [canonical.configuration.slice(), canonical.network.slice()]
    return (state) => {
      canonical.of(state.configuration, state.network)
      return areEqual(canonical.configuration, locals) && areEqual(canonical.network, mailboxes)
    }
  }

  /** @throws ReductionRefused if a renaming changes the set of initial states */
  #verifyInitialStates(): void {
    const { successors, nodes } = this
    const { configuration, network } = successors
    const known = new Set<string>()
    for (const start of successors.starts) {
      successors.initialise(start)
      known.add(`${configuration} ${network}`)
    }
    const renamed = { configuration: configuration.slice(), network: network.slice() }
    for (const start of successors.starts) {
      successors.initialise(start)
      if (!this.model.starts.areSeveral) this.observers.verifyInitial(configuration)
      for (const to of nodes.generators) {
        this.canonical.image(configuration, network, to, renamed)
        if (!known.has(`${renamed.configuration} ${renamed.network}`)) this.#refuseInitialState(to, renamed)
      }
    }
  }

  #refuseInitialState(to: Permutation, renamed: VectorPair): never {
    const { configuration, network } = this.successors
    const { nodes } = this.model
    for (const node of nodes.keys()) verifySendOrder(this.model, configuration[node], renamed.configuration[node])
    const [a, b] = to.flatMap((other, index) => (other === index ? [] : [nodes[index].id]))
    const differs = nodes.find(
      (_, index) => configuration[index] !== renamed.configuration[index] || network[index] !== renamed.network[index],
    )
    throw new ReductionRefused(
      'symmetry',
      this.model.starts.areSeveral
        ? `${a} and ${b} differ at the start: with the two exchanged, one of the initial states would not be an initial state.`
        : `${a} and ${b} differ at the start: with the two exchanged, ${differs?.id} would be in another state or have other messages.`,
    )
  }
}

/** @throws ReductionRefused if the protocol is visibly asymmetric before the search begins */
export const symmetryOf = (successors: Successors, plan: Partial<SearchPlan>): Symmetry | undefined =>
  plan.symmetry && new Symmetry(new SymmetricNodes(successors.model, plan.symmetry), successors)
