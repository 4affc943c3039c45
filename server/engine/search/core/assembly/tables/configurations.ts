/**
 * This thread's cache of configurations. Most states have one of few configurations, so the cache saves most look-ups
 * in the table that all threads share. It only takes configurations whose keys have one or two words.
 *
 * An entry is [key (two words), number + 1, flags]. The flags are 0 until the configuration is judged.
 */
import { copyConfiguration } from './layout'
import { allocate, field_configurations, field_configurationWords, getField } from '../memory'
import { extraAddress, hashOf } from './keys'
import { find, forgetSpares, intern } from './table'
import { mayCallChecker } from '../thread'

/** Flags of a judged configuration: inside `within`; `within` depends on the messages; decides no property. */
export const flag_inside: u32 = 2
export const flag_dependsOnMessages: u32 = 4
export const flag_decidesNothing: u32 = 8

/** Sentinel for an unknown configuration id or state number. */
export const unknownId: u32 = 0xffffffff

let cacheSlots: u32 = 0
const cacheSlotBits: u32 = 11
const maxWords: u32 = 2
const slot_number: u32 = 8
const slot_flags: u32 = 12

/** Address of this thread's scratch key for a configuration. */
let configurationKey: u32 = 0

/** Flags that the last call of {@link lookUpConfiguration} has found; 0 if the configuration is not judged. */
export let foundFlags: u32 = 0

export function prepareConfigurations(): void {
  cacheSlots = allocate(16 << cacheSlotBits)
  configurationKey = allocate(4096)
}

/** Empties the cache and drops spare numbers, because the keys or the numbers of configurations have changed. */
export function forgetConfigurations(): void {
  forgetSpares(getField(field_configurations))
  memory.fill(cacheSlots, 0, 16 << cacheSlotBits)
}

/**
 * Looks up a key's configuration, and sets {@link foundFlags}. A new configuration is interned only if this thread may
 * call the checker.
 *
 * @returns the configuration's id, or {@link unknownId}
 */
export function lookUpConfiguration(key: u32): u32 {
  copyConfiguration(key, configurationKey)
  const words = getField(field_configurationWords)
  if (words > maxWords) return setFoundFlags(0, lookUpInTable(mayCallChecker))
  const first = load<u32>(configurationKey)
  const second = words === 1 ? 0 : load<u32>(configurationKey, 4)
  const place = cacheSlots + ((((first ^ (second * 0x85ebca77)) * 0x9e3779b1) >> (32 - cacheSlotBits)) << 4)
  const number = load<u32>(place, slot_number)
  if (number !== 0 && load<u32>(place) === first && load<u32>(place, 4) === second) {
    foundFlags = load<u32>(place, slot_flags)
    return foundFlags === 0 ? setFoundFlags(place, number - 1) : number - 1
  }
  const found = lookUpInTable(mayCallChecker)
  if (found === unknownId) return setFoundFlags(0, found)
  store<u32>(place, first)
  store<u32>(place, second, 4)
  store<u32>(place, found + 1, slot_number)
  return setFoundFlags(place, found)
}

/**
 * Sets {@link foundFlags}.
 *
 * @param place address of the cache entry for the flags; 0 if there is none
 * @returns `number`
 */
function setFoundFlags(place: u32, number: u32): u32 {
  foundFlags = number === unknownId ? 0 : flagsOf(number)
  if (place !== 0) store<u32>(place, foundFlags, slot_flags)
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
  const table = getField(field_configurations)
  const hash = hashOf(table, configurationKey)
  return mayAdd ? intern(table, configurationKey, hash, 0) : find(table, configurationKey, hash)
}

@inline
export function flagsOf(configuration: u32): u32 {
  return load<u8>(extraAddress(getField(field_configurations), configuration))
}

/** Do the flags say that the configuration is outside `within`? */
@inline
export function isOutside(flags: u32): bool {
  return flags !== 0 && (flags & (flag_inside | flag_dependsOnMessages)) === 0
}
