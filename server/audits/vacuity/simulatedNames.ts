/** A simulation refuses a state or a tag that no machine has, as a check does. */
import { propertyError } from '../../../protocols/model/refusal.js'
import type { SimulationReport } from '../../common/report/simulation/simulation.js'
import { propertiesOf } from '../../engine/properties/index.js'
import type { Model } from '../../engine/semantics/index.js'
import { functionsOf } from '../../engine/traces/index.js'
import { missingStates } from './missingNames.js'

/** @throws ProtocolError if such a name may be the reason why no run has violated or reached a property */
export function refuseMissingStates(model: Model, { properties }: SimulationReport): void {
  for (const [name, property] of propertiesOf(model.protocol)) {
    if (properties[name]?.count !== 0) continue
    const functions = property.judges === 'pairs' ? [] : functionsOf(property).map(([, own]) => own)
    const refuse = (text: string): never => {
      throw propertyError(name, ` ${text}`)
    }
    missingStates(model, (asker) => asker === name, functions, refuse)
  }
}
