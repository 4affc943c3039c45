/** Adds to a trace all that follows from its slice: the deciding data, the list of conditions, and the steps to draw. */
import { actsOn } from '../../../common/report/trace/actions.js'
import { isNeedless } from '../../../common/report/trace/shownSteps.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { deviationsOf } from '../../../common/wording/trace/deviations.js'
import type { Replayed } from '../explain/replayed.js'
import { apartInPieces } from '../reason/deciding.js'
import { conditionsOf } from '../rules/conditions.js'
import { namedRuleOf } from '../rules/namedRule.js'
import type { Statement } from '../rules/statements.js'
import { type ExaminedSteps, examinedSteps, withConditions } from '../rules/stepRules.js'
import type { Stall } from '../stall/stall.js'
import { isUnexplained } from '../unexplained.js'
import { abridged } from './abridged.js'
import { Lineage, withLineage } from './lineage.js'
import { markedTrace } from './marks.js'
import { Slice } from './slice.js'

/** @param run the whole run, of which the trace may be a part */
export function* withSlice(trace: Trace, run: Replayed, stall?: Stall): Generator<undefined, Trace> {
  if (!trace.cone || !isSimulated(trace)) return yield* sliced(trace, run, stall)
  // The cone comes from replays without time, so a simulated run may need the steps outside it.
  const result = yield* sliced({ ...trace, steps: trace.steps.map((step) => ({ ...step, inCone: true })) }, run, stall)
  return { ...result, steps: result.steps.map((step, index) => ({ ...step, inCone: trace.steps[index].inCone })) }
}

const isSimulated = ({ steps }: Trace): boolean => steps[0]?.time !== undefined

function* sliced(given: Trace, run: Replayed, found: Stall | undefined): Generator<undefined, Trace> {
  const { model, property, instance } = run
  const first = given.part ? Math.max(0, run.coded.length - given.steps.length) : 0
  const [states, actions, coded] = [run.states.slice(first), run.actions.slice(first), run.coded.slice(first)]
  const replayed = { model, property, instance, states, actions, coded }
  const { steps: stalled = [], ...stall } = found ?? {}
  const named = [...namedSteps(given), ...stalled]
  const end = found?.round === undefined ? given.steps.length : Math.max(...stalled)
  const slice = new Slice(found ? ({ ...given, stall } as Trace) : given, replayed, named, end)
  yield* apartInPieces(slice.walk())
  const marked = markedTrace(slice, model)
  if (given.purpose !== 'violation' || given.services || isUnexplained(model.protocol)) return marked
  const examined = examinedSteps(marked, replayed, slice.unlikeSteps)
  const trace = withRule(withConditions(marked, examined), examined, replayed)
  const conditions = conditionsOf(trace, slice.steps, examined)
  return abridged({ ...trace, ...(conditions.length > 0 && { conditions }) }, slice, named)
}

/** The steps that the reason and the line of causes name. */
function namedSteps(trace: Trace): number[] {
  const { steps, reasonSteps = [], blame } = trace
  const inputs = steps.flatMap((step, index) => (step.action.type === 'input' && !isNeedless(step) ? index + 1 : []))
  const namesInputs = blame?.inputs && !isSimulated(trace)
  return [...reasonSteps, ...deviationsOf(trace).map(({ step }) => step), ...(namesInputs ? inputs : [])]
}

/** The trace with its named rule, and with the values marked that the property and that rule read. */
function withRule(trace: Trace, examined: ExaminedSteps, { model }: Replayed): Trace {
  const lineage = new Lineage(trace)
  for (const [node, paths] of Object.entries(trace.judged ?? {}))
    for (const path of paths) lineage.value(node, path, trace.steps.length, 0)
  // The text of a rule numbers the steps from the start of the trace.
  const { rule, statement } = (!trace.part && namedRuleOf(withLineage(trace, lineage), examined, model.protocol)) || {}
  // The values of all conditions would crowd the diagram.
  const [step, read] = rule ? [rule.step, statement] : lastTestIn(examined)
  if (read) {
    const [node, message] = [actsOn(trace.steps[step - 1].action)!, lineage.received(step)]
    for (const path of read.paths) lineage.value(node, path, step - 1, 1)
    for (const path of read.fields) if (message && path !== 'from') lineage.field(message, path, 1)
  }
  return { ...withLineage(trace, lineage), rules: rule ? [rule] : [] }
}

/** The last test of a context, and its step. */
function lastTestIn(examined: ExaminedSteps): readonly [step: number, test?: Statement] {
  const tests = [...examined].flatMap(([step, { conditions }]) =>
    conditions.flatMap(({ statements }) => statements.map((each) => [step, each] as const)),
  )
  return tests.findLast(([, { paths }]) => paths.length > 0) ?? [0]
}
