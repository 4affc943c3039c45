/**
 * A breadth-first check on many computers. This computer gives out one task for each partition and level, and writes a
 * checkpoint when all tasks of a level are done. Only the results that it has accepted count, so a task may be done
 * twice. It replays all derivations of the dictionary, so that its model knows which transitions were taken, and
 * whether the order of Sets, Maps and keys matters.
 */

import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { ProtocolError } from '../../../../protocols/model/index.js'
import type { Growing } from '../../../common/report/estimate.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { CheckProgress, CheckReport, LimitReport } from '../../../common/report/report.js'
import { sumOf } from '../../../common/util/collections.js'
import { hasTies } from '../../../engine/checker/attempts/observations.js'
import { adoptOrders, ordersOf } from '../../../engine/checker/attempts/orders.js'
import { noteUntested } from '../../../engine/checker/attempts/reports.js'
import { type Audit, examineWith } from '../../../engine/checker/audit.js'
import { hasSeenAllBounds, withBounds } from '../../../engine/checker/bounds.js'
import type { RemoteSearch } from '../../../engine/checker/index.js'
import { reportOf } from '../../../engine/checker/report.js'
import { minimiseShallowFindings, runChoiceDeadlineSeconds } from '../../../engine/checker/shownRuns.js'
import { hurriedBy, now, pure, restartFor, Slices, unlessInterrupted } from '../../../engine/confinement/index.js'
import { awaitedNames } from '../../../engine/properties/index.js'
import { GrowthDetector } from '../../../engine/search/growth/growth.js'
import {
  assertPrepared,
  assertPreparedFor,
  type BorderFacts,
  blindSpotsOf,
  type CheckOptions,
  type ClusterOptions,
  type DirectSearch,
  defaultMemory,
  directSearch,
  type Ended,
  endlessSeconds,
  estimateOf,
  incidentsOf,
  isOneOf,
  isUnlimited,
  Liveness,
  maxPartitions,
  optionsFor,
  runThrough,
  type ShownRun,
  stepFactsOf,
} from '../../../engine/search/index.js'
import { isolatesBeyondTargets, Model, maySplitSteps, modelledLosses } from '../../../engine/semantics/index.js'
import { loadTraceWriter, Minimiser } from '../../../engine/traces/index.js'
import { Dictionary, OtherDerivations } from '../search/dictionary.js'
import { CheckFolder, hashOf, Unstored } from './checkFolder.js'
import {
  type Checkpoint,
  difference,
  identityOf,
  StaleCheckpoint,
  storedIdentityOf,
  storeVersion,
} from './checkpoint.js'
import { addRun, chosenStates } from './chosenStates.js'
import { type End, Levels, type PlacedFinding } from './levels.js'
import { PartitionWorker } from './partitionWorker.js'
import {
  type Cluster,
  type LevelResult,
  learnJudging,
  type PartitionTask,
  type ResultOf,
  type Task,
  type TaskProgress,
} from './tasks.js'

/** Interval at which progress is reported and the limits are checked, in milliseconds. */
const intervalMs = 250

export const searchOn = (cluster: Cluster): RemoteSearch => ({
  run: (...args) => checkOnCluster(cluster, ...args),
  close: () => cluster.close(),
})

async function checkOnCluster(
  cluster: Cluster,
  ...[{ protocol, options, observations, audits }, forgotten, started, warnings]: Parameters<RemoteSearch['run']>
): Promise<CheckReport> {
  const wanted: ClusterOptions = typeof options.cluster === 'object' ? options.cluster : {}
  const { key } = cluster
  const identity = storedIdentityOf(protocol, options)
  const taskIdentity = identityOf(protocol, options)
  const name = wanted.folder ?? hashOf(`${identity} ${storeVersion} ${wanted.partitions}`, key)
  const folder = new CheckFolder(cluster.store, name, warnings, key)
  await folder.removeAbandoned()
  const saved = (await folder.getCheckpoint()) as Checkpoint | undefined
  const other = saved && difference(saved, identity, wanted)
  const refusal = (why: string) =>
    new ProtocolError(`"${folder.path}" in the store ${why}. Choose another \`folder\`, or delete that one.`)
  if (other) throw refusal(other)
  if (saved) assertPreparedFor(protocol, saved.incidents)
  if (saved) adoptOrders(saved.orders, forgotten)
  const orders = ordersOf(forgotten)
  const incidents = incidentsOf(protocol)
  const { byCrash, byPartition } = modelledLosses(
    protocol,
    Object.values(protocol.properties).some(({ kind }) => traitsOf(kind).decidedBy === 'deadlock'),
  )
  const losesMessages = byCrash || byPartition || protocol.faults.crash?.losesMessages || undefined
  const splitsAtSyncs = (!protocol.faults.crash?.midStep && maySplitSteps(protocol)) || undefined
  const isolatesFromAll = isolatesBeyondTargets(protocol) || undefined
  const isSameSearch = isDeepStrictEqual(
    [saved?.orders, saved?.incidents, saved?.losesMessages, saved?.splitsAtSyncs, saved?.isolatesFromAll],
    [orders, incidents, losesMessages, splitsAtSyncs, isolatesFromAll],
  )
  const checkpoint = isSameSearch ? saved : undefined
  const empty = {
    identity,
    version: storeVersion,
    orders,
    incidents,
    losesMessages,
    splitsAtSyncs,
    isolatesFromAll,
    seconds: 0,
    results: [],
    partitions: wanted.partitions ?? 0,
  }
  const from = async (first: Checkpoint) => {
    const model = pure(() => new Model(protocol, undefined, forgotten))
    const check = new ClusterCheck(cluster, folder, first, taskIdentity, model, options, started, audits)
    const report = await check.report()
    await unlessInterrupted(options.signal, examineWith(audits, check.search, report))
    observations.borders.learn(model, check.borderFacts)
    observations.hasTies ||= hasTies(model)
    observations.isRounded ||= stepFactsOf(model).rounding !== undefined
    return noteUntested(report, (await unlessInterrupted(options.signal, blindSpotsOf(check.search, report))) ?? [])
  }
  try {
    return await from(checkpoint ?? empty)
  } catch (error) {
    if (!(error instanceof StaleCheckpoint)) throw error
    if (wanted.folder !== undefined) throw refusal('is of another protocol: its steps or its predicates have changed')
    await folder.remove()
    return from(empty)
  }
}

class ClusterCheck {
  readonly #id = randomUUID()
  /** Local search that stores only the initial states and, at the end, the runs to the findings. */
  /** It has the initial states, and what the partitions have noticed. */
  readonly search: DirectSearch
  readonly #dictionary: Dictionary
  readonly #levels: Levels
  readonly #progress: ClusterProgress
  /** Number of local steps before the first level, and after each level whose pages were read. */
  readonly #localSteps: number[]
  /** Workers for the partitions that no other computer takes. */
  readonly #own: PartitionWorker[] = []
  /** Stops the search. Its reason is the limit that was hit. */
  readonly #stop = new AbortController()
  readonly #stopped = new Promise<undefined>((resolve) =>
    this.#stop.signal.addEventListener('abort', () => resolve(undefined)),
  )
  /** Runs that are shown, by property. */
  readonly #runs = new Map<string, ShownRun>()
  /** Wall time of the search when it ended; `undefined` while it goes on. */
  #searched: number | undefined
  /** The latest call of `#read`. A call may outlast the level that has made it, if the search is stopped. */
  #reading = Promise.resolve()
  /** Number of partitions; 0 until the workers are counted. */
  #partitions: number
  /** Hash of the initial states and of the properties that they decide, to compare with {@link Checkpoint.start}. */
  readonly #start: string
  /** Have all partitions confirmed the levels of the checkpoint? Until then its findings do not count. */
  #isConfirmed: boolean
  /** Moment from which `seconds` counts; `undefined` while the check only repeats the levels of its checkpoint. */
  #workingSince: number | undefined

  constructor(
    readonly cluster: Cluster,
    readonly folder: CheckFolder,
    readonly checkpoint: Checkpoint,
    /** See {@link identityOf}. */
    readonly identity: string,
    readonly model: Model,
    readonly options: CheckOptions,
    readonly started: number,
    readonly audits: readonly Audit[],
  ) {
    const { complete = false } = options
    const search = pure(() => directSearch(model, optionsFor('cluster', options)))
    this.search = search
    this.#dictionary = new Dictionary(search)
    this.#localSteps = [model.localStates.computed]
    this.#partitions = checkpoint.partitions
    const decided = search.findings.map(({ property }) => property)
    const start = { counts: search.result.counts, decided }
    this.#levels = new Levels(start, complete ? [] : awaitedNames(model.protocol), complete)
    this.#start = hashOf(JSON.stringify([this.#dictionary.initial, decided]))
    this.#isConfirmed = checkpoint.results.length === 0
    if (this.#isConfirmed) this.#workingSince = started
    else if (checkpoint.start !== this.#start) throw new StaleCheckpoint()
    for (const results of checkpoint.results) this.#levels.add(results)
    this.#progress = new ClusterProgress(model, this.#levels)
  }

  get borderFacts(): BorderFacts[] {
    return [this.search.border.facts, ...this.#levels.results.flat().flatMap(({ border }) => border ?? [])]
  }

  get #seconds(): number {
    return this.#searched ?? this.checkpoint.seconds + (now() - this.started) / 1000
  }

  async report(): Promise<CheckReport> {
    const { options, folder } = this
    const cancel = () => this.#stop.abort('cancelled' satisfies Ended)
    if (options.signal?.aborted) cancel()
    options.signal?.addEventListener('abort', cancel)
    const timer = setInterval(() => this.#look(), intervalMs)
    const end = await this.#explore()
      .then(async (end) => {
        this.#searched = this.#seconds
        if (end) await this.#chooseRuns()
        return end
      })
      .catch(async (error) => {
        if (restartFor(error, 'order', 'incident')) await folder.remove()
        throw error
      })
      .finally(() => {
        clearInterval(timer)
        options.signal?.removeEventListener('abort', cancel)
      })
    const report = await this.#reportOf(end)
    if (end) await folder.remove()
    return report
  }

  /** @returns `undefined` if a limit has stopped the search */
  async #explore(): Promise<End | undefined> {
    const levels = this.#levels
    const { signal } = this.#stop
    await this.#confirmSteps()
    for (;;) {
      const end = await this.#end()
      // A step that the workers found last may still cause a node error or excess children, or depend on the order of a
      // collection.
      if (end) await this.#read(end.decidedIn ?? levels.count)
      assertPrepared(this.model)
      if (end) return end
      // After a machine has failed, the check ends with the next level, so a checkpoint would be useless.
      if (levels.count > 0 && !levels.hasFault) await this.#save()
      this.#partitions ||= Math.min(maxPartitions, (await this.#unlessStopped(() => this.cluster.threads())) || 1)
      const results = await this.#unlessStopped(() => this.#nextLevel()).catch((error) => {
        if (!(error instanceof Unstored)) throw error
        this.folder.warn('States could not be written', error.message)
        this.#stop.abort('store' satisfies Ended)
        return undefined
      })
      if (results?.some(({ isStale }) => isStale)) throw new StaleCheckpoint()
      if (results?.some(({ isFull }) => isFull)) this.#stop.abort('memory' satisfies Ended)
      if (!results || signal.aborted) return undefined
      this.#isConfirmed = true
      levels.add(results)
      this.#progress.tasks.clear()
    }
  }

  /** Replays the steps that the checkpoint records. @throws StaleCheckpoint if the machines behave differently */
  async #confirmSteps(): Promise<void> {
    try {
      await this.#read(this.#levels.count, this.#stop.signal)
    } catch (error) {
      throw error instanceof OtherDerivations ? new StaleCheckpoint() : error
    }
  }

  async #unlessStopped<T>(work: () => Promise<T>): Promise<T | undefined> {
    return this.#stop.signal.aborted ? undefined : Promise.race([work(), this.#stopped])
  }

  /** Has the partitions choose runs to findings that are too deep for the minimiser, unless the check is stopped. */
  async #chooseRuns(): Promise<void> {
    const far = this.#levels.findings.filter((found) => !this.#isNear(found))
    const last = Math.max(0, ...far.map(({ foundIn }) => foundIn))
    const chains = await chosenStates(far, (level, questions) =>
      this.#unlessStopped(() =>
        allEnded(this.#tasksOf(last).map((task) => this.#perform({ ...task, level, questions }, () => {}))),
      ),
    )
    for (const [property, chain] of chains) {
      const states = chain.map((level) => level.map((entries) => this.#dictionary.stateOf(entries)))
      this.#runs.set(
        property,
        pure(() => runThrough(this.search, property, states.map(isOneOf))),
      )
    }
  }

  /** Do few enough states precede a finding for the minimiser to handle it? */
  #isNear({ foundIn }: PlacedFinding): boolean {
    return this.#levels.ends[foundIn - 1] <= Minimiser.maxStates
  }

  /** Calls `Levels.end`. If that throws, the check cannot be resumed, so its folder is removed. */
  async #end(): Promise<End | undefined> {
    try {
      return this.#levels.end()
    } catch (error) {
      await this.folder.remove()
      if (error instanceof ProtocolError) assertPrepared(this.model)
      throw error
    }
  }

  #save(): Promise<void> {
    const results = this.#levels.results.map((level) => level.map(({ border, cuts, ...saved }) => saved))
    return this.folder.putCheckpoint({
      ...this.checkpoint,
      start: this.#start,
      partitions: this.#partitions,
      seconds: this.#seconds,
      results,
    })
  }

  /** Has all partitions do the next level, and reads the pages of the earlier ones meanwhile. */
  async #nextLevel(): Promise<LevelResult[]> {
    const tasks = this.#tasksOf(this.#levels.count + 1).map((task) => this.#performLevel(task))
    const [, results] = await allEnded([this.#read(this.#levels.count, this.#stop.signal), allEnded(tasks)])
    return results
  }

  /** Common part of each partition's task. @param last last level that the partitions need */
  #tasksOf(last: number): PartitionTask[] {
    const [levels, partitions] = [this.#levels, this.#partitions]
    const { identity } = this
    const { orders, incidents } = this.checkpoint
    const { decided } = levels
    return Array.from({ length: partitions }, (_, partition) => ({
      search: this.#id,
      identity,
      folder: this.folder.name,
      orders,
      incidents,
      partition,
      partitions,
      decided,
      parcels: Array.from({ length: last - 1 }, (_, before) => levels.parcels(before + 1, partition)),
    }))
  }

  async #performLevel(task: PartitionTask): Promise<LevelResult> {
    const { hasFault } = this.#levels
    const progress = (done: TaskProgress) => {
      this.#workingSince ??= now()
      if (task.parcels.length === this.#levels.count) this.#progress.tasks.set(task.partition, done)
    }
    const saved = this.#isConfirmed ? {} : { saved: this.#levels.saved(task.partition) }
    const result = await this.#perform({ ...task, expands: !hasFault, ...saved }, progress)
    progress({ distinct: result.distinct, expanded: result.distinct, generated: result.generated })
    return result
  }

  async #perform<T extends Task>(task: T, progress: (now: TaskProgress) => void): Promise<ResultOf<T>> {
    const { cluster, model, options } = this
    const { partition, partitions } = task
    const result = await cluster.perform(task, progress)
    if (result) {
      delete this.#own[partition]
      return result
    }
    const own = { ...options, memory: (options.memory ?? defaultMemory) / partitions, signal: this.#stop.signal }
    own.signal.throwIfAborted()
    this.#own[partition] ??= new PartitionWorker(model.protocol, own, cluster.store)
    return this.#own[partition].perform(task, progress)
  }

  /** Reads the pages of the dictionary up to those of a level. @param signal ends the reading between two levels */
  #read(last: number, signal?: AbortSignal): Promise<void> {
    const { places } = this.#dictionary
    this.#reading = this.#reading.then(async () => {
      while (places.length < last && !signal?.aborted) {
        const pages = await this.folder.pages(this.#levels.results[places.length].map(({ page }) => page))
        await new Slices().run(this.#dictionary.read(pages, true))
        this.#localSteps.push(this.model.localStates.computed)
      }
    })
    return this.#reading
  }

  #look(): void {
    const { options } = this
    const progress = this.#progress.measure()
    const seconds = (now() - (this.#workingSince ?? now())) / 1000
    const [limit, searched] = [options.seconds ?? Number.POSITIVE_INFINITY, this.#searched]
    if (seconds >= (searched === undefined ? limit : runChoiceDeadlineSeconds(limit, searched)))
      this.#stop.abort('seconds' satisfies Ended)
    if (searched === undefined && seconds >= endlessSeconds && progress.growing && isUnlimited(this.search, options))
      this.#stop.abort('endless' satisfies Ended)
    const { workers } = this.cluster
    options.progress?.({
      ...progress,
      ...(searched !== undefined && { stage: { doing: 'minimising' } }),
      ...(workers !== undefined && { workers }),
    })
  }

  async #reportOf(end: End | undefined): Promise<CheckReport> {
    const { options } = this
    const levels = this.#levels
    const seconds = this.#seconds
    if (!this.#isConfirmed) levels.findings.length = 0
    await this.#read(Math.max(0, ...levels.findings.map(({ level }) => level - 1)))
    const localSteps = this.#localSteps[(end?.decidedIn ?? 0) - 1] ?? this.#localSteps.at(-1)!
    await this.#addFindings()
    const { search } = this
    search.distributedResult = levels.totals(end, localSteps)
    for (const { judging } of levels.results.flat()) if (judging) learnJudging(search, judging)
    const ended = {
      search: end ? undefined : this.#stop.signal.reason,
      paths: undefined,
      growing: this.#progress.growing,
    }
    await loadTraceWriter()
    const report = await hurriedBy(
      options.signal,
      reportOf({ search, options, ended, seconds }, new Liveness(search), this.#runs, this.audits),
    )
    const states = report.vacuity.states.filter((state) => !levels.isEntered(state))
    const advised = { ...report, limits: report.limits.map(withAdvice), vacuity: { ...report.vacuity, states } }
    const cuts = [search.border.cutFacts, ...levels.results.flat().flatMap((each) => each.cuts ?? [])]
    return hasSeenAllBounds(search) ? withBounds(advised, search, options, cuts) : advised
  }

  /** Adds the findings to the local search, and builds a run for each one that has none yet. */
  async #addFindings(): Promise<void> {
    const [search, levels, { signal }] = [this.search, this.#levels, this.options]
    const near = levels.findings.filter((found) => this.#isNear(found)).map(({ property }) => property)
    const work = minimiseShallowFindings(search, near, this.#runs)
    const untilCancelled = function* () {
      while (!signal?.aborted && !work.next().done) yield
    }
    await new Slices().run(untilCancelled())
    const { decided } = levels
    search.setFindings(search.findings.filter(({ property }) => decided.includes(property)))
    for (const found of levels.findings) {
      if (search.findings.some(({ property }) => property === found.property)) continue
      const chosen = this.#runs.get(found.property)?.finding
      search.findings.push(chosen ?? (await addRun(search, found, levels, this.#dictionary, this.folder)))
    }
  }
}

/** As `Promise.all`, but waits for all work also after an error, so that no task uses a folder that is removed. */
async function allEnded<T extends readonly unknown[] | []>(work: T) {
  await Promise.allSettled(work)
  return Promise.all(work)
}

const withAdvice = (limit: LimitReport): LimitReport =>
  limit.limit === 'memory'
    ? { limit: 'memory', cut: limit.cut, advice: 'A partition is full. Raise `memory`, or `partitions` of `cluster`.' }
    : limit

/** Progress of a check on many computers: that of the completed levels, and of the tasks that are under way. */
class ClusterProgress {
  /** Progress of the current level's tasks, by partition. */
  readonly tasks = new Map<number, TaskProgress>()
  /** Value that seems to grow without end. */
  growing: Growing | undefined
  readonly #growth: GrowthDetector
  readonly #startedAt = now()
  /** Number of states restored from the checkpoint. */
  readonly #given: number

  /** @param model has all local states and mailboxes of the completed levels */
  constructor(
    readonly model: Model,
    readonly levels: Levels,
  ) {
    this.#growth = new GrowthDetector(model)
    this.#given = levels.ends.at(-1) ?? 0
  }

  /** To be called a few times a second. */
  measure(): CheckProgress {
    const { levels, model } = this
    this.#growth.measure()
    const growing = this.#growth.found
    this.growing = growing
    const sum = (name: keyof TaskProgress) => sumOf([...this.tasks.values()], (task) => task[name])
    const { counts, bytes, levelEnds } = levels.totals({ decidedIn: undefined }, 0)
    const distinct = Math.max(counts.distinct, (levels.ends.at(-1) ?? 0) + sum('distinct'))
    // New states come in bursts, at the start of each level. So the speed is the mean of the whole check.
    const statesPerSecond = Math.round(((distinct - this.#given) / (now() - this.#startedAt)) * 1000)
    const estimate = growing ? undefined : estimateOf([0, ...levelEnds], distinct, statesPerSecond)
    return {
      protocol: model.protocol.name,
      distinct,
      statesPerSecond,
      memoryBytes: bytes,
      generated: counts.generated + sum('generated'),
      depth: levels.count + 1,
      queue: sum('distinct') - sum('expanded'),
      ...(estimate && { estimate }),
      ...(growing && { growing }),
    }
  }
}
