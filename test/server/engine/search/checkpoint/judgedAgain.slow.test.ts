import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { nodesOf, type Protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { ForgottenOrders, now, pure } from '../../../../../server/engine/confinement/index.js'
import type { CheckOptions } from '../../../../../server/engine/search/index.js'
import { SearchRunner } from '../../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../../../server/strategies/extensions.js'
import { longTest, test } from '../../../../effort.js'
import {
  adding,
  type Counting,
  changedBounds,
  changedProperties,
  changedSteps,
  counters,
  fine,
  hide,
  sumOf,
  value,
} from './hiddenChanges.js'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-judged-'))
after(() => fs.rmSync(folder, { recursive: true, force: true }))
const checkpoint = path.join(folder, 'search')

/** Writes a checkpoint of the first levels with one hidden value, and continues it with another one. */
async function resumed(declared: Protocol, before: number, afterwards: number, more: CheckOptions = {}) {
  const options = { ...more, checkpoint }
  fs.rmSync(checkpoint, { force: true })
  hide(before)
  const forgotten = new ForgottenOrders(nodesOf(declared).map(({ id }) => id))
  const { search, checkpoint: file } = await SearchRunner.begin(
    extensions,
    declared,
    options,
    forgotten,
    false,
    new Stopwatch(),
  )
  search.pauseAbove = 100
  pure(() => search.run(now, Number.POSITIVE_INFINITY))
  await file!.write(0)
  hide(afterwards)
  return check(declared, options)
}

for (const [kind, declared] of Object.entries(changedProperties)) {
  test(`${kind} is judged again`, async () => {
    for (const [before, afterwards, verdict] of [
      [99, 2, 'violated'],
      [2, 99, 'holds'],
    ] as const) {
      const { properties, statistics } = await resumed(declared, before, afterwards, { complete: true })
      const fresh = await check(declared, { complete: true })
      assert.equal(properties.it.verdict, verdict)
      assert.deepEqual(properties.it.trace?.steps, fresh.properties.it.trace?.steps)
      assert.deepEqual(
        [statistics.distinct, statistics.generated],
        [fresh.statistics.distinct, fresh.statistics.generated],
      )
    }
    assert.equal((await resumed(declared, 99, 2)).verdict, 'violated')
  })
}

test('a state that was passed decides `reachable`', async () => {
  const declared = counters(({ reachable }) => ({ it: reachable((state) => sumOf(state) === value()) }))
  assert.equal((await resumed(declared, 99, 2)).verdict, 'holds')
})

longTest('a bound that admits other states is refused, and the same one is not', async () => {
  for (const declared of changedBounds) {
    for (const other of [3, 5]) await assert.rejects(resumed(declared, 4, other), /its `within` admits other states/)
    const { statistics } = await resumed(declared, 4, 4)
    assert.deepEqual([statistics.distinct, statistics.generated], [144, (await check(declared)).statistics.generated])
  }
})

for (const [what, declared] of Object.entries(changedSteps)) {
  test(`${what} that has changed is refused`, () =>
    assert.rejects(resumed(declared, 1, 2, { inFlight: 3 }), /is of another protocol, .* had other steps/))
}

test('states at the limit on the depth are probed again', async () => {
  const declared = counters(fine, {
    on: { add: { ...adding, guard: ({ context }: Counting) => context.count < value() } },
  })
  const alone = { ...declared, nodes: { counter: { ...declared.nodes.counter, count: 1 } } }
  assert.equal((await resumed(alone, 2, 2, { depth: 3 })).verdict, 'holds')
  assert.equal((await resumed(alone, 2, 3, { depth: 3 })).verdict, 'unknown')
})

const conditional = (when: (state: never) => boolean) => ({
  inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded', when }] },
})
const variants: Record<string, readonly [more: object, CheckOptions]> = {
  symmetry: [{}, { reductions: { symmetry: true } }],
  'partial order': [{}, { reductions: { partialOrder: true } }],
  'a condition': [conditional(() => true), {}],
}

for (const [name, [more, options]] of Object.entries(variants)) {
  test(`with ${name}, an invariant is judged again, and a changed guard is refused`, async () => {
    const [invariant, guard] = [changedProperties['an invariant'], changedSteps['a guard']].map((each) =>
      each.with(more),
    )
    assert.equal((await resumed(invariant, 99, 99, options)).verdict, 'holds')
    assert.equal((await resumed(invariant, 99, 2, options)).verdict, 'violated')
    await assert.rejects(resumed(guard, 2, 1, options), /is of another protocol/)
  })
}

test('a condition that has changed is refused', () =>
  assert.rejects(
    resumed(
      counters(
        fine,
        {},
        conditional((state) => sumOf(state) !== value()),
      ),
      5,
      99,
    ),
    /is of another protocol/,
  ))
