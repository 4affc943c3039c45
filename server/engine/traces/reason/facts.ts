/** Splits the arguments of a predicate into facts, so that each can be recorded, and replaced by another value. */
import type { EventObject, StateValue } from 'xstate'
import type { EnvelopeView } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { codeText, eventText, stateText } from '../../../common/wording/values.js'
import { type InnerNodeView, readTraps, routeNode } from '../../semantics/index.js'
import { isLong } from './words.js'

/** A global state as properties see it. */
export type StateView = { readonly [role: string]: readonly InnerNodeView[] }

/** Position of a node in a {@link StateView}. */
export interface NodePlace {
  readonly id: string
  readonly role: string
  readonly index: number
}

/** Something that a predicate can read of a state. */
export interface Fact {
  /** `field`: a member of a node such as `up`. `message`: this message is in flight. `network`: none is, or some are. */
  readonly kind: 'matches' | 'hasTag' | 'can' | 'field' | 'context' | 'message' | 'network' | 'stabilised'
  /** Name of the state, tag, event or field, path in the context, or text of the message. */
  readonly name: string
  /** `undefined` for a fact about the network. */
  readonly node: NodePlace | undefined
  /** Index of the predicate's argument that the fact is read from. A `step` property gets two states. */
  readonly argument: number
  /** Reads the fact in the given state. If `node` is given, reads it from that node instead. */
  valueIn(state: StateView, node?: NodePlace): unknown
}

export const nodeIn = (state: StateView, { role, index }: NodePlace): InnerNodeView => state[role][index]

export const placesIn = (state: StateView): NodePlace[] =>
  Object.entries(state).flatMap(([role, nodes]) =>
    Array.isArray(nodes) ? nodes.map(({ id }: InnerNodeView, index) => ({ id, role, index })) : [],
  )

export const messagesIn = (state: StateView): readonly EnvelopeView[] => state.messages as never

type Children = InnerNodeView['children']

/** The fields of a node that a reason may name. */
const fields = ['up', 'present', 'value', 'status', 'error', 'children', 'clock']

/** Proxies of states that route every read through {@link answer}, so that facts can be recorded or substituted. */
export class StateProxies {
  readonly states: readonly object[]
  answer: (fact: Fact) => unknown = (fact) => this.actual(fact)
  readonly #facts = new Map<string, Fact>()
  /** Paths of objects in contexts: true if only single members were read, false if the object was read as a whole. */
  readonly #opened = new Map<string, boolean>()
  #isOpening = false

  constructor(readonly originals: readonly StateView[]) {
    this.states = originals.map((state, argument) => this.#state(state, argument))
  }

  actual(fact: Fact): unknown {
    return fact.valueIn(this.originals[fact.argument])
  }

  /**
   * Runs the predicate once to find objects that it reads member by member. Each such member becomes a separate fact.
   */
  open(run: () => unknown): void {
    this.#isOpening = true
    run()
    this.#isOpening = false
  }

  #ask(fact: Fact): unknown {
    const name = `${fact.node?.id} ${fact.kind} ${fact.name}`
    const key = `${fact.argument} ${name}`
    if (!this.#facts.has(key)) {
      // A value that the step does not change is a single fact shared by both states.
      const [before, after] = this.originals
      const other = fact.node && after && this.#facts.get(`${1 - fact.argument} ${name}`)
      this.#facts.set(key, other && isSameIn(fact, before, after) ? other : fact)
    }
    return this.answer(this.#facts.get(key)!)
  }

  #state(state: StateView, argument: number): object {
    const copy: Record<string, object[]> = {}
    for (const place of placesIn(state)) {
      copy[place.role] ??= []
      copy[place.role].push(this.#node(nodeIn(state, place), place, argument))
    }
    const ask = (kind: Fact['kind'], name: string, valueIn: Fact['valueIn']) =>
      this.#ask({ kind, name, node: undefined, argument, valueIn })
    let texts: readonly string[] | undefined
    const messages = () => {
      ask('network', '', (other) => messagesIn(other).length > 0)
      texts ??= messagesIn(state).map(messageText)
      return messagesIn(state).filter((_, index) => {
        const text = texts![index]
        return ask('message', text, (other) => other === state || messagesIn(other).map(messageText).includes(text))
      })
    }
    return Object.defineProperties(copy, {
      messages: { get: messages },
      stabilised: { get: () => ask('stabilised', '', (other) => other.stabilised), enumerable: true },
    })
  }

  #node(original: InnerNodeView, node: NodePlace, argument: number): object {
    const ask = (kind: Fact['kind'], name: string, read: (node: InnerNodeView) => unknown) =>
      this.#ask({ kind, name, node, argument, valueIn: (state, other = node) => read(nodeIn(state, other)) })
    // Reuse copies, because a predicate may compare objects by identity, as when it walks round a ring.
    const copies = new Map<string, object>()
    const members = (object: object, path: readonly string[]): object =>
      getOrMake(copies, JSON.stringify(path), () => copyOf(object, path))
    const copyOf = (object: object, path: readonly string[]): object => {
      const name = `${node.role} ${path.join('.')}`
      const asWhole = () => this.#isOpening && this.#opened.set(name, false)
      const get = (copy: object, key: string | symbol) => {
        if (typeof key === 'symbol' || key === 'toJSON' || (key in copy && !Object.hasOwn(copy, key))) {
          if (Array.isArray(copy)) asWhole()
          return Reflect.get(copy, key)
        }
        if (this.#isOpening && !this.#opened.has(name)) this.#opened.set(name, true)
        const inner = [...path, key]
        const value: unknown = Reflect.get(copy, key)
        const isOpen = this.#isOpening || this.#opened.get(`${node.role} ${inner.join('.')}`)
        if (isOpen && hasMembers(value)) return members(value, inner)
        return ask('context', pathText(inner), ({ context }) => inner.reduce((part, key) => part?.[key], context))
      }
      return new Proxy(Array.isArray(object) ? object.slice() : { ...object }, {
        ...readTraps(isOpenable(object) ? () => {} : asWhole),
        get,
      })
    }
    // A child's description omits its context, so each context key that is read becomes a separate fact.
    const childOf = ([id, child]: [string, Children[string]]) => {
      if (!child || Array.isArray(child.context) || !hasMembers(child.context)) return [id, child]
      const context = {}
      for (const key of Object.keys(child.context)) {
        const get = () => ask('field', `children.${id}.context.${key}`, ({ children }) => children[id]?.context?.[key])
        Object.defineProperty(context, key, { get, enumerable: true })
      }
      return [id, { ...child, context }]
    }
    return routeNode(original, ({ kind, name, argument: given, valueIn }) => {
      if (kind === 'matches') return ask(kind, stateText(given as StateValue), valueIn)
      if (kind === 'can') return ask(kind, eventText(given as EventObject), valueIn)
      if (kind === 'hasTag') return ask(kind, name, valueIn)
      if (name === 'context') return members(original.context, [])
      const value = fields.includes(name) ? ask('field', name, valueIn) : valueIn(original)
      return name === 'children' ? Object.fromEntries(Object.entries(value as Children).map(childOf)) : value
    })
  }
}

/** A long record's keys are listed to read its members, as by `Object.values`. Members say more than the whole. */
const isOpenable = (object: object): boolean => !Array.isArray(object) && isLong(object)

/** True for values to split into one fact per member: plain objects, and arrays too long to show whole. */
const hasMembers = (value: unknown): value is object =>
  Array.isArray(value)
    ? isLong(value)
    : typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype

/** Formats a path in a context: `queue[0].client`. */
const pathText = ([first, ...others]: readonly string[]): string =>
  first + others.map((key) => (/^\d+$/.test(key) ? `[${key}]` : `.${key}`)).join('')

/** Name of the fact that a message is in flight. */
export const messageText = ({ from, to, message }: EnvelopeView): string => `${eventText(message)} ${from} ${to}`

/** Comparison key of a fact's value: equal values have equal keys. */
export const keyOf = (value: unknown): string => codeText(value)

/** Does a fact have the same value in two states? */
export const isSameIn = (fact: Fact, one: StateView, other: StateView): boolean =>
  fact.valueIn(one) === fact.valueIn(other) || keyOf(fact.valueIn(one)) === keyOf(fact.valueIn(other))
