/** Does the tasks of one partition. It keeps the partition's states between levels, or reads them from the shards. */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { type CheckOptions, defaultMemory, isOutOfMemory, PartitionSearch } from '../../search/index.js'
import { Model, NotPlainError, now, OrderMatters, pure, Slices, Successors } from '../../semantics/index.js'
import { neverTrueConditions } from '../../traces/index.js'
import { CheckFolder } from './checkFolder.js'
import { forgottenOf } from './identity.js'
import type { Fault, LevelResult, LevelTask, Shard, Stage, Store, TaskProgress } from './tasks.js'

/** Time between two reports of progress, in milliseconds. */
const interval = 250
const nothing: Stage = { findings: [] }
const noSuccessors = { generated: 0, outside: 0, cutByDepth: 0, cutByInFlight: 0, page: undefined, shards: [] }

class MemoryIsFull extends Error {}

export class PartitionWorker {
  /** Search of the latest task, if that task was completed. */
  #warm: { readonly search: PartitionSearch; readonly task: LevelTask } | undefined

  /** @param options `memory` and `signal` apply to this partition */
  constructor(
    readonly protocol: Protocol,
    readonly options: CheckOptions,
    readonly store: Store,
  ) {}

  /** Does a task. The one before must have ended. */
  async perform(task: LevelTask, progress: (now: TaskProgress) => void): Promise<LevelResult> {
    const search = this.#warmFor(task) ?? pure(() => this.#begin(task))
    this.#warm = undefined
    const work = new LevelWork(search, task, new CheckFolder(this.store, task.folder), this.options, progress)
    const result = await work.result()
    const isComplete = [result.receiving, result.expanding].every((stage) => !stage.fault && !stage.orderMatters)
    if (isComplete && !result.isFull && !search.isStopped) this.#warm = { search, task }
    return result
  }

  /** The warm search, if it has only levels before that of the task. It depends on their shards alone. */
  #warmFor({ search: id, partition, parcels, decided }: LevelTask): PartitionSearch | undefined {
    if (this.#warm?.task.search !== id || this.#warm.task.partition !== partition) return undefined
    const { search } = this.#warm
    const isBefore = search.level <= parcels.length && search.findings.every((each) => decided.includes(each.property))
    return isBefore ? search : undefined
  }

  #begin({ orders, partition, partitions }: LevelTask): PartitionSearch {
    const { depth, inFlight, complete = false } = this.options
    const model = new Model(this.protocol, undefined, forgottenOf(this.protocol, orders))
    return new PartitionSearch(model, new Successors(model), { depth, inFlight }, complete, partition, partitions)
  }
}

class LevelWork {
  readonly #slices = new Slices(() => this.#between())
  #isFull = false
  #isExpanding = false
  #reportedAt = now()

  constructor(
    readonly search: PartitionSearch,
    readonly task: LevelTask,
    readonly folder: CheckFolder,
    readonly options: CheckOptions,
    readonly progress: (now: TaskProgress) => void,
  ) {}

  async result(): Promise<LevelResult> {
    const { search, task } = this
    search.decide(task.decided)
    const receiving = await this.#stage(async () => {
      while (search.level <= task.parcels.length) await this.#receiveLevel()
    })
    const goesOn = task.expands && !receiving.fault && !receiving.orderMatters && !this.#isFull && !search.isStopped
    let sent: Pick<LevelResult, keyof typeof noSuccessors> = noSuccessors
    const expand = async () => {
      sent = await this.#expand()
    }
    const expanding = goesOn ? await this.#stage(expand) : nothing
    const isFull = this.#isFull
    const isReadable = !isFull && search.isWhole && task.idle.length > 0
    return {
      ...{ receiving, expanding, isFull, ...sent },
      distinct: search.states.size - search.levelStart,
      configurations: search.configurations.size,
      bytes: search.bytes,
      idle: isReadable ? neverTrueConditions(search, search.levelStart, task.idle) : [],
      unentered: search.model.coverage.gaps([], []).states,
    }
  }

  async #stage(work: () => Promise<void>): Promise<Stage> {
    const { search } = this
    const known = search.findings.length
    try {
      await work()
      this.#between()
    } catch (error) {
      if (error instanceof OrderMatters) return { ...nothing, orderMatters: { moved: error.moved } }
      if (!(error instanceof MemoryIsFull || isOutOfMemory(error))) throw error
      this.#isFull = true
      return nothing
    }
    const findings = search.findings.slice(known).map(({ property, state, last }) => ({
      ...{ property, position: search.positionOf(state) },
      ...(last && { last: search.dictionary.sharedAction(last) }),
    }))
    const [fault] = search.faults.splice(0)
    return { findings, ...(fault && { fault: faultOf(fault) }) }
  }

  async #receiveLevel(): Promise<void> {
    const { search, folder } = this
    const before = search.level - 1
    search.beginLevel()
    if (before < 0) return
    const parcels = this.task.parcels[before]
    await this.#slices.run(search.dictionary.read(await folder.pages(parcels.map(({ page }) => page)), false))
    const shards = parcels.flatMap(({ shards }, sender) => shards.map(({ name }) => ({ name, sender })))
    const loaded = (at: number) => shards[at] && folder.get(shards[at].name)
    let next = loaded(0)
    for (const [at, { sender }] of shards.entries()) {
      const shard = await next
      next = loaded(at + 1)
      // The next turn awaits the shard, unless this one fails.
      next?.catch(() => {})
      await this.#slices.run(search.receive(shard, search.dictionary.places[before][sender]))
    }
  }

  async #expand() {
    const { search, folder, task } = this
    const outbox = search.beginExpansion()
    const shards = Array.from({ length: task.partitions }, (): Shard[] => [])
    const storeFull = async () => {
      const full = outbox.full.splice(0)
      const names = await Promise.all(full.map(({ bytes }) => folder.put(search.level, bytes)))
      for (const [at, { partition, states }] of full.entries()) shards[partition].push({ name: names[at], states })
    }
    this.#isExpanding = true
    const expansion = search.expand(outbox)
    const untilFull = function* () {
      while (outbox.full.length === 0) {
        if (expansion.next().done) return false
        yield
      }
      return true
    }
    while (await this.#slices.run(untilFull())) await storeFull()
    const bytes = outbox.end()
    const [page] = await Promise.all([bytes.length > 0 ? folder.put(search.level, bytes) : undefined, storeFull()])
    return { ...search.levelCounts, page, shards }
  }

  #between(): void {
    const { search, task } = this
    const { memory = defaultMemory, signal } = this.options
    signal?.throwIfAborted()
    if (search.isFull || search.bytes > memory) throw new MemoryIsFull()
    if (now() - this.#reportedAt < interval || search.level <= task.parcels.length) return
    this.#reportedAt = now()
    const distinct = search.states.size - search.levelStart
    const generated = this.#isExpanding ? search.levelCounts.generated : 0
    this.progress({ distinct, expanded: distinct - search.queue, generated })
  }
}

const faultOf = ({ message, stack, cause }: ProtocolError): Fault => ({
  message,
  stack: cause instanceof Error && !(cause instanceof NotPlainError) ? stack : undefined,
})

/** The error that a {@link Fault} stands for. */
export function errorOf({ message, stack }: Fault): ProtocolError {
  // Only an error with a cause keeps its frames: see `placed`.
  const error = new ProtocolError(message, stack === undefined ? undefined : { cause: new Error(message) })
  if (stack !== undefined) error.stack = stack
  return error
}
