import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { choose, protocol, toss } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'

test('a node can take an event if any outcome of its guards does', async () => {
  const guards = [
    [() => choose(false, true), true],
    [() => toss(0.01), true],
    [() => choose(1, 2) + choose(1, 2) === 4, true],
    [() => choose(1, 2) > 2, false],
  ] as const
  for (const [guard, expected] of guards) {
    const machine = createMachine({
      initial: 'cart',
      states: { cart: { on: { pay: { guard, target: 'paid' } } }, paid: {} },
    })
    const shop = protocol({
      name: 'A shop',
      nodes: { shop: { machine } },
      properties: ({ always }) => ({ it: always(({ shop: [node] }) => node.can({ type: 'pay' })) }),
    })
    assert.equal((await check(shop)).verdict, expected ? 'holds' : 'violated', String(guard))
    const { count } = (await simulate(shop, { duration: 10, runs: 1, threads: 1 })).properties.it
    assert.equal(count, expected ? 0 : 1, String(guard))
  }
})
