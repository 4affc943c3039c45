import { testCases } from './cases.js'

testCases({
  'false-deadlock': {
    code: 0,
    output: /“never stuck” holds · Dials · 1,000,000 states/,
    variants: {
      'is stuck once the inputs are spent': { edits: [["max: 'unbounded'", 'max: 2']], code: 1, output: /is violated/ },
    },
  },
  'never-released': {
    code: 1,
    output: /“both are done” is violated .* with more undeliverable messages/,
    twin: [
      ["{ acquire: { target: 'taken', ", '{ acquire: { '],
      ["  network: { unhandled: 'keep' },\n", ''],
    ],
  },
})
