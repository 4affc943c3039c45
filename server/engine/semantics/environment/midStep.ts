/**
 * Crashes in the middle of a step. With `midStep: true`, a step does not send its messages at once. The messages wait
 * at their node as timers without a delay, and leave one by one, in order, before the node does anything else. So a
 * crash can come before each message, and loses the messages that still wait. A write that a crash could still take
 * back waits among them: see heldWrites.ts.
 *
 * By default, only a step that a crash between its syncs could leave half saved is split, and only at its writes. The
 * messages behind a write leave together when it completes, so their order tells no receivers apart.
 *
 * The wait must be invisible unless the node crashes, so properties and fairness see the messages as already sent.
 */
import { type Action, type NodeOfRole, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { kindOf } from '../../code/nodeKind.js'
import type { LocalStep } from '../machine/localStep.js'
import { afterFiring, type Pending, type Timer } from '../timers/timers.js'
import { type HeldWrite, writeEventOf } from './heldWrites.js'
import { mayHit } from './topology.js'

/** How steps are split into their messages. */
interface MidStep {
  /** Roles and nodes whose steps are split; `undefined` for all. */
  readonly nodes: readonly string[] | undefined
  /** Is a step split only where a crash may come between its syncs? */
  readonly onlyAtSyncs?: boolean
  /** May a step serve its receivers in any order? The messages to one receiver keep theirs. */
  readonly inAnyOrder?: boolean
}

type Derived = Protocol & { readonly midStep?: MidStep }

export const midStepOf = ({ midStep, faults: { crash } }: Derived): MidStep =>
  midStep ?? {
    nodes: crash && crash.midStep !== false && crash.max !== 0 ? crash.nodes : [],
    onlyAtSyncs: !crash?.midStep,
  }

/** May a crash come in the middle of a step of this node? */
export function breaksOff(protocol: Protocol, node: NodeOfRole): boolean {
  const { nodes, onlyAtSyncs } = midStepOf(protocol)
  const { storage } = protocol.faults
  if (!mayHit(nodes, node)) return false
  if (!onlyAtSyncs) return true
  const { durable = [], machine } = protocol.nodes[node.role]
  // A ready-made store saves each call atomically.
  return (
    storage?.sync === 'explicit' && mayHit(storage.nodes, node) && durable.length > 0 && !kindOf(machine).isReadyMade
  )
}

export const maySplitSteps = (protocol: Protocol): boolean =>
  nodesOf(protocol).some((node) => breaksOff(protocol, node))

/** A protocol whose steps are split in this way, whatever its crashes are. */
export const withMidStep = (protocol: Protocol, midStep: MidStep): Derived => ({ ...protocol, midStep })

/** How the steps of one node are split. */
interface Splitting {
  readonly onlyAtSyncs: boolean
  readonly sendsInAnyOrder: boolean
}

/**
 * The step with its messages and writes waiting as timers. An observation waits for the writes before it, but never for
 * a message, because a whole step emits before it sends.
 */
export function heldBack(step: LocalStep, writes: readonly HeldWrite[], splitting: Splitting): LocalStep {
  const { sent, observed, timers, timersSet } = step
  const { onlyAtSyncs, sendsInAnyOrder: inAnyOrder } = splitting
  if (writes.length === 0 && (onlyAtSyncs || sent.length === 0)) return step
  const sentAtOnce = onlyAtSyncs ? writes[0].sent : 0
  const observedBefore = (write: HeldWrite | undefined) => (write?.sent === 0 ? write.observed : observed.length)
  const waiting: Timer[] = []
  let barrier = 0
  for (let place = sentAtOnce; place <= sent.length; place++) {
    for (const [index, write] of writes.entries()) {
      if (write.sent !== place) continue
      const event = writeEventOf(write, observed.slice(observedBefore(write), observedBefore(writes[index + 1])))
      barrier = waiting.push({ id: nameOfHeld('write', index, writes.length), event, delay: 0, held: waiting.length })
    }
    if (place === sent.length) break
    const { to, event } = sent[place]
    const queued = (others: readonly { readonly to?: string }[]) =>
      others.filter((other) => (inAnyOrder ? other.to === to : other.to !== undefined)).length
    // A message that leaves with its write has no step of its own, which would need a name.
    const id = onlyAtSyncs ? 'message' : nameOfHeld('message', queued(waiting), queued(sent))
    waiting.push({ id, to, event, delay: 0, held: barrier + queued(waiting.slice(barrier)) })
  }
  const pending = waiting.map((timer, place): Pending => ({ timer, from: -1 - timersSet.length - place }))
  return {
    ...step,
    sent: sent.slice(0, sentAtOnce),
    observed: observed.slice(0, observedBefore(writes[0])),
    timers: [...timers, ...pending],
  }
}

/** The timers that are left when a write completes, and the messages that leave with it. @param place its index */
export function afterWrite(timers: readonly Timer[], place: number, { onlyAtSyncs }: Splitting) {
  const left = afterFiring(timers, place)
  if (!onlyAtSyncs) return { left, sent: [] }
  const rest = left.map(({ timer }) => timer)
  const nextWrite = Math.min(...rest.filter(isHeldWrite).map(({ held }) => held as number))
  const leaving = heldIn(rest).filter(({ held }) => (held as number) < nextWrite)
  // The state must not remember how many messages have left.
  const movedUp = (timer: Timer) => (timer.held === undefined ? timer : { ...timer, held: timer.held - nextWrite })
  return {
    left: left.flatMap(({ timer, from }) => (leaving.includes(timer) ? [] : { timer: movedUp(timer), from })),
    sent: leaving.map(({ to, event }) => ({ to: to as string, event })),
  }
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
