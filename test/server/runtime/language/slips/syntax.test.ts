/** Slips that are named without types: a missing bracket or comma, and a missing `await` when a cell fails. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random } from '../../../../../server/engine/search/random.js'
import { missingAwaitAt } from '../../../../../server/runtime/execution/errors/cellErrors.js'
import { analyseCells, parseCell } from '../../../../../server/runtime/language/cells.js'
import { nodeAt } from '../../../../../server/runtime/language/syntax.js'
import { syntaxFaultOf } from '../../../../../server/runtime/language/syntaxFault.js'
import { Counts } from '../../../../seeded.js'
import { cellsOf } from '../machines/gallery.js'
import { mutantsOf } from './mutations.js'
import { lineAt } from './underlined.js'

for (const kind of ['missing bracket', 'missing comma'] as const) {
  test(`a ${kind} is reported at its line`, () => {
    const mutants = cellsOf('two-generals').flatMap((cell) => mutantsOf(cell, kind))
    // In `f(g(a, {` ... `})`, the syntax does not tell at which end the bracket is missing.
    const counts = new Counts({ atItsLine: kind === 'missing comma' ? 20 : 18 })
    for (const at of new Random(1).shuffled(mutants.length).slice(0, 20)) {
      const { text, change, firstLine, lastLine } = mutants[at]
      const fault = syntaxFaultOf(parseCell(mutants[at]))!
      assert.match(fault.message, /expected\. .*Add/, change)
      const line = lineAt(text, fault.start)
      counts.add(firstLine <= line && line <= lastLine ? 'atItsLine' : 'elsewhere')
    }
    counts.assertEnough()
  })
}

test('the error of a cell names an await that is missing in a cell above', () => {
  const advice = (first: string) => {
    const cells = analyseCells([first, 'report.properties.safe'].map((text, at) => ({ id: `${at}`, text })))
    return missingAwaitAt(nodeAt(cells[1].tree, cells[1].text.indexOf('safe')), cells)
  }
  assert.match(advice('const report = check(raft)')!, /Add `await`/)
  assert.equal(advice('const report = await check(raft)'), undefined)
})
