/**
 * Groups violations by their causes: each violation is shrunk, and violations with the same causal skeleton have the
 * same cause. Then the checker looks for shorter runs.
 */

import { omit } from 'es-toolkit'
import type { Protocol } from '../../../../protocols/model/index.js'
import { actionTraits } from '../../../common/report/actionKinds.js'
import type { Cause, ShorterRun } from '../../../common/report/simulation/campaign.js'
import { mapMessages, messagesOf } from '../../../common/report/trace/actions.js'
import type { Trace, TraceStep } from '../../../common/report/trace/trace.js'
import { countIn } from '../../../common/util/collections.js'
import { interruptGraceMs, realTimers } from '../../../engine/confinement/index.js'
import { directlyBefore } from '../../../engine/traces/writer.js'
import { hashOfText } from '../run/memory.js'
import type { Options, Setting } from '../setting.js'
import type { SmallTrace } from '../shrinking/shrinking.js'
import { chaosTexts } from '../worldText.js'
import type { Runner } from './runner.js'
import { enough, isForChecker, shorterRun } from './shorter.js'
import type { Tally } from './tally.js'
import type { Shrinking, Shrunken } from './work.js'

/** A violation with the result of its shrinking. */
type Shrunk = Shrinking & Shrunken

/** The violations of one property, grouped by root cause. */
export interface Compared {
  /** One entry for each group of similar violations, the largest group first. */
  readonly causes: readonly Cause[]
  /** Number of runs that were compared. */
  readonly compared: number
  /** The monitor's own sentence about the shrunk run of the first violation, if that run is shown. */
  readonly said?: string
}

/** For each property, by name: its violations, grouped by root cause. */
export type Causes = ReadonlyMap<string, Compared>

/** Maximum number of seeds listed for one group of similar violations. */
const maxSeeds = 100
/** The checker looks for a shorter counterexample for at most this many groups of violations of a property. */
const maxAsked = 5

/** Default budgets: steps for shrinking violations, and states for the checker's search for shorter runs. */
const defaults = { shrink: 2_000_000, shortest: 200_000 }

/**
 * Finds the causes of the earliest violations: as many as the budget allows, and at least one for each property. The
 * budget is in steps and states rather than time, so that a campaign finds the same causes on every host. If
 * cancelled, returns what is known so far.
 *
 * @param progress called with the number of states that the checker has searched for a shorter run
 */
export async function causesOf(
  { protocol, triggers }: Setting,
  { shrink = defaults.shrink, shortest, signal, from }: Options,
  { violations }: Tally,
  runners: readonly Runner[],
  progress: (property: string, states: number) => void,
): Promise<Causes> {
  const all = await shrunkBy(runners, inTurn(violations), shrink, signal)
  // A shorter run would ignore the conditions of the timeline, and the limits of queues.
  const mayShorten = triggers.size === 0 && !protocol.capacity
  // The checker would look for a run from the initial state.
  let left = from || !mayShorten ? 0 : (shortest ?? defaults.shortest)
  const causes = new Map<string, Compared>()
  for (const property of new Set(violations.map((each) => each.property))) {
    const own = all.filter((each) => each.property === property).sort((a, b) => a.plan.number - b.plan.number)
    const found: Grouped[] = []
    for (const group of grouped(own, (each) => shapeOf(protocol, each))) {
      const { small } = smallestOf(group)
      const isAsked =
        small && found.length < maxAsked && left > 0 && isForChecker(protocol, property) && !signal?.aborted
      const asked =
        isAsked &&
        (await shorterRun(protocol, small, statesFor(small, left, shortest), signal, (states) =>
          progress(property, states),
        ))
      if (asked) left -= asked.states
      const known = mayShorten && small?.timeless ? enough(small.timeless.trace, false) : undefined
      found.push({ group, checker: asked ? asked.answer : known })
    }
    const shown = merged(found)
    const { trace, said } = own[0]?.small ?? {}
    const isShown = said !== undefined && shown.some((cause) => cause.trace === trace)
    causes.set(property, { causes: shown.map(withoutUntimedClaims), compared: own.length, ...(isShown && { said }) })
  }
  return causes
}

/**
 * Needless steps and late messages come from replays without time. That is good enough to group runs, but the simulated
 * world may not let a timer be skipped, or a message come sooner.
 */
function withoutUntimedClaims(cause: Cause): Cause {
  if (!cause.trace) return cause
  const steps = cause.trace.steps.map((step) => (step.inCone === false ? { ...step, inCone: true } : step))
  const trace = omit(cause.trace, ['blame'])
  return { ...cause, trace: mapMessages({ ...trace, steps }, ({ lateFor: _, ...message }) => message) }
}

/**
 * Number of states that the checker may search. If the violation takes more than 100 steps, the checker cannot reach it
 * from the start, so the search is short and finds only a much shorter run.
 */
const statesFor = ({ actions, timeless }: SmallTrace, left: number, asked: number | undefined): number =>
  asked === undefined && (timeless?.actions ?? actions).length > 100 ? Math.min(left, 20_000) : left

/** Violations with the same causal structure, and the result of the checker's search for a shorter run. */
interface Grouped {
  readonly group: readonly Shrunk[]
  readonly checker: ShorterRun | undefined
}

/**
 * Merges groups whose shortest known traces have the same kinds of steps and faults. The most frequent cause comes
 * first.
 */
function merged(all: readonly Grouped[]): Cause[] {
  const same = grouped(all, ({ group, checker }) => {
    const { small } = smallestOf(group)
    const story = checker?.trace ?? small?.timeless?.trace ?? small?.trace
    return small && story ? `${eventsOf(story)} ${faultsOf(story) || faultsOf(small.trace)}` : 'not shown'
  })
  const causes = same.map((alike) => {
    const group = alike.flatMap((each) => each.group).sort((a, b) => a.plan.number - b.plan.number)
    const of = smallestOf(group)
    return causeOf(group, of, alike.find((each) => each.group.includes(of))?.checker)
  })
  // The sort is stable, so causes with equal counts keep the order of the runs.
  return causes.sort((a, b) => b.count - a.count)
}

/** The first violation of each property, then the second of each, and so on. */
function inTurn(violations: readonly Shrinking[]): Shrinking[] {
  const counts = new Map<string, number>()
  return violations
    .map((each) => ({ each, turn: countIn(counts, each.property) }))
    .sort((a, b) => a.turn - b.turn)
    .map(({ each }) => each)
}

/**
 * Shrinks violations: the first one of each property in any case, the others until `steps` steps have been tried.
 * Runners work ahead, but the results are selected in the order of the violations, so that the number and the speed of
 * the runners do not matter.
 */
async function shrunkBy(
  runners: readonly Runner[],
  wanted: readonly Shrinking[],
  steps: number,
  signal: AbortSignal | undefined,
): Promise<Shrunk[]> {
  const first = new Set(wanted.map(({ property }) => property)).size
  const done: (Shrunken | undefined)[] = []
  /** Length of the finished prefix of the list of violations, and the steps that it took. */
  let known = 0
  let spent = 0
  let next = 0
  const [own] = runners
  const serve = async (runner: Runner) => {
    // After a stop, only this thread goes on, and only with the first violation of each property.
    const isWanted = () => (signal?.aborted ? runner === own && next < first : next < first || spent < steps)
    while (next < wanted.length && isWanted()) {
      const place = next++
      done[place] = await runner.shrink(wanted[place], steps).catch(() => own.shrink(wanted[place], steps))
      for (let ready = done[known]; ready; ready = done[known]) {
        spent += ready.spent
        known++
      }
    }
  }
  const [here, ...elsewhere] = runners.map(serve)
  await Promise.all([here, untilStopped(Promise.all(elsewhere), signal)])
  let before = 0
  return wanted.flatMap((each, place) => {
    const shrunken = done[place]
    // If shrinking was cut short, the result says little about the cause, so it counts only for the first violation of
    // a property.
    const counts = place < first || (before < steps && (shrunken?.spent ?? 0) < steps)
    before += shrunken?.spent ?? 0
    if (shrunken) return counts ? [{ ...each, ...shrunken }] : []
    // Stopped before the trace was complete. The seed still leads to the violation.
    return place < first ? [{ ...each, small: undefined, spent: 0 }] : []
  })
}

/** Waits for the work of other threads. They do not notice a stop, so then it waits only for a moment. */
async function untilStopped(work: Promise<unknown>, signal: AbortSignal | undefined): Promise<void> {
  const { promise: stopped, resolve } = Promise.withResolvers<void>()
  const stop = () => realTimers.setTimeout(resolve, interruptGraceMs)
  if (signal?.aborted) stop()
  else signal?.addEventListener('abort', stop)
  await Promise.race([work, stopped])
  signal?.removeEventListener('abort', stop)
}

/**
 * Key of a violation's cause: the causal skeleton of its trace. If a smaller trace without time is known, the key is
 * the skeleton of that trace, with the kinds of faults.
 */
function shapeOf({ network }: Protocol, { small }: Shrunk): string {
  if (!small) return 'not shown'
  const { trace, timeless } = small
  const isInOrder = network.order === 'fifo'
  if (!timeless) return skeletonOf(trace, isInOrder)
  return `${skeletonOf(timeless.trace, isInOrder)} ${faultsOf(timeless.trace) || faultsOf(trace)}`
}

/** @returns groups of values with equal keys, the largest first; groups of equal size keep their order */
function grouped<T>(all: readonly T[], keyOf: (each: T) => string): T[][] {
  return [...Map.groupBy(all, keyOf).values()].sort((a, b) => b.length - a.length)
}

function smallestOf(group: readonly Shrunk[]): Shrunk {
  const length = ({ small }: Shrunk) => small?.trace.steps.length ?? Number.POSITIVE_INFINITY
  return group.reduce((best, each) => (length(each) < length(best) ? each : best))
}

/** The report's entry for a group of similar violations, built from its representative. */
const causeOf = (
  group: readonly Shrunk[],
  { plan, run, property, small }: Shrunk,
  checker: ShorterRun | undefined,
): Cause => ({
  count: group.length,
  seeds: group.slice(0, maxSeeds).map((each) => each.plan.seed),
  seed: plan.seed,
  ...(run.chaos && { chaos: run.chaos, chance: chaosTexts(run.chaos).join(', ') }),
  at: run.violations.find((each) => each.property === property)?.at ?? run.time,
  steps: small?.steps ?? 0,
  ...(small && { trace: small.trace }),
  ...(checker && { checker }),
})

// The causal skeleton of a trace: the kinds of its steps, and which step happened before which. Names of nodes,
// contents of messages and the order of independent steps are not part of it.

/**
 * @param inOrder whether the network keeps messages in order @returns a text that is equal for traces with the same
 * skeleton
 */
function skeletonOf(trace: Trace, inOrder: boolean): string {
  const before = directlyBefore(trace, inOrder)
  /** For each step: digest of its label and of everything that happened before it. */
  const pasts: string[] = []
  const inside: string[] = []
  trace.steps.forEach((step, index) => {
    const past = before[index].map((earlier) => pasts[earlier]).sort()
    pasts.push(digest([labelOf(step, trace), ...past].join('\n')))
    if (step.inCone !== false) inside.push(pasts[index])
  })
  return digest(inside.sort().join('\n'))
}

/** Digest of the kinds of steps in a trace, regardless of their order. */
function eventsOf(trace: Trace): string {
  const labels = trace.steps.map((step) => labelOf(step, trace))
  return digest(labels.sort().join('\n'))
}

/** The kinds of faults in a trace, each once. */
function faultsOf(trace: Trace): string {
  const faults = trace.steps.filter(({ action }) => actionTraits(action.type).isDisruption || action.type === 'event')
  const all = faults.map(({ action }) => `${action.type} ${roleOf(action, trace)}`)
  return [...new Set(all)].sort().join()
}

function labelOf({ action, sent, transitions }: TraceStep, trace: Trace): string {
  const role = roleOf(action, trace)
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
    case 'lose':
      return `${action.type} ${messagesOf(trace).get(action.message)?.type} ${role} ${transitions.join('; ')}`
    case 'timer':
      return `timer ${action.timer} ${role} ${transitions.join('; ')}`
    case 'input':
      return `input ${(action.event as { type?: unknown }).type} ${role}`
    case 'byzantine':
      return `byzantine ${role} ${sent.map(({ type }) => type).join()}`
    default:
      return `${action.type} ${role}`
  }
}

const roleOf = (action: TraceStep['action'], { nodes }: Trace): string | undefined =>
  'node' in action ? nodes.find(({ id }) => id === action.node)?.role : ''

/** Hash of a text with 64 bits, in hexadecimal. */
const digest = (text: string): string =>
  [hashOfText(text), hashOfText(` ${text}`)].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('')
