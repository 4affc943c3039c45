/**
 * Computes the fairness labels that a state enables, and those that each of its actions discharges. An obligation
 * belongs to one message or timer, so losing the message or cancelling the timer also discharges it, even if an equal
 * one takes its place.
 */
import { getOrMake } from '../../../common/util/collections.js'
import { codeOf } from '../../properties/index.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  changeTimers,
  currentStart,
  findStep,
  indexIn,
  type Step,
  type SuccessorSink,
  type Successors,
  timerIdentity,
} from '../../semantics/index.js'
import { Level } from './fairGraph.js'
import { ByUnshift, type FairLabels, type Unshift } from './fairLabels.js'

export class Obligations implements SuccessorSink {
  /** Labels enabled in the state that was expanded last, without duplicates. */
  owed: number[] = []
  /** Local states and mailboxes of the state that is expanded. */
  readonly #configuration: Int32Array
  readonly #network: Int32Array
  /** Cache of the labels of the timers that each step ends. */
  readonly #ended = new ByUnshift(() => new Map<Step, readonly number[]>())
  /** The same labels, cached by local state and action code, for {@link label}. */
  readonly #endedByAction: Map<number, readonly number[]>[] = []
  readonly #mayHold: boolean
  /** FIFO links whose first message must eventually be delivered. */
  #moving: number[] = []
  #unshift: Unshift | undefined
  #onEdge: OnEdge | undefined

  /**
   * @param owesEveryTimer whether timers that cannot fire yet count as enabled in a timed model. This rules out loops
   * that take no time and so starve a timer.
   */
  constructor(
    readonly successors: Successors,
    readonly labels: FairLabels,
    readonly owesEveryTimer = true,
  ) {
    this.#configuration = successors.configuration.slice()
    this.#network = successors.network.slice()
    this.#mayHold = successors.model.nodes.some(({ breaksOff }) => breaksOff)
  }

  /** Expands the state in the vectors of `successors`, and computes {@link owed}. */
  expand(onEdge: OnEdge, unshift?: Unshift): void {
    this.#unshift = unshift
    this.#expand(onEdge)
    if (this.#mayHold) this.#oweRestOfSteps()
  }

  /**
   * Like {@link expand}, for a state whose actions are already known. Computes no successors.
   *
   * @param actions `kind`, `a` and `b` of each of the `count` actions
   * @param settled receives the labels that each action discharges
   */
  label(actions: Int32Array, count: number, settled: (readonly number[])[]): void {
    this.#begin()
    for (let edge = 0; edge < count; edge++) {
      const kind = actions[3 * edge]
      const a = actions[3 * edge + 1]
      const b = actions[3 * edge + 2]
      settled[edge] = joined(this.#own(kind, a, b), this.#timersEndedAt(kind, a, b))
    }
    this.#oweTimers()
    if (this.#mayHold) this.#oweRestOfSteps()
  }

  #oweRestOfSteps(): void {
    const { configuration, network, model } = this.successors
    const isSending = (node: number) => model.localStates.all[configuration[node]].isSending
    if (!model.nodes.some((_, node) => isSending(node))) return
    // Mid-step, whatever is enabled after the step counts as enabled, so that weak fairness is not interrupted.
    const sending = [...model.nodes.keys()].filter(isSending)
    const [locals, mailboxes] = [configuration.slice(), network.slice()]
    for (const node of sending) this.successors.finishStep(node)
    this.#expand(undefined)
    for (const node of sending) this.#owe(this.labels.ofSending(node))
    configuration.set(locals)
    network.set(mailboxes)
  }

  #expand(onEdge: OnEdge | undefined): void {
    this.#onEdge = onEdge
    this.#begin()
    this.successors.expand(this)
    this.#oweTimers()
  }

  #begin(): void {
    const { configuration, network } = this.successors
    this.owed = []
    if (this.#moving.length > 0) this.#moving = []
    for (let node = 0; node < network.length; node++) {
      this.#configuration[node] = configuration[node]
      this.#network[node] = network[node]
    }
  }

  #oweTimers(): void {
    const { clock, nodes, localStates, timerBudgets, premature } = this.successors.model
    for (const { node, timer } of timerBudgets.overdrawn(this.successors.configuration))
      this.#owe(this.labels.ofTimer(node, timer, this.#unshift))
    // Premature timers count as enabled too, so that every fair run is also fair without `prematureTimeouts`.
    if (!premature && (!clock || !this.owesEveryTimer)) return
    for (const node of nodes.keys()) {
      const { timers, isSending } = localStates.all[this.#configuration[node]]
      if (premature && isSending) continue
      for (const timer of timers) this.#owe(this.labels.ofTimer(node, timer, this.#unshift))
    }
  }

  /** Receives a successor; see {@link SuccessorSink}. */
  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const own = this.#own(kind, a, b)
    this.#onEdge?.(
      kind,
      a,
      b,
      step ? joined(own, this.#timersEndedBy(step, actorOf(this.successors.model, kind, a))) : own,
    )
    return true
  }

  /** Marks an action's labels as enabled. @returns the labels it discharges, except those of timers that it ends */
  #own(kind: number, a: number, b: number): readonly number[] {
    const { labels } = this
    const { localStates, mailboxes, envelopes } = this.successors.model
    // All outcomes of a choice share their labels, so fairness forces no particular outcome.
    const index = indexIn(b)
    if (kind === ActionKind.lose) return this.#lost(a, index)
    if (kind === ActionKind.timer)
      return this.#owe(labels.ofTimer(a, localStates.all[this.#configuration[a]].timers[index], this.#unshift))
    // Deliveries that only overlapping connections allow are never forced, so that they cannot hide a fair run.
    if (kind === ActionKind.deliver && this.#isOptional(a, index)) return this.#settledByOptional(a, index)
    if (kind === ActionKind.deliver && mailboxes.discipline === 'fifo' && labels.levelOfMessage(a) !== 'none')
      this.#moving.push(this.#linkOf(a))
    const own = this.#owe(labels.ofAction(kind, a, index, this.#unshift))
    if (kind !== ActionKind.deliver || !envelopes.all[a].isNotice) return own
    // A disconnect notice drops the messages that it overtakes. Only the first of them had an enabled label.
    const mailbox = this.#network[envelopes.all[a].to]
    const positions = mailboxes.positionsFrom(mailbox, envelopes.all[a].from)
    const first = positions[currentStart(mailboxes.envelopesAt(mailbox, positions))]
    return first === index ? own : joined(own, this.#lost(mailboxes.at(mailbox, first), first))
  }

  #isOptional(envelope: number, position: number): boolean {
    const { mailboxes, envelopes, connections } = this.successors.model
    return connections !== undefined && mailboxes.isOptional(this.#network[envelopes.all[envelope].to], position)
  }

  /** A message that opens a new connection also discharges the old one's disconnect notice and first message. */
  #settledByOptional(envelope: number, position: number): readonly number[] {
    const { mailboxes, envelopes } = this.successors.model
    const mailbox = this.#network[envelopes.all[envelope].to]
    const positions = mailboxes.positionsFrom(mailbox, envelopes.all[envelope].from)
    const first = positions[currentStart(mailboxes.envelopesAt(mailbox, positions))]
    const own = this.labels.ofMessage(envelope, this.#unshift)
    if (first === undefined || position < first) return own
    const notice = this.labels.ofMessage(mailboxes.at(mailbox, position - 1), this.#unshift)
    return joined(joined(own, notice), this.#lost(mailboxes.at(mailbox, first), first))
  }

  #owe(labels: readonly number[]): readonly number[] {
    for (let at = 0; at < labels.length; at++) if (!this.owed.includes(labels[at])) this.owed.push(labels[at])
    return labels
  }

  /**
   * A loss discharges only a message's weak labels. Strong fairness requires that one of the equal messages arrives.
   */
  #lost(envelope: number, position: number): readonly number[] {
    const { envelopes, mailboxes, localStates, protocol } = this.successors.model
    const { to } = envelopes.all[envelope]
    const labels = this.labels.ofMessage(envelope, this.#unshift)
    const isStrong = (label: number) => this.labels.levelOf(label) === Level.strong
    if (mailboxes.deliverable(this.#network[to], position)) return labels.filter((label) => !isStrong(label))
    // Strong fairness also covers a message always lost before its turn, if its queue advances and it is accepted.
    const isTaken = protocol.network.unhandled !== 'keep' && localStates.all[this.#configuration[to]].isReachable
    if (isTaken && this.#moving.includes(this.#linkOf(envelope))) this.#owe(labels.filter(isStrong))
    return none
  }

  #linkOf(envelope: number): number {
    const { envelopes, nodes } = this.successors.model
    return envelopes.all[envelope].from * nodes.length + envelopes.all[envelope].to
  }

  /** Labels of the timers that an action ends in the state that the vectors of `successors` hold. */
  #timersEndedAt(kind: number, a: number, b: number): readonly number[] {
    const { model } = this.successors
    const node = actorOf(model, kind, a)
    if (node < 0 || model.localStates.all[this.#configuration[node]].timers.length === 0) return none
    const known = (this.#endedByAction[this.#configuration[node]] ??= new Map())
    const code = codeOf(model, { kind, a, b })
    return getOrMake(known, code, () => this.#findEnded({ kind, a, b }, node))
  }

  #findEnded(action: CodedAction, node: number): readonly number[] {
    return findStep(this.successors, action, (step) => step && this.#timersEndedBy(step, node)) ?? none
  }

  /** Labels of the timers that a step removes, or whose id it gives to a newer timer. */
  #timersEndedBy(step: Step, node: number): readonly number[] {
    // Ended timers need discharging only if the step sets a new timer, which could have the same label.
    if (step.timers.put.length === 0) return none
    return getOrMake(this.#ended.of(this.#unshift), step, () => {
      const { all } = this.successors.model.localStates
      const [before, after] = [all[this.#configuration[node]].timers, all[step.next].timers]
      const origins = [...before.keys()]
      changeTimers(origins, step.timers, () => -1)
      return before.flatMap((timer, place) => {
        const later = after[origins.indexOf(place)]
        // A change in place can give a timer another event, and with it another label.
        const { values } = this.successors.model
        const isSame =
          later &&
          later.forgotten === timer.forgotten &&
          (later.event === timer.event || timerIdentity(later, values) === timerIdentity(timer, values))
        return isSame ? [] : this.labels.ofTimer(node, timer, this.#unshift)
      })
    })
  }
}

/** Receives an action and the labels it discharges, while `successors` holds the resulting state. */
type OnEdge = (kind: number, a: number, b: number, settled: readonly number[]) => void

const joined = (own: readonly number[], ended: readonly number[]): readonly number[] =>
  ended.length > 0 ? [...own, ...ended] : own

const none: readonly number[] = []
