/** Decides what a plain action would do, given the actual values of its arguments. */
import { instanceOf, isOpaque } from '../../../common/util/instances.js'
import { isBuiltinMethod } from '../../code/effects/builtins.js'
import type { Reading } from '../../code/effects/reader.js'
import { anyKey, type Client, type Key, type Path, pathText, type Use } from '../../code/effects/things.js'
import type { AnyFunction } from '../../code/functions.js'
import { hasBuiltinMethods, isActorOf, isData, isObject, itemsOf, propertyOf } from '../../code/objects.js'
import { isPlaceholder, storageNames } from '../../code/standIns.js'
import { mutators } from '../../code/syntax.js'
import { fieldsOf } from '../values/instances/classes.js'
import type { Readings } from './readings.js'

export interface Info {
  readonly context: object
  readonly event?: object
  readonly self?: object
  readonly system?: unknown
}

export interface Conduct {
  /** Description of its possible side effect; `undefined` if it has none. */
  touches: string | undefined
  sends: boolean
  changesContext: boolean
  /** Keys of the clients and stores in the context whose state it may change. */
  readonly changedClients: Set<string>
  /** The clients and functions in its arguments that it uses. */
  readonly clients: Client[]
}

/** @param readsStorage do the steps of the machine depend on browser storage? */
export function conductOf(
  reading: Reading,
  { context, event, system }: Info,
  params: unknown,
  readings: Readings,
  readsStorage: () => boolean,
): Conduct {
  const uses = new Uses({ context, event, params }, system, readings)
  uses.add(reading)
  const { conduct } = uses
  if (conduct.touches || conduct.sends || conduct.changesContext || reading.laterEvents.size > 0) return conduct
  if (reading.registryCall && !reading.fails) conduct.touches = `calls ${reading.registryCall}`
  else if (uses.storage) {
    // Items that nothing reads would only multiply the states.
    if (!reading.fails && !readsStorage()) conduct.touches = `uses ${uses.storage}`
  }
  // An action that only uses the clock or randomness, such as logging with a timestamp, counts as a side effect.
  else if (reading.varies && !reading.asserts) conduct.touches = 'reads the clock or draws a random number'
  return conduct
}

/** Resolves the argument paths that a function uses, such as `context.client.charge`, against actual values. */
class Uses {
  readonly conduct: Conduct = {
    touches: undefined,
    sends: false,
    changesContext: false,
    changedClients: new Set(),
    clients: [],
  }
  /** Name of a browser storage that is used. */
  storage: string | undefined
  readonly #added: Reading[] = []
  /** Context key of the client (an external object) that the last resolved path entered. */
  #client: Key | undefined

  constructor(
    readonly given: Pick<Info, 'context'> & Record<string, unknown>,
    readonly system: unknown,
    readonly readings: Readings,
  ) {}

  add(reading: Reading): void {
    if (this.#added.includes(reading)) return
    this.#added.push(reading)
    this.conduct.touches ??= reading.touches
    this.storage ??= reading.storage
    this.conduct.sends ||= reading.sends
    this.conduct.changesContext ||= reading.changesContext
    for (const use of reading.uses.values()) this.#follow(use, this.given, 0, false)
  }

  /**
   * @param at how many keys of `use.path` were followed to reach `value`
   * @param isInClient true inside an object that is not part of the state
   */
  #follow(use: Use, value: unknown, at: number, isInClient: boolean): void {
    const { how, path } = use
    const last = path.at(-1)
    if (storageNames.has(value)) {
      this.storage = storageNames.get(value)
      return
    }
    if (isPlaceholder(value)) {
      this.#touch('uses', path)
      return
    }
    if (isActorOf(this.system, value)) {
      this.conduct.sends ||= how === 'hands over' ? at === path.length : last === 'send' || last === 'stop'
      return
    }
    if (value === undefined || value === null) {
      // The model has left out a client or a callback that the app provides.
      const isOfApp = last !== 'send' && last !== anyKey && !isBuiltinMethod(last)
      if (how === 'calls for its effect' && isOfApp) this.#touch('calls', path)
      return
    }
    // An instance that this step has made or copied is not canonical yet.
    const isInstance = isObject(value) && (path[0] === 'params' ? instanceOf(value) : fieldsOf(value)) !== undefined
    const isForeign = isInClient || (isObject(value) && (isOpaque(value) || !(isData(value) || isInstance)))
    if (isForeign && !isInClient) {
      this.#client = path[at - 1]
      if (at < path.length) this.conduct.clients.push({ path: path.slice(0, at), value: value as object })
    }
    if (at === path.length) {
      if (how === 'assigns') this.#change(isForeign, path)
      return
    }
    const key = path[at]
    if (isObject(value) && key !== anyKey && isForeign && !hasBuiltinMethods(value)) {
      const getter = propertyOf(value, key)?.get
      if (getter && how !== 'hands over') this.#read(getter, value, path.slice(0, at))
      if (getter && (how === 'hands over' || this.conduct.touches)) return
    }
    if (at < path.length - 1 || how === 'assigns' || how === 'hands over') {
      for (const part of partsAt(value, key)) this.#follow(use, part, at + 1, isForeign)
    } else if (hasBuiltinMethods(value) && isBuiltinMethod(key)) {
      if (mutators.has(key as string)) this.#change(isForeign, path.slice(0, -1))
    } else if (key === anyKey && isForeign) this.#touch('calls', path)
    else {
      const isOfValue = !isForeign && isInstance
      for (const part of partsAt(value, key)) {
        if (typeof part === 'function' && !isForeign && !isInstance) this.conduct.clients.push({ path, value: part })
        if (typeof part !== 'function' || isPlaceholder(part)) this.#follow(use, part, at + 1, isForeign)
        else if (isOfValue && value instanceof AbortController) this.#change(false, path)
        // A stubbed client may do nothing, but the real one would have an effect.
        else if (how === 'calls for its effect' && !isOfValue)
          this.#call(part as AnyFunction, value as object, isForeign, path)
        else {
          const { returnsObject } = this.#read(part as AnyFunction, value as object, path.slice(0, -1))
          if (returnsObject && isForeign) this.#touch('calls', path)
          if (isForeign && this.readings.ofClient(part as AnyFunction, value as object, true, this.system).mayWrite)
            this.conduct.changedClients.add(String(this.#client))
        }
      }
    }
  }

  #read(method: AnyFunction, holder: object, owner: Path): Reading {
    const reading = this.readings.ofMethod(method, holder, owner, this.system)
    this.add(reading)
    return reading
  }

  #change(isForeign: boolean, path: Path): void {
    if (isForeign) {
      this.#touch('changes', path)
      this.conduct.changedClients.add(String(this.#client))
    } else this.conduct.changesContext = true
  }

  #call(method: AnyFunction, owner: object, isForeign: boolean, path: Path): void {
    this.#touch('calls', path)
    const { sends, mayWrite } = this.readings.ofClient(method, owner, false, this.system)
    this.conduct.sends ||= sends
    // Parameters and events may hold a client of the context.
    const { context } = this.given
    const keys =
      path[0] === 'context'
        ? [String(isForeign ? this.#client : path.at(-2))]
        : Object.keys(context).filter((key) => Reflect.get(context, key) === owner)
    if (mayWrite) for (const key of keys) this.conduct.changedClients.add(key)
  }

  #touch(verb: string, path: Path): void {
    this.conduct.touches ??= `${verb} ${pathText(path)}`
  }
}

function partsAt(value: unknown, key: Key): unknown[] {
  if (key !== anyKey) return [(value as Record<string, unknown>)[key]]
  return isObject(value) ? itemsOf(value) : typeof value === 'string' ? [value] : []
}
