/** The speed of small steps in a warm process: token rings that count, beside a plain event loop, and Raft's heartbeats. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { RatioGoals } from '../checks/against.js'
import { builds, isSelected, otherBuild } from '../checks/arguments.js'
import { printHeader, printRow } from '../checks/table.js'
import { atLeast } from './goals.js'
import type { Speed } from './measure.js'
import type { RingKind } from './rings.js'

interface Work {
  readonly kind: RingKind | 'raft'
  readonly nodes: number
  readonly duration: number
}

const rows: Record<string, Work> = {
  'ring-of-5': { kind: 'context', nodes: 5, duration: 300_000 },
  'ring-of-500': { kind: 'context', nodes: 500, duration: 3000 },
  'ring-counter-in-messages': { kind: 'messages', nodes: 5, duration: 300_000 },
  'ring-timers-and-invariant': { kind: 'timers', nodes: 5, duration: 100_000 },
  'raft-heartbeats': { kind: 'raft', nodes: 5, duration: 4 * 3_600_000 },
}

/** For the ratio of the speeds, against release 0.7.0. */
const goalsOf = ({ kind }: Work): Partial<RatioGoals> => (kind === 'raft' ? { must: 1 } : { must: 1.5, aim: 4 })

function measured(build: string, { kind, nodes, duration }: Work): Speed {
  const words = [join(import.meta.dirname, 'measure.js'), build, kind, String(nodes), String(duration)]
  return JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' }))
}

const rateOf = ({ events, seconds }: Speed): number => events / seconds
const rateText = (speed: Speed): string => Math.round(rateOf(speed)).toLocaleString('en')

function cellsAgainst(own: Speed, other: Speed, work: Work): string[] {
  assert.equal(own.hash, other.hash, 'the builds simulate different runs')
  return [rateText(other), atLeast(rateOf(own) / rateOf(other), goalsOf(work))]
}

export function printSmallSteps(): void {
  const selected = Object.entries(rows).filter(([name]) => isSelected(name))
  if (selected.length === 0) return
  const columnsAgainst = otherBuild ? [otherBuild, 'against it'] : []
  printHeader('Small steps: events per CPU second.', ['work', 'speed', 'plain event loop', ...columnsAgainst])
  for (const [name, work] of selected) {
    const [own, other] = builds.map((build) => measured(build, work))
    const plain = work.kind === 'raft' ? '' : rateText(measured('plain', work))
    printRow([`\`${name}\``, rateText(own), plain, ...(other ? cellsAgainst(own, other, work) : [])])
  }
}
