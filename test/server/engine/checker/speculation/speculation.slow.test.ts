/** A search that nobody has asked for is dropped if the author's code throws, or does not end. */
import '../../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { createMachine } from 'xstate'
import { fromAsync } from '../../../../../protocols/library/index.js'
import { type Protocol, protocol, send } from '../../../../../protocols/model/index.js'
import type { StrongerSearch } from '../../../../../server/common/report/obstacles.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { type CheckOptions, check } from '../../../../../server/engine/checker/index.js'
import { now } from '../../../../../server/engine/confinement/index.js'
import { doubt } from '../../../../../server/features/doubt/doubt.js'
import { longTest, test } from '../../../../effort.js'
import { checkAt } from '../withThresholds.js'
import {
  commits,
  counter,
  earlyReader,
  fewTerms,
  inStep,
  log,
  lossyPings,
  oneJob,
  oneLeader,
  Trap,
  ways,
} from './traps.js'

const endless = /a function of the protocol does not seem to end/

const whyNo = (search: StrongerSearch, { obstacles = [] }: CheckReport): string =>
  String(obstacles.find((each) => each.search === search)?.reason)

const assumes = ({ assumed = [] }: CheckReport, kind: string): boolean => assumed.some((each) => each.kind === kind)

async function checkTrapped(way: Trap['way'], build: (trap: Trap) => Protocol, options: CheckOptions = {}, sizes = {}) {
  const trap = new Trap(way)
  const report = await checkAt(sizes, build(trap), { threads: 1, ...options })
  assert.ok(trap.sprung > 0, 'no search has reached the trap')
  return report
}

for (const way of ways) {
  test(`a check holds although a trial of macro steps ${way}`, async () => {
    const report = await checkTrapped(
      way,
      (trap) => log(trap, 2),
      { reductions: 'auto' },
      { first: 100, some: 100, portion: 100 },
    )
    assert.equal(report.verdict, 'holds')
  })

  test(`an \`unknown\` says that the model without \`fifo\` ${way}`, async () => {
    const report = await checkTrapped(way, (trap) => commits(trap, 2, 6), { states: 50 })
    assert.equal(report.verdict, 'unknown')
    assert.match(whyNo('looserModel', report), way === 'loops' ? endless : /may fail/)
  })

  test(`a check holds although a machine ${way} on a duplicate that only message sets have`, async () => {
    const report = await checkTrapped(way, oneJob)
    assert.equal(report.verdict, 'holds')
    // Sets that have failed on a duplicate count the copies, and links send that message only once.
    assert.equal(report.properties.safe.anyMessages, true)
  })

  test(`a property that ${way} beyond the bound is not violated there`, async () => {
    // After a timeout, the other states beyond the bound are not judged.
    const { safe, small } = (await checkTrapped(way, counter)).properties
    assert.equal(safe.verdict, way === 'loops' ? 'unknown' : 'holds')
    assert.notEqual(small.verdict, 'holds')
  })

  test(`a check keeps the dates if a machine ${way} at other ones`, async () => {
    const report = await checkTrapped(way, earlyReader, { states: 50 })
    assert.ok(assumes(report, 'datesKept'))
    assert.equal(report.verdict, 'unknown')
  })

  test(`\`growing\` is refused if a machine ${way} with larger numbers`, async () => {
    await assert.rejects(check(fewTerms(new Trap(way))), /`growing` does not fit term/)
  })

  longTest(`a violation is reported although a trial for its explanation ${way}`, async () => {
    const { verdict, properties } = await checkTrapped(way, inStep)
    assert.deepEqual([verdict, properties.low.trace?.steps.length], ['violated', 3])
  })

  test(`liveness stays unknown if a machine ${way} in the search without the bound`, async () => {
    assert.equal((await checkTrapped(way, lossyPings)).verdict, 'unknown')
  })

  longTest(`a check ends although a step ${way} in the tables of a proof`, async () => {
    const report = await checkTrapped(way, oneLeader, { states: 200_000 })
    if (way === 'throws') assert.equal(report.verdict, 'holds')
    else assert.match(whyNo('proofs', report), endless)
  })

  longTest(`a check holds although a trial of a named partial order ${way}`, async () => {
    const report = await checkTrapped(way, (trap) => log(trap, 2), { reductions: { partialOrder: true } })
    assert.equal(report.verdict, 'holds')
  })

  longTest(`a check holds although the trials of all reductions meet code that ${way}`, async () => {
    assert.equal((await checkTrapped(way, log, { reductions: 'auto', threads: 2 })).verdict, 'holds')
  })

  longTest(`a doubt ends although a machine ${way} under an undeclared fault`, async () => {
    const { faults } = await doubt(commits(new Trap(way), 1, 2), { threads: 1, wider: false, expect: [] })
    const { outcome, text } = faults.find(({ name }) => /duplicat/.test(name))!
    assert.equal(outcome, way === 'loops' ? 'undecided' : 'breaks', text)
  })
}

test('an `unknown` says that a trial of macro steps does not end', async () => {
  const report = await checkTrapped(
    'loops',
    log,
    { reductions: 'auto', states: 3000 },
    { first: 100, some: 100, portion: 100 },
  )
  assert.match(whyNo('macroSteps', report), endless)
})

test('a search that is dropped inside an async function leaves the process as it was', async () => {
  const counting = (index: number) => send('gate1', { type: 'numbered', index })
  const gate = createMachine({
    initial: 'first',
    states: {
      first: { on: { numbered: { target: 'second', actions: send('api1', ({ event }) => event) } } },
      second: {},
    },
  })
  const handler = fromAsync({}, async (_, { index }: { type: string; index: number }) => {
    const rejected = index > 1 ? Promise.reject(new Error('never handled')) : undefined
    await null
    while (rejected);
  })
  const globals = () => [Date, Math.random, setTimeout, console, process.emit, process.nextTick, Error.stackTraceLimit]
  const ordered = protocol({
    name: 'Only the first',
    nodes: {
      source: { machine: createMachine({ entry: [counting(1), counting(2)] }) },
      gate: { machine: gate },
      api: { machine: handler },
      idle: { machine: createMachine({ on: { ping: { actions: send('gate1', { type: 'ping' }) } } }) },
    },
    network: { order: 'fifo' },
    inputs: { idle: [{ event: { type: 'ping' }, max: 'unbounded' }] },
    properties: ({ always }) => ({ safe: always(({ gate }) => gate[0].status === 'active') }),
  })
  const plain = { states: 50, reductions: 'none' } as const
  const first = await check(ordered, plain)
  const before = globals()
  assert.match(whyNo('looserModel', await check(ordered, { states: 50 })), endless)
  assert.deepEqual(globals(), before)
  const again = await check(ordered, plain)
  assert.deepEqual([again.verdict, again.statistics.generated], [first.verdict, first.statistics.generated])
})

longTest('a loop that allocates is dropped before the heap is full', async () => {
  assert.equal((await checkTrapped('allocates', oneJob)).verdict, 'holds')
})

longTest('a search is dropped in a worker thread, too', async () => {
  const worker = new Worker(new URL('./inWorker.js', import.meta.url))
  assert.deepEqual(await once(worker, 'message'), [{ verdict: 'holds', hasSprung: true }])
})

longTest('steps that are slower than the first limit cost no search', async () => {
  const slowly = (): true => {
    for (const until = now() + 1200; now() < until;);
    return true
  }
  const report = await check(oneJob(Object.assign(new Trap('throws'), { unless: slowly })))
  assert.deepEqual([report.verdict, report.properties.safe.anyMessages], ['holds', true])
})
