import '../../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, createMachine } from 'xstate'
import { fromAsync, service } from '../../../../../protocols/library/index.js'
import { protocol, toss } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'
import { longTest, test } from '../../../../effort.js'
import { agree } from '../../../../oracles/reference/agreement.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { Counts, seedOr } from '../../../../seeded.js'

const saga = (hasTrap: boolean) =>
  protocol({
    name: 'Saga',
    nodes: {
      saga: {
        machine: createMachine({
          initial: 'trying',
          states: {
            trying: { after: { 10: [{ guard: () => toss(), target: 'done' }, { target: 'failed' }] } },
            failed: { after: { 10: [{ guard: () => hasTrap && toss(), target: 'polling' }, { target: 'trying' }] } },
            polling: { after: { 10: { target: 'polling', reenter: true } } },
            done: {},
          },
        }),
      },
    },
    properties: ({ alwaysPossible }) => ({ finishes: alwaysPossible(({ saga }) => saga[0]!.matches('done')) }),
  })

test('a retry is no trap, and the run to a trap ends with the step into it', async () => {
  assert.equal((await check(saga(false))).verdict, 'holds')
  const { trace } = (await check(saga(true))).properties.finishes
  assert.deepEqual([trace!.steps.length, trace!.trap, trace!.shortest], [2, true, true])
  assert.match(trace!.reason!, /^After step 2, the goal of “finishes” is out of reach: .*polling/)
})

test('a fault leads into a trap, but not out of one', async () => {
  const rescued = await check(saga(true).with({ faults: { crash: { max: 1 } } }))
  assert.equal(rescued.properties.finishes.trace!.steps.length, 2)
  assert.equal((await check(saga(false).with({ faults: { crash: { max: 1 } } }))).verdict, 'holds')
  assert.equal((await check(saga(false).with({ faults: { crash: { max: 1, restart: false } } }))).verdict, 'violated')
})

test('a failed call is no way out of a trap, but a lucky choice of its handler is', async () => {
  const db = service({}, { read: () => 'pending' })
  const poller = fromAsync({ db }, ({ db }) => (toss() ? db.read() : db.read().then(() => 'lucky')), {
    repeatMs: 10,
    failures: { max: 1 },
  })
  const polling = protocol({
    name: 'Polling',
    nodes: { db: { machine: db }, poller: { machine: poller } },
    properties: ({ alwaysPossible }) => ({
      fails: alwaysPossible(({ poller }) => poller[0].context.failures === 1),
      lucky: alwaysPossible(({ poller }) => poller[0].context.result === 'lucky'),
    }),
  })
  for (const order of ['breadth-first', 'depth-first'] as const) {
    const { properties, briefAssumptions } = await check(polling, { order, threads: 1 })
    assert.deepEqual([properties.fails.verdict, properties.lucky.verdict], ['violated', 'holds'])
    assert.match(briefAssumptions!.join(), /≤ 1 failed call per poller.*no other faults/)
  }
})

test('a cut way makes no trap, and hides no other', async () => {
  const bounded = (hasTrap: boolean) => saga(hasTrap).with({ within: ({ saga }) => !saga[0]!.matches('done') })
  assert.equal((await check(bounded(false))).verdict, 'unknown')
  assert.equal((await check(saga(false), { states: 1 })).verdict, 'unknown')
  assert.equal((await check(saga(false).with({ timers: { 10: { max: 1 } } }))).verdict, 'unknown')
  assert.match((await check(bounded(true))).properties.finishes.text, /^After step 2 at the latest/)
})

test('reductions refuse to judge traps, and a simulation says that it cannot', async () => {
  await assert.rejects(check(saga(true), { reductions: { partialOrder: true } }), /"finishes" is a liveness/)
  const { properties } = await simulate(saga(true), { duration: 100, liveness: 1 })
  assert.match(properties.finishes.text, /^Not judged: a run does not show/)
})

test('with a period, rounds with a rotating leader close a loop', async () => {
  const next = assign(({ context }) => ({ round: context.round + 1, leader: (context.round + 1) % 3 }))
  const machine = createMachine({
    context: { round: 1, leader: 1 },
    initial: 'voting',
    states: { voting: { after: { 10: { target: 'voting', reenter: true, actions: next } } } },
  })
  const rounds = (period: number) =>
    protocol({
      name: 'Rounds',
      nodes: { node: { machine } },
      growing: { keys: ['round'], period },
      properties: ({ alwaysPossible, settles }) => ({
        leads: alwaysPossible(({ node }) => node[0]!.context.leader === 0),
        settles: settles(({ node }) => node[0]!.context.leader),
      }),
    })
  const { leads, settles } = (await check(rounds(3))).properties
  assert.equal(leads.verdict, 'holds')
  assert.match(leads.text, /taken modulo 3, which was probed/)
  assert.deepEqual([settles.trace!.loop, settles.trace!.steps.length], [0, 3])
  await assert.rejects(check(rounds(2)), /set `growing.period`/)
})

longTest('the checker finds the traps that the reference finds', async () => {
  const counts = new Counts({ holds: 38, violated: 6 })
  const property = fc.property(protocolSpec, async (spec) => {
    const properties = spec.properties.map((each) => ({ ...each, kind: 'alwaysPossible' as const }))
    const expected = await agree(protocolOf({ ...spec, properties }), 3, 100)
    for (const { verdict } of Object.values(expected?.answer.properties ?? {})) counts.add(verdict)
  })
  await counts.draw(property, { seed: seedOr(1), endOnFailure: true })
})
