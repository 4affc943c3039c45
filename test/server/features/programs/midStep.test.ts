/** Programs that crash between two messages of one step. */
import assert from 'node:assert/strict'
import { createMachine } from 'xstate'
import { protocol, reply, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { longTest, test } from '../../../effort.js'
import { timeless } from './programs.js'

const ask = send('server1', { type: 'ask' })
const client = createMachine({
  initial: 'asking',
  states: {
    asking: { entry: ask, on: { head: 'half' } },
    half: { entry: ask, on: { tail: 'whole', head: 'torn' } },
    whole: {},
    torn: {},
  },
})
const server = createMachine({ on: { ask: { actions: [reply({ type: 'head' }), reply({ type: 'tail' })] } } })
const halves = protocol({
  name: 'An answer in two parts',
  nodes: { client: { machine: client }, server: { machine: server } },
  network: { order: 'fifo' },
  faults: { crash: { max: 1, midStep: true, losesMessages: false } },
  properties: ({ always }) => ({ whole: always(({ client }) => !client[0].matches('torn')) }),
})
const program = { server: timeless("send(src, { type: 'head' }); send(src, { type: 'tail' })") }

test('a program is killed between two messages, and still follows its model', async () => {
  const timeline = [
    { at: 0, fault: 'crash', node: 'server1', afterSends: 1 },
    { at: 50, fault: 'restart', node: 'server1' },
  ] as const
  const { properties } = await drive(halves, { program, timeline, duration: 200, shrink: 0 })
  assert.equal(properties.whole.judgement, 'violated')
  assert.equal(properties['the program follows the model'].judgement, 'not violated')
})

longTest('a program follows a counterexample in which a message is never sent', async () => {
  const { trace } = (await check(halves.with({ faults: { crash: { nodes: ['server'] } } }))).properties.whole
  assert.equal((await drive(halves, { program, follow: trace })).properties.whole.judgement, 'violated')
})
