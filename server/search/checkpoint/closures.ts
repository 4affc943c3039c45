/**
 * Contents of functions, including the values that they close over. The source text is not enough: of two functions
 * with the same text one may count by 1 and the other by 2. Only the engine knows these values, so they are read as a
 * debugger does, through an inspector session.
 */
import { createHash } from 'node:crypto'
import { type Runtime, Session } from 'node:inspector'
import * as xstate from 'xstate'
import { namesInNode } from './nodeModules.js'

/** Receives the contents of values in order: for each primitive value, function, list, ... a text. */
interface Reader {
  text(kind: string, text: string): void
  bytes(bytes: Uint8Array): void
}

/** Digest of values. Equal values have the same digest in every process. Variables of this program are left out. */
export function digestOf(values: readonly unknown[]): string {
  const hash = createHash('sha256')
  const reader: Reader = {
    // The length keeps two texts in a row apart from two others.
    text: (kind, text) => hash.update(`${kind} ${text.length} ${text}\n`),
    bytes: (bytes) => hash.update(bytes),
  }
  read(values, reader)
  return hash.digest('hex')
}

/** Variable by which the outermost scope of this program is recognised once all its files are one. */
const scopeOfThisProgram = Symbol()

/** Is this another scope than the outermost one of this program, whose variables change while it runs? */
const isOfAuthor = (scope: Scope): boolean => scope.object.scopeOfThisProgram !== scopeOfThisProgram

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

function read(values: readonly unknown[], reader: Reader): void {
  const session = new Session()
  session.connect()
  try {
    new Walk(reader, new Scopes(session), namesInNode()).visit(values)
  } finally {
    session.disconnect()
  }
}

type AnyFunction = (...args: never) => unknown

/**
 * Matches a name in source text, and the name of a member that follows it, as in `module.member`. A name after a dot is
 * no variable, unless the dot is part of a spread.
 */
const names =
  /(?:(?<![\w$.])|(?<=\.\.\.))([\p{ID_Start}$_][\p{ID_Continue}$]*)(?:\)?\??\.([\p{ID_Start}$_][\p{ID_Continue}$]*))?/gu

/** Matches `process.env.NAME` and `process.env['NAME']`. */
const environment = /\bprocess\s*\.\s*env\s*(?:\.\s*|\[\s*['"`])([\w$]+)/g

/** Names of XState's functions. The name is enough, because these functions are the same everywhere. */
const ofLibrary = new Map<unknown, string>(Object.entries(xstate).map(([name, value]) => [value, `xstate.${name}`]))

/** Members of XState's actions and guards that are left out, because they are the same for all. */
const ignoredMembers = new Set(['resolve', 'execute', 'check'])

class Walk {
  readonly #numbers = new Map<unknown, number>()

  constructor(
    readonly reader: Reader,
    readonly scopes: Scopes,
    /** Values that count by their names: those of Node's modules, whose variables change as they run. */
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

interface Machine {
  readonly config: unknown
  readonly implementations: object
  readonly options: unknown
}

const isMachine = (value: object): value is Machine => 'implementations' in value && 'root' in value

/** Global property through which objects pass between this code and the inspector session. */
const hook = Symbol.for('protocol-notebook.closures')

/** Scope of a function, as the inspector describes it, with those variables that some function uses. */
interface Scope {
  readonly description: string
  readonly object: Readonly<Record<string, unknown>>
}

/** Part of the inspector's answer about an object that Node's type declarations lack. */
interface WithPrivateFields {
  readonly privateProperties?: readonly { readonly name: string; readonly value?: Runtime.RemoteObject }[]
}

class Scopes {
  constructor(readonly session: Session) {}

  /**
   * Values that a function uses from its scopes, each after its name. For a bound function, its target, its `this` and
   * its bound arguments come first.
   */
  inside(value: AnyFunction): unknown[] {
    const internal = this.#internal(value)
    const bound = ['[[TargetFunction]]', '[[BoundThis]]', '[[BoundArgs]]'].flatMap((name) => {
      const found = internal.get(name)
      return found ? [this.#local(found)] : []
    })
    const list = internal.get('[[Scopes]]')
    if (!list?.objectId) return bound
    const scopes = Object.values<Scope>(this.#object(list.objectId) as { [index: string]: Scope }).filter(
      (scope) => scope.description !== 'Global' && isOfAuthor(scope),
    )
    const used = new Map<string, unknown>()
    for (const [, name, member] of String(value).matchAll(names)) {
      const scope = scopes.find(({ object }) => Object.hasOwn(object, name))
      if (!scope) continue
      const found = scope.object[name]
      if (member !== undefined && isModule(name, found)) used.set(`${name}.${member}`, found[member])
      else if (found !== value) used.set(name, found)
    }
    return [...bound, ...[...used].flat()]
  }

  /** Values of an object's private fields, each after its name. */
  privateFields(value: object): unknown[] {
    const { privateProperties = [] } = this.#properties(this.#remote(value).objectId!) as WithPrivateFields
    return privateProperties.flatMap(({ name, value }) => (value ? [name, this.#local(value)] : []))
  }

  #local({ objectId, unserializableValue, value }: Runtime.RemoteObject): unknown {
    return objectId ? this.#object(objectId) : (unserializableValue ?? value)
  }

  #internal(value: AnyFunction): ReadonlyMap<string, Runtime.RemoteObject | undefined> {
    const { objectId } = this.#remote(value)
    const { internalProperties = [] } = this.#properties(objectId!)
    return new Map(internalProperties.map(({ name, value }) => [name, value]))
  }

  #remote(value: object): Runtime.RemoteObject {
    return this.#with(value, () =>
      this.#post<Runtime.EvaluateReturnType>('Runtime.evaluate', {
        expression: `globalThis[Symbol.for(${JSON.stringify(Symbol.keyFor(hook))})]`,
      }),
    ).result
  }

  #properties(objectId: string): Runtime.GetPropertiesReturnType {
    return this.#post('Runtime.getProperties', { objectId, ownProperties: true })
  }

  /** Object with this id in the inspector session. */
  #object(objectId: string): object {
    let found: object = {}
    const take = (value: object) => {
      found = value
    }
    this.#with(take, () =>
      this.#post('Runtime.callFunctionOn', {
        objectId,
        functionDeclaration: `function () { globalThis[Symbol.for(${JSON.stringify(Symbol.keyFor(hook))})](this) }`,
      }),
    )
    return found
  }

  #with<R>(value: unknown, ask: () => R): R {
    const all = globalThis as unknown as Record<symbol, unknown>
    all[hook] = value
    try {
      return ask()
    } finally {
      delete all[hook]
    }
  }

  /** Sends a command and returns its result. A session that is connected to its own thread answers at once. */
  #post<R>(method: string, parameters: object): R {
    let answer: R | undefined
    this.session.post(method, parameters, (error: Error | null, result?: object) => {
      if (error) throw error
      answer = result as R
    })
    return answer as R
  }
}

/** Is the value a module? Of a module, only the members that the function names are visited. */
const isModule = (name: string, value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' &&
  value !== null &&
  (name === 'exports' || '__esModule' in value || Object.prototype.toString.call(value) === '[object Module]')
