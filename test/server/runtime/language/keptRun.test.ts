/** The cell that *Keep as a cell* writes. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { keptRunText } from '../../../../server/runtime/language/keptRun.js'

const options = {
  runs: 1,
  interventions: [{ at: 1, fault: 'input', node: 'a1', event: { type: 'x', ids: { $set: [1] } } }],
}
const added = `  runs: 1,
  interventions: [
    { at: 1, fault: 'input', node: 'a1', event: { type: 'x', ids: new Set([1]) } },
  ],
`

test("the call keeps the author's options, apart from those that it replaces", () => {
  const text = 'await simulate(one)\nconst two = await simulate(raft.with(x), { runs: 9, ...calm, seed })'
  assert.deepEqual(keptRunText({ text, tool: 'simulate', report: 1, reports: 2, options }), {
    text: `await simulate(raft.with(x), {\n  ...calm,\n  seed,\n${added}})`,
    isCell: true,
  })
  const played = keptRunText({ text: 'await play(raft, calm)', tool: 'play', report: 0, reports: 1, options })
  assert.equal(played.text, `await simulate(raft, {\n  ...calm,\n${added}})`)
})

test('a run from a loop gives only the options', () => {
  const text = 'for (const each of all) await play(each)'
  assert.deepEqual(keptRunText({ text, tool: 'play', report: 0, reports: 1, options }), { text: added, isCell: false })
})
