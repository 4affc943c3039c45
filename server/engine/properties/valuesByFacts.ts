/**
 * Caches a predicate by the facts that it reads. Most configurations are new, but a predicate reads little of them,
 * such as one state or one key of each node. It has the same value in all states with the same {@link Projection}.
 */
import type { EnvelopeView } from '../../../protocols/model/index.js'
import { truthOf } from '../../../protocols/model/results.js'
import { numberIn } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { evaluate, runOnProxies } from '../confinement/index.js'
import { grown, TupleTable } from '../interning/index.js'
import {
  contextIdentity,
  FactViews,
  type InnerNodeView,
  type RoleFact,
  RoleViews,
  type StateFunction,
  type VectorPair,
  Views,
  watchObject,
} from '../semantics/index.js'
import { messageReads, messageReadsOf, Projection } from './projection.js'

/**
 * The bits of a cached result. Recording the reads is slow, so it waits until a second state has the same projection.
 * Until then, the result is not `confirmed`.
 */
const bit = { seen: 1, confirmed: 2, isTrue: 4, networkRead: 8, contentsRead: 16 } as const

/** With this many projections, the cache starts anew, or ends if few of them have recurred. */
const maxKeys = 1 << 17
const minRecurring = maxKeys / 4

const negativeZero = Symbol()

/** Also notices whether a predicate has ever read more of a message than its sender and receiver. */
class Recorder extends FactViews {
  /** A message that is held back in the middle of a step may merge with an equal one. */
  #readsPayloads = this.model.nodes.some(({ breaksOff }) => breaksOff)
  readonly #envelopes: EnvelopeView[] = []

  get messagesRead(): number {
    return Math.min(messageReadsOf(this), this.#readsPayloads ? messageReads.all : messageReads.links)
  }

  protected override envelope(envelope: number): EnvelopeView {
    if (this.#readsPayloads) return super.envelope(envelope)
    const note = (key?: string | symbol) => (this.#readsPayloads ||= key !== 'from' && key !== 'to')
    return (this.#envelopes[envelope] ??= watchObject(super.envelope(envelope), note, () => note()))
  }
}

export class ValuesByFacts {
  /** The cache begins after this many evaluations, so that a short search does without proxies. Tests lower it. */
  static minEvaluations = 2000
  #projection: Projection | undefined
  #recorder: Recorder | undefined
  /** By the key of the projection. */
  #results = new Uint8Array(0)
  readonly #valueIds = new Map<unknown, number>()
  /** Numbers a sequence of value ids, as the pair of its prefix's id and its last item. */
  #sequenceIds!: TupleTable
  readonly #pair = new Int32Array(2)
  #evaluations = 0
  #confirmed = 0

  /** @param compute evaluates the predicate in the usual views, with all safeguards */
  constructor(
    readonly name: string,
    readonly predicate: StateFunction<boolean>,
    readonly compute: (locals: Int32Array, network: Int32Array) => boolean,
  ) {}

  /** All that the predicate is known to read; `undefined` while the cache is not in use. */
  get projection(): Projection | undefined {
    return this.predicate.triesOtherIds ? undefined : this.#projection
  }

  /** Like `compute`, which includes setting `networkRead` and `contentsRead` of the views. */
  at(configuration: Int32Array, network: Int32Array): boolean {
    const { views } = this.predicate
    if (this.#evaluations++ === ValuesByFacts.minEvaluations && showsPlainStates(views)) this.#begin()
    const { projection } = this
    if (!projection) return this.compute(configuration, network)
    const state = { configuration, network }
    const key = this.#keyOf(state)
    const result = this.#results[key]
    if (result & bit.confirmed || (result && this.#confirm(key, state))) {
      views.networkRead = (result & bit.networkRead) !== 0
      views.contentsRead = (result & bit.contentsRead) !== 0
      return (result & bit.isTrue) !== 0
    }
    const value = this.compute(configuration, network)
    if (projection !== this.#projection) return value
    if (key < maxKeys) this.#results[key] = resultOf(value, views)
    else this.#use(this.#confirmed >= minRecurring ? projection.with(projection.reads) : undefined)
    return value
  }

  /** The value in all states that have the {@link projection} of this one, if that is known. */
  knownAt(state: VectorPair): boolean | undefined {
    const key = this.#keyOf(state)
    const result = this.#results[key]
    return result & bit.confirmed ? (result & bit.isTrue) !== 0 : undefined
  }

  #begin(): void {
    const { model } = this.predicate.views
    const reads = { facts: new Set<RoleFact>(), messages: messageReads.nothing, action: false }
    this.#recorder = new Recorder(model, () => false)
    this.#use(new Projection(reads, model, (local, facts) => this.#describe(local, facts)))
  }

  /** Empties the cache. @param projection `undefined` ends it */
  #use(projection: Projection | undefined): void {
    this.#projection = projection
    if (!projection) this.#recorder = undefined
    this.#results = new Uint8Array(64)
    this.#valueIds.clear()
    this.#sequenceIds = new TupleTable(2)
    this.#confirmed = 0
  }

  #keyOf(state: VectorPair): number {
    const key = this.#projection!.keyOf({ states: [state] })
    if (key >= this.#results.length) this.#results = grown(this.#results, key)
    return key
  }

  /**
   * Records what the predicate reads in a state. If the projection has all of that, the predicate takes the same path
   * in each state with this key, so the first one was evaluated for them all. Otherwise the projection grows.
   */
  #confirm(key: number, { configuration, network }: VectorPair): boolean {
    const [projection, recorder] = [this.#projection!, this.#recorder!]
    recorder.forget()
    const run = () => truthOf(this.predicate.run(recorder.of(configuration, network) as never))
    const value = unlessThrown(() => evaluate(this.name, () => runOnProxies(run)))
    const reads = { facts: recorder.read, messages: recorder.messagesRead, action: false }
    if (!projection.covers(reads)) this.#use(projection.with(reads))
    // The predicate can tell proxies from the state, for example because a native function refuses them.
    else if (value === undefined || resultOf(value, recorder) !== this.#results[key]) this.#use(undefined)
    else {
      this.#results[key] |= bit.confirmed
      this.#confirmed++
    }
    return projection === this.#projection
  }

  /** Describes facts by identity. Interning their values would change the ids on which checkpoints rely. */
  #describe(local: number, facts: ReadonlySet<RoleFact>): number {
    const { views } = this.predicate
    const { node, context } = views.model.localStates.all[local]
    const { role } = views.model.nodes[node]
    const pair = this.#pair
    pair[0] = -1
    for (const { role: read, fact } of facts) {
      // Roles share equal contexts, so a predicate that memoises by context reads a key for only one of them.
      if (fact === contextIdentity || (read !== role && !fact.isOfContext)) continue
      // The view of a node is slow to make, and is kept.
      const view = fact.isOfContext ? ({ context } as InnerNodeView) : views.node(local)
      const [data] = unlessThrown(() => [fact.dataIn(view)]) ?? [view]
      pair[1] = numberIn(this.#valueIds, Object.is(data, -0) ? negativeZero : data)
      pair[0] = this.#sequenceIds.intern(pair, 0)
    }
    return pair[0] + 1
  }
}

const resultOf = (value: boolean, { networkRead, contentsRead }: Views): number =>
  bit.seen | (value ? bit.isTrue : 0) | (networkRead ? bit.networkRead : 0) | (contentsRead ? bit.contentsRead : 0)

/** Other views change what a predicate sees, or have to watch each evaluation. */
const showsPlainStates = ({ constructor: kind, model }: Views): boolean =>
  (kind === Views || kind === RoleViews) && !model.localStates.isSampled
