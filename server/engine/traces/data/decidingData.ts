/** Marks the data and rules that decided a counterexample, and abridges a long one to its essential steps. */
import { actsOn, mapMessages, messagesOf } from '../../../common/report/trace/actions.js'
import type { Change, Trace, TraceMessage, TraceStep } from '../../../common/report/trace/trace.js'
import { evidenceOf } from '../../../common/wording/trace/notes/evidence.js'
import type { Replayed } from '../explain/replayed.js'
import { conditionsOf } from '../rules/conditions.js'
import { namedRuleOf } from '../rules/namedRule.js'
import type { Statement } from '../rules/statements.js'
import { type ExaminedSteps, examinedSteps, withConditions } from '../rules/stepRules.js'
import { abridged } from './abridged.js'
import { Lineage } from './lineage.js'

export function withDecidingData(given: Trace, replayed: Replayed): Trace {
  if (given.purpose !== 'violation' || given.services || given.steps.length !== replayed.coded.length) return given
  const examined = examinedSteps(given, replayed)
  const trace = withConditions(given, examined)
  const lineage = new Lineage(trace)
  for (const [node, paths] of Object.entries(trace.judged ?? {}))
    for (const path of paths) lineage.value(node, path, trace.steps.length, 0)
  const { rule, statement } = namedRuleOf(withLineage(trace, lineage), examined, replayed.model.protocol) ?? {}
  // The values of all conditions would crowd the diagram.
  const [step, read] = rule ? [rule.step, statement] : lastTestIn(examined)
  if (read) {
    const [node, message] = [actsOn(trace.steps[step - 1].action)!, lineage.cause(step, 0)]
    for (const path of read.paths) lineage.value(node, path, step - 1, 1)
    for (const path of read.fields) if (message && path !== 'from') lineage.field(message, path, 1)
  }
  const conditions = conditionsOf(trace, examined)
  const marked = {
    ...withLineage(trace, lineage),
    rules: rule ? [rule] : [],
    ...(conditions.length > 0 && { conditions }),
  }
  // A simulated run is abridged by its stall.
  return trace.blame ? abridged(marked, lineage.steps) : marked
}

/** The last test of a context, and its step. */
function lastTestIn(examined: ExaminedSteps): readonly [step: number, test?: Statement] {
  const tests = [...examined].flatMap(([step, { conditions }]) =>
    conditions.flatMap(({ statements }) => statements.map((each) => [step, each] as const)),
  )
  return tests.findLast(([, { paths }]) => paths.length > 0) ?? [0]
}

/** Adds the steps' conditions to a run that decides nothing. */
export const withStepConditions = (trace: Trace, replayed: Replayed): Trace =>
  withConditions(trace, examinedSteps(trace, replayed))

/** The same, and the list of them, for a run that may be stuck. */
export function withListedConditions(trace: Trace, replayed: Replayed): Trace {
  const examined = examinedSteps(trace, replayed)
  const conditions = conditionsOf(trace, examined)
  return { ...withConditions(trace, examined), ...(conditions.length > 0 && { conditions }) }
}

function withLineage(trace: Trace, lineage: Lineage): Trace {
  const steps = trace.steps.map((step, index) => markedStep(step, lineage.writtenIn(index + 1)))
  const traced = Object.fromEntries([...lineage.paths].map(([node, paths]) => [node, innermost([...paths])]))
  const marked = { ...trace, steps, ...(lineage.paths.size > 0 && { traced }) }
  return mapMessages(marked, (message) => markedMessage(message, trace, lineage))
}

/** Prefers a part to the whole that contains it, but a list to its own length. */
function innermost(all: readonly string[]): string[] {
  const paths = all.filter((path) => !all.includes(path.replace(/\.length$/, '')) || !path.endsWith('.length'))
  return paths.filter((path) => !paths.some((other) => other !== path && isInside(other, path)))
}

const isInside = (inner: string, outer: string): boolean =>
  `${inner}.`.startsWith(`${outer}.`) || inner.startsWith(`${outer}[`)

function markedStep(step: TraceStep, written: readonly string[]): TraceStep {
  const isTraced = ({ path }: Change) =>
    written.some((own) => isInside(path, `context.${own}`) || isInside(`context.${own}`, path))
  const marked = (change: Change): Change => (isTraced(change) ? { ...change, decides: true, traced: true } : change)
  const changes = Object.fromEntries(Object.entries(step.changes).map(([node, own]) => [node, own.map(marked)]))
  return { ...step, changes }
}

/** The copies of a broadcast show the same fields. A lost message shows those that others of its type have carried. */
function markedMessage(message: TraceMessage, trace: Trace, { fields }: Lineage): TraceMessage {
  const { sentIn, takenIn } = evidenceOf(trace)
  const isLost = trace.steps[(takenIn.get(message.id) ?? 0) - 1]?.action.type === 'lose'
  const alike = [...fields.keys()].filter(
    (id) => messagesOf(trace).get(id)!.type === message.type && (isLost || sentIn.get(id) === sentIn.get(message.id)),
  )
  const traced = [...new Set(alike.flatMap((id) => [...(fields.get(id) ?? [])]))]
  if (traced.length === 0 || message.awaited) return message
  return { ...message, traced, deciding: [...new Set([...traced, ...(message.deciding ?? [])])] }
}
