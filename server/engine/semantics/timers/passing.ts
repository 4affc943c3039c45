/**
 * Passing of time: what a tick changes in a state, and when it has to wait. The rules are at `Timing` in the library.
 */

import { getOrMake } from '../../../common/util/collections.js'
import { PairMemo } from '../../interning/pairMemo.js'
import type { VectorPair } from '../displacement/movedParts.js'
import { slot } from '../environment/environmentStates.js'
import type { Moves } from '../environment/moves.js'
import { emptyMailbox } from '../environment/network.js'
import type { Model } from '../model.js'
import type { Stops, Way, Ways } from './ways.js'

export class Passing {
  /** Cache of mailboxes after a tick, by tick length, mailbox, active partition and the receiver's status. */
  readonly #mailboxes = new Map<number, PairMemo>()

  constructor(
    readonly model: Model,
    readonly moves: Moves,
  ) {}

  /**
   * Applies a tick to the vectors of a state.
   *
   * @returns does the tick change anything? `undefined` if time has to wait; then the vectors may be partly changed
   */
  tick(configuration: Int32Array, network: Int32Array, way?: Way): boolean | undefined {
    let changed = false
    for (let node = 0; node < this.model.nodes.length; node++) {
      const after = this.tickOf(node, configuration, network, way)
      if (!after) return undefined
      changed ||= after.local !== configuration[node] || after.mailbox !== network[node]
      configuration[node] = after.local
      network[node] = after.mailbox
    }
    return changed
  }

  /** Local state and mailbox of a node after a tick; `undefined` if time has to wait for the node. */
  tickOf(
    node: number,
    configuration: Int32Array,
    network: Int32Array,
    way: Way = this.model.clock!.ways.all[0],
  ): { readonly local: number; readonly mailbox: number } | undefined {
    const { localStates, environment, nodes, protocol } = this.model
    const inForce = environment.at(configuration[nodes.length], slot.partition)
    const local = configuration[node]
    const mailbox = network[node]
    const after = localStates.table.tick(local, way.clocks[node])
    if (after < 0) return undefined
    if (mailbox === emptyMailbox) return { local: after, mailbox }
    if (this.#waits(local, mailbox, inForce, protocol.network.unhandled === 'keep')) return undefined
    return { local: after, mailbox: this.#ticked(mailbox, inForce, local, way.length) }
  }

  /** Ticks until the next message is due, but at most one. */
  longestTick(configuration: Int32Array, network: Int32Array): number {
    const { mailboxes, envelopes } = this.model
    let longest = 1
    for (const mailbox of network) {
      for (let position = 0; position < mailboxes.count(mailbox); position++) {
        const envelope = mailboxes.at(mailbox, position)
        const { left } = envelopes.all[envelope]
        if (left && left < longest && !this.standsStill(envelope, configuration)) longest = left
      }
    }
    return longest
  }

  /**
   * Is a message's delivery deadline paused? It is while the link is cut, and while the receiver is down, except for
   * `boot` and `retire` orders. A duplicate does not expire while its receiver defers it.
   */
  standsStill(envelope: number, configuration: Int32Array): boolean {
    const { environment, nodes, envelopes } = this.model
    const inForce = environment.at(configuration[nodes.length], slot.partition)
    return this.#standsStill(envelope, inForce, configuration[envelopes.all[envelope].to])
  }

  #standsStill(envelope: number, inForce: number, local: number): boolean {
    const { envelopes, localStates } = this.model
    const { from, to, order, content, left, arrived } = envelopes.all[envelope]
    if (!(localStates.all[local].isReachable || order) || this.#blocks(inForce, from, to)) return true
    return this.#keepsDuplicates && arrived && left === 0 && localStates.onMessage(local, content).silent
  }

  get #keepsDuplicates(): boolean {
    return this.model.mailboxes.marksArrivals && this.model.protocol.network.unhandled === 'keep'
  }

  /** Is there a message that is due and can be delivered? */
  #waits(local: number, mailbox: number, inForce: number, keep: boolean): boolean {
    const { node, isReachable } = this.model.localStates.all[local]
    // Listing the moves would intern the mailbox once without each message, and messages pile up at a node that is down.
    if (!isReachable && !this.#hasOrder(mailbox)) return false
    return this.moves
      .of(local, mailbox)
      .some(({ due, step, from }) => due && step && !(keep && step.silent) && !this.#blocks(inForce, from, node))
  }

  #hasOrder(mailbox: number): boolean {
    const { mailboxes, envelopes } = this.model
    for (let position = 0; position < mailboxes.count(mailbox); position++)
      if (envelopes.all[mailboxes.at(mailbox, position)].order) return true
    return false
  }

  #ticked(mailbox: number, inForce: number, local: number, length: number): number {
    const { localStates, partitions } = this.model
    const receiver = this.#keepsDuplicates ? local : Number(localStates.all[local].isReachable)
    const conditions = receiver * (partitions.length + 1) + inForce
    const known = getOrMake(this.#mailboxes, length, () => new PairMemo())
    let after = known.get(mailbox, conditions)
    if (after < 0) {
      const { envelopes, mailboxes, clock } = this.model
      const less = (left: number) => clock!.ways.less(left, length)
      after = mailboxes.map(mailbox, (envelope) =>
        this.#standsStill(envelope, inForce, local) ? envelope : envelopes.ticked(envelope, less),
      )
      known.add(mailbox, conditions, after)
    }
    return after
  }

  #blocks(inForce: number, from: number, to: number): boolean {
    return inForce > 0 && this.model.partitions[inForce - 1].blocks(from, to)
  }
}

// Movement of the nodes' clocks with a tick. The rules are at `Timing` in the library.

export class TickingClocks {
  readonly #ways: Ways
  /** Largest difference between two clocks, in microseconds. */
  readonly #skew: number

  /** @param skew in milliseconds */
  constructor(
    readonly model: Model,
    readonly passing: Passing,
    skew: number,
  ) {
    this.#ways = model.clock!.ways
    this.#skew = 1000 * skew
  }

  /**
   * The ways in which the clocks may advance in one tick without exceeding the skew.
   *
   * @param timed do timers and messages count down?
   */
  waysFrom(state: VectorPair, timed: boolean): readonly Way[] {
    const ways = this.#ways
    const { clock, nodes, times } = this.model
    const { configuration, network } = state
    if (!clock!.drifts) return ways.all
    const now = times!.now(state)
    const stops = nodes.map((_, node) => this.#stopsOf(configuration[node], timed, now))
    if (stops.some(({ due }) => due === 0)) return []
    const longest = timed ? ways.timeOf(this.passing.longestTick(configuration, network)) : ways.tick
    const most = Math.max(this.#skew, this.#spread(configuration))
    return ways.from(longest, stops).filter((way) => this.#spread(configuration, way) <= most)
  }

  /** Advances the clocks of a state. */
  move({ clocks }: Way, configuration: Int32Array): void {
    const { table } = this.model.localStates
    for (let node = 0; node < clocks.length; node++) {
      const local = configuration[node]
      configuration[node] = table.at(local, table.all[local].timerList.clock + clocks[node])
    }
  }

  /** @param now time on the slowest clock, in milliseconds */
  #stopsOf(local: number, timed: boolean, now: number): Stops {
    const ways = this.#ways
    const { localStates, times, nodes } = this.model
    const { timerList, node } = localStates.all[local]
    const lefts = timed ? timerList.timers.map(({ left }) => left!) : []
    const due = Math.min(...lefts.map(({ latest }) => ways.timeOf(latest)))
    const timers = lefts.flatMap(({ earliest, latest }) => [earliest, latest].map((left) => ways.timeOf(left)))
    const [, ...remembered] = nodes[node].byzantine ? [] : times!.parts.ofLocal(local)
    const marks = remembered
      .filter((time) => now - time < times!.horizon)
      .map((time) => (((Math.round(1000 * time) - timerList.clock) % ways.tick) + ways.tick) % ways.tick)
    return { due, timers: ahead(timers), marks: ahead(marks) }
  }

  /** Largest difference between two clocks in microseconds, ignoring `adjustClock`; after the given tick, if any. */
  #spread(configuration: Int32Array, way?: Way): number {
    const { all, nodes } = this.model.localStates
    let [least, most] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
    for (let node = 0; node < nodes.length; node++) {
      if (nodes[node].byzantine) continue
      const { clock, turned } = all[configuration[node]].timerList
      const time = clock - turned + (way?.clocks[node] ?? 0)
      least = Math.min(least, time)
      most = Math.max(most, time)
    }
    return most - least
  }
}

/** The positive distances, without duplicates, in ascending order. */
const ahead = (distances: readonly number[]): number[] =>
  [...new Set(distances)].filter((distance) => distance > 0).sort((a, b) => a - b)
