/** Tries a symmetry reduction for a short time, to say what it would save. */

import { minSecondsForTrial } from '../../audits/advice/nextSteps.js'
import type { LargePart } from '../../common/wire/largeParts.js'
import { type Attempt, derive, type FollowUp } from '../../engine/checker/attempts/attempt.js'
import { noEvidence } from '../../engine/checker/attempts/evidence.js'
import { now } from '../../engine/confinement/index.js'
import { ReductionRefused, severalOf } from '../../engine/search/index.js'

/** The trials together may take this share of the search's time, and each may visit this many orbits. */
const maxTrial = { share: 0.04, orbits: 5000 }
/** A gain is reported only if it was measured on at least `states` states and reaches `factor`. */
const minGain = { states: 100, factor: 1.5 }

/** Adds interchangeable nodes to the reported causes of a large state space, if a short trial shows a gain. */
export const measureSymmetry: FollowUp = async (report, attempt) => {
  const { protocol, evidence } = attempt
  const { large, statistics } = report
  const { levelEnds } = evidence
  const several = severalOf(protocol)
  const isWorthTrial = several.length > 0 && !statistics.reductions && statistics.seconds >= minSecondsForTrial
  if (!large || !levelEnds || !isWorthTrial) return report
  const deadline = now() + 1000 * maxTrial.share * statistics.seconds
  for (const symmetry of [true as const, ...(several.length > 1 ? several.map((role) => [role]) : [])]) {
    const seconds = (deadline - now()) / 1000
    if (seconds <= 0) break
    const part = await measureGain(symmetry, levelEnds, seconds, attempt)
    if (!part) continue
    return { ...report, large: { ...large, parts: [...large.parts, part].sort((a, b) => b.factor - a.factor) } }
  }
  return report
}

/** @returns `undefined` if the reduction is refused, or saves little */
async function measureGain(
  symmetry: true | readonly string[],
  levelEnds: readonly number[],
  seconds: number,
  attempt: Attempt,
): Promise<LargePart | undefined> {
  const evidence = noEvidence(attempt.protocol)
  const options = { reductions: { symmetry }, states: maxTrial.orbits, seconds, threads: 1, complete: true }
  try {
    const { statistics } = await attempt.checker.search(
      derive(attempt, { options, evidence, onlyCounts: true, isSpeculative: true }, []),
    )
    const { levelEnds: orbits = [] } = evidence
    const level = Math.min(orbits.length, levelEnds.length) - 1
    const factor = levelEnds[level] / orbits[level]
    if (!(levelEnds[level] >= minGain.states && factor >= minGain.factor)) return undefined
    const { roles, renamings } = statistics.reductions!.symmetry!
    return { kind: 'symmetry', name: roles.join(', '), values: renamings, factor, error: 0, tried: levelEnds[level] }
  } catch (error) {
    if (error instanceof ReductionRefused) attempt.evidence.obstacles.note('symmetry', error.why)
    return undefined
  }
}
