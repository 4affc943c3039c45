/**
 * What a feature of a protocol costs a check: the processor time for each state, over that of the same model without
 * the feature. `node features.js [CASE...]` runs each check in a process of its own, on one thread.
 */

import { execFileSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { type Protocol, readClock, synchronous } from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/check.js'
import { edited } from '../../models/form.js'
import { ask, service } from '../../models/service.js'
import { twoPhaseCommit } from '../../models/twoPhaseCommit.js'

const merge = createRequire(import.meta.url)('lodash/merge')

interface Case {
  readonly protocol: () => unknown
  /** The case without the feature, and the largest ratio to it that is wanted. */
  readonly goal?: readonly [plain: string, ratio: number]
}

const cases: Record<string, Case> = {
  service: { protocol: () => service(10) },
  liveness: {
    goal: ['service', 2.5],
    protocol: () =>
      service(10).with({
        properties: ({ leadsTo }) => ({
          answered: leadsTo(
            ({ client }) => client[0]!.matches('waiting'),
            ({ client }) => client[0]!.matches('idle'),
          ),
        }),
      }),
  },
  when: {
    goal: ['service', 3],
    protocol: () =>
      service(10).with({
        inputs: { client: [{ ...ask, when: ({ client }) => client.some(({ context }) => context.round < 9) }] },
      }),
  },
  capacity: {
    goal: ['service', 3],
    protocol: () => service(10).with({ capacity: { server: { queue: 1, refuse: 'full' } } }),
  },
  // With a tick of 1 ms, no search with a finer one follows.
  skew: {
    goal: ['service', 2.5],
    protocol: () => service(6, readClock).with({ timing: synchronous({ delta: 1, tick: 1, skew: 0 }) }),
  },
  growing: {
    goal: ['service', 2.5],
    protocol: () =>
      service(7).with({
        inputs: { client: [ask], server: [{ event: { type: 'elect' }, max: 'unbounded' }] },
        growing: { keys: ['term', 'stamp'], apart: 1 },
      }),
  },
  spread: { protocol: () => edited((form, key) => ({ ...form, [key]: { n: form[key]!.n + 1 } })) },
  // Code that may write without an error gets values that trap writes.
  traps: {
    goal: ['spread', 3],
    protocol: () => edited((form, key) => ({ ...form, [key]: merge({}, form[key], { n: form[key]!.n + 1 }) })),
  },
  // It does write, so its steps run on copies.
  writes: {
    goal: ['spread', 3],
    protocol: () => edited((form, key) => merge({ ...form }, { [key]: { n: form[key]!.n + 1 } })),
  },
  commit: { protocol: () => twoPhaseCommit(7).with({ network: { duplication: { max: 0 } } }) },
  termination: {
    goal: ['commit', 2.5],
    protocol: () =>
      twoPhaseCommit(7).with({
        network: { duplication: { max: 0 } },
        fairness: { inputs: 'weak' },
        properties: ({ eventually }) => ({
          decided: eventually(({ rm }) => rm.every((node) => node.matches('committed') || node.matches('aborted'))),
        }),
      }),
  },
}

interface Cost {
  readonly states: number
  readonly seconds: number
  readonly bytes: number
}

async function costOf(name: string): Promise<Cost> {
  const checked = cases[name]!.protocol() as Protocol
  const before = process.cpuUsage()
  const { verdict, statistics } = await check(checked, { complete: true, threads: 1, reductions: {} })
  const { user, system } = process.cpuUsage(before)
  if (verdict !== 'holds') throw new Error(`${name}: ${verdict}`)
  return { states: statistics.distinct, seconds: (user + system) / 1e6, bytes: statistics.memoryBytes }
}

const costs: Record<string, Cost> = {}
const measured = (name: string): Cost =>
  (costs[name] ??= JSON.parse(
    execFileSync(process.execPath, [fileURLToPath(import.meta.url), '--alone', name], { encoding: 'utf8' }),
  ))

function row(name: string) {
  const { states, seconds, bytes } = measured(name)
  const own = { case: name, states, 'cpu s': seconds.toFixed(2), 'bytes/state': (bytes / states).toFixed(1) }
  const { goal } = cases[name]!
  if (!goal) return own
  const [against, most] = goal
  const plain = measured(against)
  const ratio = seconds / states / (plain.seconds / plain.states)
  return { ...own, against, ratio: ratio.toFixed(2), wanted: `at most ${most}`, reached: ratio <= most }
}

const names = process.argv.slice(2)
if (names[0] === '--alone') console.log(JSON.stringify(await costOf(names[1]!)))
else console.table((names.length > 0 ? names : Object.keys(cases)).map(row))
