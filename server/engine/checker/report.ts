import { withNextSteps } from '../../audits/advice/nextSteps.js'
import { orderWarnings } from '../../audits/advice/orderWarnings.js'
import { reasonsFrom } from '../../audits/assumptions/impossibleFaults.js'
import { actorWarnings, timerWarnings } from '../../audits/vacuity/actorWarnings.js'
import { exercisedBy, gapsOf } from '../../audits/vacuity/exercised.js'
import { untestedIn } from '../../audits/vacuity/searched.js'
import { assuming, assumptionText } from '../../common/wire/assumptions.js'
import type { Growing } from '../../common/wire/estimate.js'
import { coveredText } from '../../common/wire/hunt.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import {
  type CheckReport,
  type ExercisedRole,
  type LimitReport,
  type PropertyReport,
  unknownVacuity,
  type Verdict,
} from '../../common/wire/report.js'
import { listed, number, plural, rounded } from '../../common/wire/text/amounts.js'
import { distanceText } from '../../common/wire/trace/reason.js'
import { pure } from '../confinement/index.js'
import {
  awaitedNames,
  isAlmostSure,
  isImplied,
  type KnownProperty,
  propertiesOf,
  propertyOf,
} from '../properties/index.js'
import {
  type CheckOptions,
  defaultMemory,
  type Ended,
  type EndedEarly,
  endlessSeconds,
  estimateOf,
  type Finding,
  isOfPathsIn,
  type Liveness,
  mayPend,
  type Search,
  type SearchOptions,
  type ShownRun,
  secondsOf,
  unprepared,
} from '../search/index.js'
import { columnFaults, columnUsesOf, judgeReach, prefixOf, reachOf } from '../semantics/index.js'
import { isMinimal, machinesOf, placeIn, traceOf } from '../traces/index.js'
import { assumptionsOf, searchAssumptions, timerAssumptions } from './declared/assumptions.js'
import { impossibleFaults } from './declared/impossibleFaults.js'
import { pathVerdict } from './pathVerdict.js'
import {
  allVisited,
  boundsOf,
  noneSatisfies,
  provedFrom,
  roundingText,
  searchedSteps,
  sentenceOf,
  stoppedAt,
} from './sentences.js'
import { deadEndVerdict, unreachableVerdict } from './stateVerdicts.js'

/**
 * @param runs runs by property, shown in place of the runs that the search found
 * @param seconds wall time of the search
 */
export function reportOf(
  search: Search,
  liveness: Liveness,
  runs: ReadonlyMap<string, ShownRun>,
  options: SearchOptions,
  ended: EndedEarly,
  seconds: number,
): CheckReport {
  const [{ model }, { counts, levelEnds }] = [search, search.result]
  const { protocol } = model
  const ofSearch = limitsMet(search, options, ended.search, ended.isDiskFull)
  const complete = search.done && ofSearch.length === 0
  // A mutant may lack the very statement that sets a column.
  const columns = options.untilViolation ? [] : columnFaults(columnUsesOf(model.nodes), protocol)
  const hasAllRows = complete || Boolean(search.schedule.proved?.size)
  const earlyThrows = complete ? judgeReach(reachOf(model.nodes)) : []
  const limits = ofSearch.length === 0 ? limitsMet(search, options, ended.paths) : ofSearch
  const impossible = impossibleFaults(protocol, complete ? reasonsFrom(search) : {})
  const untestedOf = untestedIn(search, options, impossible, columns)
  const unjudged = liveness.finished ? [] : liveness.undecided
  const judgedStates = ended.judgedStates ?? 0
  const properties: Record<string, PropertyReport> = {}
  for (const [name, property] of propertiesOf(protocol)) {
    const finding = search.findings.find((found) => found.property === name)
    const { kind, decidedBy, demand } = property
    const proof = search.schedule.proved?.get(name)
    const isCovered = search.schedule.proved ? proof !== undefined : complete
    const isUnjudged = unjudged.includes(name)
    const unknown = isUnjudged
      ? unjudgedText(search, limits, judgedStates)
      : isCovered
        ? undefined
        : unknownText(search, limits, property)
    const isOfPaths = decidedBy === 'path' || (finding === undefined && mayPend(model, name))
    const judged =
      property.kind === 'noDeadEnd'
        ? deadEndVerdict(liveness, name, property.states, unknown)
        : property.kind === 'noUnreachableState'
          ? unreachableVerdict(search, property.states, unknown)
          : demand && isOfPaths
            ? pathVerdict(liveness, name, demand, unknown)
            : judge(search, property, finding, unknown, runs.get(name), proof?.facts)
    if (isImplied(property) && isFoundByChance(search, name, judged.trace)) {
      properties[name] = { kind, verdict: 'unknown', text: '', asExpected: false }
      continue
    }
    const expected = options.expect?.[name]
    const untested = judged.verdict === 'holds' && !judged.trace ? untestedOf(name, property) : []
    if (judged.verdict === 'holds' && demand && isOfPaths && isAlmostSure(model.protocol, property))
      untested.unshift({ kind: 'almostSure' })
    properties[name] = {
      kind,
      ...judged,
      ...(untested.length > 0 && { untested }),
      ...(proof && { proof }),
      ...(judged.verdict === 'unknown' && search.sampled && !search.schedule.hunt && { hints: [{ kind: 'walks' }] }),
      ...(judged.verdict === 'unknown' && search.model.starts.areDrawn && { hints: [{ kind: 'drawnStarts' }] }),
      ...(judged.verdict === 'unknown' && isUnjudged && { hints: [{ kind: 'partlyJudged', states: judgedStates }] }),
      ...(expected && { expected }),
      asExpected: judged.verdict === (expected ?? 'holds'),
    }
  }
  // If a limit keeps states out, the sizes of the levels say nothing about the whole state space.
  const isUncut = search.shortest && !counts.cutByDepth && !counts.cutByInFlight
  const estimate =
    isUncut && limits.length > 0 && !search.done && !ended.growing
      ? estimateOf([0, ...levelEnds], counts.distinct, seconds > 0 ? counts.distinct / seconds : 0)
      : undefined
  const open = Object.keys(properties).filter((name) => properties[name].verdict === 'unknown' && properties[name].text)
  const hidesLiveness = open.length > 0 && open.every((name) => isOfPathsIn(model, name))
  const growing = ended.growing && { ...ended.growing, ...(hidesLiveness && { hidesLiveness }) }
  const advised = limits.map((limit) => (hidesLiveness ? withoutBound(limit, growing) : withBound(limit, growing)))
  const verdicts = Object.values(properties).map(({ verdict }) => verdict)
  const roles = exercisedBy(search)
  // Tables that also have steps which no run takes only tell what never happens.
  const hasOtherSteps = search.reductions?.proofs || search.reductions?.macroSteps || prefixOf(protocol)
  const neverFalse = complete && !search.distributedResult ? model.coverage.neverFalse() : []
  const vacuity = search.reductions?.partialOrder
    ? unknownVacuity
    : {
        ...gapsOf(model),
        ...(neverFalse.length > 0 && { neverFalse }),
        ...(roles && { transitions: neverTaken(roles) }),
        antecedents: [],
      }
  // The bound on children has its own record, and only if some state was excluded.
  const assumed = { ...protocol, within: unprepared(protocol).within }
  const warnings = [
    ...earlyThrows,
    ...columns.flatMap(({ message, stack, needsAllRows }) =>
      needsAllRows && !hasAllRows ? [] : message + placeIn(stack),
    ),
    ...actorWarnings(model, complete ? vacuity.unsentMessages : []),
    ...timerWarnings(model),
    ...orderWarnings(model),
  ]
  return {
    type: 'check',
    version: 1,
    protocol: protocol.name,
    ...assuming([
      ...assumptionsOf(assumed, search.stepFacts.sendsSeveral, impossible, model.nodes),
      ...searchAssumptions(search),
    ]),
    ...(impossible.length > 0 && { impossibleFaults: impossible }),
    ...(warnings.length > 0 && { warnings }),
    verdict: overall(verdicts, complete),
    asExpected: verdicts.length ? Object.values(properties).every((property) => property.asExpected) : complete,
    properties,
    statistics: statisticsOf(search, seconds, complete),
    limits: withNextSteps(advised, { ...ended, search, options, seconds, properties }),
    ...(estimate && { estimate }),
    ...(ended.large && (limits.length > 0 || complete) && { large: ended.large }),
    ...(growing && limits.length > 0 && { growing }),
    vacuity,
    ...(roles && !hasOtherSteps && { exercised: roles }),
    machines: machinesOf(protocol),
  }
}

/** The verdicts on the properties that are violated in a part of the states. */
export function violationsIn(liveness: Liveness): Record<string, Omit<PropertyReport, 'asExpected'>> {
  const verdicts = liveness.undecided.map((name) => {
    const property = propertyOf(liveness.search.model.protocol, name)!
    const unknown = 'The search goes on.'
    const judged =
      property.kind === 'noDeadEnd'
        ? deadEndVerdict(liveness, name, property.states, unknown)
        : pathVerdict(liveness, name, property.demand!, unknown)
    return [name, { kind: property.kind, ...judged }] as const
  })
  return Object.fromEntries(verdicts.filter(([, { trace }]) => trace))
}

/**
 * Was the run found in the last, unfinished level, for a property that the search does not wait for? With a different
 * number of threads, the search might have missed it.
 */
const isFoundByChance = (search: Search, name: string, trace: PropertyReport['trace']): boolean =>
  trace !== undefined &&
  search.result.endedInLevel &&
  search.result.levelEnds.length > 0 &&
  searchedSteps(trace) >= search.result.counts.depth &&
  !awaitedNames(search.model.protocol).includes(name)

function statisticsOf(search: Search, seconds: number, complete: boolean): CheckReport['statistics'] {
  const { distinct, generated, depth, outside, localSteps, configurations } = search.result.counts
  const bounds = outside > 0 && boundsOf(search)
  return {
    ...{ distinct, generated, depth, seconds },
    memoryBytes: search.result.bytes,
    outside,
    ...(bounds && { bounds }),
    missProbability: search.storage?.missProbability ?? 0,
    ...{ localSteps, configurations, complete },
    ...(search.result.endedInLevel && { wholeLevels: true }),
    ...(search.storage && { storage: search.storage }),
    ...(search.reductions && { reductions: search.reductions }),
    ...(search.schedule.hunt && { hunt: search.schedule.hunt }),
  }
}

const neverTaken = (roles: readonly ExercisedRole[]): string[] =>
  roles.flatMap(({ role, transitions }) =>
    transitions.filter(({ steps }) => steps === 0).map(({ words }) => `${role}: ${words}`),
  )

/** The report with more warnings. They come first, because a view that is folded shows only one. */
export function withWarnings<Report extends Pick<CheckReport, 'warnings'>>(
  report: Report,
  more: ReadonlySet<string>,
): Report {
  return more.size === 0 ? report : { ...report, warnings: [...more, ...(report.warnings ?? [])] }
}

/** Verdict of the whole check, from those of its properties. */
export function overall(verdicts: readonly Verdict[], complete: boolean): Verdict {
  if (verdicts.includes('violated')) return 'violated'
  if (verdicts.includes('unknown')) return 'unknown'
  return verdicts.length || complete ? 'holds' : 'unknown'
}

/**
 * @param unknown reason why nothing is known if there is no finding; `undefined` if all states are covered
 * @param facts number of facts in the proof, if one covers them
 */
function judge(
  search: Search,
  { isGoal }: KnownProperty,
  finding: Finding | undefined,
  unknown: string | undefined,
  chosen: ShownRun | undefined,
  facts: number | undefined,
): Pick<PropertyReport, 'verdict' | 'text' | 'trace'> {
  if (finding) {
    const shown = chosen ?? pure(() => search.runTo(finding))
    const text = sentenceOf(shown.run, shown.finding, isMinimal(shown) ? shown : undefined)
    const trace = traceOf(search, finding, isGoal ? 'witness' : 'violation', text, shown)
    const steps = `${plural(searchedSteps(trace), 'step')}${trace.given ? ` after the ${number(trace.given)} of \`from\`` : ''}`
    const shortest = trace.shortest ? ' There is no shorter way to get there.' : ''
    const length = trace.steps.length > 0 ? distanceText(trace) : ''
    return isGoal
      ? {
          verdict: 'holds',
          text:
            searchedSteps(trace) > 0
              ? `A state that satisfies it is reached in ${steps}.${shortest}${roundingText(search, 'this run')}`
              : `The ${trace.given ? 'state after `from`' : 'initial state'} satisfies it.`,
          trace,
        }
      : { verdict: 'violated', text: `${trace.text}${length}${roundingText(search)}`, trace }
  }
  if (unknown !== undefined) return { verdict: 'unknown', text: unknown }
  const { outside } = search.result.counts
  if (isGoal) {
    const timers = listed(timerAssumptions(search.model.protocol).map(assumptionText))
    const unreached = facts === undefined ? noneSatisfies(search) : `No state satisfies it, ${provedFrom(facts)}`
    const none = `${unreached}${timers && `, as long as ${timers}`}`
    if (outside === 0) return { verdict: 'violated', text: `${none}.` }
    return {
      verdict: 'unknown',
      text: `${none}, but ${stoppedAt(search)}, and a state outside of the bound may satisfy it.`,
    }
  }
  const covered = facts === undefined ? allVisited(search) : `It holds ${provedFrom(facts)}`
  return { verdict: 'holds', text: `${covered}${outside > 0 ? `; ${stoppedAt(search)}` : ''}.` }
}

function unknownText(search: Search, limits: readonly LimitReport[], { isGoal }: KnownProperty): string {
  const found = isGoal ? 'No such state was found' : 'No violation was found'
  if (search.schedule.hunt) {
    return coveredText(isGoal === true, search.schedule.hunt, search.result.counts.distinct)
  }
  if (search.sampled) {
    return `${found} on walks through ${number(search.result.counts.distinct)} different states. Random walks cannot prove that there is none.`
  }
  const [only] = limits
  if (search.storage && search.done && limits.length === 1 && only.limit === 'fingerprints') {
    const chance = rounded(search.storage.missProbability, 2)
    return `${found} in ${plural(search.result.counts.distinct, 'state')}, and none was left. But the states were stored as fingerprints, so one may have been missed: the probability is ${chance}.`
  }
  const why = namesOf(limits)
  return `${found} in ${plural(search.result.counts.distinct, 'state')}${why ? `, but ${why}` : ' so far'}.`
}

/** For a liveness property whose paths were not judged in all states. @param judged number of the first states in which they were */
function unjudgedText({ result, storage }: Search, limits: readonly LimitReport[], judged: number): string {
  const visited = plural(result.counts.distinct, 'state')
  const extent =
    judged > 0
      ? `No violation was found in the first ${number(judged)} of ${visited}, and the others were not judged`
      : `The search has found ${visited}, but has not judged the runs through them`
  if (storage) return `${extent}. Liveness properties need states that are stored exactly.`
  const why = namesOf(limits)
  return `${extent}${why && `, because ${why}`}.`
}

/** Whoever has interrupted the check says so: the cell, or the command. */
const namesOf = (limits: readonly LimitReport[]): string =>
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

/** Adds growth that was found after the search. It refutes an estimate of the rest, and the advice to raise a limit. */
export function withGrowth({ estimate: _, ...report }: CheckReport, found: Growing): CheckReport {
  if (report.growing) return { ...report, growing: found }
  const open = Object.values(report.properties).filter(({ verdict, text }) => verdict === 'unknown' && text)
  const hidesLiveness = open.every(({ kind }) => traitsOf(kind).decidedBy === 'path')
  if (hidesLiveness) return { ...report, growing: { ...found, hidesLiveness } }
  return { ...report, growing: found, limits: report.limits.map((limit) => withBound(limit, found)) }
}

/** Advises a bound instead of more time or a higher limit, if the state space is infinite or seems to be. */
function withBound(limit: LimitReport, growing: Growing | undefined): LimitReport {
  if (!growing || limit.limit === 'fingerprints') return limit
  if (growing.endless) return { ...limit, advice: 'Add a bound: without one, the search cannot finish.' }
  const guess = 'Add a bound: without one, the search may never finish.'
  if (limit.limit === 'cancelled') return { ...limit, advice: guess }
  return limit.limit === 'seconds' ? { ...limit, advice: `${guess} If the model is finite, raise \`seconds\`.` } : limit
}

/** For liveness properties: a bound cuts the endless runs that decide them. */
function withoutBound(limit: LimitReport, growing: Growing | undefined): LimitReport {
  const { limit: name, value } = limit
  if (growing?.endless && name !== 'fingerprints')
    return { ...limit, advice: 'No higher limit lets the search finish.' }
  if (name === 'memory') return { ...limit, advice: 'To go on, check fewer nodes, or lower the budgets.' }
  return name === 'states' || name === 'inFlight' ? { ...limit, advice: `Raise \`${name}\` above ${value}.` } : limit
}

function limitsMet(search: Search, options: CheckOptions, ended: Ended | undefined, isDiskFull = false): LimitReport[] {
  const met: LimitReport[] = []
  const { counts } = search.result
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
    met.push({ limit: 'states', value: states, cut: search.result.queue, advice })
  }
  const cut = search.result.queue
  if (ended === 'seconds' || ended === 'endless') {
    const value = ended === 'endless' ? endlessSeconds : seconds
    met.push({ limit: 'seconds', value, cut, advice: `Raise \`seconds\` above ${value}.` })
  }
  // The core's memory is limited to the default, even if the option allows more.
  const most = Math.min(memory, defaultMemory)
  const raise = memory < defaultMemory ? `raise memory (bytes) above ${memory}, or ` : ''
  if (ended === 'memory') {
    const advice = `To go on, ${raise}bound the model with smaller budgets or \`within\`.`
    met.push({ limit: 'memory', value: most, cut, advice })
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
    met.push({ limit: 'fingerprints', ...(!asked && { value: most }), cut: 0, advice })
  }
  if (ended === 'cancelled')
    met.push({ limit: 'cancelled', cut, advice: 'Give the check more time to explore further.' })
  return met
}
