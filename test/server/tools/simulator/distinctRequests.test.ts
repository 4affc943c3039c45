import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { protocol, steady, workload } from '../../../../protocols/model/index.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

const writes = 300

const server = createMachine({
  types: {} as { context: { count: number; last: number }; events: { type: 'write'; value: number } },
  context: { count: 0, last: 0 },
  on: { write: { actions: assign(({ context, event }) => ({ count: context.count + 1, last: event.value })) } },
})

const log = protocol({
  name: 'A log that is never compacted',
  nodes: { server: { machine: server } },
  properties: ({ always }) => ({ short: always(({ server }) => server[0].context.count < writes) }),
})

async function stepsToReport(payloadOf: (number: number) => number): Promise<number> {
  const before = workDone.localSteps
  const { properties } = await simulate(log, {
    shrink: 0,
    shortest: 0,
    workload: workload.open({
      to: 'server',
      arrivals: steady(100),
      event: ({ number }) => ({ type: 'write', value: payloadOf(number) }),
    }),
  })
  assert.equal(properties.short.causes?.[0].trace?.steps.length, writes)
  return workDone.localSteps - before
}

test('a violation after many distinct requests costs about as much as with equal ones', async () => {
  const equal = await stepsToReport(() => 1)
  const distinct = await stepsToReport((number) => number)
  assert.ok(distinct < 1.5 * equal, `${distinct} steps, against ${equal}`)
})
