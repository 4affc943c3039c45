/** Finds out whether the steps of a role, or the properties, depend on what a plain action changes outside its machine. */

import { getEventListeners } from 'node:events'
import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import type { Machines, Protocol } from '../../../../protocols/model/index.js'
import { withDescendants } from '../../../../protocols/model/validation/machineNames.js'
import { getOrMake } from '../../../common/util/collections.js'
import { type Reading, readsOf } from '../../code/effects/reader.js'
import type { Reads } from '../../code/effects/reads.js'
import { type AnyFunction, isFunction, sourceOf } from '../../code/functions.js'
import { isMachine, isObject } from '../../code/objects.js'
import { mutators } from '../../code/syntax.js'
import type { Conduct, Info } from './conduct.js'
import type { Readings } from './readings.js'
import { objectsGivenBy } from './readObjects.js'
import {
  childInputsOf,
  consultedBy,
  decidersOf,
  ingredientsOf,
  mayReadStorage,
  type Read,
  readBy,
  startersOf,
} from './sharedState.js'

/** An action with side effects, as a step calls it. */
export interface Effect extends Pick<Conduct, 'changedClients' | 'clients'> {
  readonly action: AnyFunction
  readonly reading: Reading
  readonly info: Info
  /** Source of the action, if it is made by other code of the machine. */
  readonly enqueued: string | undefined
}

type Matters = (action: AnyFunction) => boolean

export class Dependents {
  /** The role's machines as the user wrote them: its own, and those of the children seen so far. */
  readonly #machines = new Set<AnyStateMachine>()
  readonly #read = new Map<string, Read>()
  readonly #consulted = new WeakMap<Reading, readonly Read[]>()
  #given: Read['state'] | undefined
  #readByStarts: Reads | undefined
  #isStorageRead: boolean | undefined

  /** @param restarts may a node start after another has taken a step, or start again? */
  constructor(
    readonly readings: Readings,
    readonly protocol: Protocol | undefined,
    readonly role: string,
    readonly restarts: boolean,
  ) {}

  add(machine: AnyStateMachine): void {
    this.#machines.add(machine)
    this.#read.clear()
    this.#given = undefined
  }

  /** Name of an outside variable or client that the action changes, and that the machine's steps read. */
  certain(effect: Effect): string | undefined {
    const { reading, changedClients, enqueued } = effect
    for (const each of reading.written) {
      const { noticing, words } = this.#readBySteps(effect)
      const global = typeof each === 'string' && /^(?:globalThis|global|process\.env)\.([\w$]+)$/.exec(each)
      const name = global && words.has(global[1]) ? global[0] : noticing(each)
      if (name !== undefined) return name
    }
    // Ignore plain actions: one that refers to a client is usually a side effect itself.
    const client = [...changedClients].find((key) => this.#readBy('clients', isBuiltin, enqueued).words.has(key))
    return client ?? this.#fed(reading)
  }

  /** Name of something that the action may change, and that a step or a property may read. */
  possible(effect: Effect): string | undefined {
    const { written, suspected, stores, storage } = effect.reading
    return (
      this.inData(effect) ??
      nameOf(written, (each) => this.#readBySteps(effect).passed().get(each)) ??
      nameOf(written, (each) => this.#readByLaterStarts().noticed.get(each)) ??
      nameOf(written, (each) => this.#inProperties(each)) ??
      this.#throughObjects(suspected, effect) ??
      (stores && this.readsStorage(effect.info) ? storage : undefined) ??
      this.#throughClients(effect)
    )
  }

  /** Name of something that the action may change, and on which any part of the protocol may depend. */
  any(effect: Effect): string | undefined {
    const { protocol, readings } = this
    return this.certain(effect) ?? this.possible(effect) ?? (protocol && this.inProtocol(effect, protocol, readings))
  }

  /** Name of data that steps or properties mention, and that may be what the action changes. It may as well be a copy. */
  inData(effect: Effect): string | undefined {
    const { written, writers, suspected } = effect.reading
    const changed = [...written, ...writers, ...suspected].filter(isObject)
    if (changed.length === 0 && effect.changedClients.size === 0) return undefined
    const context = Object(effect.info.context)
    const keys = Object.keys(context)
    const holding = keys.filter((key) => changed.includes(context[key]))
    const given = changed.flatMap((each) => this.#givenAsData(effect.info).get(each) ?? [])
    const mentioned = [...effect.changedClients, ...holding, ...given].find((key) => this.#isMentioned(key, effect))
    return mentioned ?? given.find((name) => !keys.includes(name))
  }

  /**
   * Name of a variable that an action changes, and on which a machine or a property depends. The action
   * itself counts too, if it affects its step.
   *
   * @param whole the protocol with all its properties
   * @param own the analyses that allow such changes
   */
  inProtocol({ action, reading, info, enqueued }: Effect, whole: Protocol, own: Readings): string | undefined {
    if (reading.written.size === 0) return undefined
    const reads = getOrMake(this.#consulted, reading, () => {
      const matters: Matters = (each) => mattersBy(own, info)(each) || mayMutate(own.of(each, info))
      const parts = partsOfProperties(whole)
      const roles = Object.values((whole as Protocol<Machines>).nodes)
      const machines = [...roles.map(({ machine }) => machine), ...parts.filter(isMachine)]
      const deciders = () => [
        ...machines.flatMap((each) => [...decidersOf(each, matters)]),
        ...parts.filter(isFunction),
      ]
      const read = getOrMake(this.#read, `protocol ${enqueued}`, () => consultedBy(deciders(), enqueued))
      return matters(action) ? [read, consultedBy([action])] : [read]
    })
    return nameOf(reads, ({ noticing }) => nameOf(reading.written, noticing))
  }

  /** May a step read what an action has put into browser storage? */
  readsStorage(info: Info): boolean {
    const machine = this.#declared?.machine
    if (!machine) return false
    this.#isStorageRead ??= mayReadStorage(
      readBy([...decidersOf(machine, mattersBy(this.readings, info)), ...startersOf(machine, this.restarts)]),
    )
    return this.#isStorageRead
  }

  /** May a step see the order in which actors were registered? */
  listsActors(): boolean {
    const matters: Matters = (action) => isBuiltin(action) || /\bsystem\b/.test(sourceOf(action))
    return this.#readBy('system', matters, undefined).words.has('getAll')
  }

  get #declared(): Protocol<Machines>['nodes'][string] | undefined {
    return this.protocol?.nodes[this.role]
  }

  /** Like {@link possible}, for what the action changes by calls on the clients in its arguments. */
  #throughClients(effect: Effect): string | undefined {
    const { action, reading, clients, info } = effect
    return nameOf(clients, (client) => {
      const { written, suspected } = this.readings.withClient(action, reading, client, info.system)
      const changes = [...written].filter((each) => !reading.written.has(each))
      // A function stands for the store that has it.
      const key = String(client.path.at(isFunction(client.value) && client.path.length > 2 ? -2 : -1))
      if (changes.length > 0 && this.#isMentioned(key, effect)) return key
      return nameOf(changes, (each) => this.#noticing(each, effect)) ?? this.#throughObjects(suspected, effect)
    })
  }

  /** Name of a variable that is assigned, and whose value goes into the input of a child. */
  #fed({ written }: Reading): string | undefined {
    if (written.size === 0 || [...written].some(isObject)) return undefined
    const feeders = () => [...this.#machines].flatMap(childInputsOf).filter(isFunction)
    const { state } = getOrMake(this.#read, 'inputs', () => readBy(feeders()))
    return nameOf(written, (each) => state.get(each))
  }

  /** Like {@link possible}, for objects on which the action calls code that is not analysed. */
  #throughObjects(objects: Iterable<object>, effect: Effect): string | undefined {
    const changedBy = (listener: AnyFunction) => this.readings.of(listener, effect.info).written
    return nameOf(
      withSignals(objects),
      (object) =>
        this.#readBySteps(effect).state.get(object) ??
        this.#readByProperties().state.get(object) ??
        nameOf(listenersOf(object), (listener) => nameOf(changedBy(listener), (each) => this.#noticing(each, effect))),
    )
  }

  #noticing(write: string | object, effect: Effect): string | undefined {
    return this.#readBySteps(effect).noticing(write) ?? this.#inProperties(write)
  }

  #inProperties(write: string | object): string | undefined {
    const { noticing, passed } = this.#readByProperties()
    return noticing(write) ?? passed().get(write)
  }

  #isMentioned(key: string, { info, enqueued }: Effect): boolean {
    const sends: Matters = (action) => isBuiltin(action) || onlySends(this.readings.of(action, info))
    return this.#readBy('senders', sends, enqueued).words.has(key) || this.#readByProperties().words.has(key)
  }

  #givenAsData(info: Info): Read['state'] {
    if (this.#given) return this.#given
    const machines = [...this.#machines]
    const ingredients = machines.flatMap((machine) => ingredientsOf(machine, mattersBy(this.readings, info)))
    this.#given = objectsGivenBy({
      params: ingredients.filter((each) => !isFunction(each)),
      event: (this.protocol?.inputs[this.role] ?? []).map(({ event }) => event),
      input: [this.#declared?.input, ...machines.flatMap(childInputsOf)],
      context: machines.flatMap(withDescendants).map(({ config }) => config.context),
    })
    return this.#given
  }

  #readByLaterStarts(): Reads {
    if (this.#readByStarts) return this.#readByStarts
    const top = this.#declared?.machine
    const later = top ? withDescendants(top).filter((each) => this.restarts || each !== top) : []
    const starters = [...later.map(({ config }) => config.context), ...(top ? childInputsOf(top) : [])]
    this.#readByStarts = readsOf(starters.filter(isFunction))
    return this.#readByStarts
  }

  #readByProperties(): Read {
    return getOrMake(this.#read, 'properties', () => consultedBy(partsOfProperties(this.protocol).filter(isFunction)))
  }

  #readBySteps({ info, enqueued }: Effect): Read {
    return this.#readBy('variables', mattersBy(this.readings, info), enqueued)
  }

  #readBy(purpose: string, matters: Matters, apart: string | undefined): Read {
    const deciders = () => [...this.#machines].flatMap((machine) => [...decidersOf(machine, matters)])
    return getOrMake(this.#read, `${purpose} ${apart}`, () => consultedBy(deciders(), apart))
  }
}

/** The first name that any of the items has. */
function nameOf<Item>(items: Iterable<Item>, name: (item: Item) => string | undefined): string | undefined {
  for (const item of items) {
    const found = name(item)
    if (found) return found
  }
  return undefined
}

const partsOfProperties = (protocol: Protocol | undefined): unknown[] =>
  Object.values<object>(protocol?.properties ?? {}).flatMap(Object.values)

const mattersBy =
  (readings: Readings, info: Info): Matters =>
  (action) =>
    isBuiltin(action) || affectsStep(readings.of(action, info))

/** Is the action run, and may it change the outcome of its step? */
function affectsStep({ touches, sends, laterEvents, changesContext, asserts, uses }: Reading): boolean {
  const acts = [...uses.values()].some(({ how, path }) => how === 'assigns' || path.at(-1) === 'send')
  return touches === undefined && (sends || laterEvents.size > 0 || changesContext || asserts || acts)
}

const mayMutate = ({ touches, uses }: Reading): boolean =>
  touches === undefined && [...uses.values()].some(({ path }) => mutators.has(path.at(-1) as string))

const isBuiltin = (action: AnyFunction): boolean => 'resolve' in action

const onlySends = ({ touches, sends }: Reading): boolean => touches === undefined && sends

/** The objects, and the signals of the controllers among them. Their methods are not analysed. */
const withSignals = (objects: Iterable<object>): object[] =>
  [...objects].flatMap((each) =>
    !types.isProxy(each) && each instanceof AbortController ? [each, each.signal] : [each],
  )

/** The listeners of all events. Node.js has no public way to list those events. */
function listenersOf(target: object): AnyFunction[] {
  if (types.isProxy(target) || !(target instanceof EventTarget)) return []
  const key = Object.getOwnPropertySymbols(target).find(({ description }) => description === 'kEvents')
  const names: string[] = key ? [...Reflect.get(target, key).keys()] : []
  return names.flatMap((name): unknown[] => getEventListeners(target, name)).filter(isFunction)
}
