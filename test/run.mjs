/** Builds the project, and runs the parts of a test suite. The last line is the total. See docs/internals/testing.md. */
import fs from 'node:fs'
import { vsixFile } from '../scripts/vsix.mjs'
import { parseCommandLine, selectParts } from './support/run/commandLine.mjs'
import { openJournal } from './support/run/journal.mjs'
import { setUp, suites } from './support/run/parts.mjs'
import { runPart, runParts } from './support/run/schedule.mjs'
import { isGreen, summarise } from './support/run/summary.mjs'

const options = parseCommandLine(process.argv.slice(2))
const results = []

async function run(part) {
  const result = await runPart(part)
  results.push(result)
  return result
}

async function build() {
  const needsPackage = ['short', 'long'].includes(options.suite)
  if (needsPackage) fs.rmSync(vsixFile(), { force: true }) // so that no old package is tested
  const steps = needsPackage
    ? [setUp.compile, setUp.library, setUp.package, setUp.programs]
    : [setUp.compile, setUp.bundle]
  await Promise.all(steps.map(run))
}

async function runLong(parts) {
  const journal = openJournal()
  const open = options.resume ? parts.filter((part) => !journal.hasPassed(part)) : parts
  console.log(`Running ${open.length} of ${parts.length} parts.`)
  await runParts(open, options.jobs, async (part) => journal.write(part, await run(part)))
}

if (options.build) await build()
if (isGreen(results)) {
  const parts = selectParts(await suites[options.suite](), options.names)
  if (options.suite === 'long') await runLong(parts)
  else await runParts(parts, options.jobs, run)
}
console.log(summarise(results, process.uptime()))
process.exitCode = isGreen(results) ? 0 : 1
