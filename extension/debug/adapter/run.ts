/** One run in the debugger, with the states that follow from its trace. Steps are numbered from 1; 0 is the start. */

import type { PropertyValue } from '../../../server/common/report/exploring/exploring.js'
import type { Inspected, InspectedProperty } from '../../../server/common/report/exploring/inspection.js'
import type { StepPlace, TracePlaces } from '../../../server/common/report/places.js'
import { traitsOf } from '../../../server/common/report/propertyKinds.js'
import { actsOn, removedBy } from '../../../server/common/report/trace/actions.js'
import { statesOf, type TraceState } from '../../../server/common/report/trace/presentState.js'
import type { NodeId, NodeState, Trace, TraceMessage, TraceStep } from '../../../server/common/report/trace/trace.js'
import { l10n } from '../../../server/common/util/l10n.js'
import { awaitPlaces } from '../../../server/common/wording/trace/awaits.js'
import { happeningText } from '../../../server/common/wording/trace/happening.js'
import { reasonOf } from '../../../server/common/wording/trace/reason.js'
import { numberOf, startOf } from '../../../server/common/wording/trace/stepNumbers.js'

/** A message in flight, with the number of the step that sent it. */
export interface InFlight {
  readonly message: TraceMessage
  readonly sent: number
}

/** Where a branch forks off: the index of its parent run, and the last step that they share. */
export interface Fork {
  readonly run: number
  readonly step: number
}

export class Run {
  readonly #states: readonly TraceState[]
  readonly #messages = new Map<string, InFlight>()

  /**
   * @param title title that users see
   * @param property property whose violation or goal the run shows; a branch has that of the trace
   * @param fork `undefined` for the trace itself
   * @param inspected answer of the kernel; `undefined` if the kernel did not answer. Replaced
   * after a restart of the kernel
   */
  constructor(
    readonly title: string,
    readonly property: string,
    readonly trace: Trace,
    readonly fork: Fork | undefined,
    readonly places: TracePlaces | undefined,
    public inspected: Inspected | undefined,
  ) {
    this.#states = statesOf(trace)
    for (const [step, { sent }] of [trace.initial, ...trace.steps].entries())
      for (const message of sent) this.#messages.set(message.id, { message, sent: step })
  }

  /** Number of the last step. */
  get last(): number {
    return this.trace.steps.length
  }

  /** A step; `undefined` at the start. */
  step(step: number): TraceStep | undefined {
    return this.trace.steps[step - 1]
  }

  state(step: number): TraceState {
    return this.#states[step]
  }

  node(step: number, id: NodeId): NodeState {
    return this.#states[step].nodes[id]
  }

  /** Id of the node that takes a step; `undefined` at the start, and for steps of the network and of time. */
  actor(step: number): NodeId | undefined {
    const action = this.step(step)?.action
    return action && actsOn(action)
  }

  /** The message that a step delivers, duplicates or loses. */
  messageOf(step: number): InFlight | undefined {
    const action = this.step(step)?.action
    return action && 'message' in action ? this.#messages.get(action.message) : undefined
  }

  /** Messages in flight after a step, in the order of sending. */
  inFlight(step: number): InFlight[] {
    const removed = new Set(this.trace.steps.slice(0, step).flatMap(removedBy))
    return [...this.#messages.values()].filter(({ sent, message }) => sent <= step && !removed.has(message.id))
  }

  /** Places of a step in the source. Most steps have one: their transition. */
  placesOf(step: number): readonly StepPlace[] {
    return step === 0 ? awaitPlaces(this.trace.initial) : (this.places?.steps[step - 1] ?? [])
  }

  propertyNamed(name: string): InspectedProperty | undefined {
    return this.inspected?.properties.find((property) => property.name === name)
  }

  /**
   * Sentence for the step at which the run violates its property or reaches its goal; `undefined` for all other steps.
   * A loop is a violation as a whole, so it is shown at its end.
   */
  violationAt(step: number): string | undefined {
    const { trace, fork } = this
    const property = this.propertyNamed(this.property)
    const isEnd = step === this.last && !fork
    if (trace.loop !== undefined || !property) return isEnd ? reasonOf(trace) : undefined
    if (!this.turns(property, step)) return undefined
    return isEnd ? reasonOf(trace) : `“${this.property}”: ${property.why[step]}`
  }

  /** True if the property turns false at this step or, for a goal such as `reachable`, turns true. */
  turns({ kind, values }: InspectedProperty, step: number): boolean {
    if (traitsOf(kind).isGoal) return values[step] === 'true' && (step === 0 || values[step - 1] !== 'true')
    return isFalse(values[step]) && (step === 0 || !isFalse(values[step - 1]))
  }
}

const isFalse = (value: PropertyValue): boolean => value === 'violated' || value === 'false'

/** Text of a step in lists: `3. server2 receives vote from server1`. */
export const stepLine = ({ trace }: Run, step: number): string =>
  step === 0 ? startLine(trace) : `${numberOf(trace, step)}. ${happeningText(trace, trace.steps[step - 1])}`

/** Name of the first state that the trace shows: "Start" or "After step 3000". */
export const startLine = (trace: Trace): string => (trace.part?.before ? startOf(trace) : l10n.t('Start'))

// Finds the causes of a step, for the call stack (happens-before; Lamport 1978).

/**
 * The chain of steps that led to a step, latest first, beginning with the step itself. The step before a
 * delivery is the one that sent the message. The step before any other step is the last step of the same node.
 * The chain ends with 0, the start.
 */
export function chainTo(run: Run, step: number): number[] {
  const chain = [step]
  for (let at = step; at > 0; chain.push(at)) at = causeOf(run, at)
  return chain
}

/** The last step of a node, up to a given step; 0 if the node has taken none. */
export function lastStepOf(run: Run, node: NodeId | undefined, step: number): number {
  for (let at = step; at > 0; at--) if (run.actor(at) === node) return at
  return 0
}

/** The steps that deliver the messages sent by `step`, in order. */
export function deliveriesFrom(run: Run, step: number): number[] {
  return run.trace.steps.flatMap(({ action }, index) => {
    const arrives = action.type === 'deliver' || action.type === 'duplicate'
    return arrives && run.messageOf(index + 1)?.sent === step ? [index + 1] : []
  })
}

/** @param step number of the step, from 1 */
function causeOf(run: Run, step: number): number {
  return run.messageOf(step)?.sent ?? lastStepOf(run, run.actor(step), step - 1)
}
