/** Promises, callbacks and observables: what may come of them, and when. */
import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { assign, fromCallback, fromEventObservable, fromObservable, sendTo } from 'xstate'
import { reply, send, synchronous, uniform } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { bank, declared, machine, noting, seen, shop, verdicts, work } from './machines.js'

const never = () => {
  throw new Error('The body of an actor has run.')
}
const logs = ({ p: [node] }) => node.context.log.join()

suite('a promise', () => {
  const loader = (more = {}) =>
    machine(
      {
        context: { log: [] },
        initial: 'loading',
        states: {
          loading: {
            invoke: {
              src: 'load',
              input: { limit: 7 },
              onDone: { target: 'over', actions: noting(({ output }) => output) },
              onError: { target: 'over', actions: noting(({ error }) => error.message) },
            },
            ...more,
          },
          over: {},
        },
      },
      { load: work },
    )
  const loading = (load, rest = {}, more = {}) =>
    declared({ nodes: { p: { machine: loader(more), actors: { load } } }, ...rest })
  const ends = { properties: ({ eventually }) => ({ ends: eventually(({ p }) => p[0].matches('over')) }) }

  test('settles in each declared way', async () => {
    const load = { resolves: ({ input }) => [0, input.limit + 1], rejects: [new Error('busy')] }
    assert.deepEqual(await seen(loading(load), logs), ['', '0', '8', 'busy'])
  })

  test('whose output is read has to be declared', async () => {
    await assert.rejects(seen(loading(undefined), logs), /output of the promise "load".*actors: \{ load: \{ resolves/s)
  })

  test('settles, whatever the fairness of timers is, unless it may hang', async () => {
    const fairness = { timers: 'none' }
    assert.deepEqual(verdicts(await check(loading({ resolves: [1] }, { ...ends, fairness }))), { ends: 'holds' })
    assert.deepEqual(verdicts(await check(loading({ resolves: [1], hangs: true }, ends))), { ends: 'violated' })
    const withTimeout = loading({ resolves: [1], hangs: true }, ends, { after: { 100: 'over' } })
    assert.deepEqual(verdicts(await check(withTimeout)), { ends: 'holds' })
  })

  test('takes its declared time in a timed model, and any time without one', async () => {
    const timeout = { after: { 100: { target: 'over', actions: noting('timeout') } } }
    const timed = (takes) => loading({ resolves: [1], takes }, { timing: synchronous({ delta: 50 }) }, timeout)
    assert.deepEqual(await seen(timed(uniform(0, 75)), logs), ['', '1', 'load failed'])
    assert.deepEqual(await seen(timed(125), logs), ['', 'timeout'])
    for (const takes of [100, undefined])
      assert.deepEqual(await seen(timed(takes), logs), ['', '1', 'load failed', 'timeout'])
  })

  test('that the machine does not implement is one all the same', async () => {
    const lacking = machine({
      context: { log: [] },
      invoke: { src: 'later', onDone: { actions: noting('done') }, onError: {} },
    })
    assert.deepEqual(await seen(declared({ nodes: { p: { machine: lacking } } }), logs), ['', 'done'])
  })
})

suite('a promise that calls a node', () => {
  const calling = (rest = {}, callee = bank, caller = shop) =>
    declared({
      nodes: { shop: { machine: caller, actors: { charge: { calls: 'bank1' } } }, bank: { machine: callee } },
      ...rest,
    })

  test('leaves its request in the network when it is stopped', async () => {
    const properties = ({ always }) => ({ once: always(({ bank }) => bank[0].context.charges <= 1) })
    const { once } = (await check(calling({ properties }))).properties
    assert.deepEqual(once.trace?.steps.map(({ action }) => action.type).sort(), ['deliver', 'deliver', 'timer'])
  })

  const recording = machine(
    {
      context: { attempt: 0, answered: 0 },
      entry: assign({ attempt: ({ context }) => context.attempt + 1 }),
      invoke: {
        src: 'charge',
        input: ({ context }) => ({ attempt: context.attempt }),
        onDone: { actions: assign({ answered: ({ event }) => event.output.attempt }) },
      },
    },
    { charge: work },
  )

  test('gets no answer that was meant for its life before a crash', async () => {
    const model = calling({ faults: { crash: { max: 1, nodes: ['shop'] } } }, bank, recording)
    const durable = model.with({ nodes: { shop: { durable: ['attempt'] } } } as never)
    const answers = await seen(durable, ({ shop: [{ context }] }) => `${context.attempt} ${context.answered}`)
    assert.deepEqual(answers, ['1 0', '1 1', '2 0', '2 2'])
  })

  test('is rejected by an answer with an error', async () => {
    const refusing = machine({ on: { charge: { actions: reply({ type: 'refused', error: 'no funds' }) } } })
    assert.deepEqual(await seen(calling({}, refusing), ({ shop }) => shop[0].value), ['charging', 'failed'])
  })

  test('can be answered in a later step, but only with the number of the call', async () => {
    const later = (answer) =>
      machine({
        initial: 'idle',
        context: { call: 0 },
        states: {
          idle: { on: { charge: { target: 'busy', actions: assign({ call: ({ event }) => event.$call }) } } },
          busy: { after: { 10: { target: 'idle', actions: send('shop1', answer) } } },
        },
      })
    const right = later(({ context }) => ({ type: 'charged', $answers: context.call }))
    assert.ok((await seen(calling({}, right), ({ shop }) => shop[0].value)).includes('paid'))
    await assert.rejects(check(calling({}, later({ type: 'charged' }))), /"charged" answers no call.*\$answers/s)
  })

  test('cannot call its own node', async () => {
    const own = calling().with({ nodes: { shop: { actors: { charge: { calls: 'shop1' } } } } } as never)
    await assert.rejects(check(own), /calls its own node/)
  })

  const patient = machine(
    {
      initial: 'charging',
      states: { charging: { invoke: { id: 'first', src: 'charge', onDone: 'over', onError: 'over' } }, over: {} },
    },
    { charge: work },
  )
  const rejects = [new Error('reset')]
  const isOver = ({ shop }) => shop[0].matches('over')

  test('that may fail does not have to, so a lost message leaves it stuck', async () => {
    const resets = (network, properties) =>
      calling({ network, properties }, bank, patient).with({
        nodes: { shop: { actors: { charge: { rejects } } } },
      } as never)
    const stuck = ({ quiescent, always }) => ({ ends: quiescent(isOver), up: always(({ bank }) => bank[0].up) })
    const trapped = ({ alwaysPossible }) => ({ ends: alwaysPossible(isOver) })
    for (const properties of [stuck, trapped]) {
      assert.equal(verdicts(await check(resets({ loss: { max: 1 } }, properties))).ends, 'violated')
      assert.equal(verdicts(await check(resets({}, properties))).ends, 'holds')
    }
    const reduced = await check(resets({ loss: { max: 1 } }, stuck), { reductions: { partialOrder: true } })
    assert.equal(verdicts(reduced).ends, 'violated')
  })

  test('still calls if its id has an entry, and its answer counts as taken', async () => {
    const properties = ({ always }) => ({ few: always(({ bank }) => bank[0].context.charges < 2) })
    const model = calling({ properties }, bank, patient).with({
      nodes: { shop: { actors: { first: { rejects } } } },
    } as never)
    assert.deepEqual(await seen(model, ({ bank }) => String(bank[0].context.charges)), ['0', '1'])
    assert.equal((await check(model)).properties.few.untested, undefined)
  })

  test('is missed in a child without an entry', async () => {
    const parent = machine({ invoke: [{ src: 'charge' }, { src: 'retry' }] }, { charge: work, retry: patient })
    const properties = ({ always }) => ({ few: always(({ bank }) => bank[0].context.charges < 2) })
    const { few } = (await check(calling({ properties }, bank, parent))).properties
    assert.deepEqual(few.untested, [{ kind: 'silentActor', name: 'retry.charge' }])
  })

  test('needs a node', () => {
    assert.throws(
      () => calling().with({ nodes: { shop: { actors: { charge: { calls: 'bank' } } } } } as never),
      /bank1/,
    )
  })
})

suite('a source of events', () => {
  const listening = (socket, logic = fromCallback(never), invoke = {}) => ({
    machine: machine(
      {
        context: { log: [] },
        initial: 'open',
        on: { data: { actions: noting('data') } },
        states: {
          open: {
            invoke: { id: 'socket', src: 'socket', ...invoke },
            on: { close: { target: 'closed', actions: noting('close') } },
          },
          closed: {},
        },
      },
      { socket: logic },
    ),
    actors: { socket },
  })
  const inputs = { p: [{ event: { type: 'close' }, max: 1 }] }

  test('sends at most `max` events, and none after it is stopped', async () => {
    const p = listening({ sends: [{ type: 'data' }, { type: 'unknown' }], max: 2 })
    const expected = ['', 'close', 'data', 'data,close', 'data,data', 'data,data,close']
    assert.deepEqual(await seen(declared({ nodes: { p }, inputs }), logs), expected)
  })

  test('owes no event, and one that nobody takes hides no deadlock', async () => {
    const properties = ({ eventually, noDeadlock }) => ({
      comes: eventually(({ p }) => p[0].context.log.length > 0),
      goesOn: noDeadlock(),
    })
    const p = listening({ sends: [{ type: 'data' }, { type: 'unknown' }], max: 1 })
    assert.equal(verdicts(await check(declared({ nodes: { p }, properties }))).comes, 'violated')
    const ignored = listening({ sends: [{ type: 'unknown' }] })
    assert.equal(verdicts(await check(declared({ nodes: { p: ignored }, properties }))).goesOn, 'violated')
  })

  test('that is an observable may complete or fail', async () => {
    const ends = { onDone: { actions: noting('done') }, onError: { actions: noting('error') } }
    const events = listening({ sends: [{ type: 'data' }], max: 1 }, fromEventObservable(never) as never, ends)
    const expected = ['', 'data', 'data,done', 'data,error', 'done', 'error']
    assert.deepEqual(await seen(declared({ nodes: { p: events } }), logs), expected)
    const onSnapshot = { actions: noting(({ snapshot }) => snapshot.context ?? '-') }
    const values = listening({ sends: [5], max: 1, rejects: [], resolves: [] }, fromObservable(never) as never, {
      onSnapshot,
    })
    assert.deepEqual(await seen(declared({ nodes: { p: values } }), logs), ['-', '-,5'])
  })

  test('that listens is the only way for messages into its node', async () => {
    const q = { machine: machine({ entry: send('p1', { type: 'data' }) }) }
    const model = (socket) => declared({ nodes: { p: listening(socket), q }, inputs })
    assert.deepEqual(await seen(model({ listens: true }), logs), ['', 'close', 'data', 'data,close'])
    assert.ok((await seen(model({}), logs)).includes('close,data'))
  })

  test('shows monitors what is sent to it, which may hold new functions', async () => {
    const talking = machine({
      invoke: { id: 'out', src: fromCallback(never) },
      on: { go: { actions: sendTo('out', () => ({ type: 'hello', options: [{ key: () => 1 }] })) } },
    })
    const watcher = machine({
      initial: 'quiet',
      states: { quiet: { on: { hello: 'heard' } }, heard: { tags: 'violation' } },
    })
    const model = declared({
      nodes: { p: { machine: talking } },
      inputs: { p: [{ event: { type: 'go' }, max: 1 }] },
      properties: ({ monitor }) => ({ quiet: monitor(watcher) }),
    })
    assert.deepEqual(verdicts(await check(model)), { quiet: 'violated' })
  })
})
