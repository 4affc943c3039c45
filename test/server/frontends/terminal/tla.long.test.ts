/** `protocol-notebook tla` writes a module for TLC. */
import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { run } from './program.js'

const notebook = fileURLToPath(new URL('../../../../../notebooks/gallery/atomic-commit.protocol.md', import.meta.url))

test('a protocol of a notebook becomes a module and a configuration', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'tla-'))
  try {
    const { code, out } = await run('tla', notebook, '--protocol', 'twoPhase', '--folder', folder)
    assert.equal(code, 0)
    assert.match(out, /TLC should find \d+ distinct states/)
    assert.match(out, /Without “nobody waits forever”, because it is of the kind leadsTo/)
    assert.match(readFileSync(join(folder, 'TwoPhaseCommit.tla'), 'utf8'), /^---- MODULE TwoPhaseCommit ----/)
    assert.match(readFileSync(join(folder, 'TwoPhaseCommit.cfg'), 'utf8'), /^INVARIANT IsAllOrNone$/m)
    const refused = await run('tla', notebook, '--protocol', 'crashing', '--folder', folder)
    assert.equal(refused.code, 2)
    assert.match(refused.errors, /because of crashes in the middle of a step/)
    assert.equal(existsSync(join(folder, 'TwoPhaseCommitWithCrashes.tla')), false)
  } finally {
    rmSync(folder, { recursive: true })
  }
})
