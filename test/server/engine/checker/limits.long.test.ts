/** What a check does with its limits. Here time passes only in predicates, so the machine's speed decides nothing. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'

const clock = { ms: 0 }
// The engine keeps the clock that it finds when it loads.
performance.now = () => clock.ms
const { protocol } = await import('../../../../protocols/model/index.js')
const { check } = await import('../../../../server/engine/checker/index.js')

const seconds = 6

function slowly(result: boolean, ms = 2): boolean {
  clock.ms += ms
  return result
}

/** Counts forever, unless it fails at `most`. */
const counter = (most: number) =>
  createMachine({
    context: { count: 0 },
    on: {
      add: { actions: assign({ count: ({ context }) => (context.count < most ? context.count + 1 : assert.fail()) }) },
    },
  })

const counters = (most = Number.POSITIVE_INFINITY) =>
  protocol({
    name: 'Counters',
    nodes: { node: { machine: counter(most), count: 2 } },
    inputs: { node: [{ event: { type: 'add' }, max: 'unbounded' }] },
    properties: ({ always }) => ({ counts: always(({ node }) => slowly(node.length === 2)) }),
  })

async function timed<T>(checking: () => Promise<T>): Promise<T> {
  const start = clock.ms
  const report = await checking()
  const taken = (clock.ms - start) / 1000
  assert.ok(taken > seconds / 2 && taken <= 1.1 * seconds, `the check took ${taken} s`)
  return report
}

test('a check that begins again gets the time that is left, and names the limit as it was given', async () => {
  const { limits } = await timed(() => check(counters(60), { seconds, threads: 1 }))
  assert.deepEqual([limits[0].limit, limits[0].value], ['seconds', seconds])
})

test('a search without an end leaves time to judge liveness', async () => {
  const model = counters().with({
    nodes: {
      idler: {
        machine: createMachine({ initial: 'a', states: { a: { after: { 1: 'b' } }, b: { after: { 1: 'a' } } } }),
      },
    },
    properties: ({ always, eventually }) => ({
      counts: always((state) => slowly(Object.values(state).length > 0)),
      ends: eventually(({ node }) => slowly(node[0].context.count < 0, 1)),
    }),
  } as never)
  const { verdict } = await timed(() => check(model, { seconds, threads: 1 }))
  assert.equal(verdict, 'violated')
})

/** 161,051 states in 3,003 orbits. Only a search of all states can judge `quiescent`. */
const workers = protocol({
  name: 'Workers',
  nodes: {
    worker: {
      count: 5,
      machine: createMachine({
        context: { count: 0 },
        on: {
          add: {
            guard: ({ context }) => context.count < 10,
            actions: assign({ count: ({ context }) => context.count + 1 }),
          },
        },
      }),
    },
  },
  inputs: { worker: [{ event: { type: 'add' }, max: 'unbounded' }] },
  properties: ({ quiescent }) => ({
    done: quiescent(({ worker }) => worker.every(({ context }) => context.count === 10)),
  }),
})

test('a large check turns to symmetry when it runs out of states, or when half of its time is over', async () => {
  const cut = await check(workers, { states: 100_000, threads: 1 })
  const checking = check(workers, { seconds, threads: 1 })
  clock.ms += 600 * seconds
  for (const { verdict, statistics, limits } of [cut, await checking]) {
    assert.deepEqual([verdict, statistics.distinct, statistics.reductions?.symmetry?.renamings], ['holds', 3003, 120])
    assert.deepEqual(limits, [])
    assert.ok(statistics.reductions!.fullAbove! < 11 ** 5)
  }
})
