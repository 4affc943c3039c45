/** Compares the judgement of recorded histories with all orders of their operations. */
import assert from 'node:assert/strict'
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { kvMap, queue, register } from '../../../../protocols/library/index.js'
import type { SequentialSpec } from '../../../../protocols/model/index.js'
import { CanonicalValues } from '../../../../server/engine/confinement/index.js'
import { judge } from '../../../../server/engine/history/history.js'
import {
  checkHistory,
  failedOperationsOf,
  type HistoryEvent,
  operationsOf,
  UnjudgedOperations,
} from '../../../../server/engine/history/index.js'
import { Sequential } from '../../../../server/engine/semantics/index.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { Counts, seedOr } from '../../../seeded.js'
import { hasOrder, randomHistory } from './randomHistory.js'

scaledTest('random histories: the same verdict as all orders, an order that fits, a conflict that is one', async () => {
  const counts = new Counts({ holds: effort(443, 2147), violated: effort(357, 1853) })
  await counts.draw(
    fc.property(randomHistory, ({ spec, events }) => {
      const operations = operationsOf(events)
      const report = checkHistory(spec, events)
      assert.equal(report.linearizable, hasOrder(spec, operations))
      if (report.linearizable) {
        counts.add('holds')
        // With these times the reported order is the only possible one, so it must be correct.
        const ordered = report.order.map((operation, index) => ({ ...operation, invoked: index, responded: index }))
        const answered = report.order.map(({ responded }) => responded !== undefined)
        assert.ok(fits(spec, ordered, answered))
        assert.ok(
          operations.every(
            (one) => one.responded === undefined || report.order.some(({ invoked }) => invoked === one.invoked),
          ),
        )
        report.order.forEach((one, index) => {
          const later = report.order.slice(index + 1)
          assert.ok(later.every(({ responded }) => responded === undefined || responded > one.invoked))
        })
        return
      }
      counts.add('violated')
      const { conflict, text } = report
      const until = conflict[conflict.length - 1].responded ?? 0
      const without = (spared?: unknown) =>
        operations
          .filter(({ invoked }) => invoked < until)
          .map((operation) => {
            const kept = conflict.some(({ invoked }) => invoked === operation.invoked)
            const asked = conflict.find(({ invoked }) => invoked === operation.invoked)
            return kept && asked !== spared && asked ? asked : { operation: operation.operation, invoked: -1 }
          })
      assert.equal(hasOrder(spec, without()), false, 'the conflict is one whenever the others take effect')
      for (const one of conflict) assert.equal(hasOrder(spec, without(one)), true, 'none can be spared')
      for (const { process } of conflict) assert.ok(text.includes(process))
      const { possibleResults, fittingOrder } = report
      assert.ok(possibleResults && fittingOrder)
      const isAnswered = fittingOrder.map(({ responded = until }) => responded < until)
      assert.ok(fits(spec, fittingOrder, isAnswered))
      const withResult = (result: unknown) =>
        operations.flatMap(({ responded = Number.POSITIVE_INFINITY, ...one }) => {
          if (one.invoked > until) return []
          return responded > until ? one : { ...one, responded, ...(responded === until && { result }) }
        })
      const isListed = (result: unknown) => possibleResults.some((each) => isDeepStrictEqual(each, result))
      // Another key may have failed even earlier.
      for (const result of spec.keyOf ? [] : [...possibleResults, ...operations.map(({ result }) => result)])
        assert.equal(hasOrder(spec, withResult(result)), isListed(result), 'just these results were possible')
    }),
    { seed: seedOr(1) },
  )
})

/** Does the specification explain operations in this order? An operation without a response may have any result. */
function fits(
  spec: SequentialSpec,
  order: readonly { operation: unknown; result?: unknown }[],
  answered: readonly boolean[],
): boolean {
  let states: unknown[] = [spec.initial]
  order.forEach(({ operation, result }, index) => {
    states = states.flatMap((state) =>
      [spec.apply(state, operation)]
        .flat()
        .filter((outcome) => !answered[index] || JSON.stringify(outcome.result) === JSON.stringify(result))
        .map((outcome) => outcome.state),
    )
  })
  return states.length > 0
}

const invoke = (process: string, operation: unknown): HistoryEvent => ({ process, type: 'invoke', operation })
const respond = (process: string, result?: unknown): HistoryEvent => ({ process, type: 'respond', result })
const read = { type: 'read' }
const write = (value: number) => ({ type: 'write', value })
const textOf = (spec: SequentialSpec, events: readonly HistoryEvent[]) => {
  const report = checkHistory(spec, events)
  return report.linearizable ? '' : report.text
}

test('the sentence names only the operations of the conflict', () => {
  const stale = [
    invoke('a', write(0)),
    respond('a'),
    invoke('a', write(7)),
    respond('a'),
    invoke('b', read),
    respond('b', 7),
    invoke('a', write(1)),
    respond('a'),
    invoke('b', read),
    respond('b', 0),
    invoke('a', read),
    respond('a', 1),
  ]
  assert.equal(
    textOf(register(0), stale),
    "b's read() returned 0, although a's write(1) was over before it began; a's write(0) was over before a's write(1) began. Only 1 was possible. Until then, this order fits: a's write(0), a's write(7), b's read() → 7, a's write(1).",
  )
  assert.equal(textOf(register(0), [invoke('a', read), respond('a', 5)]), "a's read() returned 5. Only 0 was possible.")
  const withoutValue = [invoke('a', { ...read, value: undefined }), respond('a', 5)]
  assert.equal(textOf(register(0), withoutValue), "a's read() returned 5. Only 0 was possible.")
  const twice = [
    invoke('a', { type: 'enqueue', value: 'x' }),
    invoke('b', { type: 'dequeue' }),
    respond('b', 'x'),
    invoke('c', { type: 'dequeue' }),
    respond('c', 'x'),
  ]
  assert.equal(
    textOf(queue(), twice),
    "c's dequeue() returned x, although b's dequeue() returned x. Only undefined was possible. Until then, this order fits: a's enqueue(x), b's dequeue() → x.",
  )
})

test('a long conflict says which result was possible, and how the order ends', () => {
  const account: SequentialSpec<number, { type: 'add'; amount: number }, number> = {
    name: 'account',
    initial: 0,
    apply: (sum, { amount }) => ({ state: sum + amount, result: sum + amount }),
  }
  const add = (amount: number, result: number) => [invoke('a', { type: 'add', amount }), respond('a', result)]
  const good = Array.from({ length: 30 }, (_, index) => add(index + 1, ((index + 1) * (index + 2)) / 2)).flat()
  assert.match(
    textOf(account as SequentialSpec, [...good, ...add(5, 469)]),
    /^a's add\(5\) returned 469\. Only 470 was possible\. Until then, this order fits: 26 operations, then .* → 465\.$/,
  )
})

test('keys are judged by themselves: a thousand clients on a thousand keys at once', () => {
  const clients = Array.from({ length: 1000 }, (_, number) => `client${number}`)
  const events = [
    ...clients.map((client) => invoke(client, { type: 'put', key: client, value: 1 })),
    ...clients.map((client) => respond(client)),
    ...clients.map((client) => invoke(client, { type: 'get', key: client })),
  ]
  const right = clients.map((client) => respond(client, 1))
  assert.equal(checkHistory(kvMap(), [...events, ...right]).linearizable, true)
  const wrong = checkHistory(kvMap(), [...events, ...right.with(500, respond('client500', 2))])
  assert.equal(wrong.linearizable, false)
  if (!wrong.linearizable)
    assert.deepEqual(
      wrong.conflict.map(({ process }) => process),
      ['client500'],
    )
})

test('a long history is judged at once', () => {
  const events: HistoryEvent[] = []
  for (let i = 0; i < 500; i++) {
    events.push(invoke('a', write(i)), invoke('b', read), respond('b', i % 2 ? i : Math.max(0, i - 1)), respond('a'))
  }
  assert.equal(checkHistory(register(0), events).linearizable, true)
  const report = checkHistory(register(0), [...events, invoke('b', read), respond('b', 17)])
  assert.equal(report.linearizable, false)
  if (!report.linearizable) assert.match(report.text, /^b's read\(\) returned 17/)
})

test('a history that makes no sense is refused in words', () => {
  assert.throws(() => checkHistory(register(0), [respond('a', 1)]), /a responds, but has no open operation/)
  assert.throws(
    () =>
      checkHistory(register(0), [
        { ...invoke('a', read), time: 2 },
        { ...respond('a', 0), time: 1 },
      ]),
    /sort it by time/,
  )
  assert.throws(
    () => checkHistory(register(0), [invoke('a', { type: 'raed' }), respond('a', 0)]),
    /failed on the operation .*"raed".*it has read, write/,
  )
})

test('ok, fail and info mean what they mean in Jepsen, and other words are refused', () => {
  const history = (type: string, seen: number) =>
    [invoke('a', write(1)), { process: 'a', type }, invoke('b', read), respond('b', seen)] as HistoryEvent[]
  const readable = (end: string) => [0, 1].filter((seen) => checkHistory(register(0), history(end, seen)).linearizable)
  assert.deepEqual(['respond', 'ok', 'fail', 'info'].map(readable), [[1], [1], [0], [0, 1]])
  assert.deepEqual(failedOperationsOf(history('fail', 0)), [{ process: 'a', operation: write(1), invoked: 0 }])
  assert.throws(() => readable('done'), /Event 2 of the history: unknown type "done"/)
})

test('a key with too many orders gives no verdict, and does not hide a violation in another key', () => {
  const put = (value: number) => ({ type: 'put', key: 'hard', value })
  const clients = Array.from({ length: 70 }, (_, at) => `client${at}`)
  const wrongRead = (key: string) => [invoke('a', { type: 'get', key }), respond('a', -1)]
  const writes = [...clients.map((client, at) => invoke(client, put(at))), ...clients.map((client) => respond(client))]
  const judged = (events: readonly HistoryEvent[]) =>
    judge(new Sequential(kvMap(), new CanonicalValues()), operationsOf(events), 100_000).linearizable
  assert.equal(judged(writes), true)
  assert.throws(() => judged([...writes, ...wrongRead('hard')]), UnjudgedOperations)
  assert.equal(judged([...writes, ...wrongRead('hard'), ...wrongRead('easy')]), false)
})
