/** Other threads run legs of the random search beside a check, and its result stays the same. */
import assert from 'node:assert/strict'
import { createPool, type Pool } from '../../../../server/common/threads/pool.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { checkWith } from '../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../effort.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { type Surprise, scrambler } from './scrambler.js'

/** The threads are ready beforehand, because a check does not wait for them. */
async function checkIn(
  threads: number,
  surprise: Surprise,
  seed: number,
  onTurn = (_end: () => void) => {},
  order?: 'hunt',
) {
  const file = new URL('./scrambler.js', import.meta.url)
  const real = createPool<never, unknown>({ file, data: () => surprise, maxThreads: threads })
  const ready = real.start(threads - 1)
  for (const worker of await Promise.all(ready)) {
    const ask = worker.ask.bind(worker)
    worker.ask = (task, controls) =>
      ask(task, {
        ...controls,
        progress(state) {
          controls?.progress?.(state)
          onTurn(() => worker.close())
        },
      })
  }
  const pool: Pool<never, unknown> = { ...real, start: () => ready, end() {} }
  const idle = ['mishaps', 'rising', 'timeoutBounds', 'valueBounds', 'bothBounds']
  // The growth probe hurries as this time approaches, which would make the counts depend on the computer.
  const short = { ...thresholds, batch: 70_000, idle, endlessSeconds: Number.POSITIVE_INFINITY }
  const before = workDone.xstateRuns
  const report = await checkWith({ pool, thresholds: short }, scrambler(surprise), {
    threads,
    seed,
    ...(order && { order, seconds: 600 }),
  }).finally(real.end)
  const { verdict, properties, established } = report
  return { result: structuredClone({ verdict, properties, established }), steps: workDone.xstateRuns - before }
}

for (const surprise of ['violation', 'error'] as const)
  test(`three threads share the work of finding the same ${surprise} as one`, async () => {
    // A lucky seed finds it before any thread has a leg.
    for (const seed of [20, 40, 60, 80, 100, 120]) {
      const [alone, together] = [await checkIn(1, surprise, seed), await checkIn(3, surprise, seed)]
      assert.equal(alone.result.verdict, 'violated')
      assert.deepEqual(together.result, alone.result)
      if (together.steps < alone.steps) return
    }
    assert.fail('The other threads have saved no step.')
  })

longTest('threads share the random runs of a hunt, and it finds the same violation as with one', async () => {
  for (const seed of [20, 40, 60, 80, 100, 120]) {
    const alone = await checkIn(1, 'violation', seed, undefined, 'hunt')
    const together = await checkIn(3, 'violation', seed, undefined, 'hunt')
    assert.equal(alone.result.verdict, 'violated')
    assert.deepEqual(together.result, alone.result)
    if (together.steps < alone.steps) return
  }
  assert.fail('The other threads have saved no step.')
})

test('a thread that ends in the middle of a leg changes nothing', async () => {
  let hasEnded = false
  for (let seed = 20; !hasEnded; seed += 20) {
    assert.ok(seed <= 120, 'No thread has had a leg.')
    const deserted = await checkIn(2, 'violation', seed, (end) => {
      hasEnded = true
      end()
    })
    assert.deepEqual(deserted.result, (await checkIn(1, 'violation', seed)).result)
  }
})

test('a check that can visit all states starts no thread for its hunt', async () => {
  const pool = { maxThreads: 8, start: () => assert.fail('It has started threads.'), end() {} }
  const eager = { ...thresholds, batch: 1, first: 10, few: 20, portion: 10 }
  assert.equal((await checkWith({ pool, thresholds: eager }, twoPhaseCommit(4), { threads: 2 })).verdict, 'holds')
})
