/** Initial states that are too many to list. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { choose, oneOf, type Protocol, protocol, synchronous } from '../../../../../protocols/model/index.js'
import { conforms, explore, replay, simulate } from '../../../../../server/api.js'
import { jsonlOf } from '../../../../../server/common/exchange/recorded.js'
import type { CheckProgress } from '../../../../../server/common/report/report.js'
import { unknownSummaries } from '../../../../../server/common/wording/unknown/summary.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'
import { walkOf } from '../../../../../server/tools/explorer/explore.js'
import { assertReplays, stepsOf } from '../../../../oracles/laws/counterexamples.js'

const member = createMachine({
  context: () => ({ value: choose(1, 2, 3, 4, 5, 6, 7, 8, 9) }),
  initial: 'waiting',
  states: { waiting: { after: { 10: { guard: ({ context }) => context.value < 9, target: 'done' } } }, done: {} },
})
const valuesOf = (all: readonly { context: { value: number } }[]) => all.map(({ context }) => context.value)

/** It has more starts than a number can count exactly. */
const proposals = protocol({
  name: 'Proposals',
  nodes: { member: { machine: member, count: 18 } },
  properties: ({ always, eventually, reachable }) => ({
    few: always(({ member }) => new Set(valuesOf(member.filter((each) => each.matches('done')))).size <= 2),
    notUnanimous: always(({ member }) => new Set(valuesOf(member)).size > 1),
    notThisOne: always(({ member }) => valuesOf(member).join('') !== '314159265358979323'),
    ends: eventually(({ member }) => member[0].matches('done')),
    mayEnd: reachable(({ member }) => member[0].matches('done')),
  }),
})
const small = { threads: 1, states: 1000 }

for (const order of [undefined, 'hunt', 'random', 'priority'] as const) {
  test(`a check draws starts, finds a violation and proves nothing, with the order ${order}`, async () => {
    const found = await check(proposals, { ...small, order, only: ['few'] })
    assert.equal(found.verdict, 'violated')
    const open = await check(proposals, { ...small, order, only: ['notThisOne'] })
    assert.equal(open.verdict, 'unknown')
    assert.equal(open.established?.mishaps, undefined)
    assert.match(unknownSummaries(open)[0].cause, /initial states are too many to list/)
  })
}

test('drawn starts include unanimous ones, and serve liveness and goals', async () => {
  const verdicts: string[] = []
  for (const name of ['notUnanimous', 'ends', 'mayEnd'] as const)
    verdicts.push((await check(proposals, { ...small, only: [name] })).verdict)
  assert.deepEqual(verdicts, ['violated', 'violated', 'holds'])
})

test('drawn starts obey `initially` and the seed', async () => {
  const twoValues = proposals.with({ initially: ({ member }) => new Set(valuesOf(member)).size === 2 })
  assert.equal((await check(twoValues, { ...small, only: ['few', 'notUnanimous'] })).verdict, 'unknown')
  const startFor = async (seed: number) =>
    (await check(proposals, { ...small, seed, only: ['few'] })).properties.few.trace!.initial.nodes
  assert.deepEqual(await startFor(1), await startFor(1))
  assert.notDeepEqual(await startFor(1), await startFor(2))
})

test('a search of all states does not make do with drawn starts', async () => {
  for (const options of [{ complete: true }, { order: 'depth-first' }, { reductions: 'none' }] as const)
    await assert.rejects(check(proposals, { ...small, ...options }), /at most 1,048,576 can be tried/)
})

const untyped = proposals as unknown as Protocol
const seen = (digits: string) =>
  [...digits].map((digit, index) => ({ seen: `member${index + 1}`, context: { value: Number(digit) } }))

for (const name of ['few', 'notUnanimous', 'ends', 'mayEnd'] as const) {
  test(`the run of "${name}" can be taken again from its drawn start`, async () => {
    const { trace, verdict } = (await check(proposals, { ...small, only: [name] })).properties[name]
    await assertReplays(trace!, untyped)
    const logged = await conforms(proposals, readLog(jsonlOf(trace!), 'trace.jsonl'))
    assert.equal(Object.values(logged.properties).find(({ kind }) => kind === 'run')!.verdict, 'holds')
    for (const from of [trace!, stepsOf(trace!)]) {
      assert.deepEqual((await walkOf(untyped, { from })).trace().initial.nodes, trace!.initial.nodes)
      const again = (await check(proposals, { ...small, only: [name], from })).properties[name]
      assert.equal(again.verdict, verdict)
      assert.deepEqual(again.trace!.initial.nodes, trace!.initial.nodes)
    }
  })
}

test('drawn inputs replay, also in a simulation', async () => {
  const machine = createMachine({ context: ({ input }) => ({ value: input as number }) })
  const inputs = protocol({
    name: 'Inputs',
    nodes: { member: { machine, count: 14, input: () => oneOf(1, 2, 3) } },
    properties: ({ always }) => ({ differ: always(({ member }) => member.some(({ context }) => context.value !== 2)) }),
  })
  const from = (await check(inputs, small)).properties.differ.trace!
  await assertReplays(from, inputs as unknown as Protocol)
  assert.equal((await simulate(inputs, { from, runs: 1 })).properties.differ.judgement, 'violated')
})

test('a trace names its drawn clocks', async () => {
  const machine = createMachine({
    initial: 'waiting',
    states: { waiting: { after: { 10: { guard: () => Date.now() > 0, target: 'done' } } }, done: {} },
  })
  const skewed = protocol({
    name: 'Skewed',
    nodes: { member: { machine, count: 7 } },
    timing: synchronous({ delta: 10, tick: 10, skew: 80 }),
    properties: ({ always }) => ({ waits: always(({ member }) => member[0].matches('waiting')) }),
  })
  const from = (await check(skewed, small)).properties.waits.trace!
  assert.ok(from.initial.isOneOfTooMany)
  const again = (await check(skewed, { ...small, from })).properties.waits.trace!
  assert.deepEqual(again.initial.clocks, from.initial.clocks)
})

test('all starts that fit the given steps are judged', async () => {
  const from = seen('3141592653589793')
  assert.equal((await replay(proposals, from)).properties.notThisOne.verdict, 'violated')
  assert.equal((await check(proposals, { ...small, from, only: ['notThisOne'] })).verdict, 'violated')
  const idle = untyped.with({ nodes: { member: { machine: createMachine({ context: member.config.context }) } } })
  const other = await check(idle, { from: seen('2718281828459945'), only: ['notThisOne'], reductions: 'none' })
  assert.deepEqual([other.verdict, other.statistics.distinct], ['holds', 9 * 9])
})

test('a start that is left open, or does not exist, is refused', async () => {
  await assert.rejects(replay(proposals, seen('1')), /begin the run with a step `{ seen, context }` for each node/)
  await assert.rejects(explore(proposals, { from: seen('111111111111111110') }), /Step 18 cannot happen/)
  const picky = proposals.with({ initially: ({ member }) => member[0].context.value === 2 })
  await assert.rejects(replay(picky, seen('1'.repeat(18))), /does not begin in an initial state/)
})

test('drawn starts establish only their random runs, while the check runs and at its end', async () => {
  const stop = new AbortController()
  const progress = ({ established }: CheckProgress) => void (established?.randomRuns && stop.abort())
  const report = await check(proposals, { threads: 1, only: ['notThisOne'], progress, signal: stop.signal })
  assert.ok(stop.signal.aborted)
  const { runs, inRuns } = report.statistics.hunt!
  const { sample, ...established } = report.established!
  assert.deepEqual(established, { properties: ['notThisOne'], randomRuns: runs, inRandomRuns: inRuns })
  assert.ok(sample!.runs <= runs)
  assert.match(report.properties.notThisOne.text, /^No violation was found on [\d,]+ runs? /)
})
