/** Premises that only the code of a cell shows. The tests of `server/audits/vacuity` have the others. */
import assert from 'node:assert/strict'
import { testCases } from './cases.js'

testCases({
  'failure-is-no-premise': { code: 1, output: /violated/, twin: [["'unordered'", "'fifo'"]] },
  'spelt-alternatives': {
    code: 0,
    output: /All 5 properties hold/,
    variants: { 'one more input': { edits: [['max: 2', 'max: 3']], code: 1, output: /violated/ } },
  },
  'spelt-premises': {
    code: 3,
    output: /vacuous/,
    inspect({ output }) {
      assert.doesNotMatch(output, /✓|propert(y|ies) holds?/)
    },
    twin: [['max: 2', 'max: 3']],
  },
})
