/** Lists the limits that a search hit, and builds the text of the resulting `unknown` verdicts. */

import type { LimitReport } from '../../common/report/report.js'
import { number, plural, rounded } from '../../common/util/amounts.js'
import type { KnownProperty } from '../properties/index.js'
import {
  type CheckOptions,
  defaultMemory,
  type Ended,
  endlessSeconds,
  type Search,
  secondsOf,
} from '../search/index.js'

export function limitsReached(
  search: Search,
  options: CheckOptions,
  ended: Ended | undefined,
  isDiskFull = false,
): LimitReport[] {
  const met: LimitReport[] = []
  const { counts, queue: cut } = search.result
  const { depth, states, inFlight, memory = defaultMemory } = options
  const seconds = secondsOf(search, options)
  if (counts.cutByDepth) {
    met.push({ limit: 'depth', value: depth, cut: counts.cutByDepth, advice: `Raise \`depth\` above ${depth}.` })
  }
  if (counts.cutByInFlight) {
    const advice = `Raise \`inFlight\` above ${inFlight}, or bound the model with \`within\`.`
    met.push({ limit: 'inFlight', value: inFlight, cut: counts.cutByInFlight, advice })
  }
  if (search.cutByStates) {
    const advice = `Raise \`states\` above ${states}, or bound the model with \`within\`.`
    met.push({ limit: 'states', value: states, cut, advice })
  }
  if (ended === 'seconds' || ended === 'endless') {
    const value = ended === 'endless' ? endlessSeconds : seconds
    met.push({ limit: 'seconds', value, cut, advice: `Raise \`seconds\` above ${value}.` })
  }
  // The core's memory is limited to the default, even if the option allows more.
  const maxBytes = Math.min(memory, defaultMemory)
  const raise = memory < defaultMemory ? `raise memory (bytes) above ${memory}, or ` : ''
  if (ended === 'memory') {
    const advice = `To go on, ${raise}bound the model with smaller budgets or \`within\`.`
    met.push({ limit: 'memory', value: maxBytes, cut, advice })
    if (isDiskFull)
      met.push({
        limit: 'disk',
        cut,
        advice: 'Make room in the folder for temporary files, or set TMPDIR to another one.',
      })
  }
  if (ended === 'store') met.push({ limit: 'disk', cut, advice: 'Make room in the store, and run the check again.' })
  if (search.storage) {
    const asked = search.storage.exactUntil === undefined
    const advice = asked
      ? "Leave out storage: 'fingerprints' to store states exactly."
      : `To store states exactly, ${raise}bound the model with smaller budgets or \`within\`.`
    met.push({ limit: 'fingerprints', ...(!asked && { value: maxBytes }), cut: 0, advice })
  }
  if (ended === 'cancelled')
    met.push({ limit: 'cancelled', cut, advice: 'Give the check more time to explore further.' })
  return met
}

export const isResourceLimit = ({ limit }: LimitReport): boolean =>
  limit === 'states' || limit === 'seconds' || limit === 'memory'

export function unknownText(search: Search, limits: readonly LimitReport[], { isGoal }: KnownProperty): string {
  if (search.schedule.unknownText) return search.schedule.unknownText(isGoal === true)
  const found = isGoal ? 'No such state was found' : 'No violation was found'
  if (search.sampled) {
    return `${found} on walks through ${number(search.result.counts.distinct)} different states. Random walks cannot prove that there is none.`
  }
  const [only] = limits
  if (search.storage && search.done && limits.length === 1 && only.limit === 'fingerprints') {
    const chance = rounded(search.storage.missProbability, 2)
    return `${found} in ${plural(search.result.counts.distinct, 'state')}, and none was left. But the states were stored as fingerprints, so one may have been missed: the probability is ${chance}.`
  }
  const why = limitsReachedText(limits)
  return `${found} in ${plural(search.result.counts.distinct, 'state')}${why ? `, but ${why}` : ' so far'}.`
}

/** The text for a liveness property that was only partly checked. @param judged the number of states checked */
export function uncheckedText({ result, storage }: Search, limits: readonly LimitReport[], judged: number): string {
  const visited = plural(result.counts.distinct, 'state')
  const extent =
    judged > 0
      ? `No violation was found in the first ${number(judged)} of ${visited}, and the others were not judged`
      : `The search has found ${visited}, but has not judged the runs through them`
  if (storage) return `${extent}. Liveness properties need states that are stored exactly.`
  const why = limitsReachedText(limits)
  return `${extent}${why && `, because ${why}`}.`
}

/** Names the limits that were hit. An interrupt is left out, because the cell or the CLI reports it. */
const limitsReachedText = (limits: readonly LimitReport[]): string =>
  limits.flatMap(({ limit }) => (limit === 'cancelled' ? [] : limitNames[limit])).join(' and ')

const limitNames: Record<Exclude<LimitReport['limit'], 'cancelled'>, string> = {
  depth: 'the depth limit was reached',
  states: 'the state limit was reached',
  inFlight: 'the limit on messages in flight was reached',
  seconds: 'the time limit was reached',
  memory: 'the memory limit was reached',
  disk: 'states could not be written to disk',
  fingerprints: 'states were stored as fingerprints',
}
