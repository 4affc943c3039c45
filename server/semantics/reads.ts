/**
 * Records what a predicate reads of a state: by role, by node, or by fact. Reductions and caches are sound only if no
 * read is missed. A read is reported before it is answered, so it counts even if it throws and the error is caught.
 */

import { heedingRefusals } from '../../protocols/model/refusal.js'
import { withTraps } from '../code/traps.js'
import { toJson } from '../wire/text/json.js'
import type { Model } from './model.js'
import { type InnerNodeView as Node, Views } from './view.js'

/** Is called before a read. `key` is `undefined` if the keys are listed. */
type OnRead = (key: string | symbol | undefined) => unknown

/**
 * Traps for every way to read an object: a member, `in`, its keys, a descriptor, and so a spread or a loop.
 * @param onInspect is called in place of `onGet` for all but a member
 */
export const readTraps = (onGet: OnRead, onInspect = onGet): ProxyHandler<object> => ({
  get(target, key) {
    onGet(key)
    return Reflect.get(target, key)
  },
  has(target, key) {
    onInspect(key)
    return Reflect.has(target, key)
  },
  getOwnPropertyDescriptor(target, key) {
    onInspect(key)
    return Reflect.getOwnPropertyDescriptor(target, key)
  },
  ownKeys(target) {
    onInspect(undefined)
    return Reflect.ownKeys(target)
  },
})

export const watchObject = <T extends object>(object: T, onGet: OnRead, onInspect = onGet): T =>
  withTraps(object, readTraps(onGet, onInspect))

/** A target of our own needs no second proxy: `util.inspect` calls this member of it on the proxy. */
const customInspect = Symbol.for('nodejs.util.inspect.custom')

function copyMembers(this: object): object {
  return { ...this }
}

/**
 * An object with the keys of `current()`, whose values all come from `get`, also those in its descriptors. The target is
 * a blank object, because a proxy may not replace the values of a frozen one.
 */
function routeObject<T extends object>(
  current: () => T,
  get: (key: string | symbol) => unknown,
  onInspect?: () => unknown,
): T {
  const inspect = () => {
    onInspect?.()
    return current()
  }
  return new Proxy({ [customInspect]: copyMembers } as T, {
    get: (_, key) => get(key),
    has: (_, key) => key in inspect(),
    ownKeys: () => Reflect.ownKeys(inspect()),
    getOwnPropertyDescriptor(_, key) {
      const found = Reflect.getOwnPropertyDescriptor(inspect(), key)
      return found && { ...found, configurable: true, ...(found.get ? { get: () => get(key) } : { value: get(key) }) }
    },
  })
}

/** Views of global states that notice which roles are read. */
export class RoleViews extends Views {
  /** Roles that nothing has read so far. Once it is empty, views stop tracking reads, which is slow. */
  readonly unread = new Set<unknown>(this.model.nodes.map(({ role }) => role))
  readonly #traps = readTraps((key) => this.unread.delete(key))

  override of(configuration: Int32Array, network: Int32Array): object {
    const view = super.of(configuration, network)
    return this.unread.size === 0 ? view : withTraps(view, this.#traps)
  }
}

/** Views of global states that notice which nodes are taken from their roles. */
export class NodeReads extends Views {
  /** Receives the nodes that are read. Noticing is slow, so it ends for a role once all its nodes are here. */
  read = new Set<number>()
  readonly #isRead = (node: number): boolean => this.read.has(node)
  readonly #roles = [...new Set(this.model.nodes.map(({ role }) => role))].map((role) => {
    const nodes = this.model.nodes.flatMap((each, node) => (each.role === role ? node : []))
    const byKey = new Map<unknown, number>(nodes.map((node, index) => [`${index}`, node]))
    return { role, nodes, traps: readTraps((key) => byKey.has(key) && this.read.add(byKey.get(key)!)) }
  })

  override of(configuration: Int32Array, network: Int32Array): object {
    const view = super.of(configuration, network) as Record<string, object>
    for (const { role, nodes, traps } of this.#roles)
      if (!nodes.every(this.#isRead)) view[role] = withTraps(view[role], traps)
    return view
  }
}

/** Something that can be read of a node: a field such as `up`, a key of its context, or the answer of a method. */
export class NodeFact {
  /** @param argument the name of the field or key, or what the method gets */
  constructor(
    readonly kind: 'field' | 'key' | 'matches' | 'hasTag' | 'can' | 'whole',
    readonly argument: unknown,
    readonly valueIn: (node: Node) => unknown,
    /** The value as plain data, which can be compared with that in another state. */
    readonly dataIn = valueIn,
  ) {}

  /** Tells apart the facts of one kind. */
  get name(): string {
    const { kind, argument } = this
    return typeof argument === 'string' ? argument : JSON.stringify(kind === 'can' ? toJson(argument) : argument)
  }

  get id(): string {
    return `${this.kind} ${this.name}`
  }

  /** A fact that determines this one and runs no guard, so that it can be read in any state and renaming. */
  get withoutGuards(): NodeFact {
    return this.kind === 'can' ? wholeNode : this
  }
}

const field = (key: keyof Node, dataIn?: NodeFact['dataIn']) => new NodeFact('field', key, (node) => node[key], dataIn)

/** The compiler demands an entry for each new member of a node. */
const fields: Record<Exclude<keyof Node, NodeFact['kind']>, NodeFact> = {
  id: field('id'),
  byzantine: field('byzantine'),
  up: field('up'),
  present: field('present'),
  value: field('value'),
  status: field('status'),
  error: field('error'),
  tree: field('tree'),
  hasExcess: field('hasExcess'),
  children: field('children', ({ tree }) => tree),
  context: field('context', () => 0),
  clock: field('clock', (node) => {
    try {
      return heedingRefusals(() => node.clock)
    } catch {
      // The node has no clock. The predicate gets this error.
      return undefined
    }
  }),
}

/** Taking a context reads nothing in it. But the predicate may compare it by `===`, which no proxy can see. */
export const contextIdentity = fields.context
export const wholeContext = new NodeFact('whole', 'context', ({ context }) => context)
export const wholeNode = new NodeFact('whole', 'node', (node) => [
  node.up,
  node.value,
  node.context,
  node.status,
  node.error,
  node.tree,
])

/** The fact that a key of a context stands for. */
function contextFact(key: string | symbol | undefined): NodeFact {
  if (typeof key !== 'string') return wholeContext
  // An inherited method is no data, but it matters whether the context hides it.
  const ownIn = ({ context }: Node) => (Object.hasOwn(context, key) ? [context[key]] : [])
  return new NodeFact('key', key, ({ context }) => context[key], key in Object.prototype ? ownIn : undefined)
}

/** View of a node that gets all its facts from `answer`, which may record or replace them. */
export function routeNode(node: Node, answer: (fact: NodeFact) => unknown, onInspect?: () => unknown): Node {
  const get = (key: string | symbol) => {
    if (key === 'matches' || key === 'hasTag' || key === 'can')
      return (argument: never) => answer(new NodeFact(key, argument, (other) => other[key](argument)))
    return Object.hasOwn(fields, key) ? answer(fields[key as keyof typeof fields]) : Reflect.get(node, key)
  }
  return routeObject(() => node, get, onInspect)
}

/**
 * View of a node that reports each read of a fact that can change.
 *
 * @param current the node. A report may replace it by another local state, which then gives the answer.
 */
export function watchNode(current: () => Node, report: (fact: NodeFact) => unknown): Node {
  let context: object | undefined
  const getKey = (key: string | symbol) => {
    report(contextFact(key))
    return current().context[key]
  }
  const watchContext = () =>
    routeObject(
      () => current().context,
      getKey,
      () => report(wholeContext),
    )
  const answer = (fact: NodeFact) => {
    if (fact === contextIdentity) return (context ??= watchContext())
    if (fact !== fields.id && fact !== fields.byzantine) report(fact)
    return fact.valueIn(current())
  }
  return routeNode(current(), answer, () => report(wholeNode))
}

/** Something that is read of the nodes of a role. */
export interface RoleFact {
  readonly role: string
  readonly fact: NodeFact
}

/** Views of global states that record the facts that are read of each role. Nodes and contexts keep their identities. */
export class FactViews extends Views {
  /** Facts that were read since the last call of {@link forget}. */
  readonly read = new Set<RoleFact>()
  /** The nodes as they are, without recording. */
  readonly plain = new Views(this.model)
  /** Facts by name, so that each is one object. */
  readonly #facts = new Map<string, RoleFact[]>()
  readonly #nodes: (Node | undefined)[] = []
  /** Equal contexts are one object, also across roles. */
  readonly #contexts = new Map<object, { readonly watched: object; readonly roles: Set<string> }>()

  /** @param isMovable may a renaming move the value under this key to another? Then the whole context counts as read. */
  constructor(
    model: Model,
    readonly isMovable: (key: string) => boolean,
  ) {
    super(model)
  }

  override forget(): void {
    super.forget()
    this.read.clear()
  }

  override node(local: number): Node {
    return (this.#nodes[local] ??= this.#watchNode(local))
  }

  #watchNode(local: number): Node {
    const node = this.plain.node(local)
    const { role } = this.model.nodes[this.model.localStates.all[local].node]
    const { watched, roles } = this.#contexts.get(node.context) ?? this.#watchContext(node.context)
    roles.add(role)
    return routeNode(node, (fact) => {
      this.#note(role, fact.withoutGuards)
      return fact === contextIdentity ? watched : fact.valueIn(node)
    })
  }

  #watchContext(context: object) {
    const roles = new Set<string>()
    const note = (key?: string | symbol) => {
      const fact = typeof key === 'string' && this.isMovable(key) ? wholeContext : contextFact(key)
      for (const role of roles) this.#note(role, fact)
    }
    const entry = { watched: watchObject(context, note, () => note()), roles }
    this.#contexts.set(context, entry)
    return entry
  }

  #note(role: string, fact: NodeFact): void {
    const namesakes = this.#facts.get(fact.name) ?? []
    let known = namesakes.find((each) => each.role === role && each.fact.kind === fact.kind)
    if (!known) {
      known = { role, fact }
      this.#facts.set(fact.name, [...namesakes, known])
    }
    this.read.add(known)
  }
}

/** A state with other views of its nodes. A role is mapped once, when it is first read, so that `===` finds its nodes. */
export function withNodes<T extends object>(state: T, replace: (node: Node, role: string) => object): T {
  const roles = new Map<string | symbol, object[]>()
  const get = (key: string | symbol) => {
    const part: unknown = Reflect.get(state, key)
    if (key === 'messages' || !Array.isArray(part)) return part
    const nodes = roles.get(key) ?? part.map((node) => replace(node, String(key)))
    roles.set(key, nodes)
    return nodes
  }
  return routeObject(() => state, get)
}

/** A state with other messages in flight. `messages` is an inherited getter, so no descriptor shows it. */
export const withMessages = <T extends object>(state: T, messages: () => unknown): T =>
  new Proxy(state, { get: (_, key) => (key === 'messages' ? messages() : Reflect.get(state, key)) })

export const watchMessages = <T extends object>(state: T, onRead: () => unknown): T =>
  withMessages(state, () => {
    onRead()
    return Reflect.get(state, 'messages')
  })
