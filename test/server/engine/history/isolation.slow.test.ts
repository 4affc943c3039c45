/** The judge of transactions: against all orders of small histories, on known anomalies, and on long histories. */
import assert from 'node:assert/strict'
import { kvMap, listMap } from '../../../../protocols/library/index.js'
import type { IsolationLevel, Outcome, SequentialSpec } from '../../../../protocols/model/index.js'
import { CanonicalValues, withPatches } from '../../../../server/engine/confinement/index.js'
import {
  failedOperationsOf,
  type HistoryEvent,
  operationsOf,
  violationOf,
} from '../../../../server/engine/history/index.js'
import { sequentialOf } from '../../../../server/engine/semantics/index.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { keeps } from '../../../oracles/reference/judging/promises.js'
import { seedsFrom } from '../../../seeded.js'

const levels = ['readCommitted', 'snapshotIsolation', 'serializable', 'strictlySerializable'] as const

const judged = (kind: IsolationLevel, spec: SequentialSpec, events: readonly HistoryEvent[]) =>
  violationOf(
    kind,
    sequentialOf({ kind, spec }, new CanonicalValues()),
    operationsOf(events),
    failedOperationsOf(events),
  )

type Single = { readonly type: string; readonly key: string; readonly value?: number }

/** Its reads look like those of a list, but do not show the order of the appends. */
const sortedLists: SequentialSpec<readonly number[], Single> = {
  name: 'sorted lists',
  initial: [],
  apply: (state, { type, value = 0 }) =>
    type === 'get' ? { state, result: state } : { state: [...state, value].sort((a, b) => a - b), result: undefined },
  keyOf: ({ key }) => key,
  accessOf: ({ type }) => (type === 'get' ? 'read' : 'write'),
}

/** The same object with all keys in one state, for the reference. */
const whole = (spec: SequentialSpec): SequentialSpec<Record<string, unknown>, Single> => ({
  ...spec,
  initial: { k0: spec.initial, k1: spec.initial },
  apply(parts, single) {
    const { state, result } = spec.apply(parts[single.key] ?? spec.initial, single) as Outcome
    return { state: { ...parts, [single.key]: state }, result }
  },
})

interface Database {
  readonly spec: SequentialSpec
  readonly write: string
  readonly size: number
  readonly keyOf: (random: number, begun: number) => number
  /** Percentage of the reads that see an old state. If it is not 0, transactions may also fail or get no response. */
  readonly stale: number
  readonly repeats?: boolean
}

function historyOf({ spec, write, size, keyOf, stale, repeats }: Database, start: number): HistoryEvent[] {
  let seed = start * 7919 + 1
  const below = (limit: number) => {
    seed = (seed * 48271) % 2147483647
    return seed % limit
  }
  const states = new Map<string, unknown[]>()
  const perform = (single: Single) => {
    const all = states.get(single.key) ?? [spec.initial]
    states.set(single.key, all)
    const isStale = single.type === 'get' && below(100) < stale
    const { state, result } = spec.apply(all[isStale ? below(all.length) : all.length - 1], single) as Outcome
    if (single.type !== 'get') all.push(state)
    return result
  }
  const events: HistoryEvent[] = []
  const open = new Map<string, { operation: Single[]; result?: unknown[] }>()
  for (let begun = 0, values = 0; begun < size || open.size > 0;) {
    const process = `c${below(5)}`
    const one = open.get(process)
    if (one?.result) {
      const type = (stale > 0 && (['fail', 'info', 'info'] as const)[below(16)]) || 'respond'
      events.push({ process, type, result: one.result })
      open.delete(process)
    } else if (one) one.result = one.operation.map(perform)
    else if (begun++ < size) {
      const operation = Array.from({ length: 1 + below(3) }, (): Single => {
        const key = `k${keyOf(below(1000), begun)}`
        return below(2) ? { type: 'get', key } : { type: write, key, value: repeats ? below(2) : ++values }
      })
      open.set(process, { operation })
      events.push({ process, type: 'invoke', operation })
    }
  }
  return events
}

const objects: readonly (readonly [SequentialSpec, string])[] = [
  [kvMap({ k0: 0 }), 'put'],
  [listMap({ k0: [0] }), 'append'],
  [sortedLists, 'append'],
]

scaledTest('small random histories: every level is judged as all orders say', () =>
  withPatches(() => {
    const patterns = new Set<string>()
    for (const seed of seedsFrom(0, effort(450, 30_000))) {
      const [spec, write] = objects[seed % 3]!
      const database = { spec, write, size: 2 + (seed % 4), stale: 40, repeats: seed % 5 === 0 }
      const events = historyOf({ ...database, keyOf: (random) => random % 2 }, seed)
      const kept = levels.map((level) => {
        const expected = keeps(level, whole(spec), operationsOf(events))
        const violation = judged(level, spec, events)
        assert.equal(violation === undefined, expected, `${level}, ${violation?.text}: ${JSON.stringify(events)}`)
        return Number(expected)
      })
      patterns.add(kept.join(''))
    }
    assert.deepEqual([...patterns].sort(), ['0000', '1000', '1100', '1110', '1111'])
  }),
)

/** Transactions one after the other. `x=1` puts, `x+1` appends, `x→1` and `x→[1]` read, and `!` fails. */
const story = (text: string): HistoryEvent[] =>
  text.split('; ').flatMap((transaction, index): HistoryEvent[] => {
    const parts = transaction.split(' ').filter((part) => part !== '!')
    const operation = parts.map(([key, sign, value]) =>
      sign === '→' ? { type: 'get', key } : { type: sign === '=' ? 'put' : 'append', key, value: Number(value) },
    )
    const result = parts.map((part) => (part[1] === '→' ? JSON.parse(part.slice(2)) : undefined))
    const process = `p${index + 1}`
    return [
      { process, type: 'invoke', operation },
      { process, type: transaction.endsWith('!') ? 'fail' : 'respond', result },
    ]
  })

const anomalies: readonly (readonly [anomaly: string, weakest: IsolationLevel, story: string, shown: number])[] = [
  ['garbage read', 'readCommitted', 'x=1; x→2', 1],
  ['aborted read', 'readCommitted', 'x=1 !; x→1', 2],
  ['aborted read', 'readCommitted', 'x+1 !; x→[1]', 2],
  ['intermediate read', 'readCommitted', 'x=1 x=2; x→1', 2],
  ['intermediate read', 'readCommitted', 'x+1 x+2; x→[1]', 2],
  ['internal', 'readCommitted', 'x=1 x→0', 1],
  ['internal', 'readCommitted', 'x→1 x=1', 1],
  ['duplicate write', 'readCommitted', 'x+1; x→[1,1]', 1],
  ['incompatible order', 'readCommitted', 'x+1; x+2; x→[1,2]; x→[2,1]', 2],
  ['dirty write', 'readCommitted', 'x+1 y+1; x+2 y+2; x→[1,2] y→[2,1]', 2],
  ['circular flow', 'readCommitted', 'x=1 y→1; y=1 x→1', 2],
  ['non-repeatable read', 'snapshotIsolation', 'x=1; x→0 x→1', 1],
  ['lost update', 'snapshotIsolation', 'x→0 x=1; x→0 x=2', 2],
  ['lost update', 'snapshotIsolation', 'x+1; x+2; x+3; x→[] x+4; x→[1,2,3,4]', 2],
  ['read skew', 'snapshotIsolation', 'x=1 y=1; x→0 y→1', 2],
  ['long fork', 'snapshotIsolation', 'x=1; y=1; x→1 y→0; x→0 y→1', 4],
  ['write skew', 'serializable', 'x→0 y→0 x=1; x→0 y→0 y=1', 2],
  ['stale read', 'strictlySerializable', 'x=1; x=2; y=1; x→1', 2],
  ['real-time inversion', 'strictlySerializable', 'x+1; x+2; x→[2,1]', 2],
]

test('each anomaly is named, from the weakest level that forbids it on', () => {
  for (const [anomaly, weakest, text, shown] of anomalies) {
    const spec = text.includes('+') ? listMap() : kvMap({ x: 0, y: 0 })
    for (const [index, level] of levels.entries()) {
      const violation = judged(level, spec, story(text))
      const expected = index < levels.indexOf(weakest) ? [undefined, undefined] : [anomaly, shown]
      assert.deepEqual([violation?.anomaly, violation?.conflict.length], expected, `${level}: ${text}`)
    }
  }
})

test('each part of an object starts from the initial state', () => {
  for (const level of levels) assert.equal(judged(level, sortedLists, story('x+1 y→[]; x→[1]')), undefined)
})

longTest('long histories of a correct database hold, and one anomaly among them is found', () => {
  for (const [spec, write] of objects.slice(0, 2)) {
    const keyOf = (random: number, begun: number) => (random % 5) + Math.floor(begun / 50)
    const events = historyOf({ spec, write, size: 30_000, keyOf, stale: 0 }, 1)
    const skew = story(write === 'put' ? 'y=1; y→1 y=2; y→1 y=3' : 'x+1 y+1; x→[] y→[1]')
    for (const level of levels) assert.equal(judged(level, spec, events), undefined, level)
    assert.equal(judged('serializable', spec, [...events, ...skew])?.cycle?.length, 2)
  }
})
