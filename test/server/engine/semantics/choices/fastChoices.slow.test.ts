/** Steps that make choices follow code paths, and a node may start in many ways. */
import assert from 'node:assert/strict'
import { type AnyStateMachine, assign, createMachine, enqueueActions } from 'xstate'
import { choose, type Protocol, protocol, toss } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { FastPath } from '../../../../../server/engine/semantics/locals/fastPath.js'
import { LocalStepper } from '../../../../../server/engine/semantics/machine/localStep.js'
import { test } from '../../../../effort.js'
import { dials } from '../../../../models/dials.js'

const always = { steps: 0, credit: Number.POSITIVE_INFINITY }
const never = { steps: Number.POSITIVE_INFINITY, credit: 0 }

const alone = (machine: AnyStateMachine) =>
  protocol({
    name: 'alone',
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties: ({ always }: { always(holds: () => boolean): unknown }) => ({ runs: always(() => true) }),
  } as never) as Protocol

async function sizeOf(checked: Protocol, start: typeof FastPath.start): Promise<number[]> {
  FastPath.start = start
  // On a busy machine, the default time limit would end the largest of these checks.
  const { verdict, statistics } = await check(checked, { threads: 1, seconds: 3600 })
  assert.equal(verdict, 'holds')
  return [statistics.distinct, statistics.generated, statistics.depth]
}

test('XState takes few steps of a machine that chooses', async (context) => {
  const step = context.mock.method(LocalStepper.prototype, 'step')
  assert.deepEqual(await sizeOf(dials(4), always), [6 ** 4, 1 + 4 * 6 ** 4, 21])
  assert.ok(step.mock.callCount() < 20, `${step.mock.callCount()} steps`)
})

test('the choices of a code path that is given up are the first ones of the step', async () => {
  const adding = (amount: () => number) => assign(({ context }) => ({ sum: (context.sum + amount()) % 40 }))
  const machine = createMachine({
    context: { sum: 0 },
    on: {
      go: [
        { guard: ({ context }) => choose(2, 3, 5) === context.sum % 6, actions: adding(() => choose(7, 11)) },
        { guard: ({ context }) => context.sum % 4 === 1 && toss(), actions: adding(() => 13) },
        {
          actions: enqueueActions(({ enqueue }) => {
            enqueue(adding(() => 1) as never)
            // No code path covers an event of the machine's own making.
            if (toss()) enqueue.raise({ type: 'more' })
          }),
        },
      ],
      more: { actions: adding(() => choose(0, 2, 4)) },
    },
  })
  assert.deepEqual(await sizeOf(alone(machine), always), await sizeOf(alone(machine), never))
})

test('hidden state is found on a code path with choices', async () => {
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
    await assert.rejects(sizeOf(alone(machine), always), /variable outside|`calls`|"calls"/)
  }
})

test('a start may have more outcomes than a step, up to the limit on initial states', async () => {
  const starting = (first: () => number) => alone(createMachine({ context: () => ({ first: first() }) }))
  const among = (count: number) => starting(() => choose(Array(count).keys()))
  assert.equal((await sizeOf(among(10_001), always))[0], 10_001)
  await assert.rejects(check(among(2 ** 20 + 1)), /at its start.*more than 1,048,576 outcomes/)
})
