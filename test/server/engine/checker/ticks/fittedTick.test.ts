/** The default tick also divides the delays that are known only once a step sets them. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { assign, createMachine, raise } from 'xstate'
import { type Protocol, protocol, synchronous } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { runOf } from '../../../../../server/features/doubt/examiner.js'
import { Walk } from '../../../../../server/tools/explorer/index.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { longTest, test } from '../../../../effort.js'
import { assertSame, NearMachines } from '../../../features/cluster/nearMachines.js'

function waitingFor(delays: readonly number[], tick?: number): Protocol {
  const machine = createMachine({
    context: { round: 0 },
    initial: 'waiting',
    states: {
      waiting: {
        entry: raise({ type: 'due' }, { delay: ({ context }) => delays[context.round] }),
        on: {
          due: [
            { guard: ({ context }) => context.round === delays.length - 1, target: 'done' },
            { target: 'waiting', reenter: true, actions: assign({ round: ({ context }) => context.round + 1 }) },
          ],
        },
      },
      done: {},
    },
  })
  return protocol({
    name: 'Backoff',
    nodes: { client: { machine } },
    timing: synchronous({ delta: 100, tick }),
    properties: ({ always }) => ({ waits: always(({ client }) => client[0].matches('waiting')) }),
  }) as never
}

test('a check begins again with the common divisor, and its counterexample can be followed', async () => {
  for (const [delays, tick] of [
    [[250], 50],
    [[100, 50, 30], 10],
  ] as const) {
    const fitted = waitingFor(delays)
    const trace = (await check(fitted)).properties.waits.trace!
    assert.equal(trace.tick, tick)
    assert.deepEqual(trace.steps, (await check(waitingFor(delays, tick))).properties.waits.trace!.steps)
    assert.equal(new Walk(fitted, 'waits', trace).follow(trace, trace.steps.length), trace.steps.length)
  }
})

test('a replay begins again, too', async () => {
  const fitted = waitingFor([250])
  const run = runOf((await check(fitted)).properties.waits.trace!)!
  assert.equal((await replay(fitted, run)).properties.waits.verdict, 'violated')
})

test('no tick divides a fraction of a millisecond', async () => {
  await assert.rejects(check(waitingFor([112.5])), /112\.5 ms, but ticks are whole milliseconds: round the delay/)
})

longTest('workers and checkpoints use the finer tick', async (context) => {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  const short = waitingFor([100, 50, 30])
  assertSame(await machines.check(short, {}), await check(short))

  const long = waitingFor([100, 50, 30, 300_000]).with({ properties: ({ always }) => ({ waits: always(() => true) }) })
  const options = { checkpoint: join(machines.folder, 'checkpoint'), threads: 1 }
  const stop = new AbortController()
  await check(long, { ...options, signal: stop.signal, progress: ({ distinct }) => distinct > 100 && stop.abort() })
  assert.ok(existsSync(options.checkpoint))
  const { verdict, statistics } = await check(long, options)
  // One state for each tick of 10 ms, one for each firing, and the first.
  assert.deepEqual([verdict, statistics.distinct], ['holds', 30_018 + 4 + 1])
})
