/** Actors together with the options of the network, with reductions, and with options that do not fit them. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, fromCallback, spawnChild } from 'xstate'
import { reply, send, synchronous } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { tlaOf } from '../../../../../server/features/tla/module.js'
import { bank, declared, machine, noting, seen, shop, verdicts, work } from './machines.js'

const socket = fromCallback(() => {})
const logs = ({ p: [node] }) => node.context.log.join()

test('the answer to a stopped call does not block a queue whose unhandled messages wait', async () => {
  const model = declared({
    nodes: { shop: { machine: shop, actors: { charge: { calls: 'bank1' } } }, bank: { machine: bank } },
    network: { order: 'fifo', unhandled: 'keep' },
  })
  const states = await seen(model, ({ shop: [node] }) => `${node.value} ${node.context.attempts}`)
  assert.ok(states.includes('paid 2'))
})

test('a node with actors that passes on a call gets the answer as a message', async () => {
  const proxy = machine(
    {
      invoke: { src: 'socket' },
      on: {
        charge: { actions: send('bank1', ({ event }) => event) },
        charged: { actions: send('shop1', ({ event }) => event) },
      },
    },
    { socket },
  )
  const nodes = {
    shop: { machine: shop, actors: { charge: { calls: 'proxy1' } } },
    proxy: { machine: proxy },
    bank: { machine: bank },
  }
  assert.ok((await seen(declared({ nodes }), ({ shop: [node] }) => node.value)).includes('paid'))
})

test('an answer with `error: false` resolves its promise', async () => {
  const willing = machine({ on: { charge: { actions: reply({ type: 'charged', error: false }) } } })
  const nodes = { shop: { machine: shop, actors: { charge: { calls: 'bank1' } } }, bank: { machine: willing } }
  assert.ok((await seen(declared({ nodes }), ({ shop: [node] }) => node.value)).includes('paid'))
})

test('an input with a field `from` needs no actor that listens', async () => {
  const p = machine({ context: { log: [] }, on: { book: { actions: noting(({ from }) => from) } } }, { socket })
  const model = declared({
    nodes: { p: { machine: p, actors: { socket: { listens: true } } } },
    inputs: { p: [{ event: { type: 'book', from: 'Monday' }, max: 1 }] },
  })
  assert.deepEqual(await seen(model, logs), ['', 'Monday'])
})

const deaf = machine({ invoke: { src: 'socket' } }, { socket })
const unheard = (options = {}) =>
  declared({
    nodes: { p: { machine: deaf, actors: { socket: { sends: [{ type: 'a' }, { type: 'b' }], ...options } } } },
    properties: ({ noDeadlock }) => ({ goesOn: noDeadlock() }),
  })

test('events that nobody takes hide no deadlock from partial order', async () => {
  assert.deepEqual(verdicts(await check(unheard(), { reductions: { partialOrder: true } })), { goesOn: 'violated' })
})

test('events that nobody takes are no steps of a TLA+ module', () => {
  assert.equal(tlaOf(unheard()).text, tlaOf(unheard({ sends: [] })).text)
})

test('the report of a timed model says that events keep their pace', async () => {
  const { assumptions } = await check(unheard({ takes: 10 }).with({ timing: synchronous({ delta: 10 }) }))
  assert.match(assumptions.join(), /"socket" \(p\) sends only the declared events, with an event each time/)
})

test('options that do not fit their actor get a warning', async () => {
  const p = machine({ invoke: [{ src: 'deaf' }, { src: 'work', onError: { actions: [] } }] }, { deaf, work })
  const actors = { deaf: { hangs: true }, work: { sends: [{ type: 'a' }] } }
  const { warnings = [] } = await check(declared({ nodes: { p: { machine: p, actors } } }))
  assert.deepEqual(
    warnings.map((text) => text.split(',')[0]),
    ['`hangs` of "deaf" (p) has no effect', '`sends` of "work" (p) has no effect'],
  )
})

test('too many children at the start name the option that bounds them', async () => {
  const p = machine({ entry: [1, 2, 3, 4].map(() => spawnChild('socket')) }, { socket })
  await assert.rejects(check(declared({ nodes: { p: { machine: p } } })), /actors: \{ 'socket': \{ max: /)
})

const holding = declared({
  nodes: {
    p: {
      machine: machine(
        {
          context: ({ spawn }) => ({ log: [], ref: spawn('work', { id: 'work' }) }),
          on: {
            'xstate.done.actor.work': { actions: assign({ log: ({ context }) => [context.ref.getSnapshot().output] }) },
          },
        },
        { work },
      ),
      actors: { work: { rejects: [] } },
    },
  },
})

test('the output of a promise has to be declared, also if it is read through a ref', async () => {
  await assert.rejects(seen(holding, logs), /it reads the output of the promise "work"/)
  const withOutput = holding.with({ nodes: { p: { actors: { work: { resolves: [7] } } } } } as never)
  assert.deepEqual(await seen(withOutput, logs), ['', '7'])
})

test('a property that asks a ref for its snapshot learns where the child is', async () => {
  await assert.rejects(
    seen(holding, ({ p }) => p[0].context.ref.getSnapshot().status),
    /node\.children\[ref\.id\]/,
  )
})

test('a generated id stays taken in upper case, and with digits after it', async () => {
  const p = machine({
    context: { log: [] },
    on: { add: { actions: noting(() => `${crypto.randomUUID().toUpperCase()}0`) } },
  })
  const model = declared({ nodes: { p: { machine: p } }, inputs: { p: [{ event: { type: 'add' }, max: 2 }] } })
  // The property also runs with other ids, so it sees the same run many times.
  assert.match((await seen(model, logs)).join(' '), /^( ([\dA-F-]{36}0) \2,(?!\2)[\dA-F-]{36}0)+$/)
})

test('a node with durable keys whose first context cannot be made is refused with that error', async () => {
  const p = machine({ context: ({ input }) => ({ n: input.config.n }) })
  const model = declared({ nodes: { p: { machine: p, durable: ['n'] } }, faults: { crash: { max: 1 } } })
  await assert.rejects(
    seen(model, () => ''),
    /p1 at its start: Cannot read properties of undefined/,
  )
})
