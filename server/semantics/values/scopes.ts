/**
 * Values that functions close over. Only V8 knows them, so they are read as a debugger does, through an inspector
 * session.
 */
import { type Runtime, Session } from 'node:inspector'

export type AnyFunction = (...args: never) => unknown

/** Source text of a function. `String` would run a `toString` of its own, or ask a proxy for one. */
export const sourceOf = (value: AnyFunction): string => Function.prototype.toString.call(value)

/** Runs `work` while a session is open. */
export function withScopes<T>(work: (scopes: Scopes) => T): T {
  const session = new Session()
  session.connect()
  try {
    return work(new Scopes(session))
  } finally {
    session.disconnect()
  }
}

/**
 * Matches a name in source text, and the name of a member that follows it, as in `module.member`. A name after a dot is
 * not a variable, unless the dot is part of a spread.
 */
export const names =
  /(?:(?<![\w$.])|(?<=\.\.\.))([\p{ID_Start}$_][\p{ID_Continue}$]*)(?:\)?\??\.([\p{ID_Start}$_][\p{ID_Continue}$]*))?/gu

/** A variable that identifies our own top-level scope in the bundle. */
const scopeOfThisProgram = Symbol()

/** False for our own bundle's top-level scope, whose variables change while a check runs. */
const isOfAuthor = (scope: Scope): boolean => scope.object.scopeOfThisProgram !== scopeOfThisProgram

/** Global property through which objects pass between this code and the inspector session. */
const hook = Symbol.for('protocol-notebook.closures')

/** Scope of a function, as V8's inspector describes it, with those variables that some function uses. */
interface Scope {
  readonly description: string
  readonly object: Readonly<Record<string, unknown>>
}

/** Part of V8's inspector's answer about an object that Node's type declarations lack. */
interface WithPrivateFields {
  readonly privateProperties?: readonly { readonly name: string; readonly value?: Runtime.RemoteObject }[]
}

/** What a function consists of, apart from its source. */
export interface Inside {
  /** Variables of the scopes around it, the innermost scope first. */
  readonly variables: readonly Readonly<Record<string, unknown>>[]
  /** Of a bound function: its target, its `this` and its bound arguments. */
  readonly bound: readonly unknown[] | undefined
  /** Id of its script; `undefined` for a native or bound function. */
  readonly script: string | undefined
  /** Position of its parameters in the script, from 0. */
  readonly line: number
  readonly column: number
}

/** URLs of this thread's scripts, by script id. */
const urls = new Map<string, string>()

export class Scopes {
  constructor(readonly session: Session) {}

  /**
   * The captured variables that a function uses, as a flat list of alternating names and values. For a bound function,
   * its target, its `this` and its bound arguments come first.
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
    for (const [, name, member] of sourceOf(value).matchAll(names)) {
      const scope = scopes.find(({ object }) => Object.hasOwn(object, name))
      if (!scope) continue
      const found = scope.object[name]
      if (member !== undefined && isModule(name, found)) used.set(`${name}.${member}`, exportOf(found, member))
      else if (found !== value) used.set(name, found)
    }
    return [...bound, ...[...used].flat()]
  }

  of(value: AnyFunction): Inside {
    const internal = this.#internal(value)
    const part = (name: string) => internal.has(name) && this.#local(internal.get(name)!)
    const scopes = Object.values<Scope>((part('[[Scopes]]') || {}) as { [index: string]: Scope })
    const location = internal.get('[[FunctionLocation]]')?.value
    return {
      variables: scopes.filter(({ description }) => description !== 'Global').map(({ object }) => object),
      bound: internal.has('[[TargetFunction]]')
        ? [part('[[TargetFunction]]'), part('[[BoundThis]]'), ...((part('[[BoundArgs]]') || []) as unknown[])]
        : undefined,
      script: location?.scriptId,
      line: location?.lineNumber ?? 0,
      column: location?.columnNumber ?? 0,
    }
  }

  /** Is the function's code in our own bundle? */
  isOfThisProgram(value: AnyFunction): boolean {
    return this.of(value).variables.some((scope) => scope.scopeOfThisProgram === scopeOfThisProgram)
  }

  /** URL of a script, with `/` between folders. The first call takes some tens of milliseconds. */
  urlOf(script: string): string {
    if (!urls.has(script)) {
      urls.set(script, '')
      this.session.on('Debugger.scriptParsed', ({ params }) =>
        urls.set(params.scriptId, params.url.replaceAll('\\', '/')),
      )
      this.#post('Debugger.enable', {})
      this.#post('Debugger.disable', {})
      this.session.removeAllListeners('Debugger.scriptParsed')
    }
    return urls.get(script)!
  }

  /** Source text of the script with this hash. */
  scriptWith(hash: string): string | undefined {
    let scriptId: string | undefined
    this.session.on('Debugger.scriptParsed', ({ params }) => {
      if (params.hash === hash) scriptId = params.scriptId
    })
    this.#post('Debugger.enable', {})
    const source =
      scriptId && this.#post<{ scriptSource: string }>('Debugger.getScriptSource', { scriptId }).scriptSource
    this.#post('Debugger.disable', {})
    this.session.removeAllListeners('Debugger.scriptParsed')
    return source
  }

  sourceOfScript(scriptId: string): string {
    this.#post('Debugger.enable', {})
    const { scriptSource } = this.#post<{ scriptSource: string }>('Debugger.getScriptSource', { scriptId })
    this.#post('Debugger.disable', {})
    return scriptSource
  }

  /** An object's private fields, as a flat list of alternating names and values. */
  privateFields(value: object): unknown[] {
    const { privateProperties = [] } = this.#properties(this.#remote(value).objectId!) as WithPrivateFields
    return privateProperties.flatMap(({ name, value }) => (value ? [name, this.#local(value)] : []))
  }

  /** An object's private methods, as a flat list of alternating names and functions. */
  privateMethods(value: object): unknown[] {
    const list = this.#internal(value).get('[[PrivateMethods]]')
    const methods = (list ? this.#local(list) : []) as { readonly name: string; readonly value: unknown }[]
    return Array.from(methods, ({ name, value }) => [name, value]).flat()
  }

  #local({ objectId, unserializableValue, value }: Runtime.RemoteObject): unknown {
    return objectId ? this.#object(objectId) : (unserializableValue ?? value)
  }

  #internal(value: object): ReadonlyMap<string, Runtime.RemoteObject | undefined> {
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

/** Reads a module's export; `undefined` if the module failed to load before initialising it. */
export function exportOf(module: Readonly<Record<string, unknown>>, name: string): unknown {
  try {
    return module[name]
  } catch {
    return undefined
  }
}

/** Is the value a module? Of a module, only the members that the function names are visited. */
export const isModule = (name: string, value: unknown): value is Readonly<Record<string, unknown>> =>
  // A package that is one function, such as `node:assert`, is a module that can be called.
  typeof value === 'function'
    ? Object.hasOwn(value, '__esModule')
    : typeof value === 'object' &&
      value !== null &&
      (name === 'exports' || '__esModule' in value || Object.prototype.toString.call(value) === '[object Module]')
