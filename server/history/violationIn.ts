import type { SequentialSpec } from '../../protocols/model/index.js'
import { CanonicalValues, sequentialOf } from '../semantics/index.js'
import type { Operation } from './operations.js'
import { type Violation, violationOf } from './violation.js'

/** {@link violationOf} for a specification that nothing else has used. */
export const violationIn = (
  kind: Parameters<typeof violationOf>[0],
  spec: SequentialSpec,
  operations: readonly Operation[],
  failed: readonly Operation[],
): Violation | undefined => violationOf(kind, sequentialOf({ kind, spec }, new CanonicalValues()), operations, failed)
