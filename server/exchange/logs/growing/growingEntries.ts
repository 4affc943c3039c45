/** Reads the entries of a log line by line, while it is written. */
import type { LogEntry } from '../../../wire/log.js'
import { shortened } from '../../../wire/text/amounts.js'
import { jsonLineIn } from '../jsonLines.js'
import { isObject, LogError, parsed } from '../logError.js'
import { isOtlp } from '../otlpLog.js'
import { GrowingSpans } from './growingSpans.js'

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
