/**
 * Contents of functions, including the values that they close over. The source text is not enough: of two functions
 * with the same text one may count by 1 and the other by 2.
 */
import { createHash } from 'node:crypto'
import * as xstate from 'xstate'
import { originOf } from '../../../protocols/model/actions/action.js'
import { type AnyFunction, type Scopes, withScopes } from '../../semantics/index.js'
import { namesInNode } from './nodeModules.js'

/** Receives a serialisation of values: one text for each primitive, function, array, ..., in order. */
interface Reader {
  text(kind: string, text: string): void
  bytes(bytes: Uint8Array): void
}

/** Digest of values. Equal values have the same digest in every process of one build, so it must not be stored. */
export const digestOf = (values: readonly unknown[]): string => hashOf(values, Walk)

/**
 * Digest that may be stored, because it leaves out the code of this program and of XState. It also misses the values
 * that only this code closes over, so what is stored under it has to be verified.
 */
export const portableDigestOf = (values: readonly unknown[]): string => hashOf(values, PortableWalk)

function hashOf(values: readonly unknown[], Walker: typeof Walk): string {
  const hash = createHash('sha256')
  const reader: Reader = {
    // The length prefix makes the boundaries between texts unambiguous.
    text: (kind, text) => hash.update(`${kind} ${text.length} ${text}\n`),
    bytes: (bytes) => hash.update(bytes),
  }
  read(values, reader, Walker)
  return hash.digest('hex')
}

/**
 * Numbers in the code of an author: those that functions close over, and those in their source text. Variables of this
 * program are left out.
 */
export function numbersIn(values: readonly unknown[]): number[] {
  const found = new Set<number>()
  const reader: Reader = {
    text: (kind, text) => {
      if (kind === 'number') found.add(Number(text))
      if (kind !== 'function') return
      for (const [literal] of text.matchAll(literals)) found.add(Number(literal.replaceAll('_', '')))
    },
    bytes: () => {},
  }
  read(values, reader)
  return [...found].filter(Number.isFinite)
}

const literals = /(?:(?<![\w$.])|(?<=\.\.\.))(?:0x[\da-f_]+|(?:\d[\d_]*(?:\.\d+)?|\.\d+)(?:e-?\d+)?)(?![\w$])/giu

type Names = ReadonlyMap<unknown, string>

function read(values: readonly unknown[], reader: Reader, Walker = Walk): void {
  withScopes((scopes) => new Walker(reader, scopes, namesInNode()).visit(values))
}

/** Matches `process.env.NAME` and `process.env['NAME']`. */
const environment = /\bprocess\s*\.\s*env\s*(?:\.\s*|\[\s*['"`])([\w$]+)/g

/** Names of XState's functions. The name is enough, because these functions are the same everywhere. */
const ofLibrary = new Map<unknown, string>(Object.entries(xstate).map(([name, value]) => [value, `xstate.${name}`]))

/** Members of XState's actions and guards that are left out, because they are the same for all. */
const ignoredMembers = new Set(['resolve', 'retryResolve', 'execute', 'check'])

class Walk {
  readonly #numbers = new Map<unknown, number>()

  constructor(
    readonly reader: Reader,
    readonly scopes: Scopes,
    /** Values identified by name, not content: exports of Node's modules, whose variables change at run time. */
    readonly named: Names,
  ) {}

  visit(value: unknown): void {
    if (typeof value !== 'function' && (typeof value !== 'object' || value === null)) {
      this.reader.text(typeof value, Object.is(value, -0) ? '-0' : String(value))
      return
    }
    const known = ofLibrary.get(value) ?? this.named.get(value) ?? this.#numbers.get(value)
    if (known !== undefined) {
      this.reader.text('known', String(known))
      return
    }
    this.#numbers.set(value, this.#numbers.size)
    if (typeof value === 'function') this.#function(value as AnyFunction)
    else this.#object(value)
  }

  #function(value: AnyFunction): void {
    this.reader.text('function', String(value))
    this.#entries(value, (key) => !ignoredMembers.has(key))
    for (const inner of this.scopes.inside(value)) this.visit(inner)
    if (String(value).startsWith('class')) {
      for (const field of this.scopes.privateFields(value)) this.visit(field)
      this.visit(Object.getPrototypeOf(value))
    }
    for (const [, name] of String(value).matchAll(environment)) this.visit(process.env[name])
  }

  #object(value: object): void {
    if (isMachine(value)) {
      const { config, implementations, options } = value
      this.visit([config, { ...implementations }, options])
    } else if (value instanceof Map || value instanceof Set) {
      this.reader.text(value instanceof Map ? 'map' : 'set', String(value.size))
      for (const entry of value) this.visit(entry)
    } else if (value instanceof Date || value instanceof RegExp) this.reader.text('value', String(value))
    else if (ArrayBuffer.isView(value)) {
      this.reader.text('bytes', value.constructor.name)
      this.reader.bytes(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
    } else {
      this.#entries(value, () => true)
      const prototype = Object.getPrototypeOf(value)
      if (prototype !== null && prototype !== Object.prototype && prototype !== Array.prototype)
        this.#inherited(value, prototype)
    }
  }

  /** Visits what an object has besides its keys: its private fields, and its class or the object that it inherits from. */
  #inherited(value: object, prototype: object): void {
    for (const field of this.scopes.privateFields(value)) this.visit(field)
    if (Object.hasOwn(prototype, 'constructor')) this.visit(prototype.constructor)
    else this.visit(prototype)
  }

  #entries(value: object, isIncluded: (key: string) => boolean): void {
    const keys = Object.keys(value).filter(isIncluded)
    this.reader.text(Array.isArray(value) ? 'list' : 'object', String(keys.length))
    for (const key of keys) {
      this.reader.text('key', key)
      this.visit((value as Record<string, unknown>)[key])
    }
  }
}

/** Visits only what the author has given to the functions of this program and of XState. */
class PortableWalk extends Walk {
  override visit(value: unknown): void {
    if (isActorLogic(value)) this.visit(value.config)
    else if (typeof value !== 'function' || ofLibrary.has(value) || this.named.has(value)) super.visit(value)
    else if (isBuiltIn(value)) super.visit(originOf(value) ?? argumentsOf(value))
    else if (this.scopes.isOfThisProgram(value as AnyFunction)) this.reader.text('known', 'library')
    else super.visit(value)
  }
}

/** Is the function an action or a guard that XState has made? The project's own XState is not in our bundle. */
const isBuiltIn = (value: object): boolean => 'resolve' in value || 'check' in value

const argumentsOf = (builtIn: object): unknown[] => Object.entries(builtIn).filter(([key]) => !ignoredMembers.has(key))

const isActorLogic = (value: unknown): value is { readonly config: unknown } =>
  typeof value === 'object' && value !== null && 'getInitialSnapshot' in value && !isMachine(value)

interface Machine {
  readonly config: unknown
  readonly implementations: object
  readonly options: unknown
}

const isMachine = (value: object): value is Machine => 'implementations' in value && 'root' in value
