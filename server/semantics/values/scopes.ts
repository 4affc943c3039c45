/**
 * Values that functions close over. Only the engine knows them, so they are read as a debugger does, through an
 * inspector session.
 */
import { type Runtime, Session } from 'node:inspector'

export type AnyFunction = (...args: never) => unknown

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
 * no variable, unless the dot is part of a spread.
 */
export const names =
  /(?:(?<![\w$.])|(?<=\.\.\.))([\p{ID_Start}$_][\p{ID_Continue}$]*)(?:\)?\??\.([\p{ID_Start}$_][\p{ID_Continue}$]*))?/gu

/** Variable by which the outermost scope of this program is recognised once all its files are one. */
const scopeOfThisProgram = Symbol()

/** Is this another scope than the outermost one of this program, whose variables change while it runs? */
const isOfAuthor = (scope: Scope): boolean => scope.object.scopeOfThisProgram !== scopeOfThisProgram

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

export class Scopes {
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
