/**
 * Actions of single nodes in a global state: the messages on their way to a node, its timers and inputs, its crashes,
 * restarts, joins and leaves, and the messages that Byzantine nodes send to it. See `Successors` for the order.
 */

import { truthOf } from '../../../protocols/model/results.js'
import { evaluate } from '../confinement/values/evaluate.js'
import { copyVector } from '../interning/hash.js'
import { componentBit } from '../interning/tupleTree.js'
import { ActionKind } from './actions.js'
import type { CallNumbers } from './actors/callNumbers.js'
import { withOutcome } from './choices/operands.js'
import { slot } from './environment/environmentStates.js'
import { type Move, Moves } from './environment/moves.js'
import { emptyMailbox } from './environment/network.js'
import { mayHit } from './environment/topology.js'
import { LoadedState } from './loadedState.js'
import type { Outcomes, Step } from './locals/steps.js'
import type { Model } from './model.js'
import { StateFunction } from './stateFunction.js'
import { isFailure } from './timers/timers.js'
import type { Views } from './view.js'

/**
 * Receives the successors of a state one by one, while the vectors of `Successors` hold them.
 *
 * The kind of an action decides what `a` and `b` are:
 * - deliver, duplicate, lose: the envelope, and its position in the mailbox. If a full queue turns the message away, it
 *   is -1 minus the position.
 * - timer: the node, and the index of the timer
 * - input: the node, and the index of the input
 * - crash: the node, and the index in {@link LocalStates.crashes}
 * - restart, join, leave: the node
 * - partition: the number of the partition
 * - disconnect: the two nodes, the lower index first
 * - tick: the index of the `Way` in which clocks advance, or idle time passes; otherwise 0
 * - byzantine: the node, and the index of the message in `Model.lies`
 *
 * A step that makes choices is one action for each outcome. Then `b` also holds the outcome's index, so a position or
 * an index is read with `indexIn(b)`.
 */
export interface SuccessorSink {
  /** @returns false to skip the remaining successors of the state */
  successor(kind: number, a: number, b: number, step: Step | undefined): boolean
  /** If present, it gets each enabled input that has a condition, in place of its successors. The condition does not run. */
  conditional?(input: number): void
  /** The same for each timer of a model with `prematureTimeouts`, whose cost depends on the whole state. */
  conditionalTimer?(timer: number): void
  /**
   * If present, it is asked before a machine runs for a delivery, a timer, an input or a crash, and before a loss. It
   * gets no successor of what it refuses, and `progress` does not count that. It is asked once for all outcomes, about
   * a duplicate as about the delivery, and also about some actions that then turn out to be impossible.
   */
  wants?: ((kind: number, a: number, b: number) => boolean) | undefined
  /** Set to follow given steps, which may take idle time in either way. It then gets both the tick and the jump. */
  readonly takesAnyTick?: boolean | undefined
}

export class NodeActions extends LoadedState {
  /**
   * True if the last expanded state allows a delivery, timer, input, restart, join, heal or tick. Otherwise it is stuck.
   * An optional delivery, such as a duplicate, does not count. A timer whose budget is spent does.
   */
  progress = false
  /** Bit mask of the nodes whose actions are skipped. */
  #without = 0
  /** Saved copy of the state being expanded. `expandedConfiguration` is set only if there are observers or a clock. */
  protected readonly expandedConfiguration: Int32Array
  protected readonly expandedNetwork: Int32Array
  protected readonly moves: Moves
  /** Number of nodes, which is also the index of the environment state in a configuration. */
  protected readonly nodeCount: number
  readonly #hasConditions: boolean
  /** The inputs' `when` conditions, by their number in `Model.conditions`. */
  readonly #conditions: (StateFunction<boolean> | undefined)[] = []

  constructor(model: Model, views?: Views) {
    super(model, views)
    this.nodeCount = model.nodes.length
    this.expandedNetwork = new Int32Array(this.nodeCount)
    this.expandedConfiguration = new Int32Array(model.width)
    this.moves = new Moves(model.localStates, model.mailboxes, model.envelopes)
    this.#hasConditions = model.hasConditions
  }

  /**
   * Like `Successors.expand`, but only the actions of one node: deliveries, duplicates and losses of messages to it,
   * its timers, inputs, crash and restart, and messages that Byzantine nodes send to it.
   */
  expandNode(node: number, sink: SuccessorSink): boolean {
    this.save()
    return this.ofNodes(this.releasing(sink), node, node + 1)
  }

  /** Like `Successors.expand`, but only the delivery, duplication and loss of one message in a node's mailbox. */
  expandMessage(node: number, position: number, sink: SuccessorSink): boolean {
    this.save()
    return this.#message(node, position, this.releasing(sink))
  }

  /** Like `Successors.expand`, but only the timers, inputs, crash and restart of one node. */
  expandOwn(node: number, sink: SuccessorSink): boolean {
    this.save()
    return this.#own(this.releasing(sink), node, node + 1)
  }

  /** Like `Successors.expand`, but only the timer at one place of a node's list. */
  expandTimer(node: number, place: number, sink: SuccessorSink): boolean {
    this.save()
    return this.#timers(this.releasing({ ...sink, wants: (_kind, _node, timer) => timer === place }), node, node + 1)
  }

  /** Like `Successors.expand`, but only what happens to one node as a whole, such as its crash. */
  expandPresence(node: number, sink: SuccessorSink): boolean {
    this.save()
    return this.#presence(this.releasing(sink), node, node + 1)
  }

  /** Like `Successors.expand`, but only an input that {@link SuccessorSink.conditional} got, as if it were allowed. */
  expandInput(node: number, input: number, sink: SuccessorSink): boolean {
    this.save()
    const enabled = this.model.localStates.onInputs(this.configuration[node])
    return enabled.every((each) => each.input !== input || this.#input(this.releasing(sink), node, input, each.step))
  }

  /** Like `Successors.expand`, but only one input of a node. Its machine does not run for the others. */
  expandOneInput(node: number, input: number, sink: SuccessorSink): boolean {
    this.save()
    const { localStates, inputs, nodes } = this.model
    const isPossible = inputs[input]?.role === nodes[node].role && this.#hasLeft(inputs[input].budget)
    const step = isPossible && localStates.onInput(this.configuration[node], input)
    return !step || !this.#allows(input, node) || this.#input(this.releasing(sink), node, input, step)
  }

  /** Like `Successors.expand`, but only the rejection of one of the messages that are {@link rejectable}. */
  expandRejection(node: number, position: number, sink: SuccessorSink): boolean {
    this.save()
    return this.#turnedAway(node, [position], this.releasing(sink))
  }

  /** Like `Successors.expand`, but only messages that Byzantine nodes send to one node. */
  expandLies(node: number, sink: SuccessorSink): boolean {
    this.save()
    return this.#lies(this.releasing(sink), node, node + 1)
  }

  /** Like `Successors.expand`, but only the sending of one of `Model.lies`. */
  expandLie(lie: number, sink: SuccessorSink): boolean {
    this.save()
    return this.#lies(this.releasing(sink), 0, this.nodeCount, lie)
  }

  /**
   * Saves the loaded state before it is expanded.
   *
   * @param without nodes whose actions are left out, as bits
   */
  protected save(without = 0): void {
    this.progress = false
    this.#without = without
    copyVector(this.network, this.expandedNetwork)
    const { observers, clock } = this.model
    if (observers.all.length > 0 || clock) copyVector(this.configuration, this.expandedConfiguration)
  }

  /** Makes a sink see each successor after the numbers of its finished calls were freed, if the model reuses them. */
  protected releasing(sink: SuccessorSink): SuccessorSink {
    return this.model.callNumbers ? this.#wrap(sink, this.model.callNumbers) : sink
  }

  #wrap(sink: SuccessorSink, numbers: CallNumbers): SuccessorSink {
    return {
      wants: sink.wants?.bind(sink),
      takesAnyTick: sink.takesAnyTick,
      successor: (kind, a, b, step) => {
        const before = this.configuration.slice()
        this.changedLocals |= numbers.release(this)
        const more = sink.successor(kind, a, b, step)
        copyVector(before, this.configuration)
        return more
      },
    }
  }

  /** Expands the actions of the nodes from `first` up to, but not including, `end`. */
  protected ofNodes(sink: SuccessorSink, first: number, end: number): boolean {
    return this.#messages(sink, first, end) && this.#own(sink, first, end) && this.#lies(sink, first, end)
  }

  #own(sink: SuccessorSink, first: number, end: number): boolean {
    return this.#timers(sink, first, end) && this.#inputs(sink, first, end) && this.#presence(sink, first, end)
  }

  #messages(sink: SuccessorSink, first: number, end: number): boolean {
    for (let node = first; node < end; node++) {
      const mailbox = this.network[node]
      if (mailbox === emptyMailbox || this.#isLeftOut(node)) continue
      const more = sink.wants
        ? this.#wantedMessages(node, sink)
        : this.#movesOf(node, this.moves.of(this.configuration[node], mailbox), sink)
      if (!more) return false
      if (this.model.queues && !this.#turnedAway(node, this.rejectable(node), sink)) return false
    }
    return true
  }

  #wantedMessages(node: number, sink: SuccessorSink): boolean {
    const { mailboxes } = this.model
    const mailbox = this.network[node]
    for (let position = 0; position < mailboxes.count(mailbox); position++) {
      if (mailboxes.losable(mailbox, position) && !this.#message(node, position, sink)) return false
    }
    return true
  }

  #message(node: number, position: number, sink: SuccessorSink): boolean {
    const mailbox = this.network[node]
    const envelope = this.model.mailboxes.at(mailbox, position)
    const delivers = sink.wants?.(ActionKind.deliver, envelope, position) ?? true
    if (!delivers && !sink.wants!(ActionKind.lose, envelope, position)) return true
    return this.#movesOf(node, this.moves.at(this.configuration[node], mailbox, position, [], delivers), sink)
  }

  /** @param moves possible moves of messages in the mailbox of the node */
  #movesOf(node: number, moves: readonly Move[], sink: SuccessorSink): boolean {
    const { mailboxes, envelopes, environment, partitions, losses, protocol } = this.model
    const { configuration, network } = this
    const nodes = this.nodeCount
    const now = configuration[nodes]
    const inForce = environment.at(now, slot.partition)
    const partition = inForce > 0 ? partitions[inForce - 1] : undefined
    const isSet = mailboxes.discipline === 'set'
    const mayLose = environment.at(now, slot.loss) !== 0
    const mayDuplicate = !isSet && environment.at(now, slot.duplication) !== 0
    const keep = protocol.network.unhandled === 'keep'
    const mailbox = network[node]
    const local = configuration[node]
    // Only an order to start or to leave reaches a crashed node, and after either it does not count as down.
    const delivered = this.model.localStates.all[local].isReachable ? now : environment.afterRecovery(now, node)
    const recovers = delivered !== now
    for (let i = 0; i < moves.length; i++) {
      const { envelope, position, operand, isLast, from, without, after, isOptional, step } = moves[i]
      if (step !== undefined && !(keep && step.silent) && !(partition?.blocks(from, node) ?? false)) {
        if (!isOptional) this.progress = true
        step.taken = true
        configuration[node] = step.next
        const changed = step.next === local ? 0 : componentBit(node)
        configuration[nodes] = delivered
        this.changedLocals = recovers ? changed | componentBit(nodes) : changed
        network[node] = after
        this.changedMailboxes = after === mailbox ? 0 : componentBit(node)
        this.effects(step)
        let more = sink.successor(ActionKind.deliver, envelope, operand, step)
        this.#restore(step)
        network[node] = mailbox
        if (more && mayDuplicate) {
          configuration[nodes] = environment.spend(delivered, slot.duplication)
          this.changedLocals = changed | componentBit(nodes)
          this.changedMailboxes = 0
          this.effects(step)
          more = sink.successor(ActionKind.duplicate, envelope, operand, step)
          this.#restore(step)
        }
        configuration[nodes] = now
        configuration[node] = local
        if (!more) return false
      }
      const cause =
        losses.areAny && losses.causeOf(envelopes.all[envelope], now, mailboxes.isFollowed(mailbox, position))
      if ((mayLose || cause) && isLast && sink.wants?.(ActionKind.lose, envelope, position) !== false) {
        network[node] = without
        configuration[nodes] = cause ? now : environment.spend(now, slot.loss)
        this.changedLocals = configuration[nodes] === now ? 0 : componentBit(nodes)
        this.changedMailboxes = componentBit(node)
        if (this.model.observesLosses) this.#observeLoss(mailbox, position)
        const more = sink.successor(ActionKind.lose, envelope, position, undefined)
        if (this.model.observesLosses) this.#restoreObservers()
        configuration[nodes] = now
        network[node] = mailbox
        if (!more) return false
      }
    }
    return true
  }

  #observeLoss(mailbox: number, position: number): void {
    const { mailboxes, envelopes, observers, observations } = this.model
    const envelope = mailboxes.at(mailbox, position)
    let copy = 0
    for (let earlier = 0; earlier < position; earlier++) if (mailboxes.at(mailbox, earlier) === envelope) copy++
    const traffic = { dropped: [envelope, copy], sent: [] } as const
    this.changedLocals |= observers.move(
      this.configuration,
      observations.intern(envelopes.all[envelope].to, [], traffic),
    )
  }

  /** Positions of the messages that a node's full queue may reject in the loaded state. The model must have queues. */
  rejectable(node: number): number[] {
    const { environment, partitions, queues } = this.model
    const inForce = environment.at(this.configuration[this.nodeCount], slot.partition)
    const isCut = (from: number) => inForce > 0 && partitions[inForce - 1].blocks(from, node)
    return queues!.positions(node, this.configuration[node], this.network[node], isCut)
  }

  /** Expands the rejection of messages by a node's full queue. */
  #turnedAway(node: number, positions: readonly number[], sink: SuccessorSink): boolean {
    if (positions.length === 0) return true
    const { configuration, network } = this
    const mailbox = network[node]
    const local = configuration[node]
    const rejections = positions.flatMap((position) => this.model.queues!.turnedAway(local, mailbox, position))
    let more = true
    for (const { operand, envelope, without, step } of rejections) {
      network[node] = without
      this.changedLocals = 0
      this.changedMailboxes = componentBit(node)
      if (step) {
        step.taken = true
        configuration[node] = step.next
        if (step.next !== local) this.changedLocals = componentBit(node)
        this.effects(step)
      }
      more = sink.successor(ActionKind.lose, envelope, -1 - operand, step)
      if (step) this.#restore(step)
      configuration[node] = local
      network[node] = mailbox
      if (!more) break
    }
    return more
  }

  #isLeftOut(node: number): boolean {
    return this.#without !== 0 && node < 32 && (this.#without & (1 << node)) !== 0
  }

  #timers(sink: SuccessorSink, first: number, end: number): boolean {
    const { localStates, environment, timerBudgets, premature } = this.model
    const costOf = sink.conditionalTimer ? undefined : premature?.costsIn(this)
    const timed = this.isTimed()
    const nodes = this.nodeCount
    const now = this.configuration[nodes]
    for (let node = first; node < end; node++) {
      if (this.#isLeftOut(node)) continue
      const local = this.configuration[node]
      const steps = sink.wants
        ? localStates.onSomeTimers(local, timed, (timer) => this.#wantsTimer(sink, node, timer))
        : timed
          ? localStates.onRipeTimers(local)
          : localStates.onTimers(local)
      for (let timer = 0; timer < steps.length; timer++) {
        const step = steps[timer]
        if (step === undefined) continue
        const pending = localStates.all[local].timers[timer]
        if (isProgress(step, local) && !isFailure(pending)) this.progress = true
        if (premature && sink.conditionalTimer) {
          sink.conditionalTimer(timer)
          continue
        }
        const budget = timerBudgets.slotOf(pending)
        const early = costOf?.(node, timer, pending)
        if (!this.#hasLeft(budget) || !this.#hasLeft(early)) continue
        const spent = budget === undefined ? now : environment.spend(now, budget)
        const after = early === undefined ? spent : environment.spend(spent, early)
        this.configuration[nodes] = after
        const more = this.#stepped(sink, ActionKind.timer, node, timer, step, after === now ? 0 : componentBit(nodes))
        this.configuration[nodes] = now
        if (!more) return false
      }
    }
    return true
  }

  #wantsTimer(sink: SuccessorSink, node: number, timer: number): boolean {
    const { localStates, timerBudgets } = this.model
    const budget = timerBudgets.slotOf(localStates.all[this.configuration[node]].timers[timer])
    return this.#hasLeft(budget) && sink.wants!(ActionKind.timer, node, timer)
  }

  #wantsInput(sink: SuccessorSink, node: number, input: number): boolean {
    return this.#hasLeft(this.model.inputs[input].budget) && sink.wants!(ActionKind.input, node, input)
  }

  #hasLeft(budget: number | undefined): boolean {
    return budget === undefined || this.model.environment.at(this.configuration[this.nodeCount], budget) !== 0
  }

  #inputs(sink: SuccessorSink, first: number, end: number): boolean {
    const { environment, localStates } = this.model
    const nodes = this.nodeCount
    const now = this.configuration[nodes]
    for (let node = first; node < end; node++) {
      if (this.#isLeftOut(node)) continue
      const inputs = sink.wants
        ? localStates.onSomeInputs(this.configuration[node], (input) => this.#wantsInput(sink, node, input))
        : localStates.onInputs(this.configuration[node])
      for (let i = 0; i < inputs.length; i++) {
        const { input, step } = inputs[i]
        if (environment.at(now, this.model.inputs[input].budget) === 0) continue
        if (this.#hasConditions && this.model.inputs[input].when) {
          sink.conditional?.(input)
          if (sink.conditional || !this.#allows(input, node)) continue
        }
        if (!this.#input(sink, node, input, step)) return false
      }
    }
    return true
  }

  #input(sink: SuccessorSink, node: number, input: number, step: Step): boolean {
    const nodes = this.nodeCount
    const now = this.configuration[nodes]
    const spent = this.model.environment.spend(now, this.model.inputs[input].budget)
    this.progress = true
    this.configuration[nodes] = spent
    const more = this.#stepped(sink, ActionKind.input, node, input, step, spent === now ? 0 : componentBit(nodes))
    this.configuration[nodes] = now
    return more
  }

  #allows(input: number, node: number): boolean {
    const { inputs, conditions } = this.model
    return !inputs[input].when || this.meetsCondition(conditions.numberOf(input, node))
  }

  /** Is the condition of an input true in the loaded state? @param number see `Model.conditions` */
  meetsCondition(number: number): boolean {
    const { input, name, predicate } = this.model.conditions.at(number)
    const condition = (this.#conditions[number] ??= new StateFunction(this.views, predicate, truthOf))
    const isAllowed = evaluate(name, () => condition.at(this.configuration, this.network))
    if (isAllowed) this.model.coverage.allowedInputs.add(input)
    return isAllowed
  }

  /** Crashes, restarts, joins and leaves, node by node. */
  #presence(sink: SuccessorSink, first: number, end: number): boolean {
    const { join, leave } = this.model.protocol.membership ?? {}
    if (!join?.max && !leave?.max) return this.#crashes(sink, first, end)
    for (let node = first; node < end; node++) {
      if (!this.#crashes(sink, node, node + 1) || !this.#members(sink, node)) return false
    }
    return true
  }

  #crashes(sink: SuccessorSink, first: number, end: number): boolean {
    const { crash } = this.model.protocol.faults
    if (!crash || crash.max === 0) return true
    const { environment, localStates, connections } = this.model
    const { configuration } = this
    const now = configuration[this.nodeCount]
    const mayCrash = environment.allowsCrash(now)
    for (let node = first; node < end; node++) {
      if (this.#isLeftOut(node)) continue
      const local = configuration[node]
      if (localStates.all[local].up) {
        if (!mayCrash || !mayHit(crash.nodes, this.model.nodes[node]) || this.model.nodes[node].byzantine) continue
        if (sink.wants?.(ActionKind.crash, node, 0) === false) continue
        const after = localStates.crashes(local)
        configuration[this.nodeCount] = environment.afterCrash(now, node)
        this.changedLocals = componentBit(node) | componentBit(this.nodeCount)
        this.changedMailboxes = 0
        let more = true
        for (let which = 0; more && which < after.length; which++) {
          configuration[node] = after[which]
          connections?.afterCrash(this.links, node)
          more = sink.successor(ActionKind.crash, node, which, undefined)
          if (connections) copyVector(this.expandedNetwork, this.network)
        }
        configuration[node] = local
        configuration[this.nodeCount] = now
        if (!more) return false
      } else if (crash.restart !== false && !localStates.all[local].isAbsent) {
        this.progress = true
        const step = localStates.restart(local)
        configuration[this.nodeCount] = environment.afterRecovery(now, node)
        const changed = configuration[this.nodeCount] === now ? 0 : componentBit(this.nodeCount)
        const more = this.#stepped(sink, ActionKind.restart, node, 0, step, changed)
        configuration[this.nodeCount] = now
        if (!more) return false
      }
    }
    return true
  }

  /** Expands spontaneous joins and leaves of a node. */
  #members(sink: SuccessorSink, node: number): boolean {
    if (this.#isLeftOut(node)) return true
    const { environment, localStates, nodes, protocol } = this.model
    const { join, leave } = protocol.membership ?? {}
    const { configuration } = this
    const now = configuration[this.nodeCount]
    const local = configuration[node]
    const { up, isAbsent, isSending } = localStates.all[local]
    let more = true
    if (isAbsent) {
      if (environment.at(now, slot.join) === 0 || !mayHit(join?.nodes, nodes[node])) return true
      this.progress = true
      configuration[this.nodeCount] = environment.spend(now, slot.join)
      more = this.#stepped(sink, ActionKind.join, node, 0, localStates.restart(local), componentBit(this.nodeCount))
    } else {
      const mayLeave = environment.at(now, slot.leave) !== 0 && !isSending && !nodes[node].byzantine
      if (!mayLeave || !mayHit(leave?.nodes, nodes[node])) return true
      configuration[this.nodeCount] = environment.spend(up ? now : environment.afterRecovery(now, node), slot.leave)
      configuration[node] = localStates.left(local)
      this.changedLocals = componentBit(node) | componentBit(this.nodeCount)
      this.changedMailboxes = 0
      more = sink.successor(ActionKind.leave, node, 0, undefined)
      configuration[node] = local
    }
    configuration[this.nodeCount] = now
    return more
  }

  #lies(sink: SuccessorSink, first: number, end: number, only?: number): boolean {
    const { environment, lies, mailboxes } = this.model
    if (lies.length === 0) return true
    const nodes = this.nodeCount
    const now = this.configuration[nodes]
    if (environment.at(now, slot.byzantine) === 0) return true
    const after = environment.spend(now, slot.byzantine)
    const changed = after === now ? 0 : componentBit(nodes)
    let more = true
    const last = only ?? lies.length - 1
    // `lies` is sorted by receiver.
    for (let lie = only ?? 0; more && lie <= last; lie++) {
      const { node, to, envelope, step } = lies[lie]
      if (to < first || to >= end || mailboxes.holds(this.network[to], envelope)) continue
      this.configuration[nodes] = after
      more = this.#stepped(sink, ActionKind.byzantine, node, lie, step, changed)
      this.configuration[nodes] = now
    }
    return more
  }

  /** Are the time bounds of messages and timers in force? Only if the network of a timed model is stable. */
  protected isTimed(): boolean {
    const { clock, environment } = this.model
    return clock !== undefined && environment.at(this.configuration[this.nodeCount], slot.stabilise) === 0
  }

  /**
   * Applies a step that takes no message from the network, passes the successor to the sink, and undoes the step.
   *
   * @param alsoChanged more bits for `changedLocals`
   */
  #stepped(sink: SuccessorSink, kind: number, node: number, b: number, step: Step, alsoChanged: number): boolean {
    if (step.outcomes !== undefined) return this.#forked(sink, kind, node, b, step.outcomes, alsoChanged)
    const local = this.configuration[node]
    step.taken = true
    this.configuration[node] = step.next
    this.changedLocals = (step.next === local ? 0 : componentBit(node)) | alsoChanged
    this.changedMailboxes = 0
    this.effects(step)
    const more = sink.successor(kind, node, b, step)
    this.#restore(step)
    this.configuration[node] = local
    return more
  }

  #forked(sink: SuccessorSink, kind: number, node: number, b: number, { steps }: Outcomes, changed: number): boolean {
    return steps.every((step, outcome) => this.#stepped(sink, kind, node, withOutcome(b, outcome), step, changed))
  }

  #restore({ sent, observations }: Step): void {
    if (sent.length) copyVector(this.expandedNetwork, this.network)
    if (observations !== 0) this.#restoreObservers()
  }

  #restoreObservers(): void {
    const { configuration } = this
    for (let i = this.model.observers.first; i < configuration.length; i++)
      configuration[i] = this.expandedConfiguration[i]
  }
}

/**
 * A callback's event that no transition handles is not progress, just like an unhandled input.
 * @param step step of a timer
 */
export function isProgress(step: Step, local: number): boolean {
  if (step.handled) return true
  for (const { next, transitions } of step.outcomes?.steps ?? [step]) {
    if (next !== local || transitions.length > 0) return true
  }
  return false
}
