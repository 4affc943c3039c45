import assert from 'node:assert/strict'
import { testCases } from './cases.js'

const fifo = "network: { order: 'fifo', connections: {} },"

testCases({
  'partition-nodes': {
    code: 1,
    output: /“one leader” is violated.*the network is cut/,
    twin: [["shape: 'isolate'", "shape: 'halves'"]],
  },
  'partition-keeps-connections': {
    code: 0,
    output: /✓ “answered” holds.* Assumes .*no connection breaks · ≤ 1 partition/,
    variants: {
      'a connection that may break loses the request': {
        edits: [[fifo, "network: { order: 'fifo', connections: { breaks: { max: 1 } } },"]],
        code: 1,
        output: /“answered” is violated/,
        inspect: ({ output }) => assert.doesNotMatch(output, /no connection breaks/),
      },
      'a crash breaks only the connections of its node': {
        edits: [
          ['server: { machine: server }', 'server: { machine: server, count: 2 }'],
          ['partition: { max: 1 }', "partition: { max: 1 }, crash: { max: 1, nodes: ['server2'] }"],
        ],
        code: 0,
        output: /✓ “answered” holds.* Assumes .*no connection breaks without a crash/,
      },
    },
  },
})
