/** Programs that leave the time to the driver: a seed repeats a run, and a long run to a violation becomes small. */
import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import { exponential, type Message, protocol, reply, scenario, send } from '../../../../protocols/model/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { longTest, test } from '../../../effort.js'
import { timeless } from './programs.js'

const client = setup({ types: { events: {} as Message<{ type: 'sum'; value: number }> } }).createMachine({
  initial: 'adding',
  states: {
    adding: { entry: send('adder1', { type: 'add' }), after: { 100: { target: 'adding', reenter: true } } },
  },
})
const adder = setup({
  types: { context: {} as { sum: number }, events: {} as Message<{ type: 'add' }> },
}).createMachine({
  context: { sum: 0 },
  on: {
    add: {
      actions: [
        assign({ sum: ({ context }) => context.sum + 1 }),
        reply(({ context }) => ({ type: 'sum', value: context.sum })),
      ],
    },
  },
})
/** The client adds 1 every 100 ms. */
const adding = protocol({
  name: 'Adding',
  nodes: { client: { machine: client }, adder: { machine: adder, durable: ['sum'] } },
})
/** A program that forgets the sum in a crash. */
const program = { adder: timeless('if (body.type === "add") answer({ type: "sum", value: ++sum })', 'let sum = 0') }
const chaos = { crash: { every: exponential(5000), down: 10, nodes: ['adder'] } } as const
const follows = 'the program follows the model'

longTest('a seed repeats a whole run', async () => {
  const options = { program, chaos, duration: 10_000, seed: 3, shrink: 0 }
  const [one, other] = [await drive(adding, options), await drive(adding, options)]
  assert.equal(one.driven?.isRepeatable, true)
  assert.equal(one.run.time, 10_000)
  assert.equal(one.run.hash, other.run.hash)
  assert.deepEqual(one.properties[follows], other.properties[follows])
})

test('a long run to a violation becomes one in which every step is needed', async () => {
  const { properties } = await drive(adding, { program, chaos, duration: 10_000, seed: 3 })
  const [cause] = properties[follows].causes
  assert.ok(cause.steps > 50, `${cause.steps}`)
  const steps = cause.trace?.steps.map(({ action }) => action.type)
  assert.deepEqual(steps?.sort(), ['crash', 'deliver', 'deliver', 'restart', 'timer'])
  assert.match(cause.trace?.text ?? '', /^adder1 sends sum\(value 1\) to client1. Its machine would not./)
})

test('a program for which time waits cannot be slow', async () => {
  const slow = scenario(adding, { name: 'slow', timeline: ({ at }) => [at(0).slow('adder1', 5)] })
  await assert.rejects(drive(adding, { program, scenario: slow }), /adder1 cannot be slow, because time waits/)
})
