/** Runs the parts of a suite in parallel. */
import { runCommand } from './command.mjs'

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

/** Prints the part's output in one piece when it has ended. */
export async function runPart({ name, command, env }) {
  console.log(`── ${name} begins`)
  const begin = performance.now()
  const told = await runCommand(command, env)
  const seconds = (performance.now() - begin) / 1000
  console.log(`\n── ${name} ${told.failed === 0 ? 'passed' : 'failed'} in ${seconds.toFixed(1)} s\n${told.output}`)
  return { name, retried: [], ...told, seconds }
}
