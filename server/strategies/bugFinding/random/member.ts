import type { Random } from '../../../engine/search/random.js'
import type { Candidate } from '../../../engine/search/schedules/walks.js'
import { ActionKind, kindsWith, type Model, type Step } from '../../../engine/semantics/index.js'
import type { Host } from '../deviations/moments.js'

/** Cost of a successor that is neither stored nor judged, if that of any other is 1. */
export const look = 0.25

/** Chooses the steps of a random search. A run is a sequence of states that it expands. */
export interface Member {
  readonly name: string
  /** Begins a run. @returns the state in which it begins */
  begin(): number
  /** Passes some successors of a state to {@link MemberContext.admit}. */
  expand(state: number): void
  /**
   * Goes on with the run.
   *
   * @param found successors of the state that was just expanded
   * @returns the state to expand next; -1 if the run ends
   */
  next(found: readonly Next[]): number
}

/** What a member gets from its search. */
export interface MemberContext extends Host {
  readonly model: Model
  readonly random: Random
  /** Counts the work for successors that a member has only looked at. Default: one. */
  charge(looks?: number): void
  /** Draws the first state of a run: an initial state, or one at a milestone. */
  start(): number
  /** Largest number of steps in a run. */
  readonly length: number
}

/** An action that is possible in the loaded state. */
export interface Enabled extends Candidate {
  readonly step: Step | undefined
}

/** A successor of the state that a hunt expands. */
export interface Next extends Enabled {
  readonly state: number
}

/** Does an action of the loaded state change the state of a machine, and not only its context? */
export function changesState({ model, expander }: MemberContext, { node, step }: Enabled): boolean {
  const { all } = model.localStates
  return step !== undefined && all[step.next].shape !== all[expander.search.successors.configuration[node]].shape
}

/** Taking an ignored message helps only if other messages, or time, wait for it. */
export const isNeedless = ({ mailboxes, clock }: Model, kind: number, step: Step | undefined): boolean =>
  kind === ActionKind.deliver && step?.silent === true && mailboxes.discipline !== 'fifo' && !clock

/** *Causes*: timeouts, inputs and faults, which happen spontaneously. All other actions follow from them. */
const isOfCause = kindsWith((traits) => traits.isCause)

/** Is an action a cause? Timers of a timed model are not: leaving them out would stop time. */
export const isCause = ({ clock }: Model, { kind }: Candidate): boolean =>
  isOfCause(kind) && !(kind === ActionKind.timer && clock)

/** Does an action count against a budget of timeouts? Not a timer that only sends the next message of a step. */
export const isTimeout = ({ clock }: Model, kind: number, step: Step | undefined): boolean =>
  kind === ActionKind.timer && !clock && step!.transitions.length > 0
