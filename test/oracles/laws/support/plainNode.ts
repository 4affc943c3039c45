/** What the options of a role say about its actors and effects, written as the bodies of plain XState actors. */

import {
  type AnyActor,
  type AnyEventObject,
  type AnyStateMachine,
  fromCallback,
  fromObservable,
  fromPromise,
  type Observer,
} from 'xstate'
import type { ActorOptions, Role } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { logics } from '../random/logics.js'

type Settle = (value: unknown) => void
type Levers = { readonly [option in 'resolves' | 'rejects' | 'sends']?: Settle }

export class PlainNode {
  readonly machine: AnyStateMachine
  /** By the number of their call, less one. */
  readonly #callers: Levers[] = []
  readonly #listeners = new Set<(event: AnyEventObject) => void>()

  /** @param pending what may happen next in the run */
  constructor(
    readonly role: Role,
    readonly pending: Set<() => void>,
    readonly post: (to: string, message: AnyEventObject) => void,
  ) {
    const actors = {
      promise: this.#promise('promise'),
      call: this.#promise('call'),
      callback: fromCallback(({ input, sendBack }) => {
        const end = this.#offer(role.actors!.callback!, input, { sends: sendBack as Settle })
        this.#listeners.add(sendBack)
        return () => {
          end()
          this.#listeners.delete(sendBack)
        }
      }),
      observable: fromObservable(({ input }) => ({
        subscribe: (observer: unknown) => {
          const { next: sends, error: rejects, complete: resolves } = observer as Observer<unknown>
          return { unsubscribe: this.#offer(role.actors!.observable!, input, { sends, rejects, resolves }) }
        },
      })),
      kid: logics.kid.provide({ actors: { promise: this.#promise('kid.promise') } }),
    }
    const [notify] = [role.effects?.notify ?? (() => {})].flat()
    this.machine = role.machine.provide({ actors, actions: { notify } } as never)
  }

  receive(message: AnyEventObject, actor: AnyActor): void {
    const { from: _, $answers, ...answer } = message
    // A handler takes its answers itself.
    if ($answers !== undefined && !asyncTraitsOf(this.machine)) {
      const { resolves, rejects } = this.#callers[$answers - 1]!
      if (answer.error) rejects!(answer.error)
      else resolves!(answer)
    } else if (!this.role.actors?.callback?.listens) actor.send(message)
    else for (const listener of [...this.#listeners]) listener(message)
  }

  #promise(name: string) {
    return fromPromise(({ input, signal }) => {
      const options = this.role.actors![name]!
      const then = (resolves: Settle, rejects: Settle) => {
        if (typeof options.calls !== 'function') signal.onabort = this.#offer(options, input, { resolves, rejects })
        else {
          const $call = this.#callers.push({ resolves, rejects })
          this.post(options.calls({ input }), { ...(input as AnyEventObject), $call })
        }
      }
      // `Promise.resolve` returns a promise as it is. With a `then` of its own, it settles without a turn of the event loop.
      return Object.assign(new Promise(() => {}), { then })
    })
  }

  /** Makes the outcomes of an actor possible. @returns a function that takes them back */
  #offer(options: ActorOptions, input: unknown, levers: Levers): () => void {
    let left = options.max ?? Number.POSITIVE_INFINITY
    const outcomes = Object.entries(levers).flatMap(([option, pull]) => {
      const given = options[option as keyof Levers] ?? [undefined]
      return (typeof given === 'function' ? given({ input }) : given).map((value) => {
        const happen = () => {
          if (option !== 'sends') end()
          else if (left-- > 0) this.pending.add(happen)
          else return
          pull(value)
        }
        return happen
      })
    })
    const end = () => {
      for (const outcome of outcomes) this.pending.delete(outcome)
    }
    for (const outcome of outcomes) this.pending.add(outcome)
    return end
  }
}
