/** The arguments of the test runner. */
import os from 'node:os'
import { parseArgs } from 'node:util'

const usage = `Usage: npm test -- [OPTION...] [NAME...], and the same for test:slow, test:long and test:faults
  NAME         run the parts with this name, or below it: server/engine/search, laws, gallery:paxos
               In the long tests, also a group: engines, gallery or release
  --no-build   use the existing build
  --jobs N     run N parts in parallel
  --again      long tests: also run the parts that have passed with the same inputs`

const flags = {
  suite: { type: 'string', default: 'short' },
  'no-build': { type: 'boolean' },
  jobs: { type: 'string' },
  again: { type: 'boolean' },
}

/** @param {string[]} args */
export function parseCommandLine(args) {
  try {
    const { values, positionals: names } = parseArgs({ args, options: flags, allowPositionals: true })
    const { suite } = values
    const isLong = suite === 'long'
    // Short parts often wait for processes to start, so one more job keeps the cores busy.
    const jobs = positive(values, 'jobs') ?? os.availableParallelism() + (isLong ? 0 : 1)
    return { suite, names, build: !values['no-build'], jobs, again: Boolean(values.again || process.env.CI) }
  } catch (error) {
    refuse(error.message)
  }
}

function positive(values, flag) {
  if (values[flag] === undefined) return undefined
  if (!/^[1-9]\d*$/.test(values[flag])) throw new Error(`--${flag} takes a positive integer.`)
  return Number(values[flag])
}

/** @returns all parts if there is no name */
export function selectParts(parts, names) {
  if (names.length === 0) return parts
  const matches = (entry, name) => entry === name || [...'/:.'].some((mark) => entry.startsWith(name + mark))
  const namesWhole = (part, name) => part.name === name || part.group === name
  const unknown = names.find(
    (name) => !parts.some((part) => namesWhole(part, name) || part.entries.some((entry) => matches(entry, name))),
  )
  if (unknown !== undefined)
    refuse(`There is no part "${unknown}". The parts are: ${parts.map(({ name }) => name).join(', ')}.`)
  return parts.flatMap((part) => {
    if (names.some((name) => namesWhole(part, name))) return [part]
    const entries = part.entries.filter((entry) => names.some((name) => matches(entry, name)))
    return entries.length === 0 ? [] : [part.narrow?.(entries) ?? part]
  })
}

function refuse(message) {
  console.error(`${message}\n\n${usage}`)
  process.exit(2)
}
