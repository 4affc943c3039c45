/** The actors and the effects of random machines, and the options of a role that describe them. */
import { assign, createMachine, fromCallback, fromObservable, fromPromise, sendParent } from 'xstate'
import { type ActorOptions, type Role, send } from '../../../protocols/model/index.js'
import type { Context, MachineSpec, Place, Rule } from './machines.js'

export type Reaction = Pick<Rule, 'guard' | 'target' | 'actions'>

export interface ActorSpec {
  /** `call` is a promise that calls another node. */
  readonly src: 'promise' | 'call' | 'callback' | 'observable' | 'kid'
  /** The state that invokes it, unless an action spawns it. */
  readonly in: Place | 'every state' | 'spawned'
  readonly done: Reaction
  /** `undefined`: its error ends the node. */
  readonly failed: Reaction | undefined
  /** The actor gets those that fit its kind. */
  readonly options: Pick<ActorOptions, 'hangs' | 'takes' | 'listens' | 'max'> & { readonly fails: boolean }
}

export interface Surroundings {
  /** Does `sendParent` reach the first node, or the outside? */
  readonly hasParent?: boolean | undefined
  /** What `Math.random()` gives. */
  readonly random?: Role['random']
  /** Of the action `notify`. `undefined`: it is skipped. */
  readonly meaning?: 'nothing' | 'a vote' | undefined
}

const neverRuns = (): never => {
  throw new Error('The body of an actor runs.')
}

const promise = fromPromise(neverRuns)

/** It wakes up by a timer or when it is poked, waits for a promise whose error rises, and then tells another node. */
const kid = createMachine(
  {
    context: ({ input }) => ({ to: (input as { to?: string }).to }),
    initial: 'idle',
    states: {
      idle: { on: { poke: 'busy' }, after: { 20: { target: 'busy', actions: sendParent({ type: 'u' }) } } },
      busy: {
        invoke: {
          src: 'promise',
          onDone: [
            { guard: ({ context }) => context.to === undefined, target: 'end' },
            { target: 'end', actions: send(({ context }) => context.to, { type: 'b' }) },
          ],
        },
        on: { poke: { target: 'idle', actions: sendParent({ type: 'j' }) } },
      },
      end: { type: 'final' },
    },
  },
  { actors: { promise } },
)

export const logics = {
  promise,
  call: promise,
  callback: fromCallback(neverRuns),
  observable: fromObservable(neverRuns),
  kid,
}

export const plainActions = {
  notify: () => clearTimeout(setTimeout(() => {})),
  idle: () => {},
}

/** @param ids ids of all nodes */
export function optionsOfRole(
  { actors = [], hasParent, meaning, random }: MachineSpec,
  ids: readonly string[],
): Partial<Role> {
  const vote = assign(({ context }) => ({ votes: new Set((context as Context).votes).add(context.id) }))
  return {
    actors: Object.fromEntries(actors.flatMap((actor) => Object.entries(optionsOfActor(actor, ids)))),
    now: 0,
    random,
    parent: hasParent ? ids[0] : 'outside',
    ...(meaning && { effects: { notify: meaning === 'nothing' ? null : [vote as never, 'idle'] }, runs: ['idle'] }),
  }
}

function optionsOfActor({ src, in: place, options }: ActorSpec, ids: readonly string[]): Record<string, ActorOptions> {
  const { fails, hangs, takes, listens, max } = options
  const rejects = fails ? [new RangeError('too much')] : []
  const ofPromise = { resolves: [1], rejects, hangs, takes }
  const bound = place === 'spawned' ? { max } : {}
  switch (src) {
    case 'promise':
      return { promise: { ...ofPromise, resolves: ({ input }) => [input.to ?? 0, 1], ...bound } }
    case 'call':
      return { call: { ...(ids.length > 1 ? { calls: ({ input }) => input.to } : ofPromise), ...bound } }
    case 'callback':
      return { callback: { sends: [{ type: 'i' }, { type: 'j' }], max, takes, listens } }
    case 'observable':
      return { observable: { sends: [1], max, rejects, takes } }
    case 'kid':
      return { kid: bound, 'kid.promise': ofPromise }
  }
}
