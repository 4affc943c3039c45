import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { runInNewContext } from 'node:vm'
import { buildSync } from 'esbuild'
import { test } from '../../../effort.js'

test('closures can be read from another context, in which Jest runs a test and its imports', () => {
  const file = fileURLToPath(new URL('../../../../server/engine/code/inspector.js', import.meta.url))
  const [{ text: code }] = buildSync({ entryPoints: [file], bundle: true, platform: 'node', write: false }).outputFiles
  const read = 'module.exports.closureOf(((limit) => () => limit)(3)).scopes[0].limit'
  assert.equal(runInNewContext(`${code};${read}`, { module: {}, require: createRequire(import.meta.url) }), 3)
})
