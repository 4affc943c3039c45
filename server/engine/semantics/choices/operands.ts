/**
 * Packs the outcome of a step's choices into the upper bits of the action's operand `b`. For the first outcome, and
 * without choices, `b` is just the index that `SuccessorSink` describes.
 */

/** Must equal `outcomeShift` in the core's tables/moveLists.ts. */
const shift = 17

/** Undoes the bitwise complement that marks the operand of a message rejected by a full queue. */
const bitsOf = (b: number): number => (b < 0 ? ~b : b)

/** The low bits of operand `b`: a message's position in its mailbox, or the index of a pending timer or an input. */
export const indexIn = (b: number): number => bitsOf(b) & ((1 << shift) - 1)

/** The high bits of operand `b`: the outcome's index in `Outcomes.steps`; 0 if the step makes no choices. */
export const outcomeIn = (b: number): number => bitsOf(b) >> shift

/** Packs an index and an outcome into operand `b`. @param index see {@link indexIn} */
export const withOutcome = (index: number, outcome: number): number => index | (outcome << shift)
