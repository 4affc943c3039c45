/**
 * What `quiescent` says of keys that have a lifetime. Once nothing can happen, they have all expired, whatever they held.
 * So it also judges the states in which only expiries are left. There, a predicate may be false because it waits for a
 * key to go, which is no violation. It is one if the values that another run leaves in the same keys would do. Only runs
 * without faults count, because a lifetime is often meant to repair a fault.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { distinctBy, getOrMake } from '../../common/util/collections.js'
import { evaluate, unlessFailing } from '../confinement/index.js'
import type { Model, VectorPair, Views } from '../semantics/index.js'
import { faultlessEnds, hasLifetimes } from './runEnds.js'

type Predicate = (state: never) => boolean

/** For each node, the values of its keys that have a lifetime. */
type Living = readonly Readonly<Record<string, unknown>>[]

interface Marked extends Protocol {
  readonly dependOnExpiry?: Set<string>
}

/**
 * Marks a protocol whose search judges these states. Any other search judges only those in which nothing can happen.
 *
 * @param dependOnExpiry receives the properties that may be true only because a wrong value expires
 */
export const withLivingKeys = (protocol: Protocol, dependOnExpiry: Set<string>): Marked => ({
  ...protocol,
  dependOnExpiry,
})

export const seesLivingKeys = (protocol: Marked): boolean => protocol.dependOnExpiry !== undefined

/** Does a state in which only expiries are left violate a property? */
export function hasWrongValues(name: string, predicate: Predicate, views: Views, state: VectorPair): boolean {
  const { model } = views
  const rejected = new KeyJudge(name, predicate, views).rejectedIn(state)
  if (rejected.length === 0) return false
  const known = getOrMake(findings, model, () => new Map<string, KeyFindings>())
  const { wrong, isInDoubt } = getOrMake(known, name, () => examine(name, predicate, model))
  if (isInDoubt) (model.protocol as Marked).dependOnExpiry?.add(name)
  return rejected.some((living) => wrong.has(textOf(living)))
}

interface KeyFindings {
  /** The values that some run leaves, where those of another would satisfy the predicate. */
  readonly wrong: ReadonlySet<string>
  /** May the predicate reject the values that a run leaves? */
  readonly isInDoubt: boolean
}

const findings = new WeakMap<Model, Map<string, KeyFindings>>()

function examine(name: string, predicate: Predicate, model: Model): KeyFindings {
  const { views, states, isComplete } = faultlessEnds(model)
  const judge = new KeyJudge(name, predicate, views)
  const keysOf = (living: Living) => textOf(living.map((each) => Object.keys(each)))
  const left = states.flatMap((state) => withSingleKeys(livingIn(views.model, state)))
  const byKeys = Map.groupBy(distinctBy(left, textOf), keysOf)
  const wrong = new Set<string>()
  let isInDoubt = !isComplete
  for (const state of states) {
    for (const living of judge.rejectedIn(state)) {
      isInDoubt = true
      if (wrong.has(textOf(living))) continue
      if (byKeys.get(keysOf(living))!.some((other) => judge.valueWith(state, other).value)) wrong.add(textOf(living))
    }
  }
  return { wrong, isInDoubt }
}

/** All keys, and each alone. A predicate that waits for a lock to go would otherwise never get to a counter beside it. */
function withSingleKeys(living: Living): Living[] {
  const singles = living.flatMap((values, node) =>
    Object.keys(values).map((key) => living.map((_, at) => (at === node ? { [key]: values[key] } : {}))),
  )
  return singles.length > 1 ? [living, ...singles] : singles
}

interface Store {
  readonly context?: { readonly values?: Record<string, unknown>; readonly lifetimesMs?: ReadonlyMap<string, number> }
}

function livingIn(model: Model, { configuration }: VectorPair): Living {
  return model.nodes.map((_, node) => {
    if (!hasLifetimes(model, node)) return {}
    const { values = {}, lifetimesMs } = (model.localStates.all[configuration[node]] as Store).context ?? {}
    return Object.fromEntries([...(lifetimesMs?.keys() ?? [])].sort().map((key) => [key, values[key]]))
  })
}

const textOf = (value: unknown): string =>
  JSON.stringify(value, (_, part) => (part instanceof Map || part instanceof Set ? [...part].sort() : part))

class KeyJudge {
  constructor(
    readonly name: string,
    readonly predicate: Predicate,
    readonly views: Views,
  ) {}

  /** If the predicate is false in a state: the living keys that make it so, and of which it asks more than whether they exist. */
  rejectedIn(state: VectorPair): Living[] {
    const all = livingIn(this.views.model, state)
    if (this.valueWith(state, all).value !== false) return []
    return withSingleKeys(all).filter((living) => {
      const { value, reads } = this.valueWith(state, living)
      return value === false && [...reads].some(([key, count]) => count > presenceTests(this.predicate, key))
    })
  }

  /** The predicate in a state in which only `living` is left of the keys with a lifetime, and how often it reads each of them. */
  valueWith({ configuration, network }: VectorPair, living: Living) {
    const { name, predicate, views } = this
    const { nodes } = views.model
    const reads = new Map<string, number>()
    const holding = (store: Store, node: number): Store => {
      const values = { ...store.context?.values }
      for (const key of store.context?.lifetimesMs?.keys() ?? []) delete values[key]
      for (const [key, value] of Object.entries(living[node])) {
        const get = () => reads.set(key, (reads.get(key) ?? 0) + 1) && value
        Object.defineProperty(values, key, { get, enumerable: true })
      }
      return Object.create(store, { context: { value: { ...store.context, values } } })
    }
    const view = views.of(configuration, network) as Record<string, readonly Store[]>
    for (const [role, ids] of Map.groupBy([...nodes.keys()], (node) => nodes[node].role))
      if (hasLifetimes(views.model, ids[0])) view[role] = view[role].map((store, at) => holding(store, ids[at]))
    const run = (): boolean => {
      reads.clear()
      return Boolean(predicate(view as never))
    }
    // The predicate may rely on the keys being gone, and throw.
    return { value: unlessFailing(() => evaluate(name, run)), reads }
  }
}

/**
 * How often the source of a predicate has `values.key === undefined` or `!values.key`; 0 if it uses the key in another
 * way, too. No getter can tell these reads from a comparison with a value.
 */
function presenceTests(predicate: Predicate, key: string): number {
  const source = String(predicate)
  const member = [`['${key}']`, `["${key}"]`].reduce((text, each) => text.replaceAll(each, `.${key}`), source)
  const parts = member.split(`.${key}`)
  const isTest = (after: string, at: number): boolean =>
    /^\s*[=!]==?\s*(undefined|null|void 0)\b/.test(after) ||
    (/![\w$.[\]?]+$/.test(parts[at]) && /^\s*($|[&|);}])/.test(after))
  return parts.slice(1).every(isTest) ? parts.length - 1 : 0
}
