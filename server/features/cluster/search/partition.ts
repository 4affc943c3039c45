/**
 * One partition of a breadth-first search on many computers. Its table has the states that belong to the partition, and
 * the initial states. In each level it receives shards, adds and judges the states that are new, and expands them. All
 * successors go into shards, also those of the same partition, so that the shards are enough to build the table again.
 */

import { ProtocolError } from '../../../../protocols/model/index.js'
import { now } from '../../../engine/confinement/index.js'
import { type CoreSearch, coreSearch } from '../../../engine/search/assemble.js'
import { ContentIndex } from '../../../engine/search/contentRuns/contentIndex.js'
import { RunChooser, type StateRange } from '../../../engine/search/contentRuns/runChooser.js'
import { type CoreMemory, field } from '../../../engine/search/core/coreMemory.js'
import type { CheckOptions } from '../../../engine/search/options.js'
import type { SearchCounts } from '../../../engine/search/parts.js'
import { type Model, slot } from '../../../engine/semantics/index.js'
import { Dictionary, type PagePlace } from './dictionary.js'
import { Outbox } from './outbox.js'

const none = -1

export class Partition {
  readonly search: CoreSearch
  readonly memory: CoreMemory
  readonly dictionary: Dictionary
  /** Current level; 0 before the first one. */
  level = 0
  /** First state of the current level. */
  levelStart = 0
  /** States of each level that was received completely, from the first one on. */
  readonly ranges: StateRange[] = []
  /** Errors of machines and predicates that did not stop the level. The caller takes them out. */
  readonly faults: ProtocolError[] = []
  /** The budgets of faults and inputs that any state of this partition has drawn on, as values of `slot`. */
  readonly spent = new Set<number>()
  /** Address of the cache of judged transitions. Enabled only while expanding: a received state has no transition. */
  readonly #judgedSteps: number
  #chooser: RunChooser | undefined

  constructor(
    readonly model: Model,
    options: CheckOptions,
    readonly partition: number,
    readonly partitions: number,
  ) {
    this.search = coreSearch(model, options)
    this.memory = this.search.store.memory
    this.dictionary = new Dictionary(this.search)
    this.#judgedSteps = this.memory.get(field.stepCache)
    this.memory.checker.judgeState = (state, configuration) => {
      try {
        this.search.expander.judging.judgeShown(state, configuration)
      } catch (error) {
        this.#defer(error)
      }
    }
  }

  /** Chooser of runs. It allocates memory in the core, so use it only after the search has ended. */
  get chooser(): RunChooser {
    this.#chooser ??= new RunChooser(this.search, new ContentIndex(this.model, this.search.store))
    return this.#chooser
  }

  /** Counts of the successors in the current level. */
  get levelCounts(): Pick<SearchCounts, 'generated' | 'outside' | 'cutByInFlight' | 'cutByDepth'> {
    const { generated, outside, cutByInFlight } = this.memory.core
    const { cutByDepth } = this.search
    return { generated: generated.value, outside: outside.value, cutByInFlight: cutByInFlight.value, cutByDepth }
  }

  /** Stops judging the properties that other partitions have decided. */
  decide(properties: readonly string[]): void {
    this.search.setFindings(properties.map((property) => ({ property, state: none })))
    this.search.expander.judging.updateFlags()
  }

  /** Begins the next level. The first partition expands the initial states. */
  beginLevel(): void {
    const { memory } = this
    this.levelStart = this.level++ === 0 && this.partition === 0 ? 0 : this.search.states.size
    this.search.expander.cursor = this.levelStart
    memory.core.received.value = 0
    memory.set(field.stepCache, 0)
  }

  /** Ends the receiving of the current level. */
  endLevel(): void {
    if (!this.search.stopped) this.ranges.push([this.levelStart, this.search.states.size])
  }

  /** Adds the budgets that the states of the current level have used to {@link spent}. Yields often. */
  *noteSpent(): Generator<void, void> {
    const { model, spent } = this
    const { components } = this.search.store
    const component = model.nodes.length
    const { environment } = model
    const isUsed = (budget: number, value: number) =>
      environment.at(value, budget) !== environment.at(environment.initial, budget)
    // Scan the states only for budgets that some known environment state has used. The scan usually ends early.
    const known = Array.from({ length: components.valueCount(component) }, (_, at) =>
      components.modelIdOf(component, at),
    )
    let open: number[] = Object.values(slot).filter(
      (each) => !spent.has(each) && known.some((one) => isUsed(each, one)),
    )
    for (let state = this.levelStart; open.length > 0 && state < this.search.states.size; state++, yield) {
      this.search.load(state)
      for (const budget of open) if (isUsed(budget, this.search.successors.configuration[component])) spent.add(budget)
      open = open.filter((budget) => !spent.has(budget))
    }
  }

  /** Index of a state among all states received in the current level; for an initial state, its state number. */
  positionOf(state: number): number {
    return this.level === 1 ? state : this.search.states.predecessor(state)
  }

  /**
   * Adds and judges the new states of a shard (a batch sent by a partition). Yields often.
   * @param place how to renumber the entries of the dictionary page that was written with the shard
   */
  *receive(shard: Uint8Array, { first, shift }: PagePlace): Generator<void, void> {
    const { memory } = this
    const { core } = memory
    memory.block(core.beginShard(shard.length, first, shift), shard.length).set(shard)
    while (core.unread.value > 0 && !this.search.stopped) {
      const entry = core.receive()
      if (entry !== none) this.#define(entry)
      yield
    }
  }

  /** Begins to expand the current level. @returns the outbox for {@link expand} */
  beginExpansion(): Outbox {
    const { memory, search, level } = this
    const { core } = memory
    memory.set(field.stepCache, this.#judgedSteps)
    core.beginSending(search.schedule.queue)
    core.beginShards(this.partitions, level)
    core.generated.value = core.outside.value = core.cutByInFlight.value = 0
    search.cutByDepth = 0
    Object.assign(search.schedule, { level, levelEnds: [search.states.size] })
    const contentOf = (state: number) => {
      this.search.load(state)
      return [...search.successors.configuration, ...search.successors.network]
    }
    const parents = { contentOf, failed: this.#defer.bind(this) }
    return new Outbox(this.dictionary, this.search.store.components, parents, this.partitions)
  }

  /** Expands the states of the current level. Yields often. */
  *expand(outbox: Outbox): Generator<void, void> {
    const { core } = this.memory
    for (let isOver = false; !isOver; yield) {
      try {
        isOver = this.search.run(now, 0)
      } catch (error) {
        this.#defer(error)
        isOver = true
      }
      // The keys of the parents cannot be read while they are repacked.
      if (this.search.isConsistent) outbox.take()
    }
    core.endSending()
    // A level that ends while keys are repacked would lose successors. Only the end of the whole search does that.
    if (!this.search.isConsistent && !this.search.stopped && this.faults.length === 0)
      throw new Error('A level has ended too early.')
  }

  /** Keeps the error of a machine or predicate, because another state of the level may decide all properties. */
  #defer(error: unknown): void {
    if (!(error instanceof ProtocolError)) throw error
    if (!this.faults.some(({ message }) => message <= error.message)) this.faults.splice(0, 1, error)
  }

  /** Registers the value of a dictionary entry with the WebAssembly core, which gives it a number of its own. */
  #define(entry: number): void {
    const { components, meanings } = this.dictionary
    const node = components[entry] - this.model.width
    if (node >= 0) {
      // The core expects that the contents of each mailbox with a number are written.
      this.search.load(0)
      this.search.successors.network[node] = meanings[entry]
      this.search.store.moves.begin()
    }
    const component = components[entry]
    this.memory.core.defineEntry(entry, component, this.search.store.components.number(component, meanings[entry]))
  }
}
