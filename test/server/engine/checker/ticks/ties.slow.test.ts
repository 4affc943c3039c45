/** Timers that are due in the same tick may fire in another order in real time. */

import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { assign, createMachine, raise } from 'xstate'
import { type Protocol, protocol, send, synchronous } from '../../../../../protocols/model/index.js'
import { jsonlOf } from '../../../../../server/common/exchange/recorded.js'
import { unknownSummaries } from '../../../../../server/common/wording/unknown/summary.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { ForgottenOrders, now } from '../../../../../server/engine/confinement/index.js'
import { SearchRunner } from '../../../../../server/engine/search/index.js'
import { Stopwatch } from '../../../../../server/engine/search/stopwatch.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'
import { extensions } from '../../../../../server/strategies/extensions.js'
import { walkOf } from '../../../../../server/tools/explorer/explore.js'
import { longTest, test } from '../../../../effort.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { NearMachines } from '../../../features/cluster/nearMachines.js'

const later = (type: string, delay: number) => raise({ type }, { delay }) as never
const logs = {
  guard: ({ event }: { event: { type: string } }) => event.type !== 'go',
  actions: assign({ log: ({ context, event }) => context.log + event.type }) as never,
}

/** With inputs at 0, 5 and 10 ms, the timers fire at 10 (E), 15 (B), 20 (A, D) and 25 (C). */
const five = (unit: number) =>
  protocol({
    name: 'Five timers',
    nodes: {
      node: {
        machine: createMachine({
          context: { log: '' },
          initial: 'first',
          on: { '*': logs },
          states: {
            first: { on: { go: { target: 'second', actions: [later('A', 2 * unit), later('E', unit)] } } },
            second: { on: { go: { target: 'third', actions: [later('B', unit), later('C', 2 * unit)] } } },
            third: {
              on: {
                go: { target: 'last', guard: ({ context }) => context.log.includes('E'), actions: later('D', unit) },
              },
            },
            last: {},
          },
        }),
      },
    },
    inputs: { node: [{ event: { type: 'go' }, max: 3 }] },
    timing: synchronous({ delta: unit }),
    fairness: { inputs: 'weak' },
    properties: ({ always, eventually, reachable }) => ({
      never: always(({ node }) => node[0].context.log !== 'EBADC'),
      found: reachable(({ node }) => node[0].context.log === 'EBADC'),
      'ends otherwise': eventually(({ node: [{ context }] }) => context.log.length === 5 && context.log !== 'EBADC'),
      'E is first': always(({ node }) => /^(E|$)/.test(node[0].context.log)),
    }),
  })

const verdicts = ({ properties }: Awaited<ReturnType<typeof check>>) =>
  Object.values(properties).map(({ verdict }) => verdict)

longTest('an order that needs a step between two ticks is found, with every kind of search', async () => {
  for (const options of [{}, { order: 'depth-first' }, { reductions: 'auto' }] as const) {
    const report = await check(five(10), options)
    assert.deepEqual(verdicts(report), ['violated', 'holds', 'violated', 'holds'])
    assert.equal(report.verdict, 'violated')
    assert.match(report.properties.never.text, /found with `tick: 5`/)
    assert.match(report.properties['E is first'].text, /due in the same tick makes no difference/)
  }
})

longTest('a check on a cluster knows of ties, too', async (t) => {
  const machines = new NearMachines()
  t.after(() => machines.remove())
  assert.equal((await machines.check(five(10), { only: ['never'] })).verdict, 'violated')
})

longTest('the run keeps its tick in the reference, in the explorer and as a log', async () => {
  const declared = five(10) as unknown as Protocol
  const trace = (await check(declared, { only: ['never'] })).properties.never.trace!
  assert.equal(trace.tick, 5)
  replay(declared.with({ timing: synchronous({ delta: 10, tick: 5 }) }), trace)
  assert.equal((await walkOf(declared, { from: trace })).at, trace.steps.length)
  const followed = await conforms(declared, readLog(jsonlOf(trace), 'run.jsonl'), { hidden: [] })
  assert.equal(Object.values(followed.properties)[0].verdict, 'holds')
})

test('if no tick is fine enough, or its search is cut, the verdict is unknown', async () => {
  const finest = await check(five(1), { only: ['never', 'found'] })
  assert.deepEqual(verdicts(finest), ['unknown', 'unknown'])
  assert.match(finest.properties.never.text, /multiply all times by 10/)
  const { distinct } = finest.statistics
  const cut = await check(five(10), { only: ['never'], states: distinct + 1 })
  assert.match(cut.properties.never.text, /^No violation was found in ticks of 10 ms.* Try `tick: 5`/)
  assert.equal(unknownSummaries(cut)[0].step, 'Set `tick: 5` in the timing.')
  assert.deepEqual([cut.verdict, cut.asExpected, cut.limits[0].limit], ['unknown', false, 'states'])
})

test('timers that are a whole number of ticks apart keep their order', async () => {
  // The third beat is set 10 ms before the timeout ends, by a chain of timers that began with it.
  const beating = createMachine({
    context: { beats: 0 },
    initial: 'idle',
    states: {
      idle: { on: { go: { target: 'waiting', actions: [later('timeout', 30), later('beat', 10)] } } },
      waiting: {
        on: {
          beat: { actions: [assign({ beats: ({ context }) => context.beats + 1 }), later('beat', 10)] },
          timeout: 'over',
        },
      },
      over: {},
    },
  })
  const report = await check(
    protocol({
      name: 'A heartbeat',
      nodes: { node: { machine: beating } },
      inputs: { node: [{ event: { type: 'go' }, max: 1 }] },
      timing: synchronous({ delta: 10 }),
      properties: ({ always }) => ({ 'two beats': always(({ node }) => node[0].context.beats <= 2) }),
    }),
  )
  assert.equal(report.verdict, 'holds')
})

test('if only timers cause steps, no step falls between two ticks', async () => {
  const waiting = createMachine({
    context: { log: '' },
    entry: later('A', 20),
    on: { go: { actions: later('B', 10) }, '*': logs },
  })
  const report = await check(
    protocol({
      name: 'Instant messages',
      nodes: {
        node: { machine: waiting },
        starter: { machine: createMachine({ after: { 10: { actions: send('node1', { type: 'go' }) } } }) },
      },
      timing: synchronous({ delta: 0 }),
      properties: ({ always }) => ({ 'A is first': always(({ node }) => node[0].context.log !== 'B') }),
    }),
  )
  assert.equal(report.verdict, 'holds')
})

longTest(
  'a resumed check has its own time for finer ticks, and keeps its checkpoint until they are searched',
  async (t) => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-ticks-'))
    t.after(() => fs.rmSync(folder, { recursive: true }))
    const checkpoint = path.join(folder, 'search')
    const two = five(10).with({
      nodes: { node: { count: 2 } },
      properties: ({ always }) => ({ never: always(({ node }) => node[0].context.log !== 'EBADC') }),
    }) as unknown as Protocol

    const searchForAnHour = async () => {
      const runner = await SearchRunner.begin(
        extensions,
        two,
        { checkpoint },
        new ForgottenOrders(['node1', 'node2']),
        false,
        new Stopwatch(now() - 3_600_000),
      )
      await runner.run()
      await runner.save()
      runner.close()
    }

    await searchForAnHour()
    const resumed = await check(two, { checkpoint, seconds: 600 })
    assert.ok(resumed.statistics.seconds > 3600)
    assert.deepEqual([resumed.verdict, fs.readdirSync(folder)], ['violated', []])

    await searchForAnHour()
    // A fast machine may finish before it notices the interruption.
    const { verdict } = await check(two, { checkpoint, signal: AbortSignal.abort() })
    assert.equal(fs.existsSync(checkpoint), verdict === 'unknown')
  },
)
