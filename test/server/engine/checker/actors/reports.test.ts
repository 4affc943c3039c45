/** What a report says about actors: the bound on children, assumptions, warnings and coverage. */
import assert from 'node:assert/strict'
import { assign, createMachine, fromCallback, fromPromise, sendParent, setup } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { reportText } from '../../../../../server/common/text/index.js'
import { plainLayout } from '../../../../../server/common/text/style.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'
import { longTest, test } from '../../../../effort.js'
import { assertSame, NearMachines } from '../../../features/cluster/nearMachines.js'

const pool = protocol({
  name: 'Pool',
  nodes: {
    pool: {
      machine: setup({ types: { context: {} as { jobs: number } }, actors: { job: createMachine({}) } }).createMachine({
        context: { jobs: 0 },
        on: {
          add: {
            actions: assign(({ context, spawn }) => {
              spawn('job')
              return { jobs: context.jobs + 1 }
            }),
          },
        },
      }),
      actors: { job: { max: 2 } },
    },
  },
  inputs: { pool: [{ event: { type: 'add' }, max: 'unbounded' }] },
  properties: ({ always, reachable }) => ({
    few: always(({ pool: [{ context }] }) => context.jobs <= 2),
    three: reachable(({ pool: [{ context }] }) => context.jobs === 3),
  }),
})

longTest('a state with too many children is outside the bound, and the verdicts name the option', async () => {
  const report = await check(pool)
  const { distinct, outside, complete, bounds } = report.statistics
  const option = '`actors: { job: { max: 2 } }` of pool'
  assert.deepEqual([distinct, outside, complete, bounds], [3, 1, true, [option]])
  assert.equal(
    report.properties.few.text,
    `All 3 reachable states were visited; ${option} stopped the search at 1 place. Only runs with \`≤ 2 live “job” per pool\` were checked.`,
  )
  assert.equal(report.properties.three.verdict, 'unknown')
  assert.ok(report.assumptions.includes('no node has more live children than the `max` of their actor'))
  assert.ok(reportText(report, { ...plainLayout, width: 300 }).includes(`1 beyond ${option}`))
  assert.equal((await check(pool, { reductions: 'verify' })).properties.few.verdict, 'holds')
  const machines = new NearMachines()
  try {
    assertSame(await machines.check(pool, {}), report)
  } finally {
    machines.remove()
  }
})

test('the default bound on children gives no holds, and the advised one does', async () => {
  const properties = ({ always }) => ({ few: always(({ pool: [{ context }] }) => context.jobs < 100) })
  const checked = (actors: object): Promise<CheckReport> =>
    check(
      protocol({
        name: 'pool',
        nodes: { pool: { machine: pool.nodes.pool.machine, actors } },
        inputs: pool.inputs,
        properties,
      } as never),
    )
  const { verdict, hints } = (await checked({})).properties.few
  assert.equal(verdict, 'unknown')
  assert.match(JSON.stringify(hints), /job.*: \{ max: 3 \}/)
  assert.equal((await checked({ job: { max: 3 } })).properties.few.verdict, 'holds')
})

test('a frontier says that the bound on children has cut its searches', async () => {
  const { assumptions } = await frontier(pool, { only: ['few'], upTo: { crash: 1 } })
  assert.ok(assumptions.includes('no node has more live children than the `max` of their actor'))
})

test('liveness is unknown under the bound on children, and a bound that cuts nothing is not named', async () => {
  const live = pool.with({ properties: ({ stabilizes }) => ({ calm: stabilizes(() => true) }) })
  const { verdict, text } = (await check(live)).properties.calm
  assert.equal(verdict, 'unknown')
  assert.match(text, /job: \{ max: 2 \}.*Raise the bound/)
  const twice = await check(live.with({ inputs: { pool: [{ event: { type: 'add' }, max: 2 }] } }))
  assert.deepEqual([twice.verdict, twice.statistics.bounds], ['holds', undefined])
  assert.ok(!twice.assumptions.some((phrase) => phrase.includes('bound')))
})

const never = () => false
const job = createMachine({
  initial: 'working',
  states: {
    working: { after: { 10: [{ guard: never, target: 'stuck' }, { target: 'done' }] } },
    stuck: { entry: sendParent({ type: 'help' }) },
    done: { type: 'final' },
  },
})
const spare = createMachine({ initial: 'idle', states: { idle: {} } })
const [price, stock] = [fromPromise(async () => 1), fromPromise(async () => 1)]
const shop = setup({
  actors: { price, stock, job, spare, socket: fromCallback(({ sendBack }) => sendBack({ type: 'closed' })) },
}).createMachine({
  invoke: { src: 'socket' },
  on: { closed: '.closed', help: {} },
  initial: 'asking',
  states: {
    asking: {
      invoke: [
        { src: 'price', onDone: 'working', onError: 'failed' },
        { src: 'stock', onDone: 'working', onError: 'failed' },
      ],
    },
    working: { invoke: { src: 'job', onDone: 'done', onError: 'failed' } },
    closed: { invoke: { src: 'spare' } },
    failed: {},
    done: { type: 'final' },
  },
})
const shopWith = (actors: Protocol['nodes'][string]['actors']) =>
  protocol({ name: 'Shop', nodes: { shop: { machine: shop, parent: 'outside', actors } } })
const ofActors = (phrases: readonly string[]) => phrases.filter((phrase) => /\(shop\)|parent/.test(phrase))

test('the report says what it assumes of actors', async () => {
  const usual = [
    'each of "price" and "stock" (shop) resolves with undefined or rejects with an Error and never hangs (its body is not run)',
    '"socket" (shop) sends nothing (its body is not run)',
    'the parent of shop is outside the protocol and never answers',
  ]
  assert.deepEqual(ofActors((await check(shopWith({}))).assumptions), usual)
  assert.deepEqual(ofActors((await simulate(shopWith({}))).world), usual)
  const declared = {
    price: { resolves: [1], rejects: [], hangs: true },
    socket: { sends: [{ type: 'closed' }], max: 1 },
  }
  assert.deepEqual(ofActors((await check(shopWith(declared))).assumptions).slice(0, 2), [
    '"price" (shop) resolves as declared or hangs (its body is not run)',
    '"socket" (shop) sends at most 1 declared event (its body is not run)',
  ])
})

test('a silent callback and an option without an actor are named', async () => {
  const checked = (actors: Parameters<typeof shopWith>[0]) =>
    check(shopWith(actors).with({ properties: ({ noUnhandledError }) => ({ safe: noUnhandledError() }) }))
  const kindsOf = ({ properties }: CheckReport) => properties.safe.untested?.map(({ kind }) => kind).sort()
  const report = await checked({ prize: { hangs: true } })
  assert.deepEqual(kindsOf(report), ['silentActor', 'unknownActor'])
  assert.match(String(report.warnings), /options for "prize".* Did you mean "price"\?/)
  assert.match(reportText(report), /Warning: `actors` of shop/)
  assert.equal(kindsOf(await checked({ socket: { sends: [{ type: 'closed' }] } })), undefined)
})

test('coverage has the states of child machines, and the transitions of an invoke as they are written', async () => {
  const { vacuity } = await check(shopWith({ stock: { rejects: [] } }))
  assert.deepEqual(vacuity.states, ['shop: closed', 'shop.job: stuck', 'shop.spare: idle'])
  assert.deepEqual(vacuity.transitions, [
    'shop: any state on closed → closed',
    'shop: any state on help',
    'shop: asking onError #2 → failed',
    'shop: working onError → failed',
  ])
  assert.deepEqual(vacuity.unsentMessages, ['closed'])
})

test('`can` tells a node that waits for its user from one that is stuck', async () => {
  const machine = createMachine({
    initial: 'idle',
    states: { idle: { on: { pay: 'paid' } }, paid: { on: { pay: { guard: never }, undo: 'idle' } } },
  })
  const verdictWith = async (...types: string[]) => {
    const inputs = types.map((type) => ({ event: { type }, max: 1 }))
    const waits = protocol({
      name: 'Waits',
      nodes: { node: { machine, count: 2 } },
      inputs: { node: inputs },
      properties: ({ quiescent }) => ({
        rests: quiescent(({ node }) => node.every((each) => inputs.some(({ event }) => each.can(event)))),
      }),
    })
    return (await check(waits, { reductions: 'verify' })).verdict
  }
  assert.deepEqual([await verdictWith('pay', 'undo'), await verdictWith('pay')], ['holds', 'violated'])
})
