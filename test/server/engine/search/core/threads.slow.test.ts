import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import * as fc from 'fast-check'
import type { Protocol } from '../../../../../protocols/model/index.js'
import { auditsOf } from '../../../../../server/audits/index.js'
import { reportOf } from '../../../../../server/engine/checker/report.js'
import { atOnce, pure } from '../../../../../server/engine/confinement/index.js'
import { coreSearch, directSearch } from '../../../../../server/engine/search/assemble.js'
import { ComponentIds } from '../../../../../server/engine/search/core/componentIds.js'
import type { Limits } from '../../../../../server/engine/search/limits.js'
import { Liveness } from '../../../../../server/engine/search/liveness/liveness.js'
import type { Search } from '../../../../../server/engine/search/search.js'
import { pairOf } from '../../../../../server/engine/search/vectorPairs.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { Minimiser } from '../../../../../server/engine/traces/explain/minimise.js'
import { loadTraceWriter } from '../../../../../server/engine/traces/index.js'
import { effort, longTest, scaledTest } from '../../../../effort.js'
import { choices } from '../../../../models/choices.js'
import { diningPhilosophers } from '../../../../models/diningPhilosophers.js'
import { lamps } from '../../../../models/lamps.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { described } from '../../checker/described.js'
import type { SearchKind } from '../searches.js'

await loadTraceWriter()

const now = performance.now.bind(performance)

function made<S extends Search>(create: SearchKind<S>, protocol: Protocol, limits: Limits, complete: boolean) {
  return pure(() => {
    const model = new Model(protocol)
    return create(model, { ...limits, complete })
  })
}

/** Parts of a result that must not depend on the number of threads, in a fixed order. */
function outcome(search: Search) {
  const { generated, outside, cutByDepth, cutByInFlight, findings } = search
  const { depth } = search.schedule
  const level = (state: number): number => {
    const before = search.states.predecessor(state)
    return before < 0 ? 1 : level(before) + 1
  }
  const states = Array.from({ length: search.states.size }, (_, state) => {
    assert.equal(search.numberOf(pairOf(search, state)), state)
    return `${level(state)} ${described(search, state)}`
  })
  const decided = findings.map(({ property, state, last }) => `${property} ${level(state)} ${last !== undefined}`)
  const counts = { generated, outside, cutByDepth, cutByInFlight, depth }
  return { decided: decided.sort(), counts, states: states.sort() }
}

/**
 * Parts of a report that must not depend on the number of threads. The search stops as soon as all properties are
 * decided.
 */
function report(search: Search, limits: Limits) {
  search.run(now, Number.POSITIVE_INFINITY)
  const liveness = new Liveness(search)
  for (const _ of liveness.run());
  const minimiser = new Minimiser(search)
  for (const _ of minimiser.run());
  const ended = { search: undefined, paths: undefined }
  const finished = { search, options: limits, ended, seconds: 1 }
  const audits = auditsOf(search.model.protocol, false)
  const { properties, statistics, limits: cut } = atOnce(reportOf(finished, liveness, minimiser.runs, audits))
  const { configurations: _, memoryBytes: __, ...counts } = statistics
  const told = Object.entries(properties).map(([name, { verdict, trace }]) =>
    // If several loops have stems of equal length, the trace shows any of them.
    trace?.loop === undefined ? [name, verdict, trace] : [name, verdict, trace.loop],
  )
  return { told, counts, cut }
}

/** Makes a {@link report} with several threads from the first level on. */
async function reportTogether(protocol: Protocol, limits: Limits, threads: number) {
  const search = made(coreSearch, protocol, limits, false)
  search.expander.startThreads(threads, 1)
  try {
    while (threads > 1 && !search.expander.threadsReady) await sleep(1)
    return pure(() => report(search, limits))
  } finally {
    search.expander.stopThreads()
  }
}

/** Runs a search to the end with several threads from the first level on. */
async function together(protocol: Protocol, limits: Limits, complete: boolean, threads: number) {
  const search = made(coreSearch, protocol, limits, complete)
  search.expander.startThreads(threads, 1)
  try {
    while (!search.expander.threadsReady) await sleep(1)
    pure(() => search.run(now, Number.POSITIVE_INFINITY))
    return outcome(search)
  } finally {
    search.expander.stopThreads()
  }
}

/** Compares searches that stop as soon as all properties are decided, in plain TypeScript and in the core. */
async function endsAlike(protocol: Protocol, limits: Limits, threads: number) {
  const told = pure(() => report(made(directSearch, protocol, limits, false), limits))
  assert.deepEqual(await reportTogether(protocol, limits, 1), told, 'by the core')
  assert.deepEqual(await reportTogether(protocol, limits, threads), told, `by ${threads} threads`)
  return told
}

const limits: fc.Arbitrary<Limits> = fc.record(
  { depth: fc.integer({ min: 1, max: 6 }), inFlight: fc.integer({ min: 0, max: 4 }) },
  { requiredKeys: [] },
)

scaledTest('on random protocols', async () => {
  const counts = new Counts({ compared: effort(3, 36) })
  const property = fc.property(protocolSpec, limits, fc.integer({ min: 2, max: 4 }), async (spec, limits, count) => {
    const protocol = protocolOf(spec)
    const bounded = { depth: 7, ...limits }
    let alone: Search
    try {
      alone = made(directSearch, protocol, bounded, true)
      pure(() => alone.run(now, Number.POSITIVE_INFINITY))
    } catch {
      return counts.add('refused') // Other tests cover errors and their order.
    }
    if (alone.states.size > 3000) return counts.add('tooLarge')
    assert.deepEqual(await together(protocol, bounded, true, count), outcome(alone))
    // Only properties that a state or a step decides, so that the search ends as soon as the last of them is decided.
    const decided = new Set(alone.findings.map(({ property }) => property))
    const properties = Object.fromEntries(Object.entries(protocol.properties).filter(([name]) => decided.has(name)))
    await endsAlike({ ...protocol, properties }, bounded, count)
    counts.add('compared')
  })
  await counts.draw(property, { seed: seedOr(20261121) })
})

longTest('a search that is ended by what it was asked', async () => {
  const kinds = fc.constantFrom('always', 'reachable', 'step')
  const claim = fc.tuple(kinds, fc.constantFrom('committed', 'aborted', 'prepared'), fc.integer({ min: 1, max: 4 }))
  const property = fc.property(
    fc.array(claim, { minLength: 1, maxLength: 3 }),
    fc.integer({ min: 2, max: 4 }),
    async (claims, count) => {
      const protocol = (twoPhaseCommit(4) as unknown as Protocol).with({
        properties: ({ always, reachable, step }): Protocol['properties'] =>
          Object.fromEntries(
            claims.map(([kind, state, most]) => {
              type State = { readonly rm: readonly { matches(state: never): boolean }[] }
              const are = (now: object) =>
                (now as State).rm.filter((node) => node.matches(state as never)).length >= most
              const declared =
                kind === 'reachable'
                  ? reachable(are)
                  : kind === 'always'
                    ? always((now) => !are(now))
                    : step((_, after) => !are(after))
              return [`${kind}: ${most} ${state}`, declared]
            }),
          ),
      })
      const { counts } = await endsAlike(protocol, {}, count)
      assert.equal(counts.wholeLevels, true)
    },
  )
  await fc.assert(property, { seed: seedOr(20261122), numRuns: 8 })
})

longTest('steps are judged that stay inside of the model and its limits, and no others', async () => {
  const isSmall = (now: object) => (now as { readonly messages: readonly unknown[] }).messages.length <= 3
  const all = twoPhaseCommit(4) as unknown as Protocol
  for (const [within, limits] of [
    [undefined, { inFlight: 3 }],
    [isSmall, {}],
  ] as const) {
    const protocol = all.with({
      ...(within && { within }),
      properties: ({ step }): Protocol['properties'] => ({
        // False for each step that leaves the model or is cut, and true for all others.
        'few messages': step((_, after) => isSmall(after)),
      }),
    })
    const alone = made(directSearch, protocol, limits, true)
    pure(() => alone.run(now, Number.POSITIVE_INFINITY))
    assert.deepEqual(alone.findings, [])
    for (const count of [2, 3]) assert.deepEqual(await together(protocol, limits, true, count), outcome(alone))
  }
})

longTest('properties that look at messages, and one at fault', async () => {
  const messages = (now: object) => (now as { readonly messages: readonly unknown[] }).messages.length
  const all = twoPhaseCommit(5) as unknown as Protocol
  const decided = all.with({
    properties: ({ always, reachable }): Protocol['properties'] => ({
      'at most six': always((now) => messages(now) <= 6),
      seven: reachable((now) => messages(now) === 7),
    }),
  })
  const judged = decided.with({
    properties: ({ always }): Protocol['properties'] => ({ few: always((now) => messages(now) <= 100) }),
  })
  const broken = all.with({
    properties: ({ always }): Protocol['properties'] => ({
      sound: always((now) => {
        if (messages(now) > 6) throw new Error('Nobody thought of seven.')
        return true
      }),
    }),
  })
  const alone = made(directSearch, judged, {}, true)
  pure(() => alone.run(now, Number.POSITIVE_INFINITY))
  assert.deepEqual(alone.findings.map(({ property }) => property).sort(), [])
  const expected = outcome(alone)
  for (const count of [2, 3, 5]) {
    assert.deepEqual(await together(judged, {}, true, count), expected)
    await endsAlike(decided, {}, count)
    await assert.rejects(together(broken, {}, false, count), /Nobody thought of seven/)
  }
})

for (const [name, protocol, packing] of [
  // Without grouped lamps, the keys become longer in the middle of a state.
  ['lamps', lamps, { maxCombinations: 1, maxStatesRepackedAtOnce: 1 << 17 }],
  ['more successors than have room at a time', choices, {}],
  ['two-phase commit', twoPhaseCommit(5), {}],
  ['dining philosophers', diningPhilosophers(5), {}],
] as const) {
  const declare = name === 'dining philosophers' ? scaledTest : longTest
  declare(`${name}, however many threads`, async () => {
    const alone = made(directSearch, protocol as unknown as Protocol, {}, true)
    pure(() => alone.run(now, Number.POSITIVE_INFINITY))
    const expected = outcome(alone)
    const { maxCombinations, maxStatesRepackedAtOnce } = ComponentIds
    Object.assign(ComponentIds, packing)
    try {
      for (const count of effort([3], [2, 3, 5])) {
        assert.deepEqual(await together(protocol as unknown as Protocol, {}, true, count), expected)
      }
    } finally {
      Object.assign(ComponentIds, { maxCombinations, maxStatesRepackedAtOnce })
    }
  })
}

longTest('threads start in a program that Node.js evaluates as a module', () => {
  const urlOf = (path: string) => JSON.stringify(new URL(`../../../../../${path}.js`, import.meta.url))
  const script = `
    import { check } from ${urlOf('server/engine/checker/index')}
    import { twoPhaseCommit } from ${urlOf('test/models/twoPhaseCommit')}
    process.once('worker', () => console.log('thread'))
    console.log((await check(twoPhaseCommit(8), { threads: 2, reductions: 'none' })).verdict)`
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })
  assert.deepEqual([stdout, stderr], ['thread\nholds\n', ''])
})
