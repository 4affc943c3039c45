import { TupleTree } from '../../engine/interning/index.js'
import type { StateStore } from '../../engine/search/parts.js'
import { RecordFiles } from '../../engine/search/storage/recordFiles.js'
import { copyOf, emptyMailbox, type Model, type VectorPair } from '../../engine/semantics/index.js'
import { withoutPartition } from './nodeMoves.js'
import { IntRows } from './rows.js'

/** Columns of a state's row. `next` is the id + 1 of the configuration's next state, or {@link covered}. */
const column = { configuration: 0, predecessor: 1, edge: 2, next: 3 } as const
const covered = -1

/**
 * Stores states as a configuration and a set of messages. Each configuration has an antichain of sets: none covers
 * another. The sets are not real networks, so to other code all networks look empty and no state can be looked up.
 */
export class SetStore implements StateStore {
  readonly files = new RecordFiles()
  readonly isFull = false
  readonly isIndexed = false
  readonly mayMiss = false
  readonly fingerprintBytes = 0
  readonly configurations: TupleTree
  /** The initial states with their real networks. They have the lowest state ids. */
  readonly starts: VectorPair[] = []
  readonly sets = new IntRows()
  size = 0
  comparisonCount = 0
  readonly #stateRows = new IntRows(4)
  /** For each configuration: the id + 1 of the first state in its linked list of states. */
  readonly #listHeadByConfiguration = new IntRows()

  constructor(readonly model: Model) {
    this.configurations = new TupleTree(model.width)
  }

  get bytes(): number {
    return this.configurations.bytes + this.sets.bytes + this.#stateRows.bytes + this.#listHeadByConfiguration.bytes
  }

  configuration(state: number): number {
    return this.#stateRows.get(state, column.configuration)
  }

  predecessor(state: number): number {
    return this.#stateRows.get(state, column.predecessor)
  }

  incomingEdge(state: number): number {
    return this.#stateRows.get(state, column.edge)
  }

  isKept(state: number): boolean {
    return this.#stateRows.get(state, column.next) !== covered
  }

  numberOf(): number {
    return -1
  }

  read(state: number, locals: Int32Array, network: Int32Array): void {
    this.configurations.read(this.configuration(state), locals)
    network.fill(emptyMailbox)
  }

  add(state: VectorPair): void {
    this.starts.push(copyOf(state))
    this.append(this.configurations.intern(withoutPartition(this.model, state.configuration)), -1, 0)
  }

  /** Adds a state. The caller must write its message set to {@link sets}. @returns the state's id */
  append(configuration: number, predecessor: number, edge: number): number {
    const state = this.size++
    this.#stateRows.set(state, column.configuration, configuration)
    this.#stateRows.set(state, column.predecessor, predecessor)
    this.#stateRows.set(state, column.edge, edge)
    this.#stateRows.set(state, column.next, this.#listHeadByConfiguration.get(configuration))
    this.#listHeadByConfiguration.set(configuration, 0, state + 1)
    return state
  }

  /** Whether a stored state has all live messages of a set. Drops states whose live messages are a strict subset. */
  covers(configuration: number, set: Int32Array, live: IntRows, width: number): boolean {
    const mask = live.offsetOfRow(configuration, width)
    let previous = -1
    for (let state = this.#listHeadByConfiguration.get(configuration) - 1; state >= 0;) {
      const at = this.sets.offsetOfRow(state, width)
      const { words } = this.sets
      let lacked = 0
      let extra = 0
      for (let i = 0; i < width && !(lacked && extra); i++) {
        const different = (set[i] ^ words[at + i]) & live.words[mask + i]
        lacked |= different & set[i]
        extra |= different & ~set[i]
      }
      this.comparisonCount++
      if (!lacked) return true
      const next = this.#stateRows.get(state, column.next)
      // An initial state stays, because no step would bring it back if one of its messages turns out to be live.
      if (extra || state < this.starts.length) previous = state
      else {
        this.#stateRows.set(state, column.next, covered)
        if (previous < 0) this.#listHeadByConfiguration.set(configuration, 0, next)
        else this.#stateRows.set(previous, column.next, next)
      }
      state = next - 1
    }
    return false
  }

  /** Does nothing: message sets are compared bit by bit, so they must stay in memory. */
  *compact(): Generator<number, void> {}

  spill(): void {}
}
