/**
 * Static analysis of what a plain function may do. It parses the function's source and follows its calls into helpers,
 * methods and packages, getting the values of closures from V8's inspector.
 */

import { EventEmitter } from 'node:events'
import { getOrMake } from '../../../common/util/collections.js'
import { traitsOf } from '../../../common/util/globals.js'
import { type AnyFunction, referencesOf } from '../functions.js'
import { capturesThis, receiversOfCall } from '../graph/arrows.js'
import { variablesOf } from '../inspector.js'
import {
  hasBuiltinMethods,
  hasSetter,
  isActorOf,
  isData,
  isModule,
  isObject,
  isPlainObject,
  isReadOnly,
  propertyOf,
  refusesWrite,
} from '../objects.js'
import { sinceLastCheck } from '../perCheck.js'
import { inspect, isStorageName } from '../standIns.js'
import { type Class, type FunctionNode, mutators } from '../syntax.js'
import { continuations, creators, isBuiltinMethod, iterators } from './builtins.js'
import { throughFunction, throughMethod } from './flows.js'
import { Members } from './members.js'
import { type Origin, Origins } from './origins.js'
import { Reads } from './reads.js'
import {
  actor,
  anyKey,
  argumentsOf,
  type Call,
  type Client,
  type Findings,
  type Frame,
  fieldOf,
  isCallback,
  isFunction,
  type Key,
  listOf,
  made,
  mayHoldActor,
  noFindings,
  nothing,
  ownActor,
  ownSend,
  type Path,
  pathText,
  promise,
  type Scope,
  type Thing,
  type Things,
  type Use,
  union,
  unknown,
  variableOf,
  world,
} from './things.js'
import { isUtility, startsChain, throughUtility, utilityName } from './utilities.js'
import { type Meaning, Walker } from './walker.js'

/**
 * Limits on one analysis: syntax nodes in total, syntax nodes once a side effect is found, and depth of calls into
 * packages whose result is used.
 */
const max = { nodes: 200_000, nodesOfEffect: 1000, computing: 4 }

/** Built-ins whose change to an object cannot be undone. */
const irreversible = /^(Object|Reflect)\.(freeze|seal|preventExtensions|definePropert|setPrototypeOf)/

const engine: Frame = { isOfPackage: false, isEntry: false, isUsed: false, computing: 0, result: nothing }

export interface Reading extends Readonly<Findings> {
  /** True if the analysis holds for every closure that the same code creates from this source. */
  readonly isGeneral: boolean
}

/** Whose variables may a function change, without that counting as a side effect? The user's include imported files. */
export type Owner = 'nobody' | 'notebook' | 'user'

/**
 * Analyses what a plain action may do, without running it.
 *
 * @param system the XState `system` that the action gets
 */
export const readAction = (action: AnyFunction, system: unknown, owner: Owner): Reading =>
  read(system, owner, (reader) => reader.action(action))

/** Analyses an action again, now that a client in its arguments is known. That shows what its calls there change. */
export const readActionWith = (action: AnyFunction, client: Client, system: unknown): Reading =>
  read(system, 'nobody', (reader) => reader.action(action, client))

/**
 * Analyses a function that an action receives through its arguments.
 *
 * @param holder the object that has it
 * @param owner path of that object
 */
export const readMethod = (method: AnyFunction, holder: object, owner: Path, system: unknown): Reading =>
  read(system, 'nobody', (reader) => reader.method(method, holder, owner))

/** Analyses a call of a client's method, with any arguments. @param isUsed does the caller use the result? */
export const readClientCall = (method: AnyFunction, client: object, isUsed: boolean, system: unknown): Reading =>
  read(system, 'nobody', (reader) => reader.clientCall(method, client, isUsed))

const writers = sinceLastCheck(() => new Map<AnyFunction, Reading['written']>())

/** The variables that a predicate of states assigns, and the objects that it changes, which outlive its call. */
export const outsideWritesOf = (predicate: AnyFunction): Reading['written'] =>
  getOrMake(writers(), predicate, () => read(undefined, 'notebook', (reader) => reader.predicate(predicate)).written)

export const writesOutside = (predicate: AnyFunction): boolean => outsideWritesOf(predicate).size > 0

/** What guards, assigners or predicates read outside of themselves. */
export function readsOf(functions: readonly AnyFunction[]): Reads {
  const reads = new Reads()
  for (const each of functions) read(undefined, 'notebook', (reader) => reader.predicate(each), reads)
  return reads
}

function read(system: unknown, owner: Owner, work: (reader: Reader) => Reading, reads?: Reads): Reading {
  try {
    return inspect(() => work(new Reader(system, owner, reads)))
  } catch (error) {
    // For example, a module's getter threw. That is not the machine's error, but the function may then do anything.
    return {
      ...noFindings(),
      touches: `cannot be read (${String(error)})`,
      sends: true,
      mayWrite: true,
      isGeneral: false,
    }
  }
}

const foreign = world('an argument')

const isOuter = (thing: Thing): boolean => thing.kind === 'outer' && isObject(thing.value)

/** An object of a class, whose methods may change it. Others only group functions, as a module does. */
const isInstance = (thing: Thing): boolean =>
  thing.kind === 'outer' && typeof thing.value === 'object' && !isPlainObject(thing.value) && !isModule('', thing.value)

/** Is a thing code or data of the user that the analysis cannot follow? */
const isHidden = (thing: Thing): boolean =>
  thing.kind === 'world' && /^(Super|a proxy|a client|Class\w+)$/.test(thing.name)

const isStorage = (thing: Thing): thing is Thing & { kind: 'builtin' } =>
  thing.kind === 'builtin' && isStorageName(thing.name)

class Reader implements Meaning {
  readonly #found = noFindings()
  readonly #members: Members
  readonly #walker = new Walker(this)
  readonly #origins = new Origins()
  /** Stack of the calls being analysed, each with its function arguments. */
  readonly #stack: { readonly node: object; readonly callbacks: readonly unknown[] }[] = []
  /** What each chain of lodash holds. */
  readonly #chains = new Map<Thing, Things>()
  /** The top-level call in the action through which the analysis got here. */
  #through = ''
  /** Call depth of the analysis, not counting closures that the analysed functions create. */
  #depth = 0
  /** Counts throws, prints and callbacks into user code: harmless reasons for making a call whose result is unused. */
  #purposes = 0
  /** True if the analysis depends on the values of captured variables, so other closures cannot reuse it. */
  #isParticular = false
  /** Number of enclosing callbacks that were handed to code which is not analysed. */
  #deferrals = 0
  /** The object that has the method which is analysed. */
  #holder: Things = nothing

  constructor(
    readonly system: unknown,
    readonly owner: Owner,
    readonly reads?: Reads,
  ) {
    this.#members = new Members(system)
  }

  action(action: AnyFunction, client?: Client): Reading {
    const members = this.#members
    const scopes = this.#origins.begin(action)
    const [context, event, params] = ['context', 'event', 'params'].map((name) => members.argument([name], client))
    const info = [made(Object.entries({ context, event, self: ownActor, system: actor }))]
    this.call(members.of(action), {
      self: nothing,
      args: [info, params],
      isUsed: false,
      from: engine,
      text: action.name,
    })
    // A sample may have a timestamp: the node's clock shows the virtual time.
    this.#found.varies ||= Boolean(this.#found.readsClock) && this.#found.written.size === 0
    const used = new Set(referencesOf(action).map(({ name }) => name))
    const isAlike = (value: unknown) =>
      isActorOf(this.system, value) || (value != null && isData(value) && !(isObject(value) && this.#isParticular))
    const captured = scopes?.slice(0, -1).flatMap(variablesOf)
    const isGeneral = captured?.every(([name, value]) => !used.has(name) || isAlike(value)) ?? false
    return { ...this.#found, isGeneral }
  }

  predicate(predicate: AnyFunction): Reading {
    this.#origins.begin(predicate)
    const args = ['state', 'next', 'action'].map((name) => this.#members.given([name]))
    const call = { self: nothing, args, isUsed: true, from: engine, text: predicate.name }
    const result = this.call(this.#members.of(predicate), call)
    this.reads?.result(result)
    return { ...this.#found, isGeneral: false }
  }

  method(method: AnyFunction, holder: object, owner: Path): Reading {
    this.#holder = this.#members.of(holder)
    const call = { self: this.#members.given(owner), args: [], isUsed: false, from: engine }
    const text = pathText([...owner, method.name])
    const result = this.call(this.#members.of(method), { ...call, text })
    this.#found.returnsObject = result.some((thing) => thing.kind !== 'outer' || isObject(thing.value))
    return { ...this.#found, isGeneral: false }
  }

  clientCall(method: AnyFunction, client: object, isUsed: boolean): Reading {
    // The method is not the action itself, in which any `send` may be that of an actor.
    this.#depth++
    const call = { self: this.#members.of(client), args: [], rest: unknown, isUsed, from: engine, text: method.name }
    this.call(this.#members.of(method), call)
    return { ...this.#found, isGeneral: false }
  }

  text(value: string): Things {
    return this.#members.of(value)
  }

  member(of: Things, key: Key, from: Frame): Things {
    for (const thing of of) if (isStorage(thing)) this.#found.storage = thing.name
    const get = (getter: Things, self: Things) => {
      const [thing] = getter
      // A getter of Node.js may load a module, but it has no effect.
      if (thing?.kind !== 'outer' || !('node' in this.#origins.of(thing.value as AnyFunction, self, from)))
        return unknown
      return this.call(getter, { self, args: [], isUsed: true, from, text: String(key) })
    }
    const parts = union(...of.map((thing) => this.#members.member(thing, key, get)))
    if (!from.isOfPackage) this.reads?.member(of, key, parts)
    return parts
  }

  read(name: string, value: Things, from: Frame): void {
    if (!from.isOfPackage) this.reads?.variable(name, value)
    const [thing] = value
    const isMissing = thing?.kind === 'world' && !(name in globalThis) && !this.#origins.hasVariable(name)
    if (isMissing && !from.isOfPackage) this.#touch(`uses ${name}`, from)
  }

  fails(from: Frame): void {
    // An error of an asynchronous function or a callback does not reach the actor.
    if (this.#stack.length === 1 && !from.isOfPackage && !('async' in this.#stack[0].node && this.#stack[0].node.async))
      this.#found.fails = true
  }

  throws(from: Frame): void {
    if (!from.isOfPackage) this.#found.asserts = true
    if (from.computing === 0) this.#purposes++
  }

  assign(name: string, value: Things, from: Frame): void {
    // In a package call assumed to be pure, only the entry function's writes count: a store updates its state there,
    // while deeper writes are caches.
    if (from.computing > 0 && !from.isEntry) return
    this.#found.written.add(name).add(variableOf(name))
    this.#found.mayWrite ||= this.#origins.hasVariable(name)
    if (!this.#mayChangeOwn(from) || !this.#origins.hasVariable(name)) this.#touch(`changes ${name}`, from)
    this.#handOver(value, from)
  }

  write(target: Things, key: Key, value: Things, from: Frame, text: string): void {
    if (from.computing === 0 || from.isEntry) this.#mayChange(from.isOfPackage ? target.filter(isOuter) : target)
    this.#suspect(
      target.filter(({ kind }) => kind === 'world'),
      from,
    )
    this.#found.stores ||= target.some(isStorage)
    for (const thing of target) {
      if (thing.kind === 'made') thing.fields.set(key, union(thing.fields.get(key) ?? nothing, value))
      else if (thing.kind === 'closure' || thing.kind === 'actor') continue
      else if (isStorage(thing)) this.#found.storage = thing.name
      // Ignore a write to a package's cache. Storing a user's callback is different: that adds a subscriber.
      else if (from.computing > 0 && !(thing.kind === 'outer' && value.some(isCallback))) continue
      else if (thing.kind === 'given') this.#use('assigns', thing.path)
      else if (thing.kind === 'outer' && typeof thing.value === 'string') continue
      else if (thing.kind === 'outer' && refusesWrite(thing.value, key)) this.#found.changesContext = true
      else if (thing.kind !== 'unknown' || !from.isOfPackage) {
        if (thing.kind === 'outer') this.#found.written.add(thing.value).add(fieldOf(thing.value as object, key))
        if (!from.isOfPackage) this.#found.written.add(text)
        if (!this.#mayChangeOwn(from) || !this.#isOwnField(thing, key)) this.#touch(`changes ${text}`, from)
        this.#handOver(value, from)
      }
    }
  }

  /** Notes that a write, or code that is not analysed, may change these. An untracked value may be any object. */
  #mayChange(things: Things): void {
    this.#found.mayWrite ||= things.some((thing) => isOuter(thing) || thing.kind === 'unknown' || isHidden(thing))
  }

  /** Notes that the user's code has other code change these. */
  #suspect(things: Things, from: Frame): void {
    for (const thing of from.isOfPackage ? nothing : things) {
      if (thing.kind === 'world' && thing.proxy) this.#found.suspected.add(thing.proxy)
      else if (thing.kind === 'outer' && isInstance(thing)) this.#found.suspected.add(thing.value as object)
    }
  }

  /** What imported code changes can be the queue of a client, which is sent later unless the change is undone. */
  #mayChangeOwn({ script, isOfPackage }: Frame): boolean {
    return this.owner === 'user' ? !isOfPackage : this.owner === 'notebook' && this.#origins.isOfNotebook(script)
  }

  #isOwnField(thing: Thing, key: Key): boolean {
    if (thing.kind !== 'outer' || !isObject(thing.value) || thing.value === process.env) return false
    if (this.owner !== 'user' && this.#members.isImported(thing)) return false
    // Setters are not analysed.
    return key === anyKey ? !hasSetter(thing.value) : propertyOf(thing.value, key)?.set === undefined
  }

  /** `emit` of Node's `EventEmitter` does what the listeners do. Those of every event count. */
  #emit(call: Call): void {
    this.#isParticular = true
    for (const thing of call.self) {
      if (thing.kind !== 'outer' || !(thing.value instanceof EventEmitter) || this.#members.isImported(thing)) {
        this.#touch(`calls ${call.text}`, call.from)
        continue
      }
      const emitter = thing.value
      for (const listener of emitter.eventNames().flatMap((name) => emitter.listeners(name))) {
        this.call(this.#members.of(listener), { ...call, self: [thing], args: call.args.slice(1), isUsed: false })
      }
    }
  }

  callMethod(key: Key, call: Call): Things {
    if (continuations.has(key as string)) {
      if (call.from.computing === 0) this.#touch(`waits for ${call.text.replace(/\.\w+$/, '')}`, call.from)
      this.#unread(call)
      return promise
    }
    const isBuiltin = isBuiltinMethod(key) && !/^(call|apply|bind)$/.test(key as string)
    this.#isParticular ||= !isBuiltin && call.self.length === 0
    const data: Thing[] = []
    const results: Things[] = []
    for (const thing of call.self) {
      const own = { ...call, self: [thing] }
      const chained = this.#chains.get(thing)
      if (chained) {
        const held = throughUtility(this, String(key), { ...call, args: [chained, ...call.args] })
        if (key !== 'value') results.push(this.#chain(held))
        continue
      }
      if (thing === this.#members.missingEntry && !isBuiltin && !call.from.isOfPackage)
        this.#found.registryCall ??= call.text
      if (thing.kind === 'actor') results.push(this.#onActor(key, call))
      else if (thing.kind === 'given') {
        if (isBuiltin) data.push(thing)
        results.push(this.#onGiven([...thing.path, key], own))
      } else if (isFunction(thing) && (key === 'call' || key === 'apply' || key === 'bind')) {
        results.push(this.#indirect(key, own))
      } else if (key === anyKey && thing.kind === 'outer' && !isData(thing.value) && call.from.computing === 0) {
        results.push(this.call(world('a client'), own))
      } else if (isBuiltin && this.#lacks(thing, key as string, call.from)) data.push(thing)
      else {
        // An untracked value might be an actor, so assume that its `send` sends an event.
        if (thing.kind === 'unknown' && key === 'send' && this.#depth <= 1) this.#found.sends = true
        results.push(this.call(this.member([thing], key, call.from), own))
      }
    }
    if (isBuiltin && (data.length > 0 || call.self.length === 0)) {
      results.push(throughMethod(this, key as string, { ...call, self: data }))
    }
    return union(...results)
  }

  /** Does this method name resolve to JavaScript's built-in method? */
  #lacks(thing: Thing, key: string, from: Frame): boolean {
    if (thing.kind === 'outer') return hasBuiltinMethods(thing.value)
    if (thing.kind === 'builtin') return thing.name.startsWith('process.env.')
    if (thing.kind !== 'made') return thing.kind === 'unknown' && (from.isOfPackage || iterators.has(key))
    return !thing.fields.has(key) && !this.member(thing.bases, key, from).some(isFunction)
  }

  #onActor(key: Key, call: Call): Things {
    if (key === 'send' && call.self[0] === ownActor[0] && this.#noteLaterEvents(call)) return nothing
    if (key === anyKey || /^(_?send|start|stop)$/.test(key)) return this.#callBuiltin('send', call)
    if (key === 'getSnapshot') return this.#members.snapshot()
    return key === 'get' || key === 'getAll' ? actor : nothing
  }

  /** @returns false unless the call of `send` comes after the step, and its event types are known */
  #noteLaterEvents({ args: [event = nothing], from }: Call): boolean {
    if (this.#deferrals === 0 && !from.hasAwaited) return false
    const types = this.member(event, 'type', from).map((thing) => thing.kind === 'outer' && thing.value)
    if (types.length === 0 || !types.every((type) => typeof type === 'string')) return false
    for (const type of types) this.#found.laterEvents.add(type)
    this.#purposes++
    return true
  }

  #onGiven(path: Path, call: Call): Things {
    const key = path.at(-1)
    if (call.from.computing === 0)
      this.#use(call.isUsed || call.from.isOfPackage ? 'calls' : 'calls for its effect', path)
    if (key === 'getSnapshot') return this.#members.snapshot()
    if (iterators.has(key as string)) return nothing
    this.#pass(call)
    this.#handOver(argumentsOf(call), call.from)
    return key === 'send' || key === anyKey || isBuiltinMethod(key) ? nothing : world('a result')
  }

  /** `call`, `apply` or `bind` of a function. */
  #indirect(key: string, call: Call): Things {
    const [self = call.rest ?? nothing, ...args] = call.args
    if (key === 'bind') return [{ kind: 'bound', target: call.self, self, args }]
    if (key === 'call') return this.call(call.self, { ...call, self, args })
    return this.call(call.self, { ...call, self, args: [], rest: this.member(args[0] ?? nothing, anyKey, call.from) })
  }

  call(callee: Things, call: Call): Things {
    if (this.#depth <= 1) this.#through = call.text
    this.#isParticular ||= callee.every((thing) => thing === this.#members.missingEntry)
    return union(...callee.map((thing) => this.#callOne(thing, call)))
  }

  #callOne(thing: Thing, call: Call): Things {
    const { from } = call
    switch (thing.kind) {
      case 'closure': {
        const { isOfPackage } = thing.scope.frame
        if (isOfPackage || !from.isOfPackage) return this.#enter(thing.node, thing.scope, thing.scope.frame, call)
        this.#purposes++
        // A callback may change an object that a package creates for it, such as a draft.
        const known = (things: Things) => things.filter(({ kind }) => kind !== 'unknown' && kind !== 'world')
        return this.#enter(thing.node, thing.scope, thing.scope.frame, {
          ...call,
          args: call.args.map(known),
          rest: known(call.rest ?? nothing),
        })
      }
      case 'bound':
        return this.call(thing.target, { ...call, self: thing.self, args: [...thing.args, ...call.args] })
      case 'outer':
        return typeof thing.value === 'function' ? this.#callOuter(thing.value as AnyFunction, call) : nothing
      case 'given':
        return this.#onGiven(thing.path, call)
      case 'builtin':
        if (thing === ownSend[0] && this.#noteLaterEvents(call)) return nothing
        return this.#callBuiltin(thing.name, call)
      case 'actor':
        return actor
      case 'made':
        return nothing
      case 'world':
        this.#mayChange([thing])
        if (!call.isUsed) this.#suspect([thing], from)
        // Even a pure package may call optional hooks that are unset, or probe for browser APIs.
        if (from.computing === 0 || /^(fetch|set(Timeout|Interval)|WebSocket)$/.test(thing.name))
          this.#touch(`calls ${call.text}`, from)
        return this.#unread(call)
      case 'unknown':
        if (!from.isOfPackage) this.#mayChange(argumentsOf(call).filter(isOuter))
        if (!call.isUsed && from.computing === 0 && (!from.isOfPackage || call.self.length > 0))
          this.#touch(`calls ${call.text}`, from)
        return this.#unread(call)
    }
  }

  #callBuiltin(name: string, call: Call): Things {
    const method = /\.prototype\.(\w+)$/.exec(name)?.[1]
    if (isStorageName(name.split('.')[0])) {
      this.#found.stores ||= /\.(setItem|removeItem|clear)$/.test(name)
      return nothing
    }
    if (method && !call.isUsed && !iterators.has(method)) this.#mayChange(call.self.filter(isInstance))
    this.#pass(call)
    const isShared = (thing: Thing) => thing.kind === 'unknown' || (thing.kind === 'outer' && !isReadOnly(thing.value))
    if (this.owner === 'user' && irreversible.test(name) && call.args[0]?.some(isShared))
      this.#touch(`calls ${call.text}`, call.from)
    const { conduct } = traitsOf(name)
    if (conduct === 'prints' || name === 'send') this.#purposes++
    if (name === 'send') this.#found.sends = true
    else if (this.owner !== 'nobody' && conduct === 'reads the clock') this.#found.readsClock = true
    else if (conduct === 'reads the clock' || conduct === 'varies')
      this.#found.varies ||= name !== 'Date' || call.args.length === 0
    else if (conduct === 'acts') {
      if (call.from.computing === 0 || name.startsWith('process.')) this.#touch(`calls ${call.text}`, call.from)
      this.#unread(call)
      return name.startsWith('Promise') ? promise : unknown
    } else if (method === 'call' || method === 'apply' || method === 'bind') return this.#indirect(method, call)
    else return method ? throughMethod(this, method, call) : throughFunction(this, name, call)
    return nothing
  }

  #callOuter(callee: AnyFunction, call: Call): Things {
    if (callee === EventEmitter.prototype.emit && !call.from.isOfPackage) {
      if (this.owner === 'user' || !this.#mayChangeOwn(call.from)) this.#touch(`calls ${call.text}`, call.from)
      this.#emit(call)
      return this.#mayChangeOwn(call.from) ? nothing : this.#unread(call)
    }
    const origin = this.#origins.of(callee, call.self, call.from)
    if (origin.kind !== 'author' && origin.kind !== 'bound') {
      this.#pass(call)
      if (!call.isUsed) this.#suspect(call.self, call.from)
    }
    // The writes of Node.js are not analysed, and those of a package whose result is used count as caches.
    const isForEffect = mutators.has(callee.name) || (!call.isUsed && /^(host|computation)$/.test(origin.kind))
    if (isForEffect && origin.kind !== 'author' && !call.from.isOfPackage) this.#mayChange(call.self.filter(isInstance))
    switch (origin.kind) {
      case 'library':
        if (creators.has(origin.name) && !call.isUsed) this.#found.drops ??= origin.name
        // `assertEvent` depends on the event alone, so it cannot make a step depend on the user's memory.
        if (origin.name === 'assertEvent' && this.owner !== 'user') this.throws(call.from)
        return creators.has(origin.name) ? nothing : union(listOf(argumentsOf(call)), argumentsOf(call))
      case 'bound': {
        const [target, self, ...args] = origin.parts.map((value) => this.#members.of(value))
        return this.#callOne({ kind: 'bound', target, self, args }, call)
      }
      case 'chance':
        return this.#callBuiltin('crypto.randomUUID', call)
      case 'host':
        this.#touch(`calls ${call.text}`, call.from)
        return this.#unread(call)
      case 'assertion':
      case 'computation':
        if (origin.kind === 'assertion') {
          this.fails(call.from)
          this.throws(call.from)
        }
        this.#handOver(argumentsOf(call).filter(isFunction), call.from)
        return nothing
    }
    if (call.from.isOfPackage || !isUtility(callee, origin.url)) return this.#callSource(callee, origin, call)
    const name = utilityName(call)
    const result = this.#callSource(callee, origin, call)
    if (startsChain(callee, name)) return union(result, this.#chain(call.args[0] ?? nothing))
    const parts = throughUtility(this, name, call)
    // The source of `clone` returns its argument, but only if that is no object.
    if (name.startsWith('clone')) return result.filter(({ kind }) => kind !== 'given')
    return union(result, parts)
  }

  #chain(held: Things): Things {
    const chain = made()
    this.#chains.set(chain, held)
    return [chain]
  }

  #callSource(callee: AnyFunction, origin: Extract<Origin, { node: unknown }>, call: Call): Things {
    const { node, scopes, script } = origin
    const isOfPackage = origin.kind === 'package'
    this.#isParticular ||= this.#depth > 0
    // After the first side effect, the only open question is whether the action also sends. For that it is enough to
    // analyse user code that may receive an actor.
    const isFar = this.#walker.visited > max.nodesOfEffect && !mayHoldActor(union(call.self, argumentsOf(call)))
    if (this.#found.touches && (isOfPackage || isFar)) {
      this.#found.mayWrite ||= !isOfPackage
      if (!call.from.isOfPackage && !call.isUsed)
        this.#mayChange(union(call.self.filter(isInstance), argumentsOf(call).filter(isOuter)))
      return this.#unread(call)
    }
    const captured = this.#members.around(scopes)
    const around = (name: string) => (name === 'this' ? this.#thisOf(callee, call) : captured(name))
    const isConstructed = call.isNew === true
    const self = isConstructed ? [made([], this.#members.of(callee.prototype))] : call.self
    const base = this.#members.of(Object.getPrototypeOf(callee))
    const before = this.#outcome(call)
    const writes = this.#found.written.size
    this.#depth++
    const result = this.#enter(node, around, { isOfPackage, script }, { ...call, self, isNew: false }, base)
    this.#depth--
    for (const owner of isOfPackage || this.#found.written.size === writes ? nothing : call.self)
      if (owner.kind === 'outer' && isObject(owner.value)) this.#found.writers.add(owner.value)
    if (isOfPackage && !call.from.isOfPackage) {
      // A call that does nothing here (an emitter without listeners, a disabled logger) has an effect in the real app.
      const isIdle = !call.isUsed && this.#outcome(call) === before
      if (isIdle || (result.length === 1 && result[0] === promise[0])) this.#touch(`calls ${call.text}`, call.from)
    }
    return isConstructed ? union(self, result) : result
  }

  /**
   * The `this` of an arrow function. It can only be inferred, which may add sends and writes, but must not make an action
   * run. So it also stays a value of the application.
   */
  #thisOf(arrow: AnyFunction, { self }: Call): Things {
    const near = union(self, this.#holder).flatMap((thing) =>
      thing.kind === 'outer' && isObject(thing.value) ? [thing.value] : [],
    )
    const receivers = capturesThis(arrow) ? receiversOfCall(arrow, near) : near
    const things = union(...receivers.map((each) => this.#members.of(each)))
    return union(world('this'), receivers.length > 0 ? things : unknown)
  }

  /** A number that grows when a call does something that the action can notice. */
  #outcome(call: Call): number {
    const fields = argumentsOf(call).flatMap((thing) => (thing.kind === 'made' ? [...thing.fields.values()] : []))
    const changes = [...this.#found.uses.values()].filter(({ how }) => how !== 'hands over')
    return this.#purposes + fields.length + fields.flat().length + changes.length
  }

  /** @param base what a class extends */
  #enter(
    node: FunctionNode | Class,
    parent: Scope['parent'],
    { isOfPackage, script }: Pick<Frame, 'isOfPackage' | 'script'>,
    call: Call,
    base = nothing,
  ): Things {
    const { from, isUsed } = call
    const inherited = Math.max(from.computing, typeof parent === 'function' ? 0 : Math.min(1, parent.frame.computing))
    const computing = isOfPackage ? inherited + Number(isUsed) : 0
    if (computing > max.computing) return this.#unread(call)
    const callbacks = argumentsOf(call)
      .filter(isFunction)
      .map((each) => (each.kind === 'closure' ? each.node : each))
    if (this.#stack.some((each) => each.node === node && callbacks.every((one) => each.callbacks.includes(one))))
      return nothing
    const isClosure = typeof parent !== 'function'
    // Callbacks get a larger budget, because they show whether the action sends.
    if (this.#walker.visited > (isClosure ? 2 : 1) * max.nodes) {
      if (computing === 0) this.#touch(`calls ${call.text}, which is too large to read`, from)
      this.#found.sends ||= isClosure && !isOfPackage
      this.#found.mayWrite = true
      return isClosure ? unknown : this.#unread(call)
    }
    const frame: Frame = { isOfPackage, script, isEntry: !from.isOfPackage, isUsed, computing, result: nothing }
    if (from.hasAwaited) frame.hasAwaited = true
    this.#stack.push({ node, callbacks })
    try {
      if (!('params' in node)) {
        this.#walker.construct(node, parent, frame, call, base)
        return nothing
      }
      if (node.async && from.computing === 0) this.#touch('is asynchronous', from)
      const result = this.#walker.enter(node, parent, frame, call)
      return node.async ? promise : result
    } finally {
      this.#stack.pop()
    }
  }

  /**
   * A call to a function that is not analysed. Assume that it calls every function and sends to every actor passed to
   * it.
   */
  #unread(call: Call): Things {
    this.#pass(call)
    this.#handOver(argumentsOf(call), call.from)
    return unknown
  }

  /** Notes that the result of a call, or an action such as `enqueue.raise`, may depend on any part of its arguments. */
  #pass(call: Call): void {
    const isOfStep = call.self.some(({ kind }) => kind === 'given' || kind === 'actor')
    if ((call.isUsed || isOfStep) && !call.from.isOfPackage) this.reads?.pass(argumentsOf(call))
  }

  #handOver(things: Things, from: Frame, seen = new Set<Thing>()): void {
    for (const thing of things) {
      if (seen.has(thing)) continue
      seen.add(thing)
      if (thing.kind === 'given') this.#use('hands over', thing.path)
      else if (thing.kind === 'actor' || (thing.kind === 'builtin' && thing.name === 'send')) this.#found.sends = true
      else if (thing.kind === 'bound') this.#handOver(union(thing.target, thing.self, ...thing.args), from, seen)
      else if (isCallback(thing)) {
        this.#deferrals++
        this.#callOne(thing, {
          self: nothing,
          args: [],
          rest: this.#found.touches ? foreign : nothing,
          isUsed: false,
          from,
          text: 'a callback',
        })
        this.#deferrals--
      }
      // Skip the action's whole argument: it holds actors, but helpers often read only its `context` or `event`.
      else if (thing.kind === 'made' && !(thing.fields.has('system') && thing.fields.has('event'))) {
        this.#handOver(union(...thing.fields.values()), from, seen)
      }
    }
  }

  #touch(what: string, from: Frame): void {
    const helper = `calls ${this.#through}`
    this.#found.touches ??= from.isOfPackage ? helper : this.#depth > 1 ? `${helper} (which ${what})` : what
  }

  #use(how: Use['how'], path: Path): void {
    this.#found.uses.set(`${how} ${pathText(path)}`, { how, path })
  }
}
