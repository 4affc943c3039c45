/** No check moves an actor that the application has made. */
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import * as xstate from 'xstate'
import { check, fromAsync, protocol, service, simulate, withoutEffects } from '../../../../../server/api.js'

const { assign, createActor, createMachine, enqueueActions } = xstate

const counterOf = ({ assign, createMachine }: typeof xstate) =>
  createMachine({
    context: { hits: 0 },
    on: { hit: { actions: assign({ hits: ({ context }) => context.hits + 1 }) } },
  })
const counter = counterOf(xstate)
const hit = { type: 'hit' }

const client = (go: object, role = {}, context: object = {}) =>
  protocol({
    name: 'Client',
    nodes: { client: { machine: createMachine({ context, on: { go } } as never), ...role } },
    inputs: { client: [{ event: { type: 'go' }, max: 1 }] },
  } as never)

const refusal = /Using a real actor is not allowed/

test('a step that sends to a real actor is refused, even if it catches the error', async () => {
  const session = createActor(counter).start()
  const actions = enqueueActions(() => {
    try {
      session.send(hit)
    } catch {}
  })
  await assert.rejects(check(client({ actions })), refusal)
  assert.equal(session.getSnapshot().context.hits, 0)
  session.send(hit)
  assert.equal(session.getSnapshot().context.hits, 1)
})

test('no code of a check starts, stops, moves or listens to a real actor', async () => {
  const session = createActor(counter).start()
  const parent = createActor(createMachine({ invoke: { id: 'job', src: counter } })).start()
  const unstarted = createActor(createMachine({ entry: () => assert.fail('started') }))
  const ofRequire: typeof xstate = createRequire(import.meta.url)('xstate')
  const foreign = ofRequire.createActor(counterOf(ofRequire)).start()
  const { send } = session
  const doing = (work: () => unknown) => client({ actions: enqueueActions(() => void work()) })
  const db = service({}, { go: () => send(hit) })
  const calling = (run: (clients: { db: { go(): unknown } }) => Promise<unknown>) =>
    protocol({
      name: 'Api',
      nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, run, { atStart: true }) } },
    })
  const models = [
    doing(() => session.stop()),
    doing(() => session.subscribe(() => assert.fail('subscribed'))),
    doing(() => session.on('*', () => {})),
    doing(() => unstarted.start()),
    doing(() => foreign.send(hit)),
    doing(() => parent.getSnapshot().children.job?.send(hit)),
    client({ guard: () => send(hit) === undefined, actions: [] }),
    client({ actions: enqueueActions(({ context }) => context.session.send(hit)) }, {}, { session }),
    client({}, {}, () => ({ sent: send(hit) })),
    client({}).with({ properties: ({ always }) => ({ sent: always(() => send(hit) === undefined) }) }),
    calling(async () => send(hit)),
    calling(async ({ db }) => db.go()),
  ]
  for (const [at, model] of models.entries()) await assert.rejects(check(model as never), /real actor/, `case ${at}`)
  await assert.rejects(
    simulate(
      client({}, {}, () => ({ sent: send(hit) })),
      { runs: 1 },
    ),
    refusal,
  )
  await check(doing(() => Promise.resolve().then(() => send(hit))))
  await check(client({ actions: enqueueActions(({ enqueue }) => enqueue.sendTo(session, hit)) }, { parent: 'outside' }))
  await check(client({ actions: () => session.send(hit) }))
  const entering = createMachine({ entry: () => session.send(hit) })
  await simulate(protocol({ name: 'Entering', nodes: { client: { machine: entering } } }), { runs: 1 })
  const hits = [session, foreign, parent.getSnapshot().children.job].map((each) => each?.getSnapshot().context.hits)
  assert.deepEqual(hits, [0, 0, 0])
  session.send(hit)
  assert.equal(session.getSnapshot().context.hits, 1)
})

test('a step may read a real actor, and run one of its own', async () => {
  const session = createActor(counter).start()
  const actions = assign(() => {
    const own = createActor(counter).start()
    own.send(hit)
    return { hits: own.stop().getSnapshot().context.hits + session.getSnapshot().context.hits }
  })
  const { properties } = await check(
    client({ actions }).with({
      properties: ({ reachable }) => ({ hit: reachable(({ client }) => Object(client[0].context).hits === 1) }),
    }),
  )
  assert.equal(properties.hit.verdict, 'holds')
})

test('`withoutEffects` may use a real actor, also after an `await`', async () => {
  const session = createActor(counter)
  await withoutEffects(async () => {
    session.start().send(hit)
    await Promise.resolve()
    session.send(hit)
  })
  assert.equal(session.getSnapshot().context.hits, 2)
})
