import type { RunStep } from '../../protocols/model/index.js'
import { messagesOf, writtenStep } from '../wire/trace/actions.js'
import type { JsonValue, Trace } from '../wire/trace/trace.js'

/** Numbers and strings tell events apart. Other fields stay open, so that the run fits other mutants, too. */
const patternOf = (event: JsonValue): JsonValue =>
  Object.fromEntries(
    Object.entries(Object(event)).filter(([, value]) => /number|string/.test(typeof value)),
  ) as JsonValue

/** The steps of a counterexample; `undefined` if it has a loop. */
export function runOf(trace: Trace): RunStep[] | undefined {
  if (trace.loop !== undefined) return undefined
  return trace.steps.map((step) => writtenStep(step, messagesOf(trace), patternOf) as unknown as RunStep)
}
