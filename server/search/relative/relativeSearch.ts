/**
 * Searches for machines that read clocks, or that have numbers which only grow. States that differ only in their date,
 * or only by adding the same to all these numbers, are one, so that there are finitely many. The stored states are real
 * ones, with all numbers as the machines saw them.
 *
 * They throw `DatesMatter` if the date makes a difference, and a `ProtocolError` if the size of the numbers does.
 */
import {
  actionOf,
  type CodedAction,
  type Model,
  type Step,
  type Successors,
  type TupleTree,
  type VectorPair,
} from '../../semantics/index.js'
import type { Limits } from '../limits.js'
import { DepthFirstSearch } from '../orders/depthFirstSearch.js'
import { PlainSearch } from '../plainSearch.js'
import type { TableSearch } from '../tableSearch.js'
import { Invariance } from './invariance.js'
import { RelativeStates } from './relativeStates.js'

/** The breadth-first search. */
export class RelativeSearch extends PlainSearch {
  override readonly areAllWaysRuns = false
  readonly #probe = new Probe(this)

  constructor(model: Model, successors: Successors, limits: Limits, complete: boolean) {
    super(model, successors, limits, complete, tableOf(model))
  }

  protected override advance(to: number): void {
    for (let state = this.cursor; state < to; state++) this.#probe.state(state)
    super.advance(to)
  }

  override successor(kind: number, a: number, b: number, step?: Step): boolean {
    this.#probe.observations(this.cursor, step)
    if (this.model.relative!.isInside(this.successors)) return super.successor(kind, a, b, step)
    this.generated++
    this.outside++
    return true
  }

  protected override judgeStep(state: number, action: CodedAction, configuration: number, network: number): boolean {
    this.#probe.transition(state, action, configuration, network)
    return super.judgeStep(state, action, configuration, network)
  }
}

/** The depth-first search. Only for clocks: it does not know the bound on numbers that only grow. */
export class RelativeDepthFirstSearch extends DepthFirstSearch {
  override readonly areAllWaysRuns = false
  readonly #probe = new Probe(this)

  constructor(model: Model, successors: Successors, limits: Limits, complete: boolean) {
    super(model, successors, limits, complete, tableOf(model))
  }

  protected override step(): void {
    super.step()
    if (!this.stopped) this.#probe.state(this.from)
  }

  override successor(kind: number, a: number, b: number, step?: Step): boolean {
    this.#probe.observations(this.from, step)
    return super.successor(kind, a, b)
  }

  protected override judgeStep(state: number, action: CodedAction, configuration: number, network: number): boolean {
    this.#probe.transition(state, action, configuration, network)
    return super.judgeStep(state, action, configuration, network)
  }
}

const tableOf = (model: Model) => (configurations: TupleTree, networks: TupleTree) =>
  new RelativeStates(model.relative!, configurations, networks)

/** Shows the states and steps of a search to {@link Invariance}. */
class Probe {
  readonly #normal: VectorPair
  #known: Invariance | undefined

  constructor(readonly search: TableSearch) {
    this.#normal = this.#vectors()
    // `Invariance` compares steps with other steps, and so finds machines with hidden state, too.
    search.model.localStates.runs.twice = 500
  }

  state(state: number): void {
    const normal = this.#normal
    const states = this.search.states as RelativeStates
    this.#invariance.compare(normal, states.readNormal(state, normal.configuration, normal.network))
  }

  observations(state: number, step: Step | undefined): void {
    if (step?.observations) this.#invariance.compareObservers(this.#stateOf(state), step.observations)
  }

  transition(state: number, action: CodedAction, configuration: number, network: number): void {
    const before = this.#stateOf(state)
    const named = actionOf(this.search.model, action, before.configuration[action.a])
    this.#invariance.compareTransition(before, this.#read(configuration, network), named)
  }

  // Made on demand: if the initial states decide all properties, nothing is assumed.
  get #invariance(): Invariance {
    this.#known ??= new Invariance(this.search.model)
    return this.#known
  }

  #stateOf(state: number): VectorPair {
    const { states } = this.search
    return this.#read(states.configuration(state), states.network(state))
  }

  #read(configuration: number, network: number): VectorPair {
    const vectors = this.#vectors()
    this.search.configurations.read(configuration, vectors.configuration)
    this.search.networks.read(network, vectors.network)
    return vectors
  }

  #vectors(): VectorPair {
    const { width, nodes } = this.search.model
    return { configuration: new Int32Array(width), network: new Int32Array(nodes.length) }
  }
}
