/** The laws, for `asIfSerial()`. The other random protocols have faults or plain machines, which it refuses. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import type { Protocol } from '../../../../protocols/model/index.js'
import { replay, synchronous } from '../../../../server/api.js'
import { runOf } from '../../../../server/features/doubt/examiner.js'
import { Counts, seedOr } from '../../../seeded.js'
import { searchOptions } from '../neutralOptions.js'
import { type Plan, plans, protocolOf } from '../random/serialRuns.js'
import { resumed } from '../support/checkpoints.js'
import { assertNoNewTick, assertNothingHidden, assertSameVerdicts, checked } from '../support/law.js'

const states = 2000

/** Each compares a check of the plan with another. @returns false if that was refused */
type Comparison = (made: () => Protocol, plain: NonNullable<Awaited<ReturnType<typeof checked>>>) => Promise<boolean>

const neutral =
  (name: string): Comparison =>
  async (made, plain) => {
    const options = { states, ...searchOptions[name] }
    const other = await checked(
      made(),
      name === 'both reductions' ? { states, reductions: { symmetry: true, partialOrder: true } } : options,
    )
    if (!other) return false
    assertSameVerdicts(plain, other, name)
    await assertNoNewTick(made(), plain, other, name)
    return true
  }

const stricter =
  (changes: object): Comparison =>
  async (made, plain) => {
    const other = await checked(made().with(changes), { states })
    return other !== undefined && assertNothingHidden(other, plain, 'more behaviour') >= 0
  }

const options = [
  'depth-first',
  'a hunt',
  'fingerprints',
  'verified reductions',
  'symmetry',
  'partial order',
  'both reductions',
]

const comparisons: Record<string, Comparison> = {
  ...Object.fromEntries(options.map((name) => [name, neutral(name)])),
  fifo: stricter({ network: { order: 'fifo' } }),
  synchronous: stricter({ timing: synchronous({ delta: 10 }) }),
  async checkpoint(made, plain) {
    const other = await resumed(made(), 8, made, { states })
    return other !== undefined && assertSameVerdicts(plain, other, 'a checkpoint') > 0
  },
  async replay(made, { properties: { serial } }) {
    if (!serial.trace) return false
    const { properties } = await replay(made(), runOf(serial.trace) ?? [])
    assert.equal(properties.serial.trace?.reason, serial.trace.reason)
    return true
  },
}

test('options are neutral, less behaviour shows no more, and counterexamples replay', async () => {
  const counts = new Counts(Object.fromEntries(Object.keys(comparisons).map((name) => [name, 3])))
  const obeys = async (plan: Plan) => {
    const made = () => protocolOf({ ...plan, runs: plan.runs.slice(0, 2) }) as unknown as Protocol
    const plain = (await checked(made(), { states, reductions: 'none' }))!
    for (const [name, compare] of Object.entries(comparisons)) if (await compare(made, plain)) counts.add(name)
  }
  await counts.draw(fc.property(fc.noShrink(plans), obeys), { seed: seedOr(2) })
})
