/** The XState actors of one role: those that its machines declare, and those that a step has started. */
import type { AnyActorLogic, AnyStateMachine } from 'xstate'
import { type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { rolesWithNodes } from '../../../../protocols/model/roles/nodes.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { stateNodes } from '../../confinement/index.js'
import { type Logic, Logics, type Model, missingActors, type Origin } from '../../semantics/index.js'

export interface RoleActors {
  readonly role: string
  /** Sorted by name. An actor that a step has started is listed with the logic that actually ran. */
  readonly logics: readonly Logic[]
}

/** @param nodes the nodes of a model that has run, which also know the actors that were spawned without a name */
export function knownActors(protocol: Protocol, nodes: Model['nodes'] = []): RoleActors[] {
  return rolesWithNodes(protocol).map(([role, { machine, actors = {} }]) => {
    const named = new Logics(actors, undefined, (child) => child)
    addDeclaredActors(named, machine, [])
    const started = nodes.find((node) => node.role === role)?.stepper.logics?.all ?? []
    const others = named.all.filter(({ name, source }) =>
      started.every((logic) => logic.name !== name && (logic.source !== source || Object.hasOwn(actors, name))),
    )
    return { role, logics: [...started, ...others].sort((a, b) => (a.name < b.name ? -1 : 1)) }
  })
}

/** @param above the logics of the machine and its ancestors, nearest first */
function addDeclaredActors(logics: Logics, machine: AnyStateMachine, above: readonly Logic[]): void {
  for (const origin of actorOriginsIn(machine)) {
    // A machine may spawn itself, so stop at a cycle.
    if (above.some(({ source }) => source === origin.logic)) continue
    // An actor that cannot be checked is refused when a step starts it.
    unlessThrown(() => {
      const logic = logics.of(origin, above[0])
      if (logic.kind === 'machine') addDeclaredActors(logics, logic.source as AnyStateMachine, [logic, ...above])
    }, ProtocolError)
  }
}

function actorOriginsIn(machine: AnyStateMachine): Origin[] {
  const byName = { ...machine.implementations.actors, ...missingActors(machine) } as Record<string, AnyActorLogic>
  const invoked = stateNodes(machine.root).flatMap((node) =>
    [node.config.invoke ?? []].flat().map(({ src, id }): Origin => {
      const isNamed = typeof src === 'string'
      return { logic: isNamed ? byName[src] : src, src: isNamed ? src : undefined, id, state: node.key }
    }),
  )
  const spawnable = Object.entries(byName)
    .filter(([name]) => invoked.every(({ src }) => src !== name))
    .map(([src, logic]): Origin => ({ logic, src, id: undefined, state: undefined }))
  return [...invoked, ...spawnable].filter(({ logic }) => logic)
}
