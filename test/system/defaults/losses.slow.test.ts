import { testCases } from './cases.js'

const once =
  "states: { idle: { after: { 10: { target: 'sent', actions: send('server1', { type: 'put' }) } } }, sent: {} },"
const retry = [
  once,
  "states: { idle: { after: { 10: { target: 'idle', reenter: true, actions: send('server1', { type: 'put' }) } } } },",
] as const

testCases({
  'crash-loses-nothing': {
    code: 1,
    output: /“stored” is violated.*put lost.*write `losesMessages: false` in `faults.crash`/,
    twin: [retry],
    variants: {
      'the assumption that nothing is lost stands in the verdict': {
        edits: [["nodes: ['server'] }", "nodes: ['server'], losesMessages: false }"]],
        code: 0,
        output: /✓ “stored” holds.* Assumes .*≤ 1 lossless crash/,
      },
    },
  },
  'partition-loses-nothing': {
    code: 1,
    output: /“stored” is violated.*put lost.*write `losesMessages: false` in `faults.partition`/,
    twin: [retry],
    variants: {
      'the assumption that nothing is lost stands in the verdict': {
        edits: [['{ max: 1 }', '{ max: 1, losesMessages: false }']],
        code: 0,
        output: /✓ “stored” holds.* Assumes .*≤ 1 lossless partition/,
      },
    },
  },
  'crash-between-sends': {
    code: 1,
    output: /“all or none” is violated.*commit lost/,
    twin: [
      ['{ check, protocol, send }', '{ broadcast, check, protocol, send }'],
      ["commit: 'committed'", "commit: { target: 'committed', actions: broadcast({ type: 'commit' }) }"],
    ],
  },
  'crash-before-start': {
    code: 1,
    output: /“all commit” is violated.*commit lost/,
    twin: [["['coordinator'], restart: false } },", "['coordinator'] } },\n    fairness: { restarts: 'weak' },"]],
  },
})
