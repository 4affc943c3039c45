/**
 * The judge: a machine and its children as real actors of XState. Their clock, promises, callbacks and observables are
 * driven by hand. No code of the product takes part.
 */
import {
  type AnyActor,
  type AnyActorRef,
  type AnyStateMachine,
  createActor,
  type EventObject,
  fromCallback,
  fromEventObservable,
  fromObservable,
  fromPromise,
  fromTransition,
  type Observer,
} from 'xstate'
import { isOlder, limitMicrosteps, onEmitted } from '../judge.js'
import type { Facts, Possible, Scene } from './portrait.js'
import type { Family } from './randomFamily.js'

/** Limit on the events of one step. With more, the step may never end. */
const mostEvents = 35

interface Move extends Possible {
  happen(): void
}

/** How the body of an actor reports to XState. */
type Levers = { readonly [kind in 'resolves' | 'rejects' | 'sends']?: (value: never) => void }

interface System {
  _relay(source: AnyActor | undefined, target: AnyActor, event: EventObject): void
  _sendInspectionEvent(event: { type: string; actorRef: AnyActor }): void
  _register(sessionId: string, actor: AnyActor): void
  scheduler: { schedule(source: AnyActor, target: AnyActor, event: EventObject, delay: number, id?: string): void }
}

const judges = new WeakMap<object, Judge>()

function judgeOf({ system }: AnyActorRef): Judge {
  const judge = judges.get(system)
  if (!judge) throw new Error('The product has run the body of an actor.')
  return judge
}

const subscribable =
  (name: string) =>
  ({ self, input }: { self: AnyActorRef; input: unknown }) => ({
    subscribe(given: unknown) {
      const { next, error, complete } = given as Observer<unknown>
      judgeOf(self).hold(name, self, input, { sends: next, rejects: error, resolves: complete })
      return { unsubscribe() {} }
    },
  })

/** Logic whose bodies hand their levers to the judge. */
export const bodies = {
  promise: fromPromise(({ self, input }) => {
    // `Promise.resolve` returns a promise as it is. With a `then` of its own, it settles without a turn of the event loop.
    const then = (resolves: () => void, rejects: () => void) =>
      judgeOf(self).hold('promise', self, input, { resolves, rejects })
    return Object.assign(new Promise(() => {}), { then }) as Promise<unknown>
  }),
  callback: fromCallback(({ self, input, sendBack, receive }) => {
    judgeOf(self).hold('callback', self, input, { sends: sendBack })
    receive((event) => judgeOf(self).observed.push(event))
  }),
  observable: fromObservable(subscribable('observable')),
  events: fromEventObservable(subscribable('events') as never),
}

/** A machine `m1` whose parent `p1` only receives events. */
export class Judge {
  observed: unknown[] = []
  #sent: EventObject[] = []
  #events = 0
  readonly #made: AnyActor[] = []
  readonly #moves = new Set<Move>()
  readonly #peer: AnyActor
  readonly #root: AnyActor

  constructor(
    machine: AnyStateMachine,
    readonly outcomes: Family['outcomes'],
  ) {
    let setting: Possible
    const clock = {
      setTimeout: (fire: () => void) => {
        const move = { ...setting, happen: () => this.#moves.delete(move) && fire() }
        this.#moves.add(move)
        return move
      },
      clearTimeout: (move: Move) => void this.#moves.delete(move),
    }
    const listener = fromTransition((_: undefined, event: EventObject) => {
      if (!String(event?.type).startsWith('xstate.')) this.#sent.push(event)
      return undefined
    }, undefined)
    this.#peer = createActor(listener, { clock, systemId: 'p1' }).start() as AnyActor
    judges.set(this.#peer.system, this)
    const system = this.#peer.system as unknown as System
    const { _relay, _register, scheduler } = system
    const { schedule } = scheduler
    scheduler.schedule = (owner, target, event, delay, id) => {
      setting = { owner, kind: 'timer', value: event, to: target === this.#peer ? 'p1' : target }
      schedule(owner, target, event, delay, id)
    }
    system._relay = (source, target, event) => {
      if (String((event as { error?: unknown }).error).includes('Infinite loop')) this.#events = mostEvents
      if (++this.#events <= mostEvents) _relay(source, target, event)
    }
    // An actor may loop while it is made, and be stopped before it tells anybody.
    system._sendInspectionEvent = ({ type, actorRef }) => {
      if (type === '@xstate.actor') this.#made.push(actorRef)
    }
    limitMicrosteps(this.#peer, machine)
    system._register = (sessionId, actor) => {
      onEmitted(actor, (event) => this.observed.push(event))
      _register(sessionId, actor)
    }
    this.#root = createActor(machine, { parent: this.#peer, id: 'm1', systemId: 'm1' } as object) as AnyActor
    this.#root.start()
  }

  /** Makes the outcomes of an actor possible that has just started. */
  hold(name: string, owner: AnyActorRef, input: unknown, levers: Levers): void {
    const options = this.outcomes[name]
    const own: Move[] = []
    const end = (ends: (move: Move) => boolean) => {
      for (const move of own.filter(ends)) this.#moves.delete(move)
    }
    let left = options.max ?? Number.POSITIVE_INFINITY
    for (const [kind, pull] of Object.entries(levers) as [keyof Levers, (value: unknown) => void][]) {
      const given = options[kind] as unknown[] | ((args: { input: unknown }) => unknown[])
      for (const value of typeof given === 'function' ? given({ input }) : given) {
        const happen = () => {
          if (kind !== 'sends') end(() => true)
          else if (--left === 0) end((move) => move.kind === 'sends')
          pull(value)
        }
        own.push({ owner, kind, value, happen })
      }
    }
    if (options.hangs) own.push({ owner, kind: 'hangs', happen: () => end(() => true) })
    for (const move of own) this.#moves.add(move)
  }

  give(event: EventObject): void {
    this.#root.send(event)
  }

  /** @param place index among what is possible */
  let(place: number): void {
    this.#possible()[place].happen()
  }

  /** The scene since the last call; `undefined` if the step may never end, or has left no state to compare. */
  scene(): Scene | undefined {
    const made = this.#made.splice(0)
    const loops = made.some((actor) => String(actor.getSnapshot()?.error).includes('Infinite loop'))
    if (loops || made.some(hasNoState) || this.#events > mostEvents) return undefined
    const scene = { root: this.#root, sent: this.#sent, observed: this.observed, possible: this.#possible() }
    this.#events = 0
    this.#sent = []
    this.observed = []
    return { ...scene, actorOf, factsOf }
  }

  /** Nothing happens any more to an actor that has ended. */
  #possible(): Move[] {
    return [...this.#moves].filter(({ owner, to = owner }) => to === 'p1' || isRunning(to as object))
  }
}

/** In older versions of XState, a machine that fails at its start has no state. The product gives it the initial one. */
function hasNoState(actor: AnyActor): boolean {
  const snapshot = actor.getSnapshot()
  return 'root' in actor.logic && isOlder(actor.logic) && snapshot?.status === 'error' && !('value' in snapshot)
}

const isRunning = (actor: object) => (actor as { _processingStatus: number })._processingStatus === 1

const actorOf = (value: object) => ('getSnapshot' in value ? value : undefined)

function factsOf(actor: object): Facts {
  const { id, _parent } = actor as AnyActor
  return { ...(actor as AnyActor).getSnapshot(), id, parent: id === 'm1' ? undefined : _parent }
}
