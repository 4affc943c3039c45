/** Designs with a heartbeat beside a long timeout: what the search for deviations finds, suspects and claims. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import {
  type Machines,
  type Protocol,
  protocol,
  type Role,
  readClock,
  send,
  synchronous,
} from '../../../../../protocols/model/index.js'
import { joinScopes } from '../../../../../server/common/report/established.js'
import { establishedText } from '../../../../../server/common/wording/established.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { type Claim, type Config, events, isIn, node, type Trap } from '../../../../trap.js'
import { searchAlone, searchesForBugs } from './alone.js'

const modelOf = (model: Trap, claim: Claim): Protocol =>
  protocol<Machines, string>({ name: 'timers', ...model, properties: (kinds) => ({ goal: claim(kinds as never) }) })

const searched = (model: Trap, claim: Claim, work = 100_000) =>
  searchAlone(modelOf(model, claim), searchesForBugs.mishaps, work)

const neverDone: Claim = ({ always }) => always((state) => !isIn('done')(state))
const finishes: Claim = ({ eventually }) => eventually(isIn('done'))
const counts = assign({ count: ({ context }) => context.count + 1 })

const beating = (milliseconds: number, actions: unknown = counts): Role =>
  node({
    context: { count: 0 },
    initial: 'on',
    states: { on: { after: { [milliseconds]: { target: 'on', reenter: true, actions } } } },
  } as Config)

const doneAfter = (milliseconds: number, initial = 'waiting'): Role =>
  node({
    initial,
    states: { idle: { on: { start: 'waiting' } }, waiting: { after: { [milliseconds]: 'done' } }, done: {} },
  } as Config)

test('the first run takes an input, and outlasts the timer that this sets', async () => {
  const nodes = { a: doneAfter(8000, 'idle'), b: beating(100) }
  const { properties, established } = await searched({ nodes, inputs: { a: events(1, 'start') } }, neverDone)
  assert.deepEqual([properties.goal.verdict, established!.mishaps], ['violated', undefined])
})

test('a run after a crash outlasts a timeout that is counted in ticks', async () => {
  const a = node({
    context: { count: 0 },
    initial: 'on',
    states: {
      on: {
        on: { beat: { actions: assign({ count: 0 }) } },
        after: { 100: { target: 'on', reenter: true, actions: counts } },
        always: { guard: ({ context }) => context.count >= 50, target: 'done' },
      },
      done: {},
    },
  } as Config)
  const nodes = { a, b: beating(100, send('a1', { type: 'beat' })) }
  const { properties } = await searched({ nodes, faults: { crash: { max: 1, nodes: ['b'] } } }, neverDone)
  assert.equal(properties.goal.verdict, 'violated')
})

test('a scope names no horizon if its runs repeat themselves', async () => {
  const { established } = await searched({ nodes: { a: doneAfter(1000), b: beating(100, []) } }, ({ always }) =>
    always(() => true),
  )
  assert.ok(established!.mishaps! >= 1)
  assert.equal(established!.horizons, undefined)
})

test('a scope names its horizon, and a timer that it cannot outlast', async () => {
  const { established } = await searched(
    { nodes: { a: doneAfter(3_600_000), b: beating(100) } },
    ({ always }) => always(() => true),
    420_000,
  )
  assert.match(
    establishedText(established!)!,
    /^No violation while nothing fails or is late in the first 500 s \(in which `after 3600000` never ran out\)\.$/,
  )
})

test('a scope outlasts a lease that no timer ends, whether a node keeps its end or its start', async () => {
  const timing = { delta: 100, skew: 0 }
  const keeping = (ahead: number) => node({ context: () => ({ lease: readClock() + ahead }) } as Config)
  const models = [
    { nodes: { a: keeping(30_000), b: beating(100) }, timing: synchronous(timing) },
    { nodes: { a: keeping(0), b: beating(100) }, timing: synchronous({ ...timing, horizon: 30_000 }) },
  ]
  for (const model of models) {
    const { established } = await searched(model, ({ always }) => always(() => true), 400_000)
    assert.ok(established!.horizons!.mishaps!.milliseconds >= 30_000, establishedText(established!))
  }
})

test('a scope of faults outlasts the slow timer, too', async () => {
  const nodes = { a: doneAfter(2000), b: beating(100, [counts, send('a1', { type: 'beat' })]) }
  const model = { nodes, faults: { crash: { max: 2 } } }
  const { established } = await searched(model, ({ always }) => always(() => true), 400_000)
  assert.ok(established!.faults! >= 1)
  assert.ok(established!.horizons!.faults!.milliseconds >= 2000)
})

test('a scope keeps the horizon of the fault-free schedule, although every run ends after a crash', async () => {
  const nodes = { a: doneAfter(1000), b: beating(100) }
  const model = { nodes, faults: { crash: { max: 1, nodes: ['b'], restart: false } } }
  const { established } = await searched(model, ({ always }) => always(() => true))
  assert.ok(established!.faults! >= 1)
  assert.ok(established!.horizons?.faults)
})

test('a recovery of five minutes beside a poll is not suspected, and leaves a scope', async () => {
  const { suspicions, established } = await searched(
    { nodes: { a: doneAfter(300_000), b: beating(1000) } },
    finishes,
    200_000,
  )
  assert.equal(suspicions, undefined)
  assert.ok(established!.horizons!.mishaps!.milliseconds >= 300_000)
})

test('a goal that waits for longer than any calm gets neither a warning nor a scope', async () => {
  const { suspicions, established } = await searched(
    { nodes: { a: doneAfter(3_600_000), b: beating(100, []) } },
    finishes,
    300_000,
  )
  assert.deepEqual([suspicions, established!.mishaps], [undefined, undefined])
})

test('a recovery phase notices a state that goes wrong only every fifty heartbeats', async () => {
  const a = node({
    initial: 'right',
    states: { right: { after: { 5000: 'wrong' } }, wrong: { after: { 100: 'right' } } },
  })
  const { properties } = await searched({ nodes: { a, b: beating(100, []) } }, ({ stabilizes }) =>
    stabilizes(isIn('right')),
  )
  assert.equal(properties.goal.verdict, 'violated')
})

test('a joint scope has each highest count with its own horizon', () => {
  const first = (milliseconds: number) => ({ milliseconds, timers: [] })
  const scope = joinScopes([
    { mishaps: 1, cuts: 2, horizons: { cuts: first(600) } },
    { mishaps: 1, cuts: 3, horizons: { mishaps: first(16_000), cuts: first(300) } },
  ])
  assert.equal(
    establishedText({ ...scope, properties: [], randomRuns: 5, inRandomRuns: { crashes: 1, timeouts: 2000 } }),
    'No violation with at most 1 deviation, or with 3 cuts in the first 0.3 s, or in 5 random runs (1 node crash, 2,000 timeouts).',
  )
})

test('a random search counts the crashes and timeouts of its runs', async () => {
  const model = modelOf({ nodes: { a: beating(100) }, faults: { crash: { max: 1 } } }, ({ always }) =>
    always(({ a: [a] }) => a.context.count >= 0),
  )
  const { properties } = await check(model, { order: 'hunt', states: 2000, threads: 1 })
  assert.match(properties.goal.text, /on [\d,]+ runs? \([\d,]+ node crash(es)?, [\d,]+ timeouts\)/)
})

test('random runs count only the crashes that they take', async () => {
  const model = { nodes: { a: { ...doneAfter(1000), count: 4 }, b: beating(100) }, faults: { crash: { max: 1 } } }
  const safe = modelOf(model, ({ always }) => always(() => true))
  const { runs, inRuns } = (await check(safe, { order: 'hunt', states: 3000, threads: 1 })).statistics.hunt!
  assert.ok(inRuns!.crashes > 0 && inRuns!.crashes <= runs, `${inRuns!.crashes} crashes in ${runs} runs`)
})
