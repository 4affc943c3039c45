import type { Property } from '../../protocols/model/index.js'
import { sentenceOf } from '../checker/index.js'
import type { StateSpace } from '../properties/index.js'
import { isSameAction } from '../semantics/index.js'
import { traitsOf } from '../wire/propertyKinds.js'
import type { PropertyReport } from '../wire/report.js'
import type { Written } from './claims.js'
import type { TakenStep } from './followed.js'
import type { LoggedStep } from './log/logSteps.js'
import { traceInSlices } from './runTrace.js'

/** Safety properties that a run violates. */
export async function violationsOf(
  { file, signal, earlier }: Written,
  states: StateSpace,
  entries: readonly LoggedStep[],
  steps: readonly TakenStep[],
): Promise<Record<string, PropertyReport>> {
  const found: Record<string, PropertyReport> = {}
  for (const finding of states.findings) {
    const { kind } = states.model.protocol.properties[finding.property] as Property<never>
    if (traitsOf(kind).isGoal || finding.property in found) continue
    const end = finding.last
      ? steps.findIndex(({ from, action }) => from === finding.state && isSameAction(action, finding.last!)) + 1
      : lengthTo(steps, finding.state)
    const caption = { purpose: 'violation' as const, property: finding.property, text: sentenceOf(states, finding) }
    const trace = await traceInSlices(states, steps.slice(0, end), caption, file ? entries : undefined, signal, earlier)
    const { text } = kind === 'noUnhandledError' ? trace : caption
    const entry = steps.slice(0, end).findLast((step) => step.entry !== undefined)?.entry
    const place = file && entry !== undefined ? `${entries[entry].place} of ${file}` : `step ${end}`
    found[finding.property] = {
      kind,
      verdict: 'violated',
      text: end > 0 ? `${text} This is the case after ${place}.` : text,
      trace,
      asExpected: false,
    }
  }
  return found
}

/** Number of steps before the first visit of a state. */
function lengthTo(steps: readonly TakenStep[], state: number): number {
  const at = steps.findIndex(({ from }) => from === state)
  return at < 0 ? steps.length : at
}
