/**
 * For `asIfSerial`, handlers and services keep a record in their contexts, which nothing else reads. The engine finds
 * the serial outcomes: see server/features/handlers/serial.
 */
import type { AnyStateMachine, EventObject } from 'xstate'
import type { Role } from '../definition.js'
import type { Faults, Input, Network } from '../environment.js'
import { propertyError } from '../refusal.js'
import { asyncTraits, asyncTraitsOf } from './asyncRoles.js'
import type { Settlement } from './asyncRuntime.js'
import { serialNameIn } from './serialProperty.js'

export interface RunStart {
  /** How many runs of its node had ended when it began, if any. */
  readonly $after?: number
}

/** A run that has ended. */
export type RunEnd = { readonly event: EventObject } & RunStart & Settlement

export interface HandlerRecord {
  /** In the order in which they have ended. */
  readonly $ends?: readonly RunEnd[]
}

/** A lapse is what a service does by itself: a key expires, a timer fires, a queue repeats a message. */
export interface ServiceRecord {
  readonly $lapses?: {
    /** May a call have noticed one? */
    readonly wereMet: boolean
    /** Set if there has been one since the latest call. A ready-made store keeps the state after that call. */
    readonly before?: object | true
  }
}

/** The parts of a protocol that decide whether its runs have serial orders. */
interface Protocol {
  readonly nodes: { readonly [role: string]: Role }
  readonly inputs: { readonly [role: string]: readonly Input<EventObject>[] }
  readonly faults: Faults
  readonly network: Network
  readonly properties: object
  readonly timing: object
  readonly membership: unknown
  readonly capacity: unknown
  readonly growing: unknown
}

/** A machine like the given one, with other parts of its config. */
export const reconfigured = (machine: AnyStateMachine, changes: object): AnyStateMachine =>
  Reflect.construct(machine.constructor, [{ ...machine.config, ...changes }, machine.implementations])

function recording(machine: AnyStateMachine): AnyStateMachine {
  const traits = asyncTraitsOf(machine)
  const initial = machine.config.context as HandlerRecord & ServiceRecord
  if (initial.$ends || initial.$lapses) return machine
  const record: HandlerRecord & ServiceRecord = traits?.handler ? { $ends: [] } : { $lapses: { wereMet: false } }
  const context = { ...initial, ...record }
  return reconfigured(machine, { context, [asyncTraits]: traits })
}

/**
 * The protocol, with machines that keep a record if a property needs one.
 *
 * @throws ProtocolError if its runs have no serial orders to compare with
 */
export function withRecords<P extends object>(given: P): P {
  const protocol = given as Protocol
  const name = serialNameIn(protocol)
  if (name === undefined) return given
  const obstacle = obstacleIn(protocol)
  if (obstacle) throw propertyError(name, ` compares the runs of handlers with their serial orders, ${obstacle}`)
  // Roles that share a machine still do.
  const machines = new Map(Object.values<Role>(protocol.nodes).map(({ machine }) => [machine, recording(machine)]))
  const roles = Object.entries<Role>(protocol.nodes)
  return {
    ...given,
    nodes: Object.fromEntries(roles.map(([name, role]) => [name, { ...role, machine: machines.get(role.machine) }])),
  }
}

function obstacleIn({ nodes, inputs, faults, network, membership, capacity, timing, growing }: Protocol) {
  const handlers = Object.values<Role>(nodes).flatMap(({ machine }) => asyncTraitsOf(machine)?.handler ?? [])
  if (handlers.length === 0) return 'but no role has a machine of fromAsync().'
  const isHandler = (role: string) => asyncTraitsOf(nodes[role].machine)?.handler
  const other = Object.keys(nodes).find(
    (role) => !asyncTraitsOf(nodes[role].machine) || (!isHandler(role) && inputs[role]?.length),
  )
  if (other)
    return `but what ${other} does by itself or on an input is no such run. Make that a handler, with fromAsync().`
  const isPossible = (budget?: 'unbounded' | { readonly max?: number }) => budget && Object(budget).max !== 0
  const isEndless = ({ max }: { readonly max: unknown }) => max === 'unbounded'
  const obstacles = {
    'faults.crash': isPossible(faults.crash),
    'faults.partition': isPossible(faults.partition),
    'faults.byzantine': faults.byzantine,
    'network.loss': isPossible(network.loss),
    'network.duplication': isPossible(network.duplication),
    'network.connections.breaks': isPossible(network.connections?.breaks),
    membership,
    capacity,
    growing,
    failures: handlers.some(({ maxFailures }) => maxFailures),
    timeoutMs: handlers.some(({ timesOut }) => timesOut),
    repeatMs: handlers.some(({ repeats }) => repeats),
    "max: 'unbounded'": Object.values(inputs).flat().some(isEndless),
    skew: Object(timing).skew !== undefined,
  }
  const [option] = Object.entries(obstacles).find(([, isSet]) => isSet) ?? []
  return (
    option &&
    `which takes a fixed number of runs, no faults and no running clocks. Remove \`${option}\`, or write down with quiescent(...) what must be true at the end.`
  )
}
