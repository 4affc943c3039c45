/** A few machines of each kind that compiled.slow.test.ts tries, with other seeds. */
import { range } from 'es-toolkit'
import { test } from '../../effort.js'
import { compiled } from './seeds.js'

for (const [machines, kind] of [
  [16, 'statecharts'],
  [6, 'families'],
  [3, 'changers'],
] as const)
  test(`a sample of compiled ${kind} does here what it does in XState`, () =>
    compiled[kind].assertCompiledAlike(range(10_001, 10_001 + machines), { event: 0.5 }))
