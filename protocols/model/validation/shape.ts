/**
 * Validators ("shapes") for user-written options. An object's shape needs an entry for every key of its type, so an
 * option without a validator does not compile.
 */
import { about, subjectOf } from '../errorSubject.js'
import { isMisspelt, meantBy, nearest, synonymOf } from './nearest.js'

/** Throws an error with the message. @param path place of the value at fault */
export type Fail = (message: string, path?: string) => never

/** Checks a part of a value. A fault that names no place of its own is at that part. */
function checkPart<T>(shape: Shape<T>, part: T, path: string, fail: Fail): void {
  shape(part, path, (message, inner = path) => fail(message, inner))
}

/**
 * Checks a value that should be a `T`, and calls `fail` for the first fault.
 *
 * @param path place of the value, such as `faults.crash.max`; empty for the whole declaration
 */
export type Shape<T> = (value: T, path: string, fail: Fail) => void

/** The shape of a required key. */
export interface Needed<T> {
  readonly needed: Shape<T>
}

/** The shapes of all keys of a type. */
export type Fields<T> = {
  readonly [K in keyof T]-?: undefined extends T[K] ? Shape<Exclude<T[K], undefined>> : Needed<T[K]>
}

/**
 * Names that an author may use, and the end of the error message for other names, such as
 * `is neither a role nor a node`.
 */
export interface Names {
  /** Allowed names. `undefined`: any name is allowed. */
  readonly known: readonly string[] | undefined
  readonly lack: string
  /** Allows other names, too, unless they look like a misspelt known name. Default: false. */
  readonly open?: boolean
}

export const needed = <T>(shape: Shape<T>): Needed<T> => ({ needed: shape })

/** Shape of an object that has only the keys in `fields`. A key whose value is `undefined` counts as absent. */
export function object<T extends object>(fields: Fields<T>): Shape<T> {
  const shapes = Object.entries<Shape<unknown> | Needed<unknown>>(fields as never)
  const names: Names = { known: shapes.map(([name]) => name), lack: 'is unknown' }
  return (value, path, fail) => {
    const given = entriesOf(value, path, fail)
    for (const [key] of given) checkPart(keyAmong(names), key, inside(path, key), fail)
    const values = new Map(given)
    for (const [key, shape] of shapes) {
      if (typeof shape !== 'function') checkPart(shape.needed, values.get(key), inside(path, key), fail)
      else if (values.has(key)) checkPart(shape, values.get(key), inside(path, key), fail)
    }
  }
}

/** Shape of an object of one of several kinds. The value of its key `tag` says which kind. */
export function kinds<Tag extends string, T extends { readonly [K in Tag]: string }>(
  tag: Tag,
  tables: { readonly [Kind in T[Tag]]: Fields<Omit<Extract<T, { readonly [K in Tag]: Kind }>, Tag>> },
  what: string,
): Shape<T> {
  const shapes = new Map(Object.entries<object>(tables).map(([kind, fields]) => [kind, object(fields as never)]))
  return (value, path, fail) => {
    const { [tag]: kind, ...parts } = Object(value) as T
    const shape = shapes.get(kind)
    if (!shape) return fail(`${path} is ${shown(value)}; it must be ${what}.`)
    shape(parts as never, path, fail)
  }
}

/** Shape of an object whose keys are names. */
export const byName =
  <T>(names: Names, shape: Shape<T>): Shape<{ readonly [name: string]: T | undefined }> =>
  (value, path, fail) => {
    for (const [name, each] of entriesOf(value, path, fail)) {
      checkPart(keyAmong(names), name, inside(path, name), fail)
      checkPart(shape, each as T, inside(path, name), fail)
    }
  }

/** Shape of a name. */
export const nameOf =
  (names: Names): Shape<string> =>
  (value, path, fail) => {
    text(value, path, fail)
    nameAmong(names, value, `${path} is ${shown(value)}, which`, (message) => fail(message, path))
  }

/** Shape of a list whose items all have the same shape. */
export const listOf =
  <T>(shape: Shape<T>): Shape<readonly T[]> =>
  (value, path, fail) => {
    if (!Array.isArray(value)) fail(`${path} is ${shown(value)}; it must be a list, as in [...].`)
    for (const [index, each] of value.entries()) checkPart(shape, each, `${path}[${index}]`, fail)
  }

/** Shape of a choice among names. A list that was computed may be empty, and then a run would pass without a verdict. */
export const someOf =
  (names: Names): Shape<readonly string[]> =>
  (value, path, fail) => {
    listOf(nameOf(names))(value, path, fail)
    if (value.length === 0 && names.known?.length)
      fail(`${path} is empty, so nothing would be judged. Name a property, or leave the option out.`)
  }

/** Shape of a text that is one of the given words. */
export const oneOf = <const Word extends string>(...words: readonly Word[]): Shape<Word> =>
  that(`${words.slice(0, -1).join(', ')} or ${words.at(-1)}`, (value) => words.includes(value))

/** Shape of a value for which `test` is true. @param what end of the message "it must be ..." */
export const that =
  <T>(what: string, test: (value: T) => boolean): Shape<T> =>
  (value, path, fail) => {
    if (!test(value)) fail(`${path} is ${shown(value)}; it must be ${what}.`)
  }

export const whole = (least: number, unit = ''): Shape<number> =>
  that(
    `a whole number${unit && ` ${unit}`}, at least ${least}`,
    (value) => Number.isSafeInteger(value) && value >= least,
  )

/** Shape of a limit on a number of things. `Infinity` means no limit. */
export const limit: Shape<number> = that(
  'a whole number, at least 0',
  (value) => value === Number.POSITIVE_INFINITY || (Number.isInteger(value) && value >= 0),
)

/** @param what end of the message "it must be ..."; infinite numbers are refused */
export const number = (what: string, test: (value: number) => boolean): Shape<number> =>
  that(what, (value) => Number.isFinite(value) && test(value))

export const text: Shape<string> = that('a text', (value) => typeof value === 'string')
export const flag: Shape<boolean> = that('true or false', (value) => typeof value === 'boolean')
export const call: Shape<(...args: never[]) => unknown> = that('a function', (value) => typeof value === 'function')
export const signal: Shape<AbortSignal> = that(
  'an AbortSignal',
  (value) => typeof value === 'object' && value !== null && 'aborted' in value,
)
/** Accepts every value. For values that are checked elsewhere. */
export const anything: Shape<unknown> = () => {}

const keyAmong =
  (names: Names): Shape<string> =>
  (key, path, fail) =>
    nameAmong(names, key, path, fail)

function nameAmong({ known, lack, open }: Names, name: string, subject: string, fail: Fail): void {
  if (!known || known.includes(name) || (open && !isMisspelt(name, known))) return
  const meant = synonymOf(name, known) ?? nearest(name, known) ?? meantBy(name, known)
  const some = known.slice(0, maxNamed).map(quoted).join(', ')
  const more = known.length > maxNamed ? ` and ${known.length - maxNamed} more` : ''
  const there =
    known.length === 0 ? 'There are none' : known.length === 1 ? `There is only ${some}` : `There are ${some}${more}`
  try {
    fail(`${subject} ${lack}${meant === undefined ? '.' : `; did you mean ${quoted(meant)}?`} ${there}.`)
  } catch (error) {
    throw meant === undefined ? error : about(error as Error, { ...subjectOf(error), name, meant })
  }
}

/** Largest number of names that a message lists. */
const maxNamed = 40

/** Returns the entries of an object whose value is not `undefined`. */
function entriesOf(value: unknown, path: string, fail: Fail): [string, unknown][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    fail(`${path || 'the argument'} is ${shown(value)}; it must be an object, as in { ... }.`)
  }
  return Object.entries(value as object).filter(([, each]) => each !== undefined)
}

const isPlainName = (name: string): boolean => /^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(name)

const quoted = (name: string): string => (isPlainName(name) ? name : JSON.stringify(name))

function inside(path: string, key: string): string {
  if (!isPlainName(key)) return `${path}[${JSON.stringify(key)}]`
  return path ? `${path}.${key}` : key
}

/** Describes a value for a message. */
export function shown(value: unknown): string {
  if (typeof value === 'function') return 'a function'
  if (value === undefined) return 'missing'
  if (typeof value !== 'object' || value === null)
    return typeof value === 'string' ? JSON.stringify(value) : String(value)
  if (Array.isArray(value)) return value.length > 0 ? 'a list' : 'an empty list'
  return 'an object'
}
