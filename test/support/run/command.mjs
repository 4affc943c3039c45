import path from 'node:path'
import spawn from 'cross-spawn'
import { repository } from '../../../scripts/locations.mjs'

const preloaded = JSON.stringify(path.join(import.meta.dirname, 'optimiseLater.cjs'))

/** Environment variables that save CPU time in short-lived processes. */
export const optimisingLater = { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --require ${preloaded}` }

/**
 * Runs a command of the tests in the repository.
 * @returns {Promise<{ passed: number, failed: number, output: string }>} with all that the command reported with `tell`.
 * If it reported nothing, it counts as one test, which passes with exit code 0.
 */
export function runCommand([name, ...args], env) {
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
    child.on('message', (counts) => {
      told = counts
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

/** Ends this process, and reports the numbers of passed and failed tests to the process that started it. */
export function tell(counts) {
  const end = () => process.exit(counts.failed === 0 ? 0 : 1)
  if (process.send) process.send(counts, end)
  else end()
}
