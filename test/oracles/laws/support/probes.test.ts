/** A probe that notes nothing would let every law that aims with it pass. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { test } from '../../../effort.js'
import { Counts } from '../../../seeded.js'
import { protocolSpec } from '../random/drawProtocols.js'
import { protocolOf } from '../random/protocols.js'
import { checked } from './law.js'
import { aimedAt, watched } from './probes.js'

test('a property that is aimed at the last state seen is violated', async () => {
  const counts = new Counts({ compared: 3 })
  const property = fc.property(protocolSpec, async (spec) => {
    const { protocol, seen } = watched({ ...spec, properties: [] })
    if (!(await checked(protocol, { reductions: 'none' }))?.statistics.complete) return
    const aimed = protocolOf({ ...spec, properties: [aimedAt('always', [...seen].slice(-1))] })
    assert.equal((await checked(aimed, { reductions: 'none' }))?.verdict, 'violated')
    counts.add('compared')
  })
  await counts.draw(property, { seed: 1, endOnFailure: true })
})
