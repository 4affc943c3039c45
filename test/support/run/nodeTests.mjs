/**
 * `node nodeTests.mjs SOURCE... [--title TEXT]...` runs test files in one process. They need
 * `npm run compile && npm run build`. Of a single file, `--title` selects the tests whose titles contain the text.
 */
import os from 'node:os'
import { Readable } from 'node:stream'
import { spec } from 'node:test/reporters'
import { parseArgs } from 'node:util'
import { reserveCertificates } from '../../../scripts/install.mjs'
import { compiledFile, writeBatch } from './batches.mjs'
import { tell, tellFailure } from './command.mjs'
import { runWatched } from './watchdog.mjs'

const options = { title: { type: 'string', multiple: true } }
const { values, positionals: sources } = parseArgs({ options, allowPositionals: true })
const testNamePatterns = values.title?.map((title) => new RegExp(title.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')))
const isBatch = sources.length > 1

// A lower priority, because the tests in a window run at the same time and need quick responses.
os.setPriority(Math.max(os.getPriority(), os.constants.priority.PRIORITY_BELOW_NORMAL))

// Extra certificates triple the start of each of several hundred processes. Only installations need them.
if (!sources[0].startsWith('test/system/package/')) reserveCertificates()

const file = isBatch ? writeBatch(sources) : compiledFile(sources[0])
const isFailure = ({ type, data }) =>
  type === 'test:fail' && (data.details.type !== 'suite' || data.details.error.failureType !== 'subtestsFailed')
const told = new Set()
function onEvent(event) {
  // After a restart, the earlier failures come again.
  if (!isFailure(event) || told.has(event.data.name)) return
  told.add(event.data.name)
  tellFailure(event.data.name, event.data.details.error)
}
const { events, problem } = await runWatched(file, { onEvent, testNamePatterns })
const counts = { passed: 0, failed: events.filter(isFailure).length, tests: [] }
const unfinished = new Set(isBatch ? sources : [])
let source = sources[0]
for (const { type, data } of events) {
  if (type === 'test:start' && unfinished.has(data.name)) source = data.name
  if (type !== 'test:pass') continue
  unfinished.delete(data.name)
  if (data.details.type === 'suite' || data.skip || data.todo) continue
  counts.passed++
  counts.tests.push({ name: `${source}: ${data.name}`, seconds: data.details.duration_ms / 1000 })
}
for await (const text of Readable.from(events).compose(new spec())) process.stdout.write(text)
if (problem) {
  console.log(problem)
  counts.failed++
}
if (counts.passed + counts.failed === 0) {
  console.log('No test has run. A file that has only long tests is named *.long.test.ts.')
  counts.failed++
}
if (counts.failed === 0 && unfinished.size > 0) {
  console.log(`The process has ended before these files: ${[...unfinished].join(', ')}`)
  counts.failed++
}
process.stdout.write('', () => tell(counts))
