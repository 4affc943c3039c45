/** Protocols whose machines read clocks: the checker agrees with the reference, and with itself without dates. */
import assert from 'node:assert/strict'
import { partiallySynchronous } from '../../../../protocols/model/index.js'
import { clockStart } from '../../../../server/common/wording/times.js'
import { check } from '../../../../server/engine/checker/check.js'
import { longTest, scaledTest, trials } from '../../../effort.js'
import { agree } from '../../../oracles/reference/agreement.js'
import { checkInOwnTicks } from '../../../oracles/reference/time/ownTicks.js'
import { Counts, seedsFrom } from '../../../seeded.js'
import { randomClocks } from './randomClocks.js'

const end = clockStart + 60

scaledTest('the checker finds the same states and verdicts as the reference', async () => {
  const counts = new Counts({ compared: trials(3) })
  for (const seed of counts.seeds(3)) {
    const found = randomClocks(seed, 10 * (seed % 3), seed % 5 === 0 ? 0.1 : 0)
    // The bound is a date, so states with different dates stay apart.
    const bounded = found.with({
      within: ({ one: [one], other: [other] }) => Math.min(one.clock, other.clock) < end,
      ...(seed % 4 === 0 && { timing: partiallySynchronous({ delta: 10, skew: 10, tick: 10 }) }),
      ...(seed % 3 === 0 && { faults: { crash: { max: 1 } }, nodes: { one: { durable: ['until'] } } }),
    })
    const expected = await agree(bounded as never, 3, 400)
    counts.add(expected ? 'compared' : 'refused')
  }
})

longTest('states that differ only in their date have the same future', async () => {
  for (const seed of seedsFrom(3, trials(3))) {
    const found = randomClocks(seed, 10 * (seed % 3))
    const dated = await check(found.with({ within: ({ one: [one] }) => one.clock < clockStart + 10_000 }), {
      depth: 12,
      complete: true,
    })
    const dateless = await check(found, { depth: 12, complete: true })
    const of = (report: typeof dated) =>
      Object.entries(report.properties).map(([name, { verdict, trace }]) => [
        name,
        verdict === 'violated',
        trace?.steps.length,
      ])
    assert.deepEqual(of(dateless), of(dated), `seed ${seed}`)
    assert.ok(dateless.statistics.distinct <= dated.statistics.distinct)
    // No machine compares times that are further apart than 60 ms, so this horizon changes no verdict.
    const all = await checkInOwnTicks(randomClocks(seed, 10 * (seed % 3), 0, 60) as never, { complete: true })
    assert.ok(all.statistics.complete)
    for (const [name, { verdict, trace }] of Object.entries(all.properties)) {
      const known = dated.properties[name as keyof typeof dated.properties]
      if (known.verdict === 'violated') assert.equal(trace?.steps.length, known.trace?.steps.length, `seed ${seed}`)
      else assert.ok(verdict === 'holds' || (trace?.steps.length ?? 0) > 11, `seed ${seed}: ${name}`)
    }
  }
})
