/**
 * The operand `b` of an action whose step makes choices: the number of the outcome is in its upper bits. For the first
 * outcome, and without choices, it is just the index that `SuccessorSink` describes.
 */

/** As `outcomeShift` in the core's tables/moveLists.ts. */
const shift = 17

/** A message that is turned away has the complement of its operand. */
const bitsOf = (b: number): number => (b < 0 ? ~b : b)

/** Position of the message, or index of the timer or the input. */
export const indexIn = (b: number): number => bitsOf(b) & ((1 << shift) - 1)

/** Index of the step among `Outcomes.steps`; 0 without choices. */
export const outcomeIn = (b: number): number => bitsOf(b) >> shift

/** Operand of an outcome. @param index see {@link indexIn} */
export const withOutcome = (index: number, outcome: number): number => index | (outcome << shift)
