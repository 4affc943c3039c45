/** The options of a role that describe the actors and the effects of a random machine. */
import { assign } from 'xstate'
import type { ActorOptions, Role } from '../../../../protocols/model/index.js'
import type { ActorSpec, Context, MachineSpec } from './machines.js'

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
