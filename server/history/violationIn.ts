import type { SequentialSpec } from '../../protocols/model/index.js'
import { CanonicalValues, sequentialOf } from '../semantics/index.js'
import { failedOperationsOf, type HistoryEvent, operationsOf } from './operations.js'
import { type Violation, violationOf } from './violation.js'

/** {@link violationOf} for the events of a history. */
export const violationIn = (
  kind: Parameters<typeof violationOf>[0],
  spec: SequentialSpec,
  events: readonly HistoryEvent[],
): Violation | undefined =>
  violationOf(
    kind,
    sequentialOf({ kind, spec }, new CanonicalValues()),
    operationsOf(events),
    failedOperationsOf(events),
  )
