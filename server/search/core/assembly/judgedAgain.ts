/** Has the states of a restored image judged again, because the predicates may be other ones than those that judged them. */
import { isInside, judgeConfiguration, judgeState } from './imports'
import { field_bounded, field_harmless, field_sound, field_stepsReadNetwork, field_stopped, get, header } from './memory'
import { spareKey } from './rows'
import { decidesNothing, isPlainlySound, readState, show } from './settling'
import { emptyConfigurations } from './storage/compacting'
import { flag_depends, flagsOf, isOutside, numberOf } from './tables/configurations'
import { forgetAll } from './tables/memo'

/** Empties all caches of what predicates and observers have said. */
export function forgetJudgements(): void {
  emptyConfigurations()
  forgetAll(get(field_sound))
  store<u32>(header + field_harmless, 0)
  store<u32>(header + field_stepsReadNetwork, 0)
}

/**
 * Judges stored states as if they were new, until the search stops.
 *
 * @param to end of the states (not included)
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
