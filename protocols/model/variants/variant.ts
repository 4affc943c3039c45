/** Changes that make a variant of a protocol, and their description in the terms of the definition. */

import type { Budget, Faults, Membership, Network } from '../environment.js'
import type { Delay, Range, Timing } from '../timing.js'

interface HandlerWith<Result> {
  getInitialSnapshot(...args: never[]): {
    readonly context: { readonly result: Result; readonly spareNumbers: unknown }
  }
}

/** A handler may replace another if properties can read its `result` in the same way. That may always be `undefined`. */
type HandlerLike<Machine> = Machine extends HandlerWith<infer Result> ? HandlerWith<Result> : never

/** A deep partial of a definition. Functions, arrays, machines and timings must be given whole. */
export type Changes<T> = {
  readonly [K in keyof T]?: T[K] extends ((...args: never[]) => unknown) | readonly unknown[] | undefined
    ? T[K]
    : K extends 'machine' | 'timing'
      ? T[K] | HandlerLike<T[K]>
      : T[K] extends object | undefined
        ? Changes<T[K]>
        : T[K]
}

/** Describes the changes in the terms of the definition, such as `server.durable: term, log`. */
export const nameOfChanges = (changes: object): string => describe(changes, []).join('; ')

/** Keys of the definition that the description leaves out, because the keys inside them say enough. */
const silent = new Set(['nodes', 'network', 'faults', 'membership', 'delays'])

function describe(value: unknown, path: readonly string[]): string[] {
  if (isOfAKind(value)) return [kindText(value, path)]
  if (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype) {
    return Object.entries(value).flatMap(([key, part]) => describe(part, silent.has(key) ? path : [...path, key]))
  }
  const name = path.join('.')
  if (value === undefined) return [`no ${name}`]
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) {
    return [`${name}: ${value.length ? value.join(', ') : 'none'}`]
  }
  if (typeof value === 'object' || typeof value === 'function') return [`another ${name}`]
  return [`${name}: ${String(value)}`]
}

type Kinds = Timing | Range

/** Is this value a timing or a range? These have a `kind`, and two of different kinds cannot be merged. */
export const isOfAKind = (value: unknown): value is Kinds =>
  typeof value === 'object' && value !== null && 'kind' in value && typeof value.kind === 'string'

function kindText(value: Kinds, path: readonly string[]): string {
  if (value.kind === 'asynchronous') return 'asynchronous timing'
  if (value.kind === 'uniform') return `${path.join('.')}: ${value.min} to ${value.max}`
  const { kind, delta, drift } = value
  return `${kind} timing (messages within ${delta} ms${drift ? `, drift ${drift}` : ''})`
}

/**
 * Describes changes in words, such as `5 server nodes and at most 1 crash`. Changes without a phrase are written as in
 * the definition.
 */
export function describeChanges(changes: object): string {
  const phrases = entries(changes).flatMap(([part, value]) => {
    if (part === 'name') return []
    if (part === 'faults' && value === undefined) return ['no faults']
    if (part === 'network' || part === 'faults' || part === 'membership')
      return entries(value).map(([key, change]) => phrase(key, change))
    if (part === 'nodes') return entries(value).flatMap(([role, change]) => ofRole(role, change))
    if (part === 'delays') return entries(value).map(([name, delay]) => delayText(name, delay as Delay))
    if (part === 'timers')
      return value ? entries(value).map(([name, budget]) => timerText(name, budget as Budget)) : ['no timer budgets']
    if (part === 'inputs') return entries(value).map(([role]) => `other inputs for ${role}`)
    return [phrase(part, value)]
  })
  return phrases.length > 1 ? `${phrases.slice(0, -1).join(', ')} and ${phrases[phrases.length - 1]}` : phrases.join()
}

const entries = (value: unknown): [string, unknown][] =>
  typeof value === 'object' && value !== null ? Object.entries(value) : []

type Part = Network &
  Faults &
  Omit<Membership, 'storage'> & { readonly [K in 'initially' | 'within' | 'fairness' | 'properties']: unknown } & {
    readonly prematureTimeouts: number
  }

const phrases: { readonly [K in keyof Part]?: (change: Part[K] & {}) => string | undefined } = {
  order: (order) => (order === 'fifo' ? 'messages in order' : 'messages in any order'),
  unhandled: (unhandled) => (unhandled === 'keep' ? 'unhandled messages kept' : 'unhandled messages consumed'),
  loss: (budget) => budgetText(budget, 'loss', 'losses'),
  duplication: (budget) => budgetText(budget, 'duplicate', 'duplicates'),
  links: () => 'other links',
  connections: ({ breaks, overlap }) => {
    const broken = breaks && budgetText(breaks, 'broken connection', 'broken connections')
    if (overlap) return broken ? `${broken} with overlap` : 'overlapping connections'
    return broken ?? 'connections'
  },
  crash: ({ max, maxDown, nodes, restart, midStep, losesMessages }) =>
    [
      `${max === undefined ? 'crashes' : amount(max, 'crash', 'crashes')}${ofNodes(nodes)}`,
      ...(maxDown === undefined ? [] : [`(at most ${maxDown} down at once)`]),
      ...(midStep === undefined ? [] : [midStep ? 'in the middle of a step' : 'only between steps']),
      ...(restart === undefined ? [] : [restart ? 'with restart' : 'without restart']),
      ...ofLosses(losesMessages),
    ].join(' '),
  partition: ({ max, nodes, shape, losesMessages }) =>
    [
      `${max === undefined ? 'partitions' : amount(max, 'partition', 'partitions')}${ofNodes(nodes)}`,
      ...(shape ? [`(${[shape].flat().join(', ')})`] : []),
      ...ofLosses(losesMessages),
    ].join(' '),
  absent: (nodes) => (nodes.length > 0 ? `${nodes.join(', ')} absent at first` : 'nobody absent at first'),
  join: ({ max, nodes }) => `${max === undefined ? 'joins' : amount(max, 'join', 'joins')}${ofNodes(nodes)}`,
  leave: ({ max, nodes }) => `${max === undefined ? 'leaves' : amount(max, 'leave', 'leaves')}${ofNodes(nodes)}`,
  storage: ({ sync, torn, nodes }) =>
    sync && `${sync} sync${ofNodes(nodes)}${torn === undefined ? '' : torn ? ', writes torn' : ', no write torn'}`,
  prematureTimeouts: (max) => amount(max, 'premature timeout', 'premature timeouts'),
  initially: () => 'other initial states',
  within: () => 'another bound',
  fairness: () => 'another fairness',
  properties: () => 'other properties',
}

/** Faults with a budget. If a change sets one of them to `undefined`, that fault never happens. */
const limited = new Set(['loss', 'duplication', 'crash', 'partition', 'join', 'leave'])

function phrase(part: string, change: unknown): string {
  const describe = Object.hasOwn(phrases, part) ? phrases[part as keyof Part] : undefined
  const value = change ?? (limited.has(part) ? { max: 0 } : undefined)
  const text = value !== undefined && (describe as ((value: unknown) => string | undefined) | undefined)?.(value)
  return text || nameOfChanges({ [part]: change })
}

const ofRole = (role: string, changes: unknown): string[] =>
  entries(changes).map(([key, value]) => {
    if (key === 'count') return `${value} ${role} ${value === 1 ? 'node' : 'nodes'}`
    if (key === 'durable')
      return `${Array.isArray(value) && value.length > 0 ? value.join(', ') : 'nothing'} durable at ${role}`
    return `another ${key} at ${role}`
  })

const delayText = (name: string, delay: Delay | undefined): string =>
  typeof delay === 'object' ? `${name} of ${delay.min} to ${delay.max} ms` : `${name} of ${delay} ms`

const timerText = (name: string, budget: Budget = 'unbounded'): string =>
  `${budgetText(budget, 'firing', 'firings')} of timer ${name}`

const budgetText = (budget: Budget, one: string, many: string): string =>
  amount(budget === 'unbounded' ? budget : budget.max, one, many)

const amount = (max: number | 'unbounded', one: string, many: string): string => {
  if (max === 'unbounded' || max === Number.POSITIVE_INFINITY) return `any number of ${many}`
  return max === 0 ? `no ${many}` : `at most ${max} ${max === 1 ? one : many}`
}

const ofLosses = (losesMessages: boolean | undefined): string[] =>
  losesMessages === undefined ? [] : [losesMessages ? 'losing messages' : 'losing no messages']

const ofNodes = (nodes: readonly string[] | undefined): string => (nodes ? ` of ${nodes.join(', ')}` : '')
