/** Actors in the engines beside the plain check. */
import assert from 'node:assert/strict'
import { synchronous, uniform } from '../../../../../protocols/model/index.js'
import { nodeChangesTexts } from '../../../../../server/common/wording/values.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { cover } from '../../../../../server/features/cover/coverToFiles.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
import { tlaOf } from '../../../../../server/features/tla/module.js'
import { explore } from '../../../../../server/tools/explorer/index.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../../effort.js'
import { bank, declared, machine, manager, noting, shop, verdicts, work } from './machines.js'

const managers = (count) =>
  declared({
    nodes: { p: { machine: manager, count } },
    inputs: { p: [{ event: { type: 'go' }, max: 'unbounded' }] },
    properties: ({ always }) => ({
      'one try': always(({ p }) => p.every(({ children }) => (children.job?.context.tries ?? 0) < 2)),
      'one result': always(({ p }) => p.every(({ context }) => context.results <= 1)),
    }),
  })
const expected = { 'one try': 'violated', 'one result': 'holds' }

test('a trace tells what the children do', async () => {
  const { trace } = (await check(managers(1))).properties['one try']
  assert.deepEqual(trace?.initial.nodes.p1.children, {
    job: { kind: 'machine', value: 'waiting', context: { owner: 'p1', tries: 0 } },
  })
  assert.deepEqual(
    trace?.steps.map(({ text, changes }) => [text, ...nodeChangesTexts(changes)]),
    [
      ['p1 is given go', 'p1: job: waiting → working, job: tries 0 → 1, job/step starts'],
      ["p1's job/step rejects", 'p1: timers none → job: 50, job: working → resting, job/step ends'],
      [
        "p1's timer job: 50 fires in managing",
        'p1: timers job: 50 → none, job: resting → working, job: tries 1 → 2, job/step starts',
      ],
    ],
  )
})

test('symmetry renames the ids that children hold', async () => {
  const only = ['one result']
  const [one, whole, reduced] = [
    await check(managers(1), { only }),
    await check(managers(3), { only, reductions: 'none' }),
    await check(managers(3), { only, reductions: { symmetry: ['p'] } }),
  ].map(({ statistics }) => statistics.distinct)
  assert.deepEqual([whole, reduced], [one ** 3, (one * (one + 1) * (one + 2)) / 6])
})

for (const options of [
  { reductions: { symmetry: ['p'] } },
  { reductions: { partialOrder: true } },
  { order: 'depth-first' },
]) {
  test(`the verdicts are the same with ${JSON.stringify(options)}`, async () => {
    assert.deepEqual(verdicts(await check(managers(2), options as never)), expected)
  })
}

test('a written run names outcomes as traces do, and a log need not show them', async () => {
  const go = { input: 'go', at: 'p1' }
  const run = [go, { timer: 'job/step resolves', at: 'p1', state: 'over' }]
  assert.equal((await replay(managers(1), run)).asExpected, true)
  const logged = (results) => conforms(managers(1), [go, { seen: 'p1', context: { results } }], { hidden: ['timer'] })
  assert.deepEqual([(await logged(1)).asExpected, (await logged(2)).asExpected], [true, false])
})

test('a walk offers each outcome', async () => {
  const { enabled } = await explore(managers(1), { from: [{ input: 'go', at: 'p1' }] })
  const texts = enabled.map(({ step }) => step.text)
  assert.deepEqual(
    texts.filter((text) => text.includes('job/step')),
    ["p1's job/step resolves", "p1's job/step rejects"],
  )
})

const checkout = declared({
  nodes: { shop: { machine: shop, actors: { charge: { calls: 'bank1' } } }, bank: { machine: bank } },
  properties: ({ always }) => ({ once: always(({ bank }) => bank[0].context.charges <= 1) }),
})

longTest('with clocks, a call that is answered in time is not made again', async () => {
  const timed = (delta) => checkout.with({ timing: synchronous({ delta, skew: 0 }) })
  assert.deepEqual(
    [verdicts(await check(timed(25))), verdicts(await check(timed(50)))],
    [{ once: 'holds' }, { once: 'violated' }],
  )
})

test('a TLA+ module has the states of the check', async () => {
  const holding = checkout.with({
    properties: ({ always }) => ({ twice: always(({ bank }) => bank[0].context.charges <= 2) }),
  } as never)
  assert.equal(tlaOf(holding).states, (await check(holding)).statistics.distinct)
})

test('traces cover the transitions on outcomes', async () => {
  const texts = Object.values((await cover(checkout, { roles: ['shop'] })).properties).flatMap(
    ({ trace }) => trace?.steps.flatMap(({ transitions }) => transitions) ?? [],
  )
  assert.ok(texts.some((text) => text.includes('→ paid')))
})

longTest('a simulation finds the second charge only if the bank can be slower than the timeout', async () => {
  const verdict = async (latency) =>
    (await simulate(checkout, { runs: 20, duration: 1000, network: { latency } } as never)).properties.once.judgement
  assert.notEqual(await verdict(uniform(1, 40)), 'violated')
  assert.equal(await verdict(uniform(1, 100)), 'violated')
})

test('a simulation draws one moment for a promise, and each outcome', async () => {
  const onDone = { actions: noting(({ output }) => output) }
  const p = machine(
    { context: { log: [] }, invoke: { src: 'load', onDone, onError: { actions: noting('error') } } },
    { load: work },
  )
  const ends = new Set()
  const model = declared({
    nodes: { p: { machine: p, actors: { load: { resolves: [1, 2], takes: 200 } } } },
    properties: ({ always }) => ({ noted: always(({ p }) => ends.add(p[0].context.log.join()).size > 0) }),
  })
  await simulate(model, { runs: 30, duration: 199 })
  assert.deepEqual([...ends], [''])
  await simulate(model, { runs: 30, duration: 201 })
  assert.deepEqual([...ends].sort(), ['', '1', '2', 'error'])
})
