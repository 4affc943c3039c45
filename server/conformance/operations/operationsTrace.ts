/** Draws operations of a log as a trace: each process is a lane, each call and each answer a step. */
import { operationText, resultText } from '../../wire/text/operations.js'
import type { NodeState, Trace, TraceStep } from '../../wire/trace/trace.js'
import type { LoggedOperation } from './loggedOperations.js'

const process: NodeState = { up: true, value: {}, context: {}, status: 'active', timers: [] }

/** @param conflict operations that break a consistency model */
export function conflictTrace(property: string, text: string, conflict: readonly LoggedOperation[]): Trace {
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
    ...{ nodes: {}, changes: {}, sent: [], observed: [], transitions: [] },
  }
}
