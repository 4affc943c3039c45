/** `fairness: { rejections: 'finite' }`: a full queue does not drop forever. */
import assert from 'node:assert/strict'
import { setup } from 'xstate'
import {
  type Fairness,
  type Message,
  type Protocol,
  protocol,
  reply,
  send,
} from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../../effort.js'
import { agree } from '../../../../oracles/reference/agreement.js'

const baker = setup({ types: { events: {} as Message<{ type: 'order' } | { type: 'full' }> } }).createMachine({
  on: { order: { actions: reply({ type: 'bread' }) }, full: { actions: reply({ type: 'sorry' }) } },
})

/** Orders again and again. After a rejection it complains, and never forgets that. */
const customer = setup({ types: { events: {} as Message<{ type: 'bread' } | { type: 'sorry' }> } }).createMachine({
  initial: 'content',
  on: { sorry: '.refused' },
  states: {
    content: { entry: send('baker1', { type: 'order' }), on: { bread: { target: 'content', reenter: true } } },
    refused: { entry: send('baker1', { type: 'order' }), on: { bread: 'wary' } },
    wary: { entry: send('baker1', { type: 'order' }), on: { bread: { target: 'wary', reenter: true } } },
  },
})

const bakery = (fairness: Fairness) =>
  protocol({
    name: 'A bakery',
    nodes: { customer: { machine: customer, count: 2 }, baker: { machine: baker } },
    capacity: { baker: { queue: 0, refuse: 'full' } },
    fairness,
    properties: ({ infinitelyOften, stabilizes, leadsTo }) => ({
      served: infinitelyOften(({ customer: [one] }) => !one.matches('refused')),
      calm: stabilizes(({ customer: [one] }) => !one.matches('refused')),
      // The shortest counterexample has a rejection after the condition.
      forgiven: leadsTo(
        ({ customer: [one, two] }) => one.matches('content') && two.matches('refused'),
        ({ customer: [one, two] }) => one.matches('content') && two.matches('wary'),
      ),
    }),
  })

longTest('finitely many rejections may come before a loop, but not in it', async () => {
  for (const [fairness, verdicts] of [
    [{}, ['violated', 'violated', 'violated']],
    [{ deliveries: 'strong' }, ['holds', 'violated', 'violated']],
    [{ rejections: 'finite' }, ['holds', 'holds', 'violated']],
  ] as const) {
    const { answer } = (await agree(bakery(fairness) as unknown as Protocol, 4, 200))!
    assert.deepEqual(
      Object.values(answer.properties).map(({ verdict }) => verdict),
      verdicts,
    )
  }
})

test('a lasso of rejections names the assumption, and a verdict states it', async () => {
  assert.match((await check(bakery({}))).properties.served.text, /`fairness: \{ rejections: 'finite' \}`/)
  const { assumptions, properties } = await check(bakery({ rejections: 'finite' }))
  assert.ok(assumptions.includes('full queues do not reject messages forever'))
  assert.match(properties.served.text, /, and full queues do not reject messages forever\./)
})
