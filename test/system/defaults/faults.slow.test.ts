import assert from 'node:assert/strict'
import { testCases } from './cases.js'

const written = "[reply({ type: 'yes' }), assign({ voted: true }), sync()]"
const fifo = "network: { order: 'fifo', connections: {} },"

testCases({
  'partition-nodes': {
    code: 1,
    output: /“one leader” is violated.*the network is cut/,
    twin: [["shape: 'isolate'", "shape: 'halves'"]],
  },
  'reply-before-sync': {
    code: 0,
    output: /✓ “one leader” holds[^✓]* states · only if “yes” is sent after sync\(\), not before it as written/,
    variants: {
      'a reply that really leaves before the sync is a bug': {
        edits: [['sync()] } },', "send('voter1', { type: 'save' })] }, save: { actions: sync() } },"]],
        code: 1,
        output: /“one leader” is violated/,
      },
      'the order that XState takes needs no note': {
        edits: [[written, "[assign({ voted: true }), sync(), reply({ type: 'yes' })]"]],
        code: 0,
        output: /✓ “one leader” holds/,
        inspect: ({ output }) => assert.doesNotMatch(output, /as written/),
      },
    },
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
