/** The tests of the installed package repeat this on each later version of Node.js. */
import assert from 'node:assert/strict'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { runInNewContext } from 'node:vm'
import { startTypeService } from '../../../server/language/types/typeServiceThread.js'
import { typeService } from '../../bundles.js'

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
  const types = startTypeService({ ...typeService, failed: assert.fail })
  context.after(() => types.dispose())
  const path = join(tmpdir(), 'recent.protocol.md')
  types.update({ uri: path, path, cells: calls.map((text, index) => ({ id: String(index), text })) })
  for (const [index, call] of calls.entries()) {
    const messages = (await types.diagnostics(path, String(index)))!.map(({ message }) => message)
    assert.equal(messages.length > 0, fails(call), `${call}: ${messages}`)
    assert.doesNotMatch(messages.join(), /compiler option/)
  }
})
