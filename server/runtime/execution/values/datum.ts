/** Copies a value for display. The work is bounded, and no getter, iterator or trap of the user's runs. */
import { inspect, types } from 'node:util'
import { isScenario } from '../../../../protocols/model/index.js'
import type { Atom, Compound, Datum, Entry } from '../../../common/report/display.js'
import { shortened } from '../../../common/util/amounts.js'
import { getOrMake } from '../../../common/util/collections.js'
import { fieldOf, isSnapshot } from './summary.js'

/** Limits for the entries of one object, for the levels of nesting, and for the characters of a nested text. */
const maxEntries = 100
const maxDepth = 20
const maxAtomLength = 2000
/** Limit for the size of a copy, in characters. An entry counts as {@link entrySize} and its texts. */
const maxSize = 300_000
const entrySize = 20

/** An object whose entries are still to be copied. */
interface Pending {
  readonly copy: { entries: Entry[]; omitted: number }
  readonly contents: Contents
  /** The objects around this one, and itself. */
  readonly path: readonly object[]
}

/** @param summaryOf returns the line that stands for an object which must not unfold */
export function datumOf(root: unknown, summaryOf: (value: object) => string | undefined): Datum {
  const pending: Pending[] = []
  const known = new Map<object, Contents>()
  let size = 0

  function copyOf(value: unknown, around: readonly object[]): Datum {
    size += entrySize
    if (typeof value !== 'object' || value === null) return counted(atomOf(value))
    if (around.includes(value)) return { kind: 'summary', text: '[Circular]' }
    const summary = summaryOf(value)
    if (summary) return counted({ kind: 'summary', text: summary })
    if (!unfolds(value)) return counted(atomOf(value))
    const contents = getOrMake(known, value, () => contentsOf(value))
    const { kind, label, count } = contents
    const copy = { kind, ...(label && { label }), entries: [], omitted: count }
    if (around.length < maxDepth) pending.push({ copy, contents, path: [...around, value] })
    return copy
  }

  function counted(atom: Atom): Atom {
    size += atom.text.length
    return atom
  }

  /** An object as the key of a Map is shown in one line. */
  function keyOf(key: unknown, { kind }: Contents): Atom {
    if (kind === 'object') return propertyName(key as string | symbol)
    if (typeof key !== 'object' || key === null) return atomOf(key)
    return { kind: 'literal', text: summaryOf(key) ?? inspected(key) }
  }

  const datum = copyOf(root, [])
  // Breadth first, so that a large first entry does not use up the room of its neighbours.
  for (const { copy, contents, path } of pending) {
    if (size > maxSize) break
    for (const [key, property] of contents.first) {
      const value = 'value' in property ? copyOf(property.value, path) : accessor(property)
      const isKeyed = contents.kind === 'object' || contents.kind === 'map'
      copy.entries.push(isKeyed ? { key: counted(keyOf(key, contents)), value } : { value })
      copy.omitted--
    }
  }
  return datum
}

/** Built-in objects that keep their contents outside their fields. */
const opaqueKinds = [
  types.isProxy,
  types.isNativeError,
  types.isDate,
  types.isRegExp,
  types.isPromise,
  types.isWeakMap,
  types.isWeakSet,
  types.isBoxedPrimitive,
  types.isAnyArrayBuffer,
  types.isArrayBufferView,
  types.isMapIterator,
  types.isSetIterator,
  types.isGeneratorObject,
]

/** An object that says how to print it, such as a URL, is printed in that way. */
const unfolds = (value: object): boolean => !opaqueKinds.some((is) => is(value)) && !(inspect.custom in value)

function atomOf(value: unknown): Atom {
  if (typeof value === 'string') {
    const plain = shortened(value, maxAtomLength)
    return { kind: 'string', text: inspect(plain, { breakLength: Number.POSITIVE_INFINITY }), plain }
  }
  // The properties of a function, such as those of XState's actions, are left out.
  if (typeof value === 'function')
    return { kind: 'summary', text: /\[.*?\]/.exec(inspected(value))?.[0] ?? '[Function]' }
  if (types.isNativeError(value)) return { kind: 'literal', text: `[${inspected(value).split('\n    at ')[0]}]` }
  const isNumber = typeof value === 'number' || typeof value === 'bigint'
  return { kind: isNumber ? 'number' : 'literal', text: inspected(value) }
}

const inspected = (value: unknown): string =>
  shortened(inspect(value, { depth: 0, breakLength: Number.POSITIVE_INFINITY, compact: true }), maxAtomLength)

function propertyName(key: string | symbol): Atom {
  if (typeof key === 'symbol') return { kind: 'literal', text: `[${String(key)}]` }
  const name = atomOf(key)
  return /^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(key) ? { ...name, text: name.plain ?? key } : name
}

const accessor = ({ get, set }: PropertyDescriptor): Atom => ({
  kind: 'summary',
  text: get ? '[Getter]' : set ? '[Setter]' : '<empty>',
})

interface Contents extends Pick<Compound, 'kind' | 'label'> {
  readonly count: number
  /** The entries that may be shown. A hole of an array has an empty descriptor. */
  readonly first: readonly (readonly [key: unknown, property: PropertyDescriptor])[]
}

function contentsOf(value: object): Contents {
  const name = classOf(value)
  const properties = (keys: readonly PropertyKey[]) =>
    keys.slice(0, maxEntries).map((key) => [key, Object.getOwnPropertyDescriptor(value, key) ?? {}] as const)
  if (Array.isArray(value)) {
    const indices = Array.from({ length: Math.min(value.length, maxEntries) }, (_, index) => index)
    return { kind: 'array', ...(name !== 'Array' && { label: name }), count: value.length, first: properties(indices) }
  }
  if (types.isMap(value) || types.isSet(value)) {
    const [kind, { prototype }] = types.isMap(value) ? (['map', Map] as const) : (['set', Set] as const)
    const count: number = Reflect.get(prototype, 'size', value)
    const first: [unknown, PropertyDescriptor][] = []
    for (const [key, item] of Reflect.apply(prototype.entries, value, [])) {
      if (first.push([key, { value: item }]) === maxEntries) break
    }
    return { kind, label: `${name}(${count})`, count, first }
  }
  const [label, keys] = fieldsOf(value, name)
  return { kind: 'object', ...(label !== 'Object' && { label }), count: keys.length, first: properties(keys) }
}

/** The label of an object, and the keys that are of interest to its user. */
function fieldsOf(value: object, name: string): [string, PropertyKey[]] {
  if (isScenario(value)) return ['Scenario', Object.keys(value)]
  if (isSnapshot(value)) {
    const keys = ['status', 'value', 'context', 'output', 'error']
    return ['Snapshot', keys.filter((key) => fieldOf(value, key) !== undefined)]
  }
  return [name, Reflect.ownKeys(value).filter((key) => Object.prototype.propertyIsEnumerable.call(value, key))]
}

function classOf(value: object): string {
  const type = fieldOf(Object.getPrototypeOf(value), 'constructor')
  const name = typeof type === 'function' && Object.getOwnPropertyDescriptor(type, 'name')?.value
  return (typeof name === 'string' && name) || 'Object'
}
