/** Runs that never rest, and fairness that applies to nothing. */
import assert from 'node:assert/strict'
import { createMachine, enqueueActions } from 'xstate'
import { protocol, synchronous } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { test } from '../../../effort.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { greeter, type Kinds, lineOf, linesOf, machine, pay } from './shop.js'

test('`quiescent` says when a timer keeps the protocol from resting', async () => {
  const properties = ({ quiescent }: Kinds) => ({ safe: quiescent(({ buyer }) => buyer[0].up) })
  const polling = { after: { 10: { target: 'polling', reenter: true } } }
  const nodesFrom = (initial: string) => ({
    buyer: {
      machine: createMachine({
        initial,
        states: { idle: { on: { pay: 'polling', leave: 'gone' } }, polling, gone: {} },
      }),
    },
  })
  const inputs = { buyer: [...pay, { event: { type: 'leave' }, max: 1 }] }
  const [always] = await linesOf({ nodes: nodesFrom('polling'), properties })
  assert.match(always, /^\? .* · no state is quiescent/)
  const sometimes = async (properties: object) => (await linesOf({ nodes: nodesFrom('idle'), inputs, properties }))[0]
  assert.match(await sometimes(properties), /^✓ .* states$/)
  const leaves = ({ quiescent }: Kinds) => ({ safe: quiescent(({ buyer }) => buyer[0].matches('gone')) })
  assert.match(await sometimes(leaves), /^\? .* · some runs never come to rest$/)
  const [live] = await linesOf({
    nodes: nodesFrom('polling'),
    properties: ({ noDeadlock }: Kinds) => ({ safe: noDeadlock() }),
  })
  assert.match(live, /^✓ .* · not judged while the timer “10” repeats/)
})

test('a timer of 0 ms that stops time for all nodes takes the tick, and one that lets it pass does not', async () => {
  const timed = (target: string) => ({
    timing: synchronous({ delta: 10 }),
    nodes: {
      buyer: { machine },
      poller: {
        machine: createMachine({
          initial: 'polling',
          states: { polling: { after: { 0: { target, reenter: true } } }, resting: { after: { 10: 'polling' } } },
        }),
      },
    },
  })
  assert.match(
    await lineOf(({ buyer }) => !buyer[0].matches('paid'), timed('polling')),
    /^\? .* · time stops in some runs$/,
  )
  assert.match(await lineOf(({ buyer }) => buyer[0].up, timed('resting')), /^✓ .* states$/)
})

const isPaid = ({ buyer }: AnyView) => buyer[0].matches('paid')

test('the fairness that a property gives one message type leaves the others as the protocol has them', async () => {
  const { properties } = await check(
    protocol({
      name: 'Shop',
      nodes: { buyer: { machine }, shop: { machine: createMachine({ ...greeter.config, on: { thanks: {} } }) } },
      fairness: { deliveries: 'none' },
      properties: ({ eventually }) => ({
        other: eventually(isPaid as never, { fairness: { deliveries: { thanks: 'strong' } } }),
        own: eventually(isPaid as never, { fairness: { deliveries: { pay: 'weak' } } }),
      }),
    }),
  )
  assert.deepEqual([properties.other.verdict, properties.own.verdict], ['violated', 'holds'])
})

test('fairness for a timer that is never set is named', async () => {
  const lease = enqueueActions(({ enqueue }) =>
    enqueue.raise({ type: 'pay' }, { delay: 'lease' as never, id: `lease ${1}` }),
  )
  const buyer = { machine: createMachine({ ...machine.config, entry: lease } as never, { delays: { lease: 10 } }) }
  const properties = ({ eventually }: Kinds) => ({ safe: eventually(isPaid) })
  const [line] = await linesOf({ nodes: { buyer }, fairness: { timers: { lease: 'none' } }, properties })
  assert.match(line, /· no timer has the name “lease”$/)
})

test('fairness keeps the level of other names in a variant, and names a type that nobody sends', async () => {
  const unfair = protocol({
    name: 'Shop',
    nodes: { buyer: { machine }, shop: { machine: greeter } },
    fairness: { deliveries: 'none' },
    properties: ({ eventually }) => ({ paid: eventually(isPaid as never, { fairness: { deliveries: undefined } }) }),
  })
  const verdictWith = async (deliveries: object) =>
    (await check(unfair.with({ fairness: { deliveries } }))).properties.paid
  assert.equal((await verdictWith({ heartbeat: 'strong' })).verdict, 'violated')
  assert.deepEqual((await verdictWith({ pay: 'weak', heartbeat: 'none' })).untested, [
    { kind: 'lostMessage', name: 'heartbeat' },
  ])
})
