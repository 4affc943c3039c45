/** A step may get as data what a skipped action changes. A real actor shows whether the step depends on the change. */
import assert from 'node:assert/strict'
import { assign, createActor, createMachine, enqueueActions, raise, sendParent } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { test } from '../../../../effort.js'
import { type Any, checked } from './doing.js'

const newApp = () => ({ cart: { items: [] as number[] }, log: [] as number[] })
type App = ReturnType<typeof newApp>

const ping = assign({ pings: 1 })
const inContext = { go: { guard: ({ context }: Any) => context.basket.items.length > 0, actions: ping } }
const inEvent = { guard: ({ event }: Any) => event.basket.items.length > 0, actions: ping }
const inParams = (params: unknown) => ({ go: { guard: { type: 'isFilled', params }, actions: ping } })
const guards = { isFilled: (_: unknown, { basket }: Any) => basket.items.length > 0 }
const childOf = (context: Any) =>
  createMachine({ context, entry: sendParent(({ context }: Any) => ({ type: 'seen', basket: context.basket })) })
const later = (invoke: object) => ({
  initial: 'idle',
  states: { idle: { on: { go: 'busy' } }, busy: { invoke, on: { seen: inEvent } } },
})

/** Parts of a machine's configuration, and the function for its input. */
const routes: Record<string, (app: App) => Any> = {
  'the first context': ({ cart }) => ({ context: { pings: 0, basket: cart }, on: inContext }),
  'a computed context': (app) => ({ context: () => ({ pings: 0, basket: app.cart }), on: inContext }),
  'a spread context': ({ cart }) => {
    const saved = { pings: 0, basket: cart }
    return { context: () => ({ ...saved }), on: inContext }
  },
  'the input': (app) => ({
    input: () => ({ own: app.cart }),
    context: ({ input }: Any) => ({ pings: 0, basket: input.own }),
    on: inContext,
  }),
  'an assigned constant': ({ cart }) => ({ entry: assign({ basket: cart }), on: inContext }),
  'the result of an assigner': (app) => ({ entry: assign({ basket: () => app.cart }), on: inContext }),
  'constant parameters': ({ cart }) => ({ on: inParams({ basket: cart }) }),
  'computed parameters': (app) => ({ on: inParams(() => ({ basket: app.cart })) }),
  'a constant event': ({ cart }) => ({
    on: { go: { actions: raise({ type: 'seen', basket: cart } as Any) }, seen: inEvent },
  }),
  'an enqueued event': (app) => {
    const actions = enqueueActions(({ enqueue }) => {
      enqueue.raise({ type: 'seen', basket: app.cart } as Any)
    })
    return { on: { go: { actions }, seen: inEvent } }
  },
  "a child's input": ({ cart }) => later({ src: childOf(({ input }: Any) => input), input: { basket: cart } }),
  "a child's context": ({ cart }) => later({ src: childOf({ basket: cart }) }),
  "a copy in a child's context": (app) => later({ src: childOf(() => ({ basket: { items: [...app.cart.items] } })) }),
}

async function outcomeOf(route: (app: App) => Any, actionOf: (app: App) => () => void) {
  const app = newApp()
  const { input, entry = [], ...config } = route(app)
  const machine = createMachine({ context: { pings: 0 }, ...config, entry: [entry, actionOf(app)].flat() }, { guards })
  const { verdict, assumed = [] } = await checked(machine, { input })
  assert.deepEqual(app, newApp(), 'the check ran the action')
  const actor = createActor(machine, { input: input?.() }).start()
  actor.send({ type: 'go' })
  const isViolated = actor.getSnapshot().context.pings > 0
  return { verdict, isViolated, warns: assumed.some(({ kind }) => kind === 'skippedChanges') }
}

for (const [name, route] of Object.entries(routes)) {
  test(`a verdict is unknown exactly if an action changes what a step gets through ${name}`, async () => {
    const filled = await outcomeOf(route, (app) => () => void app.cart.items.push(1))
    assert.deepEqual(filled, { verdict: 'unknown', isViolated: true, warns: true })
    const logged = await outcomeOf(route, (app) => () => void app.log.push(1))
    assert.deepEqual(logged, { verdict: 'holds', isViolated: false, warns: false })
  })
}

test('an action may save into the object from which the context began, unless the node starts again', async () => {
  const saved = { pings: 0 }
  const machine = createMachine({ context: () => ({ ...saved, pings: saved.pings }), entry: () => void saved.pings++ })
  for (const crashes of [false, true]) {
    const { properties } = await check(
      protocol({
        name: 'Saving',
        nodes: { p: { machine } },
        faults: crashes ? { crash: { max: 1, restart: true } } : {},
        properties: ({ always }) => ({ quiet: always(({ p: [one] }) => one.context.pings === 0) }),
      }),
    )
    assert.equal(/would change `saved`/.test(JSON.stringify(properties)), crashes)
  }
})

test('an action may change a part of the context that nothing mentions', async () => {
  const journal = { lines: [] as string[] }
  const machine = createMachine({ context: { pings: 0, journal }, entry: () => void journal.lines.push('started') })
  assert.equal((await checked(machine)).verdict, 'holds')
  const { properties } = await check(
    protocol({
      name: 'Journal',
      nodes: { p: { machine } },
      properties: ({ always }) => ({ empty: always(({ p: [one] }) => one.context.journal.lines.length === 0) }),
    }),
  )
  assert.match(JSON.stringify(properties), /would change `journal`/)
})
