import { StateTable, Successors, TupleTree, type VectorPair } from '../semantics/index.js'
import type { Run, Search } from './search.js'

/**
 * Run to a finding of a search that does not store the states of the run themselves. The run is built step by step: its
 * next state is the first successor that passes a test.
 */
export abstract class RebuiltRun implements Run {
  abstract readonly shortest: boolean
  readonly networks: TupleTree
  readonly states = new StateTable()
  readonly model: Search['model']
  readonly judge: Search['judge']
  readonly successors: Successors

  /** @param configurations table of configurations. Default: a new one */
  constructor(
    search: Pick<Search, 'model' | 'judge'>,
    readonly configurations: Search['configurations'] = new TupleTree(search.model.width),
  ) {
    this.model = search.model
    this.judge = search.judge
    this.successors = new Successors(search.model)
    this.networks = new TupleTree(this.successors.network.length)
  }

  /** Copies a state into two vectors. Default: those of `successors`. */
  load(state: number, { configuration, network }: VectorPair = this.successors): void {
    this.configurations.read(this.states.configuration(state), configuration)
    this.networks.read(this.states.network(state), network)
  }

  /** Begins with the first initial state that passes a test of the vectors of `successors`. */
  protected begin(isWanted: () => boolean): void {
    this.successors.initialiseAt(isWanted)
    this.#add(-1)
  }

  /**
   * Adds the first successor of the last state that passes a test of the vectors of `successors`.
   *
   * @returns `false` if there is none
   */
  protected takeStep(isWanted: () => boolean): boolean {
    const last = this.states.size - 1
    this.load(last)
    this.successors.expand({
      successor: () => {
        const isFound = isWanted()
        if (isFound) this.#add(last)
        return !isFound
      },
    })
    return this.states.size > last + 1
  }

  #add(predecessor: number): void {
    const { configuration, network } = this.successors
    this.states.add(this.configurations.intern(configuration), this.networks.intern(network), predecessor)
  }
}
