/** Warns of what all runs of a simulation show together. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Model } from '../../../engine/semantics/index.js'

/** Notes are data that may pass between threads. */
export interface RunAudit<Notes = unknown> {
  /** @returns `undefined` if the model does not concern it */
  notesOf(model: Model): Notes | undefined
  merge(earlier: Notes, later: Notes): Notes
  /** @param isComplete false if some run has ended early */
  warningsOf(notes: Notes, protocol: Protocol, isComplete: boolean): string[]
}

declare module '../../../engine/code/hooks.js' {
  interface Hooks {
    runAudit: RunAudit
  }
}
