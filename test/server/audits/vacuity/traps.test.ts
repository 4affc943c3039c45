/** Stopped time and runs that never rest take the tick, whichever search has decided the property. */
import assert from 'node:assert/strict'
import { createMachine } from 'xstate'
import { protocol, synchronous } from '../../../../protocols/model/index.js'
import type { CheckReport, PropertyReport } from '../../../../server/common/report/report.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { test } from '../../../effort.js'
import { checkAt, randomSearches } from '../../engine/checker/withThresholds.js'
import { NearMachines } from '../../features/cluster/nearMachines.js'
import type { Kinds } from './shop.js'

/** Each worker may end, or go on to `target`. */
const workers = (target: string, delay: number, more: object = {}) => {
  const machine = createMachine({
    initial: 'idle',
    states: {
      idle: { after: { 10: 'ready' } },
      ready: { on: { work: target }, after: { 20: 'gone' } },
      polling: { after: { [delay]: { target: 'polling', reenter: true } } },
      finishing: { after: { [delay]: 'gone' } },
      gone: {},
    },
  })
  return protocol({
    name: 'Workers',
    nodes: { worker: { machine, count: 3 } },
    inputs: { worker: [{ event: { type: 'work' }, max: 1 }] },
    properties: ({ quiescent }: Kinds) => ({
      safe: quiescent(({ worker }) => worker.every((each) => each.matches('gone'))),
    }),
    ...more,
  } as never)
}

const notesIn = ({ properties }: CheckReport) =>
  Object.values(properties).flatMap(({ verdict, untested = [] }) => [verdict, ...untested.map(({ kind }) => kind)])

const symmetry = { reductions: { symmetry: true } } as const
const searches: CheckOptions[] = [{}, symmetry, { ...symmetry, order: 'depth-first' }]

test('each kind of search tells whether runs come to rest', async () => {
  const tiny = { first: 1, few: 1, some: 1, many: 1, portion: 1000, waitsForProvers: 1, weighsSavings: false }
  const idle = ['messageSets', 'variants', 'deadMessages', 'symmetry', ...randomSearches]
  for (const [target, ...notes] of [['polling', 'restless'], ['finishing']]) {
    for (const options of [...searches, { reductions: { partialOrder: true } }])
      assert.deepEqual(notesIn(await check(workers(target, 10), options as never)), ['holds', ...notes])
    assert.deepEqual(notesIn(await check(workers(target, 10), { storage: 'fingerprints' })), ['unknown'])
    // Macro steps are offered the property first, and leave it to the search of all states.
    const report = await checkAt({ ...tiny, idle }, workers(target, 10), { states: 1000 })
    assert.deepEqual(notesIn(report), ['holds', ...notes])
  }
})

test('each kind of search tells whether time stops', async () => {
  const timed = {
    timing: synchronous({ delta: 10 }),
    properties: ({ always }: Kinds) => ({ safe: always(({ worker }) => worker.every(({ up }) => up)) }),
  }
  for (const [target, ...notes] of [['polling', 'timelock'], ['finishing']]) {
    for (const options of searches)
      assert.deepEqual(notesIn(await check(workers(target, 0, timed), options as never)), ['holds', ...notes])
    const machines = new NearMachines()
    const report = await machines.check(workers(target, 0, timed), {}).finally(() => machines.remove())
    assert.deepEqual(notesIn(report), ['holds', ...notes])
  }
})

test('if a limit leaves open whether runs come to rest, the verdict is unknown', async () => {
  const { distinct } = (await check(workers('polling', 10), symmetry as never)).statistics
  const { properties } = await check(workers('polling', 10), { ...symmetry, states: distinct + 1 } as never)
  const [{ verdict, text }] = Object.values<PropertyReport>(properties)
  assert.equal(verdict, 'unknown')
  assert.match(text, /not decided whether runs come to rest/)
})
