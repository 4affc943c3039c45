/** Random machines whose steps come from the compiled chart behave as real actors of XState do. */
import { effort, scaledTest } from '../../effort.js'
import { seedsFrom } from '../../seeded.js'
import { compiled } from './seeds.js'

const ofStatecharts = {
  ...{ event: 0.7, 'known microstep': 0.5, nested: 0.2, parallel: 0.1, final: 0.05, history: 0.02 },
  ...{ always: 0.05, raise: 0.05 },
}

for (const [machines, kind, trials, shares] of [
  [effort(200, 5000), 'statecharts', compiled.statecharts, ofStatecharts],
  [effort(50, 500), 'machines that spawn', compiled.families, { event: 0.5, spawn: 0.05 }],
  [effort(20, 500), 'machines that change their context in place', compiled.changers, { event: 0.9 }],
] as const) {
  scaledTest(`${machines} compiled ${kind} do here what they do in XState`, async (context) => {
    const counts = await trials.assertCompiledAlike(seedsFrom(1, machines), shares)
    context.diagnostic(JSON.stringify(counts))
  })
}
