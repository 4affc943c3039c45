/** Re-evaluates the properties in a restored checkpoint's states, because the predicates may have changed. */
import { isInside, judgeConfiguration, judgeState } from '../imports'
import { forgetSteps } from '../judgedSteps'
import { field_hasWithin, field_configurationTable, field_harmlessSet, field_insideSet, field_withinByMessageCount, field_safeObserverStates, field_stepCache, field_stepsReadNetwork, field_stopped, getField, header } from '../memory'
import { scratchKey } from '../successorBuffer'
import { yieldsNoVerdict, isKnownToYieldNoVerdict, readState, unpackForChecker } from '../flushing'
import { flag_dependsOnMessages, flagsOf, isOutsideWithin, configurationIdOf } from '../tables/configurations'
import { flagByteAddress, size } from '../tables/keys'
import { clearMemo } from '../tables/memo'
import { clearRecentStates } from '../tables/recent'

/**
 * Clears all cached results of predicates and observers.
 *
 * @param keepsOutside whether configurations known to be outside `within` keep that flag
 */
export function forgetJudgements(keepsOutside: bool): void {
  const table = getField(field_configurationTable)
  for (let number: u32 = 0; number < size(table); number++) {
    if (!keepsOutside || !isOutsideWithin(flagsOf(number))) store<u8>(flagByteAddress(table, number), 0)
  }
  clearMemo(getField(field_withinByMessageCount))
  clearMemo(getField(field_safeObserverStates))
  if (getField(field_stepCache)) forgetSteps()
  clearRecentStates()
  store<u32>(header + field_harmlessSet, 0)
  store<u32>(header + field_insideSet, 0)
  store<u32>(header + field_stepsReadNetwork, 0)
}

/**
 * Evaluates the properties in the stored states [`from`, `to`) as if the states were new, until the search stops.
 *
 * @returns `false` if one of the states violates the `within` constraint
 */
export function judgeStored(from: u32, to: u32): bool {
  for (let number = from; number < to && !getField(field_stopped); number++) {
    readState(number, scratchKey)
    if (getField(field_hasWithin) && !satisfiesWithin(scratchKey)) return false
    if (isKnownToYieldNoVerdict(scratchKey)) continue
    const configuration = configurationIdOf(scratchKey, true)
    if (yieldsNoVerdict(configuration)) continue
    unpackForChecker(scratchKey)
    judgeState(number, configuration)
  }
  return true
}

function satisfiesWithin(key: u32): bool {
  const configuration = configurationIdOf(key, true)
  let flags = flagsOf(configuration)
  if (flags === 0 || (flags & flag_dependsOnMessages) !== 0) unpackForChecker(key)
  if (flags === 0) flags = judgeConfiguration(configuration)
  return (flags & flag_dependsOnMessages) !== 0 ? isInside(configuration) : !isOutsideWithin(flags)
}
