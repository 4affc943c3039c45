/** Limits on the size and depth of a log, so that reading it exhausts neither the memory nor the stack. */
import { getHeapStatistics } from 'node:v8'
import { number } from '../../util/amounts.js'
import { LogError } from './logError.js'

/** Maximum number of bytes in a file, because a longer text does not fit into a string. */
const maxBytes = 400_000_000
/** Estimated bytes of memory needed per byte of a file, and per entry. Parsed data is several times the text's size. */
const memoryPerByte = 10
const memoryPerEntry = 1500
/**
 * Bytes of memory needed per byte of ITF: more than for other formats, because each state repeats all nodes' values.
 */
export const memoryPerByteOfStates = 30
/** Maximum nesting depth of an entry or a document, so that recursion over it cannot overflow the stack. */
export const maxLevels = 500
export const tooDeep = `this value is nested more than ${maxLevels} levels deep. Leave out its inner parts.`

const memoryLimit = (): number => getHeapStatistics().heap_size_limit

/** @throws LogError if a file is too long for a string, or needs more memory than is available */
export function checkBytes(size: number, file: string, perByte = memoryPerByte, memory = memoryLimit()): void {
  const most = Math.min(maxBytes, memory / perByte)
  if (size <= most) return
  const out = size > maxBytes ? 'Split it into several files.' : advice(size * perByte)
  throw new LogError(file, '', `the file has ${megabytes(size)}, but the limit is ${megabytes(most)}. ${out}`)
}

/** Call this before building the entries. @throws LogError if `count` entries need more memory than is available */
export function checkEntries(count: number, file: string, memory = memoryLimit()): void {
  const most = Math.floor(memory / memoryPerEntry)
  if (count <= most) return
  throw new LogError(
    file,
    '',
    `the log has ${number(count)} entries, but the limit is ${number(most)}. ${advice(count * memoryPerEntry)}`,
  )
}

const advice = (memory: number): string =>
  `Split it into several files, or raise the memory limit to ${megabytes(memory)} (--memory, or the setting protocolNotebook.kernelMemory).`

/** Formats bytes as whole megabytes, the unit of the memory option. */
const megabytes = (size: number): string => `${number(Math.ceil(size / 2 ** 20))} MB`

/** @throws LogError if a value is nested too deeply */
export function checkLevels(value: unknown, file: string, place: string): void {
  if (isDeeper(value, maxLevels)) throw new LogError(file, place, tooDeep)
}

function isDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false
  if (levels === 0) return true
  for (const key in value) if (isDeeper(value[key as never], levels - 1)) return true
  return false
}
