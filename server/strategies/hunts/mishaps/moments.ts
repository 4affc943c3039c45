/** Takes the steps of a model, and keeps the scheduler's agenda and the pending goals up to date. */

import { Agenda, contentOf, type Dues, held, type Queue, released } from '../../../engine/search/agenda.js'
import type { DirectExpander } from '../../../engine/search/directExpander.js'
import { owedAt } from '../../../engine/search/liveness/goals.js'
import { Goals, type Pending } from '../../../engine/search/liveness/pendingGoals.js'
import { evenLuck, type Luck } from '../../../engine/search/luck.js'
import type { Search } from '../../../engine/search/search.js'
import {
  ActionKind,
  actorOf,
  type CodedAction,
  copyOf,
  isAboutMessage,
  isAboutNode,
  type Model,
  type Step,
  type SuccessorSink,
  type VectorPair,
} from '../../../engine/semantics/index.js'

/** A run, as its last step and the run before that. In an initial state, `a` is one of `Successors.starts`. */
export interface Trail extends CodedAction {
  readonly state: number
  readonly before: Trail | undefined
  readonly step: Step | undefined
  readonly length: number
}

/** A run, and what its scheduler remembers. */
export interface Moment {
  readonly trail: Trail
  readonly queue: Queue
  readonly dues: Dues
  /** Milliseconds since the start of the run. */
  readonly now: number
  readonly pending: Pending
  /** The cut that holds messages back: 0 for none, the nodes of one side as bits, or -1 minus an isolated node. */
  readonly cut: number
  /** Number of steps since the last quiet moment. */
  readonly burst: number
  /** How many inputs with an ample budget have come at no cost. */
  readonly inputs: number
}

export const withoutDelays = (moment: Moment): Moment => ({ ...moment, cut: 0, queue: moment.queue.map(released) })

/** The search for which steps are taken. Its store must hold states as they are. */
export interface Host {
  readonly expander: DirectExpander
  load(state: number): void
  /** Stores and judges the successor that a sink has received. @returns `false` if a bound or a limit excludes it */
  admit(kind: number, a: number, b: number, step: Step | undefined): boolean
}

/** Some actions of one kind. `a` and `b` are as for `SuccessorSink.wants`, so `b` has no outcome. */
export interface Wanted {
  readonly kind: number
  readonly a?: number
  readonly b?: number
  /** Index of the message in the queue. Default: that of the oldest equal one. */
  readonly entry?: number
}

export class Moments {
  readonly search: Search
  readonly model: Model
  readonly agenda: Agenda
  readonly goals: Goals
  luck: Luck
  /** See {@link breakOff}. */
  isMidway = false

  constructor(readonly host: Host) {
    this.search = host.expander.search
    this.model = this.search.model
    this.luck = evenLuck(this.model)
    this.agenda = new Agenda(this.model, (node) => this.luck.spread(node))
    this.goals = new Goals(this.search)
  }

  /** @param start one of `Successors.starts` @returns `undefined` if the search has left it out */
  first(start: number): Moment | undefined {
    const { search, agenda, goals } = this
    const { successors } = search
    const steps = successors.initialise(start)
    const state = search.numberOf(successors)
    if (state < 0) return undefined
    const sent = steps.reduce<Queue>((queue, step) => agenda.queueAfter(queue, step, successors), [])
    const none: Dues = steps.map(() => 0)
    const dues = this.model.prefixRuns
      ? agenda.duesIn(successors)
      : steps.reduce((all, step, node) => agenda.duesAfter(all, node, step), none)
    const pending = goals.after(
      owedAt(this.model, goals.all, start),
      successors,
      search.states.configuration(state),
      () => successors,
    )
    const trail = { kind: -1, a: start, b: 0, state, before: undefined, step: undefined, length: 0 }
    const queue = agenda.reconciled(sent, successors, true)
    return { trail, queue, dues, now: 0, pending, cut: 0, burst: 0, inputs: 0 }
  }

  withLuck<T>(luck: Luck, work: () => T): T {
    const usual = this.luck
    this.luck = luck
    const result = work()
    this.luck = usual
    return result
  }

  /** Yields only for the sake of the clock: no search counts this as a step, or lets another run go on. */
  *breakOff(): Generator<void, void> {
    this.isMidway = true
    yield
    this.isMidway = false
  }

  /** Puts the state of a moment into the vectors of the search's `successors`. */
  load({ trail }: Moment): void {
    this.host.load(trail.state)
  }

  /**
   * Takes actions in the loaded moment, with all their outcomes.
   *
   * @returns `undefined` if none is possible; an empty list if the bound excludes them
   */
  take(from: Moment, { kind, a, b, entry }: Wanted): Moment[] | undefined {
    const { successors } = this.search
    const asked = kind === ActionKind.duplicate ? ActionKind.deliver : kind
    const isAsked = isAboutMessage(kind) || kind === ActionKind.timer || kind === ActionKind.input
    let found: Moment[] | undefined
    const sink: SuccessorSink = {
      wants: (other, _, index) => other === asked && (!isAsked || b === undefined || index === b),
      successor: (other, first, second, step) => {
        if (other !== kind || first !== (a ?? first) || !(isAsked || second === (b ?? second))) return true
        found ??= []
        const next = this.#after(from, kind, first, second, step, entry)
        if (next) found.push(next)
        // Clocks do not drift in good weather, and the exact tick comes first.
        return kind !== ActionKind.tick
      },
    }
    if (isAboutMessage(kind)) {
      const node = actorOf(this.model, kind, a!)
      if (b! < 0) successors.expandRejection(node, -1 - b!, sink)
      else successors.expandMessage(node, b!, sink)
    } else if (isAsked || isAboutNode(kind)) successors.expandOwn(a!, sink)
    else if (kind === ActionKind.byzantine) successors.expandLie(b!, sink)
    else successors.expandNear({ kind, a: a ?? 0 }, sink)
    return found
  }

  /** Leaves the vectors of the search alone, because they hold a successor. */
  #stateOf({ trail }: Moment): VectorPair {
    const state = copyOf(this.search.successors)
    this.search.readState(trail.state, state.configuration, state.network)
    return state
  }

  /** May the step to the successor that the vectors hold have broken a connection, or used a broken one? */
  #meetsBreak(before: Queue, kind: number, step: Step | undefined): boolean {
    const { connections, envelopes, localStates } = this.model
    if (!connections || kind === ActionKind.tick) return false
    const { configuration } = this.search.successors
    return (
      !step ||
      before.some((entry) => envelopes.all[contentOf(entry)].isNotice) ||
      step.sent.some((sent) => !localStates.all[configuration[envelopes.all[sent].to]].up)
    )
  }

  /** The moment of the successor that the vectors hold. */
  #after(from: Moment, kind: number, a: number, b: number, step?: Step, entry?: number): Moment | undefined {
    const { model, agenda, search } = this
    const { successors } = search
    const { store } = this.host.expander
    const { size } = store
    if (model.protocol.growing?.apart !== undefined && !model.relative!.isInside(successors)) return undefined
    if (!this.host.admit(kind, a, b, step)) return undefined
    const state = store.size > size ? size : store.selectedNumber
    const node = actorOf(model, kind, a)
    let { queue, dues, pending } = from
    let isPlain = !isAboutNode(kind) && !model.mailboxes.marksArrivals && !this.#meetsBreak(queue, kind, step)
    if (isAboutMessage(kind)) {
      const { content, order } = model.envelopes.all[a]
      const at = entry ?? queue.findIndex((each) => contentOf(each) === content)
      if (at >= 0) queue = kind === ActionKind.duplicate ? queue.with(at, held(queue[at])) : queue.toSpliced(at, 1)
      isPlain &&= !order
    }
    if (step) {
      queue = agenda.queueAfter(queue, step, successors)
      dues = agenda.duesAfter(dues, node, step)
    }
    if (node >= 0 && !model.localStates.all[successors.configuration[node]].up) dues = dues.with(node, 0)
    if (!isPlain) queue = agenda.reconciled(queue, successors)
    if (this.goals.all.length > 0)
      pending = this.goals.after(pending, successors, store.configuration(state), () => this.#stateOf(from))
    const trail = { kind, a, b, state, before: from.trail, step, length: from.trail.length + 1 }
    const { now, cut, burst, inputs } = from
    const next = { trail, queue, dues, now, pending, cut, burst: burst + 1, inputs }
    return kind === ActionKind.tick ? agenda.later(next, Math.ceil(model.clock!.ways.all[a].length / 1000)) : next
  }
}
