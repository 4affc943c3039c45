/** No way to read a state may escape the recorders, because a reduction would then hide a violation. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inspect, types } from 'node:util'
import { assign, createMachine } from 'xstate'
import { protocol, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import type { InnerNodeView as Node } from '../../../../server/engine/semantics/index.js'

type State = { readonly lamp: readonly Node[] }

const machine = createMachine({
  context: {} as { lit?: boolean },
  initial: 'off',
  states: {
    off: { after: { 1: { target: 'on', actions: assign({ lit: true }) } } },
    on: { tags: 'bright', on: { dim: 'off' } },
  },
})

const guest = createMachine({ initial: 'outside', states: { outside: { on: { enter: 'inside' } }, inside: {} } })

const described = (object: object, key: string | number) => Object.getOwnPropertyDescriptor(object, key)?.value

/** Tells how an object is locked, and what it inherits. */
const buildOf = (object: object): string => {
  const [key] = Object.keys(object)
  const { configurable, writable } = (key && Object.getOwnPropertyDescriptor(object, key)) || {}
  const locks = [Object.isFrozen(object), Object.isSealed(object), Reflect.isExtensible(object)]
  return [
    configurable,
    writable,
    ...locks,
    object instanceof Object,
    Object.getOwnPropertySymbols(object).length,
  ].join()
}

const locked = 'false,false,true,true,false,true,0'

/** Ways to find out whether a lamp is on. */
const ways: Record<string, (state: State, at: number) => unknown> = {
  'a key': ({ lamp }, at) => lamp[at].context.lit,
  '`in`': ({ lamp }, at) => 'lit' in lamp[at].context,
  'the list of keys': ({ lamp }, at) => Object.keys(lamp[at].context).length,
  'a spread of the context': ({ lamp }, at) => ({ ...lamp[at].context }).lit,
  'spreads of the state and the node': (state, at) => ({ ...[...{ ...state }.lamp][at] }).matches('on'),
  'a clone': ({ lamp }, at) => structuredClone(lamp[at].context).lit,
  '`inspect` of a context': ({ lamp }, at) => inspect(lamp[at].context).includes('lit'),
  '`inspect` of a role': ({ lamp }, at) => inspect(lamp).split('value: ')[at + 1].startsWith("'on'"),
  '`inspect` of the state': (state, at) => inspect(state).split('value: ')[at + 1].startsWith("'on'"),
  'a tag': ({ lamp }, at) => lamp[at].hasTag('bright'),
  '`can`': ({ lamp }, at) => lamp[at].can({ type: 'dim' }),
  'the descriptor of a key': ({ lamp }, at) => described(lamp[at].context, 'lit'),
  'the descriptor of a field': ({ lamp }, at) => described(lamp[at], 'value') === 'on',
  'the descriptor of a role': (state, at) => described(described(state, 'lamp'), at).context.lit,
  'the identity of a node': (state, at) => state.lamp.some((node) => node === state.lamp[at] && node.context.lit),
  'a node that is frozen': ({ lamp }, at) => Object.isFrozen(lamp[at]) && lamp[at].context.lit,
  'a node that is built like a real one': ({ lamp }, at) => buildOf(lamp[at]) === locked && lamp[at].context.lit,
  'a method that keeps its identity': ({ lamp }, at) =>
    new Set([lamp[at].can, lamp[at].can]).size === 1 && lamp[at].context.lit,
  '`inspect` of a frozen node': ({ lamp }, at) => Object.isFrozen(lamp[at]) && inspect(lamp[at]).includes('lit'),
  'a caught error': ({ lamp }, at) => {
    try {
      return lamp[at].context.lit.valueOf()
    } catch {
      return false
    }
  },
}

for (const [way, isOn] of Object.entries(ways)) {
  // Whichever order or representative a reduction prefers, it would miss one of the two violations.
  const lamps = [0, 1].map((first) =>
    protocol({
      name: 'Lamps',
      nodes: { lamp: { machine, count: 2 } },
      properties: ({ always }) => ({
        ordered: always((state) => !isOn(state as never, first) || Boolean(isOn(state as never, 1 - first))),
      }),
    }),
  )

  test(`partial order notices a read by ${way}`, async () => {
    for (const each of lamps)
      assert.equal((await check(each, { reductions: { partialOrder: true } })).verdict, 'violated')
  })

  test(`the condition of an input notices a read by ${way}`, async () => {
    const waiting = protocol({
      name: 'Waiting',
      nodes: { lamp: { machine, count: 2 }, guest: { machine: guest } },
      inputs: { guest: [{ event: { type: 'enter' }, max: 1, when: (state) => Boolean(isOn(state as never, 1)) }] },
      properties: ({ always }) => ({ outside: always(({ guest }) => guest[0].matches('outside')) }),
    })
    assert.equal((await check(waiting)).verdict, 'violated')
  })

  test(`symmetry notices a read by ${way}`, async () => {
    for (const each of lamps)
      await assert.rejects(check(each, { reductions: { symmetry: true } }), /does not mean the same of all nodes/)
  })
}

test('both reductions together notice a read of the messages inside `try`', async () => {
  const asker = createMachine({ after: { 1: { actions: send('desk1', { type: 'ask' }) } } })
  const asking = protocol({
    name: 'Asking',
    nodes: { asker: { machine: asker, count: 3 }, desk: { machine: createMachine({ on: { ask: {} } }) } },
    properties: ({ always }) => ({
      few: always((state) => {
        try {
          return state.messages.length < 3
        } catch {
          return true
        }
      }),
    }),
  })
  assert.equal((await check(asking, { reductions: { partialOrder: true, symmetry: true } })).verdict, 'violated')
})

test('`inspect` shows the messages in flight', async () => {
  const greeting = protocol({
    name: 'Greeting',
    nodes: { p: { machine: createMachine({ entry: send('p1', { type: 'hello' }) }), count: 2 } },
    properties: ({ always }) => ({ silent: always(({ messages }) => !inspect(messages).includes('hello')) }),
  })
  assert.equal((await check(greeting)).verdict, 'violated')
})

test('a predicate that asks for proxies is refused, but not one that uses another of the tests in `types`', async () => {
  const { isProxy: isWrapped } = types
  const asking = (isFine: (node: object) => boolean) =>
    protocol({
      name: 'Asking',
      nodes: { lamp: { machine, count: 2 } },
      properties: ({ always }) => ({ fine: always(({ lamp }) => lamp.every(isFine)) }),
    })
  const computed = (node: object) => types[`is${'Proxy'}`](node)
  for (const isFine of [(node: object) => types.isProxy(node), (node: object) => isWrapped(node), computed])
    for (const reductions of [undefined, { symmetry: true }, { partialOrder: true }])
      await assert.rejects(check(asking(isFine), { reductions }), /"fine" failed: it uses util.types.isProxy/)
  assert.equal((await check(asking((node) => !types.isSet(node) && inspect(node) !== ''))).verdict, 'holds')
})
