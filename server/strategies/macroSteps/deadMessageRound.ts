import type { Action, EnvelopeView } from '../../../protocols/model/index.js'
import { running } from '../../engine/confinement/index.js'
import { PairMemo } from '../../engine/interning/index.js'
import { type Finding, propertiesOf, StepPredicate } from '../../engine/properties/index.js'
import { unlessFailing } from '../../engine/search/contentRuns/endings.js'
import { runOf } from '../../engine/search/contentRuns/runs.js'
import type { RealPath, Reduction, ShownRun, StoredPath } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import { envelopesIn, pathTo } from '../../engine/search/vectorPairs.js'
import {
  ActionKind,
  copyInto,
  copyOf,
  declaredLosses,
  emptyMailbox,
  isDownForever,
  isSameState,
  type Model,
  type SuccessorSink,
  slot,
  type VectorPair,
  Views,
} from '../../engine/semantics/index.js'
import { RealPaths } from './realPaths.js'
import { hasDeadMessage } from './reducedSteps.js'
import { noRealRunError, ReductionRound } from './reductionRound.js'
import { MacroStepsRefused, type MacroTask } from './task.js'

// A round of the reduced search for liveness. It only drops dead messages, which their receivers will always ignore, so
// each edge is one real action, with that action's fairness obligations.

/** State views that abort the reduced search if user code reads `messages`, because dead messages are missing. */
export class MessageRefusingViews extends Views {
  constructor(
    model: Model,
    readonly task: MacroTask,
  ) {
    super(model)
  }

  override messages(network: Int32Array): EnvelopeView[] {
    this.#recordRefusal()
    return super.messages(network)
  }

  override messagesWithHeld(network: Int32Array, sending: readonly number[]): EnvelopeView[] {
    this.#recordRefusal()
    return super.messagesWithHeld(network, sending)
  }

  #recordRefusal(): void {
    const name = running.property ?? ''
    this.task.refusal ??= Object.hasOwn(this.model.protocol.properties, name)
      ? new MacroStepsRefused('the property reads `messages`', name)
      : new MacroStepsRefused(`${name === 'within' ? '`within`' : 'a condition'} reads \`messages\``)
  }
}

export class DeadMessageRound extends ReductionRound {
  protected cachedResults = 0
  protected readonly isSkipped = hasDeadMessage
  protected readonly wouldSave = hasDeadMessage
  /** Cache from (2 * local state + whether it may crash, mailbox) to the mailbox without its dead messages. */
  readonly #liveMailboxCache = new PairMemo()
  readonly #representativeBuffer = copyOf(this.search.successors)
  readonly #expandedStateBuffer = copyOf(this.search.successors)
  readonly #realPaths = new RealPaths(this.search, (local, envelope) => this.knowledge.moves.reactsTo(local, envelope))

  override get bytes(): number {
    return super.bytes + this.#liveMailboxCache.bytes
  }

  represent(state: VectorPair): VectorPair {
    const { configuration, network } = state
    const mayCrash = this.search.model.environment.at(configuration[network.length], slot.crash) !== 0
    let result = state
    for (let node = 0; node < network.length; node++) {
      if (network[node] === emptyMailbox) continue
      const key = 2 * configuration[node] + Number(mayCrash)
      let mailbox = this.#liveMailboxCache.get(key, network[node])
      if (mailbox < 0) {
        mailbox = this.#mailboxWithoutDeadMessages(state, node)
        this.#liveMailboxCache.add(key, network[node], mailbox)
      }
      if (mailbox === network[node]) continue
      if (result === state) {
        result = this.#representativeBuffer
        copyInto(result, state)
      }
      result.network[node] = mailbox
    }
    return result
  }

  /** Passes all successors to the sink, and records each node's change of local state in the local graph. */
  expand(_: number, sink: SuccessorSink): boolean {
    const { successors } = this.search
    const { graph } = this.knowledge
    const nodes = successors.network.length
    const [before, after] = [this.#expandedStateBuffer.configuration, successors.configuration]
    before.set(after)
    for (let node = 0; node < nodes; node++) graph.addExpanded(before[node])
    successors.expand({
      successor(kind, a, b, step) {
        for (let node = 0; node < nodes; node++)
          if (after[node] !== before[node]) graph.addStep(before[node], after[node], kind === ActionKind.crash)
        return sink.successor(kind, a, b, step)
      },
    })
    return true
  }

  /** Until the round's assumptions are verified, a stored path may exist only because a message was wrongly dropped. */
  realPathOf(property: string, path: StoredPath): RealPath | undefined {
    const real = unlessFailing(() => this.#realPaths.along(path))
    if (!real && this.search.done) throw noRealRunError(property)
    return real
  }

  protected isRefuted(): boolean {
    return this.assumed.dead.isRefuted()
  }

  protected unfold(finding: Finding): ShownRun | undefined {
    const states = this.#realPaths.statesAlong(pathTo(this.search.states, finding.state))
    return states && runOf(this.search, states, finding)
  }

  /** Also throws refusals that the warm-up walks found, which the search would only hit when it checks paths. */
  protected throwRefusal(): void {
    const refusal = this.task.refusal ?? this.knowledge.reads.refusal
    if (refusal) throw refusal
  }

  #mailboxWithoutDeadMessages(state: VectorPair, node: number): number {
    const { lazy, dead } = this.assumed
    const { config, mailbox } = lazy.sliceIn(state, node)
    for (const envelope of envelopesIn(this.search.model, mailbox)) dead.moves.assertSupportedMessage(envelope)
    this.cachedResults++
    return dead.withoutDeadMessages(config, mailbox)
  }
}

/**
 * Drops **dead letters**: messages to a node that has crashed permanently. They are dead without any assumption, and
 * have no deadline, so this reduction needs no rounds and works in timed models.
 */
export class DeadLetters implements Reduction {
  readonly report = { macroSteps: { rounds: 1 } }
  readonly finishesLevels = true
  readonly #representativeBuffer: VectorPair
  readonly #realPaths: RealPaths
  readonly #views: Views
  /** The `step` properties that must allow the loss of a message to a crashed node; empty if none can be lost. */
  readonly #stepProperties: readonly StepPredicate[]

  constructor(
    readonly search: Search,
    readonly task: MacroTask,
  ) {
    this.#representativeBuffer = copyOf(search.successors)
    this.#realPaths = new RealPaths(search, () => true)
    const { protocol } = search.model
    const mayBeLost = protocol.network.loss || declaredLosses(protocol).ofDeadLetters
    this.#views = new MessageRefusingViews(search.model, task)
    this.#stepProperties = propertiesOf(protocol).flatMap(([name, property]) =>
      mayBeLost && property.judges === 'steps' ? new StepPredicate(name, this.#views, property.predicate) : [],
    )
  }

  get work(): number {
    return this.task.work
  }

  represent(state: VectorPair): VectorPair {
    const { configuration, network } = state
    let result = state
    for (let node = 0; node < network.length; node++) {
      if (network[node] === emptyMailbox || !isDownForever(this.search.model, configuration[node])) continue
      if (result === state) {
        // Leave the final state of the `from` prefix unchanged, because its pending goals are looked up by that state.
        if (this.search.model.prefixRuns?.some(({ states }) => isSameState(states.at(-1)!, state))) return state
        result = this.#representativeBuffer
        copyInto(result, state)
      }
      result.network[node] = emptyMailbox
    }
    return result
  }

  /** Checks that each `step` property allows the loss of any message to a crashed node; such steps are skipped. */
  expand(): boolean {
    const { model, successors } = this.search
    const { configuration: locals, network } = successors
    if (this.#stepProperties.length === 0 || !model.nodes.some((_, node) => isDownForever(model, locals[node])))
      return false
    for (const property of this.#stepProperties) {
      const refuse = () => {
        this.task.refusal ??= new MacroStepsRefused('it sees the loss of a message to a crashed node', property.name)
      }
      const anyLoss = Object.defineProperties(
        { type: 'lose' },
        Object.fromEntries(['from', 'to', 'message'].map((key) => [key, { get: refuse, enumerable: true }])),
      )
      const [before, after] = [0, 1].map(() => this.#views.of(locals, network))
      if (!unlessFailing(() => property.allowsIn(before, after, anyLoss as Action))) refuse()
    }
    return false
  }

  afterLevel(): void {
    const { search, task } = this
    if (search.model.envelopes.all.some(({ order }) => order))
      task.refusal ??= new MacroStepsRefused('a `boot` may start a node again')
    if (task.refusal) throw task.refusal
    task.work = search.generated
  }

  runTo(finding: Finding): ShownRun {
    const states = this.#realPaths.statesAlong(pathTo(this.search.states, finding.state))
    if (!states) throw noRealRunError(finding.property)
    return runOf(this.search, states, finding)
  }

  realPathOf(property: string, path: StoredPath): RealPath {
    const real = this.#realPaths.along(path)
    if (!real) throw noRealRunError(property)
    return real
  }
}
