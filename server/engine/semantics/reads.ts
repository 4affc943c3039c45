/**
 * Records what a predicate reads of a state: by role, by node, or by fact. Reductions and caches are sound only if no
 * read is missed. A read is reported before it is answered, so it counts even if it throws and the error is caught.
 */

import { inspect } from 'node:util'
import { heedingRefusals } from '../../../protocols/model/refusal.js'
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { toJson } from '../../common/util/json.js'
import { countClosedMirrors, mirror, withTraps } from '../code/traps.js'
import type { Model } from './model.js'
import { type InnerNodeView as Node, Views } from './view.js'

/** Is called before a read. `key` is `undefined` if it concerns the whole object, such as the list of its keys. */
type OnRead = (key: string | symbol | undefined) => unknown

/**
 * Traps for every way to read an object: a member, `in`, its keys, a descriptor, and so a spread or a loop; its
 * prototype, and whether it is frozen.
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
  getPrototypeOf(target) {
    onInspect(undefined)
    return Reflect.getPrototypeOf(target)
  },
  isExtensible(target) {
    onInspect(undefined)
    return Reflect.isExtensible(target)
  },
})

export const watchObject = <T extends object>(object: T, onGet: OnRead, onInspect = onGet): T =>
  withTraps(object, readTraps(onGet, onInspect))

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

  get isOfContext(): boolean {
    return this.kind === 'key' || this === wholeContext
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
    // The node has no clock. The predicate gets this error.
    return unlessThrown(() => heedingRefusals(() => node.clock))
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

type Method = 'matches' | 'hasTag' | 'can'

const isMethod = (key: unknown): key is Method => key === 'matches' || key === 'hasTag' || key === 'can'

const methodFact = (method: Method, argument: unknown): NodeFact =>
  new NodeFact(method, argument, (node) => node[method](argument as never))

/** A fact that may be stored: the predicate may later change the object that it has passed to a method. */
const withCopiedArgument = (fact: NodeFact): NodeFact =>
  isMethod(fact.kind) && typeof fact.argument === 'object' ? methodFact(fact.kind, JSON.parse(fact.name)) : fact

/** View of a node that gets all its facts from `answer`, which may record or replace them. */
export function routeNode(node: Node, answer: (fact: NodeFact) => unknown, onInspect?: () => unknown): Node {
  const methods: Partial<Record<Method, unknown>> = {}
  const get = (key: string | symbol) => {
    if (isMethod(key)) return (methods[key] ??= (argument: unknown) => answer(methodFact(key, argument)))
    return Object.hasOwn(fields, key) ? answer(fields[key as keyof typeof fields]) : Reflect.get(node, key)
  }
  return mirror(() => node, get, onInspect)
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
    mirror(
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
  #closedMirrors = countClosedMirrors()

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
    if (this.#closedMirrors === countClosedMirrors()) return
    this.#closedMirrors = countClosedMirrors()
    this.#nodes.length = 0
    this.#contexts.clear()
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
      known = { role, fact: withCopiedArgument(fact) }
      this.#facts.set(fact.name, [...namesakes, known])
    }
    this.read.add(known)
  }
}

/**
 * Records like {@link watchNode}, for a predicate that is called millions of times on the same few views. A fact that is
 * known when a view is made is a plain property of it, so only a new one costs a call. It is answered as usual, because
 * an exception could leave a predicate's own variables half updated.
 */
export class KnownFacts {
  /** The keys that were read of any context. Roles may share a context object, so they share these. */
  readonly keys = new Set<string>()
  /** By role; then by field or method, and by the name of the argument. */
  readonly #ofRoles = new Map<string, Map<string, Map<string, NodeFact>>>()
  /** Shared, so that V8 gives the views one hidden class. */
  readonly #getters = new Map<string, PropertyDescriptor>()
  /** The node that each view, or its context, stands for. */
  readonly #nodes = new WeakMap<object, Node>()

  /** @param report gets each new fact. Reflection and guards read {@link wholeNode}, which never becomes known. */
  constructor(readonly report: (fact: NodeFact) => unknown) {}

  /** The fields and answers that were read of a role's nodes. */
  of(role: string): NodeFact[] {
    return [...this.#ofRole(role).values()].flatMap((named) => [...named.values()])
  }

  /**
   * @param mayReflect `false` if the predicate is known to read only by name. Then the view needs no proxy.
   * @returns the view, and its target, in which the caller may replace a known context
   */
  view(node: Node, role: string, mayReflect: boolean): { view: object; facts: { context: object } } {
    const facts = {} as { context: object }
    for (const key of Object.keys(node) as (keyof Node)[]) {
      const known = getOrMake(this.#ofRole(role), key, () => new Map<string, NodeFact>())
      const plain = (value: unknown) => ({ value, enumerable: true, writable: key === 'context' })
      const describe = (): PropertyDescriptor => {
        if (isMethod(key)) return plain(this.#method(node, key, known))
        if (known.size === 0) return this.#getter(`${key} of ${role}`, fields[key], () => known.set('', fields[key]))
        return plain(key === 'context' ? this.#context(node, mayReflect) : node[key])
      }
      Object.defineProperty(facts, key, describe())
    }
    Object.defineProperty(facts, 'clock', { get: this.#getter('clock', fields.clock).get })
    return { view: this.#finish(facts, node, node, mayReflect), facts }
  }

  #ofRole(role: string): Map<string, Map<string, NodeFact>> {
    return getOrMake(this.#ofRoles, role, () => new Map([['id', new Map([['', fields.id]])]]))
  }

  /**
   * The returned object does not notice that a missing key is read, so the caller must count the list of keys as read.
   */
  #context(node: Node, mayReflect: boolean): object {
    const context = {}
    for (const key of Object.keys(node.context)) {
      const known = this.keys.has(key) && { value: node.context[key], enumerable: true }
      Object.defineProperty(context, key, known || this.#getter(`.${key}`, contextFact(key), () => this.keys.add(key)))
    }
    return this.#finish(context, node, node.context, mayReflect)
  }

  #method(node: Node, method: Method, known: Map<string, NodeFact>): (argument: unknown) => unknown {
    const answers = new Map([...known].map(([name, fact]) => [name, fact.valueIn(node)]))
    return (argument) => {
      const name = typeof argument === 'string' ? argument : `\0${methodFact(method, argument).name}`
      const answer = answers.get(name)
      if (answer !== undefined) return answer
      if (method === 'can') this.report(wholeNode)
      // An argument that the real method refuses must fail here, and not become known.
      const result = node[method](argument as never)
      if (method === 'can') return result
      const fact = withCopiedArgument(methodFact(method, argument))
      known.set(name, fact)
      this.report(fact)
      return result
    }
  }

  /** @param learn is missing if the fact cannot become known */
  #getter(name: string, fact: NodeFact, learn?: () => unknown): PropertyDescriptor {
    const read = (view: object): unknown => {
      learn?.()
      this.report(learn ? fact : wholeNode)
      return fact.valueIn(this.#nodes.get(view)!)
    }
    function get(this: object): unknown {
      return read(this)
    }
    return getOrMake(this.#getters, name, () => ({ get, enumerable: true }))
  }

  /** Adds what notices the reads that bypass getters. The prototype is always that of plain objects. */
  #finish(target: object, node: Node, original: object, mayReflect: boolean): object {
    const show = (): object => {
      this.report(wholeNode)
      return original
    }
    Object.seal(Object.defineProperty(target, inspect.custom, { value: show }))
    const { ownKeys, getOwnPropertyDescriptor, isExtensible } = readTraps(show)
    const view = mayReflect ? new Proxy(target, { ownKeys, getOwnPropertyDescriptor, isExtensible }) : target
    this.#nodes.set(view, node)
    return view
  }
}

/** A state with other views of its nodes. A role is mapped once, when it is first read, so that `===` finds its nodes. */
export function withNodes<T extends object>(state: T, replace: (node: Node, role: string) => object): T {
  const roles = new Map<string | symbol, object[]>()
  const get = (key: string | symbol) => {
    const part: unknown = Reflect.get(state, key)
    if (key === 'messages' || !Array.isArray(part)) return part
    return getOrMake(roles, key, () => part.map((node) => replace(node, String(key))))
  }
  return mirror(() => state, get)
}

/** A state with other messages in flight. `messages` is an inherited getter, so no descriptor shows it. */
export const withMessages = <T extends object>(state: T, messages: () => unknown): T =>
  new Proxy(state, { get: (_, key) => (key === 'messages' ? messages() : Reflect.get(state, key)) })

export const watchMessages = <T extends object>(state: T, onRead: () => unknown): T =>
  withMessages(state, () => {
    onRead()
    return Reflect.get(state, 'messages')
  })
