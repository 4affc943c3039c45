import type { Random } from '../../../engine/search/random.js'
import type { Candidate } from '../../../engine/search/schedules/walks.js'
import { ActionKind, kindsWith, type Model, type Step } from '../../../engine/semantics/index.js'
import type { SteppedSearch } from '../deviations/runStepper.js'

/** Work for a successor that is computed but neither stored nor checked. Any other successor costs 1. */
export const peekWork = 0.25

/** Chooses the steps of a random search. A run is a sequence of states that it expands. */
export interface Walker {
  readonly name: string
  /** Begins a run. @returns the state in which it begins */
  begin(): number
  /** Passes some successors of a state to {@link WalkerContext.admit}. */
  expand(state: number): void
  /**
   * Chooses how the run continues.
   *
   * @param found successors of the state that was just expanded
   * @returns the state to expand next; -1 if the run ends
   */
  next(found: readonly StoredStep[]): number
}

/** The services that a random search provides to its walker. */
export interface WalkerContext extends SteppedSearch {
  readonly model: Model
  readonly random: Random
  /** Counts the work for successors that a walker has computed but not stored. Default: one. */
  chargeWork(peeks?: number): void
  /** Draws the first state of a run: an initial state, or one at a milestone. */
  start(): number
  /** Largest number of steps in a run. */
  readonly maxSteps: number
}

export interface EnabledAction extends Candidate {
  readonly step: Step | undefined
}

/** A stored successor of the state being expanded. */
export interface StoredStep extends EnabledAction {
  readonly state: number
}

/** Whether an action of the loaded state changes a machine's control state, and not only its context. */
export function changesState({ model, expander }: WalkerContext, { node, step }: EnabledAction): boolean {
  const { all } = model.localStates
  return step !== undefined && all[step.next].shape !== all[expander.search.successors.configuration[node]].shape
}

/** Delivering an ignored message is pointless unless it blocks other messages, or the passing of time. */
export const isUselessStep = ({ mailboxes, clock }: Model, kind: number, step: Step | undefined): boolean =>
  kind === ActionKind.deliver && step?.silent === true && mailboxes.discipline !== 'fifo' && !clock

/** *Causes*: timeouts, inputs and faults, which happen spontaneously. All other actions follow from them. */
const isCauseKind = kindsWith((traits) => traits.isCause)

/** Whether an action is a cause. Timers of a timed model are not: leaving them out would stop time. */
export const isCause = ({ clock }: Model, { kind }: Candidate): boolean =>
  isCauseKind(kind) && !(kind === ActionKind.timer && clock)

/** Whether an action counts against a timeout budget. A timer that only sends a step's next message does not. */
export const isTimeout = ({ clock }: Model, kind: number, step: Step | undefined): boolean =>
  kind === ActionKind.timer && !clock && step!.transitions.length > 0
