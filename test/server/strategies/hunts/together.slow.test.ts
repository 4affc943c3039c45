/** Several hunters give one report: what the first one finds, and what all of them have covered. */
import assert from 'node:assert/strict'
import { MessageChannel } from 'node:worker_threads'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { Channel, serve } from '../../../../server/common/threads/channel.js'
import type { CheckReport } from '../../../../server/common/wire/report.js'
import { type CheckOptions, check, checkWith } from '../../../../server/engine/checker/index.js'
import {
  type HunterPool,
  type HuntTask,
  huntTogether,
  serveHunter,
} from '../../../../server/strategies/hunts/threads/together.js'
import { longTest, test } from '../../../effort.js'
import { plantedMistakes } from '../../../models/planted/planted.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { replay } from '../../../oracles/reference/replay.js'

/** Hunters in this thread, which are asked and answer by messages like those of other threads. */
function poolOf(protocol: Protocol, options: CheckOptions, started: (count: number) => void): HunterPool {
  const channels: MessageChannel[] = []
  return {
    maxThreads: 32,
    start: (count) => {
      started(count)
      return Array.from({ length: count }, async () => {
        const ports = new MessageChannel()
        channels.push(ports)
        serve(ports.port1, serveHunter(protocol, options))
        return new Channel<HuntTask, CheckReport>(ports.port2)
      })
    },
    end: () => {
      for (const { port1 } of channels) port1.close()
    },
  }
}

longTest('hunters that find nothing give one report of all, which is unknown', async () => {
  const protocol = twoPhaseCommit(6) as unknown as Protocol
  const stop = new AbortController()
  const options = { order: 'hunt', threads: 3, seed: 11, signal: stop.signal } as const
  const pool = poolOf(protocol, options, () => setTimeout(() => stop.abort(), 2000))
  const report = await checkWith({ hunters: huntTogether.bind(undefined, pool) }, protocol, options)
  assert.equal(report.verdict, 'unknown')
  const { hunt } = report.statistics
  assert.equal(hunt?.threads, 3)
  assert.equal(hunt.seed, 11)
  assert.equal(
    hunt.members.reduce((sum, { runs }) => sum + runs, 0),
    hunt.runs,
  )
  assert.match(report.properties.consistent!.text, /in 3 threads/)
})

test('the first violation ends all hunters, and can be followed', async () => {
  const { protocol, property } = plantedMistakes.find(({ name }) => name.startsWith('Paxos'))!
  const options = { order: 'hunt', threads: 2, only: [property], seconds: 600 } as const
  const pool = poolOf(protocol, options, () => {})
  const report = await checkWith({ hunters: huntTogether.bind(undefined, pool) }, protocol, options)
  const { verdict, trace } = report.properties[property]!
  assert.equal(verdict, 'violated')
  replay(protocol, trace!)
  const { foundBy } = report.statistics.hunt!
  assert.ok(foundBy && [1, 2].includes(foundBy.seed))
  assert.deepEqual(report.limits, [])
})

longTest(
  'an ordinary check shares its work with a hunt, but only if its own levels will not get to the bug',
  async () => {
    const counter = createMachine({
      context: { count: 0 },
      on: { add: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
    })
    const upTo = (max: number) =>
      protocol({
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
