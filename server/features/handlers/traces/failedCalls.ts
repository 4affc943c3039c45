/** Follows the requests of handlers through a trace, to say whether a call that fails takes effect. */

import type {
  FailedCall,
  TraceAction,
  TraceAwait,
  TraceMessage,
  TraceStep,
} from '../../../common/report/trace/trace.js'
import { toJson } from '../../../common/util/json.js'
import { eventText } from '../../../common/wording/values.js'
import { type Model, nodeStateOf } from '../../../engine/semantics/index.js'
import type { NarratedStep } from '../../../engine/traces/narrator.js'

/** `waiting`: it has arrived, and its method waits for a condition. */
type Fate = 'in flight' | 'waiting' | 'done' | 'lost'

interface Request {
  readonly message: TraceMessage
  readonly fate: Fate
  /** Has a step in which its method ran done more than answer? */
  readonly hasEffect: boolean
}

/** The call that each report is about, which the report itself does not carry. */
const callOfReport = new WeakMap<FailedCall, TraceAwait>()

export class Requests {
  readonly #all: Map<TraceAwait, Request>

  constructor(
    readonly model: Model,
    earlier?: Requests,
  ) {
    this.#all = new Map(earlier ? earlier.#all : [])
  }

  add(message: TraceMessage, call: TraceAwait): void {
    this.#all.set(call, { message, fate: 'in flight', hasEffect: false })
  }

  /**
   * @param event what the acting node gets
   * @param lost the messages that broken connections lose
   */
  follow(action: TraceAction, event: unknown, lost: readonly TraceMessage[], taken: NarratedStep): void {
    const locals = taken.became
    for (const [call, { message, fate, hasEffect }] of this.#all) {
      const set = (next: Fate) =>
        this.#all.set(call, {
          message,
          fate: next,
          hasEffect: hasEffect || (next !== 'lost' && this.#acts(message, taken)),
        })
      const isTaken = 'message' in action && action.message === message.id
      // A copy may do what the first arrival has not done.
      const mayRun = fate === 'in flight' || (fate === 'done' && !hasEffect)
      if (mayRun && isTaken && 'handled' in action && action.handled)
        set(this.#isWaiting(message, locals) ? 'waiting' : 'done')
      else if (
        fate === 'in flight' &&
        ((isTaken && action.type !== 'duplicate') || lost.some(({ id }) => id === message.id))
      )
        set('lost')
      else if (fate === 'waiting' && !this.#isWaiting(message, locals)) {
        const { type, from } = Object(event)
        set(action.type === 'crash' || (type === 'disconnected' && from === message.from) ? 'lost' : 'done')
      }
    }
  }

  /** What is known of a call at the moment at which it fails. */
  failure(call: TraceAwait, method: string, args: readonly unknown[], timedOut: boolean): FailedCall {
    // In a network that is a set, a request may have joined an equal one.
    const { fate = this.model.mailboxes.discipline === 'set' ? 'in flight' : 'lost', hasEffect } =
      this.#all.get(call) ?? {}
    const failed: FailedCall = {
      call: eventText({ type: method, args: toJson(args), $call: 0 }),
      ...(timedOut && { timedOut }),
      effect: fate === 'done' ? (hasEffect ? 'earlier' : 'none') : fate === 'lost' ? 'never' : 'pending',
    }
    callOfReport.set(failed, call)
    return failed
  }

  /** A step of the trace, with what has become of its failed calls since. */
  updated(step: TraceStep): TraceStep {
    const failedCalls = step.failedCalls?.map((failed): FailedCall => {
      if (failed.effect !== 'pending' && failed.effect !== 'none') return failed
      const { fate, hasEffect } = this.#all.get(callOfReport.get(failed)!) ?? {}
      if (fate === 'done') return { ...failed, effect: hasEffect ? 'later' : 'none' }
      return fate === 'lost' ? { ...failed, effect: 'never' } : failed
    })
    return failedCalls ? { ...step, failedCalls } : step
  }

  /** Does a step of the receiver change its state, emit an event, or send more than one reply? */
  #acts({ to }: TraceMessage, { was, became, step }: NarratedStep): boolean {
    const { nodes, localStates } = this.model
    const node = nodes.findIndex(({ id }) => id === to)
    const [before, after] = [was, became].map((locals) => {
      const state = nodeStateOf(localStates.all[locals[node]])
      return JSON.stringify({ ...state, context: { ...Object(state.context), waitingCalls: undefined } })
    })
    return before !== after || (step !== undefined && (step.observed.length > 0 || step.sent.length > 1))
  }

  #isWaiting({ from, to, type, event }: TraceMessage, locals: Int32Array): boolean {
    const { nodes, localStates } = this.model
    const { context } = localStates.all[locals[nodes.findIndex(({ id }) => id === to)]]
    const waiting: readonly Record<string, unknown>[] = Object(context).waitingCalls ?? []
    return waiting.some((call) => call.from === from && call.type === type && call.$call === Object(event).$call)
  }
}
