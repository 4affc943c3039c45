/** Macro steps: the same verdicts as the search of all states, from fewer states, with real runs. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/check.js'
import { asOneCheck } from '../../../../server/engine/code/perCheck.js'
import { inTask, pure } from '../../../../server/engine/confinement/index.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { kafka } from '../../../models/designs/kafka.js'
import { lwt } from '../../../models/designs/scylla.js'
import { slate } from '../../../models/designs/slateDb.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { Counts } from '../../../seeded.js'
import { checkAt } from '../../engine/checker/withThresholds.js'
import { compareMacroSteps } from './macroSearches.js'
import { drawProtocol } from './macroTables.js'

/** A check in which macro steps begin at once, no partial order comes first, and no shortest runs replace theirs. */
const checkEarly = (protocol: unknown, options: CheckOptions = {}): Promise<CheckReport> =>
  checkAt({ first: 10, many: 10, large: 10, portion: 100 }, protocol as Protocol, {
    threads: 1,
    reductions: { partialOrder: false },
    ...options,
  })

const withProperties = (protocol: unknown, properties: object) => ({
  ...(protocol as Protocol),
  properties: { ...(protocol as Protocol).properties, ...properties },
})

const verdictsOf = ({ properties }: CheckReport) =>
  Object.fromEntries(Object.entries(properties).map(([name, { verdict }]) => [name, verdict]))

/** `MACRO_PROTOCOLS=20000` compares as many as a change to the reductions deserves. */
scaledTest('random protocols have the verdicts, and reach the values, of the search of all states', async () => {
  const counts = new Counts({
    compared: Number(process.env.MACRO_PROTOCOLS) || effort(60, 500),
    'fewer states': effort(45, 395),
    'several rounds': effort(5, 44),
  })
  for (const seed of counts.seeds(0)) {
    const compare = () => inTask(() => pure(() => compareMacroSteps(drawProtocol(seed), 1500)))
    // What a check has read of functions stays in memory until it ends.
    const outcome = await asOneCheck(compare).catch((cause) => assert.fail(`Seed ${seed}: ${cause.stack}`))
    counts.add(outcome ?? 'too large')
    if (outcome) counts.add('compared')
  }
})

longTest('a run is found under fifo although the initial state has a dead message', async () => {
  for (const seed of [3131, 6634])
    assert.match((await inTask(() => pure(() => compareMacroSteps(drawProtocol(seed), 1500))))!, /states|rounds/)
})

test('a check ends with macro steps if they decide all properties', async () => {
  const { verdict, statistics, exercised } = await checkEarly(twoPhaseCommit(2), {})
  assert.equal(verdict, 'holds')
  assert.deepEqual(statistics.reductions?.macroSteps, { rounds: 1 })
  assert.equal(exercised, undefined)
})

longTest('a property that macro steps cannot keep takes its own way, and an unknown says why', async () => {
  const few = { kind: 'always', predicate: ({ messages }: { messages: unknown[] }) => messages.length < 100 }
  const declared = withProperties(lwt({ readers: 1 }), { few, ends: { kind: 'quiescent', predicate: () => true } })
  const report = await checkEarly(declared, { states: 20_000 })
  assert.deepEqual(verdictsOf(report), { linearizable: 'holds', few: 'unknown', ends: 'unknown' })
  assert.deepEqual(
    report.obstacles!.filter(({ search }) => search === 'macroSteps'),
    [
      { search: 'macroSteps', reason: 'the property reads `messages`', properties: ['few'] },
      {
        search: 'macroSteps',
        reason: 'they judge no deadlocks, refinements or pairs of observations',
        properties: ['ends'],
      },
    ],
  )
})

const chain = createMachine({
  initial: 's0',
  states: Object.fromEntries([0, 1, 2, 3, 4, 5].map((at) => [`s${at}`, at < 5 ? { after: { 7: `s${at + 1}` } } : {}])),
})
const noise = { machine: chain, count: 4 }

longTest('a violation beyond the bound is a warning, also if another property keeps the search going', async () => {
  const counter = createMachine({
    context: { n: 0 },
    initial: 'a',
    states: {
      a: { after: { 5: { target: 'a', reenter: true, actions: assign({ n: ({ context }) => context.n + 1 }) } } },
    },
  })
  const declared = protocol({
    name: 'Counter',
    nodes: { counter: { machine: counter }, noise },
    within: ({ counter: [{ context }] }) => context.n <= 8,
    properties: ({ always, quiescent }) => ({
      low: always(({ counter: [{ context }] }) => context.n !== 9),
      rests: quiescent(() => true),
    }),
  })
  for (const only of [['low'], ['low', 'rests']]) {
    const { verdict, text } = (await checkEarly(declared, { states: 300, only })).properties.low!
    assert.equal(verdict, 'violated')
    assert.match(text, /first state beyond the bound/)
  }
})

longTest('a message that never meets a local state does not count as tested there', async () => {
  const client = createMachine({
    initial: 'idle',
    states: {
      idle: { after: { 1: 'ready' } },
      ready: { after: { 1: 'asking' }, on: { done: 'confused' } },
      asking: { entry: send('server1', { type: 'ask' }) },
      confused: {},
    },
  })
  const server = createMachine({
    initial: 'idle',
    states: { idle: { on: { ask: 'busy' } }, busy: { after: { 1: { actions: send('client1', { type: 'done' }) } } } },
  })
  const declared = protocol({
    name: 'Late answer',
    nodes: { client: { machine: client }, server: { machine: server }, noise },
    properties: ({ always }) => ({
      calm: always(({ client: [asker], server: [asked] }) => !(asker.matches('confused') && asked.matches('busy'))),
    }),
  })
  const { properties, statistics } = await checkEarly(declared)
  assert.ok(statistics.reductions?.macroSteps)
  assert.deepEqual(properties.calm!.untested?.[0], { kind: 'unenteredState', name: 'confused' })
})

longTest('Paxos with three operations is linearizable by the default check, with symmetry', async () => {
  const { verdict, statistics } = await check(lwt({}))
  assert.equal(verdict, 'holds')
  assert.deepEqual(statistics.reductions?.symmetry?.roles, ['replica'])
  assert.ok(statistics.distinct < 60_000)
})

longTest('a reply that only lets its handler make the next call has no state of its own', async () => {
  for (const order of ['unordered', 'fifo'] as const) {
    const { verdict, statistics } = await checkEarly(slate({}).with({ network: { order } }))
    assert.equal(verdict, 'holds')
    assert.equal(statistics.distinct, 3930)
  }
})

longTest('states and counterexamples are the same for any number of threads, also with fifo and a crash', async () => {
  const outline = async (protocol: unknown, threads: number) => {
    const { verdict, statistics, properties } = await checkEarly(protocol, { threads })
    const { distinct, generated, reductions } = statistics
    const runs = Object.values(properties).map(({ trace }) => trace?.steps.map(({ text }) => text))
    return { verdict, runs, ...(verdict === 'holds' && { distinct, generated, reductions: reductions?.macroSteps }) }
  }
  for (const [protocol, verdict] of [
    [kafka({ brokers: 2 }), 'holds'],
    [kafka({ brokers: 2, comparesEpochs: false }), 'violated'],
    [lwt({ emptyRound: false }), 'violated'],
  ] as const) {
    const alone = await outline(protocol, 1)
    assert.equal(alone.verdict, verdict)
    if (verdict === 'holds') assert.ok(alone.reductions)
    assert.deepEqual(await outline(protocol, 3), alone)
  }
})

longTest('an error that no checked property reads is still noted', async () => {
  const fails = assign(() => {
    throw new Error('Late')
  })
  const last = { after: { 7: { actions: fails } } }
  const failing = createMachine({ ...chain.config, states: { ...chain.config.states, s5: last } } as never)
  const declared = protocol({
    name: 'Late error',
    nodes: { failing: { machine: failing }, noise },
    properties: ({ always, noUnhandledError }) => ({
      up: always(({ failing: [node] }) => node.up),
      errors: noUnhandledError(),
    }),
  })
  const { properties, statistics } = await checkEarly(declared, { only: ['up'] })
  assert.ok(statistics.reductions?.macroSteps)
  assert.ok(properties.up!.untested!.some(({ kind }) => kind === 'hiddenError'))
})
