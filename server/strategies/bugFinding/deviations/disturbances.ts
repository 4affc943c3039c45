/** A disturbance is an event that replaces the next step of the fault-free schedule. See `docs/large-models.md`. */
import { getOrMake } from '../../../common/util/collections.js'
import { memoize } from '../../../engine/code/syntax.js'
import { contentOf, held, isHeld, released } from '../../../engine/search/agenda.js'
import { deliveryOf, type FaultFreeStep, separates } from '../../../engine/search/faultFree/schedule.js'
import type { ActionPattern } from '../../../engine/search/faultFree/stepper.js'
import { ActionKind, isFailure, type Model, slot } from '../../../engine/semantics/index.js'
import type { RunState, RunStepper } from './runStepper.js'

/**
 * - `free`: an input at a quiet point, or the end of a fault or a delay. All other kinds count as **deviations**.
 * - `fault`: a declared fault.
 * - `timing`: a late message, an isolated node, a premature timeout, or an input in the middle of a burst.
 * - `cut`: any split of the nodes into two sides.
 */
export type DisturbanceKind = 'free' | 'fault' | 'timing' | 'cut'

export interface Disturbance {
  /** The category of the disturbance. All crashes, for example, have the same category. */
  readonly sort: number | string
  /** The index of the node that the disturbance affects, or whose message it affects; -1 if there is none. */
  readonly node: number
  /** Applies the disturbance to the loaded state, which stays loaded. @returns no run states if it is disabled */
  take(): readonly RunState[]
}

/** If an input's budget exceeds `max`, only `free` such inputs per run do not count as deviations. */
const freeInputLimits = { max: 4, free: 2 }

/** Network cuts are tried only up to this many nodes, because their number grows exponentially. */
export const maxNodesForCuts = 10

/** Lists the disturbances of one kind. @param scheduled the next fault-free step; `undefined` if none is due */
export function disturbancesOf(
  kind: DisturbanceKind,
  stepper: RunStepper,
  point: RunState,
  scheduled: FaultFreeStep<RunState> | undefined,
): Disturbance[] {
  const list = new DisturbanceList(stepper, scheduled ? point : { ...point, burst: 0 }, scheduled)
  list[kind]()
  return list.all
}

class DisturbanceList {
  readonly all: Disturbance[] = []
  readonly #model: Model

  constructor(
    readonly stepper: RunStepper,
    readonly point: RunState,
    readonly scheduled: FaultFreeStep<RunState> | undefined,
  ) {
    this.#model = stepper.model
  }

  free(): void {
    if (this.scheduled) return
    const { queue, cut } = this.point
    this.#addInputs(true)
    for (const node of this.#model.nodes.keys()) {
      const { up, isAbsent } = this.#localStateOf(node)
      if (!up) this.#addAction(node, { kind: isAbsent ? ActionKind.join : ActionKind.restart, a: node })
    }
    if (this.#isEnvironmentSlotSet(slot.partition)) this.#addAction(-1, { kind: ActionKind.heal })
    if (this.#isEnvironmentSlotSet(slot.stabilise)) this.#addAction(-1, { kind: ActionKind.stabilise })
    if (cut !== 0) this.#addScheduleChange('release', -1, { cut: 0 })
    for (const [at, entry] of queue.entries())
      if (isHeld(entry)) this.#addScheduleChange('release', -1, { queue: queue.with(at, released(entry)) })
  }

  /** Lists faults. A fault is injected when no step is due, or just before a step that the fault affects. */
  fault(): void {
    const { scheduled } = this
    const { nodes, envelopes, partitions, losses, connections, queues } = this.#model
    for (const node of nodes.keys()) if (!scheduled || scheduled.node === node) this.#addFaultsOf(node)
    for (const [a, b] of connections?.pairs ?? [])
      if (!scheduled || scheduled.node === a || scheduled.node === b)
        this.#addAction(a, { kind: ActionKind.disconnect, a, b })
    if (!scheduled?.delivery) return
    const { delivery } = scheduled
    const { from, to } = envelopes.all[delivery.a]
    if (this.#isEnvironmentSlotSet(slot.loss)) this.#addAction(from, { ...delivery, kind: ActionKind.lose })
    if (losses.causeOf(envelopes.all[delivery.a], this.#environment, false) === 'sender') this.#addLossOnLink(from, to)
    if (this.#isEnvironmentSlotSet(slot.duplication)) this.#addAction(from, { ...delivery, kind: ActionKind.duplicate })
    for (const [index, partition] of this.#isEnvironmentSlotSet(slot.partitions) ? partitions.entries() : [])
      if (partition.blocks(from, to)) this.#addAction(from, { kind: ActionKind.partition, a: index + 1 })
    for (const position of queues ? this.stepper.search.successors.rejectable(to) : [])
      this.#addAction(to, {
        kind: ActionKind.lose,
        a: this.#envelopeAt(to, position),
        b: -1 - position,
        entry: this.#queueIndexAt(to, position),
      })
  }

  timing(): void {
    const { scheduled, point } = this
    this.#addInputs(false)
    if (!scheduled) for (const node of this.#model.nodes.keys()) this.#addTimers(node, false)
    if (!scheduled?.delivery) return
    const { a, entry } = scheduled.delivery
    const { from, to } = this.#model.envelopes.all[a]
    this.#addScheduleChange('delay', from, { queue: point.queue.with(entry, held(point.queue[entry])) })
    if (from !== to) for (const node of [from, to]) this.#addScheduleChange('isolation', node, { cut: -1 - node })
  }

  /** Lists the ways to split the network in two that would prevent the next scheduled delivery. */
  cut(): void {
    const { nodes, envelopes } = this.#model
    if (!this.scheduled?.delivery || nodes.length > maxNodesForCuts) return
    const { from, to } = envelopes.all[this.scheduled.delivery.a]
    for (let cut = 2; cut < 2 ** nodes.length; cut += 2)
      if (separates(cut, from, to)) this.#addScheduleChange('cut', from, { cut })
  }

  #addFaultsOf(node: number): void {
    const { mailboxes, envelopes, connections } = this.#model
    if (this.#isEnvironmentSlotSet(slot.crash)) this.#addAction(node, { kind: ActionKind.crash, a: node })
    if (this.#isEnvironmentSlotSet(slot.leave)) this.#addAction(node, { kind: ActionKind.leave, a: node })
    this.#addTimers(node, true)
    for (const lies of this.#isEnvironmentSlotSet(slot.byzantine) ? byzantineMessageGroups(this.#model)[node] : [])
      this.all.push({ sort: ActionKind.byzantine, node, take: () => this.#sendByzantineMessages(lies) })
    if (mailboxes.discipline !== 'set' && !connections) return
    // A `set` network can redeliver a message, and a new connection may overtake an old one.
    const mailbox = this.stepper.search.successors.network[node]
    for (let b = 0; b < mailboxes.count(mailbox); b++) {
      const a = mailboxes.at(mailbox, b)
      const { content, arrived, isNotice } = envelopes.all[a]
      const isOld = arrived || !this.point.queue.some((entry) => contentOf(entry) === content)
      if (isOld || isNotice || mailboxes.isOptional(mailbox, b))
        this.#addAction(node, { kind: ActionKind.deliver, a, b, entry: isOld ? -1 : this.#queueIndexAt(node, b) })
    }
  }

  /** Adds the loss of a crashed sender's next message and, under FIFO, of all later messages on that link. */
  #addLossOnLink(from: number, to: number): void {
    const { stepper } = this
    const { envelopes, losses } = this.#model
    const isOnLink = (entry: number) =>
      envelopes.all[contentOf(entry)].from === from && envelopes.all[contentOf(entry)].to === to
    const link = this.point.queue.flatMap((entry, at) => (isOnLink(entry) ? at : []))
    const entries = losses.lostWith(this.scheduled!.delivery!.entry, link)
    const lose = (all: readonly RunState[], entry: number) =>
      all.flatMap((point) => {
        stepper.load(point)
        return stepper.take(point, { ...deliveryOf(stepper, point, entry), kind: ActionKind.lose }) ?? []
      })
    const take = () => {
      const after = entries.reduce(lose, [this.point])
      stepper.load(this.point)
      return after
    }
    this.all.push({ sort: ActionKind.lose, node: from, take })
  }

  /** Sends each Byzantine message and delivers it at once, as far as the model allows. */
  #sendByzantineMessages(lies: readonly number[]): RunState[] {
    const { stepper } = this
    const after = (point: RunState, wanted: () => ActionPattern) => {
      stepper.load(point)
      return stepper.take(point, wanted())
    }
    // A message to a permanently crashed node never enters the queue, so there may be nothing to deliver.
    const deliver = (before: RunState) => (sent: RunState) =>
      (sent.queue.length > before.queue.length &&
        after(sent, () => deliveryOf(stepper, sent, sent.queue.length - 1))) ||
      sent
    const sendLie = (all: RunState[], b: number) =>
      all.flatMap((each) => after(each, () => ({ kind: ActionKind.byzantine, b }))?.flatMap(deliver(each)) ?? each)
    const afterLies = lies.reduce(sendLie, [this.point])
    stepper.load(this.point)
    return afterLies.filter((each) => each !== this.point)
  }

  #addTimers(node: number, areFailures: boolean): void {
    for (const [b, timer] of this.#localStateOf(node).timers.entries())
      if (isFailure(timer) === areFailures) this.#addAction(node, { kind: ActionKind.timer, a: node, b })
  }

  #addInputs(areFree: boolean): void {
    const { point, scheduled } = this
    const { nodes, inputs, environment } = this.#model
    for (const [b, { role, budget, event }] of inputs.entries()) {
      const max = environment.at(environment.initial, budget)
      const hasLargeBudget = max < 0 || max > freeInputLimits.max
      const isFree = !scheduled && !(hasLargeBudget && point.freeInputs >= freeInputLimits.free)
      if (isFree !== areFree || !this.#isEnvironmentSlotSet(budget)) continue
      const from = isFree && hasLargeBudget ? { ...point, freeInputs: point.freeInputs + 1 } : point
      for (const a of nodes.keys()) {
        const take = () => this.stepper.take(from, { kind: ActionKind.input, a, b }) ?? []
        if (nodes[a].role === role) this.all.push({ sort: `input ${event.type}`, node: a, take })
      }
    }
  }

  #addAction(node: number, wanted: ActionPattern): void {
    this.all.push({ sort: wanted.kind, node, take: () => this.stepper.take(this.point, wanted) ?? [] })
  }

  #addScheduleChange(sort: string, node: number, change: Partial<RunState>): void {
    this.all.push({ sort, node, take: () => [{ ...this.point, ...change }] })
  }

  get #environment(): number {
    return this.stepper.search.successors.configuration[this.#model.nodes.length]
  }

  #isEnvironmentSlotSet(component: number): boolean {
    return this.#model.environment.at(this.#environment, component) !== 0
  }

  #localStateOf(node: number) {
    return this.#model.localStates.all[this.stepper.search.successors.configuration[node]]
  }

  /** The index in the scheduler's queue of the message at a mailbox position. Equal messages get distinct indices. */
  #queueIndexAt(node: number, position: number): number {
    const { stepper, point } = this
    const { content } = this.#model.envelopes.all[this.#envelopeAt(node, position)]
    return point.queue.findIndex(
      (each, at) => contentOf(each) === content && deliveryOf(stepper, point, at).b === position,
    )
  }

  #envelopeAt(node: number, position: number): number {
    return this.#model.mailboxes.at(this.stepper.search.successors.network[node], position)
  }
}

/** For each receiver, the indices of `Model.lies` in groups that differ only in their senders. */
export const byzantineMessageGroups = memoize(({ nodes, lies, envelopes }: Model): number[][][] => {
  const groups = nodes.map(() => new Map<object, number[]>())
  for (const [index, { to, envelope }] of lies.entries())
    getOrMake(groups[to], envelopes.all[envelope].sent, (): number[] => []).push(index)
  return groups.map((byMessage) => [...byMessage.values()])
})
