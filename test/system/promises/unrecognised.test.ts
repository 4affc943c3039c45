/** No digest refuses a checkpoint, so the verification alone has to keep stale verdicts from an edited protocol. */

import assert from 'node:assert/strict'
import fs from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { after, test } from 'node:test'
import { nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/check.js'
import { ForgottenOrders, now, pure } from '../../../server/engine/confinement/index.js'
import { readContent, writeContent } from '../../../server/engine/search/checkpoint/fileFormat.js'
import type { CheckOptions } from '../../../server/engine/search/index.js'
import { SearchRunner } from '../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../server/strategies/extensions.js'
import { counters, fine, sumOf } from '../../server/engine/search/checkpoint/hiddenChanges.js'

const folder = await fs.mkdtemp(path.join(tmpdir(), 'protocol-notebook-unrecognised-'))
after(() => fs.rm(folder, { recursive: true }))

/** Saves a search at its end. As in earlier releases, the header tells neither its options nor its protocol. */
async function saved(protocol: Protocol, options: CheckOptions = {}): Promise<string> {
  const checkpoint = path.join(await fs.mkdtemp(folder + path.sep), 'search')
  const forgotten = new ForgottenOrders(nodesOf(protocol).map(({ id }) => id))
  const runner = await SearchRunner.begin(
    extensions,
    protocol,
    { ...options, checkpoint },
    forgotten,
    false,
    new Stopwatch(),
  )
  pure(() => runner.search.run(now, Number.POSITIVE_INFINITY))
  await runner.checkpoint!.write(0)
  runner.close()
  const anonymous = `${checkpoint}-anonymous`
  const [source, target] = [await fs.open(checkpoint), await fs.open(anonymous, 'w')]
  const { header, arrays } = readContent<object>(source.fd)
  await writeContent(target, { ...header, subject: undefined, protocol: undefined }, arrays)
  await Promise.all([source.close(), target.close()])
  return anonymous
}

test('states that were only probed at a depth limit are expanded by a check without it', async () => {
  const deep = counters(({ always }) => ({ it: always((state) => sumOf(state) < 9) }))
  assert.equal((await check(deep, { checkpoint: await saved(deep, { depth: 3 }) })).verdict, 'violated')
})

test('a deadlock is found that the saved search has passed with another property', async () => {
  const states = {
    a: { on: { add: 'b' }, after: { 1: 'stuck' } },
    stuck: {},
    b: { after: { 1: 'c' } },
    c: { after: { 1: 'b' } },
  }
  const machine = { initial: 'a', on: {}, states }
  const checkpoint = await saved(counters(({ quiescent }) => ({ it: quiescent(() => true) }), machine))
  const strict = counters(({ noDeadlock }) => ({ it: noDeadlock() }), machine)
  assert.equal((await check(strict, { checkpoint })).verdict, 'violated')
})

test('the states of a search that had stopped are judged again', async () => {
  const without = (sum: number) => counters(({ always }) => ({ it: always((state) => sumOf(state) !== sum) }))
  assert.equal((await check(without(2), { checkpoint: await saved(without(15)) })).verdict, 'violated')
})

test('a search that was reduced by symmetry is refused by one that is not', async () => {
  for (const order of ['breadth-first', 'depth-first'] as const) {
    const checkpoint = await saved(counters(fine), { order, reductions: { symmetry: true } })
    await assert.rejects(check(counters(fine), { order, checkpoint }), /is of another protocol/)
  }
})
