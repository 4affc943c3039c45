/** Compares the promises that are weaker than linearizability with all orders of small random histories. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { kvMap, register } from '../../../../protocols/library/index.js'
import type { SequentialSpec, WeakPromise } from '../../../../protocols/model/index.js'
import { CanonicalValues } from '../../../../server/engine/confinement/index.js'
import { type HistoryEvent, operationsOf, violationOf } from '../../../../server/engine/history/index.js'
import { Histories, Sequential, unexplained } from '../../../../server/engine/semantics/index.js'
import { effort, scaledTest, test, trials } from '../../../effort.js'
import { isLinearizable, keeps } from '../../../oracles/reference/judging/promises.js'
import { Counts, seedOr } from '../../../seeded.js'

const sequentialOf = (spec: SequentialSpec) => new Sequential(spec, new CanonicalValues())

/**
 * A history of reads and writes. Each write has a value of its own. A read returns one of the latest values, or rarely
 * the next one, which nobody has written yet.
 */
const readsAndWrites: fc.Arbitrary<{ spec: SequentialSpec; events: HistoryEvent[] }> = fc
  .record({
    keys: fc.constantFrom([undefined], ['x', 'y']),
    steps: fc.array(
      fc.record({
        process: fc.constantFrom('a', 'b', 'c'),
        isRead: fc.boolean(),
        key: fc.nat(1),
        age: fc.integer({ min: -1, max: 40 }).map((number) => (number < 0 ? number : number % 3)),
        isGivenUp: fc.integer({ min: 0, max: 9 }).map((number) => number === 0),
      }),
      { minLength: 4, maxLength: 14 },
    ),
  })
  .map(({ keys, steps }) => {
    const ofMap = keys[0] !== undefined
    const events: HistoryEvent[] = []
    /** By process: the key that it reads; `null` if it writes. */
    const asked = new Map<string, string | undefined | null>()
    const values = new Map<string | undefined, (number | undefined)[]>(
      keys.map((key) => [key, [ofMap ? undefined : 0]] as [typeof key, (number | undefined)[]]),
    )
    let written = 0
    for (const { process, isRead, key, age, isGivenUp } of steps) {
      const read = asked.get(process)
      if (asked.has(process) && !isGivenUp) {
        const ofKey = read === null ? [undefined] : values.get(read)!
        const result = read !== null && age < 0 ? written + 1 : ofKey[Math.max(0, ofKey.length - 1 - age)]
        events.push({ process, type: 'respond', result })
        asked.delete(process)
        continue
      }
      const part = keys[key % keys.length]
      const name = ofMap ? { key: part } : {}
      if (!isRead) values.get(part)!.push(written + 1)
      const operation = isRead
        ? { type: ofMap ? 'get' : 'read', ...name }
        : { type: ofMap ? 'put' : 'write', ...name, value: ++written }
      events.push({ process, type: 'invoke', operation })
      asked.set(process, isRead ? part : null)
    }
    return { spec: ofMap ? kvMap() : register(0), events }
  })

/** From strong to weak. */
const order: readonly [stronger: WeakPromise | 'linearizable', weaker: WeakPromise][] = [
  ['linearizable', 'sequentiallyConsistent'],
  ['sequentiallyConsistent', 'causallyConsistent'],
  ['causallyConsistent', 'monotonicReads'],
  ['causallyConsistent', 'readYourWrites'],
]
const promises = [...new Set(order.map(([, weaker]) => weaker))]

scaledTest(
  'random histories: each promise is judged as all orders say, and stronger ones imply weaker ones',
  async () => {
    const counts = new Counts({
      'causallyConsistent false': effort(35, 154),
      'causallyConsistent true': effort(265, 1346),
      'causallyConsistent, not sequentiallyConsistent': effort(1, 5),
      'monotonicReads false': effort(16, 58),
      'monotonicReads true': effort(284, 1442),
      'monotonicReads, not causallyConsistent': effort(19, 96),
      'readYourWrites false': effort(28, 117),
      'readYourWrites true': effort(272, 1383),
      'readYourWrites, not causallyConsistent': effort(7, 37),
      'sequentiallyConsistent false': effort(36, 159),
      'sequentiallyConsistent true': effort(264, 1341),
      'sequentiallyConsistent, not linearizable': effort(30, 133),
    })
    await counts.draw(
      fc.property(readsAndWrites, ({ spec, events }) => {
        const operations = operationsOf(events)
        const kept = new Map<string, boolean>([['linearizable', isLinearizable(spec, operations)]])
        for (const promise of promises) {
          const expected = keeps(promise, spec, operations)
          kept.set(promise, expected)
          counts.add(`${promise} ${expected}`)
          const violation = violationOf(promise, sequentialOf(spec), operations)
          assert.equal(violation === undefined, expected, promise)
          for (const { process } of violation?.conflict ?? []) assert.ok(violation?.text.includes(process))
        }
        for (const [stronger, weaker] of order) {
          assert.ok(!kept.get(stronger) || kept.get(weaker), `${stronger} implies ${weaker}`)
          if (kept.get(weaker) && !kept.get(stronger)) counts.add(`${weaker}, not ${stronger}`)
        }
      }),
      { seed: seedOr(1) },
    )
  },
)

scaledTest(
  'random histories: judged while they grow, they break a promise as soon as a part of them does',
  async () => {
    await fc.assert(
      fc.property(readsAndWrites, fc.constantFrom(...promises), ({ spec, events }, promise) => {
        const histories = new Histories(promise, sequentialOf(spec))
        let state = histories.initial
        let isKept = true
        events.forEach((event, index) => {
          isKept &&= keeps(promise, spec, operationsOf(events.slice(0, index + 1)))
          if (state === unexplained) return
          state =
            event.type === 'invoke'
              ? histories.invoke(state, event.process, event.operation)
              : histories.respond(state, event.process, event.result)
          assert.equal(state !== unexplained, isKept, `${promise} after event ${index + 1}`)
        })
      }),
      { numRuns: trials(1500), seed: seedOr(2) },
    )
  },
)

/** Operations one after the other, such as `a: x=1` for a write and `b: x→1` for a read. */
const story = (text: string): HistoryEvent[] =>
  text.split(', ').flatMap((line): HistoryEvent[] => {
    const [, process, key, sign, value] = /^(\w): (\w)([=→])(\d?)$/.exec(line)!
    const result = value ? Number(value) : undefined
    const operation = sign === '=' ? { type: 'put', key, value: result } : { type: 'get', key }
    return [
      { process: process!, type: 'invoke', operation },
      { process: process!, type: 'respond', result: sign === '=' ? undefined : result },
    ]
  })

const examples: readonly (readonly [name: string, story: string, broken: readonly WeakPromise[], text: string])[] = [
  [
    'two writes are seen in two orders',
    'a: x=1, b: x=2, c: x→1, c: x→2, d: x→2, d: x→1',
    ['sequentiallyConsistent'],
    "d's get(x) returned 1, although d did get(x) → 2 before; c did get(x) → 1, then get(x) → 2. No total order explains all results and respects the program order of each process.",
  ],
  [
    'two processes write, and neither sees the other (Dekker)',
    'a: x=1, b: y=1, a: y→, b: x→',
    ['sequentiallyConsistent'],
    "b's get(x) returned undefined, although b did put(y, 1) before; a did put(x, 1), then get(y) → undefined. No total order explains all results and respects the program order of each process.",
  ],
  [
    'an answer is seen without its question',
    'a: x=1, b: x→1, b: y=2, c: y→2, c: x→',
    ['sequentiallyConsistent', 'causallyConsistent'],
    "c's get(x) returned undefined, although c did get(y) → 2 before; b did get(x) → 1, then put(y, 2). No process may see an effect before its cause.",
  ],
  [
    'a value comes back',
    'a: x=1, b: x=2, c: x→1, c: x→2, c: x→1',
    ['sequentiallyConsistent', 'causallyConsistent', 'monotonicReads'],
    "c's get(x) returned 1, although c did get(x) → 1, then get(x) → 2 before. A process must not read an older value after a newer one.",
  ],
  [
    'a process does not see its second write',
    'a: x=1, a: x=2, a: x→1',
    ['sequentiallyConsistent', 'causallyConsistent', 'readYourWrites'],
    "a's get(x) returned 1, although a did put(x, 1), then put(x, 2) before. A process must see its own writes.",
  ],
]

test('examples of the literature', () => {
  for (const [name, text, broken, reason] of examples) {
    const found = promises.map((promise) => [
      promise,
      violationOf(promise, sequentialOf(kvMap()), operationsOf(story(text))),
    ])
    const violations = found.flatMap(([promise, violation]) => (violation ? [promise] : []))
    assert.deepEqual(
      violations,
      promises.filter((promise) => broken.includes(promise)),
      name,
    )
    const last = violationOf(broken.at(-1)!, sequentialOf(kvMap()), operationsOf(story(text)))
    assert.equal(last?.text, reason)
  }
})
