/** What a check needs to know of the searches for bugs before it loads their code. */
import type { Protocol } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { declaredNames } from '../../engine/properties/index.js'

/** The options of a check that also apply to its searches for bugs. */
export const inheritedOptions = ['depth', 'inFlight', 'signal', 'expect', 'seed', 'untilViolation'] as const

export function areRunsRuledOut({ options, turns }: Attempt): boolean {
  const { order = 'breadth-first', reductions, checkpoint, cluster, complete } = options
  const wantsAllStates =
    reductions === 'none' || reductions === 'verify' || checkpoint !== undefined || cluster || complete
  return order !== 'breadth-first' || Boolean(wantsAllStates || turns)
}

/** Only relative counters keep to `apart`, and they would shift the states between the steps of a run or a plan. */
export const shiftsStates = ({ growing }: Protocol): boolean => growing?.apart !== undefined

/** A very low limit on states asks for a check that ends at once. */
export const asksForBrevity = ({ options, thresholds }: Attempt): boolean =>
  options.states !== undefined && options.states <= thresholds.few

/** The properties that a random run can violate, and of which a faulty version is known. */
export function sampledIn({ protocol, earlier }: Attempt): string[] {
  const isViolable = (name: string) => {
    const { isGoal, demand } = traitsOf(protocol.properties[name].kind)
    return !isGoal && demand !== 'possible'
  }
  return declaredNames(protocol).filter((name) => isViolable(name) && earlier?.versionOf(name))
}
