/** An error that nobody handles is a violation, whether or not the protocol declares a property about it. */

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assign, createMachine, fromPromise, setup } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { type CheckOptions, check } from '../../../../../server/engine/checker/index.js'
import { cover } from '../../../../../server/features/cover/coverToFiles.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { explore } from '../../../../../server/tools/explorer/index.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { simulate, sweep } from '../../../../../server/tools/simulator/index.js'
import { longTest, test } from '../../../../effort.js'
import { assertSame, NearMachines } from '../../../features/cluster/nearMachines.js'

const implied = 'no unhandled error'

/** Counts on each timer, and throws when it has come to a number. */
const counterTo = (failsAt: number) =>
  createMachine({
    types: { context: {} as { count: number } },
    context: { count: 0 },
    initial: 'counting',
    states: {
      counting: {
        after: {
          100: {
            guard: ({ context }) => context.count < 6,
            target: 'counting',
            reenter: true,
            actions: assign(({ context: { count } }) => {
              if (count === failsAt) throw new RangeError('too far')
              return { count: count + 1 }
            }),
          },
        },
      },
    },
  })

const counting = (failsAt: number) =>
  protocol({
    name: 'Counters',
    nodes: { counter: { machine: counterTo(failsAt), count: 2 } },
    properties: ({ always }) => ({ small: always(({ counter }) => counter.every(({ context }) => context.count < 9)) }),
  })
const failing = counting(2)
const checked = (any: object, options: CheckOptions = {}) => check(any as Protocol, options)

test('a throw violates the implied property, with the node, the error, its line and a shortest run', async () => {
  const { verdict, asExpected, properties } = await checked(failing)
  assert.deepEqual([verdict, asExpected, properties.small.verdict], ['violated', false, 'holds'])
  const { kind, text, trace } = properties[implied]
  assert.equal(kind, 'noUnhandledError')
  assert.match(
    text,
    /^counter1 stops with an unhandled error: RangeError: too far \(.*errors\.slow\.test\.[jt]s:\d+:\d+\)\./,
  )
  assert.deepEqual([trace?.steps.length, trace?.shortest], [3, true])
})

longTest('each search finds it', async () => {
  const all: CheckOptions[] = [
    { order: 'depth-first' },
    { order: 'hunt', states: 200, seconds: 600, threads: 1 },
    { storage: 'fingerprints' },
    { reductions: { symmetry: true } },
    { reductions: { partialOrder: true } },
    { reductions: 'verify' },
    { only: ['small'] },
  ]
  for (const options of all) {
    assert.equal((await checked(failing, options)).properties[implied]?.verdict, 'violated', JSON.stringify(options))
  }
})

test('a report has no word of it if no run has an error, even if a step beyond a limit has one', async () => {
  assert.deepEqual(Object.keys((await checked(counting(-1))).properties), ['small'])
  const [cut, sound] = [await checked(failing, { depth: 3 }), await checked(counting(-1), { depth: 3 })]
  assert.deepEqual([cut.properties, cut.verdict, cut.limits], [sound.properties, sound.verdict, sound.limits])
})

test('a state in which an invariant is false is not reported twice', async () => {
  const own = failing.with({
    properties: ({ always }) => ({
      alive: always(({ counter }) => counter.every(({ status }) => status !== 'error')),
      open: always(() => true),
    }),
  })
  const { properties } = await checked(own)
  assert.deepEqual(Object.keys(properties), ['alive', 'open'])
  assert.match(properties.alive.text, /is false\. counter1 stops with an unhandled error: RangeError: too far \(/)
  assert.equal((await checked(own, { only: ['open'] })).verdict, 'holds')
})

test('an error is found whether it comes before or after the last witness', async () => {
  const upTo = (count: number) =>
    failing.with({
      properties: ({ reachable }) => ({
        far: reachable(({ counter: [one, other] }) => one.context.count + other.context.count === count),
      }),
    })
  assert.equal((await checked(upTo(3))).verdict, 'violated')
  assert.equal((await checked(upTo(4))).verdict, 'violated')
})

test('the declared property can allow errors', async () => {
  const allowing = (except: (node: { id: string; error: unknown }) => boolean) =>
    failing.with({ properties: ({ noUnhandledError }) => ({ sound: noUnhandledError({ except }) }) })
  const ofClass = allowing(({ error }) => error instanceof RangeError)
  for (const reductions of ['none', 'verify'] as const)
    assert.equal((await checked(ofClass, { reductions })).verdict, 'holds')
  assert.equal((await simulate(ofClass)).asExpected, true)
  const { properties } = await checked(allowing(({ id }) => id === 'counter1'))
  assert.deepEqual(Object.keys(properties), ['sound'])
  assert.match(properties.sound.text, /^counter2 stops/)
  assert.throws(() => allowing(true as never), /"sound" has invalid options/)
})

test('of two lines that throw the same error in one state, the one of the run is named', async () => {
  const early = () => {
    throw new Error('no')
  }
  const late = () => {
    throw new Error('no')
  }
  const machine = createMachine({ on: { a: { actions: assign(early) }, b: { actions: assign(late) } } })
  const inputs = { node: ['a', 'b'].map((type) => ({ event: { type }, max: 1 })) }
  const both = protocol({ name: 'Two', nodes: { node: { machine } }, inputs })
  const placeOf = async (type: string) => {
    const { trace } = await explore(both, { from: [{ input: type, at: 'node1' }] })
    return /\((.*)\)/.exec(trace.text)![1]
  }
  assert.notEqual(await placeOf('a'), await placeOf('b'))
})

test('an error at the start advises an input, and no property that fails on it hides it', async () => {
  const machine = createMachine({
    types: { context: {} as { items: string[] }, input: {} as { cart: { items: string[] } } },
    context: ({ input }) => ({ items: input.cart.items }),
  })
  const starting = protocol({ name: 'Start', nodes: { shop: { machine } }, faults: { crash: { max: 1 } } })
  const { text } = (await checked(starting, { complete: true })).properties[implied]
  assert.match(text, /^shop1 stops at its start with an unhandled error: TypeError: .* If the machine needs an input/)
  const reading = starting.with({
    properties: ({ always }) => ({ few: always(({ shop: [{ context }] }) => context.items.length < 3) }),
  })
  await assert.rejects(checked(reading), { message: /^shop1 at its start: .*'items'/ })
})

test('a rejection that nobody takes names its actor, also through a child, and also beside a goal', async () => {
  const refund = fromPromise(async () => {})
  const job = setup({ actors: { refund } }).createMachine({
    initial: 'refunding',
    states: { refunding: { invoke: { src: 'refund', onDone: 'done' } }, done: { type: 'final' } },
  })
  const machine = setup({ actors: { job } }).createMachine({
    initial: 'working',
    states: { working: { invoke: { src: 'job', onDone: 'done' } }, done: {} },
  })
  const { properties } = await checked(
    protocol({
      name: 'Refund',
      nodes: { shop: { machine } },
      properties: ({ reachable }) => ({ ends: reachable(({ shop: [shop] }) => shop.matches('done')) }),
    }),
  )
  assert.equal(properties.ends.verdict, 'holds')
  assert.equal(properties[implied].trace?.lacksOnError, true)
  assert.match(
    properties[implied].text,
    /^shop1 stops, because its actor "job\/refund" fails and no `onError` handles the error: Error: [\w.]+ failed\. /,
  )
})

longTest('a cluster and a continued check agree with one machine', async () => {
  const alone = await checked(failing)
  const machines = new NearMachines()
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  try {
    assertSame(await machines.check(failing, {}), alone)
    const stop = new AbortController()
    const cluster = { folder: 'kept' }
    const before = ({ incidents, parcels }: { incidents: readonly unknown[]; parcels: readonly unknown[] }) => {
      if (incidents.length > 0 && parcels.length === 5) stop.abort()
    }
    const cut = await machines.check(failing, { cluster, signal: stop.signal }, { before })
    assert.equal(cut.properties.small.verdict, 'unknown')
    assertSame(await machines.check(failing, { cluster }), alone)

    const large = failing.with({ nodes: { counter: { count: 6 } } })
    const checkpoint = join(folder, 'file')
    let report = await checked(large, { checkpoint, seconds: 0.001 })
    while (!report.statistics.complete) report = await checked(large, { checkpoint, seconds: 0.05 })
    assert.deepEqual(report.properties, (await checked(large)).properties)
  } finally {
    machines.remove()
    rmSync(folder, { recursive: true })
  }
})

test('a simulation and a sweep report it', async () => {
  const { asExpected, properties } = await simulate(failing as unknown as Protocol, { runs: 3 })
  assert.deepEqual([asExpected, properties.small.judgement, properties[implied].count], [false, 'not violated', 3])
  assert.match(
    properties[implied].text,
    /^counter\d stops with an unhandled error: RangeError: too far \(.*\)\. Seen after 300 ms/,
  )
  assert.match(properties[implied].causes[0].trace!.text, /^counter\d stops with an unhandled error/)
  assert.deepEqual(Object.keys((await simulate(counting(-1))).properties), ['small'])
  const { points } = await sweep(failing, {
    parameter: 'duration',
    values: [250, 1000],
    at: (duration) => ({ options: { duration } }),
  })
  assert.deepEqual(
    points.map(({ violated }) => violated[implied]),
    [0, 10],
  )
})

test('a walk, a replay and cover report it', async () => {
  const steps = Array.from({ length: 3 }, () => ({ timer: '100', at: 'counter1' }))
  assert.deepEqual((await explore(failing)).properties, [{ name: 'small', kind: 'always' }])
  const { trace, moments, at } = await explore(failing, { from: steps })
  assert.deepEqual([trace.property, moments[at].values], [implied, ['holds', 'violated']])
  for (const { verdict, properties } of [await replay(failing, steps), await cover(failing)]) {
    assert.equal(verdict, 'violated')
    assert.match(properties[implied].text, /^counter\d stops with an unhandled error: RangeError: too far \(/)
  }
})

test('a frontier finds the least budgets that lead to it', async () => {
  const machine = createMachine({
    types: { context: {} as { starts: number } },
    context: { starts: 0 },
    entry: assign(({ context }) => ({ starts: context.starts + 1 })),
    on: { ask: { actions: ({ context }) => assert.ok(context.starts < 2) } },
  })
  const { asExpected, properties } = await frontier(
    protocol({
      name: 'Restarts',
      nodes: { node: { machine, durable: ['starts'] } },
      inputs: { node: [{ event: { type: 'ask' }, max: 1 }] },
      faults: { crash: { max: 2 } },
      properties: ({ always }) => ({ open: always(() => true) }),
    }) as unknown as Protocol,
  )
  assert.equal(asExpected, false)
  assert.equal(properties[implied].text, 'Broken by 1 crash; smaller budgets do not break it.')
})
