/** `npm run bench [-- PART... OPTION...]`; see `docs/internals/benchmark.md`. */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { machinesFolder, partNames, refuse, unmatchedNames } from './checks/arguments.js'

const script = (file: string) => () =>
  execFileSync(process.execPath, [fileURLToPath(new URL(file, import.meta.url))], { stdio: 'inherit' })

/** The imported parts share the arguments, and one measurement of Y. */
const parts: Record<string, () => unknown> = {
  comparison: () => import('./checks/comparison.js'),
  ports: () => import('./checks/ports.js'),
  goals: () => import('./checks/goals.js'),
  designs: () => import('./checks/designs.js'),
  bugs: () => import('./checks/bugs.js'),
  counterexamples: () => import('./checks/counterexamples.js'),
  studies: () => import('./checks/studies.js'),
  fixes: () => import('./checks/fixes.js'),
  explanations: () => import('./explanations/explanations.js'),
  retries: () => import('./checks/retries.js'),
  planted: () => import('./checks/plantedMistakes.js'),
  everyday: () => import('./checks/everyday.js'),
  simulations: () => import('./simulator/simulations.js'),
  features: script('checks/features.js'),
  interrupts: script('interrupts.js'),
  driver: script('driver.js'),
  cluster: script('cluster.js'),
  live: script('../../../test/bench/live.mjs'),
  editing: () => import('./editing/editing.js'),
  held: () => import('./editing/heldRun.js'),
  machines: () => import('./machines/machines.js'),
}

const all = Object.keys(parts)
for (const name of partNames)
  if (!all.includes(name)) refuse(`There is no part "${name}". Choose from ${all.join(', ')}.`)
const byDefault = all.filter((name) => name !== 'machines' || machinesFolder !== undefined)
for (const name of partNames.length > 0 ? partNames : byDefault) await parts[name]()
for (const name of unmatchedNames) refuse(`No row has "${name}" in its name. See test/bench/checks/workloads.ts.`)
