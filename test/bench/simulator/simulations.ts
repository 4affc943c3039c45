/** The part `simulations`: what an event costs, how costs grow, and the time of published results. */
import assert from 'node:assert/strict'
import type { RatioGoals } from '../checks/against.js'
import { builds, isSelected } from '../checks/arguments.js'
import { printHeader, printRow } from '../checks/table.js'
import { yardstick } from '../checks/yardstick.js'
import { type CellCost, cellCost, type Work } from './cellCost.js'
import { atLeast, atMost } from './goals.js'
import { ticketsInSimPy } from './simPy.js'
import { printSmallSteps } from './smallSteps.js'

const raftLoad = (seconds: number): Work => ({
  model: 'test/models/speed/raft-load',
  names: 'load, raft',
  call: `simulate(raft, load(${1000 * seconds}))`,
})

const gossip = (nodes: number): Work => ({
  model: 'test/models/speed/gossip',
  names: 'gossip, load',
  call: `simulate(gossip(${nodes}), load(30_000))`,
})

const tickets = (seconds: number): Work => ({
  model: 'test/models/speed/tickets',
  names: 'busy, load',
  call: `simulate(busy, { ...load(${1000 * seconds}), only: ['answered'] })`,
})

type Cost = Pick<CellCost, 'seconds' | 'events'>

const microsPerEvent = ({ seconds, events = Number.NaN }: Cost): number => (1e6 * seconds) / events
const megabytes = ({ peakBytes }: CellCost): string => `${Math.round(peakBytes / 1e6)} MB`

const costText = (cost: Cost): string =>
  `${cost.seconds.toFixed(2)} s` +
  (cost.events ? `, ${cost.events.toLocaleString('en')} events of ${microsPerEvent(cost).toFixed(1)} µs` : '')

/** Both sizes follow a run of the small one, because V8's warm-up would flatter the ratio. */
function tenTimes(small: Work, large: Work, must: number): string[] {
  const [before, after] = [small, large].map((work) => cellCost({ ...work, warmUp: small.call }))
  const [own, other] = [after, before].map((cost) => `${costText(cost)}, ${megabytes(cost)}`)
  return [own, `a tenth: ${other}`, `times the time: ${atMost(after.seconds / before.seconds, { must, aim: 10 })}`]
}

function againstSimPy(seconds: number, goals: RatioGoals): string[] {
  const [own, peer] = [cellCost(tickets(seconds)), ticketsInSimPy(1000 * seconds)]
  const text = (cost: Cost & Pick<CellCost, 'latency'>) => `${costText(cost)}, latency ${cost.latency?.toFixed(1)} ms`
  if (!peer) return [text(own), '`python3` cannot import `simpy`', '']
  return [text(own), `${peer.version}: ${text(peer)}`, `times the time: ${atMost(own.seconds / peer.seconds, goals)}`]
}

/** @param goals for the ratio of the speeds, against release 0.7.0 */
function againstOtherBuild(work: Work, own: CellCost, goals: Partial<RatioGoals> | undefined): string[] {
  if (!builds[1]) return ['', '']
  const other = cellCost(work, builds[1])
  assert.equal(own.hash, other.hash, 'the builds simulate different runs')
  return [`${builds[1]}: ${costText(other)}`, `times as fast: ${atLeast(other.seconds / own.seconds, goals)}`]
}

const rows: Record<string, () => string[]> = {
  'raft-load'() {
    const own = cellCost(raftLoad(60))
    return [costText(own), ...againstOtherBuild(raftLoad(60), own, { must: 2.5, aim: 5 })]
  },
  'ten-times-duration': () => tenTimes(raftLoad(12), raftLoad(120), 12),
  'ten-times-nodes': () => tenTimes(gossip(500), gossip(5000), 15),
  'guide-long': () => againstSimPy(1200, { must: 1, aim: 0.4 }),
  'guide-short': () => againstSimPy(120, { must: 4, aim: 2 }),
}

interface LargeRow {
  readonly work: Work
  /** In Y. */
  readonly goals?: Partial<RatioGoals>
  /** See {@link againstOtherBuild}. */
  readonly speedUp?: RatioGoals
  readonly maxGigabytes?: number
}

const paper = (notebook: string, name: string, args: string): Work => ({
  model: `notebooks/papers/${notebook}`,
  names: name,
  call: `${name}(${args})`,
})

const goals = { must: 2, aim: 0.3 }
const speedUp = { must: 1.5, aim: 4 }
const largeRows: Record<string, LargeRow> = {
  'paper-backoff': { work: paper('backoff-and-jitter', 'contend', '[100], 100'), goals, speedUp },
  'paper-election': { work: paper('raft-election-times', 'elect', '[1, 2]'), goals, speedUp },
  'paper-retry-storm': { work: paper('metastable-retries', 'serve', '[280], 60_000, true'), goals, speedUp },
  'paper-multi-paxos': { work: paper('multi-paxos-leader', 'saturate', '9'), goals, speedUp: { must: 1.8, aim: 5 } },
  'paper-two-choices': { work: paper('two-choices', 'balance', '2, [0.9], 10_000_000') },
  'gossip-10000': { work: gossip(10_000), goals: { must: 2 }, maxGigabytes: 1 },
}

const selected = Object.entries(rows).filter(([name]) => isSelected(name))
const large = Object.entries(largeRows).filter(([name]) => isSelected(name))

if (selected.length > 0) printHeader('Simulations: CPU time of all threads.', ['work', 'cost', 'against', 'ratio'])
for (const [name, cellsOf] of selected) printRow([`\`${name}\``, ...cellsOf()])

printSmallSteps()

if (large.length > 0) {
  const y = yardstick()
  if (!y) console.log('Install spin and gcc to measure Y. Without it, the goals cannot be judged.')
  const columns = ['work', 'cost', 'in Y', 'peak memory in GB', 'against', 'ratio']
  printHeader('Simulations at the size of a paper.', columns)
  for (const [name, { work, goals, speedUp, maxGigabytes }] of large) {
    const cost = cellCost(work)
    const memory = atMost(cost.peakBytes / 1e9, maxGigabytes ? { must: maxGigabytes } : {})
    const inY = y ? atMost(cost.seconds / y, goals) : ''
    printRow([`\`${name}\``, costText(cost), inY, memory, ...againstOtherBuild(work, cost, speedUp)])
  }
}
