/** A step in place notices each change of its copies, and an input is skipped only if its guards really refuse it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { enqueueActions, type MachineContext } from 'xstate'
import { protocol, toss } from '../../../../../protocols/model/index.js'
import { workDone } from '../../../../../server/common/util/workDone.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { type Condition, events, node, trap } from '../../../../trap.js'

type OfContext = (context: MachineContext) => unknown

const does = (change: OfContext) => ({ actions: enqueueActions(({ context }) => change(context)) as never })
const passing = (guard: OfContext) => ({
  guard: ({ context }: MachineContext) => Boolean(guard(context)),
  ...does((context) => (context.hasPassed = true)),
})

const at =
  (test: OfContext): Condition =>
  ({ a: [a] }) =>
    Boolean(test(a.context))
const hasPassed = at((context) => context.hasPassed)

const changes: Record<string, readonly [change: OfContext, isSeen: OfContext]> = {
  'a field deep inside': [({ data }) => data.rows[0].count++, ({ data }) => data.rows[0].count === 1],
  'the sign of zero': [({ data }) => (data.rows[0].count = -0), ({ data }) => Object.is(data.rows[0].count, -0)],
  'a shorter list': [({ data }) => data.rows.pop(), ({ data }) => data.rows.length === 1],
  'two swapped items': [({ data }) => data.rows.reverse(), ({ data }) => data.rows[0].count === 5],
  'a hole in the place of `undefined`': [({ data }) => delete data.slots[0], ({ data }) => !(0 in data.slots)],
  'a key in the place of another': [
    ({ data }) => delete data.flags.old && Object.assign(data.flags, { young: undefined }),
    ({ data }) => 'young' in data.flags,
  ],
  'the order of a Set': [({ data }) => data.set.delete(1) && data.set.add(1), ({ data }) => [...data.set][0] === 2],
  'the value of a Map': [({ data }) => data.map.get('k').push(1), ({ data }) => data.map.get('k').length === 1],
}

for (const [name, [change, isSeen]] of Object.entries(changes))
  trap(`a step in place may change only ${name}`, {
    nodes: {
      a: node({
        context: () => ({
          data: {
            rows: [{ count: 0 }, { count: 5 }],
            slots: [undefined],
            flags: { old: undefined },
            set: new Set([1, 2]),
            map: new Map([['k', []]]),
          },
        }),
        on: { go: does(change), other: does((context) => (context.isOther = true)) },
      }),
    },
    inputs: { a: events(1, 'go') },
    possible: at(isSeen),
  })

trap('a step may only make an alias of an unchanged object', {
  nodes: {
    a: node({
      context: () => ({ one: [], other: [] }),
      on: { join: does((context) => (context.other = context.one)), add: does(({ one }) => one.push(1)) },
    }),
  },
  inputs: { a: events(1, 'join', 'add') },
  possible: at(({ one, other }) => one.length > other.length),
  holds: ({ reachable }) => reachable(at(({ other }) => other.length === 1)),
})

trap('a guard of an input tells equal objects apart', {
  nodes: {
    a: node({ context: () => ({ one: [], other: [] }), on: { go: passing(({ one, other }) => one !== other) } }),
  },
  inputs: { a: events(1, 'go') },
  possible: hasPassed,
})

trap('a guard of an input sees the order in which a Set was filled', {
  nodes: {
    a: node({
      context: () => ({ seen: new Set() }),
      on: {
        x: does(({ seen }) => seen.add('x')),
        y: does(({ seen }) => seen.add('y')),
        go: passing(({ seen }) => seen.size === 2 && [...seen][0] === 'y'),
      },
    }),
  },
  inputs: { a: events(1, 'x', 'y', 'go') },
  possible: hasPassed,
})

trap('a guard of an input may toss a coin, and catch errors', {
  nodes: {
    a: node({
      context: () => ({}),
      on: {
        go: passing(() => {
          try {
            return toss()
          } catch {
            return false
          }
        }),
      },
    }),
  },
  inputs: { a: events(1, 'go') },
  possible: hasPassed,
})

trap('a guard that refuses an input may have changed the context', {
  nodes: { a: node({ context: () => ({ asked: 0 }), on: { go: passing((context) => context.asked++ > 0) } }) },
  inputs: { a: events(2, 'go') },
  possible: hasPassed,
})

trap('an input that no transition takes may enable an eventless one', {
  nodes: {
    a: node({
      context: () => ({}),
      always: {
        guard: ({ context, event }: MachineContext) => event.type === 'go' && !context.hasPassed,
        ...does((context) => (context.hasPassed = true)),
      },
    }),
  },
  inputs: { a: events(1, 'go') },
  possible: hasPassed,
})

test('an input that its guard refuses takes no step', async () => {
  const ids = Array.from({ length: 50 }, (_, id) => id)
  const next = {
    guard: ({ context, event }: MachineContext) => event.id === context.log.length,
    ...does(({ log }) => log.push(log.length)),
  }
  const counting = protocol({
    name: 'Counting',
    nodes: { a: node({ context: () => ({ log: [] }), on: { next } }) },
    inputs: { a: ids.map((id) => ({ event: { type: 'next', id }, max: 'unbounded' as const })) },
    properties: ({ always }) => ({ short: always(({ a: [a] }) => a.context.log.length <= ids.length) }),
  })
  const before = workDone.xstateRuns
  const { verdict, statistics } = await check(counting, { threads: 1, reductions: 'none' })
  assert.deepEqual([verdict, statistics.distinct], ['holds', ids.length + 1])
  assert.ok(workDone.xstateRuns - before < 10 * ids.length, `${workDone.xstateRuns - before} steps have run.`)
})
