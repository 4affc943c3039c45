/** Runs a step once for each sequence of its choices. Later choices may depend on earlier ones. */

import { withCauses } from '../../../../protocols/model/errorSubject.js'
import { ProtocolError } from '../../../../protocols/model/index.js'
import { number } from '../../../common/util/amounts.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { anyNumber } from './randomNumbers.js'
import { type Choice, otherChoices, type Picker, Tape } from './tape.js'

/** Maximum number of outcomes of one step. An outcome's index must fit into an action's operand; see operands.ts. */
const maxOutcomes = 10_000
/** Maximum number of initial states that are tried. A start is no action, so only this limits its outcomes. */
export const maxStarts = 1 << 20
/**
 * Limit on the choices in one outcome. It catches an endless loop of choices much sooner than the limit on outcomes.
 */
const maxChoices = 100

const tooManyOutcomes = (max: number): string =>
  `its choices have more than ${number(max)} outcomes in one step, and a check tries them all. ` +
  'Choose among fewer options, spread the choices over several steps, or use simulate.'
const tooManyChoices =
  `it makes more than ${maxChoices} choices in one step, and a check tries all their outcomes. ` +
  'If a choice decides when a loop ends, limit its iterations, or use simulate.'

const overflows = new WeakSet<Error>()

/** Remembers the refusal for an exceeded limit. */
function marked<E extends Error>(error: E, reason: string): E {
  if (reason !== otherChoices) overflows.add(error)
  return error
}

/** Has a check ended because a step has more outcomes than it can try? */
export const hasTooManyOutcomes = (error: unknown): boolean => withCauses(error).some((each) => overflows.has(each))

export interface Played<T> {
  readonly result: T
  readonly choices: readonly Choice[]
}

/**
 * Results of all outcomes, in the order of their options.
 *
 * @param work see {@link Tape.play}
 * @param max limit on the number of outcomes
 * @throws ImpureError from inside `work`, if there are too many
 */
export function* everyOutcome<T>(work: () => T, max = maxOutcomes): Generator<Played<T>, void> {
  let known = 1
  let refusal: string | undefined
  let begun: Choice[] = []
  const first: Picker = ({ length }, _, place) => {
    known += length - 1
    if (known > max) refusal = tooManyOutcomes(max)
    else if (length > 1 && place >= maxChoices && realChoices(begun) >= maxChoices) refusal = tooManyChoices
    if (refusal) throw marked(new ImpureError(refusal), refusal)
    return 0
  }
  for (;;) {
    const choices = begun
    const tape = new Tape(first, choices)
    const result = tape.play(work)
    // Fewer choices than recorded mean that the machine cached a result, so its other options would never be tried.
    if (tape.used < choices.length) refusal ??= otherChoices
    // Throw here too, in case the machine caught the error about an exceeded limit.
    if (refusal) throw marked(new ProtocolError(`A machine is refused: ${refusal}`), refusal)
    yield { result, choices }
    const last = choices.findLastIndex(({ options, index }) => index < options.length - 1)
    if (last < 0) return
    begun = choices.slice(0, last + 1)
    begun[last] = { ...choices[last], index: choices[last].index + 1 }
  }
}

const realChoices = (choices: readonly Choice[]): number => choices.filter(({ options }) => options.length > 1).length

/** Runs the step, picking the first option at every choice. */
export const firstOutcome = <T>(work: () => T): T => (everyOutcome(work, maxStarts).next().value as Played<T>).result

/**
 * Does any outcome pass the test? Also true if an outcome throws, or if there are too many to try.
 * @param test runs the step
 */
export function mayPass(test: () => boolean): boolean {
  try {
    for (const { result, choices } of everyOutcome(test))
      if (result || choices.some(({ options }) => options === anyNumber)) return true
    return false
  } catch {
    return true
  }
}
