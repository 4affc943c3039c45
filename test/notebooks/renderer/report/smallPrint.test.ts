/** The short assumptions and the warnings, from records and from the phrases of stored reports. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { type Protocol, protocol, synchronous } from '../../../../protocols/model/index.js'
import type { Assumption } from '../../../../server/common/report/assumptions.js'
import { assuming } from '../../../../server/common/wording/assumptions.js'
import { briefAssumptions, warningsOf } from '../../../../server/common/wording/smallPrint.js'
import { assumptionsOf } from '../../../../server/engine/checker/index.js'
import { sampleReports } from '../samples/samples.js'

const machine = createMachine({ initial: 'idle', states: { idle: { after: { 100: 'done' } }, done: {} } })
const plain = protocol({ name: 'Timers', nodes: { server: { machine, count: 3 } } }) as unknown as Protocol
const { holds } = sampleReports()

const briefOf = (records: Assumption[]) => briefAssumptions({ ...assuming(records), properties: {} })

test('a model without faults', () => {
  assert.deepEqual(briefOf(assumptionsOf(plain)), ['3 servers', 'no faults'])
})

test('the line has the sizes, the faults and the bound on delays', () => {
  const assumptions = assumptionsOf(
    plain.with({
      network: { order: 'fifo', loss: 'unbounded' },
      faults: { crash: { max: 1 } },
      timing: synchronous({ delta: 20 }),
      within: () => true,
      properties: ({ eventually }) => ({ ends: eventually(() => true) }),
    }),
  )
  assert.deepEqual(briefOf([...assumptions, { kind: 'probedTick', tick: 5 }]), [
    ...['3 servers', 'unlimited losses', '≤ 1 crash', 'no other faults'],
    ...['FIFO', 'delays ≤ 20 ms'],
  ])
})

test('a fault that cannot happen is a warning, and no assumption', () => {
  const lossy = plain.with({ network: { loss: { max: 1 } } })
  const assumptions = assumptionsOf(lossy, [{ fault: 'loss', reason: 'no message is ever in flight' }])
  assert.deepEqual(briefOf(assumptions), ['3 servers', 'no faults'])
  const warnings = warningsOf({ ...holds, ...assuming(assumptions) })
  assert.ok(warnings.includes('Loss is declared but can never happen (no message is ever in flight).'))
})

test('the line has the bounds on starts and inputs, but not what was skipped', () => {
  const limited = plain.with({ inputs: { server: [{ event: { type: 'poke' }, max: 2 }] }, initially: () => true })
  const assumptions: Assumption[] = [
    ...assumptionsOf(limited),
    { kind: 'skippedActions', role: 'server', names: ['save'] },
  ]
  assert.deepEqual(briefOf(assumptions), [...['3 servers', 'only some starts', 'no faults', '≤ 2 “poke”']])
})

test('nodes that leave and clocks that drift are faults', () => {
  for (const changes of [{ membership: { leave: { max: 1 } } }, { timing: synchronous({ delta: 20, drift: 0.1 }) }]) {
    const assumptions = assumptionsOf(plain.with(changes), [])
    assert.ok(briefOf(assumptions).includes('no other faults'))
  }
})

test('a budget of timers is named only by a verdict that it has cut', () => {
  assert.deepEqual(briefOf(assumptionsOf(plain.with({ timers: { '*': { max: 2 } } }))), ['3 servers', 'no faults'])
})

test('nothing is said of the disk of a node that cannot crash', () => {
  const stored = { machine: createMachine({ context: { file: '' } }), durable: ['file'] }
  const nodes = { worker: stored, storage: stored }
  const model = protocol({ name: 'Files', nodes, faults: { crash: { max: 1, nodes: ['worker'] } } } as never)
  assert.deepEqual(
    assumptionsOf(model).filter(({ kind }) => kind === 'durable'),
    [{ kind: 'durable', role: 'worker', keys: ['file'] }],
  )
})

test('a stored report without records is summarised from its phrases', () => {
  const assumptions = [
    '3 servers',
    'at most 1 crash',
    'no partitions',
    'synchronous: messages within 20 ms, clocks exact (in ticks of 20 ms)',
    'loss is declared but can never happen (no message is ever in flight)',
    'the action "save" of server is recorded and not run',
  ]
  const text = 'Ticks of 5 ms give the same verdict (99 states).'
  const properties = { safe: { kind: 'always', verdict: 'holds', asExpected: true, text } } as const
  const stored = { ...holds, assumptions, assumed: undefined, properties }
  assert.equal(
    briefAssumptions(stored).join(' · '),
    '3 servers · "save" not run · ≤ 1 crash · no other faults · ticks of 5 ms · delays ≤ 20 ms',
  )
  assert.ok(warningsOf(stored).includes('Loss is declared but can never happen (no message is ever in flight).'))
})
