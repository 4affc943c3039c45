/** Steps and starts with many choices. */
import assert from 'node:assert/strict'
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import { choose, type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { test } from '../../../../effort.js'
import { dials } from '../../../../models/dials.js'

const alone = (machine: AnyStateMachine) =>
  protocol({
    name: 'alone',
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties: ({ always }: { always(holds: () => boolean): unknown }) => ({ runs: always(() => true) }),
  } as never) as Protocol

async function sizeOf(checked: Protocol): Promise<number[]> {
  // On a busy machine, the default time limit would end the largest of these checks.
  const { verdict, statistics } = await check(checked, { threads: 1, seconds: 3600 })
  assert.equal(verdict, 'holds')
  return [statistics.distinct, statistics.generated, statistics.depth]
}

test('each choice of a machine is a successor', async () => {
  assert.deepEqual(await sizeOf(dials(4)), [6 ** 4, 1 + 4 * 6 ** 4, 21])
})

test('hidden state is found in a late step with choices', async () => {
  const slips = [
    (calls: number) => choose(1, 2) + (calls % 2),
    (calls: number) => (calls % 2 === 0 ? choose(1, 2) : choose(1, 2) + choose([0])),
  ]
  for (const slip of slips) {
    let calls = 0
    const next = (sum: number) => Math.min(40, sum + (sum < 20 ? choose(1, 2) : slip(calls++)))
    const machine = createMachine({
      context: { sum: 0 },
      on: { go: { actions: assign({ sum: ({ context }) => next(context.sum) }) } },
    })
    await assert.rejects(sizeOf(alone(machine)), /variable outside|`calls`|"calls"/)
  }
})

test('a start may have more outcomes than a step, up to the limit on initial states', async () => {
  const starting = (first: () => number) => alone(createMachine({ context: () => ({ first: first() }) }))
  const among = (count: number) => starting(() => choose(Array(count).keys()))
  assert.equal((await sizeOf(among(10_001)))[0], 10_001)
  await assert.rejects(check(among(2 ** 20 + 1)), /at its start.*more than 1,048,576 outcomes/)
})
