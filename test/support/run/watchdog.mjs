/**
 * Makes a test that never ends fail alone. Nothing inside its process could stop a loop, or undo what the test has
 * changed there. So the file starts again in a new process, where that test fails without running.
 */
import fs from 'node:fs'
import path from 'node:path'
import { run } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { ownTimeOf } from './starvation.mjs'

// Only a guard against a hang. The largest random trials take over ten minutes on an idle machine.
const defaultSeconds = (process.env.PROTOCOL_NOTEBOOK_LONG ? 90 : 15) * 60
const testSeconds = Number(process.env.PROTOCOL_NOTEBOOK_TEST_SECONDS ?? defaultSeconds)
const maxRestarts = 3

/** @returns {Promise<{ events: object[], problem?: string }>} the events of node:test, and why they are incomplete */
export async function runWatched(file, options) {
  const endless = []
  for (;;) {
    const { events, name, problem } = await runOnce(file, endless, options)
    if (name === undefined) return { events, problem }
    const stderr = events.filter(({ type }) => type === 'test:stderr').map(({ data }) => data.message)
    const reason = problem ?? `The process has ended during this test, or had nothing left to wait for.`
    endless.push([name, `${reason}\n${stderr.join('')}`.trim()])
    if (endless.length > maxRestarts)
      return { events, problem: `Too many tests have not ended:\n${endless.map(([name]) => name).join('\n')}` }
  }
}

/** @returns also the name of the test that was running at the end */
async function runOnce(file, endless, { onEvent, testNamePatterns }) {
  const folder = scratchFolder('watched-tests')
  const [entry, log] = ['tests.mjs', 'log'].map((name) => path.join(folder, name))
  fs.writeFileSync(log, '{}\n')
  fs.writeFileSync(entry, entrySource(file, log, endless))
  const events = []
  const ended = run({ files: [entry], testNamePatterns }).forEach((event) => {
    onEvent(event)
    // Node.js reports a file without tests as a test that is named after it.
    if (event.type !== 'test:pass' || path.resolve(event.data.name) !== entry) events.push(event)
  })
  const problem = await killIfStalled(log, ended)
  const { name } = progressIn(log)
  fs.rmSync(folder, { recursive: true, force: true, maxRetries: 10 })
  return { events, name, problem }
}

const entrySource = (file, log, endless) => `
import { watchTests } from ${JSON.stringify(new URL('watched.mjs', import.meta.url))}
watchTests(${JSON.stringify(log)}, ${JSON.stringify(endless)})
await import(${JSON.stringify(pathToFileURL(file))})`

/**
 * It counts only the time that the test could use, so that neither a busy nor a suspended machine ends a test.
 * @returns why it has killed the process
 */
async function killIfStalled(log, ended) {
  let [seen, seconds] = [0, 0]
  let ownTime
  while (await Promise.race([ended, sleep(1000, true)])) {
    const { count, pid, name } = progressIn(log)
    if (count !== seen) ownTime = ownTimeOf(pid)
    seconds = count === seen ? seconds + ownTime() : 0
    seen = count
    if (seconds < (name === undefined ? defaultSeconds : testSeconds)) continue
    process.kill(pid, 'SIGKILL')
    return `${name === undefined ? 'Code outside of the tests' : 'This test'} has not ended within ${Math.floor(seconds)} seconds.`
  }
  return undefined
}

function progressIn(log) {
  const lines = fs.readFileSync(log, 'utf8').split('\n').slice(0, -1)
  return { count: lines.length, ...JSON.parse(lines.at(-1)) }
}
