/** Simulations in a Node program, with threads that load the protocol from a module. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { poisson, seconds, workload } from '../../../../protocols/model/index.js'
import { simulate, sweep } from '../../../../server/api.js'
import * as dice from '../../../models/diceCampaign.js'
import { options, protocol } from '../../../models/raftCampaign.js'

const module = new URL('../../../models/raftCampaign.js', import.meta.url)
const campaign = { ...options, duration: seconds(5), runs: 30, seed: 7 }

test('a Node program: threads that load the protocol from a module come to the same', async () => {
  const alone = await simulate(protocol, campaign)
  const shared = await simulate(protocol, { ...campaign, threads: 2, module })
  assert.equal(alone.statistics.threads, 1)
  assert.equal(shared.statistics.threads, 2)
  assert.deepEqual(shared.runs, alone.runs)
  assert.deepEqual(shared.metrics, alone.metrics)
})

test('a sweep of a Node program is shared, too', async () => {
  const points = { ...campaign, parameter: 'seconds', values: [{ options: { duration: seconds(2) } }] }
  const alone = await sweep(protocol, points)
  const shared = await sweep(protocol, { ...points, threads: 2, module })
  assert.deepEqual(shared.points, alone.points)
})

test('a thread takes no part after the program has changed a value that a property captures', async () => {
  const shared = { runs: 3, threads: 2, module: new URL('../../../models/diceCampaign.js', import.meta.url) }
  assert.equal((await simulate(dice.protocol, shared)).statistics.threads, 2)
  dice.limits.max = 6
  const warned = once(process, 'warning')
  assert.equal((await simulate(dice.protocol, shared)).statistics.threads, 1)
  assert.match((await warned)[0].message, /the protocol has other values/)
})

test('if other threads cannot help, a warning gives the reason, and all runs are made', async () => {
  const short = { ...campaign, duration: seconds(1), runs: 3, threads: 2 }
  const warning = async (simulation: () => ReturnType<typeof simulate>) => {
    const warned = once(process, 'warning')
    const { count, statistics } = await simulation()
    assert.deepEqual([count, statistics.threads], [3, 1])
    return ((await warned) as [Error])[0].message
  }
  const named = await warning(() => simulate(protocol, short))
  assert.match(named, /threads is 2, but only one thread simulates Raft\. .* exports the protocol as "protocol"/)
  const other = new URL('../../../models/gossip.js', import.meta.url)
  const exported = await warning(() => simulate(protocol, { ...short, module: other }))
  assert.match(exported, /does not take part .*gossip\.js exports no "protocol"/)
  const event = () => ({ type: 'propose', value: 'another' }) as const
  const busy = workload.open({ to: 'leader', arrivals: poisson(20), event })
  const text = await warning(() => simulate(protocol, { ...short, duration: seconds(5), workload: busy, module }))
  assert.match(text, /its run differs for the same seed/)
})
