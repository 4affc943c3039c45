import { fairnessFor, type KnownProperty } from '../../properties/index.js'
import { FairLabels, FairnessObligations, LabelLevel } from '../../search/index.js'
import { copyInto, isLike, type Successors } from '../../semantics/index.js'
import type { Variant } from './variants.js'

/** Does a run that repeats from the state with the index `start` do all that the fairness of a property demands? */
export function isFairLoop(
  successors: Successors,
  property: KnownProperty,
  { path, taken }: Variant,
  start: number,
): boolean {
  const { model } = successors
  const fairness = fairnessFor(model.protocol, property)
  const obligations = new FairnessObligations(successors, new FairLabels(model, fairness))
  const settled = new Set<number>()
  const enabled: (readonly number[])[] = []
  for (let at = start; at < Math.max(start + 1, taken.length); at++) {
    copyInto(successors, path[at])
    let wanted = taken.at(at)
    obligations.expand((kind, a, b, labels) => {
      if (!wanted || !isLike({ kind, a, b }, wanted)) return
      for (const label of labels) settled.add(label)
      wanted = undefined
    })
    enabled.push(obligations.enabled)
  }
  const isUnfair = (label: number) =>
    obligations.labels.levelOf(label) === LabelLevel.strong || enabled.every((labels) => labels.includes(label))
  return !enabled.flat().some((label) => !settled.has(label) && isUnfair(label))
}
