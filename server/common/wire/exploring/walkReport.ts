/** The trace of a walk as the report of a check, so that everything that shows or exports traces can use it. */

import { type CheckReport, unknownVacuity } from '../report.js'
import { plural } from '../text/amounts.js'
import type { Trace } from '../trace/trace.js'
import { type Exploration, walked } from './exploring.js'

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
