/** The advice after `unknown` can be pasted, and keeps the question. */
import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import { broadcast, protocol, synchronous } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { check } from '../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../effort.js'

const server = setup({
  types: { context: {} as { term: number }, events: {} as { type: 'write' } },
  delays: { boot: 10, 'no leader': 20 },
}).createMachine({
  context: { term: 0 },
  on: { write: { actions: assign({}) } },
  initial: 'booting',
  states: {
    booting: { after: { boot: 'waiting' } },
    waiting: {
      after: {
        'no leader': {
          target: 'waiting',
          reenter: true,
          actions: assign({ term: ({ context }) => (context.term + 1) % 50 }),
        },
      },
    },
  },
})

const elections = protocol({
  name: 'Elections',
  nodes: { server: { machine: server, count: 3 } },
  properties: ({ always }) => ({ fine: always(({ server }) => server.every(({ context }) => context.term >= 0)) }),
})

const states = 100
/** The code in a report's advice that sets an option. */
const suggested = ({ limits }: CheckReport) =>
  limits[0].advice.split('`').filter((text, at) => at % 2 === 1 && text.includes(':'))

test('the suggestions can be pasted', async () => {
  const options = suggested(await check(elections, { states }))
  assert.deepEqual(options, ['reductions: { symmetry: true }', "order: 'hunt'"])
  const bounded = elections.with({ timers: { 'no leader': { max: 2 } } })
  assert.equal((await check(bounded, { states, reductions: { symmetry: true } })).verdict, 'holds')
  assert.deepEqual(suggested(await check(bounded, { states: 8, reductions: { symmetry: true } })), ["order: 'hunt'"])
})

test('nothing is suggested that would be refused, or could not decide the property', async () => {
  const live = elections.with({ properties: ({ eventually }) => ({ ends: eventually(() => false) }) })
  assert.deepEqual(suggested(await check(live, { states })), ["order: 'hunt'"])
  assert.doesNotMatch(suggested(await check(elections, { states, storage: 'fingerprints' })).join(), /hunt/)
})

longTest('the advice fits the reductions that were asked for, and crashes in the middle of a broadcast', async () => {
  const machine = setup({}).createMachine({
    initial: 'beating',
    states: {
      beating: {
        after: { 10: { target: 'beating', reenter: true, actions: broadcast({ type: 'write' }, { to: 'server' }) } },
      },
    },
  })
  const beats = protocol({
    name: 'Beats',
    nodes: { heart: { machine }, server: { machine: server, count: 3 } },
    faults: { crash: { max: 1, midStep: true } },
    properties: ({ always }) => ({ fine: always(() => true) }),
  })
  const advice = async (report: Promise<CheckReport>) => (await report).limits[0].advice
  assert.match(await advice(check(beats, { states })), /add `reductions: { symmetry: true }`.* add `order: 'hunt'`/)
  assert.doesNotMatch(await advice(check(beats.with({ timing: synchronous({ delta: 10 }) }), { states })), /symmetry/)
  for (const reductions of [{ symmetry: true }, { partialOrder: true }])
    assert.match(await advice(check(beats, { states, reductions })), /replace `reductions` with `order: 'hunt'`/)
})

test('a budget is blamed for the states, but the only write is not', async () => {
  const { large } = await check(
    elections.with({
      nodes: { server: { count: 8 } },
      inputs: { server: [{ event: { type: 'write' }, max: 1 }] },
      timers: { 'no leader': { max: 3 } },
    }),
    { states: 20_000, threads: 1 },
  )
  const budgets = large!.parts.filter(({ kind, values }) => kind === 'input' || (kind === 'timer' && values > 1))
  assert.deepEqual(
    budgets.map(({ name }) => name),
    ['no leader'],
  )
})
