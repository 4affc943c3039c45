/**
 * Observer of a `causally(relation)` property: happened-before (Lamport, "Time, clocks, and the ordering of events in a
 * distributed system", CACM 21, 1978), restricted to what the nodes observe.
 *
 * For each node the state has the observations that happened before its next one: its own, and those that messages told
 * it of. Equal observations of one node count as one, so that the states are finite if the observations are. A message
 * in flight is stored only with what its receiver does not know yet.
 *
 * Steps do not say which of several equal messages they receive. In an unordered network the one that was sent last is
 * taken: any of them may arrive, and this one carries the largest causal past. In a network that keeps the order it is
 * the first one.
 */

import type { EventObject } from 'xstate'
import { type NodeId, type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { propertyError } from '../../../../protocols/model/refusal.js'
import { truthOf } from '../../../../protocols/model/results.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isSkipped } from '../../confinement/effects/skipped.js'
import type { Canonical } from '../../confinement/values/canonical.js'
import { evaluate } from '../../confinement/values/evaluate.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import type { Envelopes } from '../environment/network.js'
import type { Observer, ObserverContent } from './observer.js'

/** Ids of observations, in ascending order. */
type Numbers = readonly number[]

/** A message in flight. */
interface Flight {
  readonly envelope: number
  /** Observations that happened before it was sent, without those that its receiver knows. */
  readonly news: Numbers
}

interface Knowledge {
  /** For each node, the observations that happened before its next one. */
  readonly pasts: readonly Numbers[]
  /** Messages in flight, sorted by envelope id; in a FIFO network, by link and then in sending order. */
  readonly flights: readonly Flight[]
  /** The violating pair of observations: the first happened before the second, but the relation is false for them. */
  readonly broken?: readonly [earlier: number, later: number]
}

/** An observation, with the name of its node. */
export type Seen = EventObject & { readonly from: NodeId }

export type Relation = (earlier: never, later: never) => boolean

export class Causality implements Observer {
  readonly initial: number
  readonly #all: Knowledge[] = []
  readonly #numbers = new Map<string, number>()
  readonly #observed: Canonical[] = []
  readonly #observedNumbers = new Map<Canonical, number>()
  /** Total length of the lists in all states, for the memory estimate. */
  #length = 0

  /**
   * @param ids ids of the nodes, by node index
   * @param inOrder does the network keep the order of messages?
   */
  constructor(
    readonly property: string,
    readonly relation: Relation,
    readonly ids: readonly NodeId[],
    readonly values: CanonicalValues,
    readonly envelopes: Envelopes,
    readonly inOrder: boolean,
  ) {
    this.initial = this.#intern({ pasts: ids.map(() => []), flights: [] })
  }

  get bytes(): number {
    return 16 * this.#length + 200 * this.#all.length
  }

  received(state: number, node: number, envelope: number, isLost: boolean): number {
    // In an unordered network, an equal message may still be on its way.
    if (isLost && !this.inOrder) return state
    const { pasts, flights } = this.#all[state]
    const place = flights.findIndex((flight) => flight.envelope === envelope)
    // The receiver's causal past already contains that of the message.
    if (place < 0) return state
    const link = this.#linkOf(envelope)
    // In a FIFO network, any earlier messages still on the same link must have been lost.
    const isGone = (flight: Flight, at: number) =>
      at === place || (this.inOrder && at < place && this.#linkOf(flight.envelope) === link)
    return this.#learnt(
      pasts,
      flights.filter((flight, at) => !isGone(flight, at)),
      node,
      isLost ? [] : flights[place].news,
    )
  }

  dropped(state: number, envelope: number, copy: number): number {
    const { pasts, flights } = this.#all[state]
    const lost = flights.flatMap((flight, at) => (flight.envelope === envelope ? at : []))[copy]
    return this.#intern({ pasts, flights: flights.filter((_, at) => at !== lost) })
  }

  after(state: number, node: number, observation: EventObject): number {
    if (isSkipped(observation)) return state
    const { pasts, flights } = this.#all[state]
    const later = this.#numberOf(this.values.of({ ...observation, from: this.ids[node] }))
    const wrong = pasts[node].filter((earlier) => !this.#isRelated(earlier, later))
    if (wrong.length === 0) return this.#learnt(pasts, flights, node, [later])
    // Pick the observation to report by its serialised form, because ids depend on the search order.
    const keyOf = (number: number) => this.#observed[number].sortedKey
    const first = wrong.reduce((one, other) => (keyOf(other) < keyOf(one) ? other : one))
    return this.#intern({ pasts, flights, broken: [first, later] })
  }

  sent(state: number, node: number, envelopes: readonly number[]): number {
    const { pasts, flights } = this.#all[state]
    let after = flights
    for (const envelope of envelopes) {
      const known = pasts[this.envelopes.all[envelope].to]
      const news = pasts[node].filter((each) => !known.includes(each))
      if (this.inOrder) {
        const link = this.#linkOf(envelope)
        const end = after.findLastIndex((flight) => this.#linkOf(flight.envelope) <= link) + 1
        after = [...after.slice(0, end), { envelope, news }, ...after.slice(end)]
      } else {
        after = after.filter((flight) => flight.envelope !== envelope)
        if (news.length > 0) after = [...after, { envelope, news }].sort((a, b) => a.envelope - b.envelope)
      }
    }
    return after === flights ? state : this.#intern({ pasts, flights: after })
  }

  violation(state: number): string | undefined {
    return this.#all[state].broken && 'One observation happened before another, and the property is false for the two.'
  }

  /** The two observations that violate the property; `undefined` if the state does not violate it. */
  brokenBy(state: number): readonly Seen[] | undefined {
    return this.#all[state].broken?.map((number) => this.#observed[number].value as Seen)
  }

  content(state: number): ObserverContent {
    const { pasts, flights, broken } = this.#all[state]
    const valuesOf = (numbers: Numbers) => numbers.map((number) => this.#observed[number].value)
    const told = flights.map(({ envelope, news }) => [this.envelopes.all[envelope].event, valuesOf(news)])
    return {
      place: broken ? 'violated' : '',
      data: { pasts: pasts.map(valuesOf), told, broken: valuesOf(broken ?? []) },
    }
  }

  renamed(): number {
    throw propertyError(this.property, ` cannot be judged with renamed nodes.`)
  }

  /** The state after observations are added to a node's causal past. */
  #learnt(pasts: Knowledge['pasts'], flights: readonly Flight[], node: number, news: Numbers): number {
    const past = [...new Set([...pasts[node], ...news])].sort((a, b) => a - b)
    const open = flights.flatMap((flight): Flight[] => {
      if (this.envelopes.all[flight.envelope].to !== node) return [flight]
      const rest = flight.news.filter((each) => !past.includes(each))
      return rest.length > 0 || this.inOrder ? [{ envelope: flight.envelope, news: rest }] : []
    })
    return this.#intern({ pasts: pasts.with(node, past), flights: open })
  }

  #isRelated(earlier: number, later: number): boolean {
    const [one, other] = [this.#observed[earlier].value, this.#observed[later].value]
    return evaluate(this.property, () => truthOf(this.relation(one as never, other as never)))
  }

  #linkOf(envelope: number): number {
    const { from, to } = this.envelopes.all[envelope]
    return from * this.ids.length + to
  }

  #numberOf(observation: Canonical): number {
    return getOrMake(this.#observedNumbers, observation, () => this.#observed.push(observation) - 1)
  }

  #intern(knowledge: Knowledge): number {
    const { pasts, flights, broken } = knowledge
    const key = `${pasts.join(';')}|${flights.map(({ envelope, news }) => [envelope, ...news]).join(';')}|${broken}`
    return getOrMake(this.#numbers, key, () => {
      this.#length += key.length
      return this.#all.push(knowledge) - 1
    })
  }
}

/**
 * Rejects protocols in which a check cannot track happened-before.
 *
 * @throws ProtocolError if there is a `causally` property in such a protocol
 */
export function refuseUnknownOrder({ name, properties, network, timing, faults, capacity }: Protocol): void {
  const found = Object.entries(properties).find(([, { kind }]) => kind === 'causally')
  if (!found) return
  const fail = (reason: string): never => {
    throw new ProtocolError(`Protocol "${name}": a check cannot judge "${found[0]}", because ${reason}`)
  }
  if (timing.kind !== 'asynchronous')
    fail(
      'in a timed model it cannot tell equal messages apart. Use asynchronous timing: it allows all runs of a timed one.',
    )
  if (network.order === 'fifo' && (isPossible(network.loss) || isPossible(network.duplication)))
    fail(
      'it cannot tell equal messages apart if the network keeps their order and may lose or repeat them. Leave out one of these.',
    )
  if (network.connections) fail('it does not follow messages that a connection loses. Leave out `network.connections`.')
  if (capacity) fail('it does not follow messages that a full queue rejects. Leave out `capacity`.')
  if (faults.byzantine) fail('the causal past of a Byzantine node is unknown. Leave out `faults.byzantine`.')
}

const isPossible = (budget: Protocol['network']['loss']): boolean =>
  budget !== undefined && (budget === 'unbounded' || budget.max > 0)
