/** How a trace shows local states and steps. A feature whose machines keep records of their own has another way. */
import { nodeChanges } from '../../common/report/trace/changes.js'
import type { Change, NodeState, TraceAction, TraceMessage, TraceStep } from '../../common/report/trace/trace.js'
import { hooks } from '../code/hooks.js'
import { type LocalEvent, type Model, nodeStateOf, type Step } from '../semantics/index.js'

export interface NarratedStep {
  readonly action: TraceAction
  readonly given: LocalEvent | undefined
  readonly step: Step | undefined
  /** The configurations before and after it. */
  readonly was: Int32Array
  readonly became: Int32Array
  /** Indexes of nodes. */
  readonly changed: readonly number[]
  readonly sent: readonly TraceMessage[]
  readonly lost: readonly TraceMessage[]
}

export type Annotations = Partial<TraceStep> & Pick<TraceStep, 'sent'>

/** Follows one trace from its start. */
export interface Annotator {
  start(configuration: Int32Array, sent: readonly TraceMessage[]): Pick<TraceStep, 'sent' | 'awaits'>
  step(step: NarratedStep): Annotations
  /** An earlier step, with what has become known since. */
  updated(step: TraceStep): TraceStep
  /** A copy that may follow other steps from here on. */
  fork(model: Model): Annotator
}

/** Each number is the id of a local state. */
export interface Narrator {
  state(model: Model, local: number): NodeState
  changes(model: Model, was: number, became: number): Change[]
  /** The keys that an exported trace has in another form than the context. */
  reworded?(model: Model, local: number): object | undefined
  /** Sentences about what waits inside a node. */
  waits?(model: Model, local: number): string[]
  annotator?(model: Model): Annotator
}

declare module '../code/hooks.js' {
  interface Hooks {
    narratorOf(model: Model): Narrator | undefined
  }
}

const state: Narrator['state'] = (model, local) => nodeStateOf(model.localStates.all[local])
const plain: Narrator = { state, changes: (model, was, became) => nodeChanges(state(model, was), state(model, became)) }

export const narratorOf = (model: Model): Narrator => hooks.narratorOf?.(model) ?? plain
