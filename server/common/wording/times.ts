/** Times on the clocks of nodes, in checks and simulations. */

/** Time that every clock without an offset shows at the start, in milliseconds. It looks like a real time. */
export const clockStart = 1_000_000_000_000

/** Numbers closer than this to {@link clockStart} are times. In milliseconds: 115 days. */
const maxOffsetMs = 1e10

/** True if the number looks like a clock reading. Other numbers are rarely this close to {@link clockStart}. */
export const isTime = (value: unknown): value is number =>
  typeof value === 'number' && Math.abs(value - clockStart) < maxOffsetMs

/** Text of a time: `t+60` is 60 ms after the start. */
export function timeText(time: number): string {
  const since = Number((time - clockStart).toFixed(3))
  return `t${since < 0 ? '-' : '+'}${Math.abs(since)}`
}
