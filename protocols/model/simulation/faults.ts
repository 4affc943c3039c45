/** Faults of simulated runs: the faults of a timeline, and random faults. */
import type { AnyEventObject, EventObject } from 'xstate'
import type { NodeId } from '../actions/messages.js'
import type { PartitionShape } from '../environment.js'
import type { Distribution } from './distribution.js'
import type { Milliseconds } from './duration.js'

/** A link in one direction. */
export type Link = readonly [from: NodeId, to: NodeId]

/**
 * A fault, or another event from outside, in a recorded run. It is plain JSON: a recorded timeline can be stored,
 * edited and replayed.
 */
export type Fault =
  /**
   * `survives`: index of the storage state that the crash leaves, with explicitly synced storage. Default: the newest.
   * `afterSends`: the node sends this many more messages, and crashes just before the next, or between two syncs.
   * It needs `faults.crash.midStep: true`. By default, only 0 is allowed, for a crash between two syncs.
   * `losesSent`: whether a random part of the messages that the node has in flight is lost, as far as `faults.crash`
   * allows. Default: true, except with `afterSends` and among `interventions`, which say themselves what gets through.
   */
  | {
      readonly fault: 'crash'
      readonly node: NodeId
      readonly survives?: number
      readonly afterSends?: number
      readonly losesSent?: boolean
    }
  | { readonly fault: 'restart'; readonly node: NodeId }
  /** A node leaves, or joins. This is neither a crash nor a restart. Before its first `join`, a node is absent. */
  | { readonly fault: 'leave'; readonly node: NodeId }
  | { readonly fault: 'join'; readonly node: NodeId }
  /** Cuts links. The fault `mend` with the same `id` ends the cut. */
  | { readonly fault: 'cut'; readonly id: string; readonly links: readonly Link[] }
  | { readonly fault: 'mend'; readonly id: string }
  /** Heals all partitions and cut links, and ends all toxics. */
  | { readonly fault: 'heal' }
  | { readonly fault: 'poison'; readonly id: string; readonly links: readonly Link[]; readonly toxic: Toxic }
  | { readonly fault: 'cure'; readonly id: string }
  /**
   * Slows a node down: handling messages, and the messages that it sends, take `factor` times as long. With
   * `timers: true`, its timers do, too. A factor of 1 ends this.
   */
  | { readonly fault: 'slow'; readonly node: NodeId; readonly factor: number; readonly timers?: boolean }
  /** The clock of the node jumps ahead by `by`, or back if `by` is negative. Its timers follow the clock. */
  | { readonly fault: 'clockJump'; readonly node: NodeId; readonly by: Milliseconds }
  | { readonly fault: 'input'; readonly node: NodeId; readonly event: EventObject | AnyEventObject }
  /** A pending timer with this name runs out now. */
  | { readonly fault: 'fire'; readonly node: NodeId; readonly timer: string }
  /**
   * One message in flight is lost, or arrives `by` milliseconds later. `index` counts the messages of this type on this
   * link, from 0 for the oldest, which is the default. A message in the queue of its receiver is not affected.
   */
  | {
      readonly fault: 'lose'
      readonly from: NodeId
      readonly to: NodeId
      readonly type: string
      readonly index?: number
    }
  | {
      readonly fault: 'delay'
      readonly from: NodeId
      readonly to: NodeId
      readonly type: string
      readonly index?: number
      readonly by: Milliseconds
    }
  /** A Byzantine node sends a message. */
  | {
      readonly fault: 'lie'
      readonly node: NodeId
      readonly to: NodeId
      readonly message: EventObject | AnyEventObject
    }

/** A fault and its time, in milliseconds from the start of the run. */
export type TimedFault = Fault & { readonly at: Milliseconds }

/**
 * Random faults. `every` is the time between two faults of one kind; `exponential(seconds(30))` makes them independent
 * of each other. `lasts` is the duration of a fault.
 */
export interface Chaos<Role extends string = string> {
  /**
   * Random crashes. `down`: how long a node stays down; by default it does not restart. `atMost`: how many nodes may be
   * down at the same time; by default a minority of the nodes that may crash, but at least one.
   */
  readonly crash?: {
    readonly every: Distribution
    readonly down?: Distribution
    readonly nodes?: readonly (Role | `${Role}${number}`)[]
    readonly atMost?: number
  }
  /** Links are cut between groups of `nodes`, by default of all. The shapes are those of a protocol's `partition`. */
  readonly partition?: {
    readonly every: Distribution
    readonly lasts: Distribution
    readonly nodes?: readonly (Role | `${Role}${number}`)[]
    readonly shape?: PartitionShape | readonly PartitionShape[]
  }
  /** A link is cut in one direction. */
  readonly oneWay?: { readonly every: Distribution; readonly lasts: Distribution }
  /** Messages from and to one node take longer, by `by` milliseconds. */
  readonly delay?: { readonly every: Distribution; readonly lasts: Distribution; readonly by: Distribution }
  /** A node handles and sends messages `factor` times slower. Its timers keep their speed. */
  readonly slow?: { readonly every: Distribution; readonly lasts: Distribution; readonly factor: number }
  /** The clock of a node jumps ahead by `by` milliseconds, or back if `by` is negative. */
  readonly clockJump?: { readonly every: Distribution; readonly by: Distribution }
  /** A Byzantine node sends one of the messages that the protocol allows it. */
  readonly lie?: { readonly every: Distribution }
  /** Probability that a message is lost, on every link and in addition to `network`. Default: 0. */
  readonly loss?: number
  /** Probability that a message arrives twice, on every link and in addition to `network`. Default: 0. */
  readonly duplication?: number
  /** Probability that later messages overtake a message, on every link and in addition to `network`. Default: 0. */
  readonly reordering?: number
  /** Probability that a crash may lose writes that were not synced. How many of them it loses is random. Default: 1. */
  readonly syncLoss?: number
  /** Start of the random faults, in milliseconds from the start of the run. Default: 0. */
  readonly from?: Milliseconds
  /** End of the random faults, in milliseconds from the start of the run. Default: the end of the run. */
  readonly until?: Milliseconds
}

/** A fault injected on links, as in Toxiproxy. `toxicity` is the probability that it affects a message. Default: 1. */
export type Toxic = { readonly toxicity?: number } & (
  | { readonly type: 'latency'; readonly latency: Distribution; readonly jitter?: Distribution }
  /** `rate` in bytes per second. */
  | { readonly type: 'bandwidth'; readonly rate: number }
  /** A cut of the link takes effect `delay` milliseconds later. */
  | { readonly type: 'slowClose'; readonly delay: Milliseconds }
  /**
   * No message arrives. After `timeout` milliseconds the waiting messages and all later ones are lost; with 0 they wait
   * until the toxic ends.
   */
  | { readonly type: 'timeout'; readonly timeout: Milliseconds }
  /** From `timeout` milliseconds after the start of the toxic, all messages on the link are lost. Default: 0. */
  | { readonly type: 'reset'; readonly timeout?: Milliseconds }
  /**
   * Messages travel in slices of `size` bytes, plus or minus `variation`, with a pause of `delay` milliseconds between
   * two slices.
   */
  | { readonly type: 'slicer'; readonly size: number; readonly variation?: number; readonly delay: Milliseconds }
  /** After `bytes` bytes, all further messages are lost. */
  | { readonly type: 'limit'; readonly bytes: number }
  | { readonly type: 'loss'; readonly probability: number }
  | { readonly type: 'duplication'; readonly probability: number }
  | { readonly type: 'reordering'; readonly probability: number }
)
