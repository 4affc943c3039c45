/** What a check says beside its verdicts, and while it runs. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { check, protocol, send } from '../../../../server/api.js'
import { checkTableOf } from '../../../../server/common/report/checkTable.js'
import type { CheckProgress } from '../../../../server/common/report/report.js'
import { briefReportText } from '../../../../server/common/text/briefReport.js'
import { checkTableText } from '../../../../server/common/text/checkTable.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { warningsOf } from '../../../../server/common/wording/smallPrint.js'
import type { Attempt } from '../../../../server/engine/checker/attempts/attempt.js'
import { CombinedProgress } from '../../../../server/engine/checker/attempts/progress.js'
import { test } from '../../../effort.js'

test('of all that was never exercised, only an event that nothing could send is a warning', async () => {
  const refusals = [send('buyer1', () => ({ type: 'refused' })), send('buyer1', { type: 'sorry' })]
  const shop = createMachine({
    context: { stock: 1 },
    on: { buy: [{ guard: ({ context }) => context.stock === 0, actions: refusals }, {}] },
  })
  const buyer = createMachine({ entry: send('shop1', { type: 'buy' }), on: { refused: {}, sorry: {}, cancel: {} } })
  const model = protocol({
    name: 'Shop',
    nodes: { shop: { machine: shop }, buyer: { machine: buyer } },
    properties: ({ always }) => ({ up: always(({ shop: [one] }) => one.status === 'active') }),
  })
  assert.deepEqual(warningsOf(await check(model)), [
    'Never exercised: `cancel`, which nothing sends. Is an entry of `inputs` missing?',
  ])
  const chosen = await check(model.with({ inputs: { buyer: [] } }))
  assert.deepEqual([warningsOf(chosen), chosen.missingInputs], [[], ['cancel']])
  assert.ok(chosen.briefAssumptions!.includes('no “cancel”'))
  const fed = await check(model.with({ inputs: { buyer: [{ event: { type: 'cancel' }, max: 1 }] } }))
  assert.deepEqual([warningsOf(fed), fed.vacuity.unsentMessages], [[], ['refused', 'sorry']])
})

const counter = protocol({
  name: 'Counter',
  nodes: {
    counter: {
      machine: createMachine({
        context: { count: 0 },
        on: { add: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
      }),
    },
  },
  inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
  properties: ({ always }) => ({
    small: always(({ counter: [one] }) => one.context.count < 2),
    natural: always(({ counter: [one] }) => one.context.count >= 0),
  }),
})

test('a limit gets advice only beside a property that it has left open', async () => {
  const textOf = async (...only: ('small' | 'natural')[]) =>
    briefReportText(await check(counter, { only, complete: true, depth: 5 }), plainLayout)
  assert.doesNotMatch(await textOf('small'), /depth/)
  assert.match(await textOf('small', 'natural'), /The depth limit was reached/)
})

test('a report leaves it to the caller to say that it has interrupted the check', async () => {
  const report = await check(counter, { only: ['natural'], signal: AbortSignal.abort() })
  assert.equal(report.limits[0]!.limit, 'cancelled')
  assert.match(report.properties.natural.text, /^No violation was found in .* so far\.$/)
  assert.doesNotMatch(briefReportText(report, plainLayout), /stopped|cancelled|interrupted/)
  const { growing } = await check(counter, { only: ['natural'], depth: 5 })
  const text = briefReportText({ ...report, growing }, plainLayout)
  assert.deepEqual([text.includes('To accept this in CI'), text.includes(report.limits[0]!.advice)], [true, false])
  const table = checkTableOf([{ protocol: 'Counter', properties: ['natural'], report: { ...report, growing } }])
  assert.match(checkTableText(table).replace(/\s+/g, ' '), /expect: \{ Counter: \{ natural: 'unknown' \} \}/)
})

test('progress names all searches that take turns, with the numbers of the largest', () => {
  const said: CheckProgress[] = []
  const joint = new CombinedProgress()
  const attemptFor = (shownAs?: string) =>
    ({
      shownAs,
      protocol: counter,
      declared: counter,
      options: { progress: (now: CheckProgress) => said.push(now) },
    }) as unknown as Attempt
  const at = (distinct: number) => ({ distinct }) as CheckProgress
  const [asked, sets, proofs] = [undefined, 'messageSets', 'proofs'].map(attemptFor) as [Attempt, Attempt, Attempt]
  const ofAsked = joint.begin(asked)!
  ofAsked(at(900))
  const ofSets = joint.begin(sets)!
  joint.begin(proofs)
  ofSets(at(30))
  joint.end(proofs)
  joint.end(sets)
  ofAsked(at(950))
  assert.deepEqual(said, [at(900), { ...at(900), searches: ['proofs', 'messageSets', 'allStates'] }, at(950)])
})
