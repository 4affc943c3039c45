import type { Protocol } from '../../../../protocols/model/index.js'
import type { CoveringTask } from '../task.js'
import type { Proof } from './proof.js'
import { type ProofAbandoned, WorkMeter } from './work.js'

/** Requests a search that proves properties from each node's transition table, without visiting global states. */
export class ProofTask implements CoveringTask {
  readonly mayReuseCalls = true
  readonly overapproximates = true
  readonly stage = { doing: 'proving' } as const
  readonly abandoned = new Set<string>()
  mayHaveMissedStates = false
  readonly meter = new WorkMeter()
  /** The checked proofs, by property. */
  readonly proofs = new Map<string, Proof>()
  /** For each property that the prover has left to the other searches: the reason. */
  readonly failures = new Map<string, ProofAbandoned>()
  /** Properties that the prover skips, because another search has found a trace for them or given them up. */
  skipped: ReadonlySet<string> = new Set()

  constructor(readonly within: Protocol['within']) {}
}
