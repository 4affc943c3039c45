/** Judges the fairness of one given loop, without a graph. */
import { type CodedAction, copyInto, isLike, type VectorPair } from '../../semantics/index.js'
import { LabelLevel } from './fairGraph.js'
import type { FairnessObligations } from './obligations.js'

/** A state of a loop, and the action that follows. A state that lasts forever has none. */
export interface LoopPosition {
  readonly state: VectorPair
  readonly action: CodedAction | undefined
}

/**
 * Whether the rounds of a loop discharge every obligation of their first round. Yields often.
 *
 * @param rounds one, if the loop returns to its first state. Otherwise an obligation may be left to a later round.
 */
export function* areRoundsFair(
  obligations: FairnessObligations,
  rounds: readonly (readonly LoopPosition[])[],
): Generator<undefined, boolean> {
  const discharged = new Set<number>()
  const enabled: (readonly number[])[] = []
  for (const { state, action } of rounds.flat()) {
    copyInto(obligations.successors, state)
    obligations.expand((kind, a, b, labels) => {
      if (action && isLike({ kind, a, b }, action)) for (const label of labels) discharged.add(label)
    })
    enabled.push(obligations.enabled)
    yield
  }
  const inLastRound = new Set(enabled.slice(-rounds[0].length).flat())
  const isOwed = (label: number): boolean =>
    obligations.labels.levelOf(label) === LabelLevel.strong
      ? inLastRound.has(label)
      : enabled.every((labels) => labels.includes(label))
  return [...new Set(enabled.slice(0, rounds[0].length).flat())].every(
    (label) => discharged.has(label) || !isOwed(label),
  )
}
