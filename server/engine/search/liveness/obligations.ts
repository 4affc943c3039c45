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
import { LabelLevel } from './fairGraph.js'
import { CacheByNormaliser, type EventNormaliser, type FairLabels } from './fairLabels.js'

export class FairnessObligations implements SuccessorSink {
  /** Labels enabled in the state that was expanded last, without duplicates. */
  enabled: number[] = []
  /** Local states and mailboxes of the state that is expanded. */
  readonly #configuration: Int32Array
  readonly #network: Int32Array
  /** Cache of the labels of the timers that each step ends. */
  readonly #endedTimerLabelsByStep = new CacheByNormaliser(() => new Map<Step, readonly number[]>())
  /** Cache of the labels of the timers that each action ends, by local state and action code, for {@link label}. */
  readonly #endedTimerLabelsByAction: Map<number, readonly number[]>[] = []
  readonly #maySplitSteps: boolean
  /** FIFO links whose first message must eventually be delivered. */
  #advancingLinks: number[] = []
  #normalise: EventNormaliser | undefined
  #onEdge: EdgeCallback | undefined

  /**
   * @param enablesEveryTimer whether timers that cannot fire yet count as enabled in a timed model. This rules out
   * loops that take no time and so starve a timer.
   */
  constructor(
    readonly successors: Successors,
    readonly labels: FairLabels,
    readonly enablesEveryTimer = true,
  ) {
    this.#configuration = successors.configuration.slice()
    this.#network = successors.network.slice()
    this.#maySplitSteps = successors.model.nodes.some(({ breaksOff }) => breaksOff)
  }

  /** Expands the state in the vectors of `successors`, and computes {@link enabled}. */
  expand(onEdge: EdgeCallback, normalise?: EventNormaliser): void {
    this.#normalise = normalise
    this.#expand(onEdge)
    if (this.#maySplitSteps) this.#enableRestOfSteps()
  }

  /**
   * Like {@link expand}, for a state whose actions are already known. Computes no successors.
   *
   * @param actions `kind`, `a` and `b` of each of the `count` actions
   * @param discharged receives the labels that each action discharges
   */
  label(actions: Int32Array, count: number, discharged: (readonly number[])[]): void {
    this.#beginState()
    for (let edge = 0; edge < count; edge++) {
      const kind = actions[3 * edge]
      const a = actions[3 * edge + 1]
      const b = actions[3 * edge + 2]
      discharged[edge] = concatLabels(this.#labelAction(kind, a, b), this.#timersEndedAt(kind, a, b))
    }
    this.#enableTimers()
    if (this.#maySplitSteps) this.#enableRestOfSteps()
  }

  #enableRestOfSteps(): void {
    const { configuration, network, model } = this.successors
    const isSending = (node: number) => model.localStates.all[configuration[node]].isSending
    if (!model.nodes.some((_, node) => isSending(node))) return
    // While a node is mid-step, labels enabled after the step count as enabled, so weak fairness is not interrupted.
    const sending = [...model.nodes.keys()].filter(isSending)
    const [locals, mailboxes] = [configuration.slice(), network.slice()]
    for (const node of sending) this.successors.finishStep(node)
    this.#expand(undefined)
    for (const node of sending) this.#enable(this.labels.ofSending(node))
    configuration.set(locals)
    network.set(mailboxes)
  }

  #expand(onEdge: EdgeCallback | undefined): void {
    this.#onEdge = onEdge
    this.#beginState()
    this.successors.expand(this)
    this.#enableTimers()
  }

  #beginState(): void {
    const { configuration, network } = this.successors
    this.enabled = []
    if (this.#advancingLinks.length > 0) this.#advancingLinks = []
    for (let node = 0; node < network.length; node++) {
      this.#configuration[node] = configuration[node]
      this.#network[node] = network[node]
    }
  }

  #enableTimers(): void {
    const { clock, nodes, localStates, timerBudgets, premature } = this.successors.model
    for (const { node, timer } of timerBudgets.overdrawn(this.successors.configuration))
      this.#enable(this.labels.ofTimer(node, timer, this.#normalise))
    // Premature timers count as enabled too, so that every fair run is also fair without `prematureTimeouts`.
    if (!premature && (!clock || !this.enablesEveryTimer)) return
    for (const node of nodes.keys()) {
      const { timers, isSending } = localStates.all[this.#configuration[node]]
      if (premature && isSending) continue
      for (const timer of timers) this.#enable(this.labels.ofTimer(node, timer, this.#normalise))
    }
  }

  /** Receives a successor; see {@link SuccessorSink}. */
  successor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const own = this.#labelAction(kind, a, b)
    this.#onEdge?.(
      kind,
      a,
      b,
      step ? concatLabels(own, this.#timersEndedBy(step, actorOf(this.successors.model, kind, a))) : own,
    )
    return true
  }

  /** Marks an action's labels as enabled. @returns the labels it discharges, except those of timers that it ends */
  #labelAction(kind: number, a: number, b: number): readonly number[] {
    const { labels } = this
    const { localStates, mailboxes, envelopes } = this.successors.model
    // All outcomes of a choice share their labels, so fairness forces no particular outcome.
    const index = indexIn(b)
    if (kind === ActionKind.lose) return this.#dischargedByLoss(a, index)
    if (kind === ActionKind.timer)
      return this.#enable(labels.ofTimer(a, localStates.all[this.#configuration[a]].timers[index], this.#normalise))
    // A delivery that is possible only on overlapping connections is never forced, so it cannot hide a fair run.
    if (kind === ActionKind.deliver && this.#isOptionalDelivery(a, index)) return this.#dischargedByOptional(a, index)
    if (kind === ActionKind.deliver && mailboxes.discipline === 'fifo' && labels.levelOfMessage(a) !== 'none')
      this.#advancingLinks.push(this.#linkOf(a))
    const own = this.#enable(labels.ofAction(kind, a, index, this.#normalise))
    if (kind !== ActionKind.deliver || !envelopes.all[a].isNotice) return own
    // A disconnect notice drops the messages that it overtakes. Only the first such message had an enabled label.
    const mailbox = this.#network[envelopes.all[a].to]
    const positions = mailboxes.positionsFrom(mailbox, envelopes.all[a].from)
    const first = positions[currentStart(mailboxes.envelopesAt(mailbox, positions))]
    return first === index ? own : concatLabels(own, this.#dischargedByLoss(mailboxes.at(mailbox, first), first))
  }

  #isOptionalDelivery(envelope: number, position: number): boolean {
    const { mailboxes, envelopes, connections } = this.successors.model
    return connections !== undefined && mailboxes.isOptional(this.#network[envelopes.all[envelope].to], position)
  }

  /** A message that opens a new connection also discharges the old connection's disconnect notice and first message. */
  #dischargedByOptional(envelope: number, position: number): readonly number[] {
    const { mailboxes, envelopes } = this.successors.model
    const mailbox = this.#network[envelopes.all[envelope].to]
    const positions = mailboxes.positionsFrom(mailbox, envelopes.all[envelope].from)
    const first = positions[currentStart(mailboxes.envelopesAt(mailbox, positions))]
    const own = this.labels.ofMessage(envelope, this.#normalise)
    if (first === undefined || position < first) return own
    const notice = this.labels.ofMessage(mailboxes.at(mailbox, position - 1), this.#normalise)
    return concatLabels(concatLabels(own, notice), this.#dischargedByLoss(mailboxes.at(mailbox, first), first))
  }

  #enable(labels: readonly number[]): readonly number[] {
    for (let at = 0; at < labels.length; at++) if (!this.enabled.includes(labels[at])) this.enabled.push(labels[at])
    return labels
  }

  /** A loss discharges only a message's weak labels. Strong fairness requires that some equal message arrives. */
  #dischargedByLoss(envelope: number, position: number): readonly number[] {
    const { envelopes, mailboxes, localStates, protocol } = this.successors.model
    const { to } = envelopes.all[envelope]
    const labels = this.labels.ofMessage(envelope, this.#normalise)
    const isStrong = (label: number) => this.labels.levelOf(label) === LabelLevel.strong
    if (mailboxes.deliverable(this.#network[to], position)) return labels.filter((label) => !isStrong(label))
    // If a FIFO link advances and its receiver is reachable, strong fairness covers messages lost before their turn.
    const isTaken = protocol.network.unhandled !== 'keep' && localStates.all[this.#configuration[to]].isReachable
    if (isTaken && this.#advancingLinks.includes(this.#linkOf(envelope))) this.#enable(labels.filter(isStrong))
    return noLabels
  }

  #linkOf(envelope: number): number {
    const { envelopes, nodes } = this.successors.model
    return envelopes.all[envelope].from * nodes.length + envelopes.all[envelope].to
  }

  /** Labels of the timers that an action ends, in the state that `successors` currently holds. */
  #timersEndedAt(kind: number, a: number, b: number): readonly number[] {
    const { model } = this.successors
    const node = actorOf(model, kind, a)
    if (node < 0 || model.localStates.all[this.#configuration[node]].timers.length === 0) return noLabels
    const known = (this.#endedTimerLabelsByAction[this.#configuration[node]] ??= new Map())
    const code = codeOf(model, { kind, a, b })
    return getOrMake(known, code, () => this.#findEndedTimerLabels({ kind, a, b }, node))
  }

  #findEndedTimerLabels(action: CodedAction, node: number): readonly number[] {
    return findStep(this.successors, action, (step) => step && this.#timersEndedBy(step, node)) ?? noLabels
  }

  /** Labels of the timers that a step removes, or whose id it gives to a newer timer. */
  #timersEndedBy(step: Step, node: number): readonly number[] {
    // Ended timers need discharging only if the step sets a new timer, which could have the same label.
    if (step.timers.put.length === 0) return noLabels
    return getOrMake(this.#endedTimerLabelsByStep.of(this.#normalise), step, () => {
      const { all } = this.successors.model.localStates
      const [before, after] = [all[this.#configuration[node]].timers, all[step.next].timers]
      const origins = [...before.keys()]
      changeTimers(origins, step.timers, () => -1)
      return before.flatMap((timer, place) => {
        const later = after[origins.indexOf(place)]
        // Updating a timer in place can change its event, and therefore its label.
        const { values } = this.successors.model
        const isSame =
          later &&
          later.forgotten === timer.forgotten &&
          (later.event === timer.event || timerIdentity(later, values) === timerIdentity(timer, values))
        return isSame ? [] : this.labels.ofTimer(node, timer, this.#normalise)
      })
    })
  }
}

/** Receives an action and the labels it discharges, while `successors` holds the resulting state. */
type EdgeCallback = (kind: number, a: number, b: number, discharged: readonly number[]) => void

const concatLabels = (own: readonly number[], ended: readonly number[]): readonly number[] =>
  ended.length > 0 ? [...own, ...ended] : own

const noLabels: readonly number[] = []
