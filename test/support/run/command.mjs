import { spawn } from 'cross-spawn'
import { repository } from '../../../scripts/locations.mjs'

const maxFailureLines = 20

/**
 * Runs a command of the tests in the repository.
 * @param {(text: string) => void} [onFailure] gets what the command reports with `tellFailure`
 * @returns {Promise<{ passed: number, failed: number, output: string }>} with all that the command reported with `tell`.
 * If it reported nothing, it counts as one test, which passes with exit code 0.
 */
export function runCommand([name, ...args], env, onFailure) {
  return new Promise((resolve) => {
    const child = spawn(name, args, {
      cwd: repository,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    })
    let told
    let output = ''
    const print = (text) => {
      output += text
    }
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', print)
    child.on('message', (message) => {
      if (message.failure) onFailure?.(message.failure)
      else told = message
    })
    child.once('error', (error) => {
      print(`${error}\n`)
      resolve({ passed: 0, failed: 1, output })
    })
    child.once('close', (code) => {
      const passed = code === 0 ? 1 : 0
      const counts = told && (passed || told.failed > 0) ? told : { passed, failed: 1 - passed }
      resolve({ ...counts, output })
    })
  })
}

/** Reports a failed test at once, because the rest of its part may take minutes. */
export function tellFailure(name, error) {
  const cause = error?.cause ?? error
  const lines = String(cause?.stack ?? cause).split('\n')
  process.send?.({ failure: [name, ...lines.slice(0, maxFailureLines)].join('\n    ') })
}

/** Ends this process, and reports the numbers of passed and failed tests to the process that started it. */
export function tell(counts) {
  const end = () => process.exit(counts.failed === 0 ? 0 : 1)
  if (process.send) process.send(counts, end)
  else end()
}
