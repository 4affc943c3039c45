/** Runs test files under Node.js for Windows. */
import assert from 'node:assert/strict'
import { runOnWindows } from '../../support/host/windows.mjs'
import { failingUnderWine } from './wineGaps.mjs'

/** The files run as in `npm test`, whatever run this is a part of. */
const inherited = ['NODE_TEST_CONTEXT', 'NODE_OPTIONS', 'PROTOCOL_NOTEBOOK_LONG', 'PROTOCOL_NOTEBOOK_SUBJECT']
const variables = Object.fromEntries(inherited.map((name) => [name, undefined]))

/**
 * Asserts that all tests pass, except exactly those for which Wine lacks something.
 * @param {import('node:test').TestContext} context
 * @param {string[]} files which share a process
 */
export function assertPassOnWindows(context, files) {
  const { status, output } = runOnWindows(['test/support/run/nodeTests.mjs', ...files], variables)
  const expected = process.platform === 'win32' ? [] : files.flatMap((file) => failingUnderWine[file] ?? [])
  const [, failures = ''] = output.split('✖ failing tests:')
  const failed = [...failures.matchAll(/^✖ (.*?)(?: \([\d.]+ms\))?\r?$/gm)].map(([, name]) => name)
  const [, passed] = /^ℹ pass (\d+)/m.exec(output) ?? assert.fail(output)
  assert.deepEqual(
    failed,
    expected,
    `Expected to fail: ${JSON.stringify(expected)}\n${failures}\nFailed: ${JSON.stringify(failed)}`,
  )
  // The exit code does not show a process that ends early, if some test is expected to fail.
  if (files.length > 1) for (const file of files) assert.ok(output.includes(` ${file} (`), `${file} has not ended`)
  assert.equal(status, expected.length === 0 ? 0 : 1, output)
  context.diagnostic(`${passed} passed on Windows, and ${failed.length} need what Wine lacks`)
}
