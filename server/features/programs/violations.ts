/** Violations of driven runs, and the traces that show them. */
import type { Cause } from '../../common/wire/simulation/campaign.js'
import type { Run } from '../../tools/simulator/index.js'
import type { Difference } from './comparison.js'
import { traceOf } from './trace.js'
import type { Visible } from './visible.js'

/** Adds a difference from the model as a violation of a property. */
export function addDifference(run: Run, property: string, { event, text }: Difference): void {
  const recorded = run.log.recorded ?? []
  run.violations.push({ property, at: recorded[event].at, text, actions: recorded.slice(0, event + 1) })
}

export function causeOf(run: Run, { property, at, text, actions }: Run['violations'][number], visible: Visible): Cause {
  const trace = traceOf(run, visible, { purpose: 'violation', property, text }, actions?.length)
  const { steps, part } = trace
  const moment = steps.at(-1)?.time ?? at / 1000
  return { count: 1, seeds: [run.seed], seed: run.seed, at: moment, steps: part?.of ?? steps.length, trace }
}
