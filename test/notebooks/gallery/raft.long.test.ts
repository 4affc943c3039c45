/** The Raft server of the gallery, tested by notebooks beside this file. Each of their checks says what it expects. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { cli } from '../../bundles.js'

const root = fileURLToPath(new URL('../../../../', import.meta.url))

function assertAsExpected(name: string, checks: number): void {
  const command = [cli, 'run', '--no-cache', '--types', 'ignore', `test/notebooks/gallery/${name}.protocol.md`]
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' })
  assert.equal(status, 0, stdout + stderr)
  assert.match(stdout, new RegExp(`: ${checks} checks, as expected`))
}

test('seven classic mistakes are found, each in a model in which the right server holds', () =>
  assertAsExpected('raftMistakes', 14))

test('the checks of the gallery find all seven mistakes, and two more', () => assertAsExpected('raftCoverage', 9))

test('the election timer restarts exactly when figure 2 of the paper says', () => assertAsExpected('raftTimer', 20))
