/** Every order of search can show every kind of finding. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { replay } from '../../../../oracles/reference/replay.js'

const machine = createMachine({
  initial: 'idle',
  states: { idle: { after: { 10: 'busy' } }, busy: { after: { 10: 'stuck' } }, stuck: {} },
})
const workers = protocol({
  name: 'Workers that get stuck',
  nodes: { worker: { machine, count: 2 } },
  properties: ({ always, reachable, step, noDeadlock, quiescent }) => ({
    always: always(({ worker }) => !worker.every((node) => node.matches('stuck'))),
    reachable: reachable(({ worker }) => worker.every((node) => node.matches('stuck'))),
    step: step((_, { worker }) => !worker.every((node) => node.matches('stuck'))),
    noDeadlock: noDeadlock(),
    quiescent: quiescent(({ worker }) => worker.some((node) => node.matches('idle'))),
  }),
})

for (const order of ['breadth-first', 'depth-first', 'random', 'priority', 'hunt'] as const) {
  test(`order '${order}' shows a run for each kind of finding, with and without symmetry`, async () => {
    for (const name of ['always', 'reachable', 'step', 'noDeadlock', 'quiescent'] as const) {
      for (const symmetry of [false, true]) {
        const report = await check(workers, { order, only: [name], reductions: { symmetry }, states: 100, threads: 1 })
        const { verdict, trace } = report.properties[name]
        assert.deepEqual([verdict, trace?.steps.length], [name === 'reachable' ? 'holds' : 'violated', 4], name)
        replay(workers as never, trace!)
      }
    }
  })
}

test('a depth-first search that stops while it expands its only open state is not complete', async () => {
  const waiter = createMachine({
    initial: 'waiting',
    states: { waiting: { on: { stay: { target: 'waiting', reenter: true }, leave: 'gone' } }, gone: {} },
  })
  const waiting = protocol({
    name: 'Waiting',
    nodes: { waiter: { machine: waiter } },
    inputs: { waiter: ['stay', 'leave'].map((type) => ({ event: { type }, max: 'unbounded' as const })) },
    properties: ({ step }) => ({ leaves: step((_, after) => after.waiter[0].matches('gone')) }),
  })
  const { verdict, statistics } = await check(waiting, { order: 'depth-first' })
  assert.deepEqual([verdict, statistics.distinct, statistics.complete], ['violated', 1, false])
})
