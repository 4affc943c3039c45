/**
 * Random machines behave in a search, step by step, and in a simulation as they do as real actors of XState. `node
 * out/test/oracles/twin/run.js` tries many more.
 */
import { effort, scaledTest } from '../../effort.js'
import { seedsFrom } from '../../seeded.js'
import { changers, families, statecharts } from './seeds.js'

for (const [machines, kind, generator] of [
  [effort(160, 2000), 'statecharts', statecharts],
  [effort(32, 500), 'machines with actors', families],
  [effort(50, 5000), 'machines that change their context in place', changers],
] as const) {
  scaledTest(`${machines} random ${kind} do here what they do in XState`, () =>
    generator.assertAlike(seedsFrom(1, machines)),
  )
}
