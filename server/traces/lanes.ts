/** The protocol data that a trace diagram needs: the nodes, and the order of their machines' states. */
import { nodesOf } from '../../protocols/model/index.js'
import type { Fitted } from '../semantics/index.js'
import { stateOrderOf } from '../wire/chart/stateColours.js'
import { getOrMake } from '../wire/collections.js'
import type { Trace } from '../wire/trace/trace.js'
import { machinesOf } from './outline.js'

type Lanes = Required<Pick<Trace, 'nodes' | 'stateOrder'>> & Pick<Trace, 'tick'>

/** Diagram data for each protocol. Cached, because a search can produce thousands of traces of one protocol. */
const known = new WeakMap<object, Lanes>()

export function lanesOf(protocol: Pick<Fitted, 'nodes' | 'fittedTick'>): Lanes {
  return getOrMake(known, protocol, () => ({
    nodes: nodesOf(protocol),
    stateOrder: stateOrderOf(machinesOf(protocol)),
    ...(protocol.fittedTick && { tick: protocol.fittedTick }),
  }))
}
