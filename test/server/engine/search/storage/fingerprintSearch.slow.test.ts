import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import type { CheckReport, CheckStatistics, PropertyReport } from '../../../../../server/common/report/report.js'
import { reportText } from '../../../../../server/common/text/index.js'
import { plainLayout } from '../../../../../server/common/text/style.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { directSearch } from '../../../../../server/engine/search/assemble.js'
import { CoreMemory } from '../../../../../server/engine/search/core/coreMemory.js'
import { Model } from '../../../../../server/engine/semantics/index.js'
import { raft } from '../../../../bench/raft.js'
import { effort, longTest, scaledTest, test } from '../../../../effort.js'
import { alternatingBit as model } from '../../../../models/alternatingBit.js'
import { paxos } from '../../../../models/paxos.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { protocolOf, protocolSpec } from '../../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../../seeded.js'

/** Measured numbers have different lengths in each run, so lines would break at different words. */
const unbroken = { ...plainLayout, width: Number.POSITIVE_INFINITY }

const known: Record<string, () => Protocol> = {
  'two-phase commit': () => twoPhaseCommit(5) as unknown as Protocol,
  Raft: () => raft({ terms: 2, candidates: 2 }) as unknown as Protocol,
  Paxos: () => paxos(3, 1) as unknown as Protocol,
}

for (const [name, model] of Object.entries(known)) {
  test(`${name}: fingerprints count what exact storage counts`, async () => {
    const exact = await check(model(), { complete: true })
    const compact = await check(model(), { complete: true, storage: 'fingerprints' })
    const counts = ({ statistics: { distinct, generated, depth, outside } }: typeof exact) => [
      distinct,
      generated,
      depth,
      outside,
    ]
    assert.deepEqual(counts(compact), counts(exact))
    assert.equal(exact.statistics.storage, undefined)
    assert.equal(exact.statistics.missProbability, 0)
    for (const [property, { verdict }] of Object.entries(exact.properties)) {
      const wanted = verdict === 'holds' && exact.properties[property]?.trace === undefined ? 'unknown' : verdict
      assert.equal(compact.properties[property]?.verdict, wanted)
    }
  })
}

test('a search that found nothing says how probable it is that a state was missed', async () => {
  const report = await check(twoPhaseCommit(5), { storage: 'fingerprints' })
  const { statistics, properties, limits, verdict } = report
  assert.equal(verdict, 'unknown')
  assert.equal(statistics.complete, false)
  assert.ok(statistics.missProbability > 0 && statistics.missProbability < 1e-10)
  assert.match(
    Object.values(properties)[0]?.text ?? '',
    /^No violation was found in 8,832 states, and none was left\. But the states were stored as fingerprints, .*2\.1e-12\.$/,
  )
  assert.deepEqual(
    limits.map(({ limit }) => limit),
    ['fingerprints'],
  )
  assert.match(reportText(report, unbroken), /fingerprints of 64 bits \([\d.]+ bytes per state; a state is missed with/)
})

longTest('where memory is full and keys are long, a check goes on with fingerprints', async () => {
  const options = { states: 400_000, threads: 1 }
  const exact = await check(paxos(3, 3), options)
  const report = await check(paxos(3, 3), { ...options, memory: 10 * 2 ** 20 })
  const { distinct, generated, storage, memoryBytes } = report.statistics
  assert.deepEqual([distinct, generated], [options.states, exact.statistics.generated])
  assert.ok(storage && storage.exactUntil! > 10_000 && storage.exactUntil! < distinct)
  assert.ok(storage.diskBytes > 0 && storage.bytesPerState < 9)
  assert.ok(memoryBytes <= 10 * 2 ** 20)
  assert.match(reportText(report, unbroken), /States were stored as fingerprints once 10 MB of memory were full/)
})

longTest(
  'where the core has no more memory, in the middle of a round or before one, a check goes on all the same',
  async () => {
    const { maxBytes } = CoreMemory
    CoreMemory.maxBytes = 4.25 * 2 ** 20
    try {
      const options = { complete: true, states: 250_000 }
      const { verdict, limits, statistics } = await check(twoPhaseCommit(7), { ...options, threads: 2 })
      assert.equal(statistics.distinct, options.states)
      assert.deepEqual([verdict, limits.map(({ limit }) => limit)], ['unknown', ['states']])
      const exact = await check(twoPhaseCommit(7), { ...options, threads: 2, storage: 'exact' })
      assert.deepEqual(exact.limits[0]?.limit, 'memory')
    } finally {
      CoreMemory.maxBytes = maxBytes
    }
  },
)

longTest(
  'storage: exact ends when memory is full, and so does a search that is kept in a checkpoint',
  async (context) => {
    const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
    context.after(() => rmSync(folder, { recursive: true }))
    for (const options of [{ storage: 'exact' as const }, { checkpoint: join(folder, 'kept') }]) {
      const { limits, statistics } = await check(twoPhaseCommit(7), { ...options, memory: 2 ** 20, threads: 1 })
      assert.deepEqual(
        limits.map(({ limit }) => limit),
        ['memory'],
      )
      assert.equal(statistics.storage, undefined)
    }
  },
)

test('fingerprints are refused together with what needs states', async () => {
  const refused = [{ order: 'hunt' }, { order: 'random' }, { order: 'priority' }] as const
  for (const options of refused) {
    await assert.rejects(check(model, { ...options, storage: 'fingerprints' }), (error: Error) => {
      assert.ok(error instanceof ProtocolError)
      assert.match(error.message, /^Random searches return to stored states/)
      return true
    })
  }
  await assert.rejects(check(model, { storage: 'disk' as never }), /must be exact or fingerprints/)
})

/** Limits of the checks of random protocols. */
const limits = { inFlight: 3, states: 400 }

scaledTest('on random protocols: the same counts and violations, with runs that the reference can follow', async () => {
  const counts = new Counts({ compared: effort(4, 23) })
  const property = fc.property(protocolSpec, async (spec) => {
    const random = protocolOf(spec)
    const exact: CheckReport | Error = await check(random, { ...limits, complete: true }).catch((error) => error)
    if (exact instanceof Error) {
      await assert.rejects(check(random, { ...limits, complete: true, storage: 'fingerprints' }), exact)
      return counts.add('refused')
    }
    counts.add('compared')
    const compact = await check(random, { ...limits, complete: true, storage: 'fingerprints' })
    const { distinct, generated, depth, outside } = exact.statistics
    const found = compact.statistics
    assert.deepEqual(
      [found.distinct, found.generated, found.depth, found.outside],
      [distinct, generated, depth, outside],
    )
    for (const [name, { kind, trace, verdict }] of Object.entries(compact.properties)) {
      const other: PropertyReport | undefined = exact.properties[name]
      if (trace) replay(random, trace)
      else assert.notEqual(verdict, 'holds')
      if (
        trace ||
        !['eventually', 'leadsTo', 'infinitelyOften', 'stabilizes', 'settles', 'converges', 'monitor'].includes(kind)
      ) {
        assert.equal(trace?.steps.length, other?.trace?.steps.length, name)
      }
    }
  })
  await counts.draw(property, { seed: seedOr(20261121) })
})

longTest('on random protocols: a table that moves to disk on the way ends like an exact one', async () => {
  const counts = new Counts({ compared: 18 })
  const property = fc.property(protocolSpec, fc.integer({ min: 0, max: 3 }), async (spec, slices) => {
    const random = protocolOf(spec)
    const exact: CheckReport | undefined = await check(random, { ...limits, complete: true }).catch(() => undefined)
    // Another test covers the errors of machines.
    if (!exact) return counts.add('refused')
    counts.add('compared')
    const model = new Model(random)
    const search = pure(() => directSearch(model, { ...limits, complete: true }))
    const clock = () => 1
    let ended = false
    for (let slice = 0; slice < slices && !ended; slice++) ended = pure(() => search.run(clock, 0))
    const findings = search.findings.length
    pure(() => {
      let share = 0
      for (const next of search.compact('full')) {
        const before = share
        share = next
        assert.ok(share > 0 && share >= before && share <= 1, `${before}, then ${share}`)
      }
    })
    assert.ok(!search.store.isIndexed && search.storage)
    // Everything that can be on disk is removed from memory, and numbers of configurations are forgotten again and
    // again.
    if (slices % 2 === 1) search.store.cacheBytes = 0
    assert.equal(search.findings.length, findings)
    while (!ended && !pure(() => search.run(clock, 0)));
    const { states, generated, outside } = search
    const { depth } = search.schedule
    const { distinct, ...sizes }: CheckStatistics = exact.statistics
    assert.deepEqual([states.size, generated, depth, outside], [distinct, sizes.generated, sizes.depth, sizes.outside])
    for (const finding of search.findings) {
      const { run } = pure(() => search.runTo(finding))
      // A step that violates a property starts from the last state of the run. Any other finding is the last state
      // itself.
      const steps = run.states.size - 1 + (finding.last ? 1 : 0)
      assert.equal(steps, exact.properties[finding.property]?.trace?.steps.length)
    }
    search.store.files.close()
  })
  await counts.draw(property, { seed: seedOr(20261121) })
})
