/** Machines that change their context in place have the states that `createActor` gives them, or are refused. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createActor, createMachine, raise, sendTo } from 'xstate'
import { choose, protocol } from '../../../../../protocols/model/index.js'
import { valueText } from '../../../../../server/common/wording/values.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { Likenesses } from '../../../../../server/engine/confinement/values/inPlace/likenesses.js'

// biome-ignore lint/suspicious/noExplicitAny: the contexts of these machines differ.
type Any = any
type Actions = Readonly<Record<string, unknown>>

const machineOf = (context: unknown, actions: Actions, more: object = {}): AnyStateMachine =>
  createMachine({
    context,
    on: Object.fromEntries(Object.entries(actions).map(([type, actions]) => [type, { actions }])),
    ...more,
  } as Any)

const textOf = (context: object): string =>
  valueText(
    JSON.parse(JSON.stringify(context, (_, part) => (part instanceof Set || part instanceof Map ? [...part] : part))),
  )

/** The contexts of a check in which each event comes at most twice. */
async function checked(machine: AnyStateMachine, count = 1): Promise<string[]> {
  const found = new Set<string>()
  const { verdict } = await check(
    protocol({
      name: 'in place',
      nodes: { p: { machine, count } },
      inputs: { p: Object.keys(machine.config.on ?? {}).map((type) => ({ event: { type, item: { n: 0 } }, max: 2 })) },
      properties: ({ always }) => ({
        any: always(({ p }) => p.every(({ context }) => found.add(textOf(context)).size > 0)),
      }),
    }),
  )
  assert.equal(verdict, 'holds')
  return [...found].sort()
}

/** The same under XState. */
function real(make: () => AnyStateMachine): string[] {
  const found = new Set<string>()
  const types = Object.keys(make().config.on ?? {})
  const visit = (events: readonly string[]): void => {
    const actor = createActor(make()).start()
    for (const type of events) actor.send({ type, item: { n: 0 } })
    found.add(textOf(actor.getSnapshot().context))
    for (const type of types) if (events.filter((each) => each === type).length < 2) visit([...events, type])
  }
  visit([])
  return [...found].sort()
}

class Queue {
  readonly items: number[] = []
  put(item: number): Queue {
    this.items.push(item)
    return this
  }
}

const push = ({ context }: Any) => context.a.push(1)
const method = 'push'
const hidden = assign(({ context }: Any) => ({ n: context.a[method](1) }))

const followed: Readonly<Record<string, () => AnyStateMachine>> = {
  'equal lists of a constant first context': () =>
    machineOf({ a: [], b: [] }, { push, other: ({ context }: Any) => context.b.push(2) }),
  'a field, a Set, a Map and a Date': () =>
    machineOf(() => ({ n: 0, set: new Set(), map: new Map(), at: new Date(0) }), {
      count: ({ context }: Any) => context.set.add(context.n++),
      put: assign(({ context }: Any) => ({ map: context.map.set('n', context.at.setTime(context.n)) })),
    }),
  'an instance': () =>
    machineOf(() => ({ queue: new Queue() }), { put: assign(({ context }: Any) => ({ queue: context.queue.put(1) })) }),
  'an instance in a plain action': () =>
    machineOf(() => ({ queue: new Queue() }), { put: ({ context }: Any) => void context.queue.put(1) }),
  'an AbortController': () =>
    machineOf(() => ({ controller: new AbortController() }), {
      stop: ({ context }: Any) => context.controller.abort(),
      look: assign({ isStopped: ({ context }: Any) => context.controller.signal.aborted }),
    }),
  'one list under two keys': () =>
    machineOf(
      () => {
        const a: number[] = []
        return { a, b: a, c: [] }
      },
      { push },
    ),
  'an item that is also the current one': () =>
    machineOf(() => ({ jobs: [], current: null }), {
      add: assign(({ context }: Any) => {
        const current = { id: context.jobs.length, tries: 0 }
        return { jobs: [...context.jobs, current], current }
      }),
      retry: ({ context }: Any) => context.current && context.current.tries++,
    }),
  'a list that is sometimes also another one': () =>
    machineOf(() => ({ a: [], b: [] }), { push, join: assign({ b: ({ context }: Any) => context.a }) }),
  'a list that was a constant before': () =>
    machineOf(() => ({ a: [] }), {
      reset: assign({ a: [] }),
      add: [assign({ a: ({ context }: Any) => [...context.a] }), push],
    }),
  'a list, by a method with a computed name': () => machineOf(() => ({ a: [], b: [2] }), { hidden }),
  'one of two equal instances': () =>
    machineOf({ one: new Queue(), two: new Queue() }, { put: ({ context }: Any) => void context.one.put(1) }),
  'a part of the event': () =>
    machineOf(() => ({ items: [] }), {
      add: ({ context, event }: Any) => {
        event.item.n = context.items.length
        context.items.push(event.item)
      },
    }),
  'the constant first context, at the start': () => machineOf({ a: [] }, { push }, { entry: push }),
}

for (const [name, make] of Object.entries(followed)) {
  test(`a machine may change ${name}`, async () => assert.deepEqual(await checked(make()), real(make)))
}

test('objects are alike up to the order of keys, and of the items of Sets and Maps', () => {
  const areAlike = (one: object, other: object) => {
    const likenesses = new Likenesses()
    return likenesses.of(one) === likenesses.of(other)
  }
  const mapOf = (object: object) => new Map(Object.entries(object))
  assert.ok(areAlike({ a: [Number.NaN], b: new Set([{}, {}, 1]) }, { b: new Set([1, {}, {}]), a: [Number.NaN] }))
  assert.ok(areAlike(mapOf({ a: {}, b: 2 }), mapOf({ b: 2, a: {} })))
  // The fractions have one hash.
  assert.ok(!areAlike([0.1, 0.2], [0.2, 0.1]))
  assert.ok(!areAlike({ a: 0.1, b: 0.2 }, { b: 0.1, a: 0.2 }))
  assert.ok(!areAlike(mapOf({ a: 0.1, b: 0.2 }), mapOf({ b: 0.1, a: 0.2 })))
  assert.ok(!areAlike(new Set([[0.1], [0.1], [0.2]]), new Set([[0.1], [0.2], [0.2]])))
  assert.ok(!areAlike({ a: 1 }, mapOf({ a: 1 })))
})

test('each node has its own copy of a constant first context, which stays as it is', async () => {
  const first = { a: [] }
  assert.deepEqual(await checked(machineOf(first, { push }, { entry: push }), 2), [
    '{a: [1, 1, 1]}',
    '{a: [1, 1]}',
    '{a: [1]}',
  ])
  assert.deepEqual(first, { a: [] })
})

test('a step may choose before and after a change', async () => {
  const both = assign(({ context }: Any) => {
    context.sum.n += choose(0, 1)
    context.sum.n += choose(0, 10)
    return {}
  })
  assert.equal((await checked(machineOf(() => ({ sum: { n: 0 } }), { both }))).length, 9)
})

test('a child changes the list that it shares with its parent', async () => {
  const child = machineOf(({ input }: Any) => ({ a: input }), { push })
  const invoke = { id: 'child', src: child, input: ({ context }: Any) => context.list }
  const make = () => machineOf(() => ({ list: [], other: [] }), { go: sendTo('child', { type: 'push' }) }, { invoke })
  assert.deepEqual(await checked(make()), real(make))
})

const empty: number[] = []

const refused: Readonly<Record<string, AnyStateMachine>> = {
  'a list that may be an alias, by a method with a computed name': machineOf(() => ({ a: [], b: [] }), {
    hidden,
    join: assign({ b: ({ context }: Any) => context.a }),
  }),
  'a literal of the machine, by a method with a computed name': machineOf(() => ({ a: [] }), {
    hidden,
    reset: assign({ a: [] }),
  }),
  'a literal of the machine': machineOf(() => ({ a: [] }), { push, reset: assign({ a: [] }) }),
  'a constant of the module': machineOf(() => ({ a: [] }), { push, reset: assign({ a: () => empty }) }),
  'a list that only one of two equal timers holds': machineOf(() => ({ a: [] }), {
    push,
    later: [
      raise(({ context }: Any) => ({ type: 'due', a: context.a }), { delay: 1 }),
      raise(() => ({ type: 'due', a: [] }), { delay: 1 }),
    ],
  }),
  'a list that a closure holds': machineOf(
    () => {
      const a: number[] = []
      return { a, size: () => a.length }
    },
    { push },
  ),
  'a frozen default': machineOf(
    { settings: Object.freeze({ theme: 'light' }) },
    {
      dark: ({ context }: Any) => {
        context.settings.theme = 'dark'
      },
    },
  ),
  'a typed array': machineOf(() => ({ a: new Uint8Array(1) }), {
    fill: assign(({ context }: Any) => ({ n: context.a[0]++ })),
  }),
}

for (const [name, machine] of Object.entries(refused)) {
  test(`a change of ${name} is refused`, async () => {
    await assert.rejects(checked(machine), /p1 on input.*only if nothing else may hold the same object/s)
    assert.deepEqual(empty, [])
  })
}
