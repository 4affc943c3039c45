/** A message that is left when nothing more happens is not in flight: both diagrams and the reason say why. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { check, protocol, send } from '../../../../server/api.js'
import { messagesOf } from '../../../../server/common/report/trace/actions.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { plain } from '../../../../server/common/text/index.js'
import { runLines } from '../../../../server/common/text/trace.js'
import { assertLegible, drawn, textOf } from './legibility.js'

const workerOf = (tokens: readonly number[]) =>
  createMachine({
    initial: 'idle',
    states: {
      idle: { after: { 10: 'writing' } },
      writing: { entry: tokens.map((token) => send('store1', { type: 'write', text: 'a rather long text', token })) },
    },
  })

const store = createMachine({
  initial: 'empty',
  states: {
    empty: { on: { write: { guard: ({ event }) => event.token >= 2, target: 'written' } } },
    written: { type: 'final' },
  },
})

async function tracesOf(tokens: readonly number[], options: object) {
  const { properties } = await check(
    protocol({
      name: 'Writes',
      nodes: { worker: { machine: workerOf(tokens) }, store: { machine: store } },
      ...options,
      properties: ({ always, eventually, quiescent }) => ({
        live: eventually(({ store }) => store[0].matches('written')),
        quiet: quiescent(({ store }) => store[0].matches('written')),
        safe: always(({ worker }) => worker[0].matches('idle')),
      }),
    }),
  )
  return { live: properties.live.trace!, quiet: properties.quiet.trace!, safe: properties.safe.trace! }
}

const causesOf = (trace: Trace) => [...messagesOf(trace).values()].map(({ stuck }) => stuck)

function assertSays(trace: Trace, { reason, label, row }: Record<'reason' | 'label' | 'row', RegExp>): void {
  assert.match(trace.reason!, reason)
  assert.match(runLines(trace, { style: plain, width: 100, verbose: false }).join('\n'), row)
  assert.match(drawn(trace, 800).labels.map(textOf).join('\n'), label)
  for (const width of [320, 480, 800]) assertLegible(drawn(trace, width))
}

test('a message that its receiver does not accept shows the field that the guard reads', async () => {
  const { live, quiet, safe } = await tracesOf([1], { network: { unhandled: 'keep' } })
  for (const trace of [live, quiet]) {
    assertSays(trace, {
      reason: /\. store1 does not accept `write\(token 1, …\)` from worker1\.$/,
      label: /^write\(.*token 1.*\),? not accepted by store1$/m,
      row: /write\(.*token 1.*\), not accepted.*▶✗ +sent in step 1/s,
    })
  }
  assert.deepEqual(causesOf(safe), [undefined], 'a run that could go on has no stuck message')
})

test('a message behind one that is not accepted is stuck in the queue', async () => {
  const { live } = await tracesOf([1, 2], { network: { unhandled: 'keep', order: 'fifo' } })
  assert.deepEqual(causesOf(live), ['refused', 'queued'])
  assertSays(live, { reason: /not accept `write\(token 1/, label: /stuck in the queue/, row: /stuck in the queue/ })
})

test('a message to a node that stays down', async () => {
  const { live } = await tracesOf([2], { faults: { crash: { max: 1, nodes: ['store'], restart: false } } })
  assertSays(live, { reason: /cannot reach store1, which is down\.$/, label: /store1 is down/, row: /receiver down/ })
})

test('a message across a partition that does not heal', async () => {
  const { live } = await tracesOf([2], { faults: { partition: { max: 1 } }, fairness: { heals: 'none' } })
  assertSays(live, {
    reason: /cannot reach store1, which is cut off\./,
    label: /cut off from store1/,
    row: /, cut off/,
  })
})

test('a message that could arrive, but need not, is still in flight', async () => {
  const { live } = await tracesOf([2], { fairness: { deliveries: 'none' } })
  assert.deepEqual(causesOf(live), [undefined])
  assert.match(drawn(live, 800).labels.map(textOf).join('\n'), /in flight/)
})
