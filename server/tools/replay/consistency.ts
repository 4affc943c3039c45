/** Judges the operations of a log by the protocol's consistency models. */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { propertyError } from '../../../protocols/model/refusal.js'
import type { PropertyReport } from '../../common/report/report.js'
import type { NodeState, Trace, TraceStep } from '../../common/report/trace/trace.js'
import { listed, plural } from '../../common/util/amounts.js'
import { operationText, resultText } from '../../common/wording/values.js'
import { pure } from '../../engine/confinement/index.js'
import { nameInCycleOf, UnjudgedOperations, type Violation, violationOf } from '../../engine/history/index.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { sequentialOf, UnknownAccess } from '../../engine/semantics/index.js'
import { answersFit } from './claims.js'
import { type LoggedHistory, type LoggedOperation, returningNoNull, withoutNull } from './loggedOperations.js'

type Reports = { readonly [name: string]: PropertyReport }

/**
 * Verdicts on the operations of a log. A broken consistency model has a verdict of its own. All others share one, which says
 * nothing about other runs.
 *
 * @param file name of the log; `undefined` for a list of entries
 */
export function consistencyVerdicts(protocol: Protocol, { operations, failed }: LoggedHistory, file?: string): Reports {
  const given = operations.map((operation) => ({ ...operation, result: withoutNull(operation.result) }))
  const log = file ?? 'the run'
  const broken = propertiesOf(protocol).flatMap(([name, property]) => {
    if (!property.ofOperations || property.kind === 'eventuallyConsistent') return []
    const { kind, spec } = property
    const report = violatedConsistency(name, kind, log, () => {
      const sequential = sequentialOf({ kind, spec: returningNoNull(spec) })
      return pure(() => violationOf(kind, sequential, given, failed))
    })
    return report ? [[name, report] as const] : []
  })
  const reports = Object.fromEntries(broken)
  return {
    ...satisfiedConsistency(protocol, operations.length + failed.length, log, (name) => !(name in reports)),
    ...reports,
  }
}

/** Verdict on a consistency model that is violated or cannot be judged; `undefined` if it is satisfied. */
export function violatedConsistency(
  name: string,
  kind: PropertyReport['kind'],
  log: string,
  judge: () => Violation | undefined,
): PropertyReport | undefined {
  const report = { kind, asExpected: false }
  try {
    const violation = judge()
    if (!violation) return undefined
    const conflict = violation.conflict as readonly LoggedOperation[]
    const last = conflict.at(-1)
    const text = `${violation.text} This is the case after ${last?.answered ?? last?.called} of ${log}.`
    const trace = { ...conflictTrace(name, text, violation), ...(violation.drawn && { cycle: violation.drawn }) }
    return { ...report, verdict: 'violated', text, trace }
  } catch (error) {
    // Report `unknown` instead of throwing: the user cannot fix logged operations, and the other verdicts still count.
    if (error instanceof UnjudgedOperations || error instanceof UnknownAccess)
      return { ...report, verdict: 'unknown', text: `Not judged: ${error.message}` }
    if (!(error instanceof ProtocolError)) throw error
    throw propertyError(name, `: ${error.message}`, { cause: error })
  }
}

/** One verdict for all satisfied consistency models. Empty if there are only violated ones. */
export function satisfiedConsistency(
  protocol: Protocol,
  count: number,
  log: string,
  isKept: (name: string) => boolean,
): Reports {
  const promises = propertiesOf(protocol).filter(([, { ofOperations }]) => ofOperations)
  const isLiveness = ([, { kind }]: (typeof promises)[number]) => kind === 'eventuallyConsistent'
  const kept = promises.filter((promise) => isKept(promise[0]) && !isLiveness(promise)).map(([name]) => `“${name}”`)
  const unjudged = promises.filter(isLiveness)
  if (kept.length === 0 && promises.length > unjudged.length) return {}
  const all = `${count === 1 ? 'The only operation' : `All ${plural(count, 'operation')}`} of ${log}`
  const texts = [
    ...(kept.length > 0 ? [`${all} ${count === 1 ? 'keeps' : 'keep'} ${listed(kept)}.`] : []),
    ...unjudged.map(([name]) => `“${name}” is not judged, because it is a liveness property.`),
  ]
  const none = `${all} could not be judged: “${protocol.name}” declares no consistency model. Add a property such as linearizable(kvMap()).`
  const verdict = kept.length > 0 ? 'holds' : 'unknown'
  return { [answersFit]: { kind: 'run', verdict, text: texts.join(' ') || none, asExpected: true } }
}

const process: NodeState = { up: true, value: {}, context: {}, status: 'active', timers: [] }

/**
 * Draws operations of a log as a trace: each process is a lane, each call and each answer a step.
 * @param conflict operations that break a consistency model
 */
function conflictTrace(property: string, text: string, violation: Violation): Trace {
  const conflict = violation.conflict as readonly LoggedOperation[]
  const ids = [...new Set(conflict.map((operation) => operation.process))].sort()
  const ends = conflict
    .flatMap((operation) => [
      { operation, moment: operation.invoked, isCall: true },
      ...(operation.responded === undefined ? [] : [{ operation, moment: operation.responded, isCall: false }]),
    ])
    .sort((one, other) => one.moment - other.moment)
  const stepOf = (moment: number) => ends.findIndex((end) => end.moment === moment) + 1
  return {
    purpose: 'violation',
    property,
    text,
    shortest: false,
    nodes: ids.map((id) => ({ id, role: id.replace(/[-_.:]?\d+$/, '') || id })),
    // Mark the processes as external programs, because no machine can replay their steps.
    programs: ids,
    initial: { nodes: Object.fromEntries(ids.map((id) => [id, process])), sent: [] },
    steps: ends.map(({ operation, isCall }) => stepOfEnd(operation, isCall)),
    operations: [...conflict]
      .sort((one, other) => one.invoked - other.invoked)
      .map(({ operation, responded, result, ...one }) => ({
        process: one.process,
        text: operationText(operation),
        invoked: stepOf(one.invoked),
        ...(responded !== undefined && { responded: stepOf(responded) }),
        ...(result !== undefined && { result: resultText(operation, result) }),
        conflicting: true,
        ...nameInCycleOf(violation, { ...one, operation }),
      })),
  }
}

function stepOfEnd(
  { process: node, operation, result, called, answered }: LoggedOperation,
  isCall: boolean,
): TraceStep {
  const text = operationText(operation)
  return {
    action: { type: 'event', node },
    text: isCall
      ? `${node} calls ${text} (${called})`
      : `${node}'s ${text} returns ${resultText(operation, result)} (${answered})`,
    nodes: {},
    changes: {},
    sent: [],
    observed: [],
    transitions: [],
  }
}
