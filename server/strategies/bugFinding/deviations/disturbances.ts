/** Disturbances: what may replace the next step of the fault-free schedule. See `docs/large-models.md`. */
import { getOrMake } from '../../../common/util/collections.js'
import { memoize } from '../../../engine/code/syntax.js'
import { contentOf, held, isHeld, released } from '../../../engine/search/agenda.js'
import { deliveryOf, type FaultFreeStep, separates } from '../../../engine/search/faultFree/schedule.js'
import type { ActionPattern } from '../../../engine/search/faultFree/stepper.js'
import { ActionKind, isFailure, type Model, slot } from '../../../engine/semantics/index.js'
import type { Moment, Moments } from './moments.js'

/**
 * - `free`: an input at a quiet point, or the end of a fault or a delay. All other kinds count as **deviations**.
 * - `fault`: a declared fault.
 * - `timing`: a late message, an isolated node, a premature timeout, or an input in the middle of a burst.
 * - `cut`: any split of the nodes into two sides.
 */
export type DisturbanceKind = 'free' | 'fault' | 'timing' | 'cut'

export interface Disturbance {
  /** Groups disturbances of the same sort, such as all crashes. */
  readonly sort: number | string
  /** The node that it affects, or whose message it affects; -1 if there is none. */
  readonly node: number
  /** Returns the resulting run states; none if it is not enabled. Its source state must be loaded, and stays so. */
  take(): readonly Moment[]
}

/** Of inputs with a budget above `max`, only `free` per run are free, or there might be endless deviation-free runs. */
const ampleInputs = { max: 4, free: 2 }

/** With more nodes, there are too many ways to split them. */
export const maxNodesForCuts = 10

/** Lists the disturbances of one kind. @param scheduled the next fault-free step; `undefined` at a quiet point */
export function disturbancesOf(
  kind: DisturbanceKind,
  moments: Moments,
  moment: Moment,
  good: FaultFreeStep<Moment> | undefined,
): Disturbance[] {
  const list = new DisturbanceList(moments, good ? moment : { ...moment, burst: 0 }, good)
  list[kind]()
  return list.all
}

class DisturbanceList {
  readonly all: Disturbance[] = []
  readonly #model: Model

  constructor(
    readonly moments: Moments,
    readonly moment: Moment,
    readonly good: FaultFreeStep<Moment> | undefined,
  ) {
    this.#model = moments.model
  }

  free(): void {
    if (this.good) return
    const { queue, cut } = this.moment
    this.#inputs(true)
    for (const node of this.#model.nodes.keys()) {
      const { up, isAbsent } = this.#localOf(node)
      if (!up) this.#action(node, { kind: isAbsent ? ActionKind.join : ActionKind.restart, a: node })
    }
    if (this.#has(slot.partition)) this.#action(-1, { kind: ActionKind.heal })
    if (this.#has(slot.stabilise)) this.#action(-1, { kind: ActionKind.stabilise })
    if (cut !== 0) this.#change('release', -1, { cut: 0 })
    for (const [at, entry] of queue.entries())
      if (isHeld(entry)) this.#change('release', -1, { queue: queue.with(at, released(entry)) })
  }

  /** Faults are injected at a quiet point, or just before a step that they affect. */
  fault(): void {
    const { good } = this
    const { nodes, envelopes, partitions, connections, queues } = this.#model
    for (const node of nodes.keys()) if (!good || good.node === node) this.#faultsOf(node)
    for (const [a, b] of connections?.pairs ?? [])
      if (!good || good.node === a || good.node === b) this.#action(a, { kind: ActionKind.disconnect, a, b })
    if (!good?.delivery) return
    const { delivery } = good
    const { from, to } = envelopes.all[delivery.a]
    if (this.#has(slot.loss)) this.#action(from, { ...delivery, kind: ActionKind.lose })
    if (this.#model.losses.byCrash && !this.#localOf(from).isReachable) this.#loseLink(from, to)
    if (this.#has(slot.duplication)) this.#action(from, { ...delivery, kind: ActionKind.duplicate })
    for (const [index, partition] of this.#has(slot.partitions) ? partitions.entries() : [])
      if (partition.blocks(from, to)) this.#action(from, { kind: ActionKind.partition, a: index + 1 })
    for (const position of queues ? this.moments.search.successors.rejectable(to) : [])
      this.#action(to, {
        kind: ActionKind.lose,
        a: this.#envelopeAt(to, position),
        b: -1 - position,
        entry: this.#entryAt(to, position),
      })
  }

  timing(): void {
    const { good, moment } = this
    this.#inputs(false)
    if (!good) for (const node of this.#model.nodes.keys()) this.#timers(node, false)
    if (!good?.delivery) return
    const { a, entry } = good.delivery
    const { from, to } = this.#model.envelopes.all[a]
    this.#change('delay', from, { queue: moment.queue.with(entry, held(moment.queue[entry])) })
    if (from !== to) for (const node of [from, to]) this.#change('isolation', node, { cut: -1 - node })
  }

  /** A cut begins with the first delivery that it prevents. */
  cut(): void {
    const { nodes, envelopes } = this.#model
    if (!this.good?.delivery || nodes.length > maxNodesForCuts) return
    const { from, to } = envelopes.all[this.good.delivery.a]
    for (let cut = 2; cut < 2 ** nodes.length; cut += 2)
      if (separates(cut, from, to)) this.#change('cut', from, { cut })
  }

  #faultsOf(node: number): void {
    const { mailboxes, envelopes, connections } = this.#model
    if (this.#has(slot.crash)) this.#action(node, { kind: ActionKind.crash, a: node })
    if (this.#has(slot.leave)) this.#action(node, { kind: ActionKind.leave, a: node })
    this.#timers(node, true)
    for (const lies of this.#has(slot.byzantine) ? equalLies(this.#model)[node] : [])
      this.all.push({ sort: ActionKind.byzantine, node, take: () => this.#tell(lies) })
    if (mailboxes.discipline !== 'set' && !connections) return
    // A `set` network can redeliver a message, and a new connection may overtake an old one.
    const mailbox = this.moments.search.successors.network[node]
    for (let b = 0; b < mailboxes.count(mailbox); b++) {
      const a = mailboxes.at(mailbox, b)
      const { content, arrived, isNotice } = envelopes.all[a]
      const isOld = arrived || !this.moment.queue.some((entry) => contentOf(entry) === content)
      if (isOld || isNotice || mailboxes.isOptional(mailbox, b))
        this.#action(node, { kind: ActionKind.deliver, a, b, entry: isOld ? -1 : this.#entryAt(node, b) })
    }
  }

  /** A crashed sender loses the message that would arrive next and, under FIFO, all those behind it. */
  #loseLink(from: number, to: number): void {
    const { moments } = this
    const { envelopes, losses } = this.#model
    const isOnLink = (entry: number) =>
      envelopes.all[contentOf(entry)].from === from && envelopes.all[contentOf(entry)].to === to
    const { entry: next } = this.good!.delivery!
    const entries = losses.needSuffix ? this.moment.queue.flatMap((entry, at) => (isOnLink(entry) ? at : [])) : [next]
    const lose = (all: readonly Moment[], entry: number) =>
      all.flatMap((moment) => {
        moments.load(moment)
        return moments.take(moment, { ...deliveryOf(moments, moment, entry), kind: ActionKind.lose }) ?? []
      })
    const take = () => {
      const after = entries.reduceRight(lose, [this.moment])
      moments.load(this.moment)
      return after
    }
    this.all.push({ sort: ActionKind.lose, node: from, take })
  }

  /** Sends each Byzantine message and delivers it at once, as far as the model allows. */
  #tell(lies: readonly number[]): Moment[] {
    const { moments } = this
    const after = (moment: Moment, wanted: () => ActionPattern) => {
      moments.load(moment)
      return moments.take(moment, wanted())
    }
    // A message to a node that cannot restart never enters the queue.
    const deliver = (before: Moment) => (sent: Moment) =>
      (sent.queue.length > before.queue.length &&
        after(sent, () => deliveryOf(moments, sent, sent.queue.length - 1))) ||
      sent
    const tell = (all: Moment[], b: number) =>
      all.flatMap((each) => after(each, () => ({ kind: ActionKind.byzantine, b }))?.flatMap(deliver(each)) ?? each)
    const told = lies.reduce(tell, [this.moment])
    moments.load(this.moment)
    return told.filter((each) => each !== this.moment)
  }

  #timers(node: number, areFailures: boolean): void {
    for (const [b, timer] of this.#localOf(node).timers.entries())
      if (isFailure(timer) === areFailures) this.#action(node, { kind: ActionKind.timer, a: node, b })
  }

  #inputs(areFree: boolean): void {
    const { moment, good } = this
    const { nodes, inputs, environment } = this.#model
    for (const [b, { role, budget, event }] of inputs.entries()) {
      const max = environment.at(environment.initial, budget)
      const isAmple = max < 0 || max > ampleInputs.max
      const isFree = !good && !(isAmple && moment.inputs >= ampleInputs.free)
      if (isFree !== areFree || !this.#has(budget)) continue
      const from = isFree && isAmple ? { ...moment, inputs: moment.inputs + 1 } : moment
      for (const a of nodes.keys()) {
        const take = () => this.moments.take(from, { kind: ActionKind.input, a, b }) ?? []
        if (nodes[a].role === role) this.all.push({ sort: `input ${event.type}`, node: a, take })
      }
    }
  }

  #action(node: number, wanted: ActionPattern): void {
    this.all.push({ sort: wanted.kind, node, take: () => this.moments.take(this.moment, wanted) ?? [] })
  }

  #change(sort: string, node: number, change: Partial<Moment>): void {
    this.all.push({ sort, node, take: () => [{ ...this.moment, ...change }] })
  }

  #has(component: number): boolean {
    const { environment, nodes } = this.#model
    return environment.at(this.moments.search.successors.configuration[nodes.length], component) !== 0
  }

  #localOf(node: number) {
    return this.#model.localStates.all[this.moments.search.successors.configuration[node]]
  }

  /** The index in the queue of the message at a mailbox position. Distinguishes equal messages. */
  #entryAt(node: number, position: number): number {
    const { moments, moment } = this
    const { content } = this.#model.envelopes.all[this.#envelopeAt(node, position)]
    return moment.queue.findIndex(
      (each, at) => contentOf(each) === content && deliveryOf(moments, moment, at).b === position,
    )
  }

  #envelopeAt(node: number, position: number): number {
    return this.#model.mailboxes.at(this.moments.search.successors.network[node], position)
  }
}

/** For each receiver, the indices of `Model.lies` in groups that differ only in their senders. */
export const equalLies = memoize(({ nodes, lies, envelopes }: Model): number[][][] => {
  const groups = nodes.map(() => new Map<object, number[]>())
  for (const [index, { to, envelope }] of lies.entries())
    getOrMake(groups[to], envelopes.all[envelope].sent, (): number[] => []).push(index)
  return groups.map((byMessage) => [...byMessage.values()])
})
