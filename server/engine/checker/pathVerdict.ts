/** Computes the verdict of a liveness property, and the text that explains the verdict. */

import type { Protocol } from '../../../protocols/model/index.js'
import type { PathDemand } from '../../common/report/propertyKinds.js'
import type { PropertyReport } from '../../common/report/report.js'
import { listed } from '../../common/util/amounts.js'
import { assumptionText } from '../../common/wording/assumptions.js'
import { distanceText } from '../../common/wording/trace/reason.js'
import type { Hurriable } from '../confinement/index.js'
import { fairnessFor, isAlmostSure, propertyOf } from '../properties/index.js'
import type { FairViolation, Liveness, Search } from '../search/index.js'
import { traceWriter } from '../traces/index.js'
import { fairnessAssumptions, fairRunsText, luckText } from './fairnessText.js'
import { allVisitedText, boundsOf, hasFromPrefix, roundingText, stoppedAtText, trappedText } from './sentences.js'

/** @param unknown the text to report if no violation was found; `undefined` if all states were explored */
export function* pathVerdict(
  { search, violations, traps, timelocked, blockedByTimeouts, violatedOnlyInTicks, pendingAtBounds }: Liveness,
  name: string,
  demand: PathDemand,
  unknown: string | undefined,
): Hurriable<Pick<PropertyReport, 'verdict' | 'text' | 'trace' | 'hints'>> {
  const { protocol } = search.model
  const property = propertyOf(protocol, name)!
  const fairness = fairnessFor(protocol, property)
  const fairRuns = fairRunsText(protocol, fairness)
  const own = 'options' in property && property.options?.fairness
  const assumed = own
    ? ` Assumed for this property: ${fairnessAssumptions(protocol, fairness).map(assumptionText).join('; ')}.`
    : ''
  // A truncated search may have missed a shorter violation.
  const isUncut = () => unknown === undefined && search.outside === 0 && !exhaustedTimer(search)
  const { clock } = search.model
  const inTicks = clock && demand === 'possible' ? ` This assumes that ${assumptionText({ kind: 'wholeTicks' })}.` : ''
  const trap = traps.get(name)
  if (trap) {
    const text = `${trappedText(search, trap, isUncut() && !search.model.premature)}, ${consequences[demand](name)}.`
    const trace = yield* traceWriter().trapTraceOf(
      search,
      name,
      trap,
      text,
      search.shortest && isUncut() && !search.model.premature,
    )
    const length = trace.steps.length > 0 ? distanceText(trace) : ''
    const note = ' A way that needs a fault does not count.'
    return { verdict: 'violated', text: `${text}${length}${note}${roundingText(search)}${inTicks}`, trace }
  }
  const violation = violations.find(({ property }) => property === name)
  if (violation) {
    const text = lassoText(search, violation)
    const fair = violation.loop.length > 0 && fairRuns ? ` This run is fair: ${fairRuns}.` : ''
    const luck = luckText(search, fairness, violation, isUncut())
    const isShortest = search.shortest && isUncut() && !search.model.relative?.gaps?.areMet
    const trace = yield* traceWriter().lassoTraceOf(search, violation, text, isShortest)
    const length = hasStem(search, violation) ? distanceText(trace) : ''
    return {
      verdict: 'violated',
      text: `${text}${fair}${length}${luck}${risingCountersText(violation)}${roundingText(search)}${assumed}`,
      trace: trace.reason ? { ...trace, reason: `${trace.reason}${luck}` } : trace,
    }
  }
  if (violatedOnlyInTicks.includes(name)) return unknownForRandomDelays(clock!.tick, unknown)
  if (unknown !== undefined) return { verdict: 'unknown', text: unknown }
  if (timelocked.includes(name)) return { verdict: 'unknown', text: zenoText, hints: [{ kind: 'zeno' }] }
  if (blockedByTimeouts.includes(name)) return { verdict: 'unknown', text: timerBlockedText }
  const pending = pendingAtBounds.get(name)
  const timer = pending ? [...pending.timers].sort()[0] : exhaustedTimer(search)
  if (timer !== undefined) {
    const text = `No violation was found, but there may be one in which timer ${timer} fires more often than \`timers\` allows. Raise its budget, or remove it.`
    return { verdict: 'unknown', text }
  }
  // A liveness property may hold relative to `within`, but not relative to other bounds, which may be mere defaults.
  const isExcused = pending?.isOutside === false && !boundsOf(search)
  if (search.outside > 0 && !isExcused) return { verdict: 'unknown', text: beyondBoundText(search) }
  const untruncated = isUncut() ? '' : ', and no run is truncated while its goal is pending'
  return {
    verdict: 'holds',
    text: `${guaranteeText(protocol, name)} ${allVisitedText(search)}${untruncated}.${assumed}${inTicks}`,
  }
}

const hasStem = (search: Search, { stem }: FairViolation): boolean => hasFromPrefix(search) || stem.length > 1

/** The sentence that says how a lasso violates its property. */
export function lassoText(search: Search, violation: FairViolation): string {
  const { property, loop } = violation
  const lead =
    loop.length > 0
      ? `The last ${loop.length === 1 ? 'step repeats' : `${loop.length} steps repeat`} forever`
      : `${hasStem(search, violation) ? 'In the last state' : 'In the initial state'} nothing more needs to happen`
  return `${lead}, and ${consequences[propertyOf(search.model.protocol, property)!.demand!](property)}.`
}

export function risingCountersText({ recurrence }: FairViolation): string {
  const keys = recurrence?.rising?.keys
  if (!keys) return ''
  const change =
    keys.length > 0 ? `Each round raises ${listed(keys.map((key) => `\`${key}\``))}` : 'Each round has later times'
  return ` ${change}. This assumes that the same steps repeat with any larger numbers, which was probed, not proved.`
}

/** The verdict for a loop that may exist only because random delays are whole ticks. See {@link pathVerdict}. */
function unknownForRandomDelays(
  tick: number,
  unknown: string | undefined,
): Pick<PropertyReport, 'verdict' | 'text' | 'hints'> {
  let next = Math.floor(tick / 2)
  while (tick % next !== 0) next--
  const doubt = `It fails if random delays are whole ticks of ${tick} ms, but a delay between two ticks may end that loop.`
  const advice = `Try \`tick: ${next}\` in the timing, with a higher limit on states: \`tick: 1\` leaves no such doubt.`
  const text = [unknown, doubt, advice].filter(Boolean).join(' ')
  return { verdict: 'unknown', text, hints: [{ kind: 'tick', tick, next, isOfDraws: true }] }
}

/** The sentence that says what a liveness property guarantees if it holds, and under which fairness. */
export function guaranteeText(protocol: Protocol, name: string): string {
  const property = propertyOf(protocol, name)!
  const fairRuns = property.demand === 'possible' ? '' : fairRunsText(protocol, fairnessFor(protocol, property))
  const guarantee = guarantees[property.demand!]
  const inEveryRun = ['once', 'again', 'right answers'].includes(property.demand!) ? ' in every run' : ''
  const almostSure = `With probability 1, ${guarantee[0].toLowerCase()}${guarantee.slice(1)}`
  return `${isAlmostSure(protocol, property) ? almostSure : guarantee + inEveryRun}${fairRuns && `, as long as ${fairRuns}`}.`
}

/** The name of the first timer whose exhausted budget truncates a run, if any. */
export function exhaustedTimer({ model, states, configurations }: Search): string | undefined {
  const locals = new Int32Array(model.width)
  const { timerBudgets } = model
  return [...timerBudgets.slots.keys()].find((key) => {
    for (let state = 0; state < states.size; state++) {
      configurations.read(states.configuration(state), locals)
      if (timerBudgets.overdrawn(locals).some(({ timer }) => timerBudgets.keyOf(timer.name) === key)) return true
    }
    return false
  })
}

/** Explains that a bound left the verdict unknown, and what to change. */
function beyondBoundText(search: Search): string {
  const { model } = search
  const cut = `No violation was found, but ${stoppedAtText(search)}, and there may be one outside of the bound`
  if (model.coverage.excesses.size > 0)
    return `${cut}. Raise the bound, or limit the events on which children are spawned.`
  const others = boundsOf(search)
  if (others) return `${cut}. Make ${listed(others)} larger.`
  return `${cut}. Remove \`within\`, or replace it with a guard in a machine.`
}

const zenoText =
  'It fails only in runs in which time stands still: steps that take no time repeat forever, while a timer waits. Give one of these steps a delay, or make `delta` larger than 0.'

const timerBlockedText =
  'No violation was found, but `prematureTimeouts` holds a timer back forever, so the runs that decide the property are missing. Let the network come to rest, or remove that budget.'

const guarantees: Record<PathDemand, string> = {
  once: 'It becomes true',
  possible: 'It can still become true from every state, without the help of a fault',
  each: 'The condition always leads to the goal',
  again: 'It becomes true again and again',
  'for ever': 'In every run, it eventually stays true',
  'one value': 'In every run, it eventually settles on one value',
  'not pending': 'The monitor never stays pending forever',
  'right answers': 'If the clients stop writing, their answers eventually agree',
}

const consequences: Record<PathDemand, (name: string) => string> = {
  once: (name) => `“${name}” has never come true`,
  possible: (name) => `the goal of “${name}” is out of reach`,
  each: (name) => `the goal of “${name}” is never reached`,
  again: (name) => `“${name}” is never true again`,
  'for ever': (name) => `“${name}” is false again and again`,
  'one value': (name) => `“${name}” never settles on one value`,
  'right answers': () => 'the answers never agree',
  'not pending': (name) => `the monitor “${name}” stays in states that are tagged pending`,
}
