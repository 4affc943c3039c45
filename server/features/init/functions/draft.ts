/** The first notebook of a function, as data. Types propose it, trial runs improve it, and then it is written. */
import type { FunctionChoice, StandIn } from '../../../common/editor/handlerNotebook.js'
import { keyText, quotedText } from '../../../common/wording/source.js'

/** Source text in which {@link slotMark} stands for the value of a slot. */
export type Template = string

export type Scalar = string | number | boolean | null

/** A made-up value, which a trial may change. */
export interface Slot {
  /** Of its parameter or field. */
  readonly name: string
  readonly value: Scalar | undefined
  readonly others: readonly (Scalar | undefined)[]
  /** Set if its type allows any string, or any value. */
  readonly accepts?: 'string' | 'any'
}

export type SeedRow = { readonly [column: string]: Scalar | object }
export type Rows = { readonly [table: string]: readonly SeedRow[] }

/** What the code that the function can reach does with values. Names are {@link normal}. */
export interface Clues {
  /** The fields that it reads, of whichever object. */
  readonly read: readonly string[]
  /** The literals with which it compares each field. */
  readonly literals: { readonly [name: string]: readonly Scalar[] | undefined }
  /** What it expects of a parsed JSON text, and of a hash of Redis. */
  readonly json?: Template | undefined
  readonly hashFields: readonly string[]
  /** What it expects of the body that `fetch` gives. */
  readonly reply: Template
}

/** A constant that the notebook makes once, such as the module or a pool. */
export interface Constant {
  readonly name: string
  readonly value: Template
}

/** A module that may not work in a check, such as one for sessions or mail. */
export interface Replacement {
  readonly specifier: string
  readonly exports: Template
  /** Set if only some of its functions are replaced, because the others reach a store. */
  readonly keepsRest: boolean
  /** Words by which an error would name it. */
  readonly words: readonly string[]
}

/** A statement of the schema that PostgreSQL refuses. */
export interface Refused {
  readonly place: string
  readonly reason: string
  readonly text: string
}

export interface Draft {
  readonly title: string
  readonly standIns: readonly StandIn[]
  /** SQL, and paths relative to the notebook. Empty if none was found. */
  readonly schema: readonly string[]
  /** What to try if the function does not work with that. */
  readonly otherSchemas: readonly (readonly string[])[]
  readonly leftOut: readonly Refused[]
  /** Statements after the schema, which lift refusals. */
  readonly additions: readonly string[]
  readonly addresses: readonly string[]
  /** Does the project call `process.loadEnvFile`, which throws without a file? */
  readonly loadsEnvFile: boolean
  readonly constants: readonly Constant[]
  /** The function `run`, in lines. */
  readonly run: readonly Template[]
  readonly slots: readonly Slot[]
  readonly clues: Clues
  readonly replaceable: readonly Replacement[]
  /** A value for each environment variable that the code may need. */
  readonly variables: { readonly [name: string]: string }
  /** The names of those that the notebook sets. */
  readonly environment: readonly string[]
  readonly replaced: readonly string[]
  readonly ignore: readonly string[]
  readonly isRandom: boolean
  readonly rows: Rows
  /** The routes that it fetches, such as `POST /charges`, by their origin. */
  readonly web: { readonly [origin: string]: readonly string[] }
  /** The source text of each key of Redis. */
  readonly keys: { readonly [key: string]: Template }
}

export type DraftAnswer = { readonly path: string; readonly draft: Draft } | { readonly functions: readonly string[] }

declare module '../../../runtime/language/questions.js' {
  interface Questions {
    /** Proposes the first notebook of a function. The request names an empty notebook beside its file. */
    handlerNotebook: { asked: FunctionChoice; answer: DraftAnswer }
  }
}

export const slotMark = (at: number): Template => `\uE000${at}\uE001`

export const filled = (template: Template, { slots }: Pick<Draft, 'slots'>): string =>
  template.replace(/\uE000(\d+)\uE001/g, (_, at) => sourceOf(slots[at].value))

export const objectText = (fields: readonly (readonly [string, Template])[]): Template =>
  fields.length === 0 ? '{}' : `{ ${fields.map(([key, value]) => `${keyText(key)}: ${value}`).join(', ')} }`

export function sourceOf(value: unknown): string {
  if (typeof value === 'string') return /[\p{C}\u2028\u2029]/u.test(value) ? JSON.stringify(value) : quotedText(value)
  if (Array.isArray(value)) return `[${value.map(sourceOf).join(', ')}]`
  if (typeof value !== 'object' || value === null) return String(value)
  return objectText(Object.entries(value).map(([key, part]) => [key, sourceOf(part)]))
}

/** The same for `usesLeft` and `uses_left`. */
export const normal = (name: string): string => name.replace(/[_-]/g, '').toLowerCase()

export const literalsFor = ({ literals }: Pick<Clues, 'literals'>, name: string): readonly Scalar[] =>
  Object.hasOwn(literals, normal(name)) ? (literals[normal(name)] ?? []) : []

export const isId = (name: string): boolean => /(^|[_-])(id|uuid|ID)s?$|[a-z](Id|ID|Uuid)s?$|^(sub|uid)$/.test(name)

export const uuid = (number: number): string => `11111111-1111-4111-8111-${String(number).padStart(12, '0')}`

/** What the clock of the handler shows, and a day before and after it. */
export const times = { now: '2030-01-02', past: '2030-01-01', future: '2030-01-03' }
