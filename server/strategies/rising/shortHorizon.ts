/** Finds out how code depends on the age of a time beyond the `horizon`, so that a report can say what to change. */
import { numbersIn } from '../../engine/code/digest.js'
import type { ShortHorizon } from '../../engine/confinement/index.js'
import { type Displacement, type Model, MovableNumbers } from '../../engine/semantics/index.js'

/** One call of the user's code (a step or a predicate), which can be rerun with shifted times. */
export interface ProbedCode {
  /** The times that the code can read, a node's own clock first. */
  readonly own: readonly number[]
  /** Whether the code behaves differently when times are shifted by `by`. */
  differs(by: Displacement): boolean
  /** Runs the code with times shifted by `by`, using `numbers` to find and replace them. */
  run?(numbers: MovableNumbers, by: Displacement): unknown
}

/** Maximum stack traces kept for uses of an old time. A step seldom has more, and a report shows only a few. */
const maxStackTraces = 8

/**
 * @param by a displacement after which the code behaves differently
 * @returns `undefined` if the behaviour depends on the absolute date, not on the age of a time
 */
export function dependenceOnAge(
  model: Model,
  trial: ProbedCode,
  by: Displacement,
): Pick<ShortHorizon, 'age' | 'isCompared' | 'stacks'> | undefined {
  const old = trial.own.filter((time) => by(time) !== 0).sort((a, b) => b - a)
  const [latest] = old
  if (by(Number.POSITIVE_INFINITY) !== 0 || old.length === 0 || trial.differs(() => by(latest))) return undefined
  const olderBy = (distance: number) => (time: number) => (time <= latest ? -distance : 0)
  const newer = [...trial.own.filter((time) => time > latest), 0]
  const ages = newer.flatMap((later) => old.map((time) => later - time))
  const stacks = stacksOfUses(model, trial, olderBy(1))
  // A comparison flips in only one direction, so a change in both means that the age itself is used.
  if (trial.differs(olderBy(1)) && trial.differs(olderBy(-1))) return { age: ages[0], isCompared: false, stacks }
  const ends = bisectBehaviourChange(-by(latest), (distance) => trial.differs(olderBy(distance)))
  const candidates = ages.flatMap((age) => ends.map((end) => age + end))
  return { age: likeliestAge(model, candidates), isCompared: true, stacks }
}

/** Bisects for two adjacent distances between 0 and `far`, lower first, of which only one changes the behaviour. */
function bisectBehaviourChange(far: number, differs: (distance: number) => boolean): number[] {
  let [same, other] = [0, far]
  while (Math.abs(other - same) > 1) {
    const middle = Math.round((same + other) / 2)
    if (differs(middle)) other = middle
    else same = middle
  }
  return same < other ? [same, other] : [other, same]
}

/** Clocks show whole ms, so `> 50` equals `>= 51`. Prefers a number in the code, then a whole number of ticks. */
function likeliestAge(
  { protocol: { nodes, properties, within, inputs }, clock }: Model,
  ages: readonly number[],
): number {
  const inCode = numbersIn([nodes, properties, within, inputs])
  return ages.find((age) => inCode.includes(age)) ?? ages.find((age) => age % clock!.tick === 0) ?? ages[0]
}

function stacksOfUses({ times }: Model, trial: ProbedCode, by: Displacement): string[] {
  const { isOne, zero } = times!.parts.numbers
  const watched = new WatchedTimes(isOne, zero)
  try {
    trial.run?.(watched, by)
  } catch {
    // The code may throw on objects in place of numbers. Its uses up to that point are recorded.
  }
  return [...watched.stacks].slice(0, maxStackTraces)
}

/** Replaces shifted times with objects that record a stack trace wherever they are converted to numbers. */
class WatchedTimes extends MovableNumbers {
  readonly stacks = new Set<string>()

  protected override shifted(time: number, distance: number): unknown {
    if (distance === 0) return time
    const toNumber = (): number => {
      const trail: { stack?: string } = {}
      Error.captureStackTrace(trail, toNumber)
      this.stacks.add(trail.stack ?? '')
      return time
    }
    return Object.create({ valueOf: toNumber })
  }
}
