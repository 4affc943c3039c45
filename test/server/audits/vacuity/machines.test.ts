/** What the model of a machine, its actors and its values leaves out. */
import '../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import { memoize, once } from 'es-toolkit'
import { assign, createMachine, fromPromise } from 'xstate'
import { z } from 'zod'
import { fromAsync, keyValueStore } from '../../../../protocols/library/index.js'
import { protocol, synchronous } from '../../../../protocols/model/index.js'
import { warningsOf } from '../../../../server/common/wording/smallPrint.js'
import { check } from '../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../effort.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { invoking, isUp, lineOf, machine, pay, untriedIn } from './shop.js'

test('a machine that nothing starts gets a warning', async () => {
  const idle = protocol({ name: 'Idle', nodes: { buyer: { machine }, guest: { machine } } })
  const report = await check(idle)
  assert.ok(report.asExpected)
  assert.match(String(warningsOf(report)), /^Never exercised: `pay`/)

  const busy = idle.with({ inputs: { buyer: pay } })
  assert.deepEqual(warningsOf(await check(busy)), [], 'another role of the machine gets the input')

  const parent = createMachine({ invoke: { id: 'cart', src: machine } })
  const nested = await check(protocol({ name: 'Nested', nodes: { shop: { machine: parent } } }))
  assert.deepEqual(nested.vacuity.states, ['shop.cart: paying', 'shop.cart: paid'])
})

test('a handler that nothing starts gets a warning', async () => {
  const cache = keyValueStore()
  const warningsWith = async (atStart: boolean) => {
    const api = fromAsync({ cache }, ({ cache }) => cache.incr('hits'), { atStart })
    const { warnings = [] } = await check(
      protocol({
        name: 'Counter',
        nodes: { cache: { machine: cache }, api: { machine: api } },
        properties: ({ always }) => ({ once: always(({ cache }) => cache[0].context.values.hits !== '2') }),
      }),
    )
    return warnings
  }
  assert.match((await warningsWith(false)).join(), /^The handler of api .*atStart/)
  assert.deepEqual(await warningsWith(true), [])
})

longTest('a variable that steps share is no obstacle if it only counts, or caches a pure function', async () => {
  const lineWith = (guard: () => unknown) =>
    lineOf(({ buyer }) => buyer[0].up, {
      nodes: { buyer: { machine: createMachine({ on: { pay: { guard: () => Boolean(guard()), actions: [] } } }) } },
    })
  let leader: string | undefined
  for (const mayPay of [memoize(() => true), once(() => true), () => (leader ??= 'a')])
    assert.match(await lineWith(() => mayPay()), /^✓/)
  const metrics = { calls: 0 }
  const schema = z.object({ sum: z.number() })
  const harmless = await lineWith(() => {
    metrics.calls++
    return schema.safeParse({ sum: 1 }).success
  })
  assert.match(harmless, /^✓/)
})

longTest('what the model of an actor leaves out is named', async () => {
  const src = fromPromise(async () => {})
  const onError = (guard: object) => [{ guard, actions: [] }, { actions: [] }]
  const isBusy = ({ event }) => event.error.status === 503
  assert.match(await untriedIn(invoking({ src, onError: onError(isBusy) })), /“job” has only a made-up error/)
  assert.equal(await untriedIn(invoking({ src, onError: onError(() => true) })), '')
  const renamed = {
    nodes: { buyer: { ...invoking({ src, onError: {} }).nodes.buyer, actors: { charge: { hangs: true } } } },
  }
  assert.match(await untriedIn(renamed), /no actor is named “charge”/)
  const transition = (snapshot, event, scope) => {
    scope.self?._parent.send({ type: 'pay' })
    return src.transition(snapshot, event, scope)
  }
  const wrapped = invoking({ src: { ...src, transition }, onError: {} })
  assert.match(await untriedIn(wrapped), /“job” never sends anything/)
  const counting = (context: { acks: number } | (() => { acks: number })) =>
    invoking({ src: createMachine({ context, after: { 1: { actions: ({ context }) => void context.acks++ } } }) })
  assert.match(await untriedIn(counting({ acks: 0 })), /each “job” starts with a fresh context/)
  assert.equal(await untriedIn(counting(() => ({ acks: 0 }))), '')
})

longTest('an event that only an input stands for, and a delay that overflows, are named', async () => {
  const lineWith = (config: object) =>
    lineOf(isUp, { nodes: { buyer: { machine: createMachine({ on: { pay: {} }, ...config }) } } })
  const entry = ({ self }) => void setTimeout(() => self.send({ type: 'pay', isRetry: true }))
  assert.match(await lineWith({ entry }), /· a later “pay” comes only as an input$/)
  const waiting = (ms: number) =>
    untriedIn({
      nodes: { buyer: { machine: createMachine({ on: { pay: {} }, after: { [ms]: {} } }) } },
      timing: synchronous({ delta: ms }),
    })
  assert.match(await waiting(2 ** 31), /the delay “.*” overflows in setTimeout/)
  assert.doesNotMatch(await waiting(2 ** 30), /overflows/)
})

test('a first context that XState would change in place, and that a reset reads, is named', async () => {
  const initial = { acks: 0 }
  const resetting = createMachine({
    context: initial,
    on: { pay: { actions: ({ context }) => void context.acks++ } },
    after: { 1: { actions: assign(() => ({ ...initial })) } },
  })
  assert.match(await lineOf(isUp, { nodes: { buyer: { machine: resetting } } }), /· “initial” never changes$/)
})

test('a collection that is more than its items, gets no tick, and a predicate that remembers is an error', async () => {
  class Newest extends Map<string, number> {}
  for (const kept of [new Newest(), Object.assign([], { count: 1 })]) {
    const nodes = { buyer: { machine: createMachine({ context: { kept }, on: { pay: {} } }) } }
    assert.match(await untriedIn({ nodes }), /a collection keeps only its items/)
  }
  const seen = new Set<unknown>()
  await assert.rejects(
    lineOf(({ buyer }) => seen.add(buyer[0].value).size < 5),
    /changes `seen`, which all runs share/,
  )
  const log: unknown[] = []
  const logging = await lineOf(({ buyer }) => {
    log.push(buyer[0].value)
    return buyer[0].up
  })
  assert.match(logging, /^✓/)
  const meter = { calls: 0, isOn: true }
  const counting = await lineOf(({ buyer }) => {
    meter.calls++
    return buyer[0].up === meter.isOn
  })
  assert.match(counting, /^✓/)
  const first: { value?: unknown } = {}
  const latching = ({ buyer }: AnyView) => {
    first.value ??= buyer[0].value
    return first.value !== 'paid'
  }
  await assert.rejects(lineOf(latching), /changes `first`/)
})
