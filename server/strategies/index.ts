/**
 * Which searches a check runs. It begins with one attempt, `asked`. The rules of an attempt's purpose then see its
 * result in the order of these lists, and each may propose more attempts, which have their own purposes.
 * Only the rows and rules of the strategies are loaded here; `searches.ts` loads their searches on demand.
 */

import type { SearchKind } from '../common/wire/report.js'
import { type Attempt, type FollowUp, forReader, type Rule } from '../engine/checker/attempts/attempt.js'
import { dropPremise, prepareForIncident } from '../engine/checker/attempts/rules/beginAgain.js'
import { lookBeyondBound } from '../engine/checker/attempts/rules/beyondBound.js'
import { seekErrorsBeyondGoals } from '../engine/checker/attempts/rules/beyondGoals.js'
import { showEveryFailure, showRunToError } from '../engine/checker/attempts/rules/failureRuns.js'
import { refineTick } from '../engine/checker/attempts/rules/finerTicks.js'
import { drawFiner, roundLess } from '../engine/checker/attempts/rules/lessRounding.js'
import { reuseIds } from '../engine/checker/attempts/rules/reuseIds.js'
import type { SearchOptions } from '../engine/search/index.js'
import { isLoosened } from '../engine/semantics/index.js'
import { drawStarts, hunt, mishaps } from './hunts/strategy.js'
import { deadMessages, heedRefusal, macroSteps, repeatInOneThread } from './macroSteps/strategy.js'
import { ignoreMessageBound } from './messageSets/ignoreMessageBound.js'
import { countCopies, links, messageSets, noteMessageBound } from './messageSets/strategy.js'
import { proofs } from './proofs/strategy.js'
import { chooseReductions, dropReduction, verifyReductions } from './reductions.js'
import { rising } from './rising/strategy.js'
import { noteRefusal, sayWhy } from './sayWhy.js'
import { measureSymmetry } from './symmetry/gain.js'
import { allowAnySendOrder } from './symmetry/sendOrder.js'
import { symmetry } from './symmetry/strategy.js'
import { variants } from './variants/strategy.js'

/** In the order of their turns. */
export const strategies = {
  messageSets,
  links,
  proofs,
  macroSteps,
  deadMessages,
  symmetry,
  rising,
  hunt,
  mishaps,
  variants,
}

/** A strategy takes turns with the search; see `scheduler`. Its place among the rules is where its verdicts join. */
const beside =
  (name: keyof typeof strategies): Rule =>
  (_attempt, _secondsLeft, scheduler) =>
    scheduler.enlist(name)

const ofAudits = (...given: Parameters<Rule>): FollowUp[] =>
  given[0].audits.flatMap(({ rule }) => rule?.(...given) ?? [])

/** These decide a protocol in whole ticks of one length. */
const inTicks: readonly Rule[] = [
  dropPremise, // States were merged that differ: search again, and tell them apart.
  measureSymmetry, // The search was long: measure what symmetry would save, as advice.
  dropReduction, // A named reduction saves too little, or the core refuses it: search again without the one or the other.
  allowAnySendOrder, // Only the order of a broadcast breaks a named symmetry: search a model with all orders.
  verifyReductions, // `reductions: 'verify'`: search with each reduction, and compare.
  chooseReductions, // The states are many: pause, and try reductions.
  ...(['macroSteps', 'deadMessages', 'symmetry', 'messageSets', 'links', 'mishaps', 'hunt'] as const).map(beside),
  lookBeyondBound, // A property holds, but the bound has cut states: probe for a violation a little beyond it.
  noteMessageBound, // No search: say which verdicts still depend on a bound on messages.
]
const inRealTime: readonly Rule[] = [
  ...inTicks,
  refineTick, // A run may hide between two ticks: search with loose ties, then with finer ticks.
  drawFiner, // A loop may need random delays to be whole ticks: search with a finer tick.
]
const ofCheck: readonly Rule[] = [
  ...inRealTime,
  roundLess, // A run may exist only because drift was rounded: search with finer ticks.
  beside('variants'), // Their verdicts come from whole checks, so no finer tick has to confirm them.
  beside('rising'), // So do these.
  forReader(sayWhy), // No search: say what has ruled out each stronger one.
  forReader(showEveryFailure), // `everyFailure`: probe for the other places that throw, hang or break an invariant.
  reuseIds, // A node makes ids without end: search with ids that come again.
  prepareForIncident, // A node has failed, say, which no search was prepared for: begin the check again.
]

interface Traits {
  readonly rules: readonly (Rule | typeof ofAudits)[]
  /** The options that it inherits. Default: all. */
  readonly inherits?: readonly (keyof SearchOptions)[]
  /** The check can do without it, so it is dropped if the user's code does not end. Default: as the proposer. */
  readonly isSpeculative?: true
}

const ofRunning = ['seconds', 'threads', 'signal', 'progress'] as const

/** Progress reports show a purpose by its name, if that is a `SearchKind`. */
export const purposes: Readonly<Record<string, Traits>> = {
  asked: {
    rules: [
      ...ofCheck,
      ignoreMessageBound, // A bound on the number of messages cuts a transition every time: begin again without it.
      seekErrorsBeyondGoals, // The check has ended at its last goal: search a little further for unhandled errors.
      ofAudits, // Settle what a `holds` has tested, and try the advice for an `unknown`.
      drawStarts, // The initial states are too many to list: hunt from some of them.
      forReader(showRunToError), // A step has aborted the check: probe for the run that leads to it.
    ],
  },
  beyondGoals: {
    rules: [...ofCheck, ignoreMessageBound],
    inherits: ['depth', 'inFlight', 'seconds', 'memory', 'signal'],
    isSpeculative: true,
  },
  incident: { rules: ofCheck },
  variant: {
    rules: ofCheck,
    inherits: ['states', 'only', 'seconds', 'reductions', 'threads', 'progress'],
    isSpeculative: true,
  },
  lessRounding: {
    rules: inRealTime,
    inherits: [...ofRunning, 'inFlight', 'memory', 'reductions', 'untilViolation', 'askedFor'],
    isSpeculative: true,
  },
  refinedTick: { rules: inTicks, inherits: [...ofRunning, 'inFlight', 'memory', 'reductions'], isSpeculative: true },
  messageSets: {
    rules: [countCopies, dropPremise, beside('proofs')],
    inherits: ['states', 'signal', 'progress', 'expect', 'untilViolation'],
    isSpeculative: true,
  },
  links: {
    rules: [dropPremise],
    inherits: ['states', 'signal', 'progress', 'expect', 'untilViolation'],
    isSpeculative: true,
  },
  proofs: { rules: [dropPremise], inherits: ['memory', 'signal', 'expect', 'untilViolation'], isSpeculative: true },
  macroSteps: {
    rules: [dropPremise, heedRefusal, lookBeyondBound, repeatInOneThread],
    inherits: [...ofRunning, 'states', 'only', 'expect', 'untilViolation'],
    isSpeculative: true,
  },
  sharedHunt: {
    rules: [dropPremise],
    inherits: ['depth', 'inFlight', 'signal', 'expect', 'seed', 'untilViolation'],
    isSpeculative: true,
  },
  reduction: { rules: [dropPremise, noteRefusal], isSpeculative: true },
  verification: { rules: [dropPremise] },
  sendOrder: { rules: [dropPremise, dropReduction] },
  symmetryGain: { rules: [], inherits: [], isSpeculative: true },
  // Finds a run of the running search again, for its progress reports.
  earlyTrace: { rules: [dropPremise] },
  // This thread's part of a hunt in several threads.
  ownThread: { rules: [dropPremise] },
}

/** The strongest first. */
const searchKinds: readonly SearchKind[] = [
  'proofs',
  'messageSets',
  'macroSteps',
  'growing',
  'looserModel',
  'finerTick',
  'partialOrder',
  'symmetry',
  'hunt',
  'walks',
  'allStates',
]

/** The names by which a progress report lists the open attempts. */
export const kindsOf = (attempts: readonly Attempt[]): SearchKind[] =>
  searchKinds.filter((kind) => attempts.some((attempt) => kindOf(attempt) === kind))

function kindOf({ purpose, protocol, declared, options: { order, reductions } }: Attempt): SearchKind {
  const named = searchKinds.find((kind) => kind === purpose)
  if (named) return named
  if (purpose === 'links') return 'messageSets'
  if (order === 'hunt') return 'hunt'
  if (order === 'random' || order === 'priority') return 'walks'
  if (protocol.growing !== declared.growing) return 'growing'
  if (purpose === 'refinedTick' || purpose === 'lessRounding') return 'finerTick'
  if (isLoosened(protocol)) return 'looserModel'
  const { partialOrder, symmetry } = typeof reductions === 'object' ? reductions : {}
  return partialOrder ? 'partialOrder' : symmetry ? 'symmetry' : 'allStates'
}
