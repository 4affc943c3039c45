/** Metadata that the machines of `fromAsync` and `service` expose to a protocol. */
import type { AnyStateMachine } from 'xstate'
import type { Role } from '../definition.js'
import type { Faults, Network } from '../environment.js'
import { ProtocolError } from '../refusal.js'
import type { Fail } from '../validation/shape.js'
import type { Handler } from './asyncRuntime.js'
import { nodesOf } from './nodes.js'

export interface AsyncTraits {
  /** Default of the role's `durable`. */
  readonly durable: readonly string[]
  /** Keys of the context that traces leave out. Set if the library has written all transitions, which coverage skips. */
  readonly internalKeys?: readonly string[]
  /** Only a machine of `fromAsync` has one. */
  readonly handler?: Handler
  /** Only a machine of `service` has one. */
  readonly service?: Handler['services'][string]
  /** The methods of a machine of `service`. */
  readonly methods?: readonly unknown[]
  /** Only a ready-made store has one. Its steps run none of the user's code. */
  readonly store?: StoreTraits<never>
  /**
   * Makes the same machine with the budgets of faults that a run needs.
   * @param countOf how often the run has these outcomes of choices, or timers with these names, at one node
   * @returns `undefined` if the budgets suffice
   */
  readonly withFaults?: (countOf: (...outcomes: string[]) => number) => AnyStateMachine | undefined
  /** Set for a handler that has neither `failures` nor `timeoutMs`. */
  readonly leavesFailuresOpen?: true
  /** Only a `rowStore` has it: makes the same store, which runs the transactions of one level at the next weaker one. */
  readonly weaken?: (level: 'serializable' | 'repeatable read') => AnyStateMachine
}

export interface StoreTraits<State> {
  /** Copies the parts of the state that a method may change. Default: a deep copy. */
  readonly copy?: (state: State) => State
  /** Keys that a trace adds to the context, or shows in another form. */
  readonly show?: (state: State) => object
  /** How a trace writes a request, if not as a call of the method. */
  readonly statement?: (method: string, args: readonly never[]) => ShownStatement | undefined
  /** The connections that hold or do something, from which a trace works out who waits for whom, and who sees what. */
  readonly sessions?: (state: State) => ShownSession[]
  /** Set if it has `values` with `lifetimesMs`, and its timers `expiry` only delete these keys. */
  readonly hasLifetimes?: true
  /** Has a step of the store chosen a fault, such as a duplicate? */
  readonly isFault?: (before: State, after: State) => boolean
  /** What `asIfSerial` compares. Default: the keys that are not internal. */
  readonly holds?: (state: State) => object
  /** Only if the state has `tables` and `sequences`. */
  readonly numbered?: readonly NumberedColumns[]
}

/** The column that a sequence fills, and then those that refer to it. */
export interface NumberedColumns {
  readonly sequence: string
  readonly columns: readonly (readonly [table: string, column: string])[]
}

/** A trace stores these three as `TraceStatement`, `TraceRowLock` and `TraceSession`, which describe their keys. */
export interface ShownStatement {
  readonly text: string
  readonly values?: readonly string[]
  readonly args?: readonly never[]
  readonly tables?: readonly string[]
  readonly session?: string
}

export interface ShownLock {
  readonly table: string
  readonly row: string
  readonly mode?: string
}

export interface ShownSession {
  readonly name: readonly [node: string, id: string | number]
  readonly isolation?: string
  readonly locks: readonly ShownLock[]
  readonly outdated: readonly ShownLock[]
  readonly waitsFor?: { readonly sessions: readonly ShownSession['name'][]; readonly lock?: ShownLock }
}

/** The traits are in a machine's config, so `provide` keeps them. */
export const asyncTraits = Symbol.for('protocol-notebook.asyncTraits')

/** Marks a stand-in that has code of a real client but no socket, with that package's name. A check does not read it. */
export const borrowsFrom = Symbol.for('protocol-notebook.borrowsFrom')

export const asyncTraitsOf = (machine: AnyStateMachine): AsyncTraits | undefined => Object(machine?.config)[asyncTraits]

/** How many calls of each node of a role may fail; 0 unless it is a handler. */
export const maxFailuresOf = ({ machine }: Role): Handler['maxFailures'] =>
  asyncTraitsOf(machine)?.handler?.maxFailures ?? 0

type Roles = { readonly [role: string]: Role }

const hasHandlers = (roles: Roles): boolean =>
  Object.values(roles).some(({ machine }) => asyncTraitsOf(machine)?.handler)

/** Where Redis keeps the data on disk. If this key survives a crash, the store goes back to it, and loses later writes. */
export const savedDataKey = 'savedData'

/** What such a store chooses for a write that a crash would lose. */
export const unsavedWrite = 'only in memory'

export function withDurableDefaults<R extends object>(roles: R): R {
  let completed = roles
  for (const [name, role] of Object.entries(roles as Roles)) {
    const { durable, store } = asyncTraitsOf(role.machine) ?? {}
    // A store keeps all or nothing: keys without their expiry, or rows without their sequence, would be wrong.
    const keepsAll = !role.durable || (store && role.durable.some((key) => durable?.includes(key)))
    // Whoever writes `durable` means that no write is lost.
    const kept = role.durable ? durable?.filter((key) => key !== savedDataKey) : durable
    if (kept?.length && keepsAll) completed = { ...completed, [name]: { ...role, durable: kept } }
  }
  return completed
}

type Named = { readonly id: string; readonly role: string }

/** Is `caller` a handler that has `callee` among its services? */
export function mayCall(roles: Roles, caller: Named, callee: Named): boolean {
  const services = asyncTraitsOf(roles[caller.role].machine)?.handler?.services ?? {}
  return Object.hasOwn(services, callee.id) || Object.hasOwn(services, callee.role)
}

/** Handlers and services send only calls and replies. Any other machine may send to anyone. */
export const mayCommunicate = (roles: Roles, a: Named, b: Named): boolean =>
  [a, b].some(({ role }) => !asyncTraitsOf(roles[role].machine)) || mayCall(roles, a, b) || mayCall(roles, b, a)

/** Each service of a handler must be one node, which has its methods. */
export function validateServices(roles: Roles, fail: Fail): void {
  for (const [role, { machine }] of Object.entries(roles)) {
    for (const [name, { methods }] of Object.entries(asyncTraitsOf(machine)?.handler?.services ?? {})) {
      const nodes = nodesOf({ nodes: roles }).filter((node) => node.id === name || node.role === name)
      const refuse = (why: string) => fail(`nodes.${role} calls the service "${name}", ${why}`, `nodes.${role}`)
      if (nodes.length === 0) refuse(`which is neither a role nor a node. Add ${name}: { machine: ${name} }.`)
      if (nodes.length > 1)
        refuse(`which has several nodes. Name each: fromAsync({ ${name}1: ${name}, ${name}2: ${name} }, ...).`)
      const { events } = roles[nodes[0].role].machine
      const missing = methods.find((method) => !events.includes(method) && !events.includes('*'))
      if (missing) refuse(`but the machine of ${nodes[0].id} has no method "${missing}".`)
    }
  }
}

/** Unless the protocol declares duplicates, a handler uses the number of an answered call again. */
export function refuseUndeclaredDuplicate({
  nodes,
  network,
}: {
  readonly nodes: Roles
  readonly network: Network
}): void {
  if (network.duplication || !hasHandlers(nodes)) return
  throw new ProtocolError(
    'The simulation duplicates a message, which a protocol with a machine of fromAsync() has to declare. Add ' +
      'network: { duplication: { max: 1 } } to the protocol.',
  )
}

/** @param what takes its steps where an async function cannot be run */
export function refuseHandlers({ nodes }: { readonly nodes: Roles }, what: string): void {
  if (!hasHandlers(nodes)) return
  throw new ProtocolError(
    `${what} cannot run a machine of fromAsync(). Use check, simulate, explore or replay, on one computer.`,
  )
}

interface Aimed {
  readonly max?: unknown
  readonly nodes?: readonly string[]
}

interface Declared {
  readonly nodes: { readonly [role: string]: Role }
  readonly network?: Network
  readonly faults?: Pick<Faults<string, unknown, number | 'unbounded'>, 'crash'>
  readonly membership?: { readonly leave?: Aimed }
}

const isNamed = ({ id, role }: { id: string; role: string }, name: string): boolean => name === id || name === role

function* sessionsOf({ nodes, network }: Declared) {
  const all = nodesOf({ nodes })
  for (const client of all) {
    const { services = {}, mayFail } = asyncTraitsOf(nodes[client.role].machine)?.handler ?? {}
    for (const [name, { endsSession }] of Object.entries(services)) {
      const store = endsSession && all.find((node) => isNamed(node, name))
      if (!store) continue
      const joins = (a: string, b: string) => isNamed(client, a) && isNamed(store, b)
      const isConnected =
        network?.connections?.between?.some(([a, b]) => joins(a, b) || joins(b, a)) ?? Boolean(network?.connections)
      yield { client, store: store.id, mayFail, isConnected }
    }
  }
}

const unnoticedCrash = (client: string, store: string): string =>
  `${store} would not notice a crash of ${client}, and would keep its transactions open. Connect them: ` +
  "network: { order: 'fifo', connections: {} }."

/** What a service needs from the network if it keeps a session over several calls, as a `rowStore` keeps a transaction. */
export function validateSessions(declared: Declared, fail: Fail): void {
  const { network, faults, membership } = declared
  for (const { client, store, mayFail, isConnected } of sessionsOf(declared)) {
    const hits = (fault?: Aimed) => fault?.max && (fault.nodes?.some((name) => isNamed(client, name)) ?? true)
    if (hits(faults?.crash) && !isConnected) fail(unnoticedCrash(client.id, store), 'faults.crash')
    if (hits(membership?.leave))
      fail(`${store} would not notice that ${client.id} leaves. Let it crash instead.`, 'membership.leave')
    if (network?.duplication && Object(network.duplication).max !== 0)
      fail(
        `${store} is a database, which gets no statement twice. Remove network.duplication, and let the handler retry.`,
        'network.duplication',
      )
    if (mayFail && network?.order !== 'fifo')
      fail(
        `after a failed call of ${client.id}, its rollback must not overtake its statement. Add network: { order: 'fifo' }.`,
      )
  }
}

/** A simulation may inject a crash that the protocol does not declare. */
export function refuseUnnoticedCrash(declared: Declared, node: string): void {
  if (!Object.values(declared.nodes).some(({ machine }) => asyncTraitsOf(machine)?.service?.endsSession)) return
  for (const { client, store, isConnected } of sessionsOf(declared))
    if (client.id === node && !isConnected) throw new ProtocolError(unnoticedCrash(node, store))
}
