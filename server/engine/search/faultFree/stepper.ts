/** Executes actions for the fault-free scheduler, and keeps its message queue and timers up to date. */
import {
  ActionKind,
  actorOf,
  type CodedAction,
  isAboutMessage,
  isAboutNode,
  type Model,
  type Step,
  type SuccessorSink,
  type Successors,
} from '../../semantics/index.js'
import { type Agenda, contentOf, held, type MessageQueue, type RemainingTimes } from '../agenda.js'

/** The scheduler's own state, which is kept alongside the model's. */
export interface SchedulerState {
  readonly queue: MessageQueue
  readonly dues: RemainingTimes
  /** Milliseconds since the start of the run. */
  readonly now: number
  /** The network cut that delays messages: 0 for none, a bit mask of one side, or -1 minus an isolated node's index. */
  readonly cut: number
  /** Number of steps since the run last had no due timer and no deliverable message. */
  readonly burst: number
}

/** A point in a run: the scheduler's state, and the action that led to that point. */
export interface ScheduledState extends SchedulerState {
  /** The action of the last step. */
  readonly trail: CodedAction
}

/** Matches actions of one kind. `a` and `b` are as in `SuccessorSink.wants`, so `b` includes no outcome. */
export interface ActionPattern {
  readonly kind: number
  readonly a?: number
  readonly b?: number
  /** Index of the message in the scheduler's queue. Default: the index of the oldest equal message. */
  readonly entry?: number
}

/** Loads and creates the states of a run. A search stores them, whereas a counterexample experiment copies them. */
export interface Stepper<M extends ScheduledState> {
  readonly model: Model
  readonly agenda: Agenda
  readonly successors: Successors
  /** Loads a state into the vectors of `successors`. */
  load(moment: M): void
  /**
   * Creates the scheduled state for the successor that `successors` currently holds.
   *
   * @param entry see {@link ActionPattern}
   * @returns `undefined` if a bound or a limit excludes it
   */
  after(from: M, action: CodedAction, step: Step | undefined, entry?: number): M | undefined
}

/**
 * Takes the matching actions from the loaded state, and returns all their outcomes.
 *
 * @returns `undefined` if none is enabled; an empty list if the bound excludes them all
 */
export function takeActions<M extends ScheduledState>(
  stepper: Stepper<M>,
  from: M,
  wanted: ActionPattern,
): M[] | undefined {
  const { kind, a, b, entry } = wanted
  const { model, successors } = stepper
  const asked = kind === ActionKind.duplicate ? ActionKind.deliver : kind
  const isAsked = isAboutMessage(kind) || kind === ActionKind.timer || kind === ActionKind.input
  let found: M[] | undefined
  const sink: SuccessorSink = {
    wants: (other, _, index) => other === asked && (!isAsked || b === undefined || index === b),
    successor: (other, first, second, step) => {
      if (other !== kind || first !== (a ?? first) || !(isAsked || second === (b ?? second))) return true
      found ??= []
      const next = stepper.after(from, { kind, a: first, b: second }, step, entry)
      if (next) found.push(next)
      // Clocks do not drift in the fault-free schedule, so stop after the first tick, which is the exact one.
      return kind !== ActionKind.tick
    },
  }
  if (isAboutMessage(kind)) {
    const node = actorOf(model, kind, a!)
    if (b! < 0) successors.expandRejection(node, -1 - b!, sink)
    else successors.expandMessage(node, b!, sink)
  } else if (isAsked || isAboutNode(kind)) successors.expandOwn(a!, sink)
  else if (kind === ActionKind.byzantine) successors.expandLie(b!, sink)
  else successors.expandNear({ kind, a: a ?? 0 }, sink)
  return found
}

type StepperContext = Pick<Stepper<ScheduledState>, 'model' | 'agenda' | 'successors'>

/** The scheduler's state after the step to the loaded successor. A duplicate's second copy stays queued, on hold. */
export function schedulerStateAfter(
  vectors: StepperContext,
  from: SchedulerState,
  { kind, a }: CodedAction,
  step: Step | undefined,
  entry?: number,
): SchedulerState {
  const { model, agenda, successors } = vectors
  const node = actorOf(model, kind, a)
  let { queue, dues } = from
  let isPlain =
    !isAboutNode(kind) && !model.mailboxes.marksArrivals && !touchesBrokenConnection(vectors, queue, kind, step)
  if (isAboutMessage(kind)) {
    const { content, order } = model.envelopes.all[a]
    const at = entry ?? queue.findIndex((each) => contentOf(each) === content)
    if (at >= 0) queue = kind === ActionKind.duplicate ? queue.with(at, held(queue[at])) : queue.toSpliced(at, 1)
    isPlain &&= !order
  }
  if (step) {
    queue = agenda.queueAfter(queue, step, successors)
    dues = agenda.remainingTimesAfter(dues, node, step)
  }
  if (node >= 0 && !model.localStates.all[successors.configuration[node]].up) dues = dues.with(node, 0)
  if (!isPlain) queue = agenda.reconciled(queue, successors)
  const next = { queue, dues, now: from.now, cut: from.cut, burst: from.burst + 1 }
  return kind === ActionKind.tick ? agenda.advanced(next, Math.ceil(model.clock!.ways.all[a].length / 1000)) : next
}

/** Whether the step to the loaded successor may have broken a connection, or used a broken connection. */
function touchesBrokenConnection(
  { model, successors }: StepperContext,
  before: MessageQueue,
  kind: number,
  step: Step | undefined,
): boolean {
  const { connections, envelopes, localStates } = model
  if (!connections || kind === ActionKind.tick) return false
  const { configuration } = successors
  return (
    !step ||
    before.some((entry) => envelopes.all[contentOf(entry)].isNotice) ||
    step.sent.some((sent) => !localStates.all[configuration[envelopes.all[sent].to]].up)
  )
}
