/** The trace of a walk as the report of a check, so that everything that shows or exports traces can use it. */

import { type Exploration, type PropertyValue, walked } from '../report/exploring/exploring.js'
import { type CheckReport, unknownVacuity } from '../report/report.js'
import type { Trace } from '../report/trace/trace.js'
import { plural } from '../util/amounts.js'
import { l10n } from '../util/l10n.js'

/**
 * Returns the trace from the initial state to the current moment. It is a counterexample if a property is violated
 * there.
 */
export function traceOfWalk({ trace, path, at, moments, properties, why }: Exploration): Trace {
  const taken = path.indexOf(at)
  if (taken === trace.steps.length) return trace
  const violated = properties.find((_, index) => moments[at].values[index] === 'violated')?.name
  const { nodes, initial, steps } = trace
  return {
    purpose: violated === undefined ? 'witness' : 'violation',
    property: violated ?? walked,
    text: violated === undefined ? `A walk of ${plural(taken, 'step')}.` : why[violated],
    shortest: false,
    nodes,
    initial,
    steps: steps.slice(0, taken),
  }
}

/** Returns a report that contains only the trace of the walk. */
export function reportOfWalk(exploration: Exploration): CheckReport {
  const { protocol, moments, machines } = exploration
  const distinct = new Set(moments.map(({ state }) => state)).size
  return { ...reportOfTrace(protocol, traceOfWalk(exploration), distinct), ...(machines && { machines }) }
}

/** Returns a report that contains only a trace. @param distinct number of distinct states, if it is known */
export function reportOfTrace(protocol: string, trace: Trace, distinct = 0): CheckReport {
  const { purpose, property, text } = trace
  const verdict = purpose === 'violation' ? 'violated' : 'holds'
  return {
    type: 'check',
    version: 1,
    protocol,
    assumptions: [],
    assumed: [],
    verdict,
    asExpected: true,
    properties: { [property]: { kind: 'run', verdict, text, trace, asExpected: true } },
    statistics: {
      distinct,
      generated: distinct,
      depth: trace.steps.length + 1,
      seconds: 0,
      memoryBytes: 0,
      outside: 0,
      missProbability: 0,
      localSteps: 0,
      configurations: distinct,
      complete: false,
    },
    limits: [],
    vacuity: unknownVacuity,
  }
}

// The value of a property at one moment, in words.

/** Label of a property's value in one state. Never `holds`, which is a check's verdict about all states. */
export const propertyValueText = (value: PropertyValue): string =>
  ({
    holds: l10n.t('not violated'),
    true: l10n.t('true here'),
    false: l10n.t('false here'),
    violated: l10n.t('violated'),
    failed: l10n.t('fails'),
  })[value]

/** Label of a property's value at another moment: the `true` in `violated (was true)`. */
export const truthText = (value: PropertyValue): string => (value === 'holds' ? 'true' : value)
