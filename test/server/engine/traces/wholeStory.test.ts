/** A trace has what its reader needs: the run to an error, the payload that arrives, and what a monitor waits for. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, emit } from 'xstate'
import { journeysOf, missedOf } from '../../../../notebooks/renderer/trace/reading/journeys.js'
import { broadcast, protocol, reply, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { outputsOfError } from '../../../../server/runtime/execution/kernel/display.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

const mistakes = {
  'a message to nobody': send(() => 'nobody1', { type: 'ask' }),
  'a broadcast without receivers': [assign({ peers: 2 }), broadcast({ type: 'ask' })],
  'a reply to a timer': reply({ type: 'answer' }),
  'a value that is no data': assign({ key: () => Symbol() }),
}

for (const [name, entry] of Object.entries(mistakes)) {
  test(`${name} comes with the run that leads to it`, async () => {
    const machine = createMachine({
      initial: 'a',
      states: {
        a: { after: { 1: 'b' } },
        b: { after: { 2: 'c' } },
        c: { after: { 3: 'd' } },
        d: { entry: entry as never },
      },
    })
    const subject = protocol({ name, nodes: { p: { machine } } })
    for (const run of [() => check(subject), () => simulate(subject, { threads: 1 })]) {
      const [shown, error] = outputsOfError(await run().catch((thrown) => thrown))
      assert.ok(shown?.type === 'logReport' && error?.type === 'error')
      assert.deepEqual(
        shown.report.trace.steps.map(({ nodes }) => nodes.p1!.value),
        ['b', 'c'],
      )
    }
  })
}

test('a forwarded message does not show its former sender', async () => {
  const subject = protocol({
    name: 'proxy',
    nodes: {
      client: { machine: createMachine({ entry: send('proxy1', { type: 'put', value: 1 }) }) },
      proxy: { machine: createMachine({ on: { put: { actions: send('store1', ({ event }) => event) } } }) },
      store: { machine: createMachine({ initial: 'empty', states: { empty: { on: { put: 'full' } }, full: {} } }) },
    },
    properties: ({ always }) => ({ empty: always(({ store }) => store[0]!.matches('empty')) }),
  })
  const [forwarded, received] = (await check(subject)).properties.empty.trace!.steps
  assert.deepEqual(forwarded!.sent[0]!.event, { type: 'put', value: 1 })
  assert.equal(received!.text, 'store1 receives put(value 1) from proxy1')
})

test('a waiting monitor shows its context', async () => {
  const ledger = createMachine({
    context: { open: [] as number[] },
    initial: 'even',
    states: {
      even: { on: { asked: { target: 'owing', actions: assign({ open: ({ event }) => [event.job] }) } } },
      owing: { tags: 'pending' },
    },
  })
  const subject = protocol({
    name: 'jobs',
    nodes: { client: { machine: createMachine({ after: { 1: { actions: emit({ type: 'asked', job: 22 }) } } }) } },
    properties: ({ monitor }) => ({ answered: monitor(ledger) }),
  })
  const simulated = await simulate(subject, { threads: 1, liveness: 100 })
  for (const { trace } of [(await check(subject)).properties.answered, simulated.properties.answered.causes[0]!])
    assert.match(trace!.reason!, /`owing`.*`open`.*\[22\]/)
})

test('a message in flight that the reason names is drawn, and no other of its step', async () => {
  const actions = [reply({ type: 'row', key: 1 }), reply({ type: 'done' })]
  const subject = protocol({
    name: 'rows',
    nodes: {
      client: { machine: createMachine({ entry: send('store1', { type: 'get' }) }) },
      store: { machine: createMachine({ on: { get: { actions: actions as never } } }) },
    },
    properties: ({ always }) => ({
      silent: always(({ messages }) => messages.every(({ message }) => message.type !== 'row')),
    }),
  })
  const trace = (await check(subject)).properties.silent.trace!
  assert.match(trace.reason!, /`row.* is in flight/)
  assert.deepEqual(
    [...missedOf(trace, journeysOf(trace))].map(({ message }) => message.type),
    ['row'],
  )
})
