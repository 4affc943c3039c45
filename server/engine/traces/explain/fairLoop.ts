import { runToEnd } from '../../../common/util/collections.js'
import { fairnessFor, type KnownProperty } from '../../properties/index.js'
import { areRoundsFair, FairLabels, FairnessObligations } from '../../search/index.js'
import type { Successors } from '../../semantics/index.js'
import type { Variant } from './variants.js'

/** Does a run that repeats from the state with the index `start` do all that the fairness of a property demands? */
export function isFairLoop(
  successors: Successors,
  property: KnownProperty,
  { path, taken }: Variant,
  start: number,
): boolean {
  const { model } = successors
  const obligations = new FairnessObligations(successors, new FairLabels(model, fairnessFor(model.protocol, property)))
  const states = path.slice(start, Math.max(start + 1, taken.length))
  return runToEnd(areRoundsFair(obligations, [states.map((state, at) => ({ state, action: taken.at(start + at) }))]))
}
