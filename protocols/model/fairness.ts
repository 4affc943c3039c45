/** Fairness: the assumptions of liveness properties about what must happen in the long run. */

/**
 * `weak`: an action that stays possible happens at some time. `strong`: an action that is possible again and again
 * happens again and again, even if it is not possible in between. `none`: the action need not happen.
 */
export type FairnessLevel = 'weak' | 'strong' | 'none'

/** One level for all names, or a level for each name. A name that is left out has the default level. */
type Levels<Name extends string> = FairnessLevel | { readonly [K in Name]?: FairnessLevel }

/**
 * Assumptions about what must happen in the long run, for `eventually`, `leadsTo`, `infinitelyOften`, `stabilizes` and
 * the `pending` states of monitors. Such a property holds if it holds on every fair path. A fair path is infinite, or
 * it stays in one state for ever because no fair action is possible there.
 *
 * - Each message and each timer is fair by itself: one that is sent or set again and again does not stand for another
 *   that waits. Inputs are fair by node and type of event, restarts by node. A delivery counts even if it changes
 *   nothing.
 * - A timer that is cancelled owes nothing, and a timer that is set again is another timer. So a timeout that is reset
 *   for ever need not fire, and for timers `strong` is the same as `weak`.
 * - A message that is lost owes nothing under weak fairness, even if an equal one is in flight. Under strong fairness,
 *   of equal messages on one link that can be delivered again and again, one arrives again and again.
 * - Faults are never fair: crashes, partitions, losses, duplicates and the messages of byzantine nodes may happen, they
 *   need not, and they may go on for ever if their budget has no end. Each message that is sent is owed once, however
 *   often it may arrive.
 * - The middle of a step (`midStep`) interrupts nothing: what is possible after the step counts as possible during it.
 * - Restarts, heals and inputs need not happen either, unless the protocol gives them a level here.
 * - In timed models, time always goes on where it can, and the network stabilises at some moment. The protocol cannot
 *   change this. So a message or timer that is due happens even at the level `none`, because time waits for it.
 */
export interface Fairness<Type extends string = string> {
  /** Fairness of deliveries, by type of message. Default: `weak`. */
  readonly deliveries?: Levels<Type>
  /** Fairness of timers, by name of the timer. Default: `weak`. */
  readonly timers?: Levels<string>
  /** Fairness of inputs, by type of event. Default: `none`. */
  readonly inputs?: Levels<Type>
  /** Fairness of restarts after a crash. Default: `none`. */
  readonly restarts?: FairnessLevel
  /** Fairness of the healing of partitions. Default: `none`. */
  readonly heals?: FairnessLevel
}
