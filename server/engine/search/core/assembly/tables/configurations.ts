/**
 * This thread's cache of configurations. Most states have one of few configurations, so the cache saves most look-ups
 * in the table that all threads share. It only takes configurations whose keys have one or two words.
 *
 * An entry is [key (two words), number + 1, flags]. The flags are 0 until the configuration is judged.
 */
import { copyConfiguration } from './layout'
import { allocate, field_configurations, field_configurationWords, get } from '../memory'
import { extra, hashOf } from './keys'
import { find, forgetSpares, intern } from './table'
import { mayAsk } from '../thread'

/** Flags of a judged configuration: inside `within`; `within` depends on the messages; decides no property. */
export const flag_inside: u32 = 2
export const flag_depends: u32 = 4
export const flag_decidesNothing: u32 = 8

/** Stands for a configuration or state number that is not known. */
export const unknown: u32 = 0xffffffff

let places: u32 = 0
const placeBits: u32 = 11
const maxWords: u32 = 2
const place_number: u32 = 8
const place_flags: u32 = 12

/** Address of this thread's scratch key for a configuration. */
let configurationKey: u32 = 0

/** Flags that the last call of {@link lookUp} has found; 0 if the configuration is not judged. */
export let foundFlags: u32 = 0

export function prepareConfigurations(): void {
  places = allocate(16 << placeBits)
  configurationKey = allocate(4096)
}

/** Empties the cache and drops spare numbers, because the keys or the numbers of configurations have changed. */
export function forgetConfigurations(): void {
  forgetSpares(get(field_configurations))
  memory.fill(places, 0, 16 << placeBits)
}

/**
 * Looks up a key's configuration, and sets {@link foundFlags}. A new configuration is interned only if this thread may
 * call the checker.
 *
 * @returns the configuration's id, or {@link unknown}
 */
export function lookUp(key: u32): u32 {
  copyConfiguration(key, configurationKey)
  const words = get(field_configurationWords)
  if (words > maxWords) return note(0, inTable(mayAsk))
  const first = load<u32>(configurationKey)
  const second = words === 1 ? 0 : load<u32>(configurationKey, 4)
  const place = places + ((((first ^ (second * 0x85ebca77)) * 0x9e3779b1) >> (32 - placeBits)) << 4)
  const number = load<u32>(place, place_number)
  if (number !== 0 && load<u32>(place) === first && load<u32>(place, 4) === second) {
    foundFlags = load<u32>(place, place_flags)
    return foundFlags === 0 ? note(place, number - 1) : number - 1
  }
  const found = inTable(mayAsk)
  if (found === unknown) return note(0, found)
  store<u32>(place, first)
  store<u32>(place, second, 4)
  store<u32>(place, found + 1, place_number)
  return note(place, found)
}

/**
 * Sets {@link foundFlags}.
 *
 * @param place address of the cache entry for the flags; 0 if there is none
 * @returns `number`
 */
function note(place: u32, number: u32): u32 {
  foundFlags = number === unknown ? 0 : flagsOf(number)
  if (place !== 0) store<u32>(place, foundFlags, place_flags)
  return number
}

/**
 * Id of a key's configuration; {@link unknown} if it has none.
 *
 * @param mayAdd whether to intern a new configuration
 */
export function numberOf(key: u32, mayAdd: bool): u32 {
  copyConfiguration(key, configurationKey)
  return inTable(mayAdd)
}

function inTable(mayAdd: bool): u32 {
  const table = get(field_configurations)
  const hash = hashOf(table, configurationKey)
  return mayAdd ? intern(table, configurationKey, hash, 0) : find(table, configurationKey, hash)
}

@inline
export function flagsOf(configuration: u32): u32 {
  return load<u8>(extra(get(field_configurations), configuration))
}

/** Do the flags say that the configuration is outside `within`? */
@inline
export function isOutside(flags: u32): bool {
  return flags !== 0 && (flags & (flag_inside | flag_depends)) === 0
}
