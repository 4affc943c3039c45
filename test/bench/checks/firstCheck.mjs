/** `node firstCheck.mjs BUILD`: prints what the README's example costs as the first check of a process. */
import { createRequire } from 'node:module'
import { join } from 'node:path'

const load = createRequire(join(process.argv[2], 'package.json'))
const { setup } = load('xstate')
const { broadcast, check, protocol } = load('./dist/api.cjs')

const server = setup({ delays: { timeout: 100 } }).createMachine({
  context: ({ input }) => input,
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
const costs = { seconds: (user + system) / 1e6, peakBytes: process.resourceUsage().maxRSS * 1024 }
console.log(JSON.stringify(costs))
