/** What a verdict assumes of the actors whose bodies never run. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Logic, Model } from '../../semantics/index.js'
import type { ActorBehaviour, ActorOutcome, Assumption, AssumptionOf } from '../../wire/assumptions.js'
import { knownActors } from './knownActors.js'

/** One record per group of a role's actors that behave alike. @param nodes see {@link knownActors} */
export function actorAssumptions(protocol: Protocol, nodes?: Model['nodes']): Assumption[] {
  const isTimed = protocol.timing.kind !== 'asynchronous'
  return knownActors(protocol, nodes).flatMap(({ role, logics }): Assumption[] => {
    const groups = new Map<string, AssumptionOf<'actorBodies'>>()
    for (const logic of logics.filter(({ runs }) => !runs)) {
      const behaviour = behaviourOf(logic, isTimed)
      const key = JSON.stringify(behaviour)
      const names = new Set(groups.get(key)?.names).add(logic.name)
      groups.set(key, { kind: 'actorBodies', role, names: [...names], behaviour })
    }
    const bodies = [...groups.values()]
    return protocol.nodes[role].parent === 'outside' ? [...bodies, { kind: 'outsideParent', role }] : bodies
  })
}

function behaviourOf({ kind, options = {} }: Logic, isTimed: boolean): ActorBehaviour {
  const { resolves, rejects, hangs, calls, listens, max, takes } = options
  const sends = outcomeOf(options.sends) === 'declared'
  // In a timed model a due event must come; in an untimed one it need not.
  const timed = isTimed && takes !== undefined && (kind === 'promise' || sends)
  if (calls !== undefined) return { as: 'call', timed, callee: typeof calls === 'string' ? calls : undefined }
  if (kind === 'promise') {
    return { as: 'promise', timed, resolves: outcomeOf(resolves), rejects: outcomeOf(rejects), hangs: Boolean(hangs) }
  }
  const mayEnd = (given: unknown) => (given ? outcomeOf(given) === 'declared' : kind !== 'callback')
  return {
    as: 'source',
    timed,
    sends,
    max: sends ? max : undefined,
    listens: Boolean(listens),
    completes: mayEnd(resolves),
    fails: mayEnd(rejects),
  }
}

function outcomeOf(given: unknown): ActorOutcome {
  if (!given) return 'default'
  return Array.isArray(given) && given.length === 0 ? 'never' : 'declared'
}
