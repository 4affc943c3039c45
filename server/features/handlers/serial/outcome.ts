/** What a state says of the runs that have ended, and of what the services hold. */

import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { type NodeView, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import type { HandlerRecord, RunEnd, ServiceRecord } from '../../../../protocols/model/roles/serialRuns.js'
import { ignoringOrders, partsOf } from '../../../engine/confinement/index.js'
import { type GeneratedIds, leavesWith, type Sequence } from './generated.js'
import { compound, constant, entriesOf, type Term, termOf } from './terms.js'

export type State = Readonly<Record<string, readonly NodeView<AnyStateMachine>[]>>

export interface Run {
  readonly node: string
  readonly end: RunEnd
  /** Its role and its event, which is all that its function is given besides the name of its node. */
  readonly request: string
  /** Has it thrown, or answered with an error status? */
  readonly hasFailed: boolean
  /** See {@link formOf}. */
  readonly form: readonly string[]
  /** How many runs of its node had ended before it did. */
  readonly rank: number
  /** Its node, its event and its result. All failures are alike. */
  readonly term: Term
}

/** Had the one ended when the other began? */
export const precedes = (one: Run, other: Run): boolean => one.node === other.node && one.rank < (other.end.$after ?? 0)

/** A table, or another part of what a service holds. */
export interface StoredValue {
  /** The node, and then the keys. */
  readonly path: readonly string[]
  readonly value: unknown
  readonly isTable: boolean
  /** Only for the keys of a store with lifetimes: those that have one, and whether it can run out. */
  readonly lifetimes?: { readonly keys: readonly string[]; readonly runOut: boolean }
  /** Without the keys that may expire. */
  readonly term: Term
}

export interface ExecutionOutcome {
  readonly runs: readonly Run[]
  readonly holdings: readonly StoredValue[]
  /** All holdings, without the keys that may expire. */
  readonly held: Term
  /** Each of those keys, with its value. */
  readonly expiring: readonly Term[]
  /** May a call have noticed that a key has expired, or the like? */
  readonly hasLapses: boolean
}

/** The nodes of handlers and services, each with its machine. */
export function asyncNodesIn(protocol: Protocol, state: State) {
  return nodesOf(protocol).flatMap(({ id, role }) => {
    const { machine } = protocol.nodes[role]
    const traits = asyncTraitsOf(machine)
    return traits ? { id, role, machine, traits, context: state[role].find((node) => node.id === id)!.context } : []
  })
}

type AsyncNode = ReturnType<typeof asyncNodesIn>[number]

/** The keys of a service's context that say what it holds. */
export function heldKeysOf(machine: AnyStateMachine): string[] {
  const { service, durable = [], internalKeys = [] } = asyncTraitsOf(machine) ?? {}
  return service ? durable.filter((key) => !internalKeys.includes(key)) : []
}

export function outcomeOf(protocol: Protocol, state: State, ids: GeneratedIds): ExecutionOutcome {
  const nodes = asyncNodesIn(protocol, state)
  const leaves = leavesWith(ids, nodes.flatMap(sequencesOf))
  const runs = nodes.flatMap(({ id, role, context }) =>
    (partsOf((context as HandlerRecord).$ends) as RunEnd[]).map((end, rank): Run => {
      const event = termOf(end.event, (leaf) => constant(String(leaf)), [])
      const hasFailed = 'error' in end || isErrorStatus(end.value)
      const result = hasFailed ? constant('failed') : termOf(Object(end).value, leaves, [id, '$ends', 'value'])
      return {
        node: id,
        end,
        request: `${role} ${event.skeleton}`,
        hasFailed,
        form: formOf(Object(end).value, ids),
        rank,
        term: compound([constant(id), event, result]),
      }
    }),
  )
  const expiring: Term[] = []
  const holdings = nodes.flatMap(contentsOf).map(({ path, value, isTable, lifetimes }): StoredValue => {
    if (lifetimes) {
      const lasting: Term[] = []
      for (const [key, part] of entriesOf(value as object)) {
        const hasLifetime = lifetimes.keys.includes(key)
        const term = compound([constant(`${path[0]} ${hasLifetime}`), termOf({ [key]: part }, leaves, path)])
        const list = hasLifetime && lifetimes.runOut ? expiring : lasting
        list.push(term)
      }
      return { path, value, isTable, lifetimes, term: compound(lasting, true) }
    }
    const rows = isTable ? partsOf(value).map((row) => termOf(row, leaves, path)) : undefined
    return { path, value, isTable, term: rows ? compound(rows, true) : termOf(value, leaves, path) }
  })
  const hasLapses = nodes.some(({ context }) => (context as ServiceRecord).$lapses?.wereMet)
  return { runs, holdings, held: compound(holdings.map(({ term }) => term)), expiring, hasLapses }
}

/** Has a key expired before a call of its store? */
export const hasMetExpiry = (protocol: Protocol, state: State): boolean =>
  asyncNodesIn(protocol, state).some(
    ({ traits, context }) => traits.store?.hasLifetimes && (context as ServiceRecord).$lapses?.wereMet,
  )

/**
 * What a value says, part by part, without its amounts and ids: a wrong balance is no refusal. Only a count of 0 may be
 * one. What is empty says nothing.
 */
function formOf(value: unknown, ids: GeneratedIds): string[] {
  const isData = (text: string) => /\d/.test(text) || ids.split(text, constant).parts !== undefined
  if (value === undefined || value === null || value === '') return []
  if (typeof value === 'number' || typeof value === 'bigint') return [Number(value) === 0 ? '0' : 'number']
  if (typeof value === 'string') return [isData(value) ? 'text' : JSON.stringify(value)]
  if (typeof value !== 'object') return [String(value)]
  if (Symbol.iterator in value && !isTuple(value)) return partsOf(value).length > 0 ? ['items'] : []
  const entries = Array.isArray(value) ? Object.entries(partsOf(value)) : entriesOf(value)
  return entries.flatMap(([key, part]) => formOf(part, ids).map((each) => `${isData(key) ? '' : key}: ${each}`))
}

/** Such as a status and a body. A list of rows or of amounts has items of one type. */
const isTuple = (value: object): boolean =>
  Array.isArray(value) && new Set(partsOf(value).map((part) => typeof part)).size > 1

function isErrorStatus(result: unknown): boolean {
  const { status, statusCode = status } = Object.fromEntries(isObject(result) ? entriesOf(result) : [])
  return typeof statusCode === 'number' && statusCode >= 400 && statusCode < 600
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** A store is seen as its latest call has left it, so that its keys are alive. */
function contentsOf({ id, machine, traits: { store }, context }: AsyncNode): Omit<StoredValue, 'term'>[] {
  const state = (store && (context as ServiceRecord).$lapses?.before) || context
  const own = Object.fromEntries(heldKeysOf(machine).map((key) => [key, state[key]]))
  const held = ignoringOrders(() => store?.holds?.(state as never)) ?? own
  if (store?.hasLifetimes) {
    const { values, expiring } = held as { readonly values: object; readonly expiring: Set<string> }
    const lifetimes = { keys: partsOf(expiring) as string[], runOut: !context.isTimeless }
    return [{ path: [id, 'values'], value: values, isTable: false, lifetimes }]
  }
  const ownHolding = (key: string, value: unknown) => {
    const rows = !store && countedRowsIn(value, machine.config.context, state)
    return rows ? { path: [id, 'tables', key], value: rows, isTable: true } : { path: [id, key], value, isTable: false }
  }
  return entriesOf(held).flatMap(([key, value]): Omit<StoredValue, 'term'>[] =>
    store && key === 'tables'
      ? entriesOf(value as object).map(([table, rows]) => ({ path: [id, key, table], value: rows, isTable: true }))
      : [ownHolding(key, value)],
  )
}

function sequencesOf({ id: node, machine, traits, context }: AsyncNode): Sequence[] {
  const initial = machine.config.context
  if (!traits.store)
    return heldKeysOf(machine).flatMap((key): Sequence[] => {
      const held = (countedRowsIn(context[key], initial, context) || []).map(({ id }) => id)
      if (held.length === 0) return []
      const first = Math.max(0, ...rowsIn(initial[key]).map((row) => Number(Object(row).id) || 0))
      return [{ sequence: key, columns: [[key, 'id']], node, first, last: Math.max(...held), held: held.map(String) }]
    })
  return (traits.store.numbered ?? []).map((numbered) => {
    const [[table, column]] = numbered.columns
    const [first, last] = [initial, context].map(({ sequences }) => sequences[numbered.sequence])
    const held = partsOf(context.tables[table]).map((row) => String(Object(row)[column]))
    return { ...numbered, node, first, last, held }
  })
}

// A collection whose ids a service counts up is compared like a table with a sequence.

type Row = { readonly id: number }

const keyedIn = (collection: object): (readonly [unknown, unknown])[] =>
  types.isMap(collection) ? [...Map.prototype.entries.call(collection)] : entriesOf(collection)

function rowsIn(collection: unknown): readonly unknown[] {
  if (typeof collection !== 'object' || collection === null) return []
  if (Array.isArray(collection)) return partsOf(collection)
  const entries = keyedIn(collection)
  // Any other key says something that its row does not.
  return entries.every(([key, row]) => String(key) === String(Object(row).id)) ? entries.map(([, row]) => row) : []
}

/**
 * The rows, if the greatest `id` is their number, or if a counter of the service has passed it. Other ids may have come
 * from the requests, and must be equal.
 */
function countedRowsIn(collection: unknown, initial: object, state: object): readonly Row[] | undefined {
  const rows = rowsIn(collection) as readonly Row[]
  if (rows.length === 0 || !rows.every((row) => Number.isInteger(Object(row).id))) return undefined
  // Any other order of a list is data.
  if (Array.isArray(collection) && rows.some(({ id }, at) => at > 0 && id < rows[at - 1].id)) return undefined
  const last = Math.max(...rows.map(({ id }) => id))
  const hasPassed = ([key, start]: readonly [string, unknown]): boolean => {
    const now = Reflect.get(state, key)
    return (
      typeof start === 'number' && /id|next|last|seq|count/i.test(key) && start < now && start <= last && last <= now
    )
  }
  return last === rows.length || entriesOf(initial).some(hasPassed) ? rows : undefined
}
