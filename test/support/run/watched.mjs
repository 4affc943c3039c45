/** The part of watchdog.mjs that runs in the process of the tests. */
import fs from 'node:fs'
import { beforeEach } from 'node:test'

// Tests may replace these.
const { writeSync } = fs
const { stringify } = JSON

/**
 * @param {string} log gets a line whenever a test begins or ends. The events of node:test would wait behind a loop.
 * @param {[name: string, reason: string][]} endless the tests that fail without running
 */
export function watchTests(log, endless) {
  const descriptor = fs.openSync(log, 'a')
  const reasons = new Map(endless)
  const running = new Set()
  const record = () =>
    writeSync(descriptor, `${stringify({ pid: process.pid, name: [...running].at(-1)?.fullName })}\n`)
  record()
  beforeEach((context) => {
    if (reasons.has(context.fullName)) throw new Error(reasons.get(context.fullName))
    running.add(context)
    record()
    context.signal.addEventListener('abort', () => {
      running.delete(context)
      record()
    })
  })
  // Otherwise node:test would cancel all remaining tests.
  process.prependListener('beforeExit', () => running.size > 0 && process.exit(1))
}
