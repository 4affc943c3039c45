import type { Random } from '../../../engine/search/random.js'
import type { Candidate } from '../../../engine/search/schedules/walks.js'
import { ActionKind, kindsWith, type Model, type Step } from '../../../engine/semantics/index.js'
import type { SteppedSearch } from '../deviations/runStepper.js'

/** The work charged for a successor that is computed but neither stored nor checked. Other successors cost 1. */
export const unstoredStepWork = 0.25

/** Chooses the steps of a random search. A run is the sequence of states that the walker expands. */
export interface Walker {
  readonly name: string
  /** Begins a run. @returns the id of the run's first state */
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
  /** Charges the work for `peeks` successors (default 1) that a walker has computed but not stored. */
  chargeWork(peeks?: number): void
  /** Draws the first state of a run: an initial state, or one at a milestone. */
  start(): number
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
export function changesControlState({ model, expander }: WalkerContext, { node, step }: EnabledAction): boolean {
  const { all } = model.localStates
  return step !== undefined && all[step.next].shape !== all[expander.search.successors.configuration[node]].shape
}

/** Whether a step delivers an ignored message, in a model where that message blocks neither others nor the clock. */
export const isUselessStep = ({ mailboxes, clock }: Model, kind: number, step: Step | undefined): boolean =>
  kind === ActionKind.deliver && step?.silent === true && mailboxes.discipline !== 'fifo' && !clock

/** Whether an action kind is a *cause*: a timeout, input or fault. All other actions follow from causes. */
const isCauseKind = kindsWith((traits) => traits.isCause)

/** Whether an action is spontaneous, so a walker may leave it out. A timed model's timers are not: time would stop. */
export const isCause = ({ clock }: Model, { kind }: Candidate): boolean =>
  isCauseKind(kind) && !(kind === ActionKind.timer && clock)

/** Whether an action counts against a timeout budget. A timer that only sends a step's next message does not. */
export const isTimeout = ({ clock }: Model, kind: number, step: Step | undefined): boolean =>
  kind === ActionKind.timer && !clock && step!.transitions.length > 0
