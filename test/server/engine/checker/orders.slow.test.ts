/** Searches in other orders than breadth first: their traces are runs, and they report nothing else as decided. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { createMachine } from 'xstate'
import { ProtocolError, protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { Random } from '../../../../server/engine/search/random.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { diningPhilosophers } from '../../../models/diningPhilosophers.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { unlessRefused } from '../../../oracles/laws/support/law.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../seeded.js'

scaledTest(
  'depth-first visits the same states, comes to the same verdicts, and its traces can be followed',
  async () => {
    const counts = new Counts({ compared: effort(2, 37), onlyReplayed: effort(2, 39) })
    const property = fc.property(protocolSpec, async (spec) => {
      const protocol = protocolOf(spec)
      const options = { inFlight: 3, states: 400, complete: true } as const
      try {
        const level = await check(protocol, options)
        const deep = await check(protocol, { ...options, order: 'depth-first' })
        for (const [name, { verdict, trace }] of Object.entries(deep.properties)) {
          if (level.statistics.complete) assert.equal(verdict, level.properties[name]!.verdict, name)
          if (!trace) continue
          assert.equal(trace.shortest, false)
          replay(protocol, trace)
        }
        if (!level.statistics.complete) return counts.add('onlyReplayed')
        counts.add('compared')
        const { distinct, generated, outside } = level.statistics
        assert.deepEqual(
          [deep.statistics.distinct, deep.statistics.generated, deep.statistics.outside],
          [distinct, generated, outside],
        )
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error
        counts.add('refused')
      }
    })
    await counts.draw(property, { seed: seedOr(20261121) })
  },
)

scaledTest('a walk never says that something holds, and what it finds can be followed', async () => {
  const counts = new Counts({ compared: effort(1, 17), onlyReplayed: effort(1, 21) })
  const property = fc.property(
    protocolSpec,
    fc.constantFrom('random' as const, 'priority' as const),
    fc.nat(),
    async (spec, order, seed) => {
      const protocol = protocolOf(spec)
      const level = await unlessRefused(() => check(protocol, { inFlight: 3, states: 400, complete: true }))
      if (!level) return counts.add('refused')
      counts.add(level.statistics.complete ? 'compared' : 'onlyReplayed')
      try {
        const report = await check(protocol, { inFlight: 3, seconds: 0.05, depth: 12, order, seed })
        for (const [name, { verdict, kind, trace }] of Object.entries(report.properties)) {
          assert.notEqual(verdict, kind === 'reachable' ? 'violated' : 'holds')
          if (level.statistics.complete && verdict !== 'unknown') assert.equal(verdict, level.properties[name]!.verdict)
          if (trace) replay(protocol, trace)
        }
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error
      }
    },
  )
  await counts.draw(property, { seed: seedOr(20261121) })
})

test('walks see the last philosopher eat, on the same way for the same seed', async () => {
  for (const order of ['random', 'priority'] as const) {
    const run = (seed: number) =>
      check(diningPhilosophers(5), { order, seed, only: ['the last philosopher gets to eat'], seconds: 600 })
    const [first, second] = [await run(7), await run(7)]
    assert.equal(first.verdict, 'holds')
    assert.deepEqual(traces(first), traces(second))
  }
})

test('walks through a protocol without a fault end by their time, and say so', async () => {
  const report = await check(twoPhaseCommit(3), { order: 'random', seconds: 0.2 })
  assert.equal(report.verdict, 'unknown')
  assert.equal(report.statistics.complete, false)
  assert.match(report.properties.consistent.text, /on walks through \d+ different states/)
  await assert.rejects(check(twoPhaseCommit(1), { order: 'sideways' as never }), /order is "sideways"/)
})

test('random numbers are fair and depend on the seed alone', () => {
  const counts = (seed: number) => {
    const random = new Random(seed)
    const found = new Array<number>(6).fill(0)
    for (let i = 0; i < 60_000; i++) found[random.below(6)]!++
    return found
  }
  assert.deepEqual(counts(1), counts(1))
  assert.notDeepEqual(counts(1), counts(2))
  // 456 is about five standard deviations of a binomial distribution with n = 60,000 and p = 1/6.
  for (const count of counts(1)) assert.ok(Math.abs(count - 10_000) < 456, String(count))
  assert.deepEqual([...new Random(3).shuffled(8)].sort(), [0, 1, 2, 3, 4, 5, 6, 7])
})

const traces = (report: { properties: Record<string, { trace?: object }> }) =>
  Object.values(report.properties).map(({ trace }) => trace)

longTest('walks with a limit on states end where there are fewer', async () => {
  const report = await check(twoPhaseCommit(1), { order: 'priority', states: 10_000 })
  assert.equal(report.verdict, 'unknown')
  assert.deepEqual(report.limits, [])
  assert.ok(report.statistics.distinct < 10_000)
})

test('walks end if the initial state has no step', async () => {
  const stuck = protocol({
    name: 'Stuck',
    nodes: { node: { machine: createMachine({}) } },
    properties: ({ always }) => ({ fine: always(() => true) }),
  })
  assert.equal((await check(stuck, { order: 'random', states: 10 })).statistics.distinct, 1)
})
