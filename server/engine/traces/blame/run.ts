/** A counterexample as the search for its deviations sees it: the messages in flight, and their causal order. */
import { isDeepStrictEqual } from 'node:util'
import { actsOn } from '../../../common/report/trace/actions.js'
import type { Trace, TraceMessage, TraceTiming } from '../../../common/report/trace/trace.js'
import { toJson } from '../../../common/util/json.js'
import { ActionKind, indexIn, type Timer } from '../../semantics/index.js'
import { payloadOf } from '../messagesInFlight.js'
import type { Alternative, Experiments } from './experiments.js'
import type { Moment } from './sideSteps.js'

/** A deviation, with what happens if it goes well. */
export interface Suspect extends Alternative {
  /** Index of the step that goes wrong, or -1 for the start. */
  readonly step: number
  /** The message that the step comes too early for. */
  readonly late?: TraceMessage
  readonly timing?: Omit<TraceTiming, 'step'>
  /** For an error of clocks, which belongs to no one step: what is wrong with each. */
  readonly clocks?: readonly string[]
  /** Of the suspects with the same one, such as "p1's clock is fast", only one is blamed. */
  readonly clock?: string
  /** True if it is a deviation whatever its effect, and not just one of several possible orders. */
  readonly isSure?: boolean
  /** Indices of the steps that do not happen if it goes well. */
  readonly dropped: readonly number[]
  /** True if all clocks then keep time. */
  readonly hasExactTicks?: true
}

export class Run {
  /** By the id of a message: the index of the step that sends it, or -1. */
  readonly sentIn = new Map<string, number>()
  /** By the id of a message: the index of the first step that delivers or loses it. */
  readonly takenIn = new Map<string, number>()
  /** By step: for each node, the index of its latest step that happened before it, or is it. */
  readonly pasts: ReadonlyMap<string, number>[] = []
  /** By step: the messages in flight before it. */
  readonly inFlight: (readonly TraceMessage[])[]
  /** Indices of steps. */
  readonly crashes: number[] = []
  readonly timeouts: number[] = []

  constructor(
    readonly trace: Trace,
    readonly experiments: Experiments,
  ) {
    this.inFlight = [trace.initial.sent]
    const latest = new Map<string, ReadonlyMap<string, number>>()
    for (const { id } of trace.initial.sent) this.sentIn.set(id, -1)
    for (const [index, { action, sent, lost = [] }] of trace.steps.entries()) {
      for (const { id } of sent) this.sentIn.set(id, index)
      for (const id of 'message' in action ? [action.message, ...lost] : lost)
        if (!this.takenIn.has(id)) this.takenIn.set(id, index)
      this.inFlight.push([...this.inFlight[index], ...sent].filter(({ id }) => !this.takenIn.has(id)))
      if (action.type === 'crash') this.crashes.push(index)
      if (action.type === 'timer' && !action.isOutcome) this.timeouts.push(index)
      const node = actsOn(action) ?? ''
      const past = new Map(latest.get(node))
      const told = 'message' in action ? this.pasts[this.sentIn.get(action.message)!] : undefined
      for (const [other, step] of told ?? []) past.set(other, Math.max(step, past.get(other) ?? step))
      this.pasts.push(past.set(node, index))
      latest.set(node, past)
    }
  }

  /** Those of a node before a step. */
  timersOf(node: number, step: number): readonly Timer[] {
    const { model, states } = this.experiments.replayed
    return model.localStates.all[states[step].locals[node]].timers
  }

  /** The timer that runs out in a step. */
  timerOf(step: number): Timer | undefined {
    const { kind, a, b } = this.experiments.replayed.coded[step]
    return kind === ActionKind.timer ? this.timersOf(a, step)[indexIn(b)] : undefined
  }

  /** Lets a message arrive before the step `at`, behind those that it cannot overtake. */
  arrival(message: TraceMessage, at: number): Pick<Suspect, 'instead' | 'dropped'> | undefined {
    const { moments, sideSteps, replayed } = this.experiments
    const isOrdered = replayed.model.mailboxes.discipline === 'fifo'
    const link = this.inFlight[at].filter(({ from, to }) => from === message.from && to === message.to)
    const arriving = isOrdered ? link.slice(0, link.findIndex(({ id }) => id === message.id) + 1) : [message]
    const instead: Moment[] = []
    for (const each of arriving) {
      const next = sideSteps.deliver(instead.at(-1) ?? moments[at], (content) => this.hasContent(each, content))
      if (!next) return undefined
      instead.push(next)
    }
    // A crash that has lost the message still happens.
    const isItsOwn = (step: number) => step >= 0 && 'message' in this.trace.steps[step].action
    return { instead, dropped: arriving.map(({ id }) => this.takenIn.get(id) ?? -1).filter(isItsOwn) }
  }

  hasContent({ from, to, event }: TraceMessage, content: number): boolean {
    const { envelopes, nodes } = this.experiments.replayed.model
    const envelope = envelopes.all[content]
    const [sender, receiver] = [nodes[envelope.from].id, nodes[envelope.to].id]
    return sender === from && receiver === to && isDeepStrictEqual(toJson(payloadOf(envelope.sent)), event)
  }
}
