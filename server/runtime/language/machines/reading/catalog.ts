/** Resolves expressions to setups, machines and protocols. Each of them is read once. */
import ts from 'typescript'
import type { Draft, Implementation, ImplementationKind, Machine, Setup, StateNode } from '../machine.js'
import { readLoneAction, readLoneState, readStates } from '../states.js'
import type { DeclaredProtocol } from './declaredProtocol.js'
import { effectsOf, guardOf } from './effects.js'
import { declaredType, eventTypes, fieldsOf, literalNames } from './eventTypes.js'
import { argumentOf, type Frame, type Value } from './follow.js'
import { readProtocol } from './protocols.js'
import type { Reader } from './reader.js'

type Provided = Pick<Setup, 'implementations' | 'complete'>

const nothingProvided: Provided = { implementations: [], complete: true }

const kinds: readonly ImplementationKind[] = ['guard', 'action', 'delay', 'actor']

export class Catalog {
  readonly #setups = new Map<string, Setup | undefined>()
  readonly #machines = new Map<string, Machine | undefined>()
  readonly #protocols = new Map<string, DeclaredProtocol | undefined>()

  constructor(readonly reader: Reader) {}

  get machines(): Machine[] {
    return withoutUncalled([...this.#machines.entries()])
  }

  get protocols(): DeclaredProtocol[] {
    return withoutUncalled([...this.#protocols.entries()])
  }

  setup(value: Value): Setup | undefined {
    const { follower } = this.reader
    const at = follower.follow(value)
    if (!ts.isCallExpression(at.node)) return undefined
    return remembered(this.#setups, keyOf(at), () => {
      const options = argumentOf(at, 0)
      if (follower.packageFunction(at)?.name === 'setup') return this.#readSetup(at, options)
      const method = follower.method(at)
      const base = method?.name === 'extend' ? this.setup(method.receiver) : undefined
      if (!base) return undefined
      const { implementations, complete, ...own } = this.#readSetup(at, options)
      return {
        ...base,
        ...own,
        implementations: overlaid(base.implementations, implementations),
        complete: complete && base.complete,
      }
    })
  }

  machine(value: Value): Machine | undefined {
    const { follower } = this.reader
    const at = follower.follow(value)
    if (!ts.isCallExpression(at.node)) return undefined
    const key = keyOf(at)
    return remembered(this.#machines, key, () => {
      const config = argumentOf(at, 0)
      const provided = argumentOf(at, 1)
      if (follower.packageFunction(at)?.name === 'createMachine') return this.#readMachine(at, key, config, provided)
      const method = follower.method(at)
      if (method?.name === 'createMachine') {
        const setup = this.setup(method.receiver)
        return this.#readMachine(at, key, config, provided, setup)
      }
      if (method?.name !== 'provide') return undefined
      const base = this.machine(method.receiver)
      return base && this.#provide(at, key, base, config)
    })
  }

  protocol(value: Value): DeclaredProtocol | undefined {
    const at = this.reader.follower.follow(value)
    if (!ts.isCallExpression(at.node)) return undefined
    return remembered(this.#protocols, keyOf(at), () => readProtocol(this, at))
  }

  /**
   * Machine that contains only the part that `setup(...).createStateConfig(...)` or `.createAction(...)` makes;
   * `undefined` for other calls.
   */
  part(value: Value): Machine | undefined {
    const method = this.reader.follower.method(value)
    if (!method || !isPartMaker(method.name)) return undefined
    const setup = this.setup(method.receiver)
    const first = argumentOf(value, 0)
    if (!setup || !first) return undefined
    const machine = this.#newMachine(value, keyOf(value), setup, nothingProvided)
    const read = method.name === 'createAction' ? readLoneAction : readLoneState
    read(this.reader, machine, first)
    return machine
  }

  #readSetup(at: Value, options: Value | undefined): Setup {
    const { reader } = this
    const members = reader.members(options, 'setup')
    const types = members?.get('types') ?? members?.get('schemas')
    const events = declaredType(reader, types, 'events')
    const emitted = declaredType(reader, types, 'emitted')
    const context = declaredType(reader, types, 'context')
    const tags = declaredType(reader, types, 'tags')
    return {
      ...reader.code(at.node),
      ...this.#implementations(options),
      ...(events && { events: eventTypes(reader, events) }),
      ...(emitted && { emitted: eventTypes(reader, emitted) }),
      ...(context && { context: fieldsOf(reader, context) }),
      ...(tags && { tags: literalNames(reader, tags) }),
    }
  }

  #readMachine(at: Value, key: string, config: Value | undefined, provided: Value | undefined, setup?: Setup): Machine {
    const { reader } = this
    const own = this.#implementations(provided)
    const before = reader.unfollowed.length
    const machine = this.#newMachine(at, key, setup, own)
    readStates(reader, machine, config ?? { node: at.node, frame: at.frame })
    machine.context = reader.definition(reader.follower.part(config, 'context'))
    machine.unfollowed = reader.unfollowed.slice(before)
    return machine
  }

  /** Creates a machine without states, which are read and filled in later. */
  #newMachine(at: Value, key: string, setup: Setup | undefined, own: Provided): Draft<Machine> {
    const machine: Draft<Machine> = {
      ...this.#frameOfMachine(at, key),
      setup,
      implementations: overlaid(setup?.implementations ?? [], own.implementations),
      provided: own.implementations,
      allImplementations: own.complete && (setup?.complete ?? true),
      // Set when the states are read, because states refer to their machine.
      root: undefined as unknown as StateNode,
      origin: undefined as unknown as Machine,
      states: [],
      unfollowed: [],
    }
    machine.origin = machine
    return machine
  }

  #provide(at: Value, key: string, base: Machine, implementations: Value | undefined): Machine {
    const provided = this.#implementations(implementations)
    return {
      ...base,
      ...this.#frameOfMachine(at, key),
      implementations: overlaid(base.implementations, provided.implementations),
      provided: provided.implementations,
      allImplementations: base.allImplementations && provided.complete,
    }
  }

  #frameOfMachine({ node }: Value, key: string) {
    return { ...this.reader.code(node), key, variable: this.reader.variable(node) }
  }

  #implementations(options: Value | undefined): Provided {
    if (!options) return nothingProvided
    const { reader } = this
    const members = reader.members(options, 'setup')
    let complete = members?.complete ?? false
    const implementations = kinds.flatMap((kind) => {
      const section = `${kind}s`
      const at = members?.get(section)
      if (!at) return []
      const inner = reader.members(at, section)
      complete &&= inner?.complete ?? false
      return (inner?.members ?? []).map(({ name, value }): Implementation => {
        const written = reader.follower.follow(value)
        const guard = kind === 'guard' ? guardOf(reader, value) : undefined
        const effects = kind === 'action' ? effectsOf(reader, value) : []
        const machine = kind === 'actor' ? this.machine(value) : undefined
        return { kind, name, value: reader.code(written.node), machine, guard, effects }
      })
    })
    return { implementations, complete }
  }
}

/** True for methods of a `setup(...)` that make a part of a machine. */
export const isPartMaker = (method: string): boolean => method === 'createStateConfig' || method === 'createAction'

/** Merges implementations: those in `own` override those in `base` with the same kind and name. */
function overlaid(base: readonly Implementation[], own: readonly Implementation[]): Implementation[] {
  const isNew = ({ kind, name }: Implementation) =>
    own.some((each) => each.kind === kind && each.name.name === name.name)
  return [...base.filter((each) => !isNew(each)), ...own]
}

function remembered<T>(known: Map<string, T | undefined>, key: string, read: () => T | undefined): T | undefined {
  if (!known.has(key)) {
    // Cache `undefined` first, so that a circular definition ends the recursion.
    known.set(key, undefined)
    known.set(key, read())
  }
  return known.get(key)
}

/** Key of an expression together with the calls that lead to it. */
function keyOf({ node, frame }: Value): string {
  const at = (each: ts.Node) => `${each.getSourceFile().fileName}:${each.pos}-${each.end}`
  let key = at(node)
  for (let call: Frame | undefined = frame; call; call = call.caller) key += ` < ${at(call.call)}`
  return key
}

/**
 * An expression inside a function is read once by itself and once for each known call. Drops the first reading if there
 * are calls, because only calls create values.
 */
function withoutUncalled<T>(entries: readonly (readonly [string, T | undefined])[]): T[] {
  const called = new Set(entries.flatMap(([key, value]) => (value && key.includes(' < ') ? [key.split(' < ')[0]] : [])))
  return entries.flatMap(([key, value]) => (value && !called.has(key) ? [value] : []))
}
