/** The report of a simulation, made from the tally of its runs. */

import type { Property } from '../../../protocols/model/index.js'
import { availabilityRule } from '../../common/plots/keyFigures.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CoverageReport } from '../../common/report/simulation/campaign.js'
import type {
  Judgement,
  RunRecord,
  RunSummary,
  SimulatedProperty,
  SimulationReport,
} from '../../common/report/simulation/simulation.js'
import { moment, number, plural, timeSpan } from '../../common/util/amounts.js'
import { assuming } from '../../common/wording/assumptions.js'
import { ignoredBySimulation } from '../../engine/checker/index.js'
import { isImplied } from '../../engine/properties/index.js'
import { machinesOf } from '../../engine/traces/index.js'
import type { Causes } from './campaign/causes.js'
import type { Hits, Tally } from './campaign/tally.js'
import { limitOf } from './judging/deadlines.js'
import type { Setting } from './setting.js'
import { worldOf } from './worldText.js'

/** Parts of the report that the tally does not hold. */
export interface ReportParts {
  readonly shown: RunRecord
  readonly causes: Causes
  readonly coverage: CoverageReport
  /** Number of requested runs. */
  readonly asked: number
  /** Real time that the simulation took. */
  readonly seconds: number
  readonly threads: number
  /** The part of that time which this thread has spent in each property, as far as that is measured. */
  readonly millisecondsOf?: ReadonlyMap<string, number>
}

/** A shorter simulation is not worth speeding up. */
const minSlowSeconds = 2

export function slowPropertyOf({
  seconds,
  millisecondsOf,
}: Pick<ReportParts, 'seconds' | 'millisecondsOf'>): Pick<SimulationReport['statistics'], 'slowProperty'> {
  const [name, milliseconds = 0] = [...(millisecondsOf ?? [])].sort(([, one], [, other]) => other - one)[0] ?? []
  const share = Math.min(1, milliseconds / 1000 / seconds)
  return seconds >= minSlowSeconds && share > 0.5 ? { slowProperty: { name, share } } : {}
}

export function reportOf(setting: Setting, tally: Tally, parts: ReportParts): SimulationReport {
  const { shown, seconds, asked, coverage, threads } = parts
  const { protocol, options } = setting
  const { scenario } = options
  const { listed, count, events, metrics, histograms } = tally
  const kinds: (readonly [string, string])[] = [
    ...Object.entries<Property<never>>(protocol.properties).flatMap(([name, property]) =>
      isImplied(property) && !tally.violated.has(name) ? [] : [[name, property.kind] as const],
    ),
    ...Object.keys(options.deadlines ?? {}).map((name) => [name, 'deadline'] as const),
  ]
  const properties = Object.fromEntries(
    kinds.map(([name, kind]) => [name, propertyOf(setting, tally, parts, name, kind)]),
  )
  const world = worldOf(setting, tally)
  const warnings = [...world.warnings, ...[...tally.warnings].sort(), ...ignoredBySimulation(options)]
  return {
    type: 'simulation',
    version: 1,
    protocol: protocol.name,
    ...(scenario && tellsOf(scenario.options, options) && { scenario: scenario.name }),
    seed: listed[0].seed,
    duration: setting.duration / 1000,
    world: [...world.phrases, ...assuming([...tally.standIns.values()]).assumptions.toSorted()],
    ...(world.notSimulated.length > 0 && { notSimulated: world.notSimulated }),
    ...(warnings.length > 0 && { warnings }),
    asExpected: Object.values(properties).every(({ asExpected }) => asExpected),
    properties,
    run: shown,
    runs: listed,
    machines: machinesOf(protocol),
    count,
    asked,
    coverage,
    ...(tally.early > 0 && { endedEarly: tally.early }),
    ...(metrics.availability && { availabilityRule: availabilityRule(options.available !== undefined) }),
    metrics,
    histograms,
    statistics: {
      events,
      seconds,
      eventsPerSecond: seconds > 0 ? Math.round(events / seconds) : 0,
      threads,
      ...slowPropertyOf(parts),
    },
  }
}

function propertyOf(
  setting: Setting,
  tally: Tally,
  { causes }: ReportParts,
  name: string,
  kind: string,
): SimulatedProperty {
  const { expect } = setting.options
  const hits = (traitsOf(kind).isGoal ? tally.reached : tally.violated).get(name)
  const unjudged = tally.unjudged.get(name) ?? { early: 0, whole: 0 }
  const judged = tally.count - unjudged.early - unjudged.whole
  // Among many runs, some may end just after an obligation has begun, as under `drive`. The verdict is about the others.
  const fits = (deadlineOf(setting, name) ?? Number.POSITIVE_INFINITY) <= setting.duration / 1000
  const judgement = judgementOf(kind, hits, judged > 0 && (unjudged.whole === 0 || fits))
  const expected = (expect as Record<string, Judgement | undefined> | undefined)?.[name]
  const at = hits && momentOf(hits.first, name)
  const { said, ...compared } = causes.get(name) ?? { causes: [], compared: 0 }
  return {
    kind,
    judgement,
    text: hits ? hitText(hits, name, kind, tally.count, said) : textOf(setting, tally, name, kind, judgement),
    ...(expected && { expected }),
    // Without an expectation, `not reached` is not a failure, because other runs may reach the state.
    asExpected: expected ? judgement === expected : judgement !== 'violated' && judgement !== 'not judged',
    judged,
    seeds: hits?.seeds ?? [],
    count: hits?.count ?? 0,
    ...(at !== undefined && { at }),
    ...compared,
  }
}

/** Does the scenario's name still describe the run? Names often mention faults or load, which options may override. */
const tellsOf = (scenario: Setting['options'], options: Setting['options']): boolean =>
  (['timeline', 'chaos', 'workload'] as const).every((part) => options[part] === scenario[part])

function judgementOf(kind: string, hits: Hits | undefined, isJudged: boolean): Judgement {
  if (traitsOf(kind).isGoal) return hits ? 'reached' : 'not reached'
  if (hits) return 'violated'
  return isJudged ? 'not violated' : 'not judged'
}

/** Time at which a run reached a property or first violated it, in milliseconds; `undefined` if it did neither. */
const momentOf = ({ reached, violations }: RunSummary, name: string): number | undefined =>
  reached[name] ?? violations.find(({ property }) => property === name)?.at

/**
 * Describes a property that was violated or reached: `It became false after 12.003 s (seed 1). In 4 of 20 runs.`
 *
 * @param said what a monitor says of the shrunk run. The reader sees that run, so its values take precedence.
 */
function hitText({ first, count }: Hits, name: string, kind: string, all: number, said = ''): string {
  const at = momentOf(first, name) as number
  const why = first.violations.find(({ property }) => property === name)?.text ?? 'It was reached.'
  const when = at === 0 ? 'at the start' : `after ${moment(at)}`
  const seed = `(seed ${first.seed}).`
  const { decidedBy } = traitsOf(kind)
  // For these kinds of property the reason is short enough to take the time in the same sentence.
  const isBrief =
    (decidedBy === 'state' && kind !== 'noUnhandledError') || decidedBy === 'step' || decidedBy === 'deadlock'
  const original = isBrief ? `${why.replace(/\.$/, '')} ${when}` : `${why} Seen ${when}`
  const text = `${said && said !== why ? `${said} Seen in a shrunk run` : original} ${seed}`
  return all === 1 ? text : `${text} In ${number(count)} of ${plural(all, 'run')}.`
}

const deadlineOf = ({ options }: Setting, name: string): number | undefined =>
  options.deadlines?.[name]?.time ?? limitOf(options.liveness, name)

/** Text for a property that no run has violated or reached. */
function textOf(setting: Setting, { count, unjudged }: Tally, name: string, kind: string, judgement: Judgement) {
  const runs = count === 1 ? 'this run' : plural(count, 'run')
  if (traitsOf(kind).isGoal) return `Not reached in ${runs}. Only a check can show that it is never reached.`
  if (traitsOf(kind).demand === 'possible')
    return 'Not judged: a run does not show what else was possible. Use `check`.'
  const comesAbout = traitsOf(kind).demand === 'once'
  const { whole = 0, early: short = 0, earliest = 0, latest = 0 } = unjudged.get(name) ?? {}
  if (judgement === 'not violated') {
    const judged =
      count === 1 ? 'this run' : short > 0 ? plural(count - short - whole, 'whole run') : plural(count - whole, 'run')
    const rest = whole > 0 ? ` A deadline that was open at the end of ${plural(whole, 'run')} is not judged.` : ''
    return `${comesAbout ? 'It became true' : 'No violation'} in ${judged}. Other runs may differ.${rest}`
  }
  if (whole === 0) {
    return `Not judged: ${count === 1 ? 'the run' : 'all runs'} ended early, and had no violation until then.`
  }
  const duration = earliest < latest ? `${timeSpan(earliest)} to ${timeSpan(latest)}` : timeSpan(latest)
  const came = comesAbout && count > whole + short ? ` It became true in ${count - whole - short} of ${runs}.` : ''
  const ends = count === 1 ? `this run ends after ${duration}` : `runs end after ${duration}`
  const deadline = deadlineOf(setting, name)
  if (deadline !== undefined) {
    const advice =
      deadline * 1000 < setting.duration
        ? "No deadline was missed. Let the run come to rest, for example with a workload's `until`."
        : 'Use a shorter deadline or a longer duration.'
    return `Not judged: ${ends}, while a deadline of ${timeSpan(deadline)} is still open.${came} ${advice}`
  }
  const advised = Math.min(10_000, setting.duration / 1000 / 2)
  const code = advised >= 1000 ? `seconds(${Math.floor(advised / 1000)})` : advised
  return `Not judged: "${kind}" has no deadline, and ${ends}.${came} Set a deadline: liveness: ${code}.`
}
