import { testCases } from './cases.js'

testCases({
  'raised-reserved-event': {
    code: 1,
    output: /“never stopped” is violated/,
    twin: [["raise({ type: 'xstate.stop' })", "raise({ type: 'pause' })"]],
  },
})
