import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import * as fc from 'fast-check'
import type { Protocol } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { frontierText } from '../../../../../server/common/text/frontier.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { directSearch } from '../../../../../server/engine/search/assemble.js'
import { ComponentIds } from '../../../../../server/engine/search/core/componentIds.js'
import type { Limits } from '../../../../../server/engine/search/limits.js'
import type { Search } from '../../../../../server/engine/search/search.js'
import { RecordFiles } from '../../../../../server/engine/search/storage/recordFiles.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { effort, longTest, scaledTest, test } from '../../../../effort.js'
import { counters, ranks } from '../../../../models/counters.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { described } from '../../checker/described.js'
import { checkAt, randomSearches } from '../../checker/withThresholds.js'
import { searchedCompactly } from './compactSearches.js'

/** Parts of a result that depend neither on the storage nor on the number of threads. */
function outcome(search: Search) {
  const { generated, outside, cutByDepth, cutByInFlight, findings } = search
  const { depth } = search.schedule
  const levels: number[] = []
  const states = Array.from({ length: search.states.size }, (_, state) => {
    levels[state] = (levels[search.states.predecessor(state)] ?? 0) + 1
    return `${levels[state]} ${described(search, state)}`
  })
  const decided = findings.map((finding) => {
    const { run, finding: found } = search.runTo(finding)
    let length = found.last ? 1 : 0
    for (let state = found.state; state >= 0; state = run.states.predecessor(state)) length++
    return `${finding.property} ${length}`
  })
  return { generated, outside, cutByDepth, cutByInFlight, depth, decided: decided.sort(), states: states.sort() }
}

function plainOutcome(protocol: Protocol, limits: Limits = {}) {
  return pure(() => {
    const model = new Model(protocol)
    const search = directSearch(model, { ...limits, complete: true })
    search.run(() => 0, 1)
    return outcome(search)
  })
}

const counts = ({ statistics: { distinct, generated, depth } }: CheckReport) => [distinct, generated, depth]
/** Counts of two-phase commit with 7 resource managers. */
const seven = [296_448, 2_744_706, 23]
/** Memory that is too little for the indexed table of these states, in bytes. */
const memory = 5 * 2 ** 20

/** Makes the system's folder for temporary files another one, until the test ends. */
function useTemporaryFolder(context: TestContext, inside = ''): string {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  const names = ['TMPDIR', 'TEMP']
  const before = names.map((name) => process.env[name])
  for (const name of names) process.env[name] = join(folder, inside)
  context.after(() => {
    names.forEach((name, index) => {
      if (before[index] === undefined) delete process.env[name]
      else process.env[name] = before[index]
    })
    rmSync(folder, { recursive: true })
  })
  return folder
}

for (const [name, protocol, maxCombinations, isExact] of [
  ['keys that get new layouts to the end', counters(2, 9, 130), 1024, true],
  ['keys that become shorter by a group', ranks(30), 1024, false],
  ['keys that become longer, because a group has too many combinations', ranks(30), 48, false],
] as const) {
  const declare = isExact ? test : longTest
  declare(`states go to disk and come back: ${name}`, async (context) => {
    const before = ComponentIds.maxCombinations
    context.after(() => {
      ComponentIds.maxCombinations = before
    })
    ComponentIds.maxCombinations = maxCombinations
    const expected = plainOutcome(protocol as unknown as Protocol)
    for (const run of [
      { threads: 1, from: 0, packedAtOnce: 1 << 20 },
      { threads: 2, from: 3000 },
    ]) {
      await searchedCompactly(protocol as unknown as Protocol, run, (search) => {
        assert.deepEqual(outcome(search), expected, JSON.stringify(run))
        assert.ok(search.store.memory.files.peakBytes > 0)
        if (isExact || run.from === 0) assert.equal(search.storage === undefined, isExact)
        assert.equal(search.shortest, search.storage === undefined)
      })
    }
  })
}

scaledTest('on random protocols', async () => {
  const counts = new Counts({ compared: effort(3, 14) })
  const run = fc.record({ threads: fc.integer({ min: 1, max: 3 }), from: fc.constantFrom(0, 20, 1200) })
  const property = fc.property(protocolSpec, run, async (spec, run) => {
    const protocol = protocolOf(spec)
    const first = await check(protocol, { inFlight: 4, states: 4000, complete: true }).catch(() => undefined)
    // Other tests cover the errors of machines.
    if (!first) return counts.add('refused')
    counts.add('compared')
    const limits = { inFlight: 4, depth: Math.max(1, first.statistics.depth - 1) }
    const expected = plainOutcome(protocol, limits)
    assert.deepEqual(await searchedCompactly(protocol, { ...run, limits }, outcome), expected)
  })
  await counts.draw(property, { seed: seedOr(20261225) })
})

longTest('each step is judged, also if a bounded search has forgotten the configuration before it', async () => {
  type State = { readonly other: readonly { readonly context: { readonly count: number } }[] }
  const countsOf = (now: object) => (now as State).other.map(({ context }) => context.count).join('')
  const protocol = (counters(4, 6) as unknown as Protocol).with({
    properties: ({ step }): Protocol['properties'] => ({
      never: step((before, after) => countsOf(before) !== '2413' || countsOf(after) !== '2423'),
    }),
  })
  assert.equal(await searchedCompactly(protocol, { threads: 2, from: 0 }, ({ findings }) => findings.length), 1)
})

longTest('short keys stay exact when memory is full, so that a property holds', async (context) => {
  const folder = useTemporaryFolder(context)
  const report = await check(twoPhaseCommit(7), { memory, threads: 2 })
  assert.deepEqual(counts(report), seven)
  assert.deepEqual([report.verdict, report.limits], ['holds', []])
  const { storage, missProbability, memoryBytes } = report.statistics
  assert.deepEqual([storage, missProbability], [undefined, 0])
  assert.ok(memoryBytes <= memory)
  assert.deepEqual(readdirSync(folder), [])
})

longTest('after memory was full, a run is real and the shortest, and paths are not judged', async () => {
  type State = { readonly rm: readonly { matches(state: never): boolean }[] }
  const allCommit = (now: object) => (now as State).rm.every((node) => node.matches('committed' as never))
  const protocol = (twoPhaseCommit(6) as unknown as Protocol).with({
    properties: ({ always, eventually }): Protocol['properties'] => ({
      state: always((now) => !allCommit(now)),
      path: eventually(allCommit),
    }),
  })
  const options = { memory: 4 * 2 ** 20, threads: 2 }
  // The searches for bugs need no state graph to find the run that aborts.
  const randomSearchSection = (await check(protocol, options)).properties.path!
  assert.equal(randomSearchSection.verdict, 'violated')
  replay(protocol, randomSearchSection.trace!)
  const { properties, limits } = await checkAt({ idle: [...randomSearches, 'mishaps'] }, protocol, options)
  const { verdict, trace } = properties.state!
  assert.deepEqual([verdict, trace?.steps.length, trace?.shortest], ['violated', 19, true])
  replay(protocol, trace!)
  assert.equal(properties.path!.verdict, 'unknown')
  assert.deepEqual(
    limits.map(({ limit }) => limit),
    ['memory'],
  )
})

longTest('states for which the disk has no room stay in memory, until that is full, too', async (context) => {
  const { maxTotalBytes } = RecordFiles
  context.after(() => {
    RecordFiles.maxTotalBytes = maxTotalBytes
  })
  RecordFiles.maxTotalBytes = 50_000
  const protocol = counters(2, 9, 130) as unknown as Protocol
  assert.deepEqual(await searchedCompactly(protocol, { threads: 2, from: 0 }, outcome), plainOutcome(protocol))
  const { verdict, limits } = await check(twoPhaseCommit(7), { memory: 3 * 2 ** 20, threads: 1, reductions: 'none' })
  assert.deepEqual([verdict, limits.map(({ limit }) => limit)], ['unknown', ['memory', 'disk']])
})

longTest('without a folder for temporary files, a check ends when memory is full', async (context) => {
  useTemporaryFolder(context, 'missing')
  const { verdict, limits, warnings } = await check(twoPhaseCommit(7), { memory: 3 * 2 ** 20, threads: 1 })
  assert.deepEqual([verdict, limits.map(({ limit }) => limit)], ['unknown', ['memory', 'disk']])
  assert.match(String(warnings), /^States could not be moved to ".*missing", so they stayed in memory: ENOENT/)
  const lossy = twoPhaseCommit(7).with({ network: { loss: { max: 1 } } })
  const budgets = await frontier(lossy, { upTo: { loss: 1 }, memory: 1, threads: 1 })
  assert.match(frontierText(budgets), /Warning: States could not be moved.*Out of disk space/s)
})
