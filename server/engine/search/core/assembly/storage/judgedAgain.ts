/** Judges the states of a restored checkpoint again, because the predicates may have changed since it was saved. */
import { isInside, judgeConfiguration, judgeState } from '../imports'
import { forgetSteps } from '../judgedSteps'
import { field_bounded, field_configurations, field_harmless, field_insideByCount, field_safeObserverStates, field_steps, field_stepsReadNetwork, field_stopped, getField, header } from '../memory'
import { scratchKey } from '../successorBuffer'
import { decidesNothing, isKnownHarmless, readState, showState } from '../flushing'
import { flag_dependsOnMessages, flagsOf, isOutside, configurationIdOf } from '../tables/configurations'
import { extraAddress, size } from '../tables/keys'
import { clearMemo } from '../tables/memo'
import { forgetRecent } from '../tables/recent'

/**
 * Clears all cached results of predicates and observers.
 *
 * @param keepsOutside whether configurations known to be outside `within` keep that flag
 */
export function forgetJudgements(keepsOutside: bool): void {
  const table = getField(field_configurations)
  for (let number: u32 = 0; number < size(table); number++) {
    if (!keepsOutside || !isOutside(flagsOf(number))) store<u8>(extraAddress(table, number), 0)
  }
  clearMemo(getField(field_insideByCount))
  clearMemo(getField(field_safeObserverStates))
  if (getField(field_steps)) forgetSteps()
  forgetRecent()
  store<u32>(header + field_harmless, 0)
  store<u32>(header + field_stepsReadNetwork, 0)
}

/**
 * Judges the stored states in [`from`, `to`) as if they were new, until the search stops.
 *
 * @returns `false` if one of them is outside `within`
 */
export function judgeStored(from: u32, to: u32): bool {
  for (let number = from; number < to && !getField(field_stopped); number++) {
    readState(number, scratchKey)
    if (getField(field_bounded) && !isInsideBound(scratchKey)) return false
    if (isKnownHarmless(scratchKey)) continue
    const configuration = configurationIdOf(scratchKey, true)
    if (decidesNothing(configuration)) continue
    showState(scratchKey)
    judgeState(number, configuration)
  }
  return true
}

function isInsideBound(key: u32): bool {
  const configuration = configurationIdOf(key, true)
  let flags = flagsOf(configuration)
  if (flags === 0 || (flags & flag_dependsOnMessages) !== 0) showState(key)
  if (flags === 0) flags = judgeConfiguration(configuration)
  return (flags & flag_dependsOnMessages) !== 0 ? isInside(configuration) : !isOutside(flags)
}
