/** While anything grows, a report neither counts the remaining states nor advises a higher limit on them. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { type Protocol, protocol, reply, send, synchronous } from '../../../../protocols/model/index.js'
import { reportText } from '../../../../server/common/text/report.js'
import { check } from '../../../../server/engine/checker/index.js'
import { estimateOf } from '../../../../server/engine/search/progress.js'

const retry = protocol({
  name: 'Retry',
  nodes: {
    client: {
      machine: createMachine({
        initial: 'asking',
        states: {
          asking: {
            entry: send('server1', { type: 'ask' }),
            after: { 100: { target: 'asking', reenter: true } },
            on: { ok: 'done' },
          },
          done: {},
        },
      }),
    },
    server: { machine: createMachine({ on: { ask: { actions: reply({ type: 'ok' }) } } }) },
  },
  timing: synchronous({ delta: 10 }),
  fairness: { restarts: 'weak', heals: 'weak' },
  properties: ({ eventually }) => ({ finishes: eventually(({ client }) => client[0].matches('done')) }),
})

const textOf = async (changes: object, states: number) =>
  reportText(await check(retry.with(changes) as Protocol, { threads: 1, states })).replace(/\s+/g, ' ')

const outages = { crash: { max: 1, nodes: ['server'] }, partition: { max: 1 } }

for (const [name, fault] of Object.entries(outages)) {
  test(`timed retries pile up during a ${name}`, async () => {
    const text = await textOf({ faults: { [name]: fault } }, 1500)
    assert.match(text, /seem infinite: timer `100` piles up messages/)
    assert.doesNotMatch(text, /more states|not explored|left to explore|(Raise|Set) `states/)
  })
}

test('retries with a budget need only a higher limit', async () => {
  const text = await textOf({ faults: { crash: outages.crash }, timers: { 100: { max: 12 } } }, 1500)
  assert.match(text, /Raise `states` above 1500/)
  assert.doesNotMatch(text, /infinite/)
})

test('the end of a wave of levels is not the end of the search', () => {
  const wave = [30, 60, 100, 140, 170, 180, 170, 140, 100, 60]
  const estimateAfter = (sizes: number[]) => {
    let sum = 0
    return estimateOf([0, ...sizes.map((size) => (sum += size))], sum, 0)?.states
  }
  assert.ok(estimateAfter(wave))
  assert.equal(estimateAfter([...wave, ...wave]), undefined)
})
