import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { Keeper } from '../../../../../server/features/programs/processes/keeper.js'

test('a folder that cannot be removed costs a warning', async (context) => {
  // Windows removes no folder in which a process works.
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  const before = process.cwd()
  const keeper = new Keeper(process.platform === 'win32' ? folder : join(folder, 'too long'.repeat(100)))
  process.chdir(folder)
  context.after(() => {
    process.chdir(before)
    rmSync(folder, { recursive: true })
  })
  await keeper.end()
  assert.match([...keeper.warnings].join(), /^The temporary folder ".*" could not be removed: (ENAMETOOLONG|EBUSY)/)
})
