/**
 * Delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", TSE 2002): removes
 * chunks of a list, larger ones first, as long as the rest still shows the violation. Yields the candidate lists.
 *
 * @param best returns the smallest list so far. The caller replaces it when a candidate shows the violation.
 * @param order `'forward'` and `'backward'` make one pass per chunk size. `'thorough'` goes backward, and repeats each
 *   successful pass until no single item can be removed. The order determines which counterexample a seed gives.
 */
export function* shorterLists<T>(
  best: () => readonly T[],
  order: 'forward' | 'backward' | 'thorough',
): Generator<readonly T[], void> {
  const isForward = order === 'forward'
  const half = () => Math.ceil(best().length / 2)
  for (let size = half(); size >= 1;) {
    const before = best()
    for (let from = isForward ? 0 : before.length - size; from + size > 0 && from < best().length;) {
      const items = best()
      yield [...items.slice(0, Math.max(0, from)), ...items.slice(from + size)]
      if (!isForward) from = Math.min(from, best().length) - size
      else if (best() === items) from += size
    }
    if (order === 'thorough' && best() !== before) size = Math.min(size, half())
    else size = isForward && size > 1 ? Math.ceil(size / 2) : Math.floor(size / 2)
  }
}
