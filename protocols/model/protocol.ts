/** `protocol(...)`: declares nodes, their environment and their properties. */
import type { Capacity } from './capacity.js'
import type { Definition, Growing, Machines, Role } from './definition.js'
import type { Budget, Faults, Input, Membership, Network } from './environment.js'
import { type Fairness, otherNames } from './fairness.js'
import { figureKinds, type Picture } from './pictures.js'
import type { Property, View } from './properties.js'
import { renumbered } from './roles/anyNode.js'
import { withDurableDefaults } from './roles/asyncRoles.js'
import { withRecords } from './roles/serialRuns.js'
import { asynchronous, type Delay, type Timing } from './timing.js'
import { declaredProperties } from './validation/declaredProperties.js'
import { validate, validateChanges } from './validation/validation.js'
import { type Changes, describeChanges, isOfAKind, nameOfChanges } from './variants/variant.js'

/** Changes of a protocol with properties `P`. The properties of the variant are `Q`. */
type VariantOf<R extends Machines, P extends string, Q extends string> = Changes<
  Omit<Definition<R, P, number | 'unbounded'>, 'properties'>
> &
  Pick<Definition<R, Q>, 'properties'>

const brand = Symbol.for('protocol-notebook.protocol')

/** A protocol that can be checked and simulated. */
export interface Protocol<R extends Machines = Machines, P extends string = string> {
  readonly [brand]: true
  /** Stack frames of the declaration. An error of a machine points to them if it has no source position of its own. */
  readonly declaredAt: string
  readonly name: string
  /**
   * Name by which checkpoints recognise the protocol. It does not depend on the wording of a variant's default `name`.
   */
  readonly identity: string
  readonly nodes: { readonly [K in keyof R]: Role<R[K]> }
  readonly initially: ((state: View<R>) => boolean) | undefined
  readonly network: Network & Required<Pick<Network, 'order' | 'unhandled'>>
  readonly timing: Timing
  readonly faults: Faults
  /** `undefined` if all nodes are always present. */
  readonly membership: Membership | undefined
  /** By role or node. `undefined` if any number of messages may wait for every node. */
  readonly capacity: { readonly [name: string]: Capacity | undefined } | undefined
  readonly inputs: { readonly [role: string]: readonly Input<{ type: string }>[] }
  /** Budgets of timers, by name. `undefined` if the protocol declares none. */
  readonly timers?: { readonly [name: string]: Budget | undefined }
  /** `undefined` if any number of timers may fire prematurely. */
  readonly prematureTimeouts?: number
  readonly fairness: Fairness
  readonly delays: { readonly [name: string]: Delay }
  readonly within: ((state: View<R>) => boolean) | undefined
  readonly growing: Growing | undefined
  readonly picture: ((state: View<R>) => Picture) | undefined
  readonly properties: { readonly [K in P]: Property<View<R>> }
  /**
   * Returns a copy of the protocol with some changes. Objects are merged key by key; arrays, functions, machines and
   * timings are replaced. The name of the copy describes the changes, unless `changes` has a `name`. Another `picture`
   * does not change the name.
   *
   * `properties` replaces all properties: the copy has the new names only.
   *
   * @example raft.with({ nodes: { server: { durable: ['term', 'log'] } } })
   */
  with<const Q extends string = P>(changes: VariantOf<R, P, Q>): Protocol<R, Q>
}

/**
 * Declares a protocol: its nodes, the network and fault model that they run in, and the properties to check.
 *
 * @throws ProtocolError for the first mistake in the declaration; the message says what to do
 */
export function protocol<const R extends Machines, const P extends string = never>(
  definition: Definition<R, P, number | 'unbounded'>,
): Protocol<R, P> {
  return made(definition, definition.name, protocol)
}

/** @param caller function of the library that was called from the declaration */
function made<const R extends Machines, const P extends string>(
  definition: Definition<R, P, number | 'unbounded'>,
  identity: string,
  caller: (...args: never[]) => unknown,
): Protocol<R, P> {
  validate(definition as unknown as Definition<Machines, string>)
  const properties = declaredProperties(definition as unknown as Definition<Machines, string>) as Protocol<
    R,
    P
  >['properties']
  return withRecords<Protocol<R, P>>({
    [brand]: true,
    declaredAt: callers(caller),
    name: definition.name,
    identity,
    nodes: withDurableDefaults(definition.nodes),
    initially: definition.initially as Protocol<R, P>['initially'],
    network: { order: 'unordered', unhandled: 'consume', ...definition.network },
    timing: definition.timing ?? asynchronous,
    faults: withNumericCrashes(definition.faults ?? {}),
    membership: definition.membership as Membership | undefined,
    capacity: definition.capacity as Protocol['capacity'],
    inputs: renumbered(inputsOfNodes(definition as unknown as Definition<Machines, string>)),
    timers: definition.timers,
    prematureTimeouts: definition.prematureTimeouts,
    fairness: (definition.fairness ?? {}) as Fairness,
    delays: definition.delays ?? {},
    within: definition.within as Protocol<R, P>['within'],
    growing: definition.growing,
    picture: definition.picture && ((state) => definition.picture!(state as never, figureKinds)),
    properties,
    with<const Q extends string = P>(changes: VariantOf<R, P, Q>) {
      validateChanges(definition as unknown as Definition<Machines, string>, changes)
      const kept = keptLevels(definition.fairness as Fairness, changes.fairness as Fairness)
      const merged = merge(merge(definition, changes), kept) as Definition<R, Q, number | 'unbounded'>
      const { picture: _, ...named } = changes
      const isSame = Object.keys(named).length === 0
      const words = describeChanges(named)
      const name = changes.name ?? (words ? `${definition.name} with ${words}` : definition.name)
      const known = isSame ? identity : `${identity} with ${nameOfChanges(named)}`
      return made<R, Q>({ ...merged, name }, changes.name ?? known, made)
    },
  })
}

/** A role that is left out gets no inputs. */
const inputsOfNodes = ({ inputs = {}, nodes }: Definition<Machines, string>): Protocol['inputs'] =>
  Object.fromEntries(Object.entries(inputs).filter(([role]) => nodes[role].count !== 0)) as Protocol['inputs']

/** A variant that names some message types keeps the level that the protocol gives all. */
function keptLevels(general: Fairness = {}, changes: Fairness = {}): object {
  const kept = Object.entries(general).flatMap(([kind, level]) =>
    typeof level === 'string' && typeof changes[kind as keyof Fairness] === 'object'
      ? [[kind, { [otherNames]: level }]]
      : [],
  )
  return kept.length > 0 ? { fairness: Object.fromEntries(kept) } : {}
}

/** Programs compute with `faults.crash.max` of a protocol, so it is always a number. */
function withNumericCrashes(faults: { readonly crash?: { readonly max: number | 'unbounded' } }): Faults {
  if (faults.crash?.max !== 'unbounded') return faults as Faults
  return { ...faults, crash: { ...faults.crash, max: Number.POSITIVE_INFINITY } }
}

/** Returns the stack frames of the code that called a function. */
function callers(callee: (...args: never[]) => unknown): string {
  const place: { stack?: string } = {}
  // Only V8 has this function. Without it, errors point into the library.
  Error.captureStackTrace?.(place, callee)
  return (place.stack ?? '').split('\n').slice(1).join('\n')
}

/** True for a protocol, even one created by another copy of the library. */
export const isProtocol = (value: unknown): value is Protocol =>
  typeof value === 'object' && value !== null && brand in value

const isPlain = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype

/**
 * Merges plain objects key by key. Everything else (arrays, functions, machines) is replaced. A timing or a range is
 * also replaced as a whole, because the fields of two different kinds do not fit together.
 */
function merge(base: unknown, changes: unknown): unknown {
  if (!isPlain(base) || !isPlain(changes) || isOfAKind(changes)) return changes
  const result: Record<string, unknown> = { ...base }
  for (const [key, value] of Object.entries(changes)) result[key] = merge(base[key], value)
  return result
}
