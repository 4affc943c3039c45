/** What a verdict on paths says about chance. */
import type { Fairness } from '../../../protocols/model/index.js'
import { number, plural } from '../../common/wire/text/amounts.js'
import { pure } from '../confinement/index.js'
import { drawsDelays, type FairViolation, type Search } from '../search/index.js'
import { anyTime, findStep, firstRange, type Model } from '../semantics/index.js'

const option = "`fairness: { chance: 'fair' }`"

/**
 * Sentences for a counterexample, each after a space. Empty if chance has nothing to do with it.
 *
 * @param isComplete were all runs judged?
 */
export function luckText(search: Search, { chance }: Fairness, violation: FairViolation, isComplete: boolean): string {
  const { luck, loop } = violation
  if (luck?.kind === 'bad') {
    const lead = ' This loop needs bad luck each time'
    if (!luck.isOnlyCause) return `${lead}; ${option} shows a run that does not.`
    return isComplete
      ? `${lead}; with ${option}, the property holds with probability 1.`
      : `${lead}; ${option} rules that out.`
  }
  if (chance !== 'fair' || loop.length === 0) return ''
  const choice = pure(() => hasChoice(search, violation)) ? chooseText : ''
  if (choice && !luck) return `${choice}${delaysText(search.model, false)}`
  const lead = luck
    ? ` No luck helps: whatever is drawn, the run can be kept in a set of ${plural(luck.states, 'state')}.`
    : ' No luck helps: chance decides nothing in this loop.'
  return `${lead}${choice}${delaysText(search.model, luck !== undefined)}`
}

const chooseText =
  ' The scheduler decides each `choose` in this loop, and need not be fair. For chance, use `toss` or `randomInt`.'

function hasChoice(search: Search, { loop, run }: FairViolation): boolean {
  const states = run ?? search
  return loop.some(({ from, action }) => {
    states.load(from)
    const found = findStep(states.successors, action, (step) => ({ step }))
    return found?.step?.choices?.some(({ isChance, options }) => !isChance && options.length > 1)
  })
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
