import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol, type RunStep } from '../../../../protocols/model/index.js'
import { recordedSteps } from '../../../../server/common/exchange/recorded.js'
import { check } from '../../../../server/engine/checker/index.js'
import { replay } from '../../../../server/tools/replay/index.js'

test('a trace replays if its contexts hold numbers that JSON lacks', async () => {
  const machine = createMachine({
    context: { distances: [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY], mean: Number.NaN },
    initial: 'early',
    states: { early: { after: { 1: 'late' } }, late: {} },
  })
  const model = protocol({
    name: 'Distances',
    nodes: { p: { machine } },
    properties: ({ always }) => ({ early: always(({ p }) => p[0].matches('early')) }),
  })
  const [step] = recordedSteps((await check(model)).properties.early.trace!) as unknown as RunStep[]
  const verdictOf = async (step: RunStep) => (await replay(model, [step])).properties['the run can be taken'].verdict
  assert.equal(await verdictOf(step), 'holds')
  assert.equal(await verdictOf({ ...step, context: { mean: 'Infinity' } }), 'violated')
})
