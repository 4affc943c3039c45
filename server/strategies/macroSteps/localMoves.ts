/** Computes what one node can do, regardless of the others. All results are recorded in the {@link LocalGraph}. */

import { getOrMake } from '../../common/util/collections.js'
import { PairMemo } from '../../engine/interning/index.js'
import { unlessFailing } from '../../engine/search/contentRuns/endings.js'
import { NumberedTexts } from '../../engine/search/reductions/numbered.js'
import type { Symmetry } from '../../engine/search/symmetry/symmetry.js'
import {
  ActionKind,
  type CodedAction,
  Coverage,
  emptyMailbox,
  Model,
  nowhere,
  outcomesOf,
  type Step,
  Successors,
  slot,
} from '../../engine/semantics/index.js'
import type { LocalGraph } from './localGraph.js'
import { MacroStepsRefused } from './task.js'

/** One node's part of a configuration: its local state, and the environment's state. */
export interface LocalConfig {
  readonly id: number
  readonly node: number
  readonly local: number
  readonly environment: number
  /** Whether the budget allows another crash. */
  readonly mayCrash: boolean
  ownMoves: readonly LocalMove[] | undefined
}

export interface LocalMove extends CodedAction {
  readonly after: LocalConfig
  readonly sent: readonly number[]
  readonly observations: number
  /** 1 + the index of the input's `when` condition, which must hold for the move; 0 if there is no condition. */
  readonly gate: number
  /** An id that is equal for all moves with the same `sent`, `observations` and `gate`. */
  readonly effects: number
}

/** Computes the successors of one node, leaving the other nodes and the observers unchanged. */
class SingleNodeSuccessors extends Successors {
  override effects(): void {}
}

export class LocalMoves {
  /** Number of move lists computed. */
  size = 0
  readonly #successors: SingleNodeSuccessors
  readonly #configs: LocalConfig[] = []
  readonly #configIds = new PairMemo()
  readonly #messageMoveLists: (readonly LocalMove[])[] = []
  readonly #messageMoveListIds = new PairMemo()
  readonly #effectIds = new NumberedTexts()
  readonly #isFifo: boolean
  readonly #trialDeliveries: TrialDeliveries

  /** @param matters distinguishes a delivery that has an effect from one that ignores its message */
  constructor(
    readonly model: Model,
    readonly graph: LocalGraph,
    readonly symmetry: Symmetry | undefined,
    readonly matters: typeof hasEffect,
  ) {
    this.#successors = new SingleNodeSuccessors(model)
    this.#trialDeliveries = new TrialDeliveries(model)
    this.#isFifo = model.mailboxes.discipline === 'fifo'
  }

  configOf(local: number, environment: number): LocalConfig {
    const known = this.#configIds.get(local, environment)
    if (known >= 0) return this.#configs[known]
    const id = this.#configs.length
    const { node } = this.model.localStates.all[local]
    const mayCrash = this.model.environment.at(environment, slot.crash) !== 0
    this.#configIds.add(local, environment, id)
    this.#configs.push({ id, node, local, environment, mayCrash, ownMoves: undefined })
    return this.#configs[id]
  }

  /** The moves of a node that need no incoming message, such as timeouts, inputs and crashes. */
  ownMoves(config: LocalConfig): readonly LocalMove[] {
    if (config.ownMoves) return config.ownMoves
    const { node, local } = config
    const moves: LocalMove[] = []
    const gated: number[] = []
    this.graph.addExpanded(local)
    this.symmetry?.verifying(() => this.symmetry!.equivariance.verifySpontaneousSteps(local))
    this.#loadNodeState(config, emptyMailbox)
    this.#successors.expandOwn(node, { ...this.#moveSink(moves, config), conditional: (input) => gated.push(input) })
    for (const input of gated) {
      const gate = this.model.conditions.numberOf(input, node) + 1
      this.#successors.expandInput(node, input, this.#moveSink(moves, config, undefined, gate))
    }
    config.ownMoves = moves
    return moves
  }

  /** The moves that deliver, duplicate or lose the message at a mailbox position. The message must be `losable`. */
  ofMessage(config: LocalConfig, mailbox: number, position: number): readonly LocalMove[] {
    const { mailboxes } = this.model
    const envelope = mailboxes.at(mailbox, position)
    const isFirst = mailboxes.deliverable(mailbox, position)
    const isFollowed = this.model.losses.needSuffix && mailboxes.isFollowed(mailbox, position)
    const key = 4 * envelope + 2 * Number(isFollowed) + Number(isFirst)
    const known = this.#messageMoveListIds.get(config.id, key)
    if (known >= 0) return this.#messageMoveLists[known]
    this.assertSupportedMessage(envelope)
    const moves: LocalMove[] = []
    if (isFirst) this.#verifyDelivery(config.local, envelope)
    this.#loadNodeState(config, mailbox)
    this.#successors.expandMessage(config.node, position, this.#moveSink(moves, config, envelope))
    this.#messageMoveListIds.add(config.id, key, this.#messageMoveLists.push(moves) - 1)
    return moves
  }

  /** Throws if a FIFO network carries a `boot` or `retire` message, which macro steps do not support. */
  assertSupportedMessage(envelope: number): void {
    if (this.#isFifo && this.model.envelopes.all[envelope].order)
      throw new MacroStepsRefused('in a `fifo` network, an ignored message may hold up a `boot` or a `retire`')
  }

  /**
   * Whether a message would have an effect in a local state. The message may never arrive in that state, so an error is
   * not reported, but counts as an effect.
   *
   * @param isInFlight whether the message is known to be in flight while the node is in this local state
   * @param counts tests a step for an effect; it must accept at least the steps that {@link matters} accepts
   */
  reactsTo(local: number, message: number, isInFlight = false, counts = this.matters): boolean {
    const { localStates, envelopes } = this.model
    const { order, content: envelope } = envelopes.all[message]
    if (order) return true
    const { isReachable, isSending } = localStates.all[local]
    if (!isReachable || isSending) return false
    const isKnownPair = (isInFlight && !this.#isFifo) || localStates.hasMet(local, envelope)
    if (!isKnownPair && this.#trialDeliveries.passes(local, envelope, counts)) return true
    const steps = unlessFailing(() => outcomesOf(localStates.onMessage(local, envelope)))
    if (!steps || steps.some((step) => counts(step, local))) return true
    this.#verifyDelivery(local, envelope)
    return false
  }

  #verifyDelivery(local: number, envelope: number): void {
    if (this.model.localStates.all[local].isSending) return
    this.symmetry?.verifying(() => this.symmetry!.equivariance.verifyDelivery(local, envelope))
  }

  #loadNodeState({ node, local, environment }: LocalConfig, mailbox: number): void {
    const { configuration, network } = this.#successors
    this.size++
    configuration[node] = local
    configuration[network.length] = environment
    network[node] = mailbox
  }

  #moveSink(moves: LocalMove[], { node, local }: LocalConfig, cause?: number, gate = 0) {
    const { configuration, network } = this.#successors
    const successor = (kind: number, a: number, b: number, step: Step | undefined): boolean => {
      const sent = step?.sent.filter((envelope) => this.model.envelopes.entering(envelope) !== nowhere) ?? []
      const observations = step?.observations ?? 0
      const after = this.configOf(configuration[node], configuration[network.length])
      this.graph.addStep(local, after.local, kind === ActionKind.crash)
      if (step) this.graph.addSent(sent, cause)
      if (this.#isMoveNeeded(kind, step, local)) {
        const effects = this.#effectIds.of(`${gate} ${observations} ${sent}`)
        moves.push({ kind, a, b, after, sent, observations, gate, effects })
      }
      return true
    }
    return { successor }
  }

  /** Whether the search needs a move. Losing or ignoring a message is needed only under FIFO, to unblock others. */
  #isMoveNeeded(kind: number, step: Step | undefined, local: number): boolean {
    if (kind === ActionKind.lose) return this.#isFifo
    if (kind === ActionKind.deliver && this.#isFifo) return true
    return !step || hasEffect(step, local)
  }
}

export const hasEffect = ({ next, sent, observations }: Step, local: number): boolean =>
  next !== local || sent.length > 0 || observations !== 0

/** For liveness, resetting a timer is an effect too: it ends the fairness obligation of the old timer. */
export const affectsLiveness = (step: Step, local: number): boolean =>
  hasEffect(step, local) || step.timers.put.length > 0

export const isHandled = (step: Step, local: number): boolean => step.handled || hasEffect(step, local)

/**
 * Tries out deliveries in local states where they may never happen. It uses a separate model, because the report lists
 * a transition as untested only if the search's own model never took it.
 */
class TrialDeliveries {
  #trialModel: Model | undefined
  readonly #trialLocalStateIds = new Map<number, number>()
  readonly #trialEnvelopeIds = new Map<number, number>()
  /** The deliveries that threw. The model does not cache errors, and repeating an infinite loop, say, is slow. */
  readonly #failedDeliveries = new PairMemo()

  constructor(readonly model: Model) {}

  /** Whether some outcome of the delivery passes a test. An error in the machine counts as passing. */
  passes(local: number, envelope: number, test: (step: Step, local: number) => boolean): boolean {
    const { model } = this
    if (model.localStates.ignores(local, envelope)) return false
    if (this.#failedDeliveries.get(local, envelope) >= 0) return true
    this.#trialModel ??= new Model(model.protocol, model, model.values.forgotten, false, new Coverage())
    const { localStates, envelopes } = this.#trialModel
    const { from, to, sent } = model.envelopes.all[envelope]
    const ownLocal = getOrMake(this.#trialLocalStateIds, local, () => localStates.adopted(model.localStates, local))
    const ownEnvelope = getOrMake(this.#trialEnvelopeIds, envelope, () => envelopes.intern(from, to, sent))
    const deliver = () => outcomesOf(localStates.onMessage(ownLocal, ownEnvelope))
    const steps = unlessFailing(() => localStates.runs.once(deliver))
    if (!steps) this.#failedDeliveries.add(local, envelope, 1)
    return !steps || steps.some((step) => test(step, ownLocal))
  }
}
