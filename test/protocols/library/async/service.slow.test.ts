import assert from 'node:assert/strict'
import { check, fromAsync, protocol, service } from '../../../../server/api.js'
import { longTest, test } from '../../../effort.js'

/** Two calls that take turns to raise a count, and wait until it has reached the goal. */
function rally(goal: number) {
  const table = service(
    { count: 0 },
    {
      play(state, side: number) {
        if (state.count % 2 === side) state.count++
        this.waitUntil(state.count >= goal, { keepChanges: true })
      },
    },
  )
  const players = fromAsync({ table }, ({ table }) => Promise.all([table.play(0), table.play(1)]), { atStart: true })
  return protocol({
    name: 'Rally',
    nodes: { table: { machine: table }, players: { machine: players } },
    properties: ({ quiescent }) => ({ ends: quiescent(({ players }) => players[0].matches('idle')) }),
  })
}

test('what a waiting call keeps wakes the other calls', async () => {
  assert.equal((await check(rally(6), { threads: 1 })).verdict, 'holds')
})

test('calls that wake each other without end are refused', async () => {
  await assert.rejects(check(rally(Number.POSITIVE_INFINITY), { threads: 1 }), /"play" changes the state each time/)
})

test('the counter of a service may grow', async () => {
  const rounds = service({ round: 1 }, { raise: (state) => void state.round++ })
  const rotation = protocol({
    name: 'Rotation',
    nodes: { rounds: { machine: rounds } },
    inputs: { rounds: [{ event: { type: 'raise' }, max: 'unbounded' }] },
    growing: { keys: ['round'], period: 2 },
    properties: ({ alwaysPossible }) => ({ even: alwaysPossible(({ rounds }) => rounds[0].context.round % 2 === 0) }),
  })
  assert.equal((await check(rotation, { threads: 1 })).verdict, 'holds')
})

/** Four workers each put their id into a dictionary and a Set. */
function registry<Result>(read: (ids: Record<string, true>, seen: Set<string>) => Result) {
  const counted = { calls: 0 }
  const store = service(
    { ids: {} as Record<string, true>, seen: new Set<string>(), last: undefined as Result | undefined },
    {
      join(state) {
        counted.calls++
        state.ids[this.caller] = true
        state.seen.add(this.caller)
        state.last = read(state.ids, state.seen)
      },
    },
    { ignore: ['counted'] },
  )
  const worker = fromAsync({ store }, ({ store }) => store.join(), { atStart: true })
  const nodes = { store: { machine: store }, worker: { machine: worker, count: 4 } }
  return check(protocol({ name: 'Registry', nodes }), { threads: 1 }).then((report) => ({ report, ...counted }))
}

longTest('a method runs in other orders only if it reads one', async () => {
  const blind = await registry((_, seen) => seen.size)
  assert.equal(blind.report.statistics.distinct, 3 ** 4)
  // The store has 4 · 2³ steps. Each runs twice, and the first few again in each new search.
  assert.ok(blind.calls < 4 * 32, `${blind.calls} calls`)
  const byKeys = await registry((ids) => Object.keys(ids)[0])
  const byItems = await registry((_, [first]) => first)
  // Each order of each set of workers that have joined, of which each has its reply or waits for it.
  const ordered = 1 + 4 * 2 + 12 * 4 + 24 * 8 + 24 * 16
  assert.deepEqual([byKeys.report.statistics.distinct, byItems.report.statistics.distinct], [ordered, ordered])
})

longTest('the function of a handler runs about as often for three runs on one node as on three nodes', async () => {
  const counter = service(
    { count: 0 },
    { read: (state) => state.count, write: (state, n: number) => void (state.count = n) },
  )
  const measured = async (count: number, max: number) => {
    const counted = { replays: 0 }
    const increment = fromAsync(
      { counter },
      async ({ counter }) => {
        counted.replays++
        await counter.write((await counter.read()) + 1)
      },
      { ignore: ['counted'] },
    )
    const shared = protocol({
      name: 'Increments',
      nodes: { counter: { machine: counter }, api: { machine: increment, count } },
      inputs: { api: [{ event: { type: 'go' }, max }] },
    })
    await check(shared, { threads: 1 })
    return counted.replays
  }
  const [apart, together] = [await measured(3, 1), await measured(1, 3)]
  assert.ok(together < 2 * apart, `${together} against ${apart}`)
})
