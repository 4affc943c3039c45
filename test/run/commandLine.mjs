/** The arguments of the test runner. */
import os from 'node:os'
import { parseArgs } from 'node:util'

const usage = `Usage: npm test -- [OPTION...] [NAME...], and the same for test:quick, test:long and test:doubts
  NAME         run the parts with this name, or below it: server/search, gallery, gallery:raft
  --no-build   use the existing build
  --jobs N     run N parts in parallel
  --record     write the costs of the parts to test/times.json (Linux only)
  --resume     long tests and doubts: leave out the parts that have passed with the same sources
  --minutes N  long tests: run the parts that have waited longest, for about N minutes`

const flags = {
  suite: { type: 'string', default: 'short' },
  'no-build': { type: 'boolean' },
  jobs: { type: 'string' },
  record: { type: 'boolean' },
  resume: { type: 'boolean' },
  minutes: { type: 'string' },
}

/** @param {string[]} args */
export function parseCommandLine(args) {
  try {
    const { values, positionals: names } = parseArgs({ args, options: flags, allowPositionals: true })
    const { suite, record, resume } = values
    const isLong = suite === 'long' || suite === 'doubts'
    const minutes = positive(values, 'minutes')
    // Short parts often wait for processes to start, so one more job keeps the cores busy.
    const jobs = positive(values, 'jobs') ?? os.availableParallelism() + (isLong ? 0 : 1)
    if (resume && !isLong) throw new Error('--resume is an option of test:long and test:doubts.')
    if (minutes && suite !== 'long') throw new Error('--minutes is an option of test:long.')
    if (record && process.platform !== 'linux') throw new Error('--record needs Linux.')
    return { suite, isLong, names, build: !values['no-build'], jobs, record, resume, minutes }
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
  if (unknown !== undefined) refuse(`There is no part "${unknown}". The names are in test/times.json.`)
  return parts.flatMap((part) => {
    const entries = part.entries.filter((entry) => names.some((name) => matches(entry, name)))
    return entries.length === 0 ? [] : [part.narrow?.(entries) ?? part]
  })
}

function refuse(message) {
  console.error(`${message}\n\n${usage}`)
  process.exit(2)
}
