/** `openLog`: opens the log file of a real system. */
import { readFile, stat } from 'node:fs/promises'
import { basename, resolve } from 'node:path'
import { inspect } from 'node:util'
import { readText } from '../../../../notebooks/format/encoding.js'
import { checkBytes } from '../../../common/exchange/logs/limits.js'
import type { SystemLog } from '../../../common/report/log.js'
import { GrowingEntries } from '../formats/growingEntries.js'
import { readLog } from '../formats/readLog.js'
import type { GrowingLog } from '../growing/followLog.js'
import { growingLines } from './fileLines.js'

/** Options of `openLog`. */
export interface OpenOptions {
  /** Number of the first entry to show, from 1. All entries are read. Default: 1. */
  readonly from?: number
  /** True for a live log, which a system is still writing. Only `conforms` can read a live log. Default: false. */
  readonly follow?: boolean
  /** For ShiViz: the regular expression for an event. Default: the file's first line, or else that of ShiViz. */
  readonly parser?: string
  /** For ShiViz: the regular expression between executions. Default: the line after the file's own parser. */
  readonly delimiter?: string
  /** For ShiViz: the execution to read, by its label or its number from 1. Default: the first, with a warning. */
  readonly execution?: number | string
}

/**
 * Opens the log file of a real system. The formats are JSON lines, ShiViz, ITF and OpenTelemetry (OTLP as JSON). The
 * text shows which one it is. A notebook draws the log like a trace. `conforms(protocol, log)` compares it with a
 * protocol.
 *
 * @param file path of the file. In a notebook it is relative to the notebook's folder.
 * @throws LogError with the line if the file is incomplete or has another format; EncodingError if it is neither UTF-8
 * nor UTF-16 with a byte order mark
 * @example await openLog('logs/run.jsonl')
 * @example await conforms(raft, await openLog('logs/run.jsonl', { follow: true }))
 */
export function openLog(file: string, options: OpenOptions & { readonly follow: true }): Promise<GrowingLog>
export function openLog(file: string, options?: OpenOptions & { readonly follow?: false }): Promise<SystemLog>
export function openLog(
  file: string,
  options: OpenOptions & { readonly follow: boolean },
): Promise<SystemLog | GrowingLog>
// This overload keeps code compiling that predates `follow`: it passes `OpenOptions` and expects a complete log.
export function openLog(file: string, options?: OpenOptions): Promise<SystemLog>
export async function openLog(
  file: string,
  { from = 1, follow = false, ...shiviz }: OpenOptions = {},
): Promise<SystemLog | GrowingLog> {
  if (!Number.isSafeInteger(from) || from < 1)
    throw new TypeError(`openLog: from must be the number of an entry, not ${from}.`)
  if (follow) return growingLog(file)
  const { size } = await stat(file)
  const name = basename(file)
  checkBytes(size, name)
  const log = readLog(readText(await readFile(file), name), name, shiviz)
  return from === 1 ? log : { ...log, shownFrom: from }
}

/** The log in a file that a system still writes, or has not begun to write. */
function growingLog(path: string): GrowingLog {
  const file = basename(path)
  const absolute = resolve(path)
  const log: GrowingLog & { readonly [inspect.custom]: () => string } = {
    type: 'growingLog',
    file,
    [inspect.custom]: () => `The log ${file}, which grows. conforms(protocol, log) follows it.`,
    async *news(signal) {
      let entries = new GrowingEntries(file)
      for await (const { lines, isNewFile } of growingLines(absolute, file, signal)) {
        if (isNewFile) {
          const last = entries.of([], Number.POSITIVE_INFINITY)
          if (last.length > 0) yield { entries: last, isNewFile: false }
          entries = new GrowingEntries(file)
        }
        for (let at = 0; at === 0 || at < lines.length; at += maxBatchLines)
          yield {
            entries: entries.of(lines.slice(at, at + maxBatchLines), performance.now()),
            isNewFile: isNewFile && at === 0,
          }
      }
      const rest = entries.of([], Number.POSITIVE_INFINITY)
      if (rest.length > 0) yield { entries: rest, isNewFile: false }
    },
  }
  return log
}

/** Largest number of lines that are judged together. */
const maxBatchLines = 500
