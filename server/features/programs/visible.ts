/**
 * The protocol as the driver sees it: in some roles a program replaces the machine, and its state cannot be observed.
 * Properties are judged as long as they do not read such a state.
 */

import { type AnyStateMachine, assign, setup } from 'xstate'
import { withEachInstance } from '../../../protocols/model/forEach.js'
import { type Entry, measuredBy, type Property, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import { withNodes } from '../../engine/semantics/index.js'
import type { Options } from '../../tools/simulator/index.js'
import { isWorkload, keepingServices } from './names.js'

/**
 * Stub machine for a program's node in the simulated network. It changes on every message, so that none looks
 * unhandled.
 */
const receiver = setup({ types: { context: {} as { odd: boolean } } }).createMachine({
  context: { odd: false },
  on: { '*': { actions: assign({ odd: ({ context }) => !context.odd }) } },
})

/** The protocol with the machines of some roles replaced by the stub. */
export const withReceivers = (protocol: Protocol, isReceiver: (role: string) => boolean): Protocol => ({
  ...protocol,
  nodes: Object.fromEntries(
    Object.entries(protocol.nodes).map(([role, declared]) => [
      role,
      isReceiver(role) ? { count: declared.count, machine: receiver } : declared,
    ]),
  ),
})

/** Thrown when a function looks at the state of a program. */
class HiddenState extends Error {
  constructor(readonly node: string) {
    super(`${node} is a program, whose state cannot be observed`)
  }
}

type AnyFunction = (...args: readonly unknown[]) => unknown

export class Visible {
  readonly protocol: Protocol
  readonly options: Options
  /** By property or deadline: the reason why it cannot be judged. It may become known only during a run. */
  readonly reasons = new Map<string, string>()
  /** Monitors that were still pending when a run ended. */
  readonly open = new Set<string>()
  readonly #roles: ReadonlySet<string>

  /**
   * @param roles roles whose nodes are programs
   * @param hasN0 whether the programs of a Maelstrom workload count from 0
   */
  constructor(
    readonly given: Protocol,
    options: Options,
    roles: readonly string[],
    readonly hasN0 = false,
  ) {
    this.#roles = new Set(roles)
    const { initially, inputs } = given
    const properties = propertiesOf(given).flatMap(([name, property]) => {
      const seen = this.#property(name, property)
      return seen ? [[name, seen] as const] : []
    })
    this.protocol = {
      ...withReceivers(given, (role) => this.#roles.has(role)),
      initially: initially && (this.#refusing('initially', initially as AnyFunction) as typeof initially),
      inputs: this.#refusingAll('the condition of an input', inputs),
      picture: undefined,
      properties: Object.fromEntries(properties) as Protocol['properties'],
    }
    this.options = this.#seenOptions(options)
  }

  /** Are the nodes of this role played by programs? */
  isProgram(role: string): boolean {
    return this.#roles.has(role)
  }

  /** The name under which a property is reported: its own, unless it is a part of another. */
  reportedAs(name: string): string {
    const properties: { readonly [name: string]: (Property<never> & { readonly partOf?: string }) | undefined } =
      this.given.properties
    return properties[name]?.partOf ?? name
  }

  #property(name: string, property: KnownProperty): Property<never> | undefined {
    const hide = (reason: string) => void this.reasons.set(name, `Not judged: ${reason}`)
    if (property.decidedBy === 'deadlock') return hide('a program can always do something more.')
    // This property covers only the nodes that are machines. A failing program ends the run anyway.
    if (property.kind === 'noUnhandledError') return property
    if (property.kind === 'refines') return hide('it needs the states of all nodes, also those of programs.')
    if (property.decidedBy === 'observations') {
      const role = [...this.#roles].find((role) => emits(this.given.nodes[role].machine))
      return role ? hide(`it needs what the machine of ${role} emits, and a program emits nothing.`) : property
    }
    return withEachInstance(property, (each) => this.#ofMachines(name, each))
  }

  #ofMachines(name: string, property: KnownProperty): Property<never> {
    // The fallback values are chosen so that they cannot decide the property.
    const neutral = { predicate: !property.isGoal, antecedent: false, values: [], value: 'hidden' }
    const functions = Object.entries(neutral).flatMap(([key, otherwise]) => {
      const value = (property as unknown as Record<string, unknown>)[key]
      return typeof value === 'function' ? [[key, this.#seeing(name, value as AnyFunction, otherwise)]] : []
    })
    const { implication: _, ...rest } = property as typeof property & { readonly implication?: unknown }
    return { ...rest, ...Object.fromEntries(functions) } as Property<never>
  }

  #seenOptions(options: Options): Options {
    const { deadlines, available, timeline, workload, scenario } = options
    const seen = Object.entries(deadlines ?? {}).map(([name, { time, predicate, whenever }]) => [
      name,
      {
        time,
        predicate: this.#seeing(name, predicate as AnyFunction, true),
        whenever: whenever && this.#seeing(name, whenever as AnyFunction, false),
      },
    ])
    const script = typeof timeline === 'function' ? (timeline as unknown as (script: unknown) => Entry[]) : undefined
    const entries = (all: readonly Entry[]) =>
      isWorkload(this.given) ? all.map((entry) => keepingServices(entry, this.given)) : all
    const parts = {
      ...(script && {
        timeline: ((tools: unknown) => this.#refusingAll('the timeline', entries(script(tools)))) as never,
      }),
      ...(workload && { workload: this.#refusingAll('the workload', workload) }),
    }
    // The report names the scenario only if these options still come from it.
    const own = Object.entries(parts).filter(
      ([name]) => scenario?.options[name as 'timeline'] === options[name as never],
    )
    return {
      ...options,
      ...parts,
      ...(scenario && { scenario: { ...scenario, options: { ...scenario.options, ...Object.fromEntries(own) } } }),
      deadlines: Object.fromEntries(seen),
      ...(available && { available: this.#refusing('available', available as AnyFunction) as typeof available }),
    }
  }

  /**
   * Wraps a function so that reading a program's state returns `otherwise`, and records why the property is not judged.
   */
  #seeing(name: string, judge: AnyFunction, otherwise: unknown): AnyFunction {
    return (...args) => {
      try {
        return judge(...args.map((arg) => this.#view(arg)))
      } catch (error) {
        if (!(error instanceof HiddenState)) throw error
        this.reasons.set(name, `Not judged: it reads the state of ${error.node}, which is a program.`)
        return otherwise
      }
    }
  }

  /** Wraps a function so that reading a program's state throws an error that says what to do. */
  #refusing(where: string, choose: AnyFunction): AnyFunction {
    return (...args) => {
      try {
        return choose(...args.map((arg) => this.#view(arg)))
      } catch (error) {
        if (!(error instanceof HiddenState)) throw error
        throw new ProtocolError(`${where} reads the state of ${error.node}, which is a program. Use names and times.`)
      }
    }
  }

  /** A copy of plain data in which {@link #refusing} has replaced all functions. */
  #refusingAll<T>(where: string, value: T): T {
    if (typeof value === 'function') return this.#refusing(where, value as unknown as AnyFunction) as T
    if (Array.isArray(value)) return value.map((each) => this.#refusingAll(where, each)) as T
    if (value === undefined || value === null || Object.getPrototypeOf(value) !== Object.prototype) return value
    const parts = Object.entries(value as object)
    return Object.fromEntries(parts.map(([key, each]) => [key, this.#refusingAll(where, each)])) as T
  }

  /** Wraps a state view so that program nodes reveal only whether they are up. Other arguments pass through. */
  #view(value: unknown): unknown {
    const [role] = this.#roles
    if (typeof value !== 'object' || value === null || !Array.isArray((value as Record<string, unknown>)[role])) {
      return value
    }
    return withNodes(value, (node, role) => (this.#roles.has(role) ? closed(node) : node))
  }
}

/** The fields of a program's node that can be observed. */
const open: ReadonlySet<string | symbol> = new Set(['id', 'up', 'byzantine'])

const closed = (node: object): object =>
  new Proxy(node, {
    get(view, key) {
      if (open.has(key) || typeof key === 'symbol') return Reflect.get(view, key)
      throw new HiddenState(Reflect.get(view, 'id') as string)
    },
  })

/** May a machine emit observations? Measurements do not count. */
function emits({ config, implementations }: AnyStateMachine): boolean {
  const known = new Set<unknown>()
  const find = (value: unknown): boolean => {
    if (typeof value === 'function') {
      const { type, collect } = value as { readonly type?: string; readonly collect?: unknown }
      if (type === 'xstate.emit') return !measuredBy(value)
      return type === 'xstate.enqueueActions' && /emit|invoke|respond/.test(String(collect))
    }
    if (typeof value !== 'object' || value === null || known.has(value)) return false
    known.add(value)
    return Object.values(value).some(find)
  }
  return find(config) || find(implementations.actions)
}
