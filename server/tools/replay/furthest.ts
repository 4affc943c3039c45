/** Finds how far a log can be followed if no run explains all of it. */

import { inTask, pure } from '../../engine/confinement/index.js'
import { Followed, type Middle } from '../../engine/following/index.js'
import type { LoggedStep } from './logSteps.js'
import { inSlices } from './slices.js'
import type { SomeOrder } from './someOrder.js'

/** The longest part of a log that can be followed. */
export interface Furthest {
  readonly runs: Followed
  /** All entries, in the order in which they are followed. */
  readonly entries: readonly LoggedStep[]
  /** The first entry that cannot happen. */
  readonly stuck: LoggedStep
  /** True if `entries` is not in the order of the log. */
  readonly reordered: boolean
}

/**
 * Follows the log in the order that goes furthest. In the written order, an entry can be stuck although it is correct,
 * only because another host's entry is written too late.
 *
 * @param middle where the log goes on. Default: it begins in an initial state.
 */
export async function furthestOf(
  runs: Followed,
  entries: readonly LoggedStep[],
  other: SomeOrder | undefined,
  signal: AbortSignal | undefined,
  middle?: Middle,
): Promise<Furthest> {
  const written = { runs, entries, stuck: entries[runs.count], reordered: false }
  if (!other || other.outcome === 'found' || runs.full) return written
  const { order, next } = other.stuck
  if (order.length <= runs.count || next.length === 0) return written
  const done = new Set(order)
  const rest = entries.flatMap((_, index) => (done.has(index) ? [] : [index]))
  const reordered = [...order, ...rest].map((index) => entries[index])
  const again = await inTask(() => pure(() => new Followed(runs.model, reordered, runs.how, middle)))
  await inSlices(again.follow(order.length), signal)
  if (again.count < order.length) return written
  // Prefer to blame an entry whose action is enabled but whose reported state differs. The other entries may just be
  // waiting for an action that never happens.
  const stuck = (await inTask(() => next.find((index) => again.almost(entries[index].step).length > 0))) ?? next[0]
  return { runs: again, entries: reordered, stuck: entries[stuck], reordered: true }
}
