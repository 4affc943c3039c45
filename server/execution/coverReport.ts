import type { Protocol } from '../../protocols/model/index.js'
import { assumptionsOf, overall } from '../checker/index.js'
import type { Covering, Found, Goal } from '../covering/index.js'
import { assuming } from '../wire/assumptions.js'
import {
  type CheckReport,
  type CheckStatistics,
  type LimitReport,
  type PropertyReport,
  unknownVacuity,
} from '../wire/report.js'
import { plural } from '../wire/text/amounts.js'
import type { Trace } from '../wire/trace/trace.js'
import type { Taken } from './keptTraces.js'

/** Result of the search for the goals that the saved traces do not cover. */
interface Sought extends Pick<CheckReport, 'statistics' | 'limits'> {
  readonly neverTaken: readonly Goal[]
  readonly errors: readonly Trace[]
}

/** @param states largest number of states of the search */
export function soughtBy({ search, neverTaken, errors }: Found, states: number): Sought {
  const advice = `Raise \`states\` above ${states}, or bound the model with \`within\`.`
  const limits: LimitReport[] = search.cutByStates
    ? [{ limit: 'states', value: states, cut: search.result.queue, advice }]
    : []
  const { distinct, generated, depth, outside, localSteps, configurations } = search.result.counts
  const statistics = {
    ...{ distinct, generated, depth, outside, localSteps, configurations },
    ...{ seconds: 0, memoryBytes: search.bytes, missProbability: 0, complete: limits.length === 0 },
  }
  return { statistics, limits, neverTaken, errors }
}

/** Statistics if nothing had to be searched. */
const nothing: CheckStatistics = {
  ...{ distinct: 1, generated: 1, depth: 1, outside: 0, localSteps: 0, configurations: 1 },
  ...{ seconds: 0, memoryBytes: 0, missProbability: 0, complete: false },
}

/**
 * @param taken traces by their names
 * @param sought `undefined` if nothing had to be searched
 */
export function coverReport(
  protocol: Protocol,
  covering: Covering,
  taken: ReadonlyMap<string, Taken>,
  sought: Sought | undefined,
  seconds: number,
): CheckReport {
  const known = new Set<Goal>()
  const sorted = [...taken].sort(([one], [other]) => (one < other ? -1 : 1))
  const properties = sorted.map(([name, { verdict, text, trace }]): [string, PropertyReport] => {
    const asExpected = verdict === 'holds'
    if (!asExpected || !trace) return [name, { kind: 'run', verdict, text, asExpected, ...(trace && { trace }) }]
    const fresh = [...covering.takenIn(trace)].filter((goal) => !known.has(goal))
    for (const goal of fresh) known.add(goal)
    const told = firstTaken(trace, fresh, covering.roles.length > 1)
    return [name, { kind: 'run', verdict, text: told, asExpected, trace: { ...trace, property: name, text: told } }]
  })
  for (const trace of sought?.errors ?? []) {
    const { property, text } = trace
    properties.push([property, { kind: 'noUnhandledError', verdict: 'violated', text, asExpected: false, trace }])
  }
  const verdicts = properties.map(([, { verdict }]) => verdict)
  const { statistics = { ...nothing, memoryBytes: covering.bytes }, limits = [], neverTaken = [] } = sought ?? {}
  return {
    type: 'check',
    version: 1,
    protocol: protocol.name,
    ...assuming([...assumptionsOf(protocol), ...covering.substitutions]),
    verdict: overall(verdicts, true),
    asExpected: verdicts.every((verdict) => verdict === 'holds'),
    properties: Object.fromEntries(properties),
    statistics: { ...statistics, seconds },
    limits,
    vacuity: { ...unknownVacuity, transitions: neverTaken.map(({ role, words }) => `${role}: ${words}`) },
  }
}

/** @param fresh the transitions that this trace takes and no earlier trace of the report does */
function firstTaken({ steps }: Trace, fresh: readonly Goal[], areSeveral: boolean): string {
  const names = fresh.map(({ role, words }) => (areSeveral ? `${words} (${role})` : words)).join('; ')
  return `${plural(steps.length, 'step')}.${names && ` Takes ${names}.`}`
}
