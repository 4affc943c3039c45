/**
 * This thread's cache of configurations. Most states have one of few configurations, so the cache saves most look-ups
 * in the table that all threads share. It only takes configurations whose keys have one or two words.
 *
 * An entry is [key (two words), id + 1, flags]. The flags are 0 until predicates have been evaluated for it.
 */
import { copyConfiguration } from './layout'
import { allocate, field_configurationTable, field_configurationWords, getField } from '../memory'
import { flagByteAddress, hashOf } from './keys'
import { find, dropSpareIds, intern } from './table'
import { mayCallChecker } from '../thread'

/** Configuration flags: it satisfies `within`; `within` depends on the messages; it gives no property a verdict. */
export const flag_satisfiesWithin: u32 = 2
export const flag_dependsOnMessages: u32 = 4
export const flag_yieldsNoVerdict: u32 = 8

/** Sentinel for an unknown configuration id or state number. */
export const unknownId: u32 = 0xffffffff

let cacheSlots: u32 = 0
const cacheSlotBits: u32 = 11
const maxCachedKeyWords: u32 = 2
const slot_id: u32 = 8
const slot_flags: u32 = 12

/** Address of this thread's scratch key for a configuration. */
let configurationKey: u32 = 0

/** Flags of the configuration that {@link lookUpConfiguration} last found; 0 if it has not been evaluated yet. */
export let lastFoundFlags: u32 = 0

export function prepareConfigurations(): void {
  cacheSlots = allocate(16 << cacheSlotBits)
  configurationKey = allocate(4096)
}

/** Empties the configuration cache and drops unused reserved ids, because configuration keys or ids have changed. */
export function forgetConfigurations(): void {
  dropSpareIds(getField(field_configurationTable))
  memory.fill(cacheSlots, 0, 16 << cacheSlotBits)
}

/**
 * Looks up a key's configuration, and sets {@link lastFoundFlags}. Interns a new configuration only if this thread may
 * call the checker.
 *
 * @returns the configuration's id, or {@link unknownId}
 */
export function lookUpConfiguration(key: u32): u32 {
  copyConfiguration(key, configurationKey)
  const words = getField(field_configurationWords)
  if (words > maxCachedKeyWords) return setFoundFlags(0, lookUpInTable(mayCallChecker))
  const first = load<u32>(configurationKey)
  const second = words === 1 ? 0 : load<u32>(configurationKey, 4)
  const place = cacheSlots + ((((first ^ (second * 0x85ebca77)) * 0x9e3779b1) >> (32 - cacheSlotBits)) << 4)
  const number = load<u32>(place, slot_id)
  if (number !== 0 && load<u32>(place) === first && load<u32>(place, 4) === second) {
    lastFoundFlags = load<u32>(place, slot_flags)
    return lastFoundFlags === 0 ? setFoundFlags(place, number - 1) : number - 1
  }
  const found = lookUpInTable(mayCallChecker)
  if (found === unknownId) return setFoundFlags(0, found)
  store<u32>(place, first)
  store<u32>(place, second, 4)
  store<u32>(place, found + 1, slot_id)
  return setFoundFlags(place, found)
}

/**
 * Sets {@link lastFoundFlags}.
 *
 * @param place address of the cache entry for the flags; 0 if there is none
 * @returns `number`
 */
function setFoundFlags(place: u32, number: u32): u32 {
  lastFoundFlags = number === unknownId ? 0 : flagsOf(number)
  if (place !== 0) store<u32>(place, lastFoundFlags, slot_flags)
  return number
}

/**
 * Id of a key's configuration; {@link unknownId} if it has none.
 *
 * @param mayAdd whether to intern a new configuration
 */
export function configurationIdOf(key: u32, mayAdd: bool): u32 {
  copyConfiguration(key, configurationKey)
  return lookUpInTable(mayAdd)
}

function lookUpInTable(mayAdd: bool): u32 {
  const table = getField(field_configurationTable)
  const hash = hashOf(table, configurationKey)
  return mayAdd ? intern(table, configurationKey, hash, 0) : find(table, configurationKey, hash)
}

@inline
export function flagsOf(configuration: u32): u32 {
  return load<u8>(flagByteAddress(getField(field_configurationTable), configuration))
}

/** Whether a configuration's flags say that `within` excludes it. */
@inline
export function isOutsideWithin(flags: u32): bool {
  return flags !== 0 && (flags & (flag_satisfiesWithin | flag_dependsOnMessages)) === 0
}
