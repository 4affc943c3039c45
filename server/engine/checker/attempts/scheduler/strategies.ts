/** The strategies that take turns with a search, in the order of their turns. `shares.ts` turns prospects into work. */

import { Hunts, isHuntRuledOut } from '../../../../strategies/hunts/contender.js'
import { MacroSteps, obstacleInOptions } from '../../../../strategies/macroSteps/contender.js'
import { areSetsRuledOut, MessageSets } from '../../../../strategies/messageSets/contender.js'
import { hasManyNodes, optionForAllStates } from '../../../../strategies/messageSets/scope.js'
import { advanceOfProofs, Proofs } from '../../../../strategies/proofs/contender.js'
import { isRisingRuledOut, Rising } from '../../../../strategies/rising/contender.js'
import { isSymmetryRuledOut, Symmetry } from '../../../../strategies/symmetry/contender.js'
import { areVariantsRuledOut, Variants } from '../../../../strategies/variants/contender.js'
import { dropsOnlyDeadLetters, obstacleToMacroSteps } from '../../../search/index.js'
import type { Attempt } from '../attempt.js'
import { headStartOf } from './shares.js'
import type { Standing } from './standing.js'
import type { Field, Prospect, Strategy } from './strategy.js'

/** Decides safety with any number of messages. Either search may be endless where the other is not. */
const messageSets: Strategy = {
  isRuledOut: areSetsRuledOut,
  // They may still follow a search of all states that the author insists on.
  from: ({ options, thresholds }) => (optionForAllStates(options) ? Number.POSITIVE_INFINITY : thresholds.first),
  prospect(standing, { since, coversAll, valuesRise }) {
    if (valuesRise) return 'fair'
    // Without a bound, the hunt first has to look for a value that rises.
    if (standing.isNetworkEndless) return standing.isBounded ? 'best' : since ? 'good' : 'slight'
    // If the states are finite, `complete` asks for all of them.
    if (standing.attempt.options.complete) return 'none'
    if (coversAll && standing.differsMostlyInMessages) return 'best'
    // A bound on messages often leaves few states. Then the sets wait until all of them are visited.
    return since !== undefined || (standing.isLong && standing.networkGrows) ? 'fair' : 'none'
  },
  leads: ({ isNetworkEndless }) => isNetworkEndless,
  gives: 'all',
  begin: (attempt) => new MessageSets(attempt),
}

/** Takes turns with message sets. Its work counts as theirs, so the search of all states loses no turn to it. */
const proofs: Strategy = {
  isRuledOut: () => false,
  from: (attempt) => (hasManyNodes(attempt.protocol) ? 2 : 20) * headStartOf({ attempt }),
  prospect: ({ attempt }, { coversAll, work }) =>
    work >= advanceOfProofs(attempt) ? 'fair' : coversAll ? 'best' : 'even',
  gives: 'all',
  begin: (attempt) => new Proofs(attempt),
}

/** Number of states from which the author wants a reduction like macro steps; `undefined` without such a wish. */
function wishedFrom({ options: { reductions, askedFor }, thresholds }: Attempt): number | undefined {
  if (reductions === 'auto') return thresholds.some
  const isDropped = askedFor?.partialOrder && !(typeof reductions === 'object' && reductions.partialOrder)
  return isDropped ? thresholds.few : undefined
}

/** Decides safety with far fewer states, but cannot show the shortest run, nor count the states. */
const macroSteps: Strategy = {
  isRuledOut({ protocol, options, evidence }) {
    const obstacle = obstacleInOptions(options) ?? obstacleToMacroSteps(protocol)
    if (obstacle) evidence.obstacles.note('macroSteps', obstacle)
    return obstacle !== undefined
  },
  from: (attempt) => wishedFrom(attempt) ?? attempt.thresholds.many,
  prospect(standing, { since, coversAll, leader, valuesRise }) {
    const isDue = since !== undefined || wishedFrom(standing.attempt) || standing.isLarge || standing.multiplies
    // They seldom make a growing network finite.
    if (leader || !isDue) return 'none'
    if (valuesRise) return 'fair'
    // The first turn is a short one, because message sets may be waiting for the next pause.
    return !coversAll ? 'even' : since ? 'best' : 'good'
  },
  leads: (_, { coversAll, valuesRise }) => coversAll && !valuesRise,
  gives: 'all',
  begin: (attempt) => new MacroSteps(attempt, 'safety'),
}

/** Macro steps for liveness: they only drop dead messages. */
const deadMessages: Strategy = {
  ...macroSteps,
  isRuledOut: (attempt) =>
    dropsOnlyDeadLetters(attempt.protocol)
      ? obstacleInOptions(attempt.options) !== undefined
      : macroSteps.isRuledOut(attempt),
  from: (attempt) =>
    attempt.protocol.faults.crash?.restart === false ? attempt.thresholds.first : macroSteps.from(attempt),
  prospect(standing, field) {
    const { attempt, size } = standing
    // Then the search of all states has no end, and this one may have.
    if (standing.hasDeadLetters) return field.valuesRise ? 'fair' : 'good'
    // Its scout costs as much as a million states, in which an early pass over paths may well end the check.
    const isTooEarly = (standing.search.schedule.work ?? size) <= (wishedFrom(attempt) ?? 6 * attempt.thresholds.many)
    return isTooEarly || dropsOnlyDeadLetters(attempt.protocol) ? 'none' : macroSteps.prospect(standing, field)
  },
  begin: (attempt) => new MacroSteps(attempt, 'liveness'),
}

/** It may be refused in any state, so it replaces the search of all states only once it has ended. */
const symmetry: Strategy = {
  isRuledOut: isSymmetryRuledOut,
  from: ({ options, thresholds }) => (options.seconds === undefined ? thresholds.large : thresholds.some),
  // No reduction makes an endless model finite, and macro steps use symmetry themselves.
  prospect: ({ isLarge, isLate }, { leader, valuesRise }) =>
    !leader && !valuesRise && (isLarge || isLate) ? 'fair' : 'none',
  gives: 'all',
  begin: (attempt) => new Symmetry(attempt),
}

/** Decides liveness where terms or ballots rise without end, so that no other search can. */
const rising: Strategy = {
  isRuledOut: isRisingRuledOut,
  from: ({ thresholds }) => thresholds.first,
  prospect({ attempt: { thresholds }, work, size, multiplies }, { progress, work: own }) {
    if (progress === Number.POSITIVE_INFINITY) return 'good'
    // A short search ends without it. Then each rise that it sees earns work to look for the next one.
    if (work < 100 * thresholds.first && !(size > thresholds.few && multiplies)) return 'none'
    return own < 3 * progress * thresholds.portion ? 'fair' : 'remote'
  },
  leads: (_, { progress }) => progress === Number.POSITIVE_INFINITY,
  gives: 'all',
  begin: (attempt) => new Rising(attempt),
}

/** With `fair` for both, the searches for bugs have a third of all work. */
function prospectForBugs(standing: Standing, { effort, leader, valuesRise, isEndNear }: Field): Prospect {
  if (valuesRise) return leader === rising ? 'fair' : 'good'
  // Each search computes the initial states again, so their cost alone is no reason for another one.
  if (effort < headStartOf(standing) || standing.search.levelEnds.length < 2) return 'none'
  if (isEndNear()) return 'remote'
  return !leader && !standing.isBounded && standing.multiplies && standing.seeksPaths ? 'even' : 'fair'
}

/** Finds the bug that needs a long run but few mishaps, and gives an `unknown` its scope. */
const mishaps: Strategy = {
  isRuledOut: (attempt) =>
    isHuntRuledOut(attempt) || attempt.options.depth !== undefined || attempt.options.inFlight !== undefined,
  from: ({ thresholds }) => thresholds.first,
  prospect(standing, field) {
    const { attempt, size, isBounded, multiplies, seeksPaths } = standing
    const { valuesRise, leader, progress, work } = field
    if (valuesRise) return leader === rising ? 'fair' : 'even'
    // Most bugs of a model without bounds need one mishap. For liveness, no reduction is likely to come after it.
    const isFirstHope = !isBounded && size > attempt.thresholds.few && multiplies && (progress < 1 || seeksPaths)
    return isFirstHope && work < 2 * headStartOf(standing) ? 'best' : prospectForBugs(standing, field)
  },
  gives: 'runs',
  begin: (attempt) => new Hunts(attempt, true),
}

/** Finds the deep bug to which a search that multiplies never gets. Its long runs also show a value that has no bound. */
const hunt: Strategy = {
  isRuledOut: isHuntRuledOut,
  // A low limit on states asks for a small check.
  from: ({ options, thresholds: { first, many } }) => (options.states && options.states <= many ? many : first),
  prospect(standing, field) {
    const { attempt, size, isBounded } = standing
    const { few, large, portion } = attempt.thresholds
    // Hundreds of possible lies in each state keep every other search from the depth of a quorum.
    const drownsInLies = standing.search.model.lies.length > 0 && size > few && standing.sizeAfter(2) > large
    if (drownsInLies && field.work < headStartOf(standing)) return 'best'
    const mayRise = () => standing.networkGrows || (size > few && standing.multiplies)
    // One long walk looks for such a value.
    return !isBounded && field.work < 3 * portion && mayRise() ? 'best' : prospectForBugs(standing, field)
  },
  gives: 'runs',
  begin: (attempt) => new Hunts(attempt),
}

/** Fewer properties, or a looser model, may allow searches that other properties, `fifo` or a timing rule out. */
const variants: Strategy = {
  isRuledOut: areVariantsRuledOut,
  from: ({ thresholds }) => thresholds.few,
  prospect(standing, { valuesRise }) {
    const { search, work, isLarge, isLate } = standing
    // A set cannot grow for ever.
    if (!valuesRise && search.model.mailboxes.discipline !== 'set' && standing.isNetworkEndless) return 'even'
    if (isLate || isLarge) return 'fair'
    // The search may well end by itself. If it is short, the variants do not begin.
    return work > 4 * headStartOf(standing) ? 'slight' : 'none'
  },
  gives: 'holds',
  begin: (attempt) => new Variants(attempt),
}

export const strategies = { messageSets, proofs, macroSteps, deadMessages, symmetry, rising, hunt, mishaps, variants }
