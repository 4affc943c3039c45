import type { Protocol, RunStep } from '../../../protocols/model/index.js'
import { carriersOf } from './actors/callNumbers.js'
import { idModeOf, idModesFor, withCallCarriers, withIds } from './ids/modes.js'
import { haveMadeIds } from './locals/nodes.js'
import type { Model } from './model.js'

/** Variants of a protocol that number ids or calls in another way. A run that `model` cannot follow may be of one. */
export function otherNumberings<P extends Protocol>(protocol: P, { nodes }: Model, steps?: readonly RunStep[]): P[] {
  const modes = haveMadeIds(nodes) ? idModesFor(steps).filter((mode) => mode !== idModeOf(protocol)) : []
  const others = modes.map((mode) => withIds(protocol, mode))
  const carriers = nodes.some(({ stepper }) => stepper.names.maxCall > 0) && carriersOf(protocol)
  return carriers ? [...others, ...[protocol, ...others].map((each) => withCallCarriers(each, [...carriers]))] : others
}
