/** Random properties of every kind. They name nodes by position, so that they also fit a protocol with other names. */
import assert from 'node:assert/strict'
import { createMachine } from 'xstate'
import { listMap, register } from '../../../../protocols/library/index.js'
import type {
  Action,
  Fairness,
  NodeView,
  Property,
  PropertyKinds,
  ReasonOptions,
  SequentialSpec,
} from '../../../../protocols/model/index.js'
import { type MonitorSpec, monitorOf } from '../../reference/random/randomMonitor.js'
import type { AnyView } from '../../reference/view.js'
import { dataOf } from './data.js'
import { asRandomNode } from './handlers.js'
import { type Context, type Place, places, type Traits } from './machines.js'

export const questions = ['s0', 's1', 's2', 'marked', 'up', 'voted', 'fired t', 'fired ut', 'busy'] as const
export type Question = (typeof questions)[number] | 'voted for itself first'

/** A condition on a global state. */
export type Claim = {
  readonly not: boolean
  /** It first asks whether a node is frozen. It is, also if a recorder of reads stands in for it. */
  readonly asksIfFrozen?: boolean
} & (
  | { readonly of: 'some' | 'all' | 'two'; readonly is: Question }
  /** `second`: this other node does not answer the question with yes. */
  | { readonly of: 'one'; readonly first: number; readonly second: number | undefined; readonly is: Question }
  | { readonly of: 'messages'; readonly most: number }
  /** {@link summarizer} gives one of these summaries. */
  | { readonly of: 'summary'; readonly among: readonly string[] }
)

/** These two make properties of other kinds. `asIfSerial` refuses faults, so it has protocols of its own: see serialRuns.ts. */
export type Kind = Exclude<keyof PropertyKinds<AnyView>, 'forEach' | 'asIfSerial'>

export interface PropertySpec {
  readonly kind: Kind
  readonly claim: Claim
  readonly other: Claim
  /** For `step`: the type of action that is forbidden. `undefined`: the claim must not stop being true. */
  readonly forbidden?: Action['type'] | undefined
  readonly monitor?: MonitorSpec | undefined
  readonly fairness?: Fairness | undefined
  /** Is it a `forEach` whose second instance has the two claims exchanged? */
  readonly isForEach?: boolean
  /** An invariant that holds anyway. Its premise is the claim, or it reads a field that does not exist. */
  readonly slip?: 'premise' | 'field'
}

/** What decides each kind of property, and how often it is drawn. */
export const kinds: Record<
  Kind,
  { about: 'states' | 'progress' | 'paths'; share: number; records?: Traits['records'] }
> = {
  always: { about: 'states', share: 8 },
  reachable: { about: 'states', share: 4 },
  step: { about: 'states', share: 3 },
  refines: { about: 'states', share: 2 },
  causally: { about: 'states', share: 2 },
  noUnhandledError: { about: 'states', share: 1 },
  noDeadlock: { about: 'progress', share: 2 },
  quiescent: { about: 'progress', share: 5 },
  monitor: { about: 'paths', share: 4 },
  eventually: { about: 'paths', share: 8 },
  leadsTo: { about: 'paths', share: 6 },
  infinitelyOften: { about: 'paths', share: 3 },
  alwaysPossible: { about: 'paths', share: 3 },
  // Some seeds add these to every protocol: see `seedOfDeadEnds`.
  noDeadEnd: { about: 'paths', share: 0 },
  noUnreachableState: { about: 'paths', share: 0 },
  stabilizes: { about: 'paths', share: 3 },
  settles: { about: 'paths', share: 2 },
  converges: { about: 'paths', share: 2 },
  eventuallyConsistent: { about: 'paths', share: 1, records: 'operations' },
  linearizable: { about: 'states', share: 2, records: 'operations' },
  sequentiallyConsistent: { about: 'states', share: 1, records: 'operations' },
  causallyConsistent: { about: 'states', share: 1, records: 'operations' },
  readYourWrites: { about: 'states', share: 1, records: 'operations' },
  monotonicReads: { about: 'states', share: 1, records: 'operations' },
  serializable: { about: 'states', share: 1, records: 'transactions' },
  strictlySerializable: { about: 'states', share: 1, records: 'transactions' },
  readCommitted: { about: 'states', share: 1, records: 'transactions' },
  snapshotIsolation: { about: 'states', share: 1, records: 'transactions' },
}

export const recordsOf = ({ kind }: PropertySpec): Traits['records'] => kinds[kind].records

export const readsMessages = ({ claim, other }: PropertySpec): boolean => [claim.of, other.of].includes('messages')

type Node = AnyView[string][number] & { readonly context: Context }

// As in machines.ts, a spec selects its functions in advance, so that the analyses read no others.
function nodesReader({ ids, handler }: Traits): (view: AnyView) => Node[] {
  const nodesIn = (view: AnyView) => ids.map((id) => view[id[0]!]![Number(id.slice(1)) - 1] as Node)
  return handler ? (view) => nodesIn(view).map(asRandomNode) as Node[] : nodesIn
}

const placeOf = (node: Node) => places.find((place) => node.matches(place as never))

function answerTo(question: Question, { data }: Traits): (node: Node, nodes: readonly Node[]) => boolean {
  switch (question) {
    case 'marked': {
      const { isMarked } = dataOf(data)
      return (node, nodes) => {
        const own = { data: node.context.data, clock: data.holds === 'lease' ? node.clock : 0 }
        return node.up && nodes.some((other) => isMarked(own, other.context.data))
      }
    }
    case 'up':
      return (node) => node.up
    case 'busy':
      return (node) =>
        (node as Pick<NodeView<never>, 'children'>).children.kid?.matches('busy') ?? node.context.fired.endsWith('d')
    case 'voted':
      return ({ context }) => context.votes.size > 0
    case 'voted for itself first':
      return ({ context }) => [...context.votes][0] === context.id
    case 'fired t':
    case 'fired ut':
      return ({ context }) => context.fired.endsWith(question.slice('fired '.length))
    default:
      return (node) => node.matches(question as never)
  }
}

/** Describes the nodes of a state without their times and terms, which checks may shift. */
export function summarizer(traits: Traits): (view: AnyView) => string {
  const nodesIn = nodesReader(traits)
  const isMarked = answerTo('marked', traits)
  const isAbsolute = ['counter', 'objects'].includes(traits.data.holds)
  return (view) => {
    const parts = nodesIn(view).map((node, _, nodes) => {
      const { data, votes, fired, fuel, value, asked } = node.context
      const marked = isMarked(node, nodes)
      return node.up
        ? [placeOf(node), isAbsolute ? data : marked, votes.size, fired, fuel, value, asked, node.status]
        : []
    })
    return JSON.stringify(parts)
  }
}

function conditionOf(claim: Claim, traits: Traits): (view: AnyView) => boolean {
  if (claim.of === 'messages') return (view) => view.messages.length <= claim.most
  if (claim.of === 'summary') {
    const summaryOf = summarizer(traits)
    return (view) => claim.among.includes(summaryOf(view))
  }
  const nodesIn = nodesReader(traits)
  const answer = answerTo(claim.is, traits)
  if (claim.of === 'one') {
    return (view) => {
      const nodes = nodesIn(view)
      const answers = (index: number) => answer(nodes[index % nodes.length]!, nodes)
      return answers(claim.first) && (claim.second === undefined || !answers(claim.second))
    }
  }
  const least = { some: 1, two: 2, all: traits.ids.length }[claim.of]
  return (view) => nodesIn(view).filter((node, _, nodes) => answer(node, nodes)).length >= least
}

export function predicateOf(claim: Claim, traits: Traits): (view: AnyView) => boolean {
  const isTrue = conditionOf(claim, traits)
  const holds = (view: AnyView): boolean => isTrue(view) !== claim.not
  return claim.asksIfFrozen ? (view) => Object.isFrozen(view[traits.ids[0]![0]!]![0]) && holds(view) : holds
}

/** What a condition asks of the node that gets an input. `named`: is it the node in the payload? */
export type ReceiverSpec = 's0' | 'voted' | 'named' | 'first'

/** The claim has the opposite value at the receivers that fit. */
export function receiverConditionOf(claim: Claim, at: ReceiverSpec, traits: Traits) {
  type Given = { readonly node: Node; readonly event: { readonly node?: string } }
  const holds = predicateOf(claim, traits)
  const nodesIn = nodesReader(traits)
  if (at === 'named') return (view: AnyView, { node, event }: Given) => holds(view) !== (node.id === event.node)
  if (at === 'first') return (view: AnyView, { node }: Given) => holds(view) !== (node === view[node.id[0]!]![0])
  const answer = answerTo(at, traits)
  return (view: AnyView, { node }: Given) => holds(view) !== answer(node, nodesIn(view))
}

/** It changes its state, but never its voters. */
const abstract = createMachine({
  context: { votes: new Set<string>() },
  initial: 's0',
  on: Object.fromEntries(places.map((place) => [place, `.${place}`])),
  states: Object.fromEntries(places.map((place) => [place, {}])),
})

/** The option `because`, by the form of the second claim: a sentence, a function, one that fails, or none. */
function reasonOf({ other }: PropertySpec): ReasonOptions<never[]> {
  if (other.of === 'some') return { because: other.not ? 'It is so.' : () => 'It has come to this.' }
  return other.of === 'messages' ? { because: () => assert.fail('There are no words for it.') } : {}
}

export function propertyOf(spec: PropertySpec, make: PropertyKinds<AnyView>, traits: Traits): Property<AnyView> {
  if (spec.isForEach) {
    const both = [spec, { ...spec, claim: spec.other, other: spec.claim }]
    return make.forEach(both, (each) => propertyOf({ ...each, isForEach: false }, make, traits))
  }
  const [p, q] = [predicateOf(spec.claim, traits), predicateOf(spec.other, traits)]
  const reason = reasonOf(spec) as ReasonOptions<unknown[]>
  const options = { ...reason, ...(spec.fairness && { fairness: spec.fairness }) }
  const nodesIn = nodesReader(traits)
  const votesOf = (view: AnyView) => nodesIn(view).map(({ context }) => context.votes)
  const object = (traits.hasLists ? listMap() : register(0)) as SequentialSpec<unknown, unknown, unknown>
  switch (spec.kind) {
    case 'always':
      if (spec.slip === 'premise') return make.always(p, (view) => p(view) || q(view))
      if (spec.slip === 'field') return make.always((view) => !Object(view[traits.ids[0]![0]!]![0]!.context).misspelt)
      return make.always((view) => p(view) || q(view), reason)
    case 'reachable':
    case 'quiescent':
      return make[spec.kind](p, reason)
    case 'step':
      return make.step(
        (before, after, { type }) => (spec.forbidden ? type !== spec.forbidden : !p(before) || p(after)),
        reason,
      )
    case 'noDeadlock':
      return make.noDeadlock(reason)
    case 'noUnhandledError':
      return make.noUnhandledError(spec.claim.not ? { except: ({ id }) => id.startsWith(traits.ids[0]![0]!) } : reason)
    case 'refines': {
      const events = places.slice(spec.claim.not ? 0 : 1).map((type) => ({ type }))
      const value = (view: AnyView): Place => placeOf(nodesIn(view)[0]!) ?? 's0'
      const votes = (view: AnyView) => (spec.other.not ? votesOf(view)[0] : new Set())
      return make.refines(abstract, {
        ...reason,
        events,
        map: (view) => ({ value: value(view), context: { votes: votes(view) } }) as never,
      })
    }
    case 'causally':
      return make.causally(
        (earlier, later) => !(earlier.k > later.k && (spec.claim.not || earlier.from !== later.from)),
        reason,
      )
    case 'monitor':
      return make.monitor(monitorOf(spec.monitor!), options)
    case 'eventually':
    case 'infinitelyOften':
    case 'stabilizes':
      return make[spec.kind](p, options)
    case 'noDeadEnd':
    case 'noUnreachableState':
      return make[spec.kind]()
    case 'alwaysPossible':
      return make.alwaysPossible(p, reason)
    case 'leadsTo':
      return make.leadsTo(p, q, options)
    case 'settles': {
      const { sent } = dataOf(traits.data)
      const ownIdsOf = (view: AnyView) =>
        traits.data.holds === 'ids' ? nodesIn(view).map(({ context }) => sent(context.data)) : []
      return make.settles((view) => [p(view), votesOf(view), spec.other.not && ownIdsOf(view)], options)
    }
    case 'converges':
      return make.converges((view) => (spec.claim.not ? votesOf(view) : nodesIn(view).map(placeOf)), options)
    case 'eventuallyConsistent':
      return make.eventuallyConsistent(object, options)
    default:
      return make[spec.kind](object, reason)
  }
}
