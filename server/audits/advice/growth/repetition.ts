/**
 * Proves that a model is infinite. Some steps lead from a state to one that is the same but for larger numbers and
 * longer lists, or more messages. If no function reads these values, except to make them larger, the steps can be
 * repeated forever (Karp, Miller, "Parallel program schemata", 1969).
 */

import type { Growing } from '../../../common/report/estimate.js'
import { isSubsequence } from '../../../common/util/collections.js'
import { syntaxOf, wordsIn } from '../../../engine/code/functions.js'
import { type AnyNode, childrenOf, memberOf, nameOf, textOf } from '../../../engine/code/syntax.js'
import { pure } from '../../../engine/confinement/index.js'
import { actionBetween, envelopesIn, type Search } from '../../../engine/search/index.js'
import {
  ActionKind,
  type LocalEvent,
  localEventOf,
  type Model,
  type VectorPair,
} from '../../../engine/semantics/index.js'
import { type Assignment, type AuthorFunction, dependent, MaskedStep, passes } from './blindfold.js'
import { statesUpTo } from './writer.js'

/** Number of states at the end of each path that are compared with earlier states on it. */
const maxCompared = 20
/** Largest number of steps in the repeatable sequence that a proof looks for. */
const maxSteps = 60
/** Number of paths through the stored states on which a proof is tried. */
const ways = 3

type PastStates = Pick<Search, 'model' | 'successors'> & { readonly states: readonly VectorPair[] }

/** Keys of the context that have grown, by node; and the receiver of more messages. */
interface Larger {
  readonly keys: ReadonlyMap<number, ReadonlySet<string>>
  readonly mailbox?: number
}

/** Value that provably grows without end; `undefined` if no proof was found. */
export function endlessGrowthIn(search: Search): Growing | undefined {
  const { model, reductions, storage, states } = search
  // `within` may exclude the larger states, and a relative state stands for several values.
  if (model.protocol.within || model.relative || model.queues || model.connections || reductions || storage)
    return undefined
  const independent = new Map<string, boolean>()
  return pure(() => {
    for (let way = 0; way < ways; way++) {
      const end = states.size - 1 - Math.floor((way * states.size) / 10)
      const past = { model, successors: search.successors, states: statesUpTo(search, end) }
      const last = past.states.length - 1
      for (let to = last; to > Math.max(0, last - maxCompared); to--) {
        for (let from = to - 1; from >= Math.max(0, to - maxSteps); from--) {
          const larger = largerIn(past, from, to)
          const growing = larger && repeated(past, from, to, larger, independent)
          if (growing) return growing
        }
      }
    }
    return undefined
  })
}

/** What has grown from one state to another, if nothing else is different. */
function largerIn({ states, model }: PastStates, from: number, to: number): Larger | undefined {
  const { all } = model.localStates
  const [before, after] = [states[from], states[to]]
  const nodes = model.nodes.length
  const keys = new Map<number, ReadonlySet<string>>()
  for (let i = 0; i < before.configuration.length; i++) {
    if (before.configuration[i] === after.configuration[i]) continue
    if (i >= nodes) return undefined
    const [one, other] = [all[before.configuration[i]], all[after.configuration[i]]]
    const grown = one.up && one.shape === other.shape ? grownKeys(model, one.context, other.context) : undefined
    if (!grown) return undefined
    keys.set(i, grown)
  }
  const changed = before.network.findIndex((mailbox, node) => mailbox !== after.network[node])
  if (changed < 0) return { keys }
  const isMore = before.network.every((mailbox, node) => includes(model, after.network[node], mailbox))
  return isMore && keys.size === 0 ? { keys, mailbox: changed } : undefined
}

/** Keys whose numbers or lists are larger in the second context; `undefined` if anything else is different. */
function grownKeys({ values }: Model, before: object, after: object): ReadonlySet<string> | undefined {
  const grown = new Set<string>()
  const later = after as Record<string, unknown>
  for (const [key, value] of Object.entries(before)) {
    const now = later[key]
    if (values.of(value) === values.of(now)) continue
    const isLarger =
      typeof value === 'number' && typeof now === 'number'
        ? now > value
        : Array.isArray(value) && Array.isArray(now) && now.length > value.length
    if (!isLarger) return undefined
    grown.add(key)
  }
  return Object.keys(after).length === Object.keys(before).length ? grown : undefined
}

/** Does `mailbox` contain all messages of `other`? `false` if its extra messages could block their delivery. */
function includes(model: Model, mailbox: number, other: number): boolean {
  if (mailbox === other) return true
  if (model.mailboxes.discipline !== 'multiset' || model.clock) return false
  return isSubsequence(envelopesIn(model, other), envelopesIn(model, mailbox))
}

/** Actions that happen outside of machines, and that are possible again in a larger state. */
const outside: readonly number[] = [ActionKind.lose, ActionKind.tick, ActionKind.byzantine]

/**
 * The growing value, if the steps between two states can be repeated.
 * @param independent the steps that were tested, each of which lies between many pairs of states
 */
function repeated(
  past: PastStates,
  from: number,
  to: number,
  { keys, mailbox }: Larger,
  independent: Map<string, boolean>,
): Growing | undefined {
  const { model, states } = past
  let found: Growing | undefined
  for (let at = from; at < to; at++) {
    const action = actionBetween(past.successors, states[at], states[at + 1])
    if (!action) return undefined
    const { configuration: locals } = states[at]
    const event = localEventOf(model, action, locals)
    if (!event) {
      if (!outside.includes(action.kind)) return undefined
      if (action.kind === ActionKind.byzantine && staysInFlight(past, from, to, action.b)) return undefined
      continue
    }
    if (action.kind === ActionKind.input && model.hasConditions) return undefined
    const { node } = event
    const own = keys.get(node)
    const step = [locals[node], action.kind, action.a, action.b, ...(own ?? [])].join()
    if (own && !independent.has(step)) independent.set(step, isIndependent(model, locals[node], event, own))
    if (own && !independent.get(step)) return undefined
    const [key] = own ? [...own].filter((each) => growthOf(past, at, node, each) > 0) : []
    if (key !== undefined) {
      const by = growthOf(past, at, node, key)
      const largest = sizeOf(contextAt(past, to, node)[key])
      const unit = typeof contextAt(past, to, node)[key] === 'number' ? 'value' : 'entries'
      const { role } = model.nodes[node]
      found ??= { of: `${key} of ${role}`, site: { role, path: key }, unit, largest, endless: { by, with: event.name } }
    }
  }
  return mailbox === undefined ? found : moreMessages(past, from, to, mailbox)
}

/** Do the steps leave a new Byzantine message in flight? Then they cannot repeat: it is not sent twice at once. */
function staysInFlight({ model, states }: PastStates, from: number, to: number, lie: number): boolean {
  const { to: node, envelope } = model.lies[lie]
  const isInFlight = (at: number) => model.mailboxes.holds(states[at].network[node], envelope)
  return isInFlight(to) && !isInFlight(from)
}

function moreMessages({ model, states }: PastStates, from: number, to: number, node: number): Growing {
  const { mailboxes, envelopes, nodes } = model
  const [before, after] = [states[from].network[node], states[to].network[node]]
  const count = (mailbox: number, envelope: number) =>
    envelopesIn(model, mailbox).filter((each) => each === envelope).length
  const more = envelopesIn(model, after).find((envelope) => count(after, envelope) > count(before, envelope))!
  const by = mailboxes.count(after) - mailboxes.count(before)
  const largest = mailboxes.count(after)
  return { of: nodes[node].role, unit: 'messages', largest, endless: { by, with: envelopes.all[more].sent.type } }
}

const contextAt = ({ model, states }: PastStates, at: number, node: number) =>
  model.localStates.all[states[at].configuration[node]].context as Record<string, unknown>

const sizeOf = (value: unknown): number => (Array.isArray(value) ? value.length : Number(value))

const growthOf = (past: PastStates, at: number, node: number, key: string): number =>
  sizeOf(contextAt(past, at + 1, node)[key]) - sizeOf(contextAt(past, at, node)[key])

/**
 * Tests whether a step of a machine is the same for all larger values of some keys of its context.
 * Does the step do the same whatever the size of some keys is, apart from making them larger?
 *
 * @param local local state before the step
 * @param keys keys of its context whose values grow
 */
const isIndependent = (model: Model, local: number, event: LocalEvent, keys: ReadonlySet<string>): boolean =>
  passes(model, local, event, (scope) => new SizeMask(scope, event.event, { keys }))

/** Only functions that make a hidden key larger may read it. */
class SizeMask extends MaskedStep {
  protected override assigned(assignment: Assignment, context: object): object {
    const { keys } = this.hidden
    const plain = { ...this.given(context), context }
    if (typeof assignment === 'function') {
      const isGrowing = [...keys].some((key) => alwaysGrows(assignment, key))
      const parts = assignment(isGrowing ? plain : this.given(context), undefined) as object
      if (Object.keys(parts).some((key) => keys.has(key) && !alwaysGrows(assignment, key))) throw dependent
      if (isGrowing && [...keys].some((key) => !(key in parts) && wordsIn(assignment).includes(key))) throw dependent
      return { ...context, ...parts }
    }
    const parts = Object.entries(assignment).map(([key, value]) => {
      if (keys.has(key)) {
        if (typeof value !== 'function' || !alwaysGrows(value as never, key)) throw dependent
        return [key, value(plain, undefined)]
      }
      return [key, typeof value === 'function' ? value(this.given(context), undefined) : value]
    })
    return { ...context, ...Object.fromEntries(parts) }
  }
}

/**
 * Does the function add a number to a key, or an item to the list there, and read the key for nothing else? Only its
 * syntax can prove this: with sample values, the growth might stop at the next one.
 *
 * @param author a function in an `assign`: for this key, or for several
 */
function alwaysGrows(author: AuthorFunction, key: string): boolean {
  const node = syntaxOf(author)
  if (node?.type !== 'ArrowFunctionExpression' || node.params[0]?.type !== 'ObjectPattern') return false
  const { params, body } = node
  const given = node.params[0].properties
  const context = given.find((each) => each.type === 'Property' && each.shorthand && nameOf(each) === 'context')
  const [first] = body.type === 'BlockStatement' ? body.body : [body]
  const result = first?.type === 'ReturnStatement' ? first.argument : first
  if (!context || !result || params.length > 1) return false
  const isValue = (part: AnyNode) => part.type === 'MemberExpression' && textOf(part) === `context.${key}`
  const isSum = (part: AnyNode) =>
    part.type === 'BinaryExpression' &&
    part.operator === '+' &&
    [part.left, part.right].some(isValue) &&
    [part.left, part.right].some((side) => side.type === 'Literal' && Number.isInteger(side.value))
  const isBlind = (part: AnyNode): boolean =>
    ![key, 'context', 'self', 'system'].includes(nameOf(part)) &&
    (textOf(part) === `context.${memberOf(part)}` || childrenOf(part).every(isBlind))
  const parts = childrenOf(result)
  const growing = parts.find((part, at) =>
    part.type === 'Property'
      ? nameOf(part) === key && isSum(part.value)
      : result.type === 'ArrayExpression' && at === 0 && part.type === 'SpreadElement' && isValue(part.argument),
  )
  return growing ? parts.every((part) => part === growing || isBlind(part)) : isSum(result)
}
