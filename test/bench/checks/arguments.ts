/** The benchmark's command line. */
import { resolve } from 'node:path'

const words = process.argv.slice(2)

export function refuse(message: string): never {
  console.error(message)
  process.exit(2)
}

const valueOfOption = (name: string): string | undefined =>
  words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1)

function wholeNumber(name: string): number | undefined {
  const value = valueOfOption(name)
  if (value === undefined) return undefined
  return /^[1-9]\d*$/.test(value) ? Number(value) : refuse(`${name} must be a positive integer, as in ${name}=3.`)
}

export const large: boolean = words.includes('--large')
export const partNames: readonly string[] = words.filter(
  (word) => !/^(?:--large$|(?:only|seeds|seconds|folder|against|rounds)=)/.test(word),
)
/**
 * The number of random searches for each bug, the CPU time after which a search gives up, and the number of editing
 * sessions. Each part has its defaults.
 */
export const settings = { seeds: wholeNumber('seeds'), seconds: wholeNumber('seconds'), rounds: wholeNumber('rounds') }
/** The built checkout that this one is compared with. */
export const otherBuild: string | undefined = valueOfOption('against')
/** The folder of this checkout, and then that of the other one. */
export const builds: readonly string[] = [resolve(import.meta.dirname, '../../../..')].concat(
  otherBuild ? resolve(otherBuild) : [],
)
/** The folder of the part `machines`. */
export const machinesFolder: string | undefined = valueOfOption('folder')

const only = valueOfOption('only')?.toLowerCase().split(',')
/** Names in `only` that have not selected a row yet. */
export const unmatchedNames = new Set<string>(only)

export function isSelected(row: string): boolean {
  if (!only) return true
  const matching = only.filter((name) => row.toLowerCase().includes(name))
  for (const name of matching) unmatchedNames.delete(name)
  return matching.length > 0
}
