/** What the stand-ins for the world, and the nodes of a protocol, leave untested. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Assumption } from '../../common/wire/assumptions.js'
import { rowOf } from '../../common/wire/caveats.js'
import type { Untested } from '../../common/wire/untested.js'
import { kindOf } from '../../engine/code/nodeKind.js'
import { lossIn } from '../../engine/confinement/index.js'
import type { Model } from '../../engine/semantics/index.js'

/** Those assumptions that may have removed the very behaviour that a property is about. */
export function untestedByAssumptions({ nodes }: Protocol, all: readonly Assumption[]): Untested[] {
  const roles: Record<string, 'handler' | 'service'> = {}
  for (const [role, { machine }] of Object.entries(nodes)) {
    const kind = kindOf(machine)
    if (kind.isGenerated) roles[role] = kind.isReplayed ? 'handler' : 'service'
  }
  return all.flatMap((each) => rowOf(each).implies?.(each, { all, roles }) ?? [])
}

export const untestedByNodes = ({ protocol, values }: Model): Untested[] => [
  ...Object.entries(protocol.nodes).flatMap(([role, { machine }]) => kindOf(machine).untested?.(protocol, role) ?? []),
  ...[
    ...new Set([values.loss, ...Object.values(protocol.nodes).map(({ machine }) => lossIn(machine.config.context))]),
  ].flatMap((text) => (text ? ({ kind: 'lostParts', text } as const) : [])),
  ...(values.hasFilledHoles ? [{ kind: 'filledHoles' } as const] : []),
]
