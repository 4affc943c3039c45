/**
 * Reads JSON Lines logs. An entry in the step format of `replay` and `conforms` is read as a step. In other entries,
 * the usual keys of structured logs are recognised (`time`, `host`, `msg`, ...), and the rest are kept as fields.
 */
import type { LogEntry } from '../../report/log.js'
import type { JsonValue } from '../../util/json.js'
import { isObject } from '../../wording/values.js'
import { checkEntries, checkLevels } from './limits.js'
import { LogError, parsed } from './logError.js'
import { textAt } from './logJson.js'
import { entryOfOperation, operationEventIn } from './operations.js'
import { timeAt } from './times.js'
import { faultIn, readWords, usesWords } from './words.js'

const hostNames = ['host', 'node', 'server', 'service', 'process', 'instance', 'hostname', 'logger']
const textNames = ['msg', 'message', 'event', 'text', 'name', 'type']
const timeNames = ['time', 'timestamp', 'ts', '@timestamp', 't']

export function jsonLinesIn(lines: readonly string[], file: string): LogEntry[] {
  checkEntries(
    lines.reduce((count, content) => (content.trim() === '' ? count : count + 1), 0),
    file,
  )
  const calling = new Set<string>()
  return lines.flatMap((content, index) => {
    return content.trim() === '' ? [] : [jsonLineIn(content, file, index + 1, calling)]
  })
}

/** Parses one line into a log entry. @param calling see `operationEventIn` */
export function jsonLineIn(content: string, file: string, line: number, calling: Set<string>): LogEntry {
  const value = parsed(content, file, line)
  checkLevels(value, file, `line ${line}`)
  return entryIn(value, file, `line ${line}`, calling)
}

/** The entries of a log that is one JSON array. */
export function jsonEntriesIn(values: readonly unknown[], file: string): LogEntry[] {
  checkEntries(values.length, file)
  const calling = new Set<string>()
  return values.map((value, index) => entryIn(value, file, `entry ${index + 1}`, calling))
}

function entryIn(value: unknown, file: string, place: string, calling: Set<string>): LogEntry {
  if (!isObject(value))
    throw new LogError(file, place, 'an entry must be an object, such as { "deliver": "vote", "to": "server1" }.')
  const event = operationEventIn(value, calling)
  if (event) return { place, ...entryOfOperation(event), causes: [], ...timeAt(value, 'time') }
  return usesWords(value) ? inWords(value, file, place) : foreignEntry(value, file, place)
}

/**
 * Flattens the nested names of the Elastic Common Schema: `{ "service": { "name": "a" } }` becomes
 * `{ "service": "a" }`.
 */
function unfolded(value: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const named = ['service', 'host', 'node'].flatMap((field) => {
    const inner = value[field]
    const name = isObject(inner) ? inner.name : value[`${field}.name`]
    return typeof name === 'string' && name !== '' ? [[field, name] as const] : []
  })
  if (named.length === 0) return value
  // The service comes first, because several services may run on one host.
  const [[, host]] = named
  return { ...value, ...Object.fromEntries(named), host }
}

function inWords(value: Readonly<Record<string, unknown>>, file: string, place: string): LogEntry {
  const fault = faultIn(value)
  if (fault) throw new LogError(file, place, fault)
  const time = timeNames.map((name) => timeAt(value, name)).find(Boolean)
  return { place, ...readWords(value as { [word: string]: JsonValue }), causes: [], ...time }
}

function foreignEntry(written: Readonly<Record<string, unknown>>, file: string, place: string): LogEntry {
  const value = unfolded(written)
  const find = (names: readonly string[]) => names.find((name) => textAt(value, name) !== undefined)
  const text = find(textNames)
  // Fall back to `name`, the logger's name in pino and bunyan, unless that field already serves as the message.
  const host = find(hostNames) ?? (text === 'name' ? undefined : find(['name']))
  if (host === undefined) {
    const names = Object.keys(value).slice(0, 8).join(', ')
    throw new LogError(
      file,
      place,
      `the entry does not name its node. Use the fields of \`replay\` (deliver, timer, at, ...), or add one of ${hostNames.slice(0, 4).join(', ')}. The entry has ${names || 'no fields'}.`,
    )
  }
  const time = timeNames.find((name) => timeAt(written, name))
  const used = new Set([host, text, time])
  const fields = Object.fromEntries(Object.entries(value).filter(([name]) => !used.has(name))) as LogEntry['fields']
  const { state, context } = fields
  const seen = {
    ...(state !== undefined && { state }),
    ...(isObject(context) && { context: context as { [key: string]: JsonValue } }),
  }
  return {
    place,
    host: textAt(value, host)!,
    text: text === undefined ? JSON.stringify(fields) : textAt(value, text)!,
    fields,
    causes: [],
    seen: Object.keys(seen).length > 0 ? { [textAt(value, host)!]: seen } : {},
    ...(time && timeAt(written, time)),
  }
}
