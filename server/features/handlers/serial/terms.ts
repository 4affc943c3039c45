/** Values in which generated ids are variables, and the search for a renaming that makes two of them equal. */
import { isBytes, isPlainObject } from '../../../engine/code/objects.js'
import { fieldsOf, keysIn, partsOf } from '../../../engine/confinement/index.js'

/** A generated id, or a number that a sequence may have given. */
export interface Variable {
  readonly value: string
  /** Only the variables of one domain can be renamed into each other. Without one, all of a place take the same, or none. */
  readonly domain?: string
  readonly place?: string
  /** The domains that a variable of a place may take. */
  readonly candidates?: readonly string[]
}

export interface Term {
  /** Equal for terms that differ at most in their variables. */
  readonly skeleton: string
  /** Equal only for equal terms. */
  readonly key: string
  readonly variable?: Variable
  readonly parts?: readonly Term[]
  readonly isBag?: boolean
}

export const constant = (text: string): Term => ({ skeleton: JSON.stringify(text), key: JSON.stringify(text) })

export const variable = (of: Variable): Term => ({ skeleton: '?', key: `?${JSON.stringify(of)}`, variable: of })

export function compound(parts: readonly Term[], isBag = false): Term {
  const joined = (texts: string[]) => (isBag ? `{${texts.sort()}}` : `[${texts}]`)
  const [skeleton, key] = [joined(parts.map((each) => each.skeleton)), joined(parts.map((each) => each.key))]
  return { skeleton, key, parts, isBag }
}

/** Makes the term of a string, a number or a key. @param path the keys that lead to it, without indices */
export type Leaves = (leaf: string | number | bigint, path: readonly string[]) => Term

/** The fields of an object or an instance, sorted. Reading them does not count as seeing their order. */
export function entriesOf(object: object): [string, unknown][] {
  const fields = Object(isPlainObject(object) ? object : (fieldsOf(object) ?? object))
  return keysIn(fields)
    .sort()
    .map((key) => [key, fields[key]])
}

export function termOf(value: unknown, leaves: Leaves, path: readonly string[]): Term {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint')
    return compound([constant(typeof value), leaves(value, path)])
  if (typeof value !== 'object' || value === null) return constant(String(value))
  if (value instanceof Date) return constant(`Date ${value.getTime()}`)
  if (isBytes(value)) return compound([constant('bytes'), leaves(hexOf(value), path)])
  if (Array.isArray(value) || value instanceof Set || value instanceof Map) {
    const parts = Array.from(partsOf(value), (part) => termOf(part, leaves, path))
    if (!(value instanceof Map)) return compound(parts, value instanceof Set)
    return compound(
      parts.flatMap((part, at) => (at % 2 ? [] : compound([part, parts[at + 1]]))),
      true,
    )
  }
  const fields = entriesOf(value).map(([key, part]) => {
    const name = leaves(key, [])
    return compound([name, termOf(part, leaves, [...path, isGround(name) ? key : '*'])])
  })
  // An instance such as a decimal or an error may show its value only as text.
  const text = isPlainObject(value) || typeof value.toString !== 'function' ? [] : [leaves(String(value), path)]
  return compound([...text, ...fields], true)
}

function hexOf(bytes: object): string {
  const isView = ArrayBuffer.isView(bytes)
  const buffer = isView ? Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength) : Buffer.from(bytes as never)
  return buffer.toString('hex')
}

const isGround = ({ skeleton, key }: Term): boolean => skeleton === key

/** What has been decided so far: each value's partner in both directions, and the domain of each place. */
type Renaming = ReadonlyMap<string, string>

/** Is there a one-to-one renaming of variables that makes the terms equal? */
export const areAlike = (a: Term, b: Term): boolean => a.key === b.key || !renamings(a, b, new Map()).next().done

function* renamings(a: Term, b: Term, known: Renaming): Generator<Renaming> {
  if (a.skeleton !== b.skeleton) return
  if (isGround(a)) yield known
  else if (a.variable && b.variable) yield* ofVariables(a.variable, b.variable, known)
  else {
    const [left, right] = [a, b].map(({ parts = [] }) => parts.filter((part) => !isGround(part)))
    yield* ofParts(left, right, Boolean(a.isBag), known)
  }
}

function* ofParts(left: readonly Term[], right: readonly Term[], isBag: boolean, known: Renaming): Generator<Renaming> {
  if (left.length === 0) return yield known
  for (const [at, partner] of (isBag ? right : right.slice(0, 1)).entries()) {
    // Equal partners would repeat the same search.
    if (right.findIndex(({ key }) => key === partner.key) < at) continue
    for (const next of renamings(left[0], partner, known))
      yield* ofParts(left.slice(1), right.toSpliced(at, 1), isBag, next)
  }
}

function* ofVariables(a: Variable, b: Variable, known: Renaming): Generator<Renaming> {
  if (a.domain !== b.domain || a.place !== b.place) return
  if (a.domain !== undefined) return yield* paired(a.domain, a.value, b.value, known)
  const place = `place ${a.place}`
  const shared = a.candidates!.filter((domain) => b.candidates!.includes(domain))
  for (const domain of known.has(place) ? [known.get(place)!] : ['', ...shared]) {
    const next = new Map(known).set(place, domain)
    if (shared.includes(domain)) yield* paired(domain, a.value, b.value, next)
    else if (a.value === b.value && !a.candidates!.includes(domain) && !b.candidates!.includes(domain)) yield next
  }
}

function* paired(domain: string, a: string, b: string, known: Renaming): Generator<Renaming> {
  const [forth, back] = [`> ${domain} ${a}`, `< ${domain} ${b}`]
  if ((known.get(forth) ?? b) === b && (known.get(back) ?? a) === a) yield new Map(known).set(forth, b).set(back, a)
}
