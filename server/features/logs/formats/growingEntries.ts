/** Reads the entries of a log line by line, while it is written. */

import { jsonLineIn } from '../../../common/exchange/logs/jsonLines.js'
import { LogError, parsed } from '../../../common/exchange/logs/logError.js'
import type { LogEntry } from '../../../common/report/log.js'
import { shortened } from '../../../common/util/amounts.js'
import { isObject } from '../../../common/wording/values.js'
import { type Instances, isOtlp, type OtlpDocument, otlpEntriesIn } from './otlpLog.js'

export class GrowingEntries {
  /** `undefined` until the first line has shown the format. */
  readonly #calling = new Set<string>()
  #format: 'jsonl' | 'otlp' | undefined
  readonly #spans: GrowingSpans

  /** @param file name of the log, for messages */
  constructor(readonly file: string) {
    this.#spans = new GrowingSpans(file)
  }

  /**
   * Returns the new entries, possibly preceded by earlier ones that they refer to.
   *
   * @param lines lines that were written since the last call
   * @param now the present moment, in milliseconds; infinite if nothing more is written
   * @throws LogError with the line, if it is no entry
   */
  of(lines: readonly { readonly text: string; readonly number: number }[], now: number): LogEntry[] {
    const entries = lines.flatMap(({ text, number }) => {
      if (text.trim() === '') return []
      this.#format ??= this.#formatOf(text, number)
      if (this.#format === 'jsonl') return [jsonLineIn(text, this.file, number, this.#calling)]
      this.#spans.add({ value: parsed(text, this.file, number), line: number }, now)
      return []
    })
    return this.#format === 'otlp' ? this.#spans.due(now) : entries
  }

  #formatOf(text: string, line: number): 'jsonl' | 'otlp' {
    if (!/^\s*\{/.test(text))
      throw new LogError(
        this.file,
        `line ${line}`,
        `“${shortened(text, 60)}” is no JSON object. A log that grows must have one in each line.`,
      )
    const value = parsed(text, this.file, line)
    return isObject(value) && isOtlp(value) ? 'otlp' : 'jsonl'
  }
}

/** How long an entry is buffered, in case earlier entries are written late. */
const reorderWindowMs = 10_000

/**
 * Reads an OpenTelemetry file that is still being written. Spans are written when they end, in no particular order, so
 * each entry is buffered until earlier ones are unlikely to arrive.
 */
class GrowingSpans {
  #documents: (OtlpDocument & { readonly read: number })[] = []
  readonly #instances: Instances = new Map()
  /** The entries of `#documents` that {@link due} has already returned, by their place in the file. */
  #returned = new Map<string, LogEntry>()
  /** Time of the latest entry that was returned. */
  #until = Number.NEGATIVE_INFINITY
  #isNew = false

  /** @param file name of the log, for messages */
  constructor(readonly file: string) {}

  add(document: OtlpDocument, now: number): void {
    this.#documents.push({ ...document, read: now })
    this.#isNew = true
  }

  /**
   * Returns the entries that have been buffered long enough, preceded by the earlier ones that they refer to.
   *
   * @param now the present moment, in milliseconds; infinite if nothing more is written
   * @throws LogError if an entry comes too late
   */
  due(now: number): LogEntry[] {
    const latest = this.#documents.at(-1)
    if (!latest || (!this.#isNew && this.#returned.size > 0 && now - latest.read < reorderWindowMs)) return []
    const all = otlpEntriesIn(this.#documents, this.file, this.#instances)
    const newest = all.reduce((most, { time = most }) => Math.max(most, time), Number.NEGATIVE_INFINITY)
    const isSilent = now - latest.read >= reorderWindowMs
    const end = isSilent ? Number.POSITIVE_INFINITY : newest - reorderWindowMs
    const due = all.filter(({ place, time = end }) => !this.#returned.has(place) && time <= end)
    this.#isNew = false
    const late = due.find(({ time = this.#until }) => time < this.#until)
    if (late) throw new LogError(this.file, late.place, tooLate(this.#until - (late.time ?? 0)))
    const referred = new Set(due.flatMap(({ causes }) => causes.map((cause) => all[cause])))
    const context = [...referred].flatMap(({ place }) => this.#returned.get(place) ?? [])
    const given = [...context, ...due]
    const placeOf = new Map(given.map(({ place }, index) => [place, index]))
    const entries = due.map((entry) => ({
      ...entry,
      causes: entry.causes.flatMap((cause) => placeOf.get(all[cause].place) ?? []),
    }))
    for (const entry of entries) {
      this.#returned.set(entry.place, entry)
      this.#until = Math.max(this.#until, entry.time ?? this.#until)
    }
    this.#forget(all, now)
    return [...context, ...entries]
  }

  /** Forgets documents whose entries were all returned long ago. */
  #forget(all: readonly LogEntry[], now: number): void {
    const waiting = new Set(all.flatMap(({ place }) => (this.#returned.has(place) ? [] : [lineOf(place)])))
    this.#documents = this.#documents.filter(
      ({ line, read }) => waiting.has(`${line}`) || now - read < 3 * reorderWindowMs,
    )
    const kept = new Set(this.#documents.map(({ line }) => `${line}`))
    this.#returned = new Map([...this.#returned].filter(([place]) => kept.has(lineOf(place))))
  }
}

/** Number of the line in a place such as `line 7, span 2`. */
const lineOf = (place: string): string => /\d+/.exec(place)?.[0] ?? ''

const tooLate = (milliseconds: number): string =>
  `this began ${Math.ceil(milliseconds / 1000)} s before entries that were judged already, because it was written too late. Read the log without --follow when it is complete.`
