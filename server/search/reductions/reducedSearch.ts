import { ProtocolError } from '../../../protocols/model/index.js'
import type { Model, Successors } from '../../semantics/index.js'
import { CoreSearch } from '../core/coreSearch.js'
import type { CheckOptions, Reductions } from '../options.js'
import { isOutOfMemory } from '../outOfMemory.js'
import type { Search } from '../search.js'
import { CoreOrderSearch } from './partialOrder/inCore/coreOrderSearch.js'
import { PartialOrderSearch } from './partialOrder/partialOrderSearch.js'
import { ReductionRefused } from './refusal.js'
import { CoreSymmetricSearch } from './symmetry/inCore/coreSymmetricSearch.js'
import { mostSymmetric } from './symmetry/inCore/shapes.js'
import { SymmetricNodes } from './symmetry/symmetricNodes.js'
import { SymmetricSearch } from './symmetry/symmetricSearch.js'
import { CoreOrbitOrderSearch } from './together/coreOrbitOrderSearch.js'
import { OrbitOrderSearch } from './together/orbitOrderSearch.js'

/** Reductions of one search of a check. */
export interface SearchedReductions extends Reductions {
  /** Is symmetry kept out of the core? */
  readonly isPlain?: boolean
}

/** Creates the search for the reductions in the options of a check. @returns `undefined` if there are none */
export function reducedSearch(model: Model, successors: Successors, options: CheckOptions): Search | undefined {
  const { reductions, order = 'breadth-first', complete = false } = options
  if (!reductions || typeof reductions === 'string') return undefined
  const { symmetry, partialOrder } = reductions
  if (!symmetry && !partialOrder) return undefined
  if (order !== 'breadth-first') throw new ProtocolError(`Reductions need the order breadth-first, not ${order}.`)
  if (symmetry && !model.values.forgotten) {
    throw new ReductionRefused(
      'symmetry',
      'a machine or a property reads the order of a Set, a Map or the keys of an object, and renamed nodes change this order.',
    )
  }
  if (symmetry && model.times) {
    throw new ReductionRefused('symmetry', 'the protocol has clocks (`skew`), and each node has its own.')
  }
  if (symmetry && model.queues) {
    throw new ReductionRefused('symmetry', 'it does not know the queues of `capacity`.')
  }
  if (model.protocol.growing) {
    throw new ReductionRefused(
      symmetry ? 'symmetry' : 'partialOrder',
      'the protocol has numbers that only grow (`growing`), which are a reduction of their own. Use only one of the two.',
    )
  }
  const parameters = [model, successors, options, complete] as const
  // The core knows the moves of all models that the partial-order reduction does not refuse.
  if (!symmetry) return ifReserved(() => new CoreOrderSearch(...parameters)) ?? new PartialOrderSearch(...parameters)
  const [InCore, Plain] = partialOrder
    ? [CoreOrbitOrderSearch, OrbitOrderSearch]
    : [CoreSymmetricSearch, SymmetricSearch]
  const fits =
    !(reductions as SearchedReductions).isPlain &&
    CoreSearch.knows(model) &&
    new SymmetricNodes(model, symmetry).classes.flat().length <= mostSymmetric
  return (fits && ifReserved(() => new InCore(...parameters, symmetry))) || new Plain(...parameters, symmetry)
}

/** Some systems do not let a process reserve the core's memory. @returns `undefined` then */
function ifReserved(inCore: () => Search): Search | undefined {
  try {
    return inCore()
  } catch (error) {
    if (isOutOfMemory(error)) return undefined
    throw error
  }
}
