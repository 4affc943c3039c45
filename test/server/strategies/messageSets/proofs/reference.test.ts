/**
 * Proofs against the search of all states. `PROTOCOL_NOTEBOOK_PROOFS` sets the number of protocols. Those with all
 * features are left to the law `messageSets`.
 */
import assert from 'node:assert/strict'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { effort, scaledTest } from '../../../../effort.js'
import { seedsFrom } from '../../../../seeded.js'
import { compareProofs } from './compareProofs.js'
import { drawnTables } from './drawnTables.js'

/** The least share of the protocols that has to reach each part. */
const minShares = {
  'same configurations': 0.7,
  lemmas: 0.5,
  renamings: 0.5,
  tokens: 0.3,
  circles: 0.1,
  'joint search': 0.0005,
  'verdict from lemmas': 0.03,
  within: 0.03,
  when: 0.01,
  'noUnhandledError found': 0.01,
  'noUnhandledError proved': 0.01,
}

function partsReachedBy(seed: number): readonly string[] {
  const protocol = drawnTables(seed)
  try {
    return pure(() => compareProofs(protocol))?.reached ?? ['skipped']
  } catch (cause) {
    throw new Error(`seed ${seed}: ${cause}`, { cause })
  }
}

scaledTest('proofs admit the configurations of the search of all states, and give its verdicts', (context) => {
  const seeds = seedsFrom(1, Number(process.env.PROTOCOL_NOTEBOOK_PROOFS ?? effort(10, 2000)))
  const tally: Record<string, number> = {}
  for (const part of seeds.flatMap(partsReachedBy)) tally[part] = (tally[part] ?? 0) + 1
  context.diagnostic(JSON.stringify(tally))
  for (const [part, share] of Object.entries(minShares))
    assert.ok((tally[part] ?? 0) >= Math.floor(share * seeds.length), `too few protocols reach: ${part}`)
})
