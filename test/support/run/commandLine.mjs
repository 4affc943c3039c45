/** The arguments of the test runner. */
import os from 'node:os'
import { parseArgs } from 'node:util'

const usage = `Usage: npm test -- [OPTION...] [NAME...], and the same for test:quick, test:long and test:faults
  NAME         run the parts with this name, or below it: server/engine/search, gallery, gallery:raft
  --no-build   use the existing build
  --jobs N     run N parts in parallel
  --resume     long tests: leave out the parts that have passed with the same sources`

const flags = {
  suite: { type: 'string', default: 'short' },
  'no-build': { type: 'boolean' },
  jobs: { type: 'string' },
  resume: { type: 'boolean' },
}

/** @param {string[]} args */
export function parseCommandLine(args) {
  try {
    const { values, positionals: names } = parseArgs({ args, options: flags, allowPositionals: true })
    const { suite, resume } = values
    const isLong = suite === 'long'
    // Short parts often wait for processes to start, so one more job keeps the cores busy.
    const jobs = positive(values, 'jobs') ?? os.availableParallelism() + (isLong ? 0 : 1)
    if (resume && !isLong) throw new Error('--resume is an option of test:long.')
    return { suite, names, build: !values['no-build'], jobs, resume }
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
  const unknown = names.find((name) => !parts.some(({ entries }) => entries.some((entry) => matches(entry, name))))
  if (unknown !== undefined)
    refuse(`There is no part "${unknown}". The parts are: ${parts.map(({ name }) => name).join(', ')}.`)
  return parts.flatMap((part) => {
    const entries = part.entries.filter((entry) => names.some((name) => matches(entry, name)))
    return entries.length === 0 ? [] : [part.narrow?.(entries) ?? part]
  })
}

function refuse(message) {
  console.error(`${message}\n\n${usage}`)
  process.exit(2)
}
