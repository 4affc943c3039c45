/** Closures, private members and scripts. Only V8 knows them, so they are read as a debugger does. */
import { type Debugger, url as debuggerUrl, type Runtime, Session } from 'node:inspector'
import { runInThisContext } from 'node:vm'
import { defer, unwind } from '../../../protocols/model/cleanups.js'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { workDone } from '../../common/util/workDone.js'
import type { AnyFunction } from './functions.js'
import { globalScopes } from './standIns.js'

/** Those variables of a scope that some function uses, with the values that they had when it was read. */
export type Variables = Readonly<Record<string, unknown>>

/** What a function consists of, apart from its source. */
export interface Closure {
  /** The scopes around it, the innermost first, without the global one. */
  readonly scopes: readonly Variables[]
  /** Is it part of an ES module? */
  readonly isInModule: boolean
  readonly bound: readonly [target: unknown, self: unknown, args: readonly unknown[]] | undefined
  /** Id of its script; `undefined` for a native or bound function. */
  readonly script: string | undefined
  /** Position of its parameters in the script, from 0. */
  readonly line: number
  readonly column: number
}

/** Takes a fifth of a millisecond, and more in a large scope. The result is not cached, because variables change. */
export const closureOf = (value: AnyFunction): Closure =>
  readSlots(value, ({ internalProperties = [] }, fetch) => {
    const slot = <T>(key: string) => fetch(internalProperties.find(({ name }) => name === `[[${key}]]`)?.value) as T
    const scopes = Array.from(slot<{ description: string; object: Variables }[]>('Scopes') ?? [])
    const target = slot('TargetFunction')
    const location = slot<Debugger.Location | undefined>('FunctionLocation')
    return {
      scopes: scopes
        .filter(({ description, object }) => description !== 'Global' && !globalScopes.has(object))
        .map(({ object }) => object),
      isInModule: scopes.some(({ description }) => description === 'Module'),
      bound: target ? [target, slot('BoundThis'), slot('BoundArgs')] : undefined,
      script: location?.scriptId,
      line: location?.lineNumber ?? 0,
      column: location?.columnNumber ?? 0,
    }
  })

/** The innermost of the scopes that declare a variable. */
export function scopeWith(name: string, scopes: readonly Variables[]): Variables | undefined {
  const scope = scopes.find((each) => Object.hasOwn(each, name))
  try {
    if (scope) Object.getOwnPropertyDescriptor(scope, name)
  } catch {
    // V8 throws for a variable that is not initialised yet. The scope is a copy.
    Reflect.deleteProperty(scope!, name)
    Reflect.set(scope!, name, undefined)
  }
  return scope
}

/** All variables of a scope. `Object.entries` would throw for one that is not initialised. */
export const variablesOf = (scope: Variables): [name: string, value: unknown][] =>
  Object.keys(scope).map((name) => [name, scopeWith(name, [scope])![name]])

/** A variable that identifies our own top-level scope in the bundle. */
const scopeOfThisProgram = Symbol()

/** That scope, without the variables that no analysis reads. */
export const ourBundle: Variables = { scopeOfThisProgram }

/** The bundle of protocols/drivers has a variable with this value. */
const markOfDrivers = Symbol.for('protocol-notebook.statesOfRun')

export const isOurBundle = (scope: Variables): boolean =>
  scope.scopeOfThisProgram === scopeOfThisProgram || scope.statesOfRun === markOfDrivers

export type NamedValue = readonly [name: string, value: unknown]

export const privateFieldsOf = (object: object): NamedValue[] =>
  readSlots(object, ({ privateProperties = [] }, fetch) =>
    privateProperties.filter(({ value }) => value).map(({ name, value }) => [name, fetch(value)]),
  )

export const privateMethodsOf = (object: object): NamedValue[] =>
  readSlots(object, ({ internalProperties = [] }, fetch) => {
    const methods = fetch(internalProperties.find(({ name }) => name === '[[PrivateMethods]]')?.value) ?? []
    return Array.from(methods as { name: string; value: unknown }[], ({ name, value }) => [name, value])
  })

/** What V8 keeps in an object: the target and the handler of a Proxy, the entries of a WeakMap, a promise's result. */
export const internalsOf = (object: object): unknown[] =>
  readSlots(object, ({ internalProperties = [] }, fetch) =>
    internalProperties.flatMap(({ name, value }) => {
      if (name !== '[[Entries]]') return name === '[[Prototype]]' ? [] : [fetch(value)]
      return Array.from(fetch(value) as object[], Object.values).flat()
    }),
  )

/** All objects of this realm that have a prototype. It takes a full garbage collection. */
export const allObjects = (): object[] => objectsInheriting(Object.prototype)

/** Like {@link allObjects}, for those that have this prototype in their chain. */
export const objectsInheriting = (prototype: object): object[] =>
  withRemote(prototype, (session, prototypeObjectId, fetch) => {
    const { objects } = post<Runtime.QueryObjectsReturnType>(session, 'Runtime.queryObjects', { prototypeObjectId })
    return fetch(objects) as object[]
  })

/** URLs of this thread's scripts, by script id. */
const urls = new Map<string, string>()

/** URL of a script, with `/` between folders. The first call takes some tens of milliseconds. */
export function urlOf(script: string): string {
  if (!urls.has(script)) {
    const listed = withSession(listScripts)
    // Node.js 24 does not list the scripts with which it has set up the context, before all of its modules.
    const isOfNode = script !== '' && listed.some(({ scriptId, url }) => +scriptId > +script && url === 'node:fs')
    if (!urls.has(script)) urls.set(script, isOfNode ? 'node:internal' : '')
  }
  return urls.get(script)!
}

const sourceMapUrls = new Map<string, string>()

/** What the comment `sourceMappingURL` of a script says. Call {@link urlOf} first. */
export const sourceMapUrlOf = (script: string): string | undefined => sourceMapUrls.get(script)

/** Says under which name a function was compiled, which saves {@link urlOf} from listing all scripts again. */
export const noteScript = (value: AnyFunction, url = ''): void => void urls.set(closureOf(value).script ?? '', url)

/** URLs of all scripts that this thread has loaded. */
export const loadedUrls = (): string[] => withSession(listScripts).map(({ url }) => url)

/**
 * Is a script Yarn's Plug'n'Play, which replaces the functions of `fs` with its own? They count as those of Node.js.
 */
export const isOfYarn = (script: string | undefined): boolean =>
  process.versions.pnp !== undefined && script !== undefined && urlOf(script).endsWith('/.pnp.cjs')

/** @param script its id, or the hash of its text */
export const sourceOfScript = (script: string): string | undefined =>
  withSession((session) => {
    const { scriptId } = listScripts(session).find(({ scriptId, hash }) => scriptId === script || hash === script) ?? {}
    return scriptId && post<{ scriptSource: string }>(session, 'Debugger.getScriptSource', { scriptId }).scriptSource
  })

const generated = new Map<string, boolean>()

/** Was a script made by `new Function`? The language specifies how its text begins. */
export const isGenerated = (script: string): boolean =>
  getOrMake(generated, script, () => !urlOf(script) && /^\(function anonymous\(/.test(sourceOfScript(script) ?? ''))

/** Then the user would have to step through our breakpoints, so we set none. */
export const isDebuggerAttached = (): boolean => debuggerUrl() !== undefined

/** The stack at which `work` first throws the value that it throws last, even if it catches that value itself. */
export function stackOfLastThrow(work: () => void): string | undefined {
  if (isDebuggerAttached()) return undefined
  const throws: { readonly what: unknown; readonly stack?: string }[] = []
  withSession((session) => {
    // The listener runs on top of the frames that throw, and they go on when it returns.
    session.on('Debugger.paused', function record({ params }) {
      const { description, value } = (params.data ?? {}) as Runtime.RemoteObject
      const thrown = { what: description ?? value }
      Error.captureStackTrace(thrown, record)
      throws.push(thrown)
      // Each pause copies the variables of every frame's scopes, some 20 MB in the bundle, and would keep them.
      post(session, 'Runtime.releaseObjectGroup', { objectGroup: 'backtrace' })
    })
    post(session, 'Debugger.enable', {})
    post(session, 'Debugger.setPauseOnExceptions', { state: 'all' })
    work()
  })
  return throws.find(({ what }) => what === throws.at(-1)?.what)?.stack
}

/**
 * Calls `onCall` on top of each call of a function, also a native one.
 *
 * @param condition an expression that selects calls, or an empty text
 * @returns a function that ends the watch
 */
export function watchCalls(callee: object, condition: string, onCall: () => void): () => void {
  const session = connected()
  post(session, 'Debugger.enable', {})
  const { breakpointId } = withObjectId(session, callee, (objectId) =>
    post<{ breakpointId: string }>(session, 'Debugger.setBreakpointOnFunctionCall', { objectId, condition }),
  )
  session.on('Debugger.paused', ({ params }) => params.hitBreakpoints?.includes(breakpointId) && onCall())
  return () => session.disconnect()
}

/**
 * While `work` runs, each call of a function evaluates expressions in its scope, and never pauses.
 * @param take gets the value of each expression that has one there
 */
export function evaluatingInCalls(
  expressions: ReadonlyMap<AnyFunction, readonly string[]>,
  take: (value: unknown) => void,
  work: () => void,
): void {
  const key = 'protocol-notebook.evaluated'
  const tried = (text: string) => `try { globalThis[Symbol.for('${key}')](eval(${JSON.stringify(text)})) } catch {}`
  Reflect.set(mainGlobal, Symbol.for(key), take)
  withSession((session) => {
    post(session, 'Debugger.enable', {})
    for (const [callee, texts] of expressions) {
      if (texts.length === 0) continue
      const condition = `${texts.map(tried).join(' ')} false`
      const set = (objectId?: string) => post(session, 'Debugger.setBreakpointOnFunctionCall', { objectId, condition })
      // The closures of one function have one breakpoint, and a second one is an error.
      unlessThrown(() => withObjectId(session, callee, set))
    }
    work()
  })
  Reflect.deleteProperty(mainGlobal, Symbol.for(key))
}

/**
 * Breakpoints that never pause. V8's own coverage misses functions that are already compiled, and belongs to the user's
 * test runner. Keep them briefly: while the debugger is on, WebAssembly is slow.
 */
export class Breakpoints {
  static #made = 0
  readonly #session = connected()
  readonly #key = `protocol-notebook.breakpoints.${++Breakpoints.#made}`
  /** The places of those that have not been hit, by their names. */
  readonly waiting = new Map<string, string>()
  /** V8 allows one breakpoint at a place, so its condition tries all the tests that wait there, by their names. */
  readonly #places = new Map<string, { location: Debugger.Location; tests: Map<string, string>; id?: string }>()
  readonly #hit = new Set<string>()

  constructor() {
    Reflect.set(globalThis, Symbol.for(this.#key), this.#hit)
    post(this.#session, 'Debugger.enable', {})
  }

  /**
   * Sets one wherever the engine can stop in a range of one function.
   *
   * @param test an expression. With it, only the first is set, and is hit only if the expression is true there.
   * @returns their names
   */
  add(start: Debugger.Location, end: Debugger.Location, test?: string): string[] {
    const range = { start, end, restrictToFunction: true }
    const { locations } = post<{ locations: Debugger.Location[] }>(
      this.#session,
      'Debugger.getPossibleBreakpoints',
      range,
    )
    return (test ? [locations[0] ?? start] : locations).map((location) => {
      const place = `${location.scriptId}:${location.lineNumber}:${location.columnNumber}`
      const name = `${place} ${test}`
      if (this.waiting.has(name)) return name
      this.waiting.set(name, place)
      getOrMake(this.#places, place, () => ({ location, tests: new Map() })).tests.set(name, test ?? 'true')
      this.#renew(place)
      return name
    })
  }

  removeHit(): void {
    for (const name of this.#hit) {
      const place = this.waiting.get(name)!
      this.waiting.delete(name)
      this.#places.get(place)!.tests.delete(name)
      this.#renew(place)
    }
    this.#hit.clear()
  }

  #renew(place: string): void {
    const breakpoint = this.#places.get(place)!
    const { location, tests, id } = breakpoint
    if (id) post(this.#session, 'Debugger.removeBreakpoint', { breakpointId: id })
    if (tests.size === 0) return void this.#places.delete(place)
    const hit = `globalThis[Symbol.for('${this.#key}')]`
    const tries = [...tests].map(([name, test]) => `try { if (${test}) ${hit}.add(${JSON.stringify(name)}) } catch {}`)
    const parameters = { location, condition: `${tries.join(' ')} false` }
    breakpoint.id = post<{ breakpointId: string }>(this.#session, 'Debugger.setBreakpoint', parameters).breakpointId
  }

  close(): void {
    this.#session.disconnect()
    Reflect.deleteProperty(globalThis, Symbol.for(this.#key))
  }
}

/** Takes some tens of milliseconds, so each call also serves {@link urlOf}. */
function listScripts(session: Session): Debugger.ScriptParsedEventDataType[] {
  const scripts: Debugger.ScriptParsedEventDataType[] = []
  session.on('Debugger.scriptParsed', ({ params }) => scripts.push(params))
  post(session, 'Debugger.enable', {})
  for (const { scriptId, url, sourceMapURL } of scripts) {
    urls.set(scriptId, url.replaceAll('\\', '/'))
    if (sourceMapURL) sourceMapUrls.set(scriptId, sourceMapURL)
  }
  return scripts
}

/** The session evaluates in the thread's main context, but Jest runs this code in another one. */
const mainGlobal: object = runInThisContext('globalThis')

/** Global property through which objects pass between this code and the session. */
const hook = Symbol.for('protocol-notebook.closures')
const hookExpression = `globalThis[Symbol.for('${hook.description}')]`

/** Node's type declarations lack the private fields. */
type Slots = Partial<Record<'internalProperties' | 'privateProperties', Runtime.InternalPropertyDescriptor[]>>

/** Turns the inspector's handle of a value into the value. */
type Fetch = (remote?: Runtime.RemoteObject) => unknown

/** @param read gets the object's hidden slots */
const readSlots = <T>(object: object, read: (slots: Slots, fetch: Fetch) => T): T =>
  withRemote(object, (session, objectId, fetch) =>
    read(post(session, 'Runtime.getProperties', { objectId, ownProperties: true }), fetch),
  )

/** @param work gets the id by which the session knows the object */
function withRemote<T>(object: object, work: (session: Session, id: string | undefined, fetch: Fetch) => T): T {
  return inOneSession(() => {
    const session = (shared!.session ??= connected())
    const fetch: Fetch = (slot) => {
      const numeral = slot?.unserializableValue
      if (numeral) return slot.type === 'bigint' ? BigInt(numeral.slice(0, -1)) : Number(numeral)
      if (!slot?.objectId) return slot?.value
      const functionDeclaration = `function () { ${hookExpression} = this }`
      post(session, 'Runtime.callFunctionOn', { objectId: slot.objectId, functionDeclaration })
      return Reflect.get(mainGlobal, hook)
    }
    return withObjectId(session, object, (objectId) => work(session, objectId, fetch))
  })
}

function withObjectId<T>(session: Session, object: object, work: (objectId: string | undefined) => T): T {
  Reflect.set(mainGlobal, hook, object)
  const level = defer(() => Reflect.deleteProperty(mainGlobal, hook))
  try {
    return work(
      post<Runtime.EvaluateReturnType>(session, 'Runtime.evaluate', { expression: hookExpression }).result.objectId,
    )
  } finally {
    unwind(level)
  }
}

let shared: { session?: Session } | undefined

/** Runs work that may read many objects. They share a session, which halves the time for each. */
export function inOneSession<T>(work: () => T): T {
  if (shared) return work()
  // A timeout may come between any two of these statements, and must not leave a closed session behind.
  const own: { session?: Session } = {}
  const level = defer(() => {
    shared = undefined
    own.session?.disconnect()
  })
  try {
    shared = own
    return work()
  } finally {
    unwind(level)
  }
}

function connected(): Session {
  const session = new Session()
  session.connect()
  return session
}

/** The end of a session releases its objects, and turns its debugger off. */
function withSession<T>(work: (session: Session) => T): T {
  const session = connected()
  const level = defer(() => session.disconnect())
  try {
    return work(session)
  } finally {
    unwind(level)
  }
}

/** Lets a time limit step in before anyone reads the answer of a command that it may have cut short. */
export const commandHooks: { after?: () => void } = {}

/** Sends a command and returns its result. A session that is connected to its own thread answers at once. */
function post<R>(session: Session, method: string, parameters: object): R {
  workDone.inspectorCalls++
  let answer: { error: Error | null; result?: object } | undefined
  // If a timeout ends this call, the callback gets an error later, and nobody could catch it there.
  session.post(method, parameters, (error: Error | null, result?: object) => {
    answer = { error, result }
  })
  commandHooks.after?.()
  if (answer?.error) throw answer.error
  return answer?.result as R
}
