/**
 * Numbers of steps for display. A trace may be a part of a run; its steps then keep the numbers that they have in the
 * run.
 */

import type { Trace } from '../../report/trace/trace.js'
import { l10n } from '../../util/l10n.js'

/** Converts a step number in the trace (from 1; 0 is the first state) to its number in the whole run. */
export const numberOf = ({ part }: Pick<Trace, 'part'>, step: number): number => step + (part?.before ?? 0)

/** Describes a step: "Step 1204 of 5000". */
export const stepOf = (trace: Trace, step: number): string =>
  l10n.t('Step {0} of {1}', numberOf(trace, step), trace.part?.of ?? trace.steps.length)

/** Describes the first state of a trace. */
export const startOf = ({ part }: Pick<Trace, 'part'>): string =>
  part?.before ? l10n.t('After step {0}', part.before) : l10n.t('Initial state')

/** Describes the state after a step: "After step 4", "Initial state". @param step number of the step in the trace */
export const stateAfter = (trace: Trace, step: number): string =>
  step === 0 ? startOf(trace) : l10n.t('After step {0}', numberOf(trace, step))
