/** Formats the results of `choose()` and `toss()` for traces. */
import { toJson } from '../../../common/wire/text/json.js'
import type { JsonValue, Trace } from '../../../common/wire/trace/trace.js'
import { CanonicalValues } from '../../confinement/values/values.js'
import type { Step } from '../locals/steps.js'
import type { Model } from '../model.js'
import type { Choice } from './tape.js'

/** The options that a step has chosen, in order. */
export const chosenIn = ({ choices = [] }: Step): JsonValue[] => choices.map(shownOption)

/** An option that is not plain data, such as an action, is shown by its index. */
export function shownOption({ options, index }: Choice): JsonValue {
  try {
    return toJson(new CanonicalValues().of(options[index]).value)
  } catch {
    return `option ${index + 1}`
  }
}

/** What the nodes have chosen at their start; `undefined` if none has. @param steps first step of each node */
export function chosenAtStart({ nodes }: Model, steps: readonly Step[]): Trace['initial']['chosen'] {
  const all = steps.flatMap((step, node) => (step.choices ? [[nodes[node].id, chosenIn(step)] as const] : []))
  return all.length > 0 ? Object.fromEntries(all) : undefined
}
