/**
 * Crashes in the middle of a step. If a protocol allows them, a step does not send its messages at once. The messages
 * wait at their node as timers without a delay, and leave one by one, in order, before the node does anything else. So
 * a crash can come before each message, and loses the messages that still wait. A write that a crash could still take
 * back waits among them: see heldWrites.ts.
 *
 * The wait must be invisible unless the node crashes, so properties and fairness see the messages as already sent.
 */
import type { Action, Protocol } from '../../../../protocols/model/index.js'
import type { LocalStep } from '../machine/localStep.js'
import type { Pending, Timer } from '../timers/timers.js'
import { type HeldWrite, writeEventOf } from './heldWrites.js'

/** How steps are split into their messages. */
interface MidStep {
  /** Roles and nodes whose steps are split; `undefined` for all. */
  readonly nodes: readonly string[] | undefined
  /** May a step serve its receivers in any order? The messages to one receiver keep theirs. */
  readonly inAnyOrder?: boolean
}

type Derived = Protocol & { readonly midStep?: MidStep }

export const midStepOf = ({ midStep, faults: { crash } }: Derived): MidStep =>
  midStep ?? { nodes: crash?.midStep && crash.max !== 0 ? crash.nodes : [] }

/** A protocol whose steps are split in this way, whatever its crashes are. */
export const withMidStep = (protocol: Protocol, midStep: MidStep): Derived => ({ ...protocol, midStep })

/**
 * The step with its messages and writes waiting as timers. An observation waits for the writes before it, but never for
 * a message, because a whole step emits before it sends.
 */
export function heldBack(step: LocalStep, writes: readonly HeldWrite[], inAnyOrder: boolean): LocalStep {
  const { sent, observed, timers, timersSet } = step
  if (sent.length + writes.length === 0) return step
  const observedBefore = (write: HeldWrite | undefined) => (write?.sent === 0 ? write.observed : observed.length)
  const waiting: Timer[] = []
  let barrier = 0
  for (let place = 0; place <= sent.length; place++) {
    for (const [index, write] of writes.entries()) {
      if (write.sent !== place) continue
      const event = writeEventOf(write, observed.slice(observedBefore(write), observedBefore(writes[index + 1])))
      barrier = waiting.push({ id: nameOfHeld('write', index, writes.length), event, delay: 0, held: waiting.length })
    }
    if (place === sent.length) break
    const { to, event } = sent[place]
    const queued = (others: readonly { readonly to?: string }[]) =>
      others.filter((other) => (inAnyOrder ? other.to === to : other.to !== undefined)).length
    const id = nameOfHeld('message', queued(waiting), queued(sent))
    waiting.push({ id, to, event, delay: 0, held: barrier + queued(waiting.slice(barrier)) })
  }
  const pending = waiting.map((timer, place): Pending => ({ timer, from: -1 - timersSet.length - place }))
  return { ...step, sent: [], observed: observed.slice(0, observedBefore(writes[0])), timers: [...timers, ...pending] }
}

const nameOfHeld = (what: 'message' | 'write', place: number, count: number) => `${what} ${place + 1} of ${count}`

/** Is this the name of a timer that holds back a message or a write, such as "message 1 of 3"? */
export const isNameOfHeld = (timer: string): boolean => /^(message|write) \d+ of \d+$/.test(timer)

/** Does the action only let a waiting message leave, or a write complete? For properties it is not a step of its own. */
export const continuesStep = (action: Action): boolean => action.type === 'timer' && isNameOfHeld(action.timer)

export const isHeldWrite = ({ held, to }: Timer): boolean => held !== undefined && to === undefined

/** The timers that hold back messages, in sending order. */
export const heldIn = (timers: readonly Timer[]): Timer[] =>
  timers
    .filter(({ held, to }) => held !== undefined && to !== undefined)
    .sort((a, b) => (a.held as number) - (b.held as number))

/** Index of the timer that holds the next message or write; -1 if none waits. */
export function nextHeld(timers: readonly Timer[]): number {
  let next = -1
  timers.forEach(({ held }, place) => {
    if (held !== undefined && (next < 0 || held < (timers[next].held as number))) next = place
  })
  return next
}

/** Does a timer hold the next message to its receiver? Nothing overtakes a write, and a write overtakes nothing. */
export function isNextToReceiver({ held, to }: Timer, timers: readonly Timer[]): boolean {
  const isInLine = (other: Timer) => other.to === to || other.to === undefined || to === undefined
  return held !== undefined && !timers.some((other) => other.held !== undefined && other.held < held && isInLine(other))
}
