import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Explanation, reasonedText } from '../../../../server/common/report/trace/explanation.js'

test('the reason takes the place of the words that it says again', () => {
  const text = '“quiet” is false in the last state because “calls” is 1.'
  const part = { text: 'calls', at: {} as never, depth: 0, decides: true, values: [] }
  const explanation: Explanation = { text, state: 2, expressions: [part], unfollowed: [] }
  const said = 'Nothing can happen any more, and “quiet” is false.'
  assert.equal(
    reasonedText({
      text: `${said} At the start: 1 call.`,
      explanation: { ...explanation, details: '“quiet” is false.' },
    }),
    `Nothing can happen any more, and ${text} At the start: 1 call.`,
  )
  assert.equal(reasonedText({ text: 'It never ends.', explanation }), `It never ends. ${text}`)
  assert.equal(reasonedText({ text: said, explanation: { ...explanation, expressions: [] } }), said)
})
