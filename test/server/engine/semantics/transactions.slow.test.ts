/** Compares serializability and snapshot isolation with all orders of small random transactions. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { kvMap } from '../../../../protocols/library/index.js'
import { CanonicalValues } from '../../../../server/engine/confinement/index.js'
import { type HistoryEvent, operationsOf, violationOf } from '../../../../server/engine/history/index.js'
import { Histories, sequentialOf, unexplained } from '../../../../server/engine/semantics/index.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { keeps } from '../../../oracles/reference/judging/promises.js'
import { Counts, seedOr } from '../../../seeded.js'

const spec = kvMap<number>({ x: 0, y: 0 })
const promises = ['serializable', 'snapshotIsolation', 'readCommitted'] as const
const sequential = (kind: string) => sequentialOf({ kind, spec }, new CanonicalValues())

const key = fc.constantFrom('x', 'y')
const single = fc.oneof(
  fc.record({ operation: fc.record({ type: fc.constant('get'), key }), result: fc.constantFrom(0, 0, 0, 1) }),
  fc.record({
    operation: fc.record({ type: fc.constant('put'), key, value: fc.constantFrom(1, 1, 2) }),
    result: fc.constant(undefined),
  }),
)

/** At most four transactions of different processes, all at the same time. Some have no answer. */
const randomTransactions = fc
  .array(
    fc.record({
      parts: fc.array(single, { minLength: 2, maxLength: 3 }),
      isOpen: fc.nat(6).map((number) => number === 0),
    }),
    { minLength: 2, maxLength: 4 },
  )
  .map((transactions): HistoryEvent[] => [
    ...transactions.map(({ parts }, index): HistoryEvent => {
      return { process: `p${index}`, type: 'invoke', operation: parts.map(({ operation }) => operation) }
    }),
    ...transactions.flatMap(({ parts, isOpen }, index): HistoryEvent[] =>
      isOpen ? [] : [{ process: `p${index}`, type: 'respond', result: parts.map(({ result }) => result) }],
    ),
  ])

scaledTest('random transactions: judged as all orders of begins and commits say', async () => {
  const counts = new Counts({
    'false,false,false': effort(86, 428),
    'false,false,true': effort(15, 86),
    'false,true,true': effort(5, 11),
    'true,true,true': effort(54, 275),
  })
  await counts.draw(
    fc.property(randomTransactions, (events) => {
      const operations = operationsOf(events)
      const kept = promises.map((promise) => {
        const expected = keeps(promise, spec, operations)
        assert.equal(violationOf(promise, sequential(promise), operations) === undefined, expected, promise)
        const histories = new Histories(promise, sequential(promise))
        const last = events.reduce((state, event) => {
          if (state === unexplained) return state
          return event.type === 'invoke'
            ? histories.invoke(state, event.process, event.operation)
            : histories.respond(state, event.process, event.result)
        }, histories.initial)
        assert.equal(last !== unexplained, expected, `${promise}, while the history grows`)
        return expected
      })
      assert.ok(!kept[0] || kept[1], 'serializable implies snapshot isolation')
      counts.add(`${kept}`)
    }),
    { seed: seedOr(3) },
  )
})

/** Transactions at the same time, such as `x→0 y=1`: reads 0 from x, then writes 1 to y. */
const story = (...transactions: readonly string[]): HistoryEvent[] => {
  const parts = transactions.map((text) =>
    text.split(' ').map((part) => {
      const [key, sign, value] = [part[0], part[1], Number(part[2])]
      return sign === '='
        ? { operation: { type: 'put', key, value }, result: undefined }
        : { operation: { type: 'get', key }, result: value }
    }),
  )
  return [
    ...parts.map((all, index): HistoryEvent => {
      return { process: `t${index + 1}`, type: 'invoke', operation: all.map(({ operation }) => operation) }
    }),
    ...parts.map((all, index): HistoryEvent => {
      return { process: `t${index + 1}`, type: 'respond', result: all.map(({ result }) => result) }
    }),
  ]
}

test('known anomalies', () => {
  const verdicts = (...transactions: readonly string[]) =>
    promises.map((promise) => violationOf(promise, sequential(promise), operationsOf(story(...transactions)))?.text)
  const [skew, none] = verdicts('x→0 y→0 x=1', 'x→0 y→0 y=1')
  assert.equal(none, undefined, 'write skew is allowed under snapshot isolation')
  assert.equal(
    skew,
    "Write skew. T1 is t1's [get(x), get(y), put(x, 1)]. T2 is t2's [get(x), get(y), put(y, 1)]. T1 comes before T2: T1's get(y) returned 0, and so missed T2's put(y, 1). T2 comes before T1: T2's get(x) returned 0, and so missed T1's put(x, 1).",
  )
  const lost = verdicts('x→0 x=1', 'x→0 x=2')
  assert.ok(lost[0] && lost[1], 'a lost update is allowed under neither')
  const fork = verdicts('x=1', 'y=1', 'x→1 y→0', 'x→0 y→1')
  assert.ok(fork[0] && fork[1], 'a long fork is allowed under neither')
  const readOnly = verdicts('x→0 y→0 x=2', 'y→0 y=1', 'x→0 y→1')
  assert.deepEqual([readOnly[0] === undefined, readOnly[1]], [false, undefined], 'the anomaly of a reader')
})
