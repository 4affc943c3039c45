/** The editor finds the code at fault by these facts, whatever the messages say. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type ErrorSubject, subjectOf } from '../../protocols/model/errorSubject.js'
import { protocol, send } from '../../protocols/model/index.js'
import { check, replay } from '../../server/api.js'

const model = (actions: unknown, more = {}) =>
  protocol({
    name: 'Slips',
    nodes: {
      p: { machine: createMachine({ initial: 'idle', states: { idle: { on: { go: { actions } as never } } } }) },
    },
    inputs: { p: [{ event: { type: 'go' }, max: 1 }] },
    ...more,
  })

const failing = () => assert.fail('no value')
const step = { role: 'p', state: 'idle', trigger: 'go' }

test('an error says as data what it is about', async () => {
  const cases: [() => Promise<unknown>, ErrorSubject][] = [
    [async () => model([], { faults: { crash: { max: -1 } } }), { option: 'faults.crash.max' }],
    [async () => model([], { faults: { crush: 1 } }), { option: 'faults.crush', name: 'crush', meant: 'crash' }],
    [() => check(model(send('q1', { type: 'hello' }))), { ...step, call: 'send', name: 'q1' }],
    [() => check(model(assign({ id: () => Symbol() }))), { ...step, value: 'context.id' }],
    [
      () => check(model([], { properties: ({ always }: never) => ({ a: Object(always)(failing) }) })),
      { property: 'a' },
    ],
    [
      () =>
        replay(
          model([]),
          ['p1', 'q1'].map((at) => ({ input: 'go', at })),
        ),
      { runStep: 1 },
    ],
  ]
  for (const [work, subject] of cases) assert.deepEqual(await work().then(failing, subjectOf), subject)
})
