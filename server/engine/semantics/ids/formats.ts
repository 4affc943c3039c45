/** Ids that look like real ones, and depend only on a node and a number. */
import { shake256 } from '@noble/hashes/sha3.js'
import type { IdFormat } from '../../../common/report/idFormat.js'
import { withCheckDigits } from '../../../common/wording/ids.js'
import { mixPair } from '../../interning/hash.js'

/** Do these ids hold the time, so that those of one node ascend? */
export const isTimeBased = (format: IdFormat): boolean => 'uuid' in format && format.uuid !== 4

/** The variant in which time-based ids descend. */
export const backInTime = -1

const hexDigits = [...'0123456789abcdef']

const symbolsOf = (format: IdFormat): string[] => ('uuid' in format ? hexDigits : [...new Set(format.alphabet)].sort())

/** The substitute of an id keeps its order among others that differ within this many characters. */
const orderedChars = 3

/**
 * @param variant 0 for the id itself. 1 for a substitute that differs in each random character, and sorts like it.
 *   Higher ones are unrelated. Negative ones begin like the id, so that they sort like it, and are otherwise unrelated.
 */
export function generateId(format: IdFormat, node: number, number: number, variant: number): string {
  const [symbols, size] = [symbolsOf(format), 'uuid' in format ? 32 : format.size]
  const bytesOf = (seed: number) => hashOf(`${node} ${number} ${seed}`, 2 * size)
  const bytes = bytesOf(variant === 1 ? 0 : variant)
  if (variant < 0) bytesOf(0).copy(bytes, 0, 0, 2 * orderedChars)
  const characters = Array.from({ length: size }, (_, at) => {
    let share = bytes.readUInt16BE(2 * at) / 2 ** 16
    // Successive ids fall and rise in turn, so code that takes them for sorted fails with two or three.
    if (at === 0 && variant <= 1) share = (share + (number % 2)) / 2
    // The last symbol has no successor for the substitute. Small alphabets cannot do without it.
    const choices = at < orderedChars && symbols.length >= 10 ? symbols.length - 1 : symbols.length
    return symbols[(Math.floor(share * choices) + Number(variant === 1)) % symbols.length]
  }).join('')
  if (!('uuid' in format)) return characters
  const uuid = uuidOf(
    format.uuid,
    characters,
    firstTimeMs + (variant === backInTime ? -2 : 2) * number + Number(variant !== 0),
  )
  if (variant !== 1) return withCheckDigits(uuid)
  const lastGroup = generateId(format, node, number, 0).slice(-12)
  return uuid.slice(0, -12) + lastGroup.replace(/./g, (digit) => hexDigits[(hexDigits.indexOf(digit) + 1) % 16])
}

export const otherIdCount = 16

/**
 * Another id that the node might have got. Variant 0 reverses the order of random ids, and the others give each
 * hexadecimal digit every other value. The time-based ids of one node still ascend, but its clock is ahead or behind.
 */
export function otherId(id: string, format: IdFormat, node: number, variant: number): string {
  const symbols = symbolsOf(format)
  const shift = Math.ceil((variant * symbols.length) / otherIdCount)
  const moved = (at: number) => (variant === 0 ? symbols.length - 1 - at : (at + shift) % symbols.length)
  const varied = (text: string) =>
    text.replace(/./gsu, (each) => (symbols.includes(each) ? symbols[moved(symbols.indexOf(each))] : each))
  if (!('uuid' in format)) return varied(id)
  // The digits at 14 and 19 give the version and the layout.
  const tail = id[19] + varied(id.slice(20))
  if (format.uuid === 4) return varied(id.slice(0, 14)) + id[14] + varied(id.slice(15, 19)) + tail
  // Version 1 begins with the lowest bits of its time.
  const skew = (variant % 2 === 0 ? -node : node) * (format.uuid === 1 ? 2 ** 24 : 1)
  const head = (Number.parseInt(id.slice(0, 8), 16) + skew) >>> 0
  return head.toString(16).padStart(8, '0') + id.slice(8, 19) + tail
}

/** Checkpoints depend on these bytes. They do not come from `node:crypto`, which has no SHAKE in desktop VS Code. */
function hashOf(text: string, length: number): Buffer {
  // Under Jest, a Buffer may not be an instance of the global `Uint8Array`, which the library asks for.
  const message = new Uint8Array(Buffer.from(text))
  return Buffer.from(shake256(message, { dkLen: length }))
}

const firstTimeMs = Date.UTC(2025, 0, 1)
/** Versions 1 and 6 count units of 100 ns from this date. */
const gregorianStartMs = Date.UTC(1582, 9, 15)

/** @param random 32 hexadecimal digits */
function uuidOf(version: 1 | 4 | 6 | 7, random: string, timeMs: number): string {
  const time = (BigInt(timeMs - gregorianStartMs) * 10_000n).toString(16).padStart(15, '0')
  const head = {
    1: time.slice(7) + time.slice(3, 7) + time.slice(0, 3),
    4: random,
    6: time,
    7: timeMs.toString(16).padStart(12, '0') + random,
  }[version]
  const layout = '89ab'[hexDigits.indexOf(random[16]) % 4]
  const groups = [head.slice(0, 8), head.slice(8, 12), version + head.slice(12, 15), layout + random.slice(17, 20)]
  return [...groups, random.slice(20)].join('-')
}

/** What `Math.random()` returns with `random: 'distinct'`. @param count number of the draw */
export function distinctRandom(node: number, count: number): number {
  const [high, low] = [1, 2].map((half) => mixPair(mixPair(half, node), count) >>> 0)
  return (high * 2 ** 21 + (low >>> 11)) / 2 ** 53
}

/** The prefix of numbered ids. @param node index of the node @param nodes total number of nodes */
export const idPrefixOf = (node: number, nodes: number): string => (nodes === 1 ? 'id' : `n${node + 1}id`)
