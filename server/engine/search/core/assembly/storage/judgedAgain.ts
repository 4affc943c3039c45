/** Judges the states of a restored checkpoint again, because the predicates may have changed since it was saved. */
import { isInside, judgeConfiguration, judgeState } from '../imports'
import { forgetSteps } from '../judgedSteps'
import { field_bounded, field_configurations, field_harmless, field_insideByCount, field_sound, field_steps, field_stepsReadNetwork, field_stopped, get, header } from '../memory'
import { spareKey } from '../rows'
import { decidesNothing, isPlainlySound, readState, show } from '../settling'
import { flag_depends, flagsOf, isOutside, numberOf } from '../tables/configurations'
import { extra, size } from '../tables/keys'
import { forgetAll } from '../tables/memo'
import { forgetRecent } from '../tables/recent'

/**
 * Clears all cached results of predicates and observers.
 *
 * @param keepsOutside whether configurations known to be outside `within` keep that flag
 */
export function forgetJudgements(keepsOutside: bool): void {
  const table = get(field_configurations)
  for (let number: u32 = 0; number < size(table); number++) {
    if (!keepsOutside || !isOutside(flagsOf(number))) store<u8>(extra(table, number), 0)
  }
  forgetAll(get(field_insideByCount))
  forgetAll(get(field_sound))
  if (get(field_steps)) forgetSteps()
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
  for (let number = from; number < to && !get(field_stopped); number++) {
    readState(number, spareKey)
    if (get(field_bounded) && !isInsideBound(spareKey)) return false
    if (isPlainlySound(spareKey)) continue
    const configuration = numberOf(spareKey, true)
    if (decidesNothing(configuration)) continue
    show(spareKey)
    judgeState(number, configuration)
  }
  return true
}

function isInsideBound(key: u32): bool {
  const configuration = numberOf(key, true)
  let flags = flagsOf(configuration)
  if (flags === 0 || (flags & flag_depends) !== 0) show(key)
  if (flags === 0) flags = judgeConfiguration(configuration)
  return (flags & flag_depends) !== 0 ? isInside(configuration) : !isOutside(flags)
}
