/** The speed of simulations whose machines count, beside a plain event loop, and how their costs grow. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { RatioGoals } from '../checks/against.js'
import { builds, isSelected, otherBuild } from '../checks/arguments.js'
import { printHeader, printRow } from '../checks/table.js'
import type { Speed } from './measure.js'
import type { RingKind } from './rings.js'

interface Work {
  readonly kind: RingKind | 'raft'
  readonly nodes: number
  readonly duration: number
  /** For the ratio of the speeds, against release 0.5.0. */
  readonly goals?: RatioGoals
}

const rows: Record<string, Work> = {
  'ring-of-5': { kind: 'context', nodes: 5, duration: 300_000, goals: { must: 3, aim: 10 } },
  'large-ring': { kind: 'context', nodes: 500, duration: 3000, goals: { must: 3, aim: 10 } },
  'counter-in-messages': { kind: 'messages', nodes: 5, duration: 300_000, goals: { must: 5, aim: 20 } },
  'timers-and-invariant': { kind: 'timers', nodes: 5, duration: 100_000 },
  'simulated-raft': { kind: 'raft', nodes: 5, duration: 4 * 3_600_000, goals: { must: 1, aim: 1.5 } },
}

function measured(build: string, { kind, nodes, duration }: Work): Speed {
  const words = [join(import.meta.dirname, 'measure.js'), build, kind, String(nodes), String(duration)]
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' }))
}

const rateOf = ({ events, seconds }: Speed): number => events / seconds
const rateText = (speed: Speed): string => Math.round(rateOf(speed)).toLocaleString('en')
const judged = (isMet: boolean): string => (isMet ? 'met' : 'missed')

function cellsAgainst(own: Speed, other: Speed, goals?: RatioGoals): string[] {
  assert.equal(own.hash, other.hash, 'the builds simulate different runs')
  const ratio = rateOf(own) / rateOf(other)
  const ofGoals = Object.entries(goals ?? {}).map(([name, goal]) => `${name} ${goal}: ${judged(ratio >= goal)}`)
  return [rateText(other), ratio.toFixed(2) + (goals ? ` (${ofGoals.join('; ')})` : '')]
}

const columnsAgainst = otherBuild ? [otherBuild, 'against it'] : []
printHeader('Simulations: events per CPU second.', ['work', 'speed', 'plain event loop', ...columnsAgainst])
for (const [name, work] of Object.entries(rows)) {
  if (!isSelected(name)) continue
  const [own, other] = builds.map((build) => measured(build, work))
  const plain = work.kind === 'raft' ? '' : rateText(measured('plain', work))
  printRow([`\`${name}\``, rateText(own), plain, ...(other ? cellsAgainst(own, other, work.goals) : [])])
}

if (isSelected('ten-times')) {
  printHeader('`ten-times` the duration, with the counter in the messages.', [
    'cost',
    '100,000 events',
    'a million',
    'ratio',
  ])
  const speeds = [60_000, 600_000].map((duration) => measured(builds[0], { kind: 'messages', nodes: 5, duration }))
  const print = (name: string, most: number, costOf: (speed: Speed) => number) => {
    const [short, long] = speeds.map(costOf)
    const ratio = `${(long / short).toFixed(2)} (must ${most}: ${judged(long <= most * short)})`
    printRow([name, short.toFixed(1), long.toFixed(1), ratio])
  }
  print('CPU seconds', 12, ({ seconds }) => seconds)
  print('peak memory in MB', 2, ({ peakBytes }) => peakBytes / 1e6)
}
