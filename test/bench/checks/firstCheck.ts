/** `node firstCheck.js BUILD`: prints what the README's example costs as the first check of a process. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Costs } from './against.js'

const load = createRequire(join(process.argv[2], 'package.json'))
const { setup }: typeof import('xstate') = load('xstate')
const { broadcast, check, protocol }: typeof import('../../../server/api.js') = load('./dist/api.cjs')

const server = setup({ delays: { timeout: 100 } }).createMachine({
  context: ({ input }) => input as object,
  initial: 'waiting',
  states: {
    waiting: { after: { timeout: 'leading' }, on: { lead: 'following' } },
    leading: { entry: broadcast({ type: 'lead' }) },
    following: {},
  },
})
const election = protocol({
  name: 'Who leads?',
  nodes: { server: { machine: server, count: 2 } },
  properties: ({ always }) => ({
    'one leader': always(({ server }) => server.filter((node) => node.matches('leading')).length <= 1),
  }),
})

const before = process.cpuUsage()
const { verdict } = await check(election, { threads: 1 })
const { user, system } = process.cpuUsage(before)
if (verdict !== 'violated') throw new Error(`The verdict is ${verdict}.`)
const costs: Costs = { seconds: (user + system) / 1e6, peakBytes: process.resourceUsage().maxRSS * 1024 }
console.log(JSON.stringify(costs))
