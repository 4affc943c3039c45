/** The shortcuts of `doubt` change no outcome, and its mutants change no later check. */
import assert from 'node:assert/strict'
import { doubt } from '../../../server/features/doubt/doubt.js'
import { Mutator } from '../../../server/features/doubt/mutants/mutator.js'
import { protocolSpec } from './random/drawProtocols.js'
import { protocolOf } from './random/protocols.js'
import { assertSameVerdicts, checked, type Law, limits, unlessRefused } from './support/law.js'

export const doubts: Law = {
  protocols: protocolSpec,
  async verify({ spec, choice }) {
    const original = await unlessRefused(async () => protocolOf(spec))
    const before = original && (await checked(original))
    if (!original || !before) return undefined
    const mutator = new Mutator(original)
    const copied = await checked(mutator.mutated(original, undefined, () => {}))
    assert.ok(copied, 'the copy is refused')
    assertSameVerdicts(before, copied, 'copied machines')
    if (!before.statistics.complete) return 'a copy'
    assert.equal(copied.statistics.distinct, before.statistics.distinct, 'states of the copy')
    const report = await unlessRefused(() => doubt(original, { ...limits, expect: [], faults: false, wider: false }))
    if (!report) return 'a copy'
    for (const mutant of mutator.mutants.filter((_, index) => index % 8 === choice % 8)) {
      const { name, outcome, text } = report.mutants.find(({ name }) => name === mutant.name)!
      const plain = await checked(
        mutator.mutated(original, mutant, () => {}),
        { only: report.properties },
      )
      if (outcome === 'killed') assert.notEqual(plain?.verdict, 'holds', `${name}: ${text}`)
      if (outcome === 'survived') assert.ok(plain && plain.verdict !== 'violated', `${name}: ${text}`)
    }
    assert.deepEqual((await checked(original))?.properties, before.properties)
    return 'mutants'
  },
}
