/** The searches of one check lend each other the replays of handlers. */
import '../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fromAsync, service } from '../../../../protocols/library/index.js'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { check } from '../../../../server/engine/checker/check.js'
import { holdingPatches, substitutionsOf } from '../../../../server/engine/confinement/index.js'
import { SearchRunner } from '../../../../server/engine/search/index.js'
import { Stopwatch } from '../../../../server/engine/search/stopwatch.js'
import { reachOf } from '../../../../server/features/handlers/replay/reach.js'
import { extensions } from '../../../../server/strategies/extensions.js'

const counter = service({ n: 0 }, { read: (state) => state.n, write: (state, n: number) => void (state.n = n) })

let increment = 1

const machine = fromAsync(
  { store: counter },
  async ({ store }) => {
    const n = (await store.read()) + increment
    await store.write(n)
    return n
  },
  { atStart: true },
)

const counting = protocol({
  name: 'Counting',
  nodes: { store: { machine: counter }, api: { machine, count: 3 } },
  properties: ({ always }) => ({ small: always(({ store }) => store[0].context.n <= 3) }),
}) as Protocol

async function searched() {
  const before = workDone.replays
  const runner = await SearchRunner.begin(extensions, counting, { threads: 1 }, undefined, false, new Stopwatch())
  await runner.run(Number.POSITIVE_INFINITY)
  const { model, states } = runner.search
  const found = {
    states: states.size,
    contexts: model.localStates.all.map(({ context }) => model.values.of(context).key),
    assumptions: substitutionsOf(model),
    reach: reachOf(model.nodes),
  }
  runner.close()
  return { found, replays: workDone.replays - before }
}

test('a later search replays no handler, and finds what the first has found', async () => {
  const [first, second] = await holdingPatches(async () => [await searched(), await searched()])
  assert.deepEqual(second.found, first.found, 'Wrong verdict: the searches differ.')
  assert.ok(first.found.assumptions.some(({ kind }) => kind === 'reliableCalls'))
  assert.ok(first.replays > 0)
  assert.equal(second.replays, 0)
})

test('the next check replays anew, because a variable may have changed', async (t) => {
  t.after(() => (increment = 1))
  assert.equal((await check(counting)).verdict, 'holds')
  increment = 2
  assert.equal((await check(counting)).verdict, 'violated', 'Wrong verdict after the change.')
})
