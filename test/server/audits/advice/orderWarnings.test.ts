import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'

const ids = [1, 2, 3, 4, 5, 6]
const isBelow = (id: number, index: number): boolean => id < index

async function warningsOf(testAt: (index: number) => (id: number) => boolean) {
  const machine = createMachine({
    context: { members: new Set(ids), index: 0, count: 0 },
    on: {
      append: {
        actions: assign(({ context: { members, index } }) => ({
          index: (index + 1) % 30,
          count: [...members].filter(testAt(index)).length,
        })),
      },
      reorder: { actions: assign({ members: () => new Set(ids.toReversed()) }) },
    },
  })
  const counting = protocol({
    name: 'Counting',
    nodes: { leader: { machine } },
    inputs: { leader: ['append', 'reorder'].map((type) => ({ event: { type }, max: 'unbounded' as const })) },
  })
  return (await check(counting, { threads: 1 })).warnings ?? []
}

test('a report names the line that runs in every order, and none with a pure callback', async () => {
  assert.deepEqual(await warningsOf((index) => (id) => id < index), [])
  const warnings = await warningsOf((index) => (id) => isBelow(id, index))
  assert.equal(warnings.length, 1)
  assert.match(warnings[0], /orderWarnings\.test\.\w+:\d+.* runs 720 times/)
})
