/** An unexpected violation ends a check whose states are endless, and no check that could still decide more. */
import assert from 'node:assert/strict'
import { setup } from 'xstate'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { linesOf, unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { type CheckOptions, checkWith } from '../../../../server/engine/checker/check.js'
import { test } from '../../../effort.js'
import { duellingProposers } from '../../../models/duellingProposers.js'
import { risingEpochs } from '../../../models/risingEpochs.js'

const soon = { thresholds: { ...thresholds, afterViolation: 5000 } }
const run = (model: Protocol, options: CheckOptions) => checkWith(soon, model, { threads: 1, ...options })
const verdictsOf = ({ properties }: CheckReport) => Object.values(properties).map(({ verdict }) => verdict)
const hasGivenUp = ({ properties }: CheckReport) =>
  Object.values(properties).some(({ hints }) => hints?.some(({ kind }) => kind === 'afterViolation'))

const only = ['natural', 'low']

test('rising values end the check, at the same state with any threads and any `seconds`', async () => {
  const report = await run(risingEpochs(4), { only })
  assert.deepEqual([verdictsOf(report), report.limits], [['unknown', 'violated'], []])
  assert.match(report.properties.natural.text, /ended after the violation of another property.*only: \['natural'\]/)
  assert.match(linesOf(unknownSummaries(report)[0]).join(' '), /seem endless.*Fix that violation/)
  const again = await run(risingEpochs(4), { only, threads: 2, seconds: 3600 })
  assert.equal(again.statistics.distinct, report.statistics.distinct)
})

test('a second violation that only a long run shows is still found', async () => {
  const report = await run(risingEpochs(6, Number.POSITIVE_INFINITY, 40), { only: [...only, 'near'] })
  assert.deepEqual(verdictsOf(report), ['unknown', 'violated', 'violated'])
})

test('the check waits for a witness', async () => {
  const report = await run(risingEpochs(3, Number.POSITIVE_INFINITY, 70), { only: [...only, 'far'] })
  assert.deepEqual(verdictsOf(report), ['unknown', 'violated', 'holds'])
})

test('a value with a ceiling is searched to its end, in a wide search and in a narrow one', async () => {
  for (const model of [risingEpochs(2, 400), risingEpochs(1, 20_000)])
    assert.deepEqual(verdictsOf(await run(model, { only })), ['holds', 'violated'])
})

test('a search of rising counters that explodes does not keep the check going', async () => {
  const report = await run(duellingProposers(false) as unknown as Protocol, {})
  assert.deepEqual([verdictsOf(report), hasGivenUp(report)], [['violated', 'unknown'], true])
})

test('an expected violation ends nothing, and a limit on states is used up', async () => {
  const states = 3 * (await run(risingEpochs(4), { only })).statistics.distinct
  assert.equal((await run(risingEpochs(4), { only, states })).limits[0].limit, 'states')
  const stop = new AbortController()
  const report = await run(risingEpochs(4), {
    only,
    expect: { low: 'violated' },
    signal: stop.signal,
    progress: ({ distinct }) => void (distinct > states && stop.abort()),
  })
  assert.deepEqual([report.limits[0].limit, hasGivenUp(report)], ['cancelled', false])
})

const pings = protocol({
  name: 'Pings',
  nodes: {
    sender: {
      count: 2,
      machine: setup({}).createMachine({
        initial: 'on',
        states: {
          on: { after: { 10: { target: 'on', reenter: true, actions: send('receiver1', { type: 'ping' }) } } },
        },
      }),
    },
    receiver: {
      machine: setup({}).createMachine({
        initial: 'new',
        states: { new: { on: { ping: 'even' } }, even: { on: { ping: 'odd' } }, odd: { on: { ping: 'even' } } },
      }),
    },
  },
  properties: ({ always }) => ({
    silent: always(({ receiver }) => receiver[0].matches('new')),
    up: always(({ receiver }) => receiver[0].up),
    counted: always(({ messages }) => messages.length >= 0),
  }),
}) as unknown as Protocol

test('messages that pile up end the check, but only after the searches that can finish', async () => {
  const report = await run(pings, {})
  assert.deepEqual([verdictsOf(report), hasGivenUp(report)], [['violated', 'holds', 'unknown'], true])
})
