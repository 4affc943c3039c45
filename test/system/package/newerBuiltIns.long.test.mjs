/** Runs the tests of patched built-ins on a Node.js that has the newer ones. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { test } from 'node:test'
import { installNode, laterNodeVersions } from '../../support/host/install.mjs'

const version = laterNodeVersions.at(-1)

for (const [name, title] of [
  ['engine/confinement/guest/newerBuiltIns', /getOrInsert.*randomUUIDv7/s],
  ['engine/confinement/guest/guest.long', /the built-ins are restored/],
  ['common/wire/globals', /classifies every global/],
]) {
  test(`${name} passes on Node.js ${version}`, () => {
    const node = path.join(installNode(version), 'node')
    const file = path.join(import.meta.dirname, `../../../out/test/server/${name}.test.js`)
    const env = { ...process.env, NODE_TEST_CONTEXT: undefined }
    const { status, stdout, stderr } = spawnSync(node, [file], { env, encoding: 'utf8' })
    assert.equal(status, 0, stdout + stderr)
    assert.match(stdout, title)
  })
}
