/**
 * Closes gaps in the numbers of states. Threads reserve numbers and do not use all of them. The states with the last
 * numbers get the unused numbers, each state at most once. The other threads wait meanwhile, so it has to be quick.
 *
 * @param lists unused numbers below `size`, in any order
 * @param size number of reserved numbers, including the gaps
 * @param moveLast gives the state with the last number the number `to`, and removes the last number. If `to` is the
 * last number itself, it is unused, and only removed.
 * @returns a function that gives the new number of a state, for its old number
 */
export function closeGaps(
  lists: readonly Int32Array[],
  size: number,
  moveLast: (to: number) => void,
): (state: number) => number {
  const gaps = new Int32Array(lists.reduce((sum, { length }) => sum + length, 0))
  let end = 0
  for (const list of lists) {
    gaps.set(list, end)
    end += list.length
  }
  gaps.sort()
  const sizeAfter = size - gaps.length
  const moved = new Int32Array(gaps.length)
  // The first gaps are filled first, because a state that moves to a gap near the end would have to move again.
  for (let first = 0, last = size - 1; first < end; last--) {
    const to = gaps[end - 1] === last ? gaps[--end] : gaps[first++]
    moved[last - sizeAfter] = to
    moveLast(to)
  }
  return (state) => (state < sizeAfter ? state : moved[state - sizeAfter])
}
