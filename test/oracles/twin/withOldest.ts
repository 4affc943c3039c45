import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

/** Runs the tests of a file again, in a process that has the oldest supported XState. */
export function assertPassesWithOldest(file: URL): void {
  const hook = new URL('./oldestXState.js', import.meta.url).href
  // With this variable, the tests would report in the runner's binary format.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env
  const args = ['--import', hook, '--test-reporter=tap', fileURLToPath(file)]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { env, encoding: 'utf8' })
  assert.equal(status, 0, stdout + stderr)
  assert.match(stdout, /^# pass [1-9]/m)
}
