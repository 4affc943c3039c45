/** Runs a safety property on a sample of states, records what it reads, and tries other values in the keys. */
import { unlessThrown } from '../../common/util/errors.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import type { AnyFunction } from '../../engine/code/functions.js'
import { isObject, isPlainObject } from '../../engine/code/objects.js'
import { mirror } from '../../engine/code/traps.js'
import { pure, tryBriefly } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import type { Model } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'
import { sampleActions } from './actions.js'
import { sampleStates } from './watchReads.js'

export interface Key {
  readonly role: string
  /** Such as `['tables', 'orders']`. */
  readonly path: readonly string[]
}

/** A key of one node. */
export interface Cell extends Key {
  /** Among the nodes of the role. */
  readonly index: number
}

export interface Change extends Cell {
  readonly value: unknown
}

interface Read extends Cell {
  /** False if only the members count that are read of it. */
  readonly isWhole: boolean
}

interface Trial {
  /** `undefined` if the predicate has thrown. */
  readonly holds: boolean | undefined
  /** What it has read of contexts. */
  readonly reads: readonly Read[]
  /** What else it has read that may change, such as `server matches "leader"`. */
  readonly others: readonly string[]
  /** The last state that it has got. */
  readonly state: object
}

/** A state, or two states and an action. */
type Sample = readonly [object] | readonly [object, object, object]

export const isWithin = (inner: Key, { role, path }: Key): boolean =>
  inner.role === role && path.every((key, at) => inner.path[at] === key)

export class Trials {
  /** One trial without changes for each sample. */
  readonly plain: readonly (Trial & { readonly sample: Sample })[]

  constructor(
    readonly property: KnownProperty & { readonly predicate: AnyFunction },
    readonly model: Model,
  ) {
    const tryAll = () =>
      samplesOf(model, property.kind === 'step').map((sample) => ({ ...this.run(sample, []), sample }))
    // A function that writes would remember states that no run has.
    this.plain = (!functionsOf(property).some(([, own]) => writesOutside(own)) && pure(() => tryBriefly(tryAll))) || []
  }

  /** Call it inside `pure`. @param changes are made in the last state of the sample */
  run([first, after, action]: Sample, changes: readonly Change[]): Trial {
    const log: Log = { reads: [], others: [] }
    const state = this.#watched(after ?? first, changes, log)
    const given = after ? [this.#watched(first, [], log), state, action] : [state]
    const holds = unlessThrown(() => Boolean(Reflect.apply(this.property.predicate, undefined, given)))
    return { holds, reads: [...log.reads], others: [...log.others], state }
  }

  #watched(state: object, changes: readonly Change[], log: Log): object {
    const byRole = new Map<string, object[]>()
    const get = (key: string | symbol): unknown => {
      const value = Reflect.get(state, key)
      if (typeof key === 'symbol') return value
      if (!Object.hasOwn(this.model.protocol.nodes, key)) log.others.push(key)
      else if (!byRole.has(key))
        byRole.set(
          key,
          value.map((node: object, index: number) => watchedNode(node, { role: key, index, path: [] }, changes, log)),
        )
      return byRole.get(key) ?? value
    }
    return mirror(() => state, get)
  }
}

interface Log {
  readonly reads: Read[]
  readonly others: string[]
}

function samplesOf(model: Model, isOfSteps: boolean): Sample[] {
  const states = sampleStates(model)
  if (!isOfSteps) return states.map((state) => [state])
  const actions = sampleActions(model)
  return [
    ...actions.map((action): Sample => [states[0], states[0], action]),
    ...states.map((state, at): Sample => [state, states[at + (at % 2)] ?? state, actions[at % actions.length]]),
  ]
}

/** The members of a node's view that test nothing by changing. */
const fixedMembers = ['id', 'byzantine', 'up', 'present']

function watchedNode(node: object, cell: Cell, changes: readonly Change[], log: Log): object {
  let context: unknown
  const changed = () =>
    changes
      .filter(({ role, index }) => role === cell.role && index === cell.index)
      .reduce((owner, { path, value }) => withValue(owner, path, value), Reflect.get(node, 'context'))
  const get = (key: string | symbol): unknown => {
    if (key === 'context') return (context ??= watchedData(changed(), cell, log))
    const value = Reflect.get(node, key)
    if (typeof key === 'symbol' || fixedMembers.includes(key)) return value
    const note = (argument?: unknown) => log.others.push(`${cell.role} ${key} ${JSON.stringify(argument)}`)
    if (typeof value !== 'function') return note() && value
    return (argument: unknown) => note(argument) && value(argument)
  }
  return mirror(() => node, get)
}

const withValue = (owner: unknown, [key, ...rest]: readonly string[], value: unknown): unknown =>
  key === undefined ? value : { ...Object(owner), [key]: withValue(Object(owner)[key], rest, value) }

export const isTable = (value: unknown): value is object => isObject(value) && isPlainObject(value)

function watchedData(value: unknown, cell: Cell, log: Log): unknown {
  if (!isTable(value)) return value
  const get = (key: string | symbol): unknown => {
    if (typeof key === 'symbol') return Reflect.get(value, key)
    const inner = { ...cell, path: [...cell.path, key] }
    const part = Reflect.get(value, key)
    log.reads.push({ ...inner, isWhole: !isTable(part) })
    return watchedData(part, inner, log)
  }
  return mirror(
    () => value,
    get,
    () => log.reads.push({ ...cell, isWhole: true }),
  )
}
