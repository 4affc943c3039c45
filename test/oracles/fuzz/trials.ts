/** Runs the seeded property tests with other seeds than their own, at the size of the long tests. */
import { execFile } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const root = fileURLToPath(new URL('../../../..', import.meta.url))

/** Compiled test files that take a seed. They are found by their sources, because out/ keeps deleted tests. */
const files = fs
  .readdirSync(path.join(root, 'test'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.test.ts') && !file.includes('node_modules'))
  .filter((file) => /\b(seedOr|seedsFrom|counts\.seeds)\(/.test(fs.readFileSync(path.join(root, 'test', file), 'utf8')))
  .map((file) => path.join('out', 'test', file.replace(/ts$/, 'js')))
  .sort()

/**
 * Runs one file. Consecutive seeds take the files in turn.
 *
 * @returns the file; if it fails, also its output and the command that repeats it
 */
export async function tryTrials(seed: number): Promise<{ file: string; failure?: string }> {
  const file = files[seed % files.length]!
  const env = { ...process.env, PROTOCOL_NOTEBOOK_LONG: '1', PROTOCOL_NOTEBOOK_SEED: String(seed) }
  const options = { cwd: root, env, maxBuffer: Number.POSITIVE_INFINITY }
  const running = promisify(execFile)(process.execPath, ['--test-reporter=spec', file], options)
  // A test that hangs must not outlive its job.
  const stop = () => {
    running.child.kill()
    process.exit(1)
  }
  process.once('SIGTERM', stop)
  try {
    await running
    return { file }
  } catch (error) {
    const { stdout, stderr } = error as { stdout: string; stderr: string }
    const command = `PROTOCOL_NOTEBOOK_LONG=1 PROTOCOL_NOTEBOOK_SEED=${seed} node --test ${file}`
    return { file, failure: `${stdout}${stderr}\nTo repeat this failure: ${command}` }
  } finally {
    process.off('SIGTERM', stop)
  }
}
