/**
 * One partition of a breadth-first search on many machines. Its table has the states that belong to the partition, and
 * the initial states. In each level it receives shards, adds and judges the states that are new, and expands them. All
 * successors go into shards, also those of the same partition, so that the shards are enough to build the table again.
 */
import { ProtocolError } from '../../../protocols/model/index.js'
import { type Model, now, type Successors, slot } from '../../semantics/index.js'
import type { Range } from '../contentRuns/choice.js'
import { field } from '../core/coreMemory.js'
import { CoreSearch } from '../core/coreSearch.js'
import type { Limits } from '../limits.js'
import type { Counts } from '../search.js'
import { Dictionary, type PagePlace } from './dictionary.js'
import { Outbox } from './outbox.js'

const none = -1

export class PartitionSearch extends CoreSearch {
  readonly dictionary = new Dictionary(this)
  /** Current level; 0 before the first one. */
  level = 0
  /** First state of the current level. */
  levelStart = 0
  /** States of each level that was received completely, from the first one on. */
  readonly ranges: Range[] = []
  /** Errors of machines and predicates that did not stop the level. The caller takes them out. */
  readonly faults: ProtocolError[] = []
  /** Budgets of which some state of this partition has used a part, as slots of the surroundings. */
  readonly spent = new Set<number>()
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
    memory.core.received.value = 0
    memory.set(field.steps, 0)
  }

  /** Ends the receiving of the current level. */
  endLevel(): void {
    if (!this.stopped) this.ranges.push([this.levelStart, this.states.size])
  }

  /** Adds the budgets that the states of the current level have used to {@link spent}. Pauses often. */
  *noteSpent(): Generator<void, void> {
    const { components, model, spent } = this
    const component = model.nodes.length
    const { surroundings } = model
    const isUsed = (budget: number, value: number) =>
      surroundings.at(value, budget) !== surroundings.at(surroundings.initial, budget)
    // Only a budget that some known value has used needs a look at the states, and mostly one of the first shows it.
    const known = Array.from({ length: components.valuesOf(component) }, (_, at) => components.meaning(component, at))
    let open: number[] = Object.values(slot).filter(
      (each) => !spent.has(each) && known.some((one) => isUsed(each, one)),
    )
    for (let state = this.levelStart; open.length > 0 && state < this.states.size; state++, yield) {
      this.load(state)
      for (const budget of open) if (isUsed(budget, this.successors.configuration[component])) spent.add(budget)
      open = open.filter((budget) => !spent.has(budget))
    }
  }

  /** Position of a state of the current level among all received ones. An initial state has its number. */
  positionOf(state: number): number {
    return this.level === 1 ? state : this.states.predecessor(state)
  }

  /**
   * Adds and judges the new states of a shard. Pauses often.
   *
   * @param place place of the page that was written together with the shard
   */
  *receive(shard: Uint8Array, { first, shift }: PagePlace): Generator<void, void> {
    const { memory } = this
    const { core } = memory
    memory.block(core.beginShard(shard.length, first, shift), shard.length).set(shard)
    while (core.unread.value > 0 && !this.stopped) {
      const entry = core.receive()
      if (entry !== none) this.#define(entry)
      yield
    }
  }

  /** Begins to expand the current level. @returns the outbox for {@link expand} */
  beginExpansion(): Outbox {
    const { memory, successors, level, states } = this
    const { core } = memory
    memory.set(field.steps, this.#judgedSteps)
    core.beginSending(this.queue)
    core.beginShards(this.partitions, level)
    core.generated.value = core.outside.value = core.cutByInFlight.value = 0
    this.position = { ...this.position, findings: [...this.findings], level, levelEnd: states.size, cutByDepth: 0 }
    const contentOf = (state: number) => {
      this.load(state)
      return [...successors.configuration, ...successors.network]
    }
    const parents = { contentOf, failed: this.#defer.bind(this) }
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
      if (this.isWhole) outbox.take()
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

  /** Gives the content of an entry a number in the core. */
  #define(entry: number): void {
    const { components, meanings } = this.dictionary
    const node = components[entry] - this.model.width
    if (node >= 0) {
      // The core expects that the contents of each mailbox with a number are written.
      this.load(0)
      this.successors.network[node] = meanings[entry]
      this.moves.begin()
    }
    const component = components[entry]
    this.memory.core.defineEntry(entry, component, this.components.number(component, meanings[entry]))
  }
}
