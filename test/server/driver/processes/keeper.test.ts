import assert from 'node:assert/strict'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { Keeper } from '../../../../server/driver/processes/keeper.js'

test('a folder that cannot be removed costs a warning', async () => {
  const keeper = new Keeper(join(tmpdir(), 'too long'.repeat(100)))
  await keeper.end()
  assert.match([...keeper.warnings].join(), /^The temporary folder ".*" could not be removed: ENAMETOOLONG/)
})
