/** Variants of a protocol in which a safety property may be easier to check. A `holds` there holds in the original. */
import { asynchronous, type Protocol } from '../../../protocols/model/index.js'
import type { Restriction } from '../../common/report/report.js'
import { isDistributed } from '../../engine/checker/attempts/portfolio/profile.js'
import { type KnownProperty, propertiesOf } from '../../engine/properties/index.js'
import { mayPend, unprepared } from '../../engine/search/index.js'
import { type Loosened, type Model, type Prefixed, prefixOf, whyNotDroppable } from '../../engine/semantics/index.js'

export interface ProtocolVariant {
  /** The declared restrictions that the variant drops. */
  readonly without: readonly Restriction[]
  /** The names of the properties that are checked together on this variant. */
  readonly names: readonly string[]
}

/** Whether a property only reads states or steps. It then adds nothing to a state, and rules out few searches. */
const isPlain = ({ decidedBy, judges }: KnownProperty): boolean => decidedBy === 'state' || judges === 'steps'

/** The variants of a model's protocol, starting with those that drop the most restrictions. */
export function variantsOf(model: Model): ProtocolVariant[] {
  const protocol = unprepared(model.protocol)
  const all = propertiesOf(protocol)
  const safetyProperties = all.filter(
    ([name, { decidedBy, isGoal }]) => decidedBy !== 'path' && !isGoal && !mayPend(model, name),
  )
  const groups = Map.groupBy(safetyProperties, ([, property]) =>
    isPlain(property) ? 'plain' : property.decidedBy === 'deadlock' ? 'deadlock' : property,
  )
  // One machine that only takes inputs has no reduction for a property to rule out. Only an observer adds states to it.
  const mayGainAlone = model.nodes.length > 1 || isDistributed(model) || model.observers.all.length > 0
  return [...groups.values()].flatMap((group) => {
    const hasOtherCostlyProperties = mayGainAlone && all.some((each) => !group.includes(each) && !isPlain(each[1]))
    return [...droppableRestrictionSets(protocol), ...(hasOtherCostlyProperties ? [[]] : [])].flatMap((without) => {
      const names = group.flatMap(([name, property]) => (carriesOver(property, protocol, without) ? name : []))
      return names.length > 0 ? { without, names } : []
    })
  })
}

/** Whether any variant can exist. A cheap test that needs no model. */
export const mayHaveVariants = (protocol: Protocol): boolean =>
  droppableRestrictionSets(protocol).length > 0 ||
  (propertiesOf(protocol).length > 1 && !propertiesOf(protocol).every(([, property]) => isPlain(property)))

/** The sets of restrictions to drop. Each includes any `from` prefix, whose steps a looser model may not allow. */
function droppableRestrictionSets(protocol: Protocol): Restriction[][] {
  const ofModel = looserModelsOf(protocol)
  return prefixOf(protocol) ? [...ofModel, []].map((without) => [...without, 'from']) : ofModel
}

function looserModelsOf(protocol: Protocol): Restriction[][] {
  const fifo: Restriction[] = protocol.network.order === 'fifo' && !whyNotDroppable.fifo(protocol) ? ['fifo'] : []
  const isTimed = protocol.timing.kind !== 'asynchronous' && !whyNotDroppable.timing(protocol)
  // Dropping `fifo` changes which timeouts are premature, so their bound has to go too.
  if (protocol.prematureTimeouts !== undefined)
    return fifo.length > 0 ? [['fifo', 'prematureTimeouts'], ['prematureTimeouts']] : [['prematureTimeouts']]
  if (!isTimed) return fifo.length > 0 ? [fifo] : []
  // Dropping `fifo` but keeping the timing would add states without enabling any other search.
  return fifo.length > 0 ? [['fifo', 'timing'], ['timing']] : [['timing']]
}

/** Whether a run that violates the property in the protocol also violates it in the variant. */
function carriesOver(
  { decidedBy, judges }: KnownProperty,
  protocol: Protocol,
  without: readonly Restriction[],
): boolean {
  if (without.every((each) => each === 'from')) return true
  // Extra steps may hide a deadlock, and `causally` depends on which copy of a message the network delivers.
  if (decidedBy === 'deadlock' || judges === 'pairs') return false
  // A `step` property sees other steps in a variant without clock ticks, or whose duplicates count as deliveries.
  return judges !== 'steps' || !(without.includes('timing') || isSet(loosened(protocol, without)))
}

const isSet = ({ network }: Protocol): boolean => network.order !== 'fifo' && network.duplication === 'unbounded'

/** Drops restrictions from a protocol. The result has all runs of the original, apart from their clock ticks. */
export function loosened(protocol: Protocol, without: readonly Restriction[]): Loosened & Prefixed {
  if (without.length === 0) return protocol
  const { network, faults } = protocol
  const { clockSkew: _, ...untimed } = faults
  return {
    ...protocol,
    without,
    prefix: undefined,
    ...(without.includes('fifo') && { network: { ...network, order: 'unordered' } }),
    ...(without.includes('prematureTimeouts') && { prematureTimeouts: undefined }),
    ...(without.includes('timing') && { timing: asynchronous, faults: untimed }),
  }
}
