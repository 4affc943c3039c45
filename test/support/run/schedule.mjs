/** Runs the parts of a suite in parallel. */
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../../scripts/locations.mjs'
import { runCommand } from './command.mjs'

const shownCharacters = 4000
const nameWidth = 48

/**
 * Parts with a window run one after the other, in the first job.
 * @param {import('./parts.mjs').Part[]} parts in the order in which they start
 */
export async function runParts(parts, jobs, run) {
  const drain = async (queue) => {
    while (queue.length > 0) await run(queue.shift())
  }
  const windows = parts.filter((part) => part.hasWindow)
  const others = parts.filter((part) => !part.hasWindow)
  const firstJob = drain(windows).then(() => drain(others))
  await Promise.all([firstJob, ...Array.from({ length: jobs - 1 }, () => drain(others))])
}

/**
 * Prints each failure at once, and a line when the part has ended. Its whole output goes to a file.
 * @param {() => string} progress how far the suite is
 */
export async function runPart({ name, command, env }, suite, progress) {
  const begin = performance.now()
  const failures = []
  const noteFailure = (text) => {
    failures.push(text)
    console.log(`\n✗ ${name}: ${text}\n`)
  }
  const { output, ...told } = await runCommand(command, env, noteFailure)
  if (told.failed > failures.length) noteFailure(`The end of its output:\n${output.slice(-shownCharacters)}`)
  const seconds = (performance.now() - begin) / 1000
  const log = path.join('artifacts', 'logs', suite, `${name.replace(/\W+/g, '-').slice(0, 200)}.log`)
  fs.mkdirSync(path.dirname(path.join(repository, log)), { recursive: true })
  fs.writeFileSync(path.join(repository, log), output)
  const counts = `${told.passed} passed${told.failed > 0 ? `, but ${told.failed} did not: see ${log}` : ''}`
  const time = `${seconds.toFixed(0)} s`.padStart(7)
  console.log(`${progress().padStart(7)} ${told.failed > 0 ? '✗' : '✓'} ${name.padEnd(nameWidth)} ${time}  ${counts}`)
  return { name, retried: [], ...told, failures, seconds }
}
