/** Does the tasks of one partition. It keeps the partition's states between levels, or reads them from the shards. */

import { isDeepStrictEqual } from 'node:util'
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { gapsOf } from '../../../audits/vacuity/exercised.js'
import { withOnlyProperties } from '../../../engine/checker/attempts/attempt.js'
import { forgottenOrdersOf } from '../../../engine/checker/attempts/orders.js'
import { NotPlainError, now, pure, restartFor, Slices } from '../../../engine/confinement/index.js'
import {
  type CheckOptions,
  defaultMemory,
  incidentsOf,
  isOutOfMemory,
  judgesSuccessors,
  optionsFor,
  prepared,
} from '../../../engine/search/index.js'
import { Model, TickTooLong } from '../../../engine/semantics/index.js'
import { Partition } from '../search/partition.js'
import { CheckFolder } from './checkFolder.js'
import { identityOf } from './checkpoint.js'
import type {
  Answer,
  ChoiceResult,
  ChoiceTask,
  Fault,
  LevelResult,
  LevelTask,
  Parcel,
  Question,
  ResultOf,
  SavedLevel,
  Shard,
  Stage,
  Store,
  Task,
  TaskProgress,
} from './tasks.js'
import { judgingOf } from './tasks.js'

/** Time between two reports of progress, in milliseconds. */
const intervalMs = 250
const nothing: Stage = { findings: [] }
const noSuccessors = { generated: 0, outside: 0, cutByDepth: 0, cutByInFlight: 0, page: undefined, shards: [] }

export class PartitionWorker {
  /** Partition kept from the latest task, if its tables are readable. `goesOn`: can it receive more levels? */
  #warm: { readonly part: Partition; readonly task: Task; readonly goesOn: boolean } | undefined

  /** @param options `memory` and `signal` apply to this partition */
  constructor(
    readonly protocol: Protocol,
    readonly options: CheckOptions,
    readonly store: Store,
  ) {}

  /** Does a task. The one before must have ended. */
  perform<T extends Task>(task: T, progress: (now: TaskProgress) => void): Promise<ResultOf<T>>
  async perform(task: Task, progress: (now: TaskProgress) => void): Promise<ResultOf<Task>> {
    const part = this.#warmFor(task) ?? pure(() => this.#begin(task))
    this.#warm = undefined
    const folder = new CheckFolder(this.store, task.folder)
    return 'questions' in task ? this.#choose(part, task, folder) : this.#doLevel(part, task, folder, progress)
  }

  async #doLevel(
    part: Partition,
    task: LevelTask,
    folder: CheckFolder,
    progress: (now: TaskProgress) => void,
  ): Promise<LevelResult> {
    for (const [before, saved] of task.saved?.entries() ?? []) {
      const failed = await this.#confirm(part, { ...task, parcels: task.parcels.slice(0, before) }, saved, folder)
      if (failed) return failed
    }
    const result = await new LevelWork(part, task, folder, this.options, progress).result()
    const stages = [result.receiving, result.expanding]
    if (part.search.isConsistent && !result.isFull && !stages.some(({ orderMatters }) => orderMatters))
      this.#warm = { part, task, goesOn: !part.search.stopped && !stages.some(({ fault }) => fault) }
    return result
  }

  /**
   * Repeats a level of a checkpoint, because no digest shows that the predicates are the same. Its states are expanded
   * only if a predicate judges their successors.
   *
   * @returns the result of the whole task if the level is not confirmed
   */
  async #confirm(part: Partition, task: LevelTask, saved: SavedLevel, folder: CheckFolder) {
    const isBounded = this.protocol.within !== undefined
    const expands = isBounded || judgesSuccessors(part.model)
    const repeated = { ...task, decided: saved.decided, expands }
    const result = await new LevelWork(part, repeated, folder, this.options).result()
    if (result.isFull) return result
    const said = ({ receiving, expanding, outside }: SavedLevel | LevelResult) =>
      [receiving, ...(expands ? [expanding] : [])].map(({ findings, fault, orderMatters }) => ({
        fault,
        orderMatters,
        outside: expands && outside,
        findings: findings.map(({ property, position, last }) => [property, position, last]),
      }))
    // If all saved states satisfy `within`, and it excludes as many successors as before, it excludes the same ones.
    const isSame =
      isDeepStrictEqual(said(result), said(saved)) &&
      (!isBounded || (await new Slices().run(part.search.expander.judging.judgeStored(part.levelStart))))
    return isSame ? undefined : ({ ...result, isStale: true } satisfies LevelResult)
  }

  async #choose(part: Partition, task: ChoiceTask, folder: CheckFolder): Promise<ChoiceResult> {
    const result = await answersTo(task, part, folder, this.options)
    if (result.answers) this.#warm = { part, task, goesOn: false }
    return result
  }

  /**
   * The partition kept from the previous task, if it has all levels that this task needs or can receive the missing
   * ones. Reuse is safe, because its states depend only on the shards of those levels.
   */
  #warmFor(task: Task): Partition | undefined {
    const { search: id, partition, parcels, decided } = task
    if (this.#warm?.task.search !== id || this.#warm.task.partition !== partition) return undefined
    const { part, goesOn } = this.#warm
    if ('questions' in task && part.ranges.length > parcels.length) return part
    const isBefore =
      part.level <= parcels.length && part.search.findings.every((each) => decided.includes(each.property))
    return goesOn && isBefore ? part : undefined
  }

  #begin({ orders, partition, partitions }: Task): Partition {
    const model = new Model(this.protocol, undefined, forgottenOrdersOf(this.protocol, orders))
    return new Partition(model, optionsFor('cluster', this.options), partition, partitions)
  }
}

class LevelWork {
  readonly #slices = new Slices(() => this.#between())
  #isFull = false
  #isExpanding = false
  #reportedAt = now()

  /** @param progress `undefined` if the level is only repeated. Then nothing is stored either. */
  constructor(
    readonly part: Partition,
    readonly task: LevelTask,
    readonly folder: CheckFolder,
    readonly options: CheckOptions,
    readonly progress?: (now: TaskProgress) => void,
  ) {}

  async result(): Promise<LevelResult> {
    const { part, task } = this
    part.decide(task.decided)
    const receiving = await this.#stage(() => receiveLevels(part, task.parcels, this.folder, this.#slices))
    const goesOn = task.expands && !receiving.fault && !receiving.orderMatters && !this.#isFull && !part.search.stopped
    let sent: Pick<LevelResult, keyof typeof noSuccessors> = noSuccessors
    const expand = async () => {
      sent = await this.#expand()
    }
    const expanding = goesOn ? await this.#stage(expand) : nothing
    const isFull = this.#isFull
    if (!isFull && part.search.isConsistent) await new Slices().run(part.noteSpent())
    if (goesOn && !isFull && part.search.isConsistent && !part.search.stopped && !expanding.fault)
      await new Slices().run(part.search.border.scanCuts(part.search, part.model.protocol.within !== undefined))
    return {
      receiving,
      expanding,
      isFull,
      ...sent,
      distinct: part.search.states.size - part.levelStart,
      configurations: part.search.configurations.size,
      bytes: part.search.bytes,
      border: part.search.border.facts,
      cuts: part.search.border.cutFacts,
      judging: judgingOf(part.search),
      spent: [...part.spent],
      unentered: gapsOf(part.model).states,
    }
  }

  async #stage(work: () => Promise<void>): Promise<Stage> {
    const { part } = this
    const known = part.search.findings.length
    try {
      await work()
      this.#between()
    } catch (error) {
      const orderMatters = restartFor(error, 'order')
      if (orderMatters) return { ...nothing, orderMatters }
      if (!isMemoryFull(error)) throw error
      this.#isFull = true
      return nothing
    }
    const findings = part.search.findings.slice(known).map(({ property, state, last }) => ({
      property,
      position: part.positionOf(state),
      ...(last && { last: part.dictionary.sharedAction(last) }),
    }))
    const [fault] = part.faults.splice(0)
    return { findings, ...(fault && { fault: faultOf(fault) }) }
  }

  async #expand() {
    const { part, folder, task } = this
    const outbox = part.beginExpansion()
    const shards = Array.from({ length: task.partitions }, (): Shard[] => [])
    const put = async (bytes: Uint8Array) => (this.progress ? folder.put(part.level, bytes) : '')
    const storeFull = async () => {
      const full = outbox.full.splice(0)
      const names = await Promise.all(full.map(({ bytes }) => put(bytes)))
      for (const [at, { partition, states }] of full.entries()) shards[partition].push({ name: names[at], states })
    }
    this.#isExpanding = true
    const expansion = part.expand(outbox)
    const untilFull = function* () {
      while (outbox.full.length === 0) {
        if (expansion.next().done) return false
        yield
      }
      return true
    }
    while (await this.#slices.run(untilFull())) await storeFull()
    const bytes = outbox.end()
    const [page] = await Promise.all([bytes.length > 0 ? put(bytes) : undefined, storeFull()])
    return { ...part.levelCounts, page, shards }
  }

  #between(): void {
    const { part, task } = this
    assertGoesOn(part, this.options)
    if (now() - this.#reportedAt < intervalMs || part.level <= task.parcels.length) return
    this.#reportedAt = now()
    const distinct = part.search.states.size - part.levelStart
    const generated = this.#isExpanding ? part.levelCounts.generated : 0
    this.progress?.({ distinct, expanded: distinct - part.search.schedule.queue, generated })
  }
}

const faultOf = (error: ProtocolError): Fault => ({
  message: error.message,
  stack: error.cause instanceof Error && !(error.cause instanceof NotPlainError) ? error.stack : undefined,
  ...(error instanceof TickTooLong && { tick: error.tick }),
})

/** The error that a {@link Fault} stands for. */
export function errorOf({ message, stack, tick }: Fault): ProtocolError {
  if (tick) return new TickTooLong(message, tick)
  // Only an error with a cause keeps its frames: see `placed`.
  const error = new ProtocolError(message, stack === undefined ? undefined : { cause: new Error(message) })
  if (stack !== undefined) error.stack = stack
  return error
}

/** Answers a task's questions from the states of one partition, after loading any levels that it lacks. */
async function answersTo(
  task: ChoiceTask,
  part: Partition,
  folder: CheckFolder,
  options: CheckOptions,
): Promise<ChoiceResult> {
  try {
    part.decide(task.decided)
    await receiveLevels(part, task.parcels, folder, new Slices(() => assertGoesOn(part, options)))
    const slices = new Slices(() => options.signal?.throwIfAborted())
    const answers: Answer[] = []
    for (const question of task.questions) answers.push(await slices.run(answer(part, task.level, question)))
    return { answers }
  } catch (error) {
    const orderMatters = restartFor(error, 'order')
    if (orderMatters) return { answers: undefined, orderMatters }
    if (isMemoryFull(error)) return { answers: undefined }
    throw error
  }
}

function* answer(part: Partition, level: number, { property, targets }: Question): Generator<void, Answer> {
  const { dictionary, chooser } = part
  const range = part.ranges[level - 1]
  const choice = yield* targets
    ? chooser.statesBefore(
        range,
        targets.map((entries) => dictionary.stateOf(entries)),
      )
    : chooser.lastStates(range, property)
  return choice && { rank: choice.rank, states: choice.states.map((state) => dictionary.entriesOf(state)) }
}

// Brings the levels of a task into the search of a partition.

class MemoryIsFull extends Error {}

/** Receives the levels that the search lacks. @param parcels by earlier level and by sender */
async function receiveLevels(
  part: Partition,
  parcels: readonly (readonly Parcel[])[],
  folder: CheckFolder,
  slices: Slices,
): Promise<void> {
  while (part.level <= parcels.length) {
    const before = part.level - 1
    part.beginLevel()
    if (before >= 0) {
      await slices.run(part.dictionary.read(await folder.pages(parcels[before].map(({ page }) => page)), false))
      await receiveShards(part, parcels[before], folder, slices)
    }
    part.endLevel()
  }
}

/** Throws if the task has to end, because it is stopped or because its memory is full; see {@link isMemoryFull}. */
function assertGoesOn(part: Partition, { memory = defaultMemory, signal }: CheckOptions): void {
  signal?.throwIfAborted()
  if (part.search.store.isFull || part.search.bytes > memory) throw new MemoryIsFull()
}

const isMemoryFull = (error: unknown): boolean => error instanceof MemoryIsFull || isOutOfMemory(error)

async function receiveShards(
  part: Partition,
  parcels: readonly Parcel[],
  folder: CheckFolder,
  slices: Slices,
): Promise<void> {
  const places = part.dictionary.places[part.level - 2]
  const shards = parcels.flatMap(({ shards }, sender) => shards.map(({ name }) => ({ name, sender })))
  const loaded = (at: number) => shards[at] && folder.get(shards[at].name)
  let next = loaded(0)
  for (const [at, { sender }] of shards.entries()) {
    const shard = await next
    next = loaded(at + 1)
    // Avoids an unhandled rejection: the next iteration awaits the prefetched shard, unless this iteration throws.
    next?.catch(() => {})
    await slices.run(part.receive(shard, places[sender]))
  }
}

/**
 * The side of a worker in a check on many computers.
 *
 * @param whole protocol as the cells of the notebook make it on this computer
 * @returns a function that does a task of one partition. It fails if the protocol is another one than that of the task.
 */
export function serveLevels(
  whole: Protocol,
  options: CheckOptions,
  store: Store,
): <T extends Task>(task: T, progress: (now: TaskProgress) => void) => Promise<ResultOf<T>> {
  const protocol = withOnlyProperties(whole, options.only)
  const identity = identityOf(protocol, options)
  let worker: PartitionWorker | undefined
  return async (task, progress) => {
    if (task.identity !== identity) {
      throw new Error(
        'The cells make another protocol there. Do its functions use a value from the clock, a file or chance?',
      )
    }
    if (!worker || incidentsOf(worker.protocol).join() !== task.incidents.join()) {
      // The signal of the check belongs to the computer with the notebook.
      worker = new PartitionWorker(prepared(protocol, whole, task.incidents), { ...options, signal: undefined }, store)
    }
    return worker.perform(task, progress)
  }
}
