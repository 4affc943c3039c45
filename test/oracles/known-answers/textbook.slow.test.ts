/** Textbook protocols with real retries and no bound: the first check finds a bug, and in the second the fix holds. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { test } from 'node:test'
import type { RunDocument } from '../../../server/frontends/terminal/result.js'
import { cli } from '../../bundles.js'

const folder = path.resolve(import.meta.dirname, '../../../../test/models/textbook')

for (const name of fs.readdirSync(folder))
  test(`the fix in ${name} holds with any number of retries, and has its check mark`, () => {
    const command = [cli, 'run', '--no-cache', '--json', '--types', 'ignore', name]
    const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: folder, encoding: 'utf8' })
    assert.equal(status, 0, stdout + stderr)
    const [buggy, fixed] = (JSON.parse(stdout) as RunDocument).notebooks[0].checks
    assert.equal(buggy.verdict, 'violated')
    for (const { verdict, mayBeVacuous, text } of Object.values(fixed.properties)) {
      assert.deepEqual([verdict, mayBeVacuous], ['holds', undefined])
      assert.match(text, /with any number of retries and messages in flight/)
    }
  })
