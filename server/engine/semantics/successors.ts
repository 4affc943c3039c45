/**
 * Successors of a global state: all its possible actions, in a fixed order. First come deliveries, duplicates and
 * losses by receiver, then timers, inputs by node, crashes and restarts, joins and leaves, messages of Byzantine nodes
 * by receiver, partitions, broken connections, and at last either the stabilisation of the network or a tick.
 *
 * `expand` changes the vectors of the state in place, passes each successor to the sink, and restores the vectors. So a
 * successor costs table look-ups and no allocation.
 */

import { workDone } from '../../common/util/workDone.js'
import { areEqual, copyVector } from '../interning/hash.js'
import { componentBit, differences } from '../interning/tupleTree.js'
import { ActionKind, actorOf, type CodedAction } from './actions.js'
import { slot } from './environment/environmentStates.js'
import type { Model } from './model.js'
import { NodeActions, type SuccessorSink } from './nodeActions.js'
import { mayJump, ticksToNextTimer, worthJumping } from './timers/idleTime.js'
import { Passing, TickingClocks } from './timers/passing.js'
import type { Way } from './timers/ways.js'
import type { Views } from './view.js'

const stop: SuccessorSink = { successor: () => false }

export class Successors extends NodeActions {
  readonly #passing: Passing | undefined
  /** `undefined` if machines do not read clocks. */
  readonly #clocks: TickingClocks | undefined
  #mayJump: boolean | undefined
  readonly #normals = [0, 1].map(() => ({ configuration: this.configuration.slice(), network: this.network.slice() }))

  constructor(model: Model, views?: Views) {
    super(model, views)
    this.#passing = model.clock && new Passing(model, this.moves)
    const skew = model.clock?.timing.skew
    this.#clocks = skew === undefined ? undefined : new TickingClocks(model, this.#passing!, skew)
  }

  /**
   * Passes every successor of the loaded state to the sink.
   *
   * @param without nodes whose messages, timers, inputs, crashes, restarts, joins and leaves are left out, as bits.
   *   Only the first 32 nodes can be left out.
   * @returns false if the sink has skipped successors
   */
  expand(given: SuccessorSink, without = 0): boolean {
    workDone.expansions++
    const sink = this.releasing(given)
    this.save(without)
    return this.ofNodes(sink, 0, this.nodeCount) && this.#partitions(sink) && this.#breaks(sink) && this.#time(sink)
  }

  /** Like {@link expand}, but it may leave out the actions of other actors than that of the given one. */
  expandNear({ kind, a }: Pick<CodedAction, 'kind' | 'a'>, sink: SuccessorSink): boolean {
    if (kind === ActionKind.byzantine) return this.expand(sink)
    const node = actorOf(this.model, kind, a)
    return node < 0 ? this.expand(sink, ~0) : this.expandNode(node, sink)
  }

  /** Is the loaded state a deadlock? In a deadlock, nothing can happen except faults. */
  isStuck(): boolean {
    this.expand({ successor: () => !this.progress })
    return !this.progress
  }

  /** Completes unfinished steps in the loaded state: sends all messages that are held back for a mid-step crash. */
  finishStep(node: number): void {
    const { localStates } = this.model
    for (let local = this.configuration[node]; localStates.all[local].isSending; local = this.configuration[node]) {
      const step = localStates.onTimer(local, localStates.all[local].timerList.nextHeld)
      this.configuration[node] = step.next
      this.effects(step)
    }
  }

  /** Like {@link expand}, but only the start or the end of a partition. */
  expandPartitions(sink: SuccessorSink): boolean {
    this.save()
    return this.#partitions(sink)
  }

  /**
   * Local state and mailbox of a node after the next step of time: a tick, or the stabilisation of the network.
   * `undefined` if time has to wait for the node.
   *
   * A time step changes all nodes at once. It is enabled if no node blocks it; a tick must also change something.
   */
  timeOf(node: number): { readonly local: number; readonly mailbox: number } | undefined {
    const { configuration, network } = this
    if (this.isTimed()) return this.#passing!.tickOf(node, configuration, network)
    return { local: this.model.localStates.table.released(configuration[node]), mailbox: network[node] }
  }

  /**
   * Passes the next step of time to the sink, if the model has a clock. The vectors show only how it changes the
   * environment's state; {@link timeOf} says how it changes the nodes.
   */
  expandTime(sink: SuccessorSink): boolean {
    if (this.#passing === undefined) return true
    this.save()
    const timed = this.isTimed()
    const now = this.configuration[this.nodeCount]
    if (!timed) this.configuration[this.nodeCount] = this.model.environment.spend(now, slot.stabilise)
    this.progress = timed
    const more = sink.successor(timed ? ActionKind.tick : ActionKind.stabilise, 0, 0, undefined)
    this.configuration[this.nodeCount] = now
    return more
  }

  /**
   * Is a message's delivery deadline paused in the loaded state? It is while the receiver is down or the link is cut,
   * before the network stabilises, and always in an asynchronous model.
   */
  standsStill(envelope: number): boolean {
    return !this.isTimed() || this.#passing!.standsStill(envelope, this.configuration)
  }

  #partitions(sink: SuccessorSink): boolean {
    const { environment, partitions } = this.model
    const { configuration } = this
    const now = configuration[this.nodeCount]
    let more = true
    this.changedLocals = componentBit(this.nodeCount)
    this.changedMailboxes = 0
    if (environment.at(now, slot.partition) !== 0) {
      this.progress = true
      configuration[this.nodeCount] = environment.part(now, 0)
      more = sink.successor(ActionKind.heal, 0, 0, undefined)
    } else if (environment.at(now, slot.partitions) !== 0) {
      const spent = environment.spend(now, slot.partitions)
      for (let number = 1; more && number <= partitions.length; number++) {
        configuration[this.nodeCount] = environment.part(spent, number)
        more = sink.successor(ActionKind.partition, number, 0, undefined)
      }
    }
    configuration[this.nodeCount] = now
    return more
  }

  #breaks(sink: SuccessorSink): boolean {
    const { environment, connections } = this.model
    const { breakSlot } = environment
    const now = this.configuration[this.nodeCount]
    if (!connections || breakSlot === undefined || environment.at(now, breakSlot) === 0) return true
    for (const [a, b] of connections.pairs) {
      if (!connections.mayBreak(this.links, a, b)) continue
      this.configuration[this.nodeCount] = environment.spend(now, breakSlot)
      this.changedLocals = componentBit(this.nodeCount)
      this.changedMailboxes = 0
      connections.disconnect(this.links, a, b)
      const more = sink.successor(ActionKind.disconnect, a, b, undefined)
      this.configuration[this.nodeCount] = now
      copyVector(this.expandedNetwork, this.network)
      if (!more) return false
    }
    return true
  }

  #time(sink: SuccessorSink): boolean {
    if (this.#passing === undefined) return true
    if (!this.isTimed()) {
      this.#stabilise()
      const more = this.#passed(sink, ActionKind.stabilise, 0)
      this.#restore()
      return more && (!this.#clocks || this.#ticks(sink, this.#clocks, false))
    }
    if (this.#clocks) return this.#ticks(sink, this.#clocks, true)
    const { takesAnyTick } = sink
    const jump = (takesAnyTick ? (this.#mayJump ??= mayJump(this.model)) : this.model.jumps) && this.#jump()
    if (!jump) return this.#tick(sink)
    return (!takesAnyTick || this.#tick(sink)) && this.#tick(sink, jump)
  }

  /** Expands the tick of a model without clocks, if time may pass and that changes something. */
  #tick(sink: SuccessorSink, way?: Way): boolean {
    const changes = this.#passing!.tick(this.configuration, this.network, way)
    if (changes) this.progress = true
    const more = !changes || this.#passed(sink, ActionKind.tick, way?.number ?? 0)
    this.#restore()
    return more
  }

  /** The jump over idle time from the loaded state, if there is one; see timers/idleTime.ts. */
  #jump(): Way | undefined {
    const { model, configuration, network, progress } = this
    const ticks = ticksToNextTimer(model, configuration)
    if (ticks < worthJumping.stretch) return undefined
    // The sink of the caller may have left actions out.
    this.save()
    const isAlone = this.ofNodes(stop, 0, this.nodeCount) && this.#partitions(stop) && this.#breaks(stop)
    this.progress = progress
    const isIdle = isAlone && this.#passing!.tick(configuration, network) && areEqual(network, this.expandedNetwork)
    this.#restore()
    return isIdle ? model.clock!.ways.jump(ticks) : undefined
  }

  /**
   * Expands the ticks of a model whose machines read clocks: one for each way in which the clocks may advance. Clocks
   * need not drift, so if the exact tick (the first) changes only absolute time, no tick counts as progress.
   */
  #ticks(sink: SuccessorSink, clocks: TickingClocks, timed: boolean): boolean {
    const { configuration, network } = this
    const ways = clocks.waysFrom(this, timed)
    let more = true
    let isIdle = false
    for (const way of ways) {
      const changed = timed ? this.#passing!.tick(configuration, network, way) : false
      if (changed !== undefined) {
        clocks.move(way, configuration)
        const isOther = changed || this.#differsBesidesDate()
        if (way.number === 0) isIdle = !isOther
        if (isOther && !isIdle) this.progress = true
        if (isOther || ways.length > 1 || this.model.datesMatter) more = this.#passed(sink, ActionKind.tick, way.number)
      }
      this.#restore()
      if (changed === undefined || !more) break
    }
    return more
  }

  /** Does the loaded state differ from the expanded one in more than absolute time? */
  #differsBesidesDate(): boolean {
    const { times } = this.model
    const before = times!.normal(
      { configuration: this.expandedConfiguration, network: this.expandedNetwork },
      this.#normals[0],
    )
    const after = times!.normal(this, this.#normals[1])
    return !areEqual(before.configuration, after.configuration) || !areEqual(before.network, after.network)
  }

  #passed(sink: SuccessorSink, kind: number, way: number): boolean {
    this.changedLocals = differences(this.configuration, this.expandedConfiguration)
    this.changedMailboxes = differences(this.network, this.expandedNetwork)
    return sink.successor(kind, way, 0, undefined)
  }

  #restore(): void {
    copyVector(this.expandedConfiguration, this.configuration)
    copyVector(this.expandedNetwork, this.network)
  }

  #stabilise(): void {
    const { configuration } = this
    const { localStates, environment } = this.model
    for (let node = 0; node < this.nodeCount; node++)
      configuration[node] = localStates.table.released(configuration[node])
    configuration[this.nodeCount] = environment.spend(configuration[this.nodeCount], slot.stabilise)
  }
}
