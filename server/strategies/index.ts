/**
 * Which searches a check runs. It begins with one attempt, `asked`. The rules of an attempt's purpose then see its
 * result in the order of these lists, and each may propose more attempts, which have their own purposes.
 * A word in a list is a `Place`, at which the verdicts of strategies join. Their records load their code on demand.
 */

import { forReader, ofRunning, type Purpose, type Purposes } from '../engine/checker/attempts/attempt.js'
import { dropPremise, prepareForIncident } from '../engine/checker/attempts/rules/beginAgain.js'
import { lookBeyondBound } from '../engine/checker/attempts/rules/beyondBound.js'
import { seekErrorsBeyondGoals } from '../engine/checker/attempts/rules/beyondGoals.js'
import { showEveryFailure, showRunToError } from '../engine/checker/attempts/rules/failureRuns.js'
import { refineTick } from '../engine/checker/attempts/rules/finerTicks.js'
import { drawFiner, roundLess } from '../engine/checker/attempts/rules/lessRounding.js'
import { reuseIds } from '../engine/checker/attempts/rules/reuseIds.js'
import type { ExtensionLoader } from '../engine/search/index.js'
import { drawStarts, hunt, mishaps, sample, sampleBeforeHunt } from './hunts/strategy.js'
import { ladder } from './ladder/strategy.js'
import { deadMessages, macroSteps } from './macroSteps/strategy.js'
import { ignoreMessageBound } from './messageSets/ignoreMessageBound.js'
import { proofs } from './messageSets/proofs/strategy.js'
import { links, messageSets, noteMessageBound } from './messageSets/strategy.js'
import { partialOrder } from './partialOrder/strategy.js'
import { chooseReductions, dropReduction, verifyReductions } from './reductions.js'
import { rising } from './rising/strategy.js'
import { noteRefusal, sayWhy } from './sayWhy.js'
import { measureSymmetry } from './symmetry/gain.js'
import { allowAnySendOrder } from './symmetry/sendOrder.js'
import { symmetry } from './symmetry/strategy.js'
import { variants } from './variants/strategy.js'

/** `shares.ts` says whose turn it is. */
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
  sample,
  ladder,
}

/** Partial order takes no turns: the author or `chooseReductions` asks for it. */
export const searches: readonly ExtensionLoader[] = [
  partialOrder,
  ...Object.values(strategies).flatMap(({ search }) => search ?? []),
]

/** These decide a protocol in whole ticks of one length. */
const inTicks: Purpose['rules'] = [
  dropPremise, // States were merged that differ: search again, and tell them apart.
  measureSymmetry, // The search was long: measure what symmetry would save, as advice.
  dropReduction, // A named reduction saves too little, or the core refuses it: search again without the one or the other.
  allowAnySendOrder, // Only the order of a broadcast breaks a named symmetry: search a model with all orders.
  verifyReductions, // `reductions: 'verify'`: search with each reduction, and compare.
  chooseReductions, // The states are many: pause, and try reductions.
  'reduced', // Searches with fewer states.
  'anyMessages', // Searches for any number of messages.
  'fewMishaps', // All runs in which little goes wrong.
  'randomRuns',
  lookBeyondBound, // A step out of the bound may violate a property: probe for its run.
  noteMessageBound, // No search: say which verdicts still depend on a bound on messages.
]
const inRealTime: Purpose['rules'] = [
  ...inTicks,
  refineTick, // A run may hide between two ticks: search with loose ties, then with finer ticks.
  drawFiner, // A loop may need random delays to be whole ticks: search with a finer tick.
]
const ofCheck: Purpose['rules'] = [
  ...inRealTime,
  roundLess, // A run may exist only because drift was rounded: search with finer ticks.
  'variants', // Their verdicts come from whole checks, so no finer tick has to confirm them.
  'counters', // So do these.
  'sample', // No verdict: how often the random runs have met the bug of an earlier version.
  sampleBeforeHunt, // The same for `order: 'hunt'`.
  'rungs', // Checks under ever wider bounds, which may include that bug.
  forReader(sayWhy), // No search: say what has ruled out each stronger one.
  forReader(showEveryFailure), // `everyFailure`: probe for the other places that throw, hang or break an invariant.
  reuseIds, // A node makes ids without end: search with ids that come again.
  prepareForIncident, // A node has failed, say, which no search was prepared for: begin the check again.
]

/** The purposes that belong to no single strategy. */
const shared = {
  asked: {
    rules: [
      ...ofCheck,
      ignoreMessageBound, // A bound on the number of messages cuts a transition every time: begin again without it.
      seekErrorsBeyondGoals, // The check has ended at its last goal: search a little further for unhandled errors.
      'audits', // Settle what a `holds` has tested, and try the advice for an `unknown`.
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
  reduction: { rules: [dropPremise, noteRefusal], isSpeculative: true },
  verification: { rules: [dropPremise] },
  // Finds a run of the running search again, for its progress reports.
  earlyTrace: { rules: [dropPremise] },
  // This thread's part of a hunt in several threads.
  ownThread: { rules: [dropPremise] },
} satisfies Record<string, Purpose>

type OwnPurposes<Each> = Each extends { readonly purposes?: infer Own } ? keyof Own : never
type PurposeName = keyof typeof shared | OwnPurposes<(typeof strategies)[keyof typeof strategies]>

declare module '../engine/checker/attempts/attempt.js' {
  interface Purposes extends Readonly<Record<PurposeName, Purpose>> {}
}

export const purposes: Purposes = Object.assign({}, shared, ...Object.values(strategies).map((each) => each.purposes))
