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
import { equalLies } from '../deviations/disturbances.js'
import { GroupWalk } from './groupWalk.js'
import type { StoredStep, Walker, WalkerContext } from './walker.js'

/** Drawn for each run: how often it targets each node, how many lies it tries each time, its share of normal steps. */
const runParameters = { moves: [4, 6, 12], trials: [10, 10, 20, 40], ordinary: [0, 0, 0.3, 0.6, 0.8] }

const minTimeouts = 2

/** Steps taken tentatively. Their states are neither stored nor checked. */
interface LieTrial {
  readonly actions: readonly CodedAction[]
  readonly end: VectorPair
  /** Whether a correct node has sent or emitted something, or changed its control state. */
  readonly hasReaction: boolean
}

export class ByzantineWalker implements Walker {
  readonly name = 'lies with an effect'
  readonly #receivers: readonly number[]
  readonly #walk: GroupWalk
  #run!: { readonly trials: number; readonly ordinary: number; moves: number }
  #planned: CodedAction[] = []
  #state = 0
  /** By node: the envelope that it last sent or received. */
  #latest: (number | undefined)[] = []

  constructor(readonly context: WalkerContext) {
    this.#receivers = [...new Set(context.model.lies.map(({ to }) => to))]
    this.#walk = new GroupWalk(context)
  }

  begin(): number {
    const { context } = this
    const { random, model, expander } = context
    this.#walk.regroup(({ length }) => length)
    this.#state = this.#walk.begin(minTimeouts)
    this.#run = {
      trials: random.oneOf(runParameters.trials),
      ordinary: random.oneOf(runParameters.ordinary),
      moves: random.oneOf(runParameters.moves) * this.#receivers.length,
    }
    this.#planned = []
    this.#latest = []
    for (const mailbox of pairOf(expander.search, this.#state).network)
      for (const envelope of envelopesIn(model, mailbox)) this.#latest[model.envelopes.all[envelope].from] = envelope
    return this.#state
  }

  expand(state: number): void {
    const { context } = this
    if (this.#planned.length === 0) {
      if (context.random.unit() < this.#run.ordinary) {
        this.#walk.load(state)
        if (!this.#walk.deliver()) this.#walk.beginRound(({ kind }) => kind !== ActionKind.byzantine)
        return
      }
      this.#run.moves--
      this.#planned = [...this.#plan(pairOf(context.expander.search, state), context.random.oneOf(this.#receivers))]
    }
    const action = this.#planned.shift()
    if (!action) return
    context.load(state)
    this.#outcomesOf(action, (each, step) => {
      if (isSameAction(each, action) && !context.admit(each.kind, each.a, each.b, step)) this.#planned = []
    })
  }

  next([taken]: readonly StoredStep[]): number {
    if (taken) {
      const { kind, a, node, step, state } = taken
      this.#state = state
      if (step) this.#latest[node] = step.sent.at(-1) ?? (kind === ActionKind.deliver ? a : this.#latest[node])
    }
    return this.#run.moves > 0 || this.#planned.length > 0 ? this.#state : -1
  }

  /** Picks a lie that makes the node react or, failing that, one after which it reacts to an input or a timer. */
  #plan(state: VectorPair, node: number): readonly CodedAction[] {
    const { random } = this.context
    const start: LieTrial = { actions: [], end: state, hasReaction: false }
    const heard: LieTrial[] = []
    for (const lies of this.#likeliestLies(node)) {
      const tried = lies.reduce(
        (trial, lie) => (trial.hasReaction ? trial : (this.#sendLie(trial, lie) ?? trial)),
        start,
      )
      if (tried.hasReaction) return tried.actions
      if (tried.end.configuration[node] !== state.configuration[node]) heard.push(tried)
    }
    const idle = this.#inputsAndTimers(start, node).filter((action) => !this.#try(start, action)?.hasReaction)
    for (const tried of heard) {
      const enabled = idle.map((action) => this.#try(tried, action)).find((trial) => trial?.hasReaction)
      if (enabled) return enabled.actions
    }
    // A reaction may need two different lies.
    return heard.length > 0 && random.below(2) === 0 ? heard[0].actions : []
  }

  /** Groups of equal lies, ranked by the number of fields that they share with the node's latest message. */
  #likeliestLies(node: number): number[][] {
    const { model, random } = this.context
    const latest = this.#latest[node]
    const fields = latest === undefined ? [] : Object.entries(model.envelopes.all[latest].sent)
    const ranked = equalLies(model)[node].map((lies) => {
      const { sent } = model.envelopes.all[model.lies[lies[0]].envelope]
      const shared = fields.filter(([key, value]) => key !== 'type' && isDeepStrictEqual(Reflect.get(sent, key), value))
      return { lies, rank: shared.length + random.unit() }
    })
    this.context.chargeWork(ranked.length)
    ranked.sort((one, other) => other.rank - one.rank)
    return ranked.slice(0, this.#run.trials).map(({ lies }) => lies)
  }

  /** Sends a lie, unless it is in flight, and delivers it. @returns `undefined` if it cannot arrive at once */
  #sendLie(before: LieTrial, lie: number): LieTrial | undefined {
    const { model } = this.context
    const { node, to, envelope } = model.lies[lie]
    const sent = this.#try(before, { kind: ActionKind.byzantine, a: node, b: lie }) ?? before
    const position = envelopesIn(model, sent.end.network[to]).indexOf(envelope)
    return position < 0 ? undefined : this.#try(sent, { kind: ActionKind.deliver, a: envelope, b: position })
  }

  #inputsAndTimers({ end }: LieTrial, a: number): CodedAction[] {
    const { inputs, nodes, localStates } = this.context.model
    return [
      ...inputs.flatMap(({ role }, b) => (role === nodes[a].role ? { kind: ActionKind.input, a, b } : [])),
      ...localStates.all[end.configuration[a]].timers.map((_, b) => ({ kind: ActionKind.timer, a, b })),
    ]
  }

  /** Extends a trial by a random outcome of an action. @returns `undefined` if none is possible inside the bound */
  #try(before: LieTrial, wanted: CodedAction): LieTrial | undefined {
    const { model, random, expander } = this.context
    const { successors, judge, configurations } = expander.search
    const { all } = model.localStates
    const { shape } = all[before.end.configuration[actorOf(model, wanted.kind, wanted.a)]]
    const found: LieTrial[] = []
    copyInto(successors, before.end)
    this.#outcomesOf(wanted, (action, { sent, observed, next }) => {
      const end = copyOf(successors)
      if (!judge.inside(configurations.intern(end.configuration), end.configuration, end.network)) return
      const acts = sent.length > 0 || observed.length > 0 || all[next].shape !== shape
      const hasReaction = acts && action.kind !== ActionKind.byzantine
      found.push({ actions: [...before.actions, action], end, hasReaction })
    })
    return found[0] && random.oneOf(found)
  }

  /** Visits each outcome of an action of the loaded state, while the vectors hold its successor. */
  #outcomesOf({ kind, a, b }: CodedAction, visit: (action: CodedAction, step: Step) => void): void {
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
