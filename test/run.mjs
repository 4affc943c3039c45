/** Sets up, builds, and runs the parts of a test suite. The last line is the total. See docs/internals/testing.md. */
import { spawnSync } from 'node:child_process'
import { repository } from '../scripts/locations.mjs'
import { needsOf } from './support/host/needs.mjs'
import { parseCommandLine, selectParts } from './support/run/commandLine.mjs'
import { openJournal } from './support/run/journal.mjs'
import { runPart, runParts } from './support/run/schedule.mjs'
import { suites } from './support/run/suites.mjs'
import { isGreen, summarise } from './support/run/summary.mjs'

const options = parseCommandLine(process.argv.slice(2))
const suite = suites[options.suite]
const journal = options.suite === 'long' ? openJournal() : undefined
const selected = selectParts(suite.parts(), options.names)
const parts = selected.filter((part) => options.again || !journal?.hasPassed(part))
const builds = options.build && parts.length > 0 ? suite.builds : []
const results = []

function setUp(all) {
  const needs = new Set([
    ...all.flatMap((part) => part.needs ?? []),
    ...needsOf(
      all.flatMap((part) => part.files),
      { isLong: journal !== undefined },
    ),
  ])
  const args = ['test/support/host/setUp.mjs', ...needs]
  if (spawnSync(process.execPath, args, { cwd: repository, stdio: 'inherit' }).status !== 0) process.exit(2)
}

async function run(part) {
  const result = await runPart(part, options.suite, () => `${results.length + 1}/${builds.length + parts.length}`)
  results.push(result)
  // Without a build, the part may have tested older sources.
  if (part.group && (options.build || result.failed > 0)) journal.write(part, result)
}

setUp([...builds, ...parts])
const begin = process.uptime()
if (parts.length < selected.length)
  console.log(`${selected.length - parts.length} parts have passed with the same inputs. --again runs them, too.`)
console.log(`Running ${builds.length + parts.length} parts. Their output goes to artifacts/logs/${options.suite}.`)
await Promise.all(builds.map(run))
if (isGreen(results)) await runParts(parts, options.jobs, run)
console.log(summarise(results, process.uptime() - begin))
process.exitCode = isGreen(results) ? 0 : 1
