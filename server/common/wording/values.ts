/** Plain values in one line, in the notation of all reports: `{term: 1}`, `Set{a, b}`, `12n`. */
import type { Change, NodeState, TraceStep, WatcherState } from '../report/trace/trace.js'
import { opaqueName, shownInstance } from '../util/instances.js'
import type { JsonValue } from '../util/json.js'
import { withShortIds } from './ids.js'
import { shortStatement } from './statements.js'
import { isTime, timeText } from './times.js'

/**
 * Strings that would look like another value without quotes. `NaN`, `Infinity` and placeholders such as `[function]`
 * are left out, because traces store those values as strings.
 */
const ambiguous =
  /^(?:-?\d+(?:n|(?:\.\d+)?(?:e[+-]?\d+)?)|true|false|null|undefined|)$|^(?:["{\s]|\[(?!(?:function|circular|object|[A-Z_$][\w$]*)\]$)|(?:Set|Map)\{)|\s$/

/** Formats a plain value, or its JSON, in one line. Most strings are names, so only ambiguous ones get quotes: `"1"`. */
export function valueText(value: unknown): string {
  if (typeof value === 'string') return withShortIds(ambiguous.test(value) ? JSON.stringify(value) : value)
  const special = specialText(value, valueText)
  if (special !== undefined) return special
  if (Array.isArray(value)) return `[${Array.from(value, itemText).join(', ')}]`
  if (value instanceof Set) return `Set{${[...value].map(itemText).join(', ')}}`
  if (value instanceof Map) return `Map{${[...value].map(mapEntry).join(', ')}}`
  if (typeof value === 'bigint') return `${value}n`
  if (isTime(value)) return timeText(value)
  if (!isObject(value)) return String(value)
  if (value.$undefined === true) return 'undefined'
  if (typeof value.$edn === 'string') return value.$edn
  if (typeof value.$bigint === 'string') return `${value.$bigint}n`
  if (Array.isArray(value.$set)) return `Set{${value.$set.map(itemText).join(', ')}}`
  if (Array.isArray(value.$map)) return `Map{${value.$map.map(mapEntry).join(', ')}}`
  return `{${fields(value, ': ')}}`
}

/** Of an error with a code, or its JSON, only the message and the code. `undefined` for other values. */
export function codedErrorText(value: unknown): string | undefined {
  const { message, code, $class } = Object(value)
  const isError = value instanceof Error || /Error$/.test($class)
  return isError && message && code ? `${message} (${valueText(code)})` : undefined
}

/** Has a string spaces or punctuation that would hide where it ends? A placeholder such as `[function]` has not. */
const isPhrase = (text: string): boolean => /[\s,()[\]{}]/.test(text) && !/^\[[\w$]+\]$/.test(text)

/** Formats a value that stands among others, as an item, a field or an argument. Only plain words go without quotes. */
export const itemText = (item: unknown): string =>
  typeof item === 'string' && isPhrase(item) ? withShortIds(JSON.stringify(item)) : valueText(item)

/** Formats the path of a change as code: `context.running.map 0[1]` is `running["map 0"][1]`. */
export function pathText(path: string): string {
  const [key, ...members] = withShortIds(path.replace(/^context\./, '')).split(/(?=\.(?![^[]*\])|\[)/)
  return key + members.map(memberText).join('')
}

/** Formats the last part of a path, such as `.term` or `[2]`, as code. */
export function memberText(member: string): string {
  if (member.startsWith('[') || /^\.[\p{L}_$][\p{L}\d_$]*$/u.test(member)) return member
  return /^\.\d+$/.test(member) ? `[${member.slice(1)}]` : `[${JSON.stringify(member.slice(1))}]`
}

/** Formats an event in one line: `requestVote(term 1, lastIndex 0)`. */
export const eventText = (event: unknown): string => callText(event) ?? fullEventText(event)

/** As {@link eventText}, but always with every field, so that it tells any two events apart. */
export function fullEventText(event: unknown): string {
  if (!isObject(event) || typeof event.type !== 'string') return valueText(event)
  const { type, ...payload } = event
  const text = fields(payload, ' ')
  return text ? `${type}(${text})` : type
}

/** Is it the bookkeeping of a store? In a reply, it wraps the `body`. */
const isInternal = (value: unknown): value is { readonly body?: unknown } => isObject(value) && '$internal' in value

/** The arguments of a call that the user's code has given. */
export const shownArgs = <T>(args: readonly T[]): T[] => args.filter((each) => !isInternal(each))

/** What the user's code gets of a reply. */
export const shownResult = (value: unknown): unknown => (isInternal(value) ? value.body : value)

export const argumentText = (value: unknown): string =>
  (typeof value === 'string' && shortStatement(value)) || itemText(value)

/** Text of a call of a service, of its reply, or of the end of a handler: `save(2)`, `get → 1`, `returned(1)`. */
function callText(event: unknown): string | undefined {
  if (!isObject(event) || typeof event.type !== 'string') return undefined
  const { type, ...payload } = event
  const { args = [], $call, ...others } = payload
  if (Array.isArray(args) && ($call !== undefined || args.length > 0) && Object.keys(others).length === 0)
    return `${type}(${shownArgs(args).map(argumentText).join(', ')})`
  const [isEnd, method] = /^(?:(.*)\.)?(?:returned|threw)$/.exec(type) ?? []
  const keys = Object.keys(payload).filter((key) => key !== 'value' && key !== 'error')
  if (!isEnd || String(keys) !== (method ? '$answers' : 'event')) return undefined
  const result = valueText(payload.error ?? shownResult(payload.value))
  if (result === 'undefined') return method ? `${method} → done` : type
  return method ? `${method} → ${result}` : `${type}(${result})`
}

/**
 * Formats a value, or its JSON, in one line as it would be written in a program: `{ term: 1, from: "server1" }`.
 *
 * @param nameOf returns the text of an object that is not written out, such as a node; `undefined` for other objects.
 * `depth` is the number of objects around it
 * @param stringText formats a string. Default: in quotes
 */
export function codeText(
  value: unknown,
  nameOf: (value: object, depth: number) => string | undefined = () => undefined,
  stringText: (text: string) => string = JSON.stringify,
  depth = 0,
): string {
  const text = (part: unknown) => codeText(part, nameOf, stringText, depth + 1)
  const all = (parts: Iterable<unknown>) => Array.from(parts, text).join(', ')
  const pairs = (entries: Iterable<unknown>) =>
    Array.from(entries as Iterable<readonly unknown[]>, (entry) => entry.map(text).join(' => ')).join(', ')
  if (typeof value === 'string') return stringText(value)
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value === 'function') return value.name ? `function ${value.name}` : 'a function'
  if (isTime(value)) return timeText(value)
  if (typeof value !== 'object' || value === null) return String(value)
  const name = nameOf(value, depth)
  if (name !== undefined) return name
  const special = specialText(value, text)
  if (special !== undefined) return special
  if (Array.isArray(value)) return `[${all(value)}]`
  if (value instanceof Set) return `Set {${all(value)}}`
  if (value instanceof Map) return `Map {${pairs(value)}}`
  const { $undefined, $bigint, $set, $map } = value as { readonly [key: string]: unknown }
  if ($undefined === true) return 'undefined'
  if (typeof $bigint === 'string') return `${$bigint}n`
  if (Array.isArray($set)) return `Set {${all($set)}}`
  if (Array.isArray($map)) return `Map {${pairs($map)}}`
  const entries = Object.entries(value)
  return entries.length > 0 ? `{ ${entries.map(([key, part]) => `${key}: ${text(part)}`).join(', ')} }` : '{}'
}

/**
 * Text of an opaque constant, an instance or an actor, or of its JSON: `[ApiClient]`, `Error("boom", code: 5)`,
 * `actor job/step`. `undefined` for other values.
 */
function specialText(value: unknown, text: (part: unknown) => string): string | undefined {
  const opaque = opaqueName(value)
  if (opaque !== undefined) return `[${opaque}]`
  if (!isObject(value)) return undefined
  const instance = shownInstance(value)
  if (instance) return instanceText(instance.name, instance.fields, text)
  if (typeof value.$opaque === 'string') return `[${value.$opaque}]`
  if (typeof value.$actor === 'string') return `actor ${withShortIds(value.$actor)}`
  if (typeof value.$class !== 'string') return undefined
  const { $class, ...fields } = value
  return instanceText($class, fields, text)
}

/** A first field that is called `message` or `value` is shown without its name. */
function instanceText(name: string, fields: object, text: (part: unknown) => string): string {
  const parts = Object.entries(fields).flatMap(([key, part], index) => {
    if (key === '$internal' || (key === 'name' && part === name)) return []
    if (index > 0 || !/^(message|_*value)$/.test(key)) return `${key}: ${text(part)}`
    const shown = name === 'Date' && typeof part === 'number' && !isTime(part) ? new Date(part).toJSON() : part
    return typeof shown === 'string' ? JSON.stringify(shown) : text(shown)
  })
  return `${name}(${parts.join(', ')})`
}

/** Formats XState's state value: `leader`, `up.leader`, `left.on | right.off`. Empty for a machine without states. */
export const stateText = (value: unknown): string => statePaths(value).join(' | ')

/** Paths to the innermost states in a state value of XState. */
export function statePaths(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [String(value)]
  return Object.entries(value).flatMap(([key, inner]) => {
    const below = statePaths(inner)
    return below.length > 0 ? below.map((path) => `${key}.${path}`) : [key]
  })
}

/**
 * Describes the change from one state value to another: `role.follower → role.leader`. Regions without a change are
 * left out.
 */
export function placeChangeText(before: unknown, after: unknown): string {
  const [was, is] = [statePaths(before), statePaths(after)]
  const [left, entered] = [was.filter((path) => !is.includes(path)), is.filter((path) => !was.includes(path))]
  const [from, to] = left.length > 0 && entered.length > 0 ? [left, entered] : [was, is]
  return from.length > 0 ? `${from.join(' | ')} → ${to.join(' | ')}` : to.join(' | ')
}

/** Returns the state of a node, `down` or `absent`. */
export const nodeText = (node: NodeState): string =>
  node.up ? stateText(node.value) || 'up' : node.absent ? 'absent' : 'down'

/** True for a running node whose machine has no states, so that only its context changes. */
export const isStateless = ({ up, value }: NodeState): boolean => up && stateText(value) === ''

/**
 * Describes the changes of a node in one line: `follower → candidate, term 0 → 1`. If the node goes down, its changes
 * of state and timers are left out.
 *
 * @param textOf formats a value. Default: {@link valueText}
 */
export function changesText(changes: readonly Change[], textOf: (value: JsonValue) => string = valueText): string {
  const down = changes.some(({ path, after }) => path === 'up' && after === false)
  const relevant = down ? changes.filter(({ path }) => !/^(value$|timers$|error$|actor )/.test(path)) : changes
  return relevant.map((change) => changeText(change, textOf)).join(', ')
}

/**
 * Describes the changes of each node: `server1: follower → candidate`. Omits nodes without visible changes, such as
 * those whose timers merely counted down.
 */
export const nodeChangesTexts = (changes: TraceStep['changes'], textOf?: (value: JsonValue) => string): string[] =>
  Object.entries(changes).flatMap(([node, changed]) => {
    const text = changesText(changed, textOf)
    return text ? [`${node}: ${text}`] : []
  })

/** Describes how a step changed the machine that judges the property: `monitor: free → taken`. */
export const watcherChangesText = ({ watcher, watcherChanges }: TraceStep): string =>
  watcher && watcherChanges ? `${watcher.role}: ${changesText(watcherChanges)}` : ''

/** Describes the state of the machine that judges the property: `taken {holder: client1}`. */
export function watcherText({ value, context }: WatcherState): string {
  const hasContext = isObject(context) && Object.keys(context).length > 0
  return [stateText(value), hasContext && valueText(context)].filter(Boolean).join(' ')
}

/** Describes how the items of a list or Set have changed: `worker1 removed, bob added`. Empty for other changes. */
export function movedText({ taken = [], put = [] }: Change, textOf: (value: JsonValue) => string): string {
  const [lost, gained] = [taken, put].map((items) => items.map((item) => textOf(item)).join(', '))
  const isReordered = lost && JSON.stringify(taken) === JSON.stringify(put)
  return isReordered
    ? `${lost} moved`
    : [lost && `${lost} removed`, gained && `${gained} added`].filter(Boolean).join(', ')
}

/**
 * Describes one change. The prefix `context.` is left out, because readers think of the context as the state of the
 * node.
 */
function changeText(change: Change, textOf: (value: JsonValue) => string): string {
  const path = withShortIds(change.path)
  const [before, after] = [change.before, change.after].map((value) => shownValue(path, value))
  if (path === 'up') return after === true ? 'up' : 'down'
  if (path === 'value' && after !== undefined) {
    return before === undefined ? stateText(after) : placeChangeText(before, after)
  }
  if (path === 'error' && after !== undefined) return `fails with ${textOf(after)}`
  const [, child, inner] = /^actor (.*?)(?:: ((?:value|context|kind).*))?$/s.exec(path) ?? []
  if (inner) return `${child}: ${changeText({ ...change, path: inner }, textOf)}`
  if (child) return `${child} ${after === undefined ? 'ends' : 'starts'}`
  const name = pathText(path)
  const moved = movedText(change, textOf)
  if (moved) return `${name}: ${moved}`
  if (before === undefined) return after === undefined ? name : `${name} is now ${textOf(after)}`
  return after === undefined
    ? `${name} is gone (was ${textOf(before)})`
    : `${name} ${textOf(before)} → ${textOf(after)}`
}

/** The value before or after a change. A timer that is named after its delay needs no quotes. */
export const shownValue = (path: string, value: JsonValue | undefined): JsonValue | undefined =>
  path === 'timers' && value === String(Number(value)) ? Number(value) : value

function fields(value: { readonly [key: string]: unknown }, separator: string): string {
  return Object.entries(value)
    .map(([key, inner]) => `${withShortIds(key)}${separator}${itemText(inner)}`)
    .join(', ')
}

const mapEntry = (entry: unknown): string =>
  Array.isArray(entry) && entry.length === 2 ? `${itemText(entry[0])}: ${itemText(entry[1])}` : valueText(entry)

export const isObject = (value: unknown): value is { readonly [key: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

// Text of operations on one line.

/** Text of an operation: `write(1)`, `put(x, 1)`, `read()`; of a transaction `[get(x), put(y, 1)]`. */
export function operationText(operation: unknown): string {
  if (Array.isArray(operation)) return `[${operation.map(operationText).join(', ')}]`
  if (typeof operation !== 'object' || operation === null || !('type' in operation)) return valueText(operation)
  const { type, ...rest } = operation
  const args = Object.values(rest).map(valueText)
  while (args.at(-1) === 'undefined') args.pop()
  return `${String(type)}(${args.join(', ')})`
}

/** Text of the result of an operation. The writes of a transaction return nothing: `[1, ok]`. */
export function resultText(operation: unknown, result: unknown): string {
  if (!Array.isArray(operation) || !Array.isArray(result)) return valueText(result)
  // A read of a missing key really returns `undefined`.
  const isRead = (index: number) => /^(get|read)$/.test(operation[index]?.type)
  return `[${result.map((part, index) => (part === undefined && !isRead(index) ? 'ok' : valueText(part))).join(', ')}]`
}
