/** Reads logs of real systems in all known formats. */

import { jsonEntriesIn, jsonLinesIn } from '../../../common/exchange/logs/jsonLines.js'
import { checkBytes, checkLevels, memoryPerByteOfStates } from '../../../common/exchange/logs/limits.js'
import { LogError, parsed } from '../../../common/exchange/logs/logError.js'
import { parseLogJson } from '../../../common/exchange/logs/logJson.js'
import type { LogEntry, LogFormat, SystemLog } from '../../../common/report/log.js'
import { shortened } from '../../../common/util/amounts.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isItf, itfEntriesIn } from './itfLog.js'
import { isOtlp, otlpEntriesIn } from './otlpLog.js'
import { isShiviz, type ShivizOptions, shivizLogIn } from './shivizLog.js'

/**
 * Reads a log. The text shows its format: JSON lines, ShiViz, ITF, or the JSON of OTLP.
 *
 * @param file name of the log, for messages
 * @throws LogError with the line, if the log is cut off or has another format
 */
export function readLog(text: string, file: string, options: ShivizOptions = {}): SystemLog {
  const content = text.replace(/\r\n?/g, '\n')
  if (content.trim() === '') throw new LogError(file, '', 'the file is empty.')
  const { format, entries, missing = {}, warnings = [] } = ofText(content, file, options)
  if (entries.length === 0) throw new LogError(file, '', 'the log has no entries.')
  return {
    type: 'log',
    version: 1,
    file,
    format,
    entries,
    ...(Object.keys(missing).length > 0 && { missing }),
    ...(warnings.length > 0 && { warnings }),
  }
}

interface Found {
  readonly format: LogFormat
  readonly entries: LogEntry[]
  readonly missing?: SystemLog['missing']
  readonly warnings?: readonly string[]
}

function ofText(text: string, file: string, options: ShivizOptions): Found {
  // An event for ShiViz may begin with a bracket, too: `[12:00] started`.
  const beginsWithObject = /^\s*(?:\[\s*)?\{/.test(text)
  if (options.parser || options.delimiter || (!beginsWithObject && isShiviz(text)))
    return { format: 'shiviz', ...shivizLogIn(text, file, options) }
  if (options.execution !== undefined)
    throw new LogError(file, '', 'the option execution needs a ShiViz log. If this is one, add the option delimiter.')
  if (/^\s*(?:\{|\[(?![A-Z]))/.test(text)) return ofJson(text, file)
  const [first] = text.trimStart().split('\n')
  throw new LogError(
    file,
    'line 1',
    `unknown format: the file begins with “${shortened(first, 60)}”. Use JSON lines, ShiViz, ITF or OTLP as JSON. A ShiViz log may need the options parser and delimiter.`,
  )
}

function ofJson(text: string, file: string): Found {
  const lines = text.split('\n')
  const first = lines.findIndex((line) => line.trim() !== '')
  const begins: unknown = unlessThrown(() => parseLogJson(lines[first]))
  // If the first line is not complete JSON, parse the whole text as one document.
  if (begins === undefined) {
    const whole = parsed(text, file)
    checkLevels(whole, file, '')
    if (isItf(whole)) return ofStates(whole, text.length, file)
    if (isOtlp(whole)) return { format: 'otlp', entries: otlpEntriesIn([{ value: whole, line: first + 1 }], file) }
    if (Array.isArray(whole)) return { format: 'jsonl', entries: jsonEntriesIn(whole, file) }
    throw new LogError(
      file,
      'line 1',
      'this document is neither ITF (vars and states) nor OTLP (resourceSpans or resourceLogs).',
    )
  }
  checkLevels(begins, file, `line ${first + 1}`)
  if (isItf(begins)) return ofStates(begins, text.length, file)
  if (Array.isArray(begins)) return { format: 'jsonl', entries: jsonEntriesIn(parsed(text, file) as unknown[], file) }
  if (!isOtlp(begins)) return { format: 'jsonl', entries: jsonLinesIn(lines, file) }
  const documents = lines.flatMap((line, index) => {
    if (line.trim() === '') return []
    const value = index === first ? begins : parsed(line, file, index + 1)
    checkLevels(value, file, `line ${index + 1}`)
    return [{ value, line: index + 1 }]
  })
  return { format: 'otlp', entries: otlpEntriesIn(documents, file) }
}

function ofStates(itf: unknown, size: number, file: string): Found {
  checkBytes(size, file, memoryPerByteOfStates)
  return { format: 'itf', entries: itfEntriesIn(itf, file) }
}
