import type { Protocol } from '../../../protocols/model/index.js'
import { guaranteesOf } from '../../common/report/guarantees.js'
import type { PropertyReport, Restriction } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { listed, number, plural } from '../../common/util/amounts.js'
import { keyText } from '../../common/wording/source.js'
import {
  hasOnlyExpiries,
  prefixRunsByEnd,
  propertyOf,
  type ReplayableStates,
  whyViolated,
} from '../properties/index.js'
import { type DeadEnd, type Finding, type Search, unprepared } from '../search/index.js'
import { prefixOf, vectorsAfter, vectorsOf } from '../semantics/index.js'
import type { MinimalRun } from '../traces/index.js'

export const allVisitedText = (search: Search): string =>
  guaranteesOf(search).states === 'covering'
    ? `It holds with ${anyNumberText(search)}: ${coveringText(search)}`
    : search.result.counts.distinct === 1
      ? `The only ${visitedStatesNoun(search, '')} was visited`
      : `All ${number(search.result.counts.distinct)} ${visitedStatesNoun(search, 's')} were visited`

export const noneSatisfiesText = (search: Search): string =>
  guaranteesOf(search).states === 'covering'
    ? `No state satisfies it, with ${anyNumberText(search)}: ${coveringText(search)}`
    : search.result.counts.distinct === 1
      ? `The only ${visitedStatesNoun(search, '')} does not satisfy it`
      : `None of the ${number(search.result.counts.distinct)} ${visitedStatesNoun(search, 's')} satisfies it`

/** @param facts the number of lemmas in the proof */
export const provedFromText = (facts: number): string =>
  `with any number of messages: proved from ${facts > 0 ? `${plural(facts, 'fact')} about` : 'the steps of'} single nodes`

/** The phrase for "any number of messages". It omits retries if a bound or a timer budget may limit them. */
const anyNumberText = ({ outside, model }: Search): string =>
  outside > 0 || model.timerBudgets.slots.size > 0
    ? 'any number of messages'
    : 'any number of retries and messages in flight'

const coveringText = ({ result }: Search): string =>
  `all reachable states are covered by ${plural(result.counts.distinct, 'visited state')}`

export const stoppedAtText = (search: Search): string =>
  `${listed(boundsOf(search) ?? ['`within`'])} stopped the search at ${plural(search.result.counts.outside, 'place')}`

/**
 * Warns that a run may be an artefact of rounding times to ticks. Empty if nothing was rounded.
 *
 * @param finding what the run shows
 */
export function roundingText(
  { model: { clock }, stepFacts: { rounding } }: Pick<Search, 'model' | 'stepFacts'>,
  finding = 'the violation',
): string {
  const advice = `With a smaller \`tick\` ${finding} may disappear.`
  if (clock?.ways.isRounded) {
    return ` Times are rounded to ${number(clock.ways.resolution / 1000)} ms where a timer or a message is due between two ticks. ${advice}`
  }
  if (!clock || !rounding) return ''
  const { delay, exact, rounded } = rounding
  const [set, truly, taken] = [delay, exact, rounded].map(([from, to]) =>
    from === to ? number(from) : `${number(from)} to ${number(to)}`,
  )
  return ` Times are rounded to ticks of ${clock.tick} ms: a timer of ${set} ms fires after ${taken} ms instead of ${truly}. ${advice}`
}

/** Caveat of a search that merges states which differ only in absolute time or in the size of growing numbers. */
export const probedText = ({ growing }: Protocol): string =>
  growing
    ? `This assumes that the numbers in ${listed(growing.keys)} only grow and are only compared with one another${growing.period ? ` or taken modulo ${growing.period}` : ''}, which was probed, not proved.`
    : 'This assumes that machines and properties only add, subtract and compare times, which was probed, not proved.'

/** The noun for the states that a search visited. @param s the plural ending, if any */
function visitedStatesNoun(search: Search, s: '' | 's'): string {
  const { hasOrbits, visits } = guaranteesOf(search)
  if (visits) return hasOrbits ? `orbit${s} of states ${visits}` : `state${s} ${visits}`
  if (hasOrbits) return `orbit${s} of reachable states`
  return prefixOf(search.model.protocol) ? `state${s} that \`from\` leads to` : `reachable state${s}`
}

/** True if every trace of the search begins with steps given in the `from` option. */
export const hasFromPrefix = ({ model }: Pick<Search, 'model'>): boolean => Boolean(prefixOf(model.protocol)?.steps)

/** The number of steps in a trace, excluding its `from` prefix. */
export const stepCountAfterPrefix = ({ steps, part, given = 0 }: Trace): number => (part?.of ?? steps.length) - given

/** Says at which step a run enters a trap: a state from which the goal is unreachable. */
export function trappedText(search: Search, { stem, least }: DeadEnd['run'], isExact = true): string {
  const given = prefixRunsByEnd(search).get((least?.states ?? stem)[0])?.actions.length ?? 0
  const steps = given + stem.length - 1
  // The run may have entered the trap during its `from` prefix.
  return steps === 0 ? 'From the start' : `After step ${steps}${isExact && stem.length > 1 ? '' : ' at the latest'}`
}

/** Describes a finding's last state or step. @param run the minimised run, if it is shown instead of the original */
export function sentenceOf(search: ReplayableStates, finding: Finding, run?: MinimalRun): string {
  const { property: name, state } = finding
  const { decidedBy, isGoal, judges, decisive } = propertyOf(search.model.protocol, name)!
  const isInitial = search.states.predecessor(state) < 0 && !hasFromPrefix(search)
  const place = isInitial ? 'initial state' : 'last state'
  switch (decidedBy) {
    case 'state':
      return isGoal ? `The ${place} satisfies “${name}”.` : `In the ${place} “${name}” is ${decisive}.`
    case 'step':
      return judges ? `The last step breaks “${name}”.` : refinementSentence(search, finding, run)
    case 'deadlock':
      if (judges && hasOnlyExpiries(search.model, vectorsOf(search, state).locals))
        return `In the ${place} only the expiry of keys is left, and “${name}” is false.`
      return `In the ${place} nothing can happen${isInitial ? '' : ' any more'}${judges ? `, and “${name}” is false` : ''}.`
    default:
      return observerSentence(search, finding, run)
  }
}

/** The explanation that a property's observer (a monitor or history checker) gives for the violation. */
function observerSentence(
  { model, states, configurations }: ReplayableStates,
  { property, state }: Finding,
  run: MinimalRun | undefined,
): string {
  const configuration = new Int32Array(model.width)
  configurations.read(run?.configuration ?? states.configuration(state), configuration)
  const found = model.observers.of(property, configuration)
  return (found && whyViolated(found.observer, found.state)) ?? `In the last state “${property}” is violated.`
}

function refinementSentence(
  search: ReplayableStates,
  { property, state, last: found }: Finding,
  run: MinimalRun | undefined,
): string {
  const refinement = search.judge.refinement(property)
  if (!refinement) return `The last step breaks “${property}”.`
  const shown = run?.steps.at(-1)
  const from = shown?.from ?? state
  const before = vectorsOf(search, from)
  const last = shown?.action ?? found
  return last ? refinement.whyNot(before, vectorsAfter(search, from, last)) : refinement.whyNotStart(before)
}

export const moreMessagesText = 'This run was found with any number of messages, whatever number `within` allows.'

export const withoutBoundText = 'This was checked without `within`.'

export const violatedWithoutBoundText =
  'No run inside the bound violates it, but one that leaves the bound does. Remove `within` to see that run.'

export const alsoHoldsText = 'It also holds with any number of messages.'

export const withoutText = (without: readonly Restriction[]): string =>
  `without ${listed(without.map((each) => (each === 'timing' ? 'the timing' : `\`${each}\``)))}`

export const looserModelText = (without: readonly Restriction[]): string =>
  `This was checked ${withoutText(without)}, in a model that has all runs of the declared one, and more.`

// Sentences about what may happen between two ticks.

export const looseTiesText = 'The order of timers that are due in the same tick makes no difference.'

export const foundWithTickText = (tick: number): string =>
  `The run was found with \`tick: ${tick}\`, because steps between two longer ticks matter.`

export const finerRandomDelayText = 'because a random delay between two longer ticks may end a loop'

export const roundedAwayText = (tick: number): string =>
  `This is with \`tick: ${tick}\`, because longer ticks round drifting timers too much.`

/**
 * Sentences that say how a verdict about machines that read clocks depends on the tick.
 *
 * @param tick the finest tick that was searched
 * @param states the state count with that tick; `undefined` if no finer tick than the protocol's was searched
 */
export function finerTickText(tick: number, states: number | undefined): string {
  const searched = states === undefined ? [] : [`Ticks of ${tick} ms give the same verdict (${number(states)} states).`]
  const assumed = `This assumes that finer ticks than ${tick} ms add nothing: the constants of time were probed, and a long chain of strict comparisons could need a finer tick.`
  return [...searched, ...(tick > 1 ? [assumed] : [])].join(' ')
}

interface TickUncertainty {
  readonly isGoal: boolean
  /** The finest tick with which all states were visited. */
  readonly tick: number
  /** The tick to try; `undefined` if there is no finer one. */
  readonly next: number | undefined
  /** True if the uncertainty comes from timers due in the same tick; false if from code that reads clocks. */
  readonly isOfTies: boolean
  /** The error message of the search with the next tick, if it failed. */
  readonly fault: string | undefined
}

/** Why a verdict is unknown although all states were visited. */
export function betweenTicksText({ isGoal, tick, next, isOfTies, fault }: TickUncertainty): string {
  const found = `${isGoal ? 'No such state' : 'No violation'} was found in ticks of ${tick} ms, but there may be one between two ticks`
  const why = isOfTies
    ? 'timers of a node are due in the same tick, and their order may matter'
    : 'machines or properties tell apart times that are closer than that'
  const advice = !next
    ? 'To try a finer tick, multiply all times by 10 and set `tick: 1`.'
    : fault
      ? `With \`tick: ${next}\` in the timing, the check fails: ${fault}`
      : `Try \`tick: ${next}\` in the timing: that search met a limit.`
  return `${found}: ${why}. ${advice}${next && !isOfTies && !fault ? ` ${coarseClocksText(tick)}` : ''}`
}

/** Advises rescaling time, because a tick of 1 ms needs no refinement, so a single search gives a verdict. */
export const coarseClocksText = (tick: number): string =>
  `For a verdict on clocks that count in steps of ${tick} ms, divide all times by ${tick}: those in the timing, and those in the code.`

/** The options whose bounds truncated a search; `undefined` if only `within` did. */
export function boundsOf({ model: { protocol, coverage }, border }: Search): string[] | undefined {
  if (coverage.excesses.size === 0 && !border.isCutByApart) return undefined
  const ofChildren = [...coverage.excesses.values()].map(
    ({ role, name, max }) => `\`actors: { ${keyText(name)}: { max: ${max} } }\` of ${role}`,
  )
  const hasCut = unprepared(protocol).within && (!border.isCutByApart || border.cutFacts.met.length > 1)
  return [...(hasCut ? ['`within`'] : []), ...(border.isCutByApart ? ['`growing.apart`'] : []), ...ofChildren.sort()]
}

/** Explains that a verdict is `unknown` because the property or a condition reads ids, which rules out reuse. */
export const withReadsIdsExplanation = (property: PropertyReport): PropertyReport => ({
  ...property,
  text: `${property.text} ${readIdsText}`.trim(),
  hints: [{ kind: 'readIds' }, ...(property.hints ?? []).filter(({ kind }) => kind === 'partlyJudged')],
})

const readIdsText =
  'New ids keep making new states, and reusing old ones proves nothing here, because the property or a condition ' +
  'depends on their values. Bound the loop that makes them, or do not read them.'
