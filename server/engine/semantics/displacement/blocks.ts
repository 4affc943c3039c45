/** A cluster of nearby times (or terms), followed by a long gap. */
export interface Block {
  readonly latest: number
  /** Distance from the last time of the block to the next time. */
  readonly gap: number
}

/**
 * Blocks of times in the past, the newest first.
 *
 * @param horizon least length of a long gap
 */
export function blocksOf(times: readonly number[], now: number, horizon: number): readonly Block[] {
  if (horizon === Number.POSITIVE_INFINITY) return noBlocks
  let blocks: Block[] | undefined
  // A state has few times, so finding each next one is faster than sorting.
  for (let next = now; ;) {
    let time = Number.NEGATIVE_INFINITY
    for (let at = 0; at < times.length; at++) if (times[at] < next && times[at] > time) time = times[at]
    if (time === Number.NEGATIVE_INFINITY) return blocks ?? noBlocks
    if (next - time >= horizon) (blocks ??= []).push({ latest: time, gap: next - time })
    next = time
  }
}

export const noBlocks: readonly Block[] = []
