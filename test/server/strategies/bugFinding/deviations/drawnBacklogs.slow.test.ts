/** Loops with piles in random protocols that retry, as the reference judges them. */
import { test } from 'node:test'
import * as fc from 'fast-check'
import { withOnlyProperties } from '../../../../../server/engine/checker/attempts/attempt.js'
import { intermittentSpec, retryingProtocol } from '../../../../oracles/laws/random/retrying.js'
import { unlessRefused } from '../../../../oracles/laws/support/law.js'
import { assertRepeats } from '../../../../oracles/reference/judging/risingLoops.js'
import { Counts } from '../../../../seeded.js'
import { searchAlone, searchesForBugs } from './alone.js'

test('a loop in which messages pile up repeats fairly in the reference', async () => {
  const counts = new Counts({ kept: 6, crashing: 3 })
  for (const seed of counts.seeds(0)) {
    const [spec] = await fc.sample(fc.noBias(intermittentSpec), { seed, numRuns: 1 })
    // The reference knows no `midStep`.
    if (spec.faults.crash?.midStep) continue
    const fairness = { ...spec.fairness, ...(seed % 2 === 0 && { deliveries: 'weak' as const }) }
    // Messages pile up at a crashed node only if they are not lost.
    const faults = { ...spec.faults, crash: spec.faults.crash && { ...spec.faults.crash, losesMessages: false } }
    const declared = await unlessRefused(async () => retryingProtocol({ ...spec, fairness, faults }))
    const protocol = declared && withOnlyProperties(declared, [`returns s${seed % 3} s${(seed >> 2) % 3}`])
    const report = protocol && (await searchAlone(protocol, searchesForBugs.mishaps, 1000))
    for (const { trace } of Object.values(report?.properties ?? {})) {
      if (!trace?.deadLetters) continue
      assertRepeats(protocol!, trace, ['none'])
      counts.add(spec.faults.crash ? 'crashing' : 'kept')
    }
  }
})
