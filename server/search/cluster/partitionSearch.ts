/**
 * One partition of a breadth-first search on many machines. Its table has the states that belong to the partition, and
 * the initial states. In each level it receives shards, adds and judges the states that are new, and expands them. All
 * successors go into shards, also those of the same partition, so that the shards are enough to build the table again.
 */
import { ProtocolError } from '../../../protocols/model/index.js'
import { type Model, now, type Successors } from '../../semantics/index.js'
import { field } from '../core/coreMemory.js'
import { CoreSearch } from '../core/coreSearch.js'
import type { Limits } from '../limits.js'
import type { Counts } from '../search.js'
import { Dictionary } from './dictionary.js'
import { Outbox } from './outbox.js'
import type { ShardReader } from './shards.js'

/** Size of the block through which the core receives states, in words. */
const inboxWords = 1 << 14
const none = -1

export class PartitionSearch extends CoreSearch {
  readonly dictionary = new Dictionary(this)
  /** Current level; 0 before the first one. */
  level = 0
  /** First state of the current level. */
  levelStart = 0
  /** Errors of machines and predicates that did not stop the level. The caller takes them out. */
  readonly faults: ProtocolError[] = []
  /** Number of states that were received in the current level. */
  #received = 0
  /** The core's number of each entry's content; {@link none} if it was never received. */
  readonly #numbers: number[] = []
  readonly #inbox = this.memory.allocate(4 * inboxWords)
  readonly #batch = new Int32Array(inboxWords)
  /** The core's numbers of the components of the latest received state. */
  readonly #latest = new Int32Array(this.components.count)
  /** Address of the cache of judged transitions. The core gets it only for expanding, because a received state has no transition. */
  readonly #judgedSteps = this.memory.get(field.steps)

  constructor(
    model: Model,
    successors: Successors,
    limits: Limits,
    complete: boolean,
    readonly partition: number,
    readonly partitions: number,
  ) {
    super(model, successors, limits, complete)
  }

  /** Has the partition decided the last undecided properties? Then it neither receives nor expands more. */
  get isStopped(): boolean {
    return this.stopped
  }

  /** Counts of the successors in the current level. */
  get levelCounts(): Pick<Counts, 'generated' | 'outside' | 'cutByInFlight' | 'cutByDepth'> {
    const { generated, outside, cutByInFlight } = this.memory.core
    const { cutByDepth } = this
    return { generated: generated.value, outside: outside.value, cutByInFlight: cutByInFlight.value, cutByDepth }
  }

  /** Does not judge properties any more that other partitions have decided. */
  decide(properties: readonly string[]): void {
    this.position = { ...this.position, findings: properties.map((property) => ({ property, state: none })) }
    this.updateFlags()
  }

  /** Begins the next level. The first partition expands the initial states. */
  beginLevel(): void {
    const { memory } = this
    this.levelStart = this.level++ === 0 && this.partition === 0 ? 0 : this.states.size
    this.cursor = this.levelStart
    this.#received = 0
    memory.set(field.steps, 0)
  }

  /** Position of a state of the current level among all received ones. An initial state has its number. */
  positionOf(state: number): number {
    return this.level === 1 ? state : this.states.predecessor(state)
  }

  /** Adds and judges the new states of a shard. Pauses often. */
  *receive(shard: ShardReader): Generator<void, void> {
    const { memory } = this
    while (!shard.isAtEnd && !this.stopped) {
      const { words, states } = this.#readBatch(shard)
      memory.words.set(this.#batch.subarray(0, words), this.#inbox >>> 2)
      memory.core.receive(this.#inbox, states, this.#received)
      this.#received += states
      yield
    }
  }

  /** Begins to expand the current level. @returns the outbox for {@link expand} */
  beginExpansion(): Outbox {
    const { memory, successors, level, states } = this
    const { core } = memory
    memory.set(field.steps, this.#judgedSteps)
    core.beginSending(this.queue)
    core.generated.value = core.outside.value = core.cutByInFlight.value = 0
    this.position = { ...this.position, findings: [...this.findings], level, levelEnd: states.size, cutByDepth: 0 }
    const contentOf = (state: number) => {
      this.load(state)
      return [...successors.configuration, ...successors.network]
    }
    const parents = { contentOf, positionOf: this.positionOf.bind(this), failed: this.#defer.bind(this) }
    return new Outbox(this.dictionary, this.components, parents, this.partitions)
  }

  /** Expands the states of the current level. Pauses often. */
  *expand(outbox: Outbox): Generator<void, void> {
    const { core } = this.memory
    for (let isOver = false; !isOver; yield) {
      try {
        isOver = this.run(now, 0)
      } catch (error) {
        this.#defer(error)
        isOver = true
      }
      // The keys of the parents cannot be read while they are repacked.
      if (!this.isWhole) continue
      const from = core.outbox.value >>> 2
      outbox.take(this.memory.words.subarray(from, from + (core.outboxBytes.value >>> 2)))
      core.outboxBytes.value = 0
    }
    core.endSending()
    // A level that ends while keys are repacked would lose successors. Only the end of the whole search does that.
    if (!this.isWhole && !this.stopped && this.faults.length === 0) throw new Error('A level has ended too early.')
  }

  protected override judgeShown(state: number, number: number): void {
    try {
      super.judgeShown(state, number)
    } catch (error) {
      this.#defer(error)
    }
  }

  /** Keeps the error of a machine or predicate, because another state of the level may decide all properties. */
  #defer(error: unknown): void {
    if (!(error instanceof ProtocolError)) throw error
    if (!this.faults.some(({ message }) => message <= error.message)) this.faults.splice(0, 1, error)
  }

  /** Reads states in the form that `receive` in core/assembly/cluster/receiving.ts takes. */
  #readBatch(shard: ShardReader): { words: number; states: number } {
    const { components } = this.dictionary
    const [batch, latest, numbers] = [this.#batch, this.#latest, this.#numbers]
    const { length: count } = latest
    while (numbers.length < components.length) numbers.push(none)
    let words = 0
    let states = 0
    for (; !shard.isAtEnd && words + 2 * count < inboxWords; states++) {
      const changes = shard.next()
      batch[words++] = changes
      for (let left = changes; left > 0; left--) {
        const entry = shard.entry()
        const component = components[entry]
        const number = numbers[entry] === none ? this.#admit(entry) : numbers[entry]
        latest[component] = number
        batch[words++] = component
        batch[words++] = number
      }
      if (states > 0) continue
      batch.set([count, ...[...latest.entries()].flat()])
      words = 1 + 2 * count
    }
    return { words, states }
  }

  /** Gives the content of an entry a number in the core. */
  #admit(entry: number): number {
    const { components, meanings } = this.dictionary
    const node = components[entry] - this.model.width
    if (node >= 0) {
      // The core expects that the contents of each mailbox with a number are written.
      this.load(0)
      this.successors.network[node] = meanings[entry]
      this.moves.begin()
    }
    this.#numbers[entry] = this.components.number(components[entry], meanings[entry])
    return this.#numbers[entry]
  }
}
