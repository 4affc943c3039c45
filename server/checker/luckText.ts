/** What a verdict on paths says about chance. */
import type { Fairness } from '../../protocols/model/index.js'
import { drawsDelays, type FairViolation } from '../search/index.js'
import { anyTime, firstRange, type Model } from '../semantics/index.js'
import { number, plural } from '../wire/text/amounts.js'

const option = "`fairness: { chance: 'fair' }`"

/**
 * Sentences for a counterexample, each after a space. Empty if chance has nothing to do with it.
 *
 * @param isComplete were all runs judged?
 */
export function luckText(
  model: Model,
  { chance }: Fairness,
  { luck, loop }: FairViolation,
  isComplete: boolean,
): string {
  if (luck?.kind === 'bad') {
    const lead = ' This loop needs bad luck each time'
    if (!luck.isOnlyCause) return `${lead}; ${option} shows a run that does not.`
    return isComplete
      ? `${lead}; with ${option}, the property holds with probability 1.`
      : `${lead}; ${option} rules that out.`
  }
  if (chance !== 'fair' || loop.length === 0) return ''
  const lead = luck
    ? ` No luck helps: whatever is drawn, the run can be kept in a set of ${plural(luck.states, 'state')}.`
    : ' No luck helps: chance decides nothing in this loop.'
  return `${lead}${delaysText(model, luck !== undefined)}`
}

/** Says so where a random delay has less power in the model than in reality. */
function delaysText(model: Model, hasDraws: boolean): string {
  const { clock, localStates } = model
  const isRandom = (delay: number) => delay >= firstRange && delay !== anyTime
  const random = localStates.all.filter(({ timers }) =>
    timers.some(({ delay, outcome }) => !outcome && isRandom(delay)),
  )
  if (random.length === 0) return ''
  if (!clock) return ' Random delays count only with a `timing`.'
  if (random.some(({ node }) => !drawsDelays(model, node)))
    return ' With drift, random delays count only with a `skew`.'
  return hasDraws ? ` Delays are drawn in ticks of ${number(clock.tick)} ms, and are known in their last tick.` : ''
}
