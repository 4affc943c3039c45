/** Sentences about what may happen between two ticks. */
import { number } from '../wire/text/amounts.js'

export const looseTiesText = 'The order of timers that are due in the same tick makes no difference.'

export const foundWithTickText = (tick: number): string =>
  `The run was found with \`tick: ${tick}\`, because steps between two longer ticks matter.`

export const roundedAwayText = (tick: number): string =>
  `This is with \`tick: ${tick}\`, because longer ticks round drifting timers too much.`

/**
 * Sentences that say how a verdict about machines that read clocks depends on the tick.
 *
 * @param tick the finest tick that was searched
 * @param states number of its states; `undefined` if it is the tick of the report
 */
export function finerTickText(tick: number, states: number | undefined): string {
  const searched = states === undefined ? [] : [`Ticks of ${tick} ms give the same verdict (${number(states)} states).`]
  const assumed = `This assumes that finer ticks than ${tick} ms add nothing: the constants of time were probed, and a long chain of strict comparisons could need a finer tick.`
  return [...searched, ...(tick > 1 ? [assumed] : [])].join(' ')
}

interface Doubt {
  readonly isGoal: boolean
  /** The finest tick with which all states were visited. */
  readonly tick: number
  /** The tick to try; `undefined` if there is no finer one. */
  readonly next: number | undefined
  /** Are ties between timers the reason? Otherwise clocks are. */
  readonly isOfTies: boolean
  /** Error of the search with the next tick. */
  readonly fault: string | undefined
}

/** Why a verdict is unknown although all states were visited. */
export function betweenTicksText({ isGoal, tick, next, isOfTies, fault }: Doubt): string {
  const found = `${isGoal ? 'No such state' : 'No violation'} was found in ticks of ${tick} ms, but there may be one between two ticks`
  const why = isOfTies
    ? 'timers of a node are due in the same tick, and their order may matter'
    : 'machines or properties tell apart times that are closer than that'
  const advice = !next
    ? 'To try a finer tick, multiply all times by 10 and set `tick: 1`.'
    : fault
      ? `With \`tick: ${next}\` in the timing, the check fails: ${fault}`
      : `Try \`tick: ${next}\` in the timing: that search met a limit.`
  return `${found}: ${why}. ${advice}`
}
