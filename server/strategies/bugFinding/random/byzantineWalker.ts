/**
 * Most Byzantine messages (lies) only add to what a node has heard, so a random walk seldom completes a quorum. This
 * walker tries each lie from all Byzantine nodes at once, and sends one to which the node reacts. Trials are expensive,
 * so it starts with lies that resemble the node's latest message, such as those of the same round and value.
 */
import { isDeepStrictEqual } from 'node:util'
import { envelopesIn, pairOf } from '../../../engine/search/vectorPairs.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  copyInto,
  copyOf,
  indexIn,
  isSameAction,
  type Step,
  type SuccessorSink,
  type VectorPair,
} from '../../../engine/semantics/index.js'
import { byzantineMessageGroups } from '../deviations/disturbances.js'
import { OrdinarySteps } from './ordinarySteps.js'
import type { StoredStep, Walker, WalkerContext } from './walker.js'

/** Values drawn per run: the attempts per receiver, the lies tried per attempt, and the share of ordinary steps. */
const runParameters = { moves: [4, 6, 12], trials: [10, 10, 20, 40], ordinary: [0, 0, 0.3, 0.6, 0.8] }

const minTimeouts = 2

/** Steps that try out the effect of Byzantine messages. Their states are neither stored nor checked. */
interface ByzantineMessageTrial {
  readonly actions: readonly CodedAction[]
  readonly end: VectorPair
  /** Whether a correct node has sent or emitted something, or changed its control state. */
  readonly hasReaction: boolean
}

export class ByzantineWalker implements Walker {
  readonly name = 'lies with an effect'
  readonly #receivers: readonly number[]
  readonly #ordinarySteps: OrdinarySteps
  #currentRun!: { readonly trials: number; readonly ordinary: number; moves: number }
  #actionQueue: CodedAction[] = []
  #stateId = 0
  /** By node, the id of the message that the node last sent or received. */
  #lastMessages: (number | undefined)[] = []

  constructor(readonly context: WalkerContext) {
    this.#receivers = [...new Set(context.model.lies.map(({ to }) => to))]
    this.#ordinarySteps = new OrdinarySteps(context)
  }

  begin(): number {
    const { context } = this
    const { random, model, expander } = context
    this.#stateId = this.#ordinarySteps.begin(minTimeouts)
    this.#currentRun = {
      trials: random.oneOf(runParameters.trials),
      ordinary: random.oneOf(runParameters.ordinary),
      moves: random.oneOf(runParameters.moves) * this.#receivers.length,
    }
    this.#actionQueue = []
    this.#lastMessages = []
    for (const mailbox of pairOf(expander.search, this.#stateId).network)
      for (const envelope of envelopesIn(model, mailbox))
        this.#lastMessages[model.envelopes.all[envelope].from] = envelope
    return this.#stateId
  }

  expand(state: number): void {
    const { context } = this
    if (this.#actionQueue.length === 0) {
      if (context.random.unit() < this.#currentRun.ordinary) {
        this.#ordinarySteps.load(state)
        if (!this.#ordinarySteps.deliver()) this.#ordinarySteps.beginRound()
        return
      }
      this.#currentRun.moves--
      this.#actionQueue = [
        ...this.#planAttack(pairOf(context.expander.search, state), context.random.oneOf(this.#receivers)),
      ]
    }
    const action = this.#actionQueue.shift()
    if (!action) return
    context.load(state)
    this.#forEachOutcome(action, (each, step) => {
      if (isSameAction(each, action) && !context.admit(each.kind, each.a, each.b, step)) this.#actionQueue = []
    })
  }

  next([taken]: readonly StoredStep[]): number {
    if (taken) {
      const { kind, a, node, step, state } = taken
      this.#stateId = state
      if (step)
        this.#lastMessages[node] = step.sent.at(-1) ?? (kind === ActionKind.deliver ? a : this.#lastMessages[node])
    }
    return this.#currentRun.moves > 0 || this.#actionQueue.length > 0 ? this.#stateId : -1
  }

  /** Picks a Byzantine message to which the node reacts, at once or else on a later input or timer. */
  #planAttack(state: VectorPair, node: number): readonly CodedAction[] {
    const { random } = this.context
    const start: ByzantineMessageTrial = { actions: [], end: state, hasReaction: false }
    const heard: ByzantineMessageTrial[] = []
    for (const lies of this.#rankByzantineMessages(node)) {
      const tried = lies.reduce(
        (trial, lie) => (trial.hasReaction ? trial : (this.#tryByzantineMessage(trial, lie) ?? trial)),
        start,
      )
      if (tried.hasReaction) return tried.actions
      if (tried.end.configuration[node] !== state.configuration[node]) heard.push(tried)
    }
    const idle = this.#inputsAndTimers(start, node).filter((action) => !this.#tryAction(start, action)?.hasReaction)
    for (const tried of heard) {
      const enabled = idle.map((action) => this.#tryAction(tried, action)).find((trial) => trial?.hasReaction)
      if (enabled) return enabled.actions
    }
    // The node may react only after two different Byzantine messages, so half the time send one that it records.
    return heard.length > 0 && random.below(2) === 0 ? heard[0].actions : []
  }

  /** Groups of equal Byzantine messages, ranked by how many fields they share with the node's latest message. */
  #rankByzantineMessages(node: number): number[][] {
    const { model, random } = this.context
    const latest = this.#lastMessages[node]
    const fields = latest === undefined ? [] : Object.entries(model.envelopes.all[latest].sent)
    const ranked = byzantineMessageGroups(model)[node].map((lies) => {
      const { sent } = model.envelopes.all[model.lies[lies[0]].envelope]
      const shared = fields.filter(([key, value]) => key !== 'type' && isDeepStrictEqual(Reflect.get(sent, key), value))
      return { lies, rank: shared.length + random.unit() }
    })
    this.context.chargeWork(ranked.length)
    ranked.sort((one, other) => other.rank - one.rank)
    return ranked.slice(0, this.#currentRun.trials).map(({ lies }) => lies)
  }

  /** Sends a Byzantine message, unless it is in flight, and delivers it. @returns `undefined` if it is undeliverable */
  #tryByzantineMessage(before: ByzantineMessageTrial, lie: number): ByzantineMessageTrial | undefined {
    const { model } = this.context
    const { node, to, envelope } = model.lies[lie]
    const sent = this.#tryAction(before, { kind: ActionKind.byzantine, a: node, b: lie }) ?? before
    const position = envelopesIn(model, sent.end.network[to]).indexOf(envelope)
    return position < 0 ? undefined : this.#tryAction(sent, { kind: ActionKind.deliver, a: envelope, b: position })
  }

  #inputsAndTimers({ end }: ByzantineMessageTrial, a: number): CodedAction[] {
    const { inputs, nodes, localStates } = this.context.model
    return [
      ...inputs.flatMap(({ role }, b) => (role === nodes[a].role ? { kind: ActionKind.input, a, b } : [])),
      ...localStates.all[end.configuration[a]].timers.map((_, b) => ({ kind: ActionKind.timer, a, b })),
    ]
  }

  /** Extends a trial by a random outcome of an action. @returns `undefined` if no outcome is within the bound */
  #tryAction(before: ByzantineMessageTrial, wanted: CodedAction): ByzantineMessageTrial | undefined {
    const { model, random, expander } = this.context
    const { successors, judge, configurations } = expander.search
    const { all } = model.localStates
    const { shape } = all[before.end.configuration[actorOf(model, wanted.kind, wanted.a)]]
    const found: ByzantineMessageTrial[] = []
    copyInto(successors, before.end)
    this.#forEachOutcome(wanted, (action, { sent, observed, next }) => {
      const end = copyOf(successors)
      if (!judge.inside(configurations.intern(end.configuration), end.configuration, end.network)) return
      const acts = sent.length > 0 || observed.length > 0 || all[next].shape !== shape
      const hasReaction = acts && action.kind !== ActionKind.byzantine
      found.push({ actions: [...before.actions, action], end, hasReaction })
    })
    return found[0] && random.oneOf(found)
  }

  /** Calls `visit` for each outcome of an action in the loaded state, while `search.successors` holds that outcome. */
  #forEachOutcome({ kind, a, b }: CodedAction, visit: (action: CodedAction, step: Step) => void): void {
    const { model, expander } = this.context
    const { successors } = expander.search
    const sink: SuccessorSink = {
      wants: (asked, _, index) => asked === kind && index === indexIn(b),
      successor(taken, _, operand, step) {
        if (taken === kind) visit({ kind, a, b: operand }, step!)
        return true
      },
    }
    this.context.chargeWork(4)
    if (kind === ActionKind.byzantine) successors.expandLie(b, sink)
    else if (kind === ActionKind.deliver) successors.expandMessage(actorOf(model, kind, a), indexIn(b), sink)
    else successors.expandOwn(a, sink)
  }
}
