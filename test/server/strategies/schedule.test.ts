import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Attempt } from '../../../server/engine/checker/attempts/attempt.js'
import type { ModelProfile } from '../../../server/engine/checker/attempts/portfolio/profile.js'
import {
  isWithinHeadStart,
  nextTurn,
  type PortfolioEntry,
} from '../../../server/engine/checker/attempts/portfolio/schedule.js'
import { thresholds } from '../../../server/engine/checker/attempts/thresholds.js'
import { strategies } from '../../../server/strategies/index.js'

const { portion } = thresholds
const attempt = { thresholds, options: {} } as Attempt

const profileOf = (portions: number, more: Partial<ModelProfile> = {}) =>
  ({
    values: 'bounded',
    network: 'bounded',
    states: 2000,
    growth: 1.1,
    work: portions * portion,
    ...more,
  }) as ModelProfile

/** @param portions the work of the strategies that apply */
function next(profile: ModelProfile, portions: Record<string, number>, own = attempt): string {
  const rows = strategies.filter(({ name }) => name in portions)
  const entries = rows.map((row) => ({ row, strategy: { work: portions[row.name] * portion } }) as PortfolioEntry)
  return nextTurn(entries, profile, own)?.row.name ?? 'full'
}

test('the full search goes alone at first, unless that can show nothing new or would use up a limit', () => {
  assert.ok(isWithinHeadStart(profileOf(3), attempt))
  assert.ok(!isWithinHeadStart(profileOf(5), attempt))
  assert.ok(!isWithinHeadStart(profileOf(2, { values: 'endless' }), attempt))
  assert.ok(!isWithinHeadStart(profileOf(0.1, { network: 'piling', states: 20_000 }), attempt))
  assert.ok(!isWithinHeadStart(profileOf(0.1), { ...attempt, options: { states: 10_000 } }))
})

test('random runs go alone for their head start, which is longer in a growing model', () => {
  const others = { mishaps: 0, persuasion: 200 }
  assert.equal(next(profileOf(2, { values: 'endless' }), { randomRuns: 20, ...others }), 'randomRuns')
  assert.equal(next(profileOf(2, { values: 'endless' }), { randomRuns: 30, ...others }), 'mishaps')
  assert.equal(next(profileOf(5), { randomRuns: 2, ...others }), 'randomRuns')
  assert.equal(next(profileOf(5), { randomRuns: 20, ...others }), 'full')
})

test('near its limit on states, the full search waits for a prover, and the longer the higher that limit is', () => {
  const nextWith = (states: number) => {
    const row = strategies.find(({ name }) => name === 'links')!
    const entry = { row, strategy: { work: 100 * portion, proves: true } } as PortfolioEntry
    return nextTurn([entry], profileOf(1, { states: states / 2 }), { ...attempt, options: { states } })?.row.name
  }
  assert.equal(nextWith(20_000), 'links')
  assert.equal(nextWith(4000), undefined)
})

test('in the long run, each strategy has the share of its weight, and nobody starves', () => {
  for (const [column, values] of (['bounded', 'endless'] as const).entries()) {
    const work: Record<string, number> = Object.fromEntries(strategies.map(({ name }) => [name, 0]))
    const full = 200
    for (let name = ''; (name = next(profileOf(full, { values }), work)) !== 'full';) work[name]++
    for (const { name, weights, headStart } of strategies)
      assert.equal(work[name], Math.floor(full * weights[column]) + (headStart?.[column] ?? 0), name)
  }
})
