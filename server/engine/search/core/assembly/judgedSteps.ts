/** Direct-mapped cache of the transitions whose step properties were evaluated, keyed by configuration and action. */
import { field_stepCache, getField } from './memory'
import { unknownId } from './tables/configurations'

const stepCacheMask: u32 = (1 << 20) - 1

/** Empties the cache of evaluated transitions. */
export function forgetSteps(): void {
  memory.fill(getField(field_stepCache), 0, (stepCacheMask + 1) << 3)
}

/** Address of the entry for a transition. The entry may belong to another transition; see {@link isStepCached}. */
@inline
export function stepCacheSlot(configuration: u32, code: u32): u32 {
  let h: u32 = configuration * 0x9e3779b1 + code * 0x85ebca77
  h = (h ^ (h >> 15)) * 0x2c1b3c6d
  return getField(field_stepCache) + (((h ^ (h >> 13)) & stepCacheMask) << 3)
}

@inline
export function isStepCached(place: u32, configuration: u32, code: u32): bool {
  return load<u32>(place) === configuration && load<u32>(place, 4) === code
}

/** Caches an evaluated transition, unless its configuration is `unknownId`, which many configurations share. */
@inline
export function cacheStep(place: u32, configuration: u32, code: u32): void {
  if (configuration === unknownId) return
  store<u32>(place, configuration)
  store<u32>(place, code, 4)
}
