/** No way to read a state may escape the recorders, because a reduction would then hide a violation. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { protocol } from '../../../protocols/model/index.js'
import { check } from '../../../server/checker/index.js'
import type { InnerNodeView as Node } from '../../../server/semantics/index.js'

type State = { readonly lamp: readonly Node[] }

const machine = createMachine({
  context: {} as { lit?: boolean },
  initial: 'off',
  states: {
    off: { after: { 1: { target: 'on', actions: assign({ lit: true }) } } },
    on: { tags: 'bright', on: { dim: 'off' } },
  },
})

const described = (object: object, key: string | number) => Object.getOwnPropertyDescriptor(object, key)?.value

/** Ways to find out whether a lamp is on. */
const ways: Record<string, (state: State, at: number) => unknown> = {
  'a key': ({ lamp }, at) => lamp[at].context.lit,
  '`in`': ({ lamp }, at) => 'lit' in lamp[at].context,
  'the list of keys': ({ lamp }, at) => Object.keys(lamp[at].context).length,
  'a spread of the context': ({ lamp }, at) => ({ ...lamp[at].context }).lit,
  'spreads of the state and the node': (state, at) => ({ ...[...{ ...state }.lamp][at] }).matches('on'),
  'a clone': ({ lamp }, at) => structuredClone(lamp[at].context).lit,
  'a tag': ({ lamp }, at) => lamp[at].hasTag('bright'),
  '`can`': ({ lamp }, at) => lamp[at].can({ type: 'dim' }),
  'the descriptor of a key': ({ lamp }, at) => described(lamp[at].context, 'lit'),
  'the descriptor of a field': ({ lamp }, at) => described(lamp[at], 'value') === 'on',
  'the descriptor of a role': (state, at) => described(described(state, 'lamp'), at).context.lit,
  'the identity of a node': (state, at) => state.lamp.some((node) => node === state.lamp[at] && node.context.lit),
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

  test(`symmetry notices a read by ${way}`, async () => {
    for (const each of lamps)
      await assert.rejects(check(each, { reductions: { symmetry: true } }), /does not mean the same of all nodes/)
  })
}
