/** The parts that multiply the states of a protocol are named, with factors that are known by construction. */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { type Message, protocol, send } from '../../../../../protocols/model/index.js'
import { largePartsOf } from '../../../../../server/audits/advice/parts/largeParts.js'
import type { LargeParts } from '../../../../../server/common/report/largeParts.js'
import { SearchRunner } from '../../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../../../server/strategies/extensions.js'

/** Counters that go round, each in a role of its own. */
const counters = (sizes: Record<string, number>) => {
  const roles = Object.entries(sizes).map(([role, size]) => {
    const machine = setup({ types: { context: {} as { count: number } }, delays: { beat: 10 } }).createMachine({
      context: { count: 0 },
      initial: 'on',
      states: {
        on: {
          after: {
            beat: {
              target: 'on',
              reenter: true,
              actions: assign({ count: ({ context }) => (context.count + 1) % size }),
            },
          },
        },
      },
    })
    return [role, { machine }]
  })
  return protocol({
    name: 'Counters',
    nodes: Object.fromEntries(roles),
    properties: ({ always }) => ({
      fine: always((nodes) => Object.values(nodes).every((role) => isFine(role))),
    }),
  })
}

const isFine = (role: unknown): boolean =>
  !Array.isArray(role) || role.every(({ context }: { context: { count: number } }) => context.count >= 0)

async function partsOf(model: object, states?: number): Promise<{ found: LargeParts | undefined; size: number }> {
  const runner = await SearchRunner.begin(
    extensions,
    model as never,
    { states, threads: 1 },
    undefined,
    false,
    new Stopwatch(),
  )
  try {
    await runner.run()
    return { found: largePartsOf(runner.search, undefined), size: runner.search.states.size }
  } finally {
    runner.close()
  }
}

test('a counter multiplies the states by the number of its values', async () => {
  const { found, size } = await partsOf(counters({ ten: 10, three: 3, one: 1 }))
  assert.equal(size, 30)
  assert.ok(found && !found.isSample)
  assert.deepEqual(
    found.parts.map(({ name, role, values, factor, error }) => [name, role, values, factor, error]),
    [
      ['count', 'ten', 10, 10, 0],
      ['count', 'three', 3, 3, 0],
    ],
  )
  assert.deepEqual(found.parts[0]!.bound, { most: 4, size: 'value', factor: 2 })
})

test('the same factors come from a sample of a large space, about', async () => {
  const { found, size } = await partsOf(counters({ ten: 10, three: 3, five: 5, eleven: 11, forty: 40 }))
  assert.equal(size, 10 * 3 * 5 * 11 * 40)
  assert.ok(found?.isSample)
  for (const [index, factor] of [40, 11, 10].entries()) {
    const part = found.parts[index]!
    assert.ok(Math.abs(part.factor / factor - 1) <= 0.05 + 4 * part.error, `${part.name}: ${part.factor}`)
  }
})

test('a budget, messages in flight, and the order of a list', async () => {
  const sender = setup({ types: { events: {} as { type: 'ask' } } }).createMachine({
    on: { ask: { actions: [send('store1', { type: 'a' }), send('store1', { type: 'b' })] } },
  })
  const store = setup({
    types: { context: {} as { seen: string[] }, events: {} as Message<{ type: 'a' } | { type: 'b' }> },
  }).createMachine({
    context: { seen: [] },
    on: { '*': { actions: assign({ seen: ({ context, event }) => [...context.seen, event.type] }) } },
  })
  const model = protocol({
    name: 'Order',
    nodes: { sender: { machine: sender }, store: { machine: store } },
    inputs: { sender: [{ event: { type: 'ask' }, max: 3 }] },
    properties: ({ always }) => ({ fine: always(({ store: [{ context }] }) => context.seen.length < 9) }),
  })
  const { found } = await partsOf(model)
  const seen = found!.parts.find(({ name }) => name === 'seen')
  const ask = found!.parts.find(({ name }) => name === 'ask')
  assert.deepEqual([seen?.kind, ask?.kind, ask?.values], ['context', 'input', 3])
  assert.ok(seen!.asSet! > 1.5)
})

test('a space in which no part stands out has no report of it', async () => {
  assert.equal((await partsOf(counters({ one: 1 }))).found, undefined)
})

interface Store {
  readonly seen: readonly string[]
}
type Put = Message<{ type: 'a' | 'b'; moment: number }>

/** A client sends two messages with a number. A store notes their types in order. */
const noting = (
  guard: (given: { context: Store; event: Put }) => boolean = () => true,
  property: (state: { store: readonly { context: Store }[] }) => boolean = () => true,
) => {
  const client = setup({
    types: { context: {} as { tries: number }, events: {} as { type: 'ask' } },
  }).createMachine({
    context: { tries: 0 },
    on: {
      ask: {
        actions: [
          assign({ tries: ({ context }) => context.tries + 1 }),
          send('store1', ({ context }) => ({ type: 'a', moment: context.tries })),
          send('store1', ({ context }) => ({ type: 'b', moment: context.tries })),
        ],
      },
    },
  })
  const store = setup({ types: { context: {} as Store, events: {} as Put } }).createMachine({
    context: { seen: [] },
    on: { '*': { guard, actions: assign({ seen: ({ context, event }) => [...context.seen, event.type] }) } },
  })
  return protocol({
    name: 'Noting',
    nodes: { client: { machine: client }, store: { machine: store } },
    inputs: { client: [{ event: { type: 'ask' }, max: 3 }] },
    properties: ({ always }) => ({ fine: always(property) }),
  })
}

test('parts that nothing reads are named as such, and only those', async () => {
  const unreadIn = async (...readers: Parameters<typeof noting>) => {
    const { found } = await partsOf(noting(...readers))
    const names = found!.parts.flatMap(({ name, isUnread }) => (isUnread ? [name] : []))
    return ['seen', 'a.moment'].filter((name) => names.includes(name))
  }
  const isShort = ({ seen }: Store) => seen.length < 9
  assert.deepEqual(await unreadIn(), ['seen', 'a.moment'])
  assert.deepEqual(await unreadIn(({ context }) => isShort(context)), ['a.moment'], 'a helper reads it')
  const inProperty = ({ store }: { store: readonly { context: Store }[] }) =>
    store.every(({ context }) => isShort(context))
  assert.deepEqual(await unreadIn(undefined, inProperty), ['a.moment'])
  assert.deepEqual(await unreadIn(({ event }) => event.moment < 9), ['seen'])
})
