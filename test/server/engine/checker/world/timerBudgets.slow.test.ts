/** Budgets of timers leave runs out, and change nothing else. */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, setup } from 'xstate'
import { type Protocol, protocol, synchronous } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { tlaOf } from '../../../../../server/features/tla/module.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'
import { effort, scaledTest, test } from '../../../../effort.js'
import { resumed } from '../../../../oracles/laws/support/checkpoints.js'
import { agree } from '../../../../oracles/reference/agreement.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { budgetsFor } from '../../../../oracles/reference/random/timerBudgets.js'
import { Counts, seedOr } from '../../../../seeded.js'

const server = setup({ types: { context: {} as { term: number } }, delays: { election: 20 } }).createMachine({
  context: { term: 0 },
  initial: 'waiting',
  states: {
    waiting: {
      after: {
        election: { target: 'waiting', reenter: true, actions: assign({ term: ({ context }) => context.term + 1 }) },
      },
      always: { guard: ({ context }) => context.term === 3, target: 'done' },
    },
    done: {},
  },
})

const elections = (max: number) =>
  protocol({
    name: 'Elections',
    nodes: { server: { machine: server, count: 2 } },
    timers: { election: { max } },
    properties: ({ always, quiescent, reachable, eventually }) => ({
      'no third term': always(({ server }) => server.every(({ context }) => context.term < 3)),
      'rests when done': quiescent(({ server }) => server.every((node) => node.matches('done'))),
      'both in term 2': reachable(({ server }) => server.every(({ context }) => context.term === 2)),
      ends: eventually(({ server }) => server.every((node) => node.matches('done'))),
    }),
  })

const verdicts = ({ properties }: CheckReport) => Object.values(properties).map(({ verdict }) => verdict)

test('a spent budget is no deadlock and no fair end of a run, and the report states it', async () => {
  const report = await check(elections(2))
  assert.equal(report.statistics.distinct, 6)
  assert.deepEqual(verdicts(report), ['holds', 'holds', 'violated', 'unknown'])
  assert.ok(report.assumptions.includes('timer election fires at most 2 times in all'))
  assert.match(report.properties['both in term 2'].text, /as long as timer election fires at most 2 times/)
  assert.match(report.properties.ends.text, /timer election fires more often than `timers` allows/)
  const timed = await check(elections(2).with({ timing: synchronous({ delta: 10 }) }))
  assert.deepEqual(verdicts(timed), verdicts(report))
  assert.ok(timed.assumptions.includes('timer election fires at most 2 times in all (time stops when it is due again)'))
})

test('the timers that are not named share the budget *', async () => {
  const bell = setup({}).createMachine({
    initial: 'ding',
    states: { ding: { after: { 1: 'dong' } }, dong: { after: { 2: 'ding' } } },
  })
  const ringing = protocol({
    name: 'A bell',
    nodes: { bell: { machine: bell } },
    timers: { '*': { max: 3 } },
    properties: ({ always, infinitelyOften }) => ({
      up: always(({ bell }) => bell[0].up),
      rings: infinitelyOften(({ bell }) => bell[0].matches('ding')),
    }),
  })
  const report = await check(ringing)
  assert.equal(report.statistics.distinct, 4)
  assert.deepEqual(verdicts(report), ['holds', 'unknown'])
  assert.equal(report.properties.up.bounds?.[0].text, '≤ 3 firings of timers')
  assert.equal((await check(ringing.with({ timers: { 1: 'unbounded' } }))).statistics.distinct, 8)
  assert.equal((await check(ringing.with({ timers: { 1: { max: 1 } } }))).statistics.distinct, 3)
})

test('a budget beyond 32 bits does not wrap around', async () => {
  const { properties } = await check(
    elections(2 ** 32).with({
      faults: { crash: { max: 2 ** 32 } },
      properties: ({ always }) => ({
        quiet: always(({ server }) => server[0].context.term === 0),
        up: always(({ server }) => server[0].up),
      }),
    }),
  )
  assert.deepEqual([properties.quiet.verdict, properties.up.verdict], ['violated', 'violated'])
})

test('liveness is decided if the budget cuts no run, or if the timer need not fire', async () => {
  assert.equal((await check(elections(6))).properties.ends.verdict, 'holds')
  assert.equal((await check(elections(0).with({ timers: { election: 'unbounded' } }))).properties.ends.verdict, 'holds')
  assert.equal((await check(elections(0).with({ fairness: { timers: 'none' } }))).properties.ends.verdict, 'violated')
})

test('reductions keep the runs in which another node spends the budget', async () => {
  const only = ['no third term', 'rests when done'] as const
  assert.deepEqual(verdicts(await check(elections(3), { only, reductions: { symmetry: true } })), ['violated', 'holds'])
  for (const order of ['unordered', 'fifo'] as const) {
    const second = elections(1).with({
      network: { order },
      properties: ({ always }) => ({ quiet: always(({ server }) => server[1].context.term === 0) }),
    })
    assert.equal((await check(second, { reductions: { partialOrder: true } })).verdict, 'violated')
  }
})

test('a checkpoint is refused once a changed budget has affected its states', async () => {
  const [four, six] = [4, 6].map((max) => elections(max) as unknown as Protocol)
  assert.equal((await resumed(four, 2, () => four))?.properties.ends.verdict, 'unknown')
  const outcomeOf = ({ statistics, properties }: CheckReport) => [
    statistics.distinct,
    Object.values(properties).map(({ verdict }) => verdict),
  ]
  const fresh = outcomeOf(await check(six))
  const refused: number[] = []
  for (const stop of [2, 12, 20]) {
    const report = await resumed(four, stop, () => six)
    if (report) assert.deepEqual(outcomeOf(report), fresh)
    else refused.push(stop)
  }
  assert.deepEqual(refused, [20])
})

test('frontier finds the fewest timeouts', async () => {
  const report = await frontier(elections(0), {
    upTo: { timers: { election: 6 } },
    expect: {
      'no third term': [{ timers: { election: 3 } }],
      'both in term 2': [{ timers: { election: 4 } }],
      'rests when done': [],
      ends: [],
    },
  })
  assert.ok(report.asExpected)
  assert.match(report.properties['no third term'].text, /^Broken by timer election 3 times/)
})

test('replay names a spent budget, simulate ignores it, and tla refuses it', async () => {
  const fires = { timer: 'election', at: 'server1' }
  assert.match(JSON.stringify(await replay(elections(1), [fires, fires])), /The budget of this timer is spent/)
  const { properties } = await simulate(elections(1), { runs: 1, duration: 200 })
  assert.equal(properties['no third term'].count, 1)
  assert.throws(() => tlaOf(elections(1) as unknown as Protocol), /because of the budgets in `timers`/)
})

test('budgets are validated, and name their variant', () => {
  assert.throws(() => elections(1).with({ timers: { electoin: { max: 1 } } }), /not a timer of a machine.*election/)
  assert.throws(() => elections(1).with({ timers: { election: 2 as never } }), /must be "unbounded" or \{ max: n \}/)
  assert.equal(
    elections(1).with({ timers: { election: { max: 2 } } }).name,
    'Elections with at most 2 firings of timer election',
  )
})

scaledTest('the checker agrees with the reference on random protocols with budgets of timers', async () => {
  const counts = new Counts({ compared: effort(4, 59) })
  const property = fc.property(protocolSpec, fc.nat(2), async (spec, max) => {
    const declared = protocolOf(spec)
    const expected = await agree(declared.with({ timers: budgetsFor(declared.nodes, { max }) }), 3, 60)
    counts.add(expected ? 'compared' : 'refused')
  })
  await counts.draw(property, { seed: seedOr(1), endOnFailure: true })
})

test("a budget that names a child's timer without the child gets a warning", async () => {
  const machine = setup({ actors: { server } }).createMachine({ invoke: { src: 'server' } })
  const checked = (name: string) =>
    check(protocol({ name, nodes: { host: { machine } }, timers: { [name]: { max: 1 } } }))
  assert.match(String((await checked('election')).warnings), /write 'server: election'/)
  const { warnings, statistics } = await checked('server: election')
  assert.deepEqual([warnings, statistics.distinct], [undefined, 2])
})
