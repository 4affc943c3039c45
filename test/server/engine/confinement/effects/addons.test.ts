/** Code that runs in a check cannot call a native addon. The tests use the prebuilt one that BullMQ depends on. */
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Any, checked, doing, skippedBy } from './doing.js'

const { extractStrings } = createRequire(import.meta.url)('msgpackr-extract')
const packed = new Uint8Array([0xa2, 0x68, 0x69])
const unpack = () => extractStrings(0, packed.length, packed.buffer)

test('an assigner may not call an addon, but the program may', async () => {
  await assert.rejects(checked(doing(assign({ text: unpack }) as Any)), /Calling the native addon .*msgpackr-extract/)
  assert.equal(unpack(), 'hi')
})

test('the refusal names the entry of `runs` that allows the addon, and no other entry does', async () => {
  const machine = doing(assign({ text: unpack }) as Any)
  const refusal = await checked(machine, { runs: ['addon:other'] }).then(String, String)
  const [, entry] = /runs: \['(addon:.*?)'\]/.exec(refusal)!
  assert.equal((await checked(machine, { runs: [entry] })).verdict, 'holds')
})

test('an action that calls an addon is skipped, unless it is in `runs`', async () => {
  assert.deepEqual(skippedBy(await checked(doing(unpack))), ['act'])
  assert.deepEqual(skippedBy(await checked(doing(unpack), { runs: ['act'] })), [])
})
