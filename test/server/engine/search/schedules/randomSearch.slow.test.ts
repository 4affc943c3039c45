import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, createMachine } from 'xstate'
import { protocol as define, ProtocolError } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { effort, longTest, scaledTest, test } from '../../../../effort.js'
import { lostEntry, realBugs, staleRead } from '../../../../models/bugs/bugs.js'
import { plantedMistakes } from '../../../../models/planted/planted.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { unlessRefused } from '../../../../oracles/laws/support/law.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../../seeded.js'

/** Limit on the states of a random search, so that its length does not depend on the machine. */
const states = 200_000

for (const { name, protocol, property, isQuick } of plantedMistakes) {
  if (!isQuick) continue
  const declare = name.startsWith('Quorum register') ? test : longTest
  declare(`a hunt finds the mistake: ${name}`, async () => {
    const options = { order: 'hunt', seed: 3, states, seconds: 600, only: [property] } as const
    const report = await check(protocol, options)
    const { verdict, trace } = report.properties[property]!
    assert.equal(verdict, 'violated')
    assert.ok(trace)
    replay(protocol, trace)
    assert.equal(report.statistics.hunt?.foundBy?.seed, 3)
    const again = await check(protocol, options)
    assert.deepEqual(again.properties[property]!.trace, trace)
    assert.deepEqual(again.statistics.hunt, report.statistics.hunt)
  })
}

for (const { name, buggy, property } of [lostEntry, staleRead]) {
  longTest(`a hunt finds the deep bug: ${name}`, async () => {
    const report = await check(buggy, { order: 'hunt', states: 2_000_000, only: [property] })
    assert.equal(report.verdict, 'violated')
    replay(buggy, report.properties[property]!.trace!)
  })
}

for (const { name, buggy, property } of realBugs.filter(({ name }) => /^(ccf|paxos|zookeeper)-/.test(name))) {
  longTest(`hunts find the bug in which a round stops halfway: ${name}`, async () => {
    for (const seed of [6, 7, 8]) {
      const report = await check(buggy, { order: 'hunt', seed, states: 400_000, only: [property] })
      assert.equal(report.verdict, 'violated', `seed ${seed}`)
      replay(buggy, report.properties[property]!.trace!)
    }
  })
}

for (const order of ['hunt', 'random', 'priority'] as const) {
  test(`with order '${order}', reachable holds by its witness, and a true invariant stays unknown`, async () => {
    const lamp = createMachine({ initial: 'off', states: { off: { after: { 1: 'on' } }, on: { after: { 1: 'off' } } } })
    const lamps = define({
      name: 'Lamp',
      nodes: { lamp: { machine: lamp, count: 4 } },
      properties: ({ always, reachable }) => ({
        lit: reachable(({ lamp }) => lamp.some((node) => node.matches('on'))),
        up: always(({ lamp }) => lamp.every((node) => node.up)),
      }),
    })
    const { lit, up } = (await check(lamps, { order, threads: 1, states: 8 })).properties
    assert.deepEqual([lit.verdict, up.verdict], ['holds', 'unknown'])
    assert.ok(lit.trace)
  })
}

scaledTest('a hunt decides only what a run shows, and what it finds can be followed', async () => {
  const counts = new Counts({ compared: effort(3, 30), onlyReplayed: effort(1, 28) })
  const property = fc.property(protocolSpec, fc.nat(), async (spec, seed) => {
    const protocol = protocolOf(spec)
    const level = await unlessRefused(() => check(protocol, { inFlight: 3, states: 400, complete: true }))
    if (!level) return counts.add('refused')
    counts.add(level.statistics.complete ? 'compared' : 'onlyReplayed')
    try {
      const report = await check(protocol, { inFlight: 3, seconds: 0.05, depth: 12, order: 'hunt', seed })
      for (const [name, { verdict, kind, trace }] of Object.entries(report.properties)) {
        assert.notEqual(verdict, kind === 'reachable' ? 'violated' : 'holds')
        if (level.statistics.complete && verdict !== 'unknown') assert.equal(verdict, level.properties[name]!.verdict)
        if (!trace) continue
        replay(protocol, trace)
        assert.ok(trace.steps.length < 12 || trace.loop !== undefined)
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
    }
  })
  await counts.draw(property, { seed: seedOr(20261224) })
})

test('a random search without a violation is unknown, and says what it has covered', async () => {
  const report = await check(twoPhaseCommit(6), { order: 'hunt', states: 1000 })
  assert.equal(report.verdict, 'unknown')
  assert.equal(report.statistics.complete, false)
  const { hunt } = report.statistics
  assert.ok(hunt)
  assert.equal(hunt.foundBy, undefined)
  assert.equal(
    hunt.members.reduce((sum, { runs }) => sum + runs, 0),
    hunt.runs,
  )
  assert.equal(hunt.members.length, 2)
  assert.match(report.properties.consistent.text, new RegExp(`found on ${hunt.runs.toLocaleString('en')} runs`))
})

longTest('a hunt through a small space ends by itself, and does not say that it has seen everything', async () => {
  const report = await check(twoPhaseCommit(1), { order: 'hunt', seconds: 600 })
  assert.equal(report.verdict, 'unknown')
  assert.deepEqual(report.limits, [])
})

longTest('an interrupted hunt keeps what it has found', async () => {
  const { protocol, property } = plantedMistakes.find(({ isQuick }) => isQuick)!
  const stop = new AbortController()
  const report = await check(protocol, {
    ...{ order: 'hunt', seed: 3, seconds: 600, complete: true, only: [property], signal: stop.signal },
    progress: ({ distinct }) => {
      if (distinct > 50_000) stop.abort()
    },
  })
  assert.deepEqual(
    report.limits.map(({ limit }) => limit),
    ['cancelled'],
  )
  assert.equal(report.properties[property]!.verdict, 'violated')
})

longTest(
  'an ordinary check shares its work with a hunt, but only if its own levels will not get to the bug',
  async () => {
    const counter = createMachine({
      context: { count: 0 },
      on: { add: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
    })
    const upTo = (max: number) =>
      define({
        name: 'Counters',
        nodes: { counter: { machine: counter, count: 20 } },
        network: { order: 'fifo' },
        inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
        properties: ({ always }) => ({ low: always(({ counter: [first] }) => first.context.count < max) }),
      })
    const options = { states: 1_000_000, threads: 1 }
    const deep = await check(upTo(12), options)
    assert.deepEqual([deep.verdict, deep.limits, deep.properties.low.trace?.steps.length], ['violated', [], 12])
    assert.equal((await check(upTo(7), options)).properties.low.trace?.shortest, true)
  },
)
