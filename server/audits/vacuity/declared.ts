/** What the code of a protocol shows to be untested: a property that cannot fail. */
import type { AnyStateMachine } from 'xstate'
import { idsByRole, type NodeId, type Protocol } from '../../../protocols/model/index.js'
import { isOneList } from '../../../protocols/model/roles/oneOf.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Untested } from '../../common/wire/untested.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import { pure, stateNodes } from '../../engine/confinement/index.js'
import type { KnownProperty } from '../../engine/properties/index.js'
import { monitorTags, watchObject } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'
import { slipsInCallbacks } from './syntax.js'

export function slipsIn(property: KnownProperty): Untested[] {
  const own = functionsOf(property).map(([, each]) => each)
  const all = 'spec' in property && 'apply' in property.spec ? [property.spec.apply] : own
  return [
    ...(all.some((each) => writesOutside(each)) ? [{ kind: 'remembers' } as const] : []),
    ...(demandsOf(property).some(isTrueUnread) ? [{ kind: 'constant' } as const] : []),
    ...(property.kind === 'monitor' && !canFail(property.machine) ? [{ kind: 'noViolation' } as const] : []),
    ...own.flatMap(slipsInCallbacks),
  ]
}

function canFail({ root }: AnyStateMachine): boolean {
  const tags = stateNodes(root).flatMap((node) => node.tags)
  const isMisspelt = tags.some((tag) => /^violat/i.test(tag))
  return tags.includes(monitorTags.violation) || (tags.includes(monitorTags.pending) && !isMisspelt)
}

type Demand = (...args: never[]) => unknown

/** The functions of a property, each of which makes it hold if it is constantly true. */
function demandsOf(property: KnownProperty): Demand[] {
  if (property.kind === 'settles') return [property.value]
  if (property.kind === 'causally') return [property.relation]
  if (!('predicate' in property)) return []
  const implication = 'implication' in property && property.implication
  return implication ? [property.predicate, implication.consequent] : [property.predicate]
}

/** One call decides this: a pure function that returns without touching its arguments does the same in every state. */
function isTrueUnread(demand: Demand): boolean {
  let isRead = false
  const read = (): never => {
    // The function may catch the error.
    isRead = true
    throw new Error('The state was read.')
  }
  const argument = () => watchObject({}, read) as never
  return unlessThrown(() => Boolean(pure(() => demand(argument(), argument(), argument()))) && !isRead) ?? false
}

export function listsAsInputs(protocol: Protocol): Untested[] {
  const byRole = idsByRole(protocol)
  return Object.entries(protocol.nodes).flatMap(([role, { input }]) => {
    const hasList = (id: NodeId) => {
      const peers = byRole[role].filter((other) => other !== id)
      return isOneList(input?.(id, peers, byRole))
    }
    return byRole[role].some(hasList) ? { kind: 'listAsInput', role } : []
  })
}
