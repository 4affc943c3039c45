/** What the stand-ins for the world, and the handlers and services of a protocol, leave untested. */
import type { Protocol } from '../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../protocols/model/roles/asyncRoles.js'
import type { KnownProperty } from '../../properties/index.js'
import { alwaysThrowing, type Model, membersReadBy } from '../../semantics/index.js'
import type { Assumption } from '../../wire/assumptions.js'
import type { Untested } from '../../wire/untested.js'

/** Those assumptions that may have removed the very behaviour that a property is about. */
export function untestedByAssumptions({ nodes, timing }: Protocol, assumed: readonly Assumption[]): Untested[] {
  const isHandler = (role: string) => Boolean(asyncTraitsOf(nodes[role]?.machine)?.handler)
  const mayRestart = assumed.some((each) => 'restart' in each && each.restart)
  return assumed.flatMap((each): Untested | Untested[] => {
    switch (each.kind) {
      // An idempotency key is often made of these, and a retry then seems to keep its key.
      case 'fixedDate':
        return isHandler(each.role) || ('skew' in timing && timing.skew !== undefined)
          ? { kind: 'fixedDate', role: each.role }
          : []
      case 'random':
        return isHandler(each.role) && each.values.length === 1 ? { kind: 'fixedRandom', role: each.role } : []
      case 'idCounters':
        return mayRestart ? each.names.map((name) => ({ kind: 'lastingCounter', name })) : []
      case 'separatedObjects':
        return { kind: each.kind, role: each.role }
      case 'returnedState':
      case 'sharedInstances':
        return each.names.map((name) => ({ kind: each.kind, name }))
      default:
        return []
    }
  })
}

/** @returns a function that says it for a property that holds */
export function untestedByServices(model: Model): (property: KnownProperty) => Untested[] {
  const throwing = alwaysThrowing(model.nodes).map((role): Untested => ({ kind: 'throwingHandler', role }))
  let unchanged: string[] | undefined
  return (property) => {
    unchanged ??= Object.keys(model.protocol.nodes).filter((role) => isUnchangedService(model, role))
    const members = unchanged.length > 0 ? membersReadBy([property]) : new Set()
    const read = unchanged.filter((role) => members.has(role))
    return [...throwing, ...read.map((role): Untested => ({ kind: 'unchangedService', role }))]
  }
}

function isUnchangedService({ protocol, nodes, localStates }: Model, role: string): boolean {
  const { service, durable = [] } = asyncTraitsOf(protocol.nodes[role].machine) ?? {}
  if (!service || durable.length === 0) return false
  const contexts = localStates.all.flatMap(
    ({ node, up, context }) => (nodes[node].role === role && up && context) || [],
  )
  // Equal values of a model are one object.
  return contexts.every((context) => durable.every((key) => Object.is(Object(context)[key], Object(contexts[0])[key])))
}
