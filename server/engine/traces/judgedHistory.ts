import type { EventObject } from 'xstate'
import type { TraceCycle, TraceOperation } from '../../common/report/trace/trace.js'
import { operationText, resultText } from '../../common/wording/values.js'
import {
  disagreementOf,
  failedOperationsOf,
  type HistoryEvent,
  nameInCycleOf,
  type Operation,
  operationsOf,
  type Violation,
  violationOf,
} from '../history/index.js'
import { propertyOf } from '../properties/index.js'
import { historyObservation, type Model, sequentialOf } from '../semantics/index.js'

/** An observation in a trace, with its step and its node. Steps have numbers from 1; 0 is the start. */
export interface TraceObservation {
  readonly step: number
  readonly node: number
  readonly event: EventObject
}

/**
 * Operations of a trace, for a consistency model. `undefined` if the property is of another kind.
 *
 * @param loop number of the steps before the part of the run that repeats forever; `undefined` if none does
 * @returns `text` is the reason why the operations violate it; `undefined` if they satisfy it
 */
export function judgedHistory(
  model: Pick<Model, 'protocol' | 'nodes' | 'values'>,
  name: string,
  observations: readonly TraceObservation[],
  loop?: number,
): { operations: TraceOperation[]; cycle: TraceCycle | undefined; text: string | undefined } | undefined {
  const property = propertyOf(model.protocol, name)
  if (!property?.ofOperations) return undefined
  const history = observations.flatMap(({ step, node, event }): { step: number; event: HistoryEvent }[] => {
    const historyEvent = historyObservation(event, model.nodes[node].id)
    return historyEvent ? [{ step, event: historyEvent }] : []
  })
  const events = history.map(({ event }) => event)
  const [operations, failed] = [operationsOf(events), failedOperationsOf(events)]
  const sequential = sequentialOf(property, model.values)
  const isRepeated = ({ responded }: Operation) =>
    loop !== undefined && responded !== undefined && history[responded].step > loop
  const violation: Violation | undefined =
    property.kind === 'eventuallyConsistent'
      ? disagreementOf(sequential, operations, isRepeated)
      : violationOf(property.kind, sequential, operations, failed)
  const conflict = violation?.conflict.map(({ invoked }) => invoked) ?? []
  const withFailure = (one: Operation): Operation => ({
    ...one,
    responded: events.findIndex(({ process }, at) => at > one.invoked && process === one.process),
    result: 'failed',
  })
  return {
    text: violation?.text,
    cycle: violation?.drawn,
    operations: [...operations, ...failed.map(withFailure)]
      .sort((one, other) => one.invoked - other.invoked)
      .map(({ process, operation, invoked, responded, result }) => ({
        process,
        text: operationText(operation),
        invoked: history[invoked].step,
        ...(responded !== undefined && { responded: history[responded].step }),
        ...(result !== undefined && { result: resultText(operation, result) }),
        conflicting: conflict.includes(invoked),
        ...nameInCycleOf(violation, { process, operation, invoked }),
      })),
  }
}
