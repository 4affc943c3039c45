import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { protocol, synchronous } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'

/** Only a press strictly between two whole ticks is early. */
const machine = createMachine({
  context: { since: 0 },
  entry: assign({ since: () => Date.now() }),
  initial: 'waiting',
  states: {
    waiting: {
      after: { 4: 'late' },
      on: {
        press: {
          guard: ({ context }) => Date.now() > context.since && Date.now() < context.since + 4,
          target: 'early',
        },
      },
    },
    early: {},
    late: {},
  },
})
const button = protocol({
  name: 'Button',
  nodes: { p: { machine } },
  inputs: { p: [{ event: { type: 'press' }, max: 1 }] },
  timing: synchronous({ delta: 4, skew: 0, horizon: 8 }),
})

test('a violation beyond the bound that only a finer tick finds counts', async () => {
  const model = button.with({
    within: ({ p }) => !p[0].matches('early'),
    properties: ({ always }) => ({ patient: always(({ p }) => !p[0].matches('early')) }),
  })
  const { verdict, trace, text } = (await check(model, { states: 2000 })).properties.patient
  assert.equal(verdict, 'violated')
  assert.ok(trace!.tick! < 4)
  assert.match(text, /first state beyond the bound/)
})

test('a node stays present when its times are shifted', async () => {
  const model = button.with({
    properties: ({ always }) => ({ present: always(({ p: [one] }) => one.context.since <= one.clock && one.present) }),
  })
  assert.equal((await check(model, { states: 2000 })).verdict, 'holds')
})
