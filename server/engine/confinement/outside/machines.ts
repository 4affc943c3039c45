/** What the guards, assigners and properties of a protocol use outside of the model. */
import { types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { type Machines, type Protocol, ProtocolError, type Role } from '../../../../protocols/model/index.js'
import { guardOfEngine } from '../../../../protocols/model/validation/machineNames.js'
import { getOrMake } from '../../../common/util/collections.js'
import { withStackOf } from '../../../common/util/errors.js'
import { type AnyFunction, isFunction, nodesIn } from '../../code/functions.js'
import { parentsIn } from '../../code/graph/summary.js'
import { kindOf } from '../../code/nodeKind.js'
import { isBuiltIn, isCollection, isMachine, isTrapped, itemsOf, propertyOf } from '../../code/objects.js'
import { sinceLastCheck } from '../../code/perCheck.js'
import { type AnyNode, nameOf, textOf } from '../../code/syntax.js'
import { walk } from '../../code/walk.js'
import { isChildOfNode } from '../effects/realActors.js'
import { decidersOf, startersOf } from '../effects/sharedState.js'
import { isActor, uniquesIn } from '../values/instances/opaque.js'
import { guarded, takingBack } from '../values/purity.js'
import { ClientSearch, realClientError } from './realClients.js'
import { takenBack } from './takenBack.js'

const inMachine =
  'Move its use into a plain action, which a check records and does not run, or give the machine a stub: as its ' +
  'input, with machine.provide({ ... }), or with replaceModule.'

const refusesResolvers = true

/** The functions of a machine that a check runs in its steps. A plain action is read first, and skipped if need be. */
function runBy(machine: AnyStateMachine, { effects = {} }: Pick<Role, 'effects'>): AnyFunction[] {
  const replaced = Object.keys(effects).map((name) => machine.implementations.actions[name])
  const meanings = Object.values<unknown>(effects).flat().filter(isFunction).filter(isBuiltIn)
  return [...decidersOf(machine, (action) => isBuiltIn(action) && !replaced.includes(action as never)), ...meanings]
}

/** Is a node outside of what goes to a plain action or to an actor? */
function isRunAtOnce(node: AnyNode, user: AnyFunction): boolean {
  const parents = parentsIn(user)
  for (let at = node, parent = parents.get(at); parent; at = parent, parent = parents.get(at)) {
    if (parent.type !== 'CallExpression' || parent.callee === at) continue
    const name = textOf(parent.callee)
    if (/\bassign$/.test(name)) return true
    if (/\b(enqueue|spawn|spawnChild|from(Promise|Callback|(Event)?Observable))$/.test(name)) return false
  }
  return true
}

/** A `context` function may hand a client on. Only a call uses it. */
function isCalled(node: AnyNode, user: AnyFunction): boolean {
  const parent = parentsIn(user).get(node)
  if (parent?.type === 'MemberExpression' || parent?.type === 'SequenceExpression') return isCalled(parent, user)
  return parent?.type === 'CallExpression' && parent.callee === node && isRunAtOnce(node, user)
}

const isChild = (value: object): value is { _snapshot?: { context?: unknown } } =>
  !types.isProxy(value) && isActor(value) && isChildOfNode(value as object)

/** Refuses the real clients that a machine's steps would use. It may hold others, for its plain actions and actors. */
class MachineClients {
  /** The names of the members that its code reads, and of those that it calls. */
  readonly #read = new Set<string>()
  readonly #called = new Set<string>()
  readonly #harmless = new WeakSet<object>()

  /** @throws ImpureError if one of its variables leads to a real client */
  constructor(machine: AnyStateMachine, role: Pick<Role, 'effects'>) {
    const steps = new ClientSearch({ isRun: isRunAtOnce, refusesResolvers })
    const starts = new ClientSearch({ isRun: isCalled, refusesResolvers })
    const found = steps.find(runBy(machine, role)) ?? starts.find(startersOf(machine, true))
    if (found) throw realClientError(found, inMachine)
    for (const user of [...steps.functions, ...starts.functions]) {
      for (const node of nodesIn(user)) {
        if (!/^(MemberExpression|Property|CallExpression|TaggedTemplateExpression)$/.test(node.type)) continue
        if (!isRunAtOnce(node, user)) continue
        if (node.type === 'CallExpression') this.#called.add(nameOf(node.callee))
        else if (node.type === 'TaggedTemplateExpression') this.#called.add(nameOf(node.tag))
        else this.#read.add(nameOf(node))
      }
    }
  }

  /** @param data a context, an input or an event. A part is used if the code names it, and calls one of its methods. */
  refuseIn(data: unknown, name: string): void {
    walk<string>([data], (value, follow, key = name) => {
      if (this.#harmless.has(value)) return
      if (isCollection(value)) for (const item of itemsOf(value)) follow(item, key)
      // A child's methods are XState's, and the machine that it runs is searched by itself.
      else if (isChild(value)) follow(value._snapshot?.context, key)
      else if (this.#isUsed(value, key)) {
        const found = new ClientSearch({ refusesResolvers }).find([value], { origin: { variable: key } })
        if (found) throw realClientError({ ...found, origin: { variable: key } }, inMachine)
        this.#harmless.add(value)
      } else if (!isFunction(value)) {
        for (const member of Object.keys(value))
          if (this.#read.has(member)) follow(Object.getOwnPropertyDescriptor(value, member)?.value, member)
      }
    })
  }

  #isUsed(value: object, key: string): boolean {
    if (isFunction(value) && this.#called.has(key)) return true
    // A Proxy may have any method.
    if (types.isProxy(value) && !isTrapped(value)) return true
    return [...this.#called].some((name) => !(name in Object.prototype) && isFunction(propertyOf(value, name)?.value))
  }
}

/** Searching is slow, so the models of one check share it. By machine, and then by the role's option `effects`. */
const searched = sinceLastCheck(() => new WeakMap<AnyStateMachine, Map<object | undefined, MachineClients>>())
const searchedProperties = sinceLastCheck(() => new WeakSet<object>())

/**
 * @param data by name: the input, the first context, or an event
 * @throws ImpureError if a step of the machine would use a real client
 */
export function refuseClients(machine: AnyStateMachine, role: Pick<Role, 'effects'>, data: object): void {
  const { isGenerated, isReadyMade } = kindOf(machine)
  // Nothing is skipped in a handler or a service, so it must not even hold one. `WatchedCode` searches its functions.
  const held =
    isGenerated &&
    !isReadyMade &&
    new ClientSearch().find(uniquesIn(data), { origin: { variable: Object.keys(data)[0] } })
  if (held) throw realClientError(held, 'Model that system with service() or a ready-made store.')
  if (isGenerated) return
  const ofMachine = getOrMake(searched(), machine, () => new Map<object | undefined, MachineClients>())
  const clients = getOrMake(ofMachine, role.effects, () => new MachineClients(machine, role))
  for (const [name, value] of Object.entries(data)) clients.refuseIn(value, name)
}

/** @throws ProtocolError if a property can reach a real client */
export function refuseClientsOfProperties({ properties }: Protocol): void {
  for (const [name, property] of Object.entries(properties)) {
    const functions = Object.values(property).filter((part) => isFunction(part) && !searchedProperties().has(part))
    const found = new ClientSearch({ refusesResolvers }).find(functions)
    for (const each of found ? [] : functions) searchedProperties().add(each)
    if (!found) continue
    const cause = realClientError(found, 'A property may read only the state.')
    const error = new ProtocolError(`The property "${name}": ${cause.message}`, { cause })
    throw Object.assign(error, { stack: withStackOf(cause, String(error)) })
  }
}

export const codeOf = (role: Role): AnyFunction[] => [...runBy(role.machine, role), ...startersOf(role.machine, true)]

/** The objects in a machine's first context that all states share, by their keys. */
export const constantsOf = ({ machine }: Role): [string, unknown[]][] =>
  Object.entries(machine.config.context ?? {}).map(([key, value]) => [key, [...uniquesIn(value)]])

/** The roles whose machines the user has written. Handlers and services have a memory of their own. */
export const writtenRoles = (protocol: Protocol): [string, Role][] =>
  Object.entries((protocol as Protocol<Machines>).nodes).filter(([, role]) => !kindOf(role.machine).isGenerated)

/** The functions that judge or restrict states: of properties, monitors, bounds and inputs. */
export function judgesOf({ properties, within, initially, inputs }: Protocol): AnyFunction[] {
  const parts = Object.values<object>(properties).flatMap(Object.values)
  const ofMonitors = parts.filter(isMachine).flatMap((machine) => codeOf({ machine }))
  const conditions = Object.values(inputs).flatMap((list) => list.map(({ when }) => when))
  return [...parts, ...ofMonitors, within, initially, ...conditions].filter(isFunction)
}

/** From now on, `pure()` takes back what the code of the protocol writes outside of the model. */
export function takeWritesBack(protocol: Protocol): void {
  takenBack().watch(protocol, () => {
    const roles = writtenRoles(protocol).map(([, role]) => role)
    const events = Object.values(protocol.inputs).flatMap((list) => list.map(({ event }) => event))
    return {
      code: [...roles.flatMap((role) => [...codeOf(role), role.input, role.actors]), ...judgesOf(protocol)],
      constants: [...roles.flatMap(constantsOf), ['event', [...uniquesIn(events)]]],
      declaredAt: protocol.declaredAt,
      judges: judgesOf(protocol),
    }
  })
}

/** Runs work that calls a machine's `context` function before there is a model. */
export function guardedStart<T>(context: unknown, work: () => T): T {
  if (!isFunction(context)) return work()
  const declaredAt = new Error().stack ?? ''
  const start = (): T => {
    const found = new ClientSearch({ isRun: isCalled, refusesResolvers }).find([context])
    if (found) throw realClientError(found, inMachine)
    takenBack().watch(context, () => ({ code: [context], declaredAt }))
    return work()
  }
  return guarded(() => takingBack(start))
}

// `protocol(...)` runs the user's `context` function to validate the durable keys.
Object.assign(globalThis, { [guardOfEngine]: guardedStart })
