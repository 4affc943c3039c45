/** A search that is saved and restored again and again ends like one that was never interrupted. */

import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import * as fc from 'fast-check'
import { nodesOf, type Protocol, ProtocolError } from '../../../../../protocols/model/index.js'
import { ForgottenOrders, now, pure, restartFor } from '../../../../../server/engine/confinement/index.js'
import type { SearchOptions } from '../../../../../server/engine/search/plan.js'
import { SearchRunner } from '../../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../../../server/strategies/extensions.js'
import { effort, scaledTest } from '../../../../effort.js'
import { protocolSpec } from '../../../../oracles/laws/random/drawProtocols.js'
import { protocolOf } from '../../../../oracles/laws/random/protocols.js'
import { Counts } from '../../../../seeded.js'
import { roleProtocol, tableProtocol, tables } from '../../../strategies/reductions/tables.js'
import { randomClocks } from '../../../strategies/rising/randomClocks.js'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-resumed-'))
after(() => fs.rmSync(folder, { recursive: true, force: true }))

/** @param stops numbers of states after which the search is saved, and a new one continues */
async function outcome(protocol: Protocol, options: SearchOptions, stops: readonly number[]) {
  const checkpoint = stops.length > 0 ? path.join(folder, 'search') : undefined
  const begin = () =>
    SearchRunner.begin(
      extensions,
      protocol,
      { ...options, checkpoint },
      new ForgottenOrders(nodesOf(protocol).map(({ id }) => id)),
      false,
      new Stopwatch(),
    )
  if (checkpoint) fs.rmSync(checkpoint, { force: true })
  let runner = await begin()
  for (const stop of stops) {
    const { search } = runner
    while ((search.states.size < stop || !search.isConsistent) && !pure(() => search.run(now, 0)));
    if (search.stopped) break
    await runner.checkpoint!.write(0)
    runner.close()
    runner = await begin()
    pure(() => [...runner.checkpoint!.judgeAgain()])
    assert.ok(runner.search.states.size >= search.states.size)
  }
  const { search } = runner
  pure(() => search.run(now, Number.POSITIVE_INFINITY))
  runner.close()
  const { distinct, outside, generated } = search.result.counts
  // At the state limit, the core has counted a part of a batch.
  const counts = search.cutByStates ? {} : { outside, generated, reductions: search.reductions }
  return { distinct, counts, levels: search.levelEnds, found: search.findings.map(({ property }) => property).sort() }
}

const drawn = protocolSpec.map(protocolOf)
const ofRoles = tables.map((spec) => roleProtocol(spec, undefined))
const symmetry = { reductions: { symmetry: true } }
const cases: Record<string, readonly [fc.Arbitrary<Protocol>, SearchOptions]> = {
  'the direct expander': [drawn, { isDirect: true }],
  clocks: [fc.nat(99).map((seed) => randomClocks(seed, 0, 0, 60) as never), {}],
  'fingerprints, depth-first': [drawn, { storage: 'fingerprints', order: 'depth-first' }],
  symmetry: [fc.oneof(drawn, ofRoles), symmetry],
  'symmetry in the direct expander': [fc.oneof(drawn, ofRoles), { ...symmetry, isDirect: true }],
  'partial order': [tables.map(tableProtocol), { reductions: { partialOrder: true } }],
  'both reductions': [ofRoles, { reductions: { symmetry: true, partialOrder: true } }],
}

for (const [name, [protocols, wanted]] of Object.entries(cases)) {
  scaledTest(name, async () => {
    const counts = new Counts({ compared: effort(1, 12) })
    const options = { ...wanted, states: 200, inFlight: 5, complete: true }
    // With both reductions, the first protocol meets shapes that a thread has cached in the image.
    for (const seed of counts.seeds(name === 'both reductions' ? 42 : 1)) {
      const [protocol] = await fc.sample(fc.noBias(protocols), { seed, numRuns: 1 })
      const whole = await outcome(protocol!, options, []).catch((error) => {
        if (!(error instanceof ProtocolError || restartFor(error, 'order', 'dates', 'savesTooLittle'))) throw error
      })
      if (!whole || whole.distinct < 20) {
        counts.add(whole ? 'tooSmall' : 'refused')
        continue
      }
      const stops = [whole.distinct / 4, whole.distinct / 1.5]
      assert.deepEqual(await outcome(protocol!, options, stops).catch(String), whole, `seed ${seed}`)
      counts.add('compared')
    }
  })
}
