/** Repeats the tests of the installed package on the versions of Node.js in VS Code. They need `npm run prepack`. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test } from 'node:test'
import { installNode, editorNodeVersions as versions } from '../../support/host/install.mjs'

for (const version of versions) {
  test(`the installed package works on Node.js ${version}`, () => {
    const bin = installNode(version)
    const env = {
      ...process.env,
      NODE_TEST_CONTEXT: undefined,
      PROTOCOL_NOTEBOOK_LONG: undefined, // it would leave out the tests of `npm test`
      PATH: bin + path.delimiter + process.env.PATH, // for npm, npx and the CLI's shebang too
    }
    const node = (argument) => spawnSync('node', [argument], { cwd: import.meta.dirname, env, encoding: 'utf8' })
    assert.equal(node('--version').stdout.trim(), `v${version}`)
    // Handlers depend on undocumented parts of Node.js.
    const ofHandlers = ['handlers', 'plainNode'].map(
      (name) => `../../../out/test/protocols/library/async/${name}.slow.test.js`,
    )
    const ofTypes = '../../../out/test/server/runtime/language/hostLibs.long.test.js'
    for (const file of ['installed.slow.test.mjs', ...ofHandlers, ofTypes]) {
      const { status, stdout, stderr } = node(file)
      assert.equal(status, 0, stdout + stderr)
    }
  })
}

test('the oldest Node.js hides no effect, read or variable from a check', () => {
  // These depend on how Node.js writes files, how it inspects proxies, and what V8 tells a debugger.
  const short = [
    'engine/confinement/effects/worldGuard',
    'engine/confinement/effects/application',
    'engine/confinement/values/orders',
    'engine/code/digest',
  ]
  const node = path.join(installNode(versions[0]), 'node')
  for (const name of [...short, 'engine/semantics/reads.long']) {
    const file = path.join(import.meta.dirname, `../../../out/test/server/${name}.test.js`)
    const env = { ...process.env, NODE_TEST_CONTEXT: undefined }
    if (short.includes(name)) env.PROTOCOL_NOTEBOOK_LONG = undefined
    const { status, stdout, stderr } = spawnSync(node, [file], { env, encoding: 'utf8' })
    assert.equal(status, 0, stdout + stderr)
  }
})

test('a cached result of a later Node.js hides no type error of an earlier one', (context) => {
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-'))
  context.after(() => fs.rmSync(cwd, { recursive: true }))
  fs.mkdirSync(path.join(cwd, 'node_modules')) // for the cache
  fs.writeFileSync(
    path.join(cwd, 'a.protocol.md'),
    '```ts protocol\nconst hex = () => new Uint8Array(1).toHex()\n```\n',
  )
  const cli = path.join(import.meta.dirname, '../../../dist/cli.js')
  const runOn = (node) => spawnSync(node, [cli, 'run', 'a.protocol.md'], { cwd, encoding: 'utf8' })
  assert.equal(runOn(process.execPath).status, 0)
  assert.match(runOn(process.execPath).stdout, /from the cache/)
  const { stdout, stderr } = runOn(path.join(installNode(versions[0]), 'node'))
  assert.match(stdout + stderr, /'toHex' does not exist/)
})
