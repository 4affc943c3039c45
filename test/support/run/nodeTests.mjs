/** `node nodeTests.mjs SOURCE...` runs test files in one process. They need `npm run compile && npm run build`. */
import os from 'node:os'
import { Readable } from 'node:stream'
import { spec } from 'node:test/reporters'
import { reserveCertificates } from '../../../scripts/install.mjs'
import { compiledFile, writeBatch } from './batches.mjs'
import { optimisingLater, tell } from './command.mjs'
import { runWatched } from './watchdog.mjs'

const sources = process.argv.slice(2)
const isBatch = sources.length > 1

// A lower priority, because the tests in a window run at the same time and need quick responses.
os.setPriority(Math.max(os.getPriority(), os.constants.priority.PRIORITY_BELOW_NORMAL))

// Extra certificates triple the start of each of several hundred processes. Only installations need them.
if (!sources[0].startsWith('test/system/package/')) {
  reserveCertificates()
  Object.assign(process.env, optimisingLater)
}

const file = isBatch ? writeBatch(sources) : compiledFile(sources[0])
const { events, problem } = await runWatched(file)
const counts = { passed: 0, failed: 0 }
const unfinished = new Set(isBatch ? sources : [])
for (const { type, data } of events) {
  if (type === 'test:pass') {
    unfinished.delete(data.name)
    if (data.details.type !== 'suite' && !data.skip && !data.todo) counts.passed++
  } else if (type === 'test:fail') {
    if (data.details.type !== 'suite' || data.details.error.failureType !== 'subtestsFailed') counts.failed++
  }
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
