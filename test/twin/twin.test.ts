/**
 * Random machines behave in a search, step by step, and in a simulation as they do as real actors of XState. `node
 * out/test/twin/run.js` tries many more.
 */
import assert from 'node:assert/strict'
import { effort, scaledTest } from '../effort.js'
import { seedsFrom } from '../seeded.js'
import { families, statecharts } from './seeds.js'

for (const [machines, kind, generator] of [
  [effort(70, 2000), 'statecharts', statecharts],
  [effort(8, 500), 'machines with actors', families],
] as const) {
  scaledTest(`${machines} random ${kind} do here what they do in XState`, () => {
    for (const seed of seedsFrom(1, machines)) {
      const difference = generator.differs(seed)
      assert.ok(!difference, difference && generator.told(seed, difference))
    }
  })
}
