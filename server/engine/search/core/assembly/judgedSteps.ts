/** Direct-mapped cache of the transitions already judged, keyed by source configuration and action code. */
import { field_steps, getField } from './memory'
import { unknownId } from './tables/configurations'

const stepCacheMask: u32 = (1 << 20) - 1

/** Empties the cache. */
export function forgetSteps(): void {
  memory.fill(getField(field_steps), 0, (stepCacheMask + 1) << 3)
}

/** Address of the entry for a transition. The entry may belong to another transition; see {@link isStepCached}. */
@inline
export function stepCacheSlot(configuration: u32, code: u32): u32 {
  let h: u32 = configuration * 0x9e3779b1 + code * 0x85ebca77
  h = (h ^ (h >> 15)) * 0x2c1b3c6d
  return getField(field_steps) + (((h ^ (h >> 13)) & stepCacheMask) << 3)
}

@inline
export function isStepCached(place: u32, configuration: u32, code: u32): bool {
  return load<u32>(place) === configuration && load<u32>(place, 4) === code
}

/** Caches a judged transition, unless its configuration is `unknownId`: that entry would match every unnumbered one. */
@inline
export function cacheStep(place: u32, configuration: u32, code: u32): void {
  if (configuration === unknownId) return
  store<u32>(place, configuration)
  store<u32>(place, code, 4)
}
