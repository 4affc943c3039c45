/** `conforms` for a log that is still being written: keeps reading until it finds a violation or is stopped. */

import type { Protocol } from '../../../../protocols/model/index.js'
import { refuseHandlers } from '../../../../protocols/model/roles/asyncRoles.js'
import type { LogEntry } from '../../../common/report/log.js'
import type { LogProgress } from '../../../common/report/progress.js'
import type { CheckReport, PropertyReport, Verdict } from '../../../common/report/report.js'
import { listed, plural } from '../../../common/util/amounts.js'
import { now } from '../../../engine/confinement/index.js'
import { refuseFaults } from '../../../engine/following/index.js'
import { propertiesOf, withImpliedProperty } from '../../../engine/properties/index.js'
import { Model, refuseConnections, withIds, withMidStep } from '../../../engine/semantics/index.js'
import { explains } from '../../../tools/replay/claims.js'
import { contentOfLog, type LoggedStep, type LogReading } from '../../../tools/replay/logSteps.js'
import { reportOf } from '../../../tools/replay/report.js'
import { allEntries } from '../../../tools/replay/runVerdict.js'
import { GrowingOperations } from './growingOperations.js'
import { type GrowingOptions, GrowingRun, maxKept } from './growingRun.js'

/** A batch of entries appended since the last read. */
export interface LogNews {
  /**
   * The new entries, possibly preceded by earlier ones that they refer to. An idle log yields an empty batch
   * periodically.
   */
  readonly entries: readonly LogEntry[]
  /** Does the first entry begin a new file, because the old one was emptied, renamed or deleted? */
  readonly isNewFile: boolean
}

/** The result of `openLog` with the option `follow`. Only `conforms` can read it. */
export interface GrowingLog {
  readonly type: 'growingLog'
  /** Name of the file. */
  readonly file: string
  /** Reads the file, and goes on until the signal aborts. */
  news(signal: AbortSignal): AsyncIterable<LogNews>
}

export interface GrowingTask {
  readonly protocol: Protocol
  readonly log: GrowingLog
  readonly reading: LogReading
  readonly how: GrowingOptions
  readonly expect: { readonly [name: string]: Verdict | undefined }
  /** Ends the reading. The report then says how far the log was followed. */
  readonly signal: AbortSignal
  readonly progress: (progress: LogProgress) => void
}

/** How long an unmatched entry waits for entries that happened before it but are written late. */
const reorderWindowMs = 1000
/** Shortest time between two progress reports, in milliseconds. */
const progressIntervalMs = 250

export async function followLog(task: GrowingTask): Promise<CheckReport> {
  const { log, signal } = task
  refuseConnections(task.protocol, 'following a log')
  refuseHandlers(task.protocol, 'Following a growing log')
  let run = new FollowedRun(task)
  /** Entries of the newest file, as long as they may belong to a new run of the system. */
  let fresh: LogNews[] | undefined
  for await (const news of log.news(signal)) {
    if (news.isNewFile) fresh = []
    if (news.entries.length > 0) fresh?.push(news)
    if (await run.take(news)) {
      if (fresh && fresh.length > maxFresh) fresh = undefined
      continue
    }
    if (!fresh) break
    run = new FollowedRun(task, run.restarts + 1)
    if (!(await run.takeAll(fresh))) break
    fresh = undefined
  }
  if (fresh && run.isStuck) {
    run = new FollowedRun(task, run.restarts + 1)
    await run.takeAll(fresh)
  }
  return run.report()
}

/** After this many batches of entries, a new file is taken to continue the previous run rather than start a new one. */
const maxFresh = 100

/**
 * The protocol as used for a live log. Its consistency models are removed, because they would make the model remember
 * every operation; they are checked on the logged operations instead. Mid-step crashes are turned off, because a live
 * log describes whole steps.
 */
function followedProtocol(protocol: Protocol): Protocol {
  const whole = withMidStep(protocol, { nodes: [] })
  const properties = propertiesOf(withImpliedProperty(protocol)).filter(([, { ofOperations }]) => !ofOperations)
  return { ...whole, properties: Object.fromEntries(properties) as unknown as Protocol['properties'] }
}

/** One run of the system, as far as its log goes. */
class FollowedRun {
  readonly #run: GrowingRun
  readonly #operations: GrowingOperations
  readonly #violations: { [name: string]: PropertyReport } = {}
  readonly #started = now()
  /** When the currently unmatched entry started waiting. */
  #stuckSince: number | undefined
  /** Entries that {@link take} has already processed. */
  readonly #known = new WeakSet<LogEntry>()
  #last: LogEntry | undefined
  #entries = 0
  #reportedAt = 0

  /** @param restarts how often the system was started again before this run */
  constructor(
    readonly task: GrowingTask,
    readonly restarts = 0,
  ) {
    const { protocol, log, how } = task
    this.#run = new GrowingRun(
      new Model(withIds(followedProtocol(protocol), 'reused')),
      { name: explains, file: log.file },
      how,
    )
    this.#operations = new GrowingOperations(protocol, how.reorders, log.file)
  }

  /** True if some entry cannot be matched in any order of the entries read so far. */
  get isStuck(): boolean {
    return this.#run.stuck !== undefined
  }

  async takeAll(all: readonly LogNews[]): Promise<boolean> {
    for (const news of all) if (!(await this.take(news))) return false
    return true
  }

  /** Processes a batch of entries. @returns false if the log shows a violation */
  async take({ entries }: LogNews): Promise<boolean> {
    const { log, reading, signal } = this.task
    const { steps, events } = contentOfLog({ file: log.file, entries }, this.#run.model, reading, (entry) =>
      this.#known.has(entry),
    )
    refuseFaults(steps, this.#run.model, log.file)
    for (const entry of entries) {
      if (!this.#known.has(entry)) this.#entries++
      this.#known.add(entry)
    }
    this.#last = entries.at(-1) ?? this.#last
    this.#operations.take(events, now())
    try {
      // What was read before an interrupt is still judged.
      await this.#follow(steps, signal.aborted ? undefined : signal)
    } catch (error) {
      if (!signal.aborted || error !== signal.reason) throw error
    }
    this.#reportProgress()
    this.#stuckSince = this.#run.stuck && (this.#stuckSince ?? now())
    return !this.#isRefused() && this.#areExpected()
  }

  async #follow(steps: readonly LoggedStep[], signal: AbortSignal | undefined, isLast = false): Promise<void> {
    if (steps.length === 0 && !this.#run.stuck && !isLast) return
    await this.#run.take(steps, signal)
    if (this.#run.count === 0) return
    Object.assign(this.#violations, await this.#run.violations((name) => name in this.#violations, isLast))
  }

  async report(): Promise<CheckReport> {
    const { protocol, log, expect } = this.task
    this.#operations.end()
    // Finish any matching that an interrupt has cut short.
    await this.#follow([], undefined, true)
    const { count, stuck, states } = this.#run
    const text = `The log is a behaviour of the model so far: ${allEntries(count, log.file)} can happen${count > 1 ? ' one after the other' : ''}.${beganAnew(this.restarts)}${this.#unjudged()}`
    const verdict = stuck ? await this.#run.refusal() : { verdict: 'holds' as const, text }
    const saysSteps = count > 0 || stuck !== undefined
    const isSilent = !saysSteps && this.#operations.count === 0
    const silent = { verdict: 'unknown' as const, text: this.#silence() }
    const properties: Record<string, PropertyReport> = {
      ...((saysSteps || isSilent) && {
        [explains]: {
          kind: 'run',
          ...(isSilent ? silent : verdict),
          asExpected: !isSilent && verdict.verdict === 'holds',
        },
      }),
      ...this.#violations,
      ...this.#operations.kept,
      ...this.#operations.broken,
    }
    return reportOf({ protocol, expect, name: explains, properties, states, depth: count + 1, started: this.#started })
  }

  /** True if an entry is still unmatched, and there is no point in waiting longer for late entries. */
  #isRefused(): boolean {
    const { how } = this.task
    if (this.#stuckSince === undefined) return false
    return !how.reorders || this.#run.waiting >= maxKept || now() - this.#stuckSince >= reorderWindowMs
  }

  #areExpected(): boolean {
    const { expect } = this.task
    const found = Object.entries({ ...this.#violations, ...this.#operations.broken })
    return found.every(([name, { verdict }]) => expect[name] === verdict)
  }

  #reportProgress(): void {
    const { protocol, log, progress } = this.task
    if (now() - this.#reportedAt < progressIntervalMs) return
    this.#reportedAt = now()
    const place = this.#last && { place: this.#last.place }
    progress({ protocol: protocol.name, file: log.file, entries: this.#entries, ...place })
  }

  /** Names the consistency models that need operations, if the log has none. */
  #unjudged(): string {
    const { protocol } = this.task
    const promises = propertiesOf(protocol).flatMap(([name, { ofOperations }]) => (ofOperations ? [`“${name}”`] : []))
    if (promises.length === 0 || this.#operations.count > 0) return ''
    return ` Not judged: ${listed(promises)}, because the log has no operations of clients.`
  }

  #silence(): string {
    const { file } = this.task.log
    if (this.#entries === 0) return `${file} has no entries so far.`
    return `None of the ${plural(this.#entries, 'entry')} of ${file} so far is a step of the protocol.`
  }
}

const beganAnew = (count: number): string =>
  count === 0 ? '' : ` The log began anew ${count === 1 ? 'once' : plural(count, 'time')}.`
