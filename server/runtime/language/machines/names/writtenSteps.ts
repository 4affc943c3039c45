/** The names in the steps of `replay`, so that a regression cell follows a renaming. */
import ts from 'typescript'
import { nodesIn } from '../../syntax.js'
import type { Machine } from '../machine.js'
import type { MachineIndex } from '../machineIndex.js'
import type { Name } from '../reading/place.js'

export interface NameInStep {
  readonly kind: 'event' | 'delay' | 'state'
  readonly name: Name
  /** That of the node which takes the step. */
  readonly machine: Machine
}

/** By the key of a step. */
const kinds: { readonly [key: string]: NameInStep['kind'] } = {
  deliver: 'event',
  duplicate: 'event',
  lose: 'event',
  input: 'event',
  byzantine: 'event',
  timer: 'delay',
  state: 'state',
}

export const namesInSteps = ({ replays, reader }: MachineIndex): NameInStep[] =>
  replays.flatMap(({ node, protocol }) =>
    nodesIn(node)
      .filter(ts.isObjectLiteralExpression)
      .flatMap((step) => {
        const id = reader.name(memberOf(step, 'to') ?? memberOf(step, 'at') ?? memberOf(step, 'seen'))?.name
        const role = protocol?.roles.find(
          ({ name }) => id?.startsWith(name.name) && /^\d+$/.test(id.slice(name.name.length)),
        )
        const machine = role?.machine?.origin
        return Object.entries(kinds).flatMap(([key, kind]) => {
          const value = memberOf(step, key)
          const name = reader.name(kind === 'event' && value ? (memberOf(value.node, 'type') ?? value) : value)
          return machine && name ? { kind, name, machine } : []
        })
      }),
  )

function memberOf(object: ts.Node, key: string): { readonly node: ts.Node } | undefined {
  const members = ts.isObjectLiteralExpression(object) ? object.properties.filter(ts.isPropertyAssignment) : []
  const node = members.find(({ name }) => 'text' in name && name.text === key)?.initializer
  return node && { node }
}
