/** Steps that run the same guards and actions as earlier ones, but do something else. */
import assert from 'node:assert/strict'
import { type AnyStateMachine, assign, createMachine, enqueueActions } from 'xstate'
import { type Protocol, protocol, sync } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { test } from '../../../effort.js'
import { agree } from '../../../oracles/reference/agreement.js'

/** One node with inputs that may happen forever. */
const alone = (machine: AnyStateMachine, ...types: string[]) =>
  protocol({
    name: 'alone',
    nodes: { node: { machine } },
    inputs: { node: types.map((type) => ({ event: { type }, max: 'unbounded' })) },
    properties: ({ always }: { always(holds: () => boolean): unknown }) => ({ runs: always(() => true) }),
  } as never) as Protocol

test('a timer that only some steps enqueue is set by exactly these', async () => {
  for (const remainder of [0, 1]) {
    const machine = createMachine({
      context: { count: 0 },
      on: {
        count: {
          guard: ({ context }) => context.count < 6,
          actions: enqueueActions(({ context, enqueue }) => {
            enqueue.assign({ count: context.count + 1 })
            if (context.count % 2 === remainder) enqueue.raise({ type: 'late' }, { delay: 10 })
          }),
        },
      },
    })
    await agree(alone(machine, 'count'), 3, 100)
  }
})

test('eventless transitions repeat for as long as they change something', async () => {
  const machine = createMachine({
    context: { count: 0, level: 0 },
    initial: 'filling',
    on: {
      add: {
        guard: ({ context }) => context.count < 40,
        actions: assign({ count: ({ context }) => context.count + 1 }),
      },
    },
    states: {
      filling: { always: { guard: ({ context }) => context.count % 2 === 1, target: 'settling' } },
      settling: {
        always: [
          { guard: ({ context }) => context.count % 2 === 0, target: 'filling' },
          {
            guard: ({ context }) => context.level < context.count,
            actions: enqueueActions(({ context: { count, level }, enqueue }) => {
              if (count % 7 !== 0) enqueue.assign({ level: level + 1 })
            }),
          },
        ],
      },
    },
  })
  assert.ok(await agree(alone(machine, 'add'), 3, 100))
})

test('a crash leaves what each step has synced', async () => {
  for (const torn of [false, true]) {
    const machine = createMachine({
      context: { a: 0, b: 0 },
      on: {
        write: {
          guard: ({ context }) => context.a < 4,
          actions: enqueueActions(({ context: { a }, enqueue }) => {
            enqueue.assign({ a: a + 1 })
            if (a % 3 === 1) enqueue(sync())
            enqueue.assign({ b: a + 1 })
          }),
        },
        flush: { actions: sync() },
      },
    })
    const crashing = alone(machine, 'flush', 'write').with({
      nodes: { node: { durable: ['a', 'b'] } },
      faults: { crash: { max: 1 }, storage: { sync: 'explicit', torn } },
    } as never)
    assert.ok(await agree(crashing as Protocol, 3, 1000))
  }
})

test('a step may not sync only if two equal objects are one', async () => {
  const machine = createMachine({
    context: { count: 0, one: { n: 0 }, other: { n: 3 } },
    on: {
      write: {
        guard: ({ context }) => context.count < 5,
        actions: enqueueActions(({ context: { count, one, other }, enqueue }) => {
          if (one === other) enqueue(sync())
          enqueue.assign({ count: count + 1, one: { n: count } })
        }),
      },
    },
  })
  const crashing = alone(machine, 'write').with({
    nodes: { node: { durable: ['count'] } },
    faults: { crash: { max: 1 }, storage: { sync: 'explicit' } },
  } as never)
  await assert.rejects(check(crashing), /identity|same object|===/)
})

test('hidden state is noticed in a late step', async () => {
  let hidden = 0
  const machine = createMachine({
    context: { count: 0 },
    on: { count: { actions: assign({ count: ({ context: { count } }) => (count < 5 ? count + 1 : hidden++) }) } },
  })
  await assert.rejects(check(alone(machine, 'count'), { states: 100 }), /the same step gave two different results/)
})

for (const remembers of [false, true]) {
  test(`an order is part of the state if only a late step ${remembers ? 'remembers' : 'reads'} it`, async () => {
    const known = new WeakMap<object, string>()
    const firstOf = (items: Set<string>) => {
      const first = (remembers && known.get(items)) || [...items][0]
      known.set(items, first)
      return first
    }
    const machine = createMachine({
      context: { items: new Set<string>(), count: 0, first: '' },
      on: {
        a: { actions: assign({ items: ({ context }) => new Set(context.items).add('a') }) },
        b: { actions: assign({ items: ({ context }) => new Set(context.items).add('b') }) },
        look: {
          actions: assign(({ context: { count, items } }) =>
            count < 4 ? { count: count + 1 } : { first: items.size === 2 ? firstOf(items) : '' },
          ),
        },
      },
    })
    const { assumptions } = await check(alone(machine, 'a', 'b', 'look'), { complete: true })
    assert.ok(assumptions.some((text) => text.includes('order of Sets')))
  })
}
