/**
 * Whole histories of operations, stored beside the nodes: invocations and responses in order. To judge or compare
 * histories, the reference tries all orders of their operations. A history that no order explains does not grow any
 * more.
 */
import type { EventObject } from 'xstate'
import { type NodeId, type Protocol, ProtocolError, type SequentialSpec } from '../../../../protocols/model/index.js'
import { filled, keyOf } from '../values.js'

interface Operation {
  readonly process: string
  readonly operation: unknown
  readonly invoked: number
  readonly answered?: { readonly at: number; readonly result: unknown }
  /** Did the process go on without a response? */
  readonly givenUp: boolean
}

type History = readonly Operation[]

/** Thrown if a history has too many orders to try them all, so that the reference cannot judge the protocol. */
export class TooManyOrders extends Error {}

const mostOrders = 2000

/** By the name of the property. */
export type Histories = Readonly<Record<string, History>>

/** One way in which the operations may have taken effect. */
interface Explanation {
  readonly state: unknown
  /** Results of operations that have taken effect and still wait for their response, by process. */
  readonly results: ReadonlyMap<string, unknown>
  /** Operations that were given up and may still take effect. */
  readonly open: readonly string[]
}

const specs = (protocol: Protocol): [string, SequentialSpec][] =>
  Object.entries(protocol.properties).flatMap(([name, property]) =>
    property.kind === 'linearizable' ? [[name, property.spec]] : [],
  )

/** Equal histories of a protocol are one object, so that each is explained once. */
const starts = new WeakMap<Protocol, Histories>()
const continuations = new WeakMap<History, Map<string, History>>()

export function startHistories(protocol: Protocol): Histories {
  const start = starts.get(protocol) ?? Object.fromEntries(specs(protocol).map(([name]) => [name, []]))
  starts.set(protocol, start)
  return start
}

/** @throws ProtocolError if there is a response without an invocation */
export const record = (protocol: Protocol, histories: Histories, from: NodeId, observed: readonly EventObject[]) =>
  Object.fromEntries(
    specs(protocol).map(([name, spec]) => [
      name,
      observed.reduce(
        (history, event) => (isExplained(spec, history) ? continued(history, from, event) : history),
        histories[name]!,
      ),
    ]),
  )

function continued(history: History, process: NodeId, event: EventObject): History {
  const all = continuations.get(history) ?? new Map<string, History>()
  continuations.set(history, all)
  const key = keyOf([process, filled(event)])
  const next = all.get(key) ?? after(history, process, event)
  all.set(key, next)
  return next
}

function after(
  history: History,
  process: NodeId,
  event: EventObject & { readonly operation?: unknown; readonly result?: unknown },
): History {
  const waits = (one: Operation) => one.process === process && !one.answered && !one.givenUp
  const moment = history.reduce((last, { invoked, answered }) => Math.max(last, invoked, answered?.at ?? 0), 0) + 1
  if (event.type === 'invoke') {
    const before = history.map((one) => (waits(one) ? { ...one, givenUp: true } : one))
    return [...before, { process, operation: event.operation, invoked: moment, givenUp: false }]
  }
  if (event.type !== 'respond') return history
  if (!history.some(waits)) throw new ProtocolError(`${process} answers nothing.`)
  return history.map((one) => (waits(one) ? { ...one, answered: { at: moment, result: event.result } } : one))
}

export const isExplained = (spec: SequentialSpec, history: History): boolean => explanations(spec, history).length > 0

/** Does the history violate the property? */
export const isUnexplained = (protocol: Protocol, name: string, histories: Histories): boolean =>
  specs(protocol).some(([other, spec]) => other === name && !isExplained(spec, histories[name]!))

/** Key of the histories: two histories are equal if their pending operations and their explanations are. */
export const keyOfHistories = (protocol: Protocol, histories: Histories): string =>
  specs(protocol)
    .map(([name, spec]) => {
      const history = histories[name]!
      const key = keys.get(history) ?? keyOfHistory(spec, history)
      keys.set(history, key)
      return key
    })
    .join()

const keys = new WeakMap<History, string>()

function keyOfHistory(spec: SequentialSpec, history: History): string {
  const all = explanations(spec, history)
  if (!all.length) return 'unexplained'
  const waiting = history.filter(({ answered, givenUp }) => !answered && !givenUp)
  return keyOf([
    new Map(waiting.map(({ process, operation }) => [process, operation])),
    new Set(all.filter((one) => !all.some((other) => allows(other, one))).map((one) => keyOf(one))),
  ])
}

/** Are two explanations equal, except that the first has more open operations? */
function allows(more: Explanation, less: Explanation): boolean {
  if (more.open.length <= less.open.length || keyOf([more.state, more.results]) !== keyOf([less.state, less.results])) {
    return false
  }
  const rest = [...more.open]
  return less.open.every((operation) => rest.includes(operation) && rest.splice(rest.indexOf(operation), 1))
}

const known = new WeakMap<History, readonly Explanation[]>()

function explanations(spec: SequentialSpec, history: History): readonly Explanation[] {
  const all = known.get(history) ?? explain(spec, history)
  known.set(history, all)
  return all
}

/**
 * Tries all orders. An operation can only take effect after all operations that had their response before it was
 * invoked.
 */
function explain(spec: SequentialSpec, history: History): readonly Explanation[] {
  const found = new Map<string, Explanation>()
  const tried = new Set<string>()
  const next = (state: unknown, left: History, results: ReadonlyMap<string, unknown>) => {
    const place = keyOf([state, left.map(({ invoked }) => invoked), results])
    if (tried.has(place)) return
    tried.add(place)
    if (tried.size > mostOrders) throw new TooManyOrders()
    if (left.every(({ answered }) => !answered)) {
      const open = left.filter(({ givenUp }) => givenUp).map(({ operation }) => keyOf(operation))
      const explanation = { state, results, open: open.sort() }
      found.set(keyOf(explanation), explanation)
    }
    for (const one of left) {
      if (left.some(({ answered }) => answered && answered.at < one.invoked)) continue
      const rest = left.filter((other) => other !== one)
      for (const outcome of [spec.apply(state, one.operation)].flat()) {
        if (one.answered && keyOf(one.answered.result) !== keyOf(outcome.result)) continue
        const waits = !one.answered && !one.givenUp
        next(outcome.state, rest, waits ? new Map([...results, [one.process, outcome.result]]) : results)
      }
    }
  }
  next(spec.initial, history, new Map())
  return [...found.values()]
}
