/** Reads protocols. */
import ts from 'typescript'
import { distinctBy } from '../../../../common/util/collections.js'
import { calledName, methodCallsIn } from '../../syntax.js'
import type { Machine } from '../machine.js'
import type {
  DeclaredCrash,
  DeclaredFault,
  DeclaredInput,
  DeclaredProperty,
  DeclaredProtocol,
  DeclaredRole,
} from './declaredProtocol.js'
import { messagesOf } from './effects.js'
import { argumentOf, type Value } from './follow.js'
import type { Code, Place } from './place.js'
import { isNothing, type Member, type Members, type Reader } from './reader.js'

const settingNames = [
  'network',
  'timing',
  'fairness',
  'within',
  'delays',
  'faults',
  'membership',
  'inputs',
  'nodes',
  'properties',
]

/** Finds the machines and protocols that a protocol refers to. */
export interface Declared {
  readonly reader: Reader
  machine(at: Value): Machine | undefined
  protocol(at: Value): DeclaredProtocol | undefined
}

/** Reads `protocol({...})` or `base.with({...})`; `undefined` for other calls. */
export function readProtocol(declared: Declared, at: Value): DeclaredProtocol | undefined {
  const { reader } = declared
  const called = reader.follower.packageFunction(at)
  const method = reader.follower.method(at)
  const isDeclared = called?.name === 'protocol' && called.module !== 'xstate'
  const base = method?.name === 'with' ? declared.protocol(method.receiver) : undefined
  if (!isDeclared && !base) return undefined
  const members = reader.members(argumentOf(at, 0), 'protocol')
  const inner = (name: string) => reader.members(members?.get(name), name)?.members ?? []
  const properties = members?.get('properties')
  const settings = new Map(base?.settings)
  for (const name of settingNames) {
    const found = reader.definition(members?.get(name))
    if (found) settings.set(name, found)
  }
  const roles = inner('nodes').map((role) => readRole(declared, role, base))
  const inputs = inner('inputs').map((input) => readInput(reader, input))
  return {
    ...reader.code(at.node),
    variable: reader.variable(at.node),
    title: reader.name(members?.get('name')),
    base,
    roles: distinctBy([...(base?.roles ?? []), ...roles], ({ name }) => name.name),
    inputs: distinctBy([...(base?.inputs ?? []), ...inputs], ({ role }) => role.name),
    ...readFaults(reader, members?.get('faults'), base),
    // `.with(...)` replaces `properties` as a whole, because it is a function.
    ...(properties
      ? readProperties(declared, properties)
      : { properties: base?.properties ?? [], allProperties: base?.allProperties ?? true }),
    settings,
    definitionOf: (path) => readPath(reader, argumentOf(at, 0), path, base),
    complete: (members?.complete ?? false) && (base?.complete ?? true),
  }
}

/** As in `.with(...)`, a missing key has the value of the base, and `undefined` removes that value. */
function readPath(
  reader: Reader,
  definition: Value | undefined,
  path: readonly string[],
  base?: DeclaredProtocol,
): Code | undefined {
  let value = definition
  for (const key of path) {
    value = reader.follower.part(value, key)
    if (!value) return base?.definitionOf(path)
    if (isNothing(reader.follower.follow(value).node)) return undefined
  }
  return reader.definition(value)
}

function readRole(declared: Declared, { name, value }: Member, base: DeclaredProtocol | undefined): DeclaredRole {
  const { reader } = declared
  const before = base?.roles.find((role) => role.name.name === name.name)
  const members = reader.members(value, 'role')
  const machineAt = members?.get('machine')
  const machine = machineAt && declared.machine(machineAt)
  const methods = machineAt && !machine ? readMethods(reader, machineAt) : undefined
  if (machineAt && !machine && !methods) reader.giveUp('machine', reader.follower.follow(machineAt))
  const count = members?.get('count')
  const durable = members?.get('durable')
  return {
    ...(before ?? { durable: [], count: 1 }),
    name,
    body: reader.code(reader.follower.follow(value).node),
    ...(machineAt && { machine, methods, passiveHandler: readPassiveHandler(reader, machineAt) }),
    ...(count && { count: numberOf(reader, count) }),
    ...(durable && { durable: reader.names(durable, 'durable').names, hasDurable: true }),
  }
}

/** Functions of the library whose machines have no states to read. */
const asyncMakers = new Set([
  'fromAsync',
  'service',
  'rowStore',
  'keyValueStore',
  'messageQueue',
  'postgres',
  'redis',
  'webService',
])

/** The author's methods of a service; none of a handler or a store, and `undefined` for any other machine. */
function readMethods(reader: Reader, machine: Value): readonly Member[] | undefined {
  const { node, frame } = reader.follower.follow(machine)
  const at = { node: ts.isAwaitExpression(node) ? node.expression : node, frame }
  const maker = reader.follower.packageFunction(at)?.name ?? ''
  if (!asyncMakers.has(maker)) return undefined
  return maker === 'service' ? (reader.members(argumentOf(at, 1), 'methods')?.members ?? []) : []
}

function readPassiveHandler(reader: Reader, machine: Value): Place | undefined {
  const { follower } = reader
  const at = follower.follow(machine)
  if (follower.packageFunction(at)?.name !== 'fromAsync' || !ts.isCallExpression(at.node)) return undefined
  const [, run, options] = at.node.arguments
  // A handler that takes no client is a placeholder.
  if (!run || (ts.isFunctionLike(run) && run.parameters.length === 0)) return undefined
  const mayStart =
    options && (!ts.isObjectLiteralExpression(options) || /atStart|repeatMs|\.\.\./.test(options.getText()))
  return mayStart ? undefined : reader.place(at.node.expression)
}

function readInput(reader: Reader, { name, value }: Member): DeclaredInput {
  const read = reader.items(value, 'inputs').map((item) => messagesOf(reader, reader.follower.part(item, 'event')))
  return {
    role: name,
    messages: read.flatMap(({ messages }) => messages),
    complete: read.every(({ complete }) => complete),
  }
}

type Properties = Pick<DeclaredProtocol, 'properties' | 'allProperties' | 'lender'>

function readProperties(declared: Declared, value: Value): Properties {
  const { reader } = declared
  const at = reader.follower.follow(value)
  const objects = ts.isFunctionLike(at.node) ? reader.follower.results(at) : [at]
  const lender = objects.length === 1 ? lenderOf(declared, objects[0]) : undefined
  if (lender) return { lender, properties: lender.properties, allProperties: lender.allProperties }
  const read = objects.map((object) => reader.members(object, 'properties'))
  const allProperties = read.length > 0 && read.every((members) => members?.complete)
  return {
    allProperties,
    properties: read.flatMap((each) => each?.members ?? []).map((one) => propertyOf(reader, one)),
  }
}

function lenderOf(declared: Declared, value: Value): DeclaredProtocol | undefined {
  const { node, frame } = declared.reader.follower.follow(value)
  const isLoan = ts.isPropertyAccessExpression(node) && node.name.text === 'properties'
  return isLoan ? declared.protocol({ node: node.expression, frame }) : undefined
}

function propertyOf(reader: Reader, member: Member): DeclaredProperty {
  const made = reader.follower.follow(member.value)
  const kind = kindOf(reader, made.node)
  const make = kind === 'forEach' && ts.isCallExpression(made.node) && made.node.arguments.at(1)
  const [instance] = make ? reader.follower.results(reader.follower.follow({ node: make, frame: made.frame })) : []
  if (instance) return { ...propertyOf(reader, { ...member, value: instance }), value: reader.code(made.node) }
  const parts: Code[] = ts.isCallExpression(made.node)
    ? made.node.arguments.map((part) => reader.code(reader.follower.follow({ node: part, frame: made.frame }).node))
    : []
  return { name: member.name, ...(kind !== undefined && { kind }), value: reader.code(made.node), parts }
}

/**
 * Kind of a property: `always` in `({ always }) => ...`, under any local name, and in `(kinds) => kinds.always(...)`.
 */
function kindOf(reader: Reader, node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node)) return undefined
  const { expression } = node
  if (ts.isPropertyAccessExpression(expression)) return expression.name.text
  const declaration = reader.sources.declarationOf(expression)
  const key = declaration?.kind === 'parameter' && declaration.path.at(-1)
  return typeof key === 'string' ? key : undefined
}

// Reads the faults of protocols and simulations, with the changes of `.with(...)`.

type DeclaredFaults = Pick<DeclaredProtocol, 'faults' | 'crash'>

/** Faults of a protocol. As in `.with(...)`, the keys of an object replace those of the base one by one. */
function readFaults(reader: Reader, given: Value | undefined, base?: DeclaredProtocol): DeclaredFaults {
  const before: DeclaredFaults = { faults: base?.faults ?? [], ...(base?.crash && { crash: base.crash }) }
  if (!given) return before
  if (isNothing(reader.follower.follow(given).node)) return { faults: [] }
  const own = reader.members(given, 'faults')?.members ?? []
  const names = new Set(own.map(({ name }) => name.name))
  const isRemoved = ({ value }: Member) => isNothing(reader.follower.follow(value).node)
  const faults = [
    ...before.faults.filter(({ name }) => !names.has(name.name)),
    ...own.filter((each) => !isRemoved(each)).map((each) => readFault(reader, each, before.faults)),
  ]
  const written = own.find(({ name }) => name.name === 'crash')
  if (!written) return { ...before, faults }
  return isRemoved(written) ? { faults } : { faults, crash: readCrash(reader, written.value, before.crash) }
}

function readFault(reader: Reader, { name, value }: Member, before: readonly DeclaredFault[]): DeclaredFault {
  const messages = name.name === 'byzantine' ? reader.follower.part(value, 'messages') : undefined
  const known = before.find((fault) => fault.name.name === name.name)
  return {
    name,
    value: reader.code(reader.follower.follow(value).node),
    messages: messages
      ? reader.items(messages, 'messages').flatMap((item) => messagesOf(reader, item).messages)
      : (known?.messages ?? []),
  }
}

/** Reads `{ max: 1, nodes: ['server'], restart: false }`. Missing keys have the values of the base. */
function readCrash(reader: Reader, value: Value, before: DeclaredCrash | undefined): DeclaredCrash {
  const members = reader.members(value, 'crash')
  const max = members?.get('max')
  const restart = members?.get('restart')
  return {
    ...before,
    ...(max && { max: numberOf(reader, max) }),
    ...(restart && { restarts: reader.follower.follow(restart).node.kind !== ts.SyntaxKind.FalseKeyword }),
    ...nodesIn(reader, members),
  }
}

const nodesIn = (reader: Reader, members: Members | undefined): Pick<DeclaredCrash, 'nodes'> => {
  const nodes = members?.get('nodes')
  if (!nodes) return {}
  const { names, complete } = reader.names(nodes, 'nodes')
  return { nodes: complete ? names.map(({ name }) => name) : undefined }
}

/** Crashes that `frontier(protocol, { upTo: { crash: 2 } })` adds. */
export function crashesUpTo(reader: Reader, options: Value, { crash }: DeclaredProtocol): DeclaredCrash[] {
  const upTo = reader.follower.part(options, 'upTo')
  const max = reader.follower.part(upTo, 'crash')
  return max ? [{ ...crash, max: numberOf(reader, max) }] : []
}

/** Crashes that `simulate(protocol, { timeline, chaos })` and `sweep` add, as far as the source shows them. */
export function crashesOfSimulation(reader: Reader, options: Value): DeclaredCrash[] {
  const chaos = reader.follower.part(options, 'chaos')
  const members = reader.members(reader.follower.part(chaos, 'crash'), 'crash')
  const random = members ? [{ restarts: !!members.get('down'), ...nodesIn(reader, members) }] : []
  const timeline = reader.follower.part(options, 'timeline')
  return [...random, ...(timeline ? crashesOfTimeline(reader, reader.follower.follow(timeline).node) : [])]
}

/**
 * Crashes in a timeline: `at(seconds(2)).crash('server1').for(seconds(1))`. Without `for` or `restart` a node stays
 * down.
 */
function crashesOfTimeline(reader: Reader, timeline: ts.Node): DeclaredCrash[] {
  const callsOf = (method: string) => methodCallsIn(timeline).filter((call) => calledName(call) === method)
  const restarts = callsOf('restart').length > 0
  return callsOf('crash').map(({ parent, arguments: [who] }) => {
    const ends = ts.isPropertyAccessExpression(parent) && parent.name.text === 'for'
    const name = who && reader.name({ node: who })?.name
    return { restarts: ends || restarts, ...(name !== undefined && { nodes: [name] }) }
  })
}

function numberOf(reader: Reader, value: Value): number | undefined {
  const { node } = reader.follower.follow(value)
  return ts.isNumericLiteral(node) ? Number(node.text) : undefined
}
