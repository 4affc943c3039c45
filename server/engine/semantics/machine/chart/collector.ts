/** Runs the function of an `enqueueActions`. XState makes a new `enqueue` with all its methods for each call. */
import { type AnyMachineSnapshot, assign, cancel, enqueueActions, raise } from 'xstate'
import type { Args } from '../../../../../protocols/model/actions/action.js'
import { collecting } from '../../../../../protocols/model/actions/letters.js'
import { defer, withdraw } from '../../../../../protocols/model/cleanups.js'
import { isGuardTrue } from './guards.js'

export type Collect = (args: object, params: unknown) => void
type Methods = Record<string, (...args: unknown[]) => unknown>

/** The actions that XState's own `enqueue` gets from a function. */
function collectedByXState(collect: (args: { enqueue: Methods }) => void): unknown[] {
  const action = enqueueActions(collect as never) as unknown as { resolve(...args: unknown[]): unknown[] }
  return action.resolve({}, {}, {}, undefined, action)[2] as unknown[]
}

/** By the methods of `enqueue`, which differ between versions of XState. */
const creators: Methods = {}
collectedByXState(({ enqueue }) => {
  for (const name of Object.keys(enqueue))
    creators[name] = (...args) => collectedByXState((each) => each.enqueue[name](...args))[0]
})
Object.assign(creators, { assign, cancel, raise })

const stopCollecting = (): void => collecting.turn(false)

/** One serves all calls at the same depth of nesting. */
export class Collector {
  #actions: unknown[] = []
  readonly #enqueue = (action: unknown): void => void this.#actions.push(action)

  constructor() {
    for (const [name, create] of Object.entries(creators))
      Object.assign(this.#enqueue, { [name]: (...args: unknown[]) => this.#enqueue(create(...args)) })
  }

  /** @returns the enqueued actions. As in XState, one of them may still add to the list. */
  collect(collect: Collect, snapshot: AnyMachineSnapshot, { event, self, system }: Args, params: unknown): unknown[] {
    const actions = (this.#actions = [])
    const check = (guard: unknown) => isGuardTrue(guard, snapshot, event)
    const level = defer(stopCollecting)
    collecting.turn(true)
    try {
      collect({ context: snapshot.context, event, enqueue: this.#enqueue, check, self, system }, params)
    } finally {
      if (withdraw(level)) stopCollecting()
    }
    return actions
  }
}
