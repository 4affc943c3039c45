/** The judge: a machine as a real actor of XState with a simulated clock. No code of the engines takes part. */
import {
  type AnyActor,
  type AnyStateMachine,
  createActor,
  type EventObject,
  fromTransition,
  type InspectionEvent,
  SimulatedClock,
} from 'xstate'

/** A pending timer: an event that the machine will send to itself or to a peer. */
export interface Pending {
  readonly event: EventObject
  /** Id that the author of the machine gave. */
  readonly id?: string
  readonly to?: string
}

/** Result of an event, of a timer, or of the start. */
export interface Moment {
  /** In milliseconds from the start; `undefined` if the comparison ignores time. */
  readonly at?: number
  readonly value: unknown
  readonly context: unknown
  readonly status: string
  readonly output: unknown
  readonly emitted: readonly EventObject[]
  readonly sent: readonly { readonly to: string; readonly event: EventObject }[]
  /** In the order in which they were set. */
  readonly timers: readonly Pending[]
}

/** Error of a machine. */
export class Fault extends Error {}

/** Thrown if a machine raises so many events that it may never end. */
export class Endless extends Error {}

/** Limit on the number of events that a machine may handle in one moment. */
const mostSteps = 30

/** A clock that knows the event of each timer. */
class Clock extends SimulatedClock {
  readonly pending = new Map<number, { readonly timer: Pending; readonly due: number; readonly fire: () => void }>()
  /** Event of the next timer that is set. */
  setting: Pending | undefined
  /**
   * Called when a timer is about to fire.
   *
   * @returns whether the timer may fire
   */
  before: (timer: Pending) => boolean = () => true

  /** Time of the next timer; `Infinity` if there is none. */
  get next(): number {
    let next = Number.POSITIVE_INFINITY
    for (const { due } of this.pending.values()) next = Math.min(next, due)
    return next
  }

  override setTimeout(fn: () => void, timeout: number): number {
    const timer = this.setting as Pending
    const fire = () => {
      const may = this.before(timer)
      this.pending.delete(number)
      if (may) fn()
    }
    const number = super.setTimeout(fire, timeout)
    this.pending.set(number, { timer, due: this.now() + timeout, fire })
    return number
  }

  override clearTimeout(number: number): void {
    super.clearTimeout(number)
    this.pending.delete(number)
  }
}

export const isOlder = (machine: object): boolean => !('options' in machine)

/** Older versions of XState ignore `maxIterations`, and would never end. @param actor any actor of the system */
export function limitMicrosteps(actor: AnyActor, machine: AnyStateMachine): void {
  if (!isOlder(machine)) return
  const limit = machine.config.options?.maxIterations ?? Number.POSITIVE_INFINITY
  const taken = new Map<unknown, number>()
  const system = actor.system as unknown as { _sendInspectionEvent(event: InspectionEvent): void }
  const inspect = system._sendInspectionEvent
  system._sendInspectionEvent = (event) => {
    inspect(event)
    if (event.type === '@xstate.snapshot') taken.delete(event.actorRef)
    if (event.type !== '@xstate.microstep') return
    taken.set(event.actorRef, (taken.get(event.actorRef) ?? 0) + 1)
    if (taken.get(event.actorRef)! > limit) throw new Error('Infinite loop detected')
  }
}

/** The oldest XState has no `on('*')`. */
export function onEmitted(actor: AnyActor, listener: (event: EventObject) => void): void {
  ;(actor as unknown as { _actorScope: { emit: unknown } })._actorScope.emit = listener
}

/** A machine `m1` with peers `p1` and `p2` that only receive events. */
export class Living {
  readonly #clock = new Clock()
  readonly #actor: AnyActor
  #emitted: EventObject[] = []
  #sent: { to: string; event: EventObject }[] = []
  #steps = 0
  #fault: Fault | Endless | undefined

  constructor(machine: AnyStateMachine, input: unknown) {
    const listener = (to: string) =>
      // The library names the sender, which a network would do later.
      fromTransition((_: undefined, { from, ...event }: EventObject & { from?: string }) => {
        // In a machine that was made smaller, an event may have lost its type.
        if (!String(event.type).startsWith('xstate.')) this.#sent.push({ to, event })
        return undefined
      }, undefined)
    const peer = createActor(listener('p1'), { clock: this.#clock, systemId: 'p1' })
    createActor(listener('p2'), { parent: peer, systemId: 'p2' }).start()
    limitMicrosteps(peer, machine)
    const { scheduler } = (peer as AnyActor).system as unknown as {
      scheduler: { schedule(source: AnyActor, target: AnyActor, event: EventObject, delay: number, id?: string): void }
    }
    const { schedule } = scheduler
    scheduler.schedule = (source, target, event, delay, id) => {
      this.#clock.setting = { event, ...(id !== undefined && { id }), ...(target === peer && { to: 'p1' }) }
      schedule(source, target, event, delay, id)
    }
    peer.start()
    this.#actor = createActor(machine, {
      parent: peer,
      id: 'm1',
      systemId: 'm1',
      input: input as never,
    } as object) as AnyActor
    onEmitted(this.#actor, (event) => this.#emitted.push(event))
    this.#actor.subscribe({
      next: () => {
        if (++this.#steps <= mostSteps) return
        this.#fault ??= new Endless()
        // `stop` only works for actors without a parent.
        ;(this.#actor as unknown as { _stop(): void })._stop()
      },
      error: (error) => {
        this.#fault = new Fault(error instanceof Error ? error.message : String(error))
      },
    })
    this.#actor.start()
  }

  /**
   * The moment since the last call.
   *
   * @throws Fault if the machine failed
   * @throws Endless if the machine may never end
   */
  moment(): Moment {
    if (this.#fault) throw this.#fault
    const { value, context, status, output } = this.#actor.getSnapshot()
    const moment = {
      value,
      context: snapshotOf(context),
      status,
      output,
      emitted: this.#emitted,
      sent: snapshotOf(this.#sent),
      timers: this.#pending().map(([, { timer }]) => snapshotOf(timer)),
    }
    this.#emitted = []
    this.#sent = []
    this.#steps = 0
    return moment
  }

  give(event: EventObject): Moment {
    this.#actor.send(snapshotOf(event))
    return this.moment()
  }

  /**
   * Lets a timer fire at once.
   *
   * @param place index among the pending timers
   */
  fire(place: number): Moment {
    const [number, { fire }] = this.#pending()[place]
    fire()
    this.#clock.clearTimeout(number)
    return this.moment()
  }

  /**
   * Lets time pass.
   *
   * @param fired receives the moment of each timer that fires
   * @param most no timer fires once `fired` has this length
   */
  passTo(time: number, fired: Moment[], most: number): void {
    const clock = this.#clock
    let at: number | undefined
    const close = () => {
      const begun = at
      at = undefined
      if (begun !== undefined) fired.push({ at: begun, ...this.moment() })
    }
    clock.before = ({ to }) => {
      close()
      // A machine that has ended ignores events.
      if (fired.length >= most || (to === undefined && this.#actor.getSnapshot().status !== 'active')) return false
      at = clock.now()
      return true
    }
    for (let next = clock.next; next <= time && fired.length < most; next = clock.next) {
      clock.set(next)
      close()
    }
    if (fired.length < most) clock.set(time)
  }

  /** Pending timers. If the machine has ended, its own timers do not count. */
  #pending() {
    const isActive = this.#actor.getSnapshot().status === 'active'
    return [...this.#clock.pending].filter(([, { timer }]) => isActive || timer.to !== undefined)
  }
}

/** A copy that no later change in place reaches. */
function snapshotOf<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(snapshotOf) as T
  if (value instanceof Map) return new Map([...value].map(snapshotOf)) as T
  if (value instanceof Set) return new Set([...value].map(snapshotOf)) as T
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, snapshotOf(part)])) as T
}
