/** `forEach`: one property that consists of an instance for each node or value. */
import type { NodeId } from './actions/messages.js'
import type { Instance, Property } from './properties.js'
import { truthOf } from './results.js'
import { shown } from './validation/shape.js'

type AnyFunction = (...given: never[]) => unknown
type AnyProperty = Property<never>

/** The others judge a history or a whole machine, except `reachable`, which would need a witness for each instance. */
const kinds: readonly string[] = [
  ...['always', 'step', 'quiescent', 'alwaysPossible'],
  ...['eventually', 'leadsTo', 'infinitelyOften', 'stabilizes', 'settles', 'converges'],
]

/** @param ids the protocol's nodes, by role */
export function forEachIn(ids: { readonly [role: string]: readonly NodeId[] }, fail: (message: string) => never) {
  function madeFor(range: unknown, make: (...given: unknown[]) => AnyProperty): Instance<never>[] {
    if (typeof make !== 'function')
      fail(`forEach(...) needs a function that returns a property, as its second argument; it has ${shown(make)}.`)
    if (Array.isArray(range))
      return Array.from(range, (value, index) => ({ label: labelOf(value, index, make), property: make(value) }))
    if (typeof range === 'string' && Object.hasOwn(ids, range))
      return ids[range].map((id, index) => ({ label: id, property: make(index, id) }))
    const roles = Object.keys(ids).map(shown).join(', ')
    return fail(`forEach(...) ranges over a list, or over a role (${roles}); it has ${shown(range)}.`)
  }

  function flattened({ label, property }: Instance<never>): Instance<never>[] {
    if (typeof property?.kind !== 'string')
      fail(`the function of forEach(...) must return a property; for ${label}, its result is ${shown(property)}.`)
    if (!kinds.includes(property.kind))
      fail(`forEach(...) does not take ${property.kind}(...). Give each such property a name of its own.`)
    return (
      property.instances?.map((inner) => ({ ...inner, label: `${label}, ${inner.label}` })) ?? [{ label, property }]
    )
  }

  return (range: unknown, make: (...given: unknown[]) => AnyProperty): AnyProperty => {
    const instances = madeFor(range, make).flatMap(flattened)
    const other = instances.find(({ property }) => traitsOf(property) !== traitsOf(instances[0].property))
    if (other)
      fail(
        `forEach(...) makes one property, but its kind or fairness differs between ${instances[0].label} and ${other.label}. Declare two properties.`,
      )
    return joined(instances)
  }
}

const traitsOf = (property: AnyProperty): string =>
  JSON.stringify([property.kind, 'options' in property ? property.options?.fairness : undefined])

const maxValueChars = 40

/** Names a value as the author's function does: `` `c = 0` ``. */
function labelOf(value: unknown, index: number, make: AnyFunction): string {
  const source = Function.prototype.toString.call(make)
  const name = /^(?:function\b[^(]*)?\(?\s*([\p{L}_$][\p{L}\d_$]*)\s*(?:[,)]|=>)/u.exec(source)?.[1]
  const text = textOf(value)
  if (text === undefined || text.length > maxValueChars) return `item ${index + 1} of the list`
  return name ? `\`${name} = ${text}\`` : `\`${text}\``
}

/** `undefined` unless the value is a primitive, or plain data. */
function textOf(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? undefined : shown(value)
  try {
    return Array.isArray(value) || value.constructor === Object ? JSON.stringify(value) : undefined
  } catch {
    return undefined
  }
}

/**
 * The property that holds if all instances do. Its own functions call those of every instance, without a short cut, so
 * an analysis of what a property reads need not know about instances. For a safety property they also decide the
 * verdict. For liveness they do not: two clients may each be served, but never both at once.
 */
function joined(instances: readonly Instance<never>[]): AnyProperty {
  const first = instances[0]?.property ?? { kind: 'always', predicate: undefined }
  const functions = Object.entries(joins).flatMap(([key, join]) =>
    key in first ? [[key, join(instances.map(({ property }) => Reflect.get(property, key)))]] : [],
  )
  const options = 'options' in first && { options: first.options }
  return { kind: first.kind, ...options, ...Object.fromEntries(functions), instances }
}

const joins: Readonly<Record<string, (all: readonly AnyFunction[]) => AnyFunction>> = {
  predicate:
    (all) =>
    (...given) =>
      !all.map((each) => truthOf(each(...given))).includes(false),
  antecedent: (all) => (state) => all.map((each) => truthOf(each(state))).includes(true),
  values: (all) => (state) => all.flatMap((each) => each(state)),
  value: (all) => (state) => {
    const values = all.map((each) => each(state))
    return values.every((value) => value !== undefined && value !== null && value !== false) && values
  },
}

/** The properties that a property consists of: its instances, or itself. */
export const instancesOf = <P extends AnyProperty>(property: P): P[] =>
  // An instance has the kind of the whole, and so whatever the caller has derived from the kind.
  property.instances?.map((each) => ({ ...property, instances: undefined, ...each.property })) ?? [property]

/** A copy of a property, in which each instance is changed. */
export const withEachInstance = <P extends AnyProperty>(property: P, change: (each: P) => AnyProperty): AnyProperty =>
  property.instances
    ? joined(instancesOf(property).map((each, index) => ({ ...property.instances![index], property: change(each) })))
    : change(property)
