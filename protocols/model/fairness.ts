/** Fairness: the assumptions under which liveness properties are checked. */

/**
 * `weak`: an action that stays enabled eventually happens. `strong`: an action that is enabled infinitely often happens
 * infinitely often, even if it is disabled in between. `none`: the action need not happen.
 */
export type FairnessLevel = 'weak' | 'strong' | 'none'

/** One level for all names, or a level for each name. A name that is left out has the default level. */
type Levels<Name extends string> = FairnessLevel | { readonly [K in Name]?: FairnessLevel }

/**
 * Fairness assumptions for the liveness properties `eventually`, `leadsTo`, `infinitelyOften`, `stabilizes` and the
 * `pending` states of monitors. Such a property holds if it holds on every fair path. A fair path is infinite, or it
 * stays in one state forever because no fair action is enabled there.
 *
 * - Fairness applies to each message and each timer individually: serving a stream of new ones does not excuse starving
 *   one that waits. Inputs are fair by node and type of event, unless one declares a `fairness` of its own. Restarts are
 *   fair by node. A delivery counts even if it changes nothing.
 * - A cancelled timer need not fire, and a timer that is set again is a new timer. So a timeout that is reset forever
 *   need not fire, and for timers `strong` is the same as `weak`.
 * - Weak fairness requires nothing of a lost message, even if an equal one is in flight. Under strong fairness, if
 *   equal messages on one link are deliverable infinitely often, they are delivered infinitely often.
 * - Faults are never fair: crashes, partitions, losses, duplicates and the messages of Byzantine nodes may happen but
 *   need not, and may continue forever if their budget is unbounded. Fairness requires only one delivery of each message
 *   sent, however often it may arrive.
 * - The middle of a step (`midStep`) interrupts nothing: what is possible after the step counts as possible during it.
 * - Restarts, heals and inputs need not happen either, unless the protocol gives them a level here.
 * - In timed models, time always advances when it can, and the network eventually stabilises. The protocol cannot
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
  /**
   * How many messages the full queues of `capacity` reject in a fair run. `finite`: any number, but from some moment on
   * none. Default: `unbounded`, so a client that keeps retrying may be rejected every time.
   */
  readonly rejections?: 'finite' | 'unbounded'
  /**
   * `fair`: a property holds if it holds with probability 1, whatever the scheduler does. Chance decides `toss`, random
   * numbers and, in a timed model, random delays. It does not decide `choose` or faults. Default: `none`, so chance may
   * be unlucky forever.
   */
  readonly chance?: 'fair' | 'none'
}

/** In levels by name: the key of the level of all other names. */
export const otherNames = '*'

/** Fairness with changes. Names that these leave out keep their level. */
export function overridden(general: Fairness, changes: Fairness): Fairness {
  const given = Object.entries(changes).filter(([, levels]) => levels !== undefined)
  const merged = given.map(([kind, levels]) => {
    const before = general[kind as keyof Fairness]
    const others = typeof before === 'string' ? { [otherNames]: before } : before
    return [kind, typeof levels === 'object' ? { ...others, ...levels } : levels]
  })
  return { ...general, ...Object.fromEntries(merged) }
}
