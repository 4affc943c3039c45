/**
 * Reads traces in ITF (Apalache ADR-015) as logs: each state after the first is an entry. Variables whose values are
 * maps keyed by names or numbers describe the nodes; the other variables describe the system as a whole.
 */

import { LogError } from '../../../common/exchange/logs/logError.js'
import { parseLogJson } from '../../../common/exchange/logs/logJson.js'
import { readWords, usesWords } from '../../../common/exchange/logs/words.js'
import type { LogEntry, SeenNode } from '../../../common/report/log.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import type { JsonValue } from '../../../common/util/json.js'
import { isObject } from '../../../common/wording/values.js'

type Values = { readonly [name: string]: JsonValue }

/** Host for the variables that belong to no node. */
const everything = 'system'

export const isItf = (value: unknown): boolean =>
  isObject(value) && Array.isArray(value.vars) && Array.isArray(value.states)

export function itfEntriesIn(value: unknown, file: string): LogEntry[] {
  const { states } = value as { states: readonly unknown[] }
  const all = states.map((state, index) => {
    if (!isObject(state))
      throw new LogError(file, `state ${index}`, 'a state must be an object with a value for each variable.')
    const { '#meta': meta, ...variables } = state
    const read = (of: unknown) => plain(of, file, `state ${index}`)
    const values = Object.fromEntries(Object.entries(variables).map(([name, each]) => [name, read(each)]))
    return { entry: isObject(meta) ? wordsIn(meta.entry) : undefined, text: textOf(values), nodes: nodesIn(values) }
  })
  const start = Object.entries(all[0]?.nodes ?? {}).map(([host, seen]) => startOf(host, seen))
  const steps = all.slice(1).map(({ entry, text, nodes }, index): LogEntry => {
    const place = `state ${index + 1}`
    const before = all[index].nodes
    const changed = Object.keys(nodes).filter((host) => JSON.stringify(nodes[host]) !== JSON.stringify(before[host]))
    const seen = Object.fromEntries(changed.map((host) => [host, nodes[host]]))
    if (isObject(entry) && usesWords(entry)) {
      const read = readWords(entry as Values)
      return { place, ...read, text: text ?? read.text, seen: { ...seen, ...read.seen }, causes: [] }
    }
    // Ignore the pseudo-host `system` when finding the acting node: a node's step often changes global variables, too.
    const acting = changed.length > 1 ? changed.filter((host) => host !== everything) : changed
    const host = acting.length === 1 ? acting[0] : ''
    return {
      place,
      host,
      text: text ?? changesText(changed),
      fields: {},
      causes: [],
      seen,
    }
  })
  return [...start, ...steps]
}

const changesText = (hosts: readonly string[]): string =>
  hosts.length === 0 ? 'nothing changes' : `${hosts.join(', ')} ${hosts.length === 1 ? 'changes' : 'change'}`

function startOf(host: string, seen: SeenNode): LogEntry {
  const step = { seen: host, ...seen }
  return { place: 'state 0', host, text: `${host} is seen`, fields: {}, causes: [], seen: { [host]: seen }, step }
}

/**
 * Groups the values of a state by node. A variable that is a map keyed by names has a value for each node; the other
 * variables belong to the system as a whole.
 */
function nodesIn(values: Values): { readonly [host: string]: SeenNode } {
  const own = Object.entries(values).filter(([, value]) => isNode(value))
  if (own.length > 0)
    return Object.fromEntries(
      own.map(([id, value]) => {
        const { up, state, context } = value as { up: boolean; state: JsonValue; context: SeenNode['context'] }
        return [id, up ? { state, context } : {}]
      }),
    )
  const contexts = new Map<string, { [name: string]: JsonValue }>()
  const setValue = (host: string, name: string, value: JsonValue) => {
    getOrMake(contexts, host, () => ({}))[name] = value
  }
  const rest: [string, JsonValue][] = []
  for (const [name, value] of Object.entries(values)) {
    const entries = functionIn(value)
    if (!entries) rest.push([name, value])
    for (const [host, inner] of entries ?? []) setValue(host, name, inner)
  }
  const hosts = [...contexts.keys()].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  // Variables that name the action, such as `action_taken`, are not part of the system's state.
  const whole = hosts.length > 0 ? rest.filter(([name]) => !wordNames.includes(name)) : rest
  for (const [name, value] of whole) setValue(everything, name, value)
  return Object.fromEntries(
    [...new Set([...hosts, ...contexts.keys()])].map((host) => [host, { context: contexts.get(host) ?? {} }]),
  )
}

/** True if a value has the shape of a node in our own ITF export. */
const isNode = (value: JsonValue): boolean =>
  isObject(value) && typeof value.up === 'boolean' && 'state' in value && 'context' in value

/** Entries of a map (a TLA+ function) whose keys could be nodes, being strings or numbers; otherwise `undefined`. */
function functionIn(value: JsonValue): (readonly [string, JsonValue])[] | undefined {
  if (!isObject(value) || !Array.isArray(value.$map) || value.$map.length === 0) return undefined
  const pairs = value.$map as readonly (readonly [JsonValue, JsonValue])[]
  const isName = (key: JsonValue) => typeof key === 'string' || typeof key === 'number'
  return pairs.every(([key]) => isName(key)) ? pairs.map(([key, inner]) => [String(key), inner]) : undefined
}

/** Parses the `replay` step in a state's metadata; `undefined` if there is none. */
function wordsIn(text: unknown): unknown {
  // If it is not JSON, another program wrote this metadata.
  return typeof text === 'string' ? unlessThrown(() => parseLogJson(text)) : undefined
}

/** Name of the action that led to a state; `undefined` if no variable records it. */
function textOf(values: Values): string | undefined {
  const found = wordNames.map((name) => values[name]).find((value) => value !== undefined)
  return typeof found === 'string' ? found : undefined
}

/** Names of the variable that records the action, in our export, in Apalache and in Quint. */
const wordNames = ['action', 'action_taken', 'mbt::actionTaken']

/** Converts a value of ITF to a plain value. */
function plain(value: unknown, file: string, place: string): JsonValue {
  if (value === null || typeof value !== 'object') return value as JsonValue
  const read = (inner: unknown) => plain(inner, file, place)
  if (Array.isArray(value)) return value.map(read)
  const fields = value as Readonly<Record<string, unknown>>
  const tag = Object.keys(fields).find((key) => key.startsWith('#'))
  if (tag === undefined)
    return Object.fromEntries(Object.entries(fields).map(([key, inner]) => [key.replace(/^_#/, '#'), read(inner)]))
  const inner = fields[tag]
  if (tag === '#bigint') {
    if (typeof inner !== 'string' || !/^-?\d+$/.test(inner))
      throw new LogError(file, place, `${inner} is not a whole number.`)
    const number = Number(inner)
    return Number.isSafeInteger(number) ? number : { $bigint: inner }
  }
  if (tag === '#unserializable') return unserializable(String(inner))
  if (!Array.isArray(inner)) throw new LogError(file, place, `${tag} needs a list.`)
  if (tag === '#tup') return inner.map(read)
  if (tag === '#set') return { $set: inner.map(read) }
  if (tag === '#map') return { $map: inner.map(read) }
  throw new LogError(file, place, `"${tag}" is not a value of ITF (ADR-015).`)
}

/** Parses the text of an ITF `#unserializable` value, from our export or another program. */
function unserializable(text: string): JsonValue {
  if (text === 'null') return null
  if (text === 'undefined') return { $undefined: true }
  const number = Number(text)
  return text.trim() !== '' && Number.isFinite(number) ? number : text
}
