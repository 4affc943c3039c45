/** The tests of the installed package repeat this on each later version of Node.js. */
import assert from 'node:assert/strict'
import nodeCrypto from 'node:crypto'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { runInNewContext } from 'node:vm'
import { hostLibs, libOfVersion6 } from '../../../../server/runtime/language/types/hostLibs.js'
import { TypeService } from '../../../../server/runtime/language/types/typeServiceThread.js'
import { typeService } from '../../../bundles.js'

const calls = [
  'new ArrayBuffer(1).transfer()',
  'Map.groupBy([1], String)',
  'Object.groupBy([1], String)',
  'Promise.withResolvers()',
  '/a/.unicodeSets.valueOf()',
  'new SharedArrayBuffer(1).growable.valueOf()',
  "'a'.toWellFormed()",
  'new Set([1]).intersection(new Set([1]))',
  'Math.f16round(1)',
  "new Intl.DurationFormat('en')",
  '[1].values().map(String).toArray()',
  'Promise.try(() => 1)',
  "RegExp.escape('a')",
  'Array.fromAsync([1])',
  'new Map().getOrInsertComputed(1, String)',
  'new DisposableStack().dispose()',
  'Temporal.Now.instant().epochMilliseconds',
  'new Date(0).toTemporalInstant()',
  'Error.isError(1)',
  'Atomics.pause()',
  'new Uint8Array(1).toHex()',
]

function fails(call: string): boolean {
  try {
    runInNewContext(call)
    return false
  } catch {
    return true
  }
}

test('a call of a recent built-in has a type error exactly if it fails in this Node.js', async (context) => {
  const types = new TypeService({ ...typeService, failed: assert.fail })
  context.after(() => types.dispose())
  const path = join(tmpdir(), 'recent.protocol.md')
  types.update({ uri: path, path, cells: calls.map((text, index) => ({ id: String(index), text })) })
  for (const [index, call] of calls.entries()) {
    const messages = (await types.diagnostics(path, String(index)))!.map(({ message }) => message)
    assert.equal(messages.length > 0, fails(call), `${call}: ${messages}`)
    assert.doesNotMatch(messages.join(), /compiler option/)
  }
})

test('both versions of TypeScript have the declarations that any Node.js needs', () => {
  const everything: object = new Proxy({}, { has: () => true, get: () => everything })
  const files = hostLibs(everything).flatMap((name) => [`../compiler/${name}`, `typescript-lib/${libOfVersion6(name)}`])
  assert.deepEqual(
    files.filter((file) => !fs.existsSync(join(typeService.typesRoot, file))),
    [],
  )
})

test("Node's modules have the types of this Node.js, also in a project with earlier ones", async (context) => {
  const types = new TypeService({ ...typeService, failed: assert.fail })
  const folder = fs.mkdtempSync(join(tmpdir(), 'protocol-notebook-types-'))
  context.after(() => {
    types.dispose()
    fs.rmSync(folder, { recursive: true })
  })
  const own = join(folder, 'own/node_modules/@types/node')
  fs.mkdirSync(own, { recursive: true })
  fs.writeFileSync(join(own, 'package.json'), '{ "name": "@types/node", "version": "18.0.0", "types": "index.d.ts" }')
  fs.writeFileSync(join(own, 'index.d.ts'), '')
  const members = [
    ['crypto', nodeCrypto, 'randomUUID'],
    ['fs', fs, 'globSync'],
    ['fs', fs, 'mkdtempDisposableSync'],
    ['crypto', nodeCrypto, 'randomUUIDv7'],
  ] as const
  const cells = members.map(([name, , key], id) => ({ id: String(id), text: `import { ${key} } from 'node:${name}'` }))
  for (const path of ['a.protocol.md', 'own/a.protocol.md'].map((name) => join(folder, name))) {
    types.update({ uri: path, path, cells })
    for (const [id, [, module, key]] of members.entries()) {
      const messages = (await types.diagnostics(path, String(id)))!.map(({ message }) => message).join()
      assert.equal(!/no exported member|Cannot find/.test(messages), key in module, `${key} in ${path}: ${messages}`)
    }
  }
})
