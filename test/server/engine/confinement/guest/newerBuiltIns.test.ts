/** Built-ins that Node.js 26 has, and the Node.js of VS Code may lack. */
import assert from 'node:assert/strict'
import nodeCrypto from 'node:crypto'
import { cp, mkdirSync, mkdtempSync, promises, readdirSync, rmSync, writeFile, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { withoutEffects } from '../../../../../server/engine/checker/actors/withoutEffects.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { otherIdCount } from '../../../../../server/engine/semantics/ids/formats.js'
import { type Any, checked, doing, skippedBy } from '../effects/doing.js'

const claiming = (claim: (seats: Any, buyer: string) => string, holds: (owner: string) => boolean) =>
  check(
    protocol({
      name: 'Seats',
      nodes: {
        desk: {
          machine: createMachine({
            context: { seats: new Map(), owner: '' },
            on: { claim: { actions: assign({ owner: ({ context, event }) => claim(context.seats, event.buyer) }) } },
          }),
        },
      },
      inputs: { desk: ['a', 'b'].map((buyer) => ({ event: { type: 'claim', buyer }, max: 1 })) },
      properties: ({ always }) => ({ holds: always(({ desk }) => holds(desk[0].context.owner)) }),
    }),
  )

test('getOrInsert changes a Map in place, as set does', async () => {
  const claims = [
    (seats: Any, buyer: string) => (seats.has('1A') ? seats : seats.set('1A', buyer)).get('1A'),
    (seats: Any, buyer: string) => seats.getOrInsert('1A', buyer),
    (seats: Any, buyer: string) => seats.getOrInsertComputed('1A', () => buyer),
  ]
  for (const claim of claims) {
    assert.equal((await claiming(claim, (owner) => owner !== 'b')).verdict, 'violated')
    assert.equal((await claiming(claim, () => true)).statistics.distinct, 5)
  }
})

test('an action has a side effect if it inserts into an outside Map, or if its callback has one', async () => {
  const cache: Any = new Map()
  const actions = [
    () => cache.getOrInsert('key', 1),
    () => cache.getOrInsertComputed('key', () => 1),
    () => (new Map() as Any).getOrInsertComputed('key', () => cache.set('key', 1)),
    () => (new Map() as Any).getOrInsert('key', cache).set('key', 1),
  ]
  for (const action of actions) assert.deepEqual(skippedBy(await checked(doing(action))), ['act'], String(action))
  assert.equal(cache.size, 0)
})

test('randomUUIDv7 gives ids of version 7 from the fixed sequence', async () => {
  const ids = new Set<string>()
  const next = () => (nodeCrypto as Any).randomUUIDv7()
  for (const _ of ['once', 'again']) await claiming(next, (owner) => owner === '' || ids.add(owner).size > 0)
  // The property also runs with other ids, which are fixed too.
  assert.equal(ids.size, 2 * (1 + otherIdCount))
  for (const id of ids) assert.match(id, /^[\da-f]{8}-[\da-f]{4}-7/)
})

if (process.platform === 'linux') {
  test('node:ffi is guarded as an addon is', async (context) => {
    const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-ffi-'))
    context.after(() => rmSync(folder, { recursive: true }))
    const { dlopen } = createRequire(import.meta.url)('node:ffi')
    const signature = { return: 'int32', arguments: ['string', 'int32'] }
    const { functions, lib } = dlopen('libc.so.6', { mkdir: signature })
    const makers = [functions.mkdir, lib.getFunction('mkdir', signature), lib.functions.mkdir]
    for (const mkdir of [...makers, () => dlopen('libc.so.6')]) {
      const make = () => mkdir(join(folder, 'made'), 0o700)
      await assert.rejects(
        claiming(make, () => true),
        /Calling node:ffi/,
      )
    }
    assert.deepEqual(skippedBy(await checked(doing(() => functions.mkdir(join(folder, 'made'), 0o700)))), ['act'])
    assert.deepEqual(readdirSync(folder), [])
    assert.equal(functions.mkdir(join(folder, 'made'), 0o700), 0)
  })
}

test('asynchronous writes and copies are refused, however Node.js makes them', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-newer-'))
  const [source, target] = [join(folder, 'source'), join(folder, 'target')]
  mkdirSync(source)
  writeFileSync(join(source, 'file'), 'x')
  const attempts = [
    () => new Promise((resolve) => writeFile(target, 'x', resolve)),
    () => promises.writeFile(target, 'x'),
    () => promises.appendFile(target, 'x'),
    () => promises.cp(source, target, { recursive: true }),
    () => new Promise((_, reject) => cp(source, target, { recursive: true }, reject)),
  ]
  try {
    for (const attempt of attempts) await assert.rejects(async () => withoutEffects(attempt), /Writing a file/)
    assert.deepEqual(readdirSync(folder), ['source'])
  } finally {
    rmSync(folder, { recursive: true })
  }
})
