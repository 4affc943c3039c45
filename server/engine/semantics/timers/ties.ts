/**
 * Ties between timers. Timers of a node that are due in the same tick fire in the order in which they were set. In real
 * time, a shorter timer that was set later may be due a little earlier, and overtake the other. If machines read no
 * clock, this is the model's only strict bound, and so the only behaviour that whole ticks can hide.
 *
 * A model with **loose ties** lets every such timer overtake. It has all runs of real time, and some more: a property
 * that holds there holds with any tick, but a violation there may be impossible.
 */
import type { Protocol, Timing } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { Left } from './clock.js'

/** The fields of a pending timer that ties depend on. */
interface Timer {
  readonly event: { readonly type: string }
  readonly left?: Left
  readonly held?: number
}

/** Marks a protocol so that a shorter timer may overtake another one that is due in the same tick ("loose ties"). */
export const withLooseTies = (protocol: Protocol): Protocol => ({
  ...protocol,
  timing: { ...protocol.timing, hasLooseTies: true } as Timing & { hasLooseTies: true },
})

export const hasLooseTies = (timing: Timing): boolean => 'hasLooseTies' in timing

/** Extra state of an exact timer when ties are loose. Its `turn` counts the timers that it cannot overtake. */
export interface LooseLeft extends Left {
  /** Number of timers of the node that are due in the same tick and were set earlier. */
  readonly order: number
  /** Its delay, in ticks. */
  readonly span: number
  /**
   * Timers of a node have the same phase if they are certain to be whole ticks apart: they were set in one step, or one
   * of them when the other fired.
   */
  readonly phase: number
}

/** The {@link LooseLeft.phase} of the timers that are a whole number of ticks away from the current step. */
const presentPhase = -1

/** A timer's {@link LooseLeft.phase}; `undefined` unless tied timers may overtake and its delay is exact. */
export const phaseOf = ({ left }: Timer): number | undefined => (left as LooseLeft | undefined)?.phase

/** Marks a timer as belonging to the current step's phase, because a timer of its phase is firing. */
export const inPresentPhase = <T extends Timer>(timer: T): T => ({
  ...timer,
  left: { ...timer.left, phase: presentPhase } as LooseLeft,
})

/** With loose ties, the time that a timer has left when it is set. */
export const loosened = (left: Left): Left | LooseLeft =>
  left.turn === undefined ? left : { ...left, order: left.turn, span: left.latest, phase: presentPhase }

/**
 * Renumbers the orders, turns and phases of timers canonically, so that equivalent states are equal.
 *
 * @param lefts remaining times of a node's timers. New ones are in the order in which they were set.
 */
export function withLooseTurns(lefts: readonly Left[]): Left[] {
  const inOrder = (lefts as readonly LooseLeft[])
    .map((left, place) => ({ left, place }))
    .filter(({ left }) => left.turn !== undefined)
    .sort(({ left: a }, { left: b }) => a.latest - b.latest || a.order - b.order)
  const phases = [...new Set(inOrder.map(({ left }) => left.phase))]
  const numbered = lefts.slice()
  let tied: LooseLeft[] = []
  for (const { left, place } of inOrder) {
    if (tied[0]?.latest !== left.latest) tied = []
    const turn = tied.filter(({ span, phase }) => span === left.span || phase === left.phase).length
    numbered[place] = { ...left, turn, order: tied.length, phase: phases.indexOf(left.phase) } as LooseLeft
    tied.push(left)
  }
  return numbered
}

/** Records whether a timer was ever set for the same tick as a longer one. If not, loose ties change nothing. */
export class Ties {
  /**
   * For each role and timer event type, in ticks: the longest delay, and the least time remaining when another timer
   * was set for the same tick. Tracked per type, because a pending timer does not know its own delay.
   */
  readonly #kinds = new Map<string, { longest: number; tiedAt: number }>()
  /** True once a timer was set that may fire in more than one tick. */
  hasInexact = false

  get found(): boolean {
    return [...this.#kinds.values()].some(({ longest, tiedAt }) => tiedAt < longest)
  }

  /** @param set a new timer, with the time that it has left @param pending timers after its step; new ones have no `left` */
  note(role: string, set: Timer, pending: readonly { readonly timer: Timer }[]): void {
    if (set.held !== undefined) return
    const { turn, latest } = set.left as Left
    this.hasInexact ||= turn === undefined
    if (turn === undefined) return
    const own = this.#kindOf(role, set)
    own.longest = Math.max(own.longest, latest)
    for (const { timer } of pending) {
      if (timer.left?.turn === undefined || timer.left.latest !== latest) continue
      const other = this.#kindOf(role, timer)
      other.tiedAt = Math.min(other.tiedAt, latest)
    }
  }

  #kindOf(role: string, { event }: Timer) {
    const key = `${role} ${event.type}`
    return getOrMake(this.#kinds, key, () => ({ longest: 0, tiedAt: Number.POSITIVE_INFINITY }))
  }
}
