/** Checks a declaration before anything runs, and reports its first mistake. */
import { type AnyStateMachine, StateMachine } from 'xstate'
import type { Definition, Growing, Machines, Role } from '../definition.js'
import { about } from '../errorSubject.js'
import type { DeadEndOptions, ErrorOptions, PathOptions, Property } from '../properties.js'
import { ProtocolError } from '../refusal.js'
import { actionNamesOf } from '../roles/actionNames.js'
import type { ActorOptions, Possible } from '../roles/actors.js'
import { validateServices, validateSessions } from '../roles/asyncRoles.js'
import { maxNodes, nodesOf } from '../roles/nodes.js'
import { choicesOf } from '../roles/oneOf.js'
import { rolesWithState, withRole } from '../roles/stateEntries.js'
import { type Declared, delay, environment } from './environmentValidation.js'
import { contextKeysOf, statePathsOf } from './machineNames.js'
import {
  anything,
  byName,
  call,
  type Fail,
  type Fields,
  flag,
  listOf,
  nameOf,
  needed,
  object,
  type Shape,
  shown,
  text,
  that,
  whole,
} from './shape.js'
import { otherVersionOf, unsupported } from './xstateVersions.js'

const failing =
  (where: string): Fail =>
  (message, option) => {
    throw about(new ProtocolError(where ? `${where}: ${message}` : message), { option })
  }

/**
 * Checks the options of a function of the library.
 *
 * @param where start of the message, such as `The check of "Raft"`
 * @throws ProtocolError for the first fault in the options
 */
export const validateOptions = <T extends object>(where: string, options: T, fields: Fields<T>): void =>
  object(fields)(options, '', failing(where))

/** @throws ProtocolError for the first fault found in the declaration */
export function validate(definition: Declared): void {
  const { name } = definition
  const fail = failing(name ? `Protocol "${name}"` : '')
  object<Definition<Machines, string>>({
    name: needed(title),
    nodes: needed(roles(definition)),
    initially: call,
    ...environment(definition),
    within: call,
    growing: growing(definition),
    picture: call,
    properties: call,
  })(definition, '', fail)
  validateServices(definition.nodes, fail)
  validateSessions(definition, fail)
}

/** @throws ProtocolError if a variant has an empty `faults`, which reads as "none" but would keep them all */
export function validateChanges({ name, faults = {} }: Declared, changes: { readonly faults?: unknown }): void {
  const isEmpty = changes.faults && Object.keys(changes.faults).length === 0
  if (isEmpty && Object.values(faults).some(Boolean))
    failing(`Protocol "${name}"`)(
      'faults is empty, and `with` merges objects, so every fault would stay. For none, write faults: undefined.',
    )
}

const growing =
  ({ timing }: Declared): Shape<Growing> =>
  (value, path, fail) => {
    object<Growing>({ keys: needed(listOf(text)), apart: whole(0), period: whole(1) })(value, path, fail)
    if (value.keys.length === 0) fail(`${path}.keys is empty: name the keys that hold such numbers.`)
    if (timing !== undefined && 'skew' in timing && timing.skew !== undefined) {
      fail(`${path} cannot be combined with clocks that machines read: remove it, or timing.skew.`)
    }
  }

const title: Shape<string> = (value, _, fail) => {
  if (typeof value !== 'string' || !value) fail('A protocol needs a name: protocol({ name: "...", ... }).')
}

/** Names that a role cannot have, because properties use them for something else. */
const taken: Readonly<Record<string, string>> = { messages: 'the network', stabilised: 'the timing' }

const roles =
  (definition: Declared): Shape<Declared['nodes']> =>
  (nodes, path, fail) => {
    if (typeof nodes !== 'object' || nodes === null || Object.keys(nodes).length === 0) {
      fail('declare at least one role in nodes, as in nodes: { server: { machine, count: 3 } }.')
    }
    for (const role of Object.keys(nodes)) {
      if (Object.hasOwn(taken, role)) {
        fail(`a role cannot be called "${role}": properties see ${taken[role]} under that name.`)
      }
    }
    const withMachine = Object.keys(nodes).filter((role) => nodes[role]?.machine !== undefined)
    const known = withMachine.length > 0 ? withMachine : undefined
    byName({ known, lack: 'has no machine' }, roleShape)(nodes, path, fail)
    const count = Object.values<Role>(nodes).reduce((sum, role) => sum + (role.count ?? 1), 0)
    if (count === 0) fail('every role has count: 0; give at least one role a node.')
    if (count > maxNodes) {
      const [has, limit] = [count, maxNodes].map((number) => number.toLocaleString('en'))
      fail(`there are ${has} nodes, but at most ${limit} are allowed; start with 3 of each role.`)
    }
    const ids = nodesOf(definition)
    if (new Set(ids.map(({ id }) => id)).size < ids.length) {
      fail('nodes of two roles have the same id; rename one of the roles.')
    }
    for (const [role, { machine, durable = [], input, actors = {}, parent, system }] of Object.entries<Role>(nodes)) {
      const others = ids.map(({ id }) => id)
      if (parent !== undefined && parent !== 'outside') {
        nameOf({ known: others, lack: "is neither a node nor 'outside'" })(parent, `${path}.${role}.parent`, fail)
      }
      const taken = others.find((id) => system?.[id])
      if (taken) fail(`${path}.${role}.system.${taken} has the id of a node; remove it, or rename that node's role.`)
      for (const [name, { calls } = {} as ActorOptions] of Object.entries(actors)) {
        if (typeof calls !== 'string') continue
        nameOf({ known: others, lack: 'is not a node' })(calls, `${path}.${role}.actors.${name}.calls`, fail)
      }
      effectsOfRole(nodes[role], `${path}.${role}`, fail)
      if (durable.length === 0 || nodes[role].count === 0) continue
      const known = contextKeysOf(machine, firstInput(definition, role, input), durable)
      listOf(nameOf({ known, lack: 'is not a key of the context' }))(durable, `${path}.${role}.durable`, fail)
    }
  }

const possible = that<Possible>(
  'a list of values, or a function that returns one',
  (value) => Array.isArray(value) || typeof value === 'function',
)

const actorShape: Shape<ActorOptions> = (options, path, fail) => {
  object<ActorOptions>({
    resolves: possible,
    rejects: possible,
    hangs: flag,
    takes: delay,
    calls: that('a node, or a function that returns one', (value) => ['string', 'function'].includes(typeof value)),
    sends: possible,
    listens: flag,
    max: whole(0),
  })(options, path, fail)
  if (options.calls !== undefined && (options.resolves !== undefined || options.hangs)) {
    fail(`${path} calls a node, whose answer settles it: remove ${options.hangs ? 'hangs' : 'resolves'}.`)
  }
}

const roleShape = object<Role>({
  machine: needed((value, path, fail) => {
    const version = otherVersionOf(value)
    if (version) fail(unsupported(path, version))
    if (!isMachine(value)) fail(`${path} is not an XState machine (setup(...).createMachine(...)).`)
  }),
  count: whole(0),
  durable: listOf(anything),
  input: call,
  actors: byName({ known: undefined, lack: '' }, actorShape),
  parent: text,
  system: byName(
    { known: undefined, lack: '' },
    that('a snapshot, such as { context: {} }', (value) => typeof value === 'object' && value !== null),
  ),
  effects: anything,
  runs: anything,
  now: that('a time in milliseconds', (value) => Number.isFinite(value)),
  random: that(
    "'distinct', or a list of numbers from 0 to below 1",
    (value) =>
      value === 'distinct' ||
      (Array.isArray(value) &&
        value.length > 0 &&
        value.every((each) => typeof each === 'number' && each >= 0 && each < 1)),
  ),
})

/** Returns the input of the first node of a role; `undefined` if the author's function throws an error. */
function firstInput(definition: Declared, role: string, input: Role['input']): unknown {
  const all = nodesOf(definition)
  const idsOf = (name: string) => all.filter((node) => node.role === name).map(({ id }) => id)
  const [id, ...peers] = idsOf(role)
  const nodes = Object.fromEntries(Object.keys(definition.nodes).map((name) => [name, idsOf(name)]))
  try {
    return input ? choicesOf(input(id, peers, nodes))[0] : { id, peers, nodes }
  } catch {
    return undefined
  }
}

/** Consistency models that need `accessOf` in the specification. */
const promisesAboutReads: readonly Property<never>['kind'][] = [
  'causallyConsistent',
  'monotonicReads',
  'eventuallyConsistent',
  'readYourWrites',
  'readCommitted',
  'snapshotIsolation',
]

const acceptedErrors: Shape<NonNullable<ErrorOptions['except']>> = that(
  'a function, or a list of messages',
  (value) => typeof value === 'function' || (Array.isArray(value) && value.every((each) => typeof each === 'string')),
)

/** @throws ProtocolError if the property was made from wrong arguments */
export function validateProperty(definition: Declared, name: string, property: Property<never>): void {
  const fail = (message: string): never => {
    throw about(new ProtocolError(`Protocol "${definition.name}": the property "${name}" ${message}`), {
      property: name,
    })
  }
  const failInOptions = (message: string) => fail(`has invalid options: ${message}`)
  if (typeof property === 'function') fail('is a function: call it, as in noDeadlock() or always(...).')
  if (typeof property?.kind !== 'string') fail(`is ${shown(property)}; make it with always(...) or another kind.`)
  for (const [part, given] of Object.entries(property)) {
    const isFunction =
      typeof given === 'function' || !['predicate', 'antecedent', 'value', 'values', 'relation'].includes(part)
    if (!isFunction)
      fail(`needs a function of ${part === 'relation' ? 'two observations' : 'the state'}; it has ${shown(given)}.`)
  }
  if (!['undefined', 'string', 'function'].includes(typeof property.because)) {
    fail(
      `has invalid options: because must be a sentence, or a function that returns one; it is ${shown(property.because)}.`,
    )
  }
  if ('implication' in property && typeof property.implication?.consequent === 'object') {
    fail('has invalid options: its only option is because.')
  }
  if ('options' in property && property.options) {
    const { fairness } = environment(definition)
    object<PathOptions>({ fairness })(property.options, 'options', failInOptions)
  }
  if (property.kind === 'noUnhandledError' && property.errors !== undefined) {
    object<ErrorOptions>({ except: acceptedErrors })(property.errors, 'options', failInOptions)
  }
  if ('states' in property) {
    const paths = Object.entries(definition.nodes).flatMap(([role, { machine }]) =>
      statePathsOf(machine).flatMap((path) => [path, withRole(role, path)]),
    )
    const except = listOf(nameOf({ known: paths, lack: 'is no state of a machine' }))
    const fields = property.kind === 'noDeadEnd' ? { except, finishes: flag } : { except }
    object(fields as Fields<DeadEndOptions>)(property.states, 'options', failInOptions)
    for (const path of property.states.except ?? []) {
      const meant = rolesWithState(definition.nodes, path).map((role) => `'${withRole(role, path)}'`)
      if (meant.length > 1) failInOptions(`several roles have the state "${path}". Write ${meant.join(' or ')}.`)
    }
  }
  if (property.kind === 'monitor' && !isMachine(property.machine)) {
    fail('needs an XState machine: monitor(createMachine({ ... })).')
  }
  if ('spec' in property && property.kind !== 'refines') {
    const { kind, spec } = property
    if (typeof spec?.apply !== 'function') fail(`needs an object to compare with, as in ${kind}(register(0)).`)
    if (promisesAboutReads.includes(kind) && typeof spec.accessOf !== 'function')
      fail(
        `needs an object whose operations only read or only write: use register(...) or kvMap(), or give "${spec.name}" an accessOf.`,
      )
  }
  if (property.kind !== 'refines') return
  const { spec, events, map } = property
  const usage = 'refines(machine, { events: [{ type: "..." }], map: (state) => ({ value, context }) })'
  if (!isMachine(spec)) fail(`needs an XState machine as its abstract machine: ${usage}.`)
  if (typeof map !== 'function') fail(`needs a map from the protocol's states to the machine's: ${usage}.`)
  if (!Array.isArray(events) || events.some((event) => typeof event?.type !== 'string')) {
    fail(`needs the events by which the abstract machine steps: ${usage}.`)
  }
}

/** Is this value an XState machine? Machines of another copy of xstate count, too; they have the same shape. */
const isMachine = (value: unknown): value is AnyStateMachine =>
  value instanceof StateMachine ||
  (typeof value === 'object' &&
    value !== null &&
    'root' in value &&
    'transition' in value &&
    'implementations' in value)

const isAction = (value: unknown): boolean =>
  typeof value === 'function' || typeof value === 'string' || typeof Object(value).type === 'string'

const meaning: Shape<unknown> = that(
  'an action, a list of actions, or null',
  (value) => value === null || [value].flat().every(isAction),
)

/** Marks an entry of `runs` that names a native addon. */
export const addonPrefix = 'addon:'

/** Checks the options `effects` and `runs` of a role. */
const effectsOfRole: Shape<Role> = ({ machine, effects = {}, runs = [] }, path, fail) => {
  if (Object.keys(Object(effects)).length === 0 && Array.isArray(runs) && runs.length === 0) return
  const names = { ...actionNamesOf(machine), lack: 'is not an action of the machine' }
  byName(names, meaning)(effects, `${path}.effects`, fail)
  const actionOrAddon: Shape<string> = (name, ...place) => {
    if (typeof name !== 'string' || !name.startsWith(addonPrefix)) nameOf(names)(name, ...place)
  }
  listOf(actionOrAddon)(runs, `${path}.runs`, fail)
  const both = runs.find((name) => Object.hasOwn(effects, name) && effects[name] !== undefined)
  if (both !== undefined) fail(`${path} has "${both}" in effects and in runs; remove one of them.`)
  for (const [name, given] of Object.entries(effects)) {
    for (const part of [given ?? []].flat()) {
      const named = typeof part === 'function' ? undefined : typeof part === 'string' ? part : part.type
      if (named === name)
        fail(`${path}.effects gives "${name}" itself as its meaning. To run it, write runs: ['${name}'].`)
      if (named !== undefined) nameOf(names)(named, `the meaning of "${name}" in ${path}.effects`, fail)
    }
  }
}
