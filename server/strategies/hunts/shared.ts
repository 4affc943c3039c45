/** What the records of the searches for bugs share with the code that is loaded on demand. */
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { declaredNames } from '../../engine/properties/index.js'

/** The options of a check that also apply to its searches for bugs. */
export const inheritedOptions = ['depth', 'inFlight', 'signal', 'expect', 'seed', 'untilViolation'] as const

/** The properties that a random run can violate, and of which a faulty version is known. */
export function sampledIn({ protocol, earlier }: Attempt): string[] {
  const isViolable = (name: string) => {
    const { isGoal, demand } = traitsOf(protocol.properties[name].kind)
    return !isGoal && demand !== 'possible'
  }
  return declaredNames(protocol).filter((name) => isViolable(name) && earlier?.versionOf(name))
}
