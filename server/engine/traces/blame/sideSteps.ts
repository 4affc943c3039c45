/** Takes steps beside a counterexample. Where a step has several outcomes, an experiment follows the first. */
import {
  Agenda,
  advanceTime,
  contentOf,
  deliveryOf,
  oldestMessage,
  released,
  type SchedulerState,
  type Stepper,
  schedulerStateAfter,
  takeActions,
} from '../../search/index.js'
import {
  ActionKind,
  type CodedAction,
  copyInto,
  copyOf,
  isLike,
  type Model,
  type Step,
  type Successors,
  type VectorPair,
} from '../../semantics/index.js'

/** A state of a run, with the step that has led to it, and what the scheduler remembers. */
export interface Moment extends VectorPair, SchedulerState {
  readonly trail: CodedAction & { readonly step?: Step | undefined; readonly before?: Moment }
}

export class SideSteps implements Stepper<Moment> {
  readonly model: Model
  readonly agenda: Agenda

  /** @param isInside does the bound allow a state? */
  constructor(
    readonly successors: Successors,
    readonly isInside: (state: VectorPair) => boolean,
  ) {
    const { model } = successors
    this.model = model
    this.agenda = new Agenda(model, (node) => (node + 1) / (model.nodes.length + 1))
  }

  first(state: VectorPair): Moment {
    const [queue, dues] = [this.agenda.reconciled([], state, true), this.agenda.remainingTimesIn(state)]
    return { ...state, trail: { kind: -1, a: 0, b: 0 }, queue, dues, now: 0, cut: 0, burst: 0 }
  }

  load(moment: Moment): void {
    copyInto(this.successors, moment)
  }

  after(before: Moment, action: CodedAction, step: Step | undefined, entry?: number): Moment | undefined {
    const state = copyOf(this.successors)
    if (!this.isInside(state)) return undefined
    return { ...state, ...schedulerStateAfter(this, before, action, step, entry), trail: { ...action, step, before } }
  }

  /** Takes an action of another run. The copy that a duplicate leaves is in flight like any other message. */
  repeat(from: Moment, wanted: CodedAction): Moment | undefined {
    const asked = wanted.kind === ActionKind.duplicate ? ActionKind.deliver : wanted.kind
    let found: Moment | undefined
    this.load(from)
    this.successors.expandNear(wanted, {
      takesAnyTick: true,
      wants: (kind) => kind === asked,
      successor: (kind, a, b, step) => {
        if (isLike({ kind, a, b }, wanted)) found = this.after(from, { kind, a, b }, step)
        return found === undefined
      },
    })
    return found && { ...found, queue: found.queue.map(released), burst: 0 }
  }

  /** Delivers the oldest of some messages that can arrive. @param isAmong gets an envelope without its time */
  deliver(from: Moment, isAmong: (content: number) => boolean): Moment | undefined {
    this.load(from)
    for (const [entry, each] of from.queue.entries()) {
      const next = isAmong(contentOf(each)) && takeActions(this, from, deliveryOf(this, from, entry))?.[0]
      if (next) return next
    }
    return undefined
  }

  /** The step of the fault-free schedule if no timer is due. */
  deliverOldest(from: Moment): Moment | undefined {
    this.load(from)
    return oldestMessage(this, from)?.next[0]
  }

  fire(from: Moment, node: number, place: number): Moment | undefined {
    this.load(from)
    return takeActions(this, from, { kind: ActionKind.timer, a: node, b: place })?.[0]
  }

  /** Lets time pass after a quiet moment. @returns the ticks, and the moment after them; `undefined` at rest */
  wait(quiet: Moment): { readonly ticks: readonly Moment[]; readonly later: Moment } | undefined {
    const later = advanceTime(this, quiet)
    const ticks: Moment[] = []
    for (let each = later; each && each.trail !== quiet.trail; each = each.trail.before) ticks.unshift(each)
    return later && { ticks, later }
  }
}
