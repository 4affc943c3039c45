import type { Protocol } from '../../../../protocols/model/index.js'
import type { CoveringTask } from '../task.js'
import type { Proof } from './proof.js'
import { type ProofAbandoned, WorkMeter } from './work.js'

/** Asks for a search that decides properties from the tables of single nodes, without visiting global states. */
export class ProofTask implements CoveringTask {
  readonly mayReuseCalls = true
  readonly overapproximates = true
  readonly stage = { doing: 'proving' } as const
  readonly abandoned = new Set<string>()
  mayHaveMissedStates = false
  readonly meter = new WorkMeter()
  /** The checked proofs, by property. */
  readonly proofs = new Map<string, Proof>()
  /** Why a property was left to the other searches. */
  readonly failures = new Map<string, ProofAbandoned>()
  /** Properties for which another search has found a run, or which it has given up. */
  skipped: ReadonlySet<string> = new Set()

  /** @param within the declared bound */
  constructor(readonly within: Protocol['within']) {}
}
