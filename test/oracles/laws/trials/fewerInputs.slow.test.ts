/** A spent budget creates stuck states, so a search with fewer inputs proposes deadlocks that the protocol lacks. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { mapValues } from 'es-toolkit'
import * as fc from 'fast-check'
import type { StrategyRow } from '../../../../server/engine/checker/attempts/portfolio/strategy.js'
import { BoundDeepening, type TrialBound } from '../../../../server/strategies/bounds/deepening.js'
import { strategies } from '../../../../server/strategies/index.js'
import { withStrategies } from '../../../server/strategies/withStrategies.js'
import { eachStrategy } from '../eachStrategy.js'
import { drivenSpec } from '../random/drawProtocols.js'
import { scheduler } from '../scheduler.js'
import { outcomeOf } from '../support/law.js'

class FewerInputs extends BoundDeepening {
  protected hasBounds(): boolean {
    return Object.values(this.attempt.declared.inputs).some((list) => list.some(({ max }) => max !== 1))
  }

  protected boundAt(level: number): TrialBound | undefined {
    const inputs = mapValues(this.attempt.declared.inputs, (list) => list.map((input) => ({ ...input, max: 1 })))
    return level === 0 ? { fields: { inputs }, code: 'inputs', facts: { limits: {} } } : undefined
  }
}

const row: StrategyRow = {
  name: 'fewerInputs',
  weights: [1 / 8, 1],
  headStart: [-2, -16],
  checksVariants: true,
  load: async () => FewerInputs,
}

for (const [name, law] of Object.entries({ scheduler, eachStrategy }))
  test(`the law ${name} catches a search with fewer inputs`, async () => {
    const trials = await fc.sample(fc.record({ spec: drivenSpec, choice: fc.nat(2 ** 20) }), { seed: 1, numRuns: 40 })
    const tryAll = async () => {
      for (const trial of trials) await outcomeOf(() => law.verify(trial))
    }
    await assert.rejects(withStrategies([...strategies, row], tryAll), /proposed a run that the gate rejects/)
  })
