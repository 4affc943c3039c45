/** Skipped actions in traces, monitors and simulations, and the options `effects` and `runs`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, emit, enqueueActions, raise, sendParent, setup } from 'xstate'
import { register } from '../../../../../protocols/library/index.js'
import { protocol, send } from '../../../../../protocols/model/index.js'
import { plain } from '../../../../../server/common/text/style.js'
import { traceText } from '../../../../../server/common/text/trace.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { RunningNode } from '../../../../../server/engine/semantics/index.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'
import { type Any, checked, doing, type Plain, skippedBy } from './doing.js'

const charged: number[] = []

const till = setup({
  types: { context: {} as { sold: number }, events: {} as { type: 'buy' } },
  actions: {
    charge: (_, { amount }: { amount: number; onDone: () => void }) => void charged.push(amount),
    respond: () => void charged.push(0),
  },
}).createMachine({
  context: { sold: 0 },
  on: {
    buy: {
      actions: [
        { type: 'charge', params: { amount: 5, onDone: () => {} } },
        'respond',
        emit({ type: 'sold' }),
        assign({ sold: ({ context }) => context.sold + 1 }),
      ],
    },
  },
})

const bank = createMachine({
  types: { context: {} as { sum: number } },
  context: { sum: 0 },
  on: { pay: { actions: assign({ sum: ({ context, event }) => context.sum + event.amount }) } },
})

/** Monitor that is violated by the second event of a kind. */
const once = (event: string) =>
  createMachine({
    initial: 'none',
    states: { none: { on: { [event]: 'one' } }, one: { on: { [event]: 'two' } }, two: { tags: 'violation' } },
  })

const shop = (max: number) =>
  protocol({
    name: 'Shop',
    nodes: { till: { machine: till }, bank: { machine: bank } },
    inputs: { till: [{ event: { type: 'buy' }, max }] },
    properties: ({ always, causally, linearizable, monitor }) => ({
      charge: monitor(once('effect.charge')),
      effects: monitor(once('effect.*')),
      emitted: monitor(once('*')),
      related: causally((earlier, later) => earlier.type === later.type),
      operations: linearizable(register(0)),
      unpaid: always(({ bank: [one] }) => one.context.sum !== 5),
    }),
  })

const violatedIn = ({ properties }: { properties: Record<string, { verdict: string }> }) =>
  Object.keys(properties).filter((name) => properties[name].verdict === 'violated')

test('only monitors that ask for a skipped action get it', async () => {
  const report = await check(shop(1))
  assert.deepEqual(violatedIn(report), ['effects'])
  assert.ok(
    report.assumptions.includes(
      'the actions "charge" and "respond" of till are recorded and not run (errors after their first effect are not seen)',
    ),
  )
  assert.deepEqual(violatedIn(await check(shop(2))), ['charge', 'effects', 'emitted'])
  assert.deepEqual(charged, [])
})

test('a trace shows it with its parameters', async () => {
  const { trace } = (await check(shop(2))).properties.charge
  assert.match(
    traceText(trace!, { width: 120, style: plain }),
    /effect \(not run\): charge\(amount 5, onDone .*function/,
  )
})

test('a simulation runs it, and monitors observe the same', async () => {
  const report = await simulate(shop(1), { runs: 3, threads: 1 })
  const { charge, effects } = report.properties
  assert.deepEqual([charge.count, effects.count, new Set(charged.splice(0))], [0, 3, new Set([5, 0])])
})

test('repeated steps skip it', async () => {
  const long = shop(300).with({ properties: ({ always }) => ({ any: always(() => true) }) })
  assert.deepEqual([(await check(long)).statistics.distinct, charged], [301, []])
})

test('a meaning gets the parameters, and the action is still recorded', async () => {
  const charge = send('bank1', (_: unknown, { amount }: Any) => ({ type: 'pay', amount }))
  const report = await check(shop(1).with({ nodes: { till: { effects: { charge: charge as Any } } } }))
  assert.deepEqual([violatedIn(report), skippedBy(report), charged], [['effects', 'unpaid'], ['charge', 'respond'], []])
})

test('a meaning is typed by the context of the machine', async () => {
  const typed = protocol({
    name: 'Typed',
    nodes: {
      till: {
        machine: till,
        effects: {
          charge: send('bank1', ({ context }, params) => ({ type: 'pay', amount: context.sold + params.amount })),
          respond: [assign({ sold: ({ context }) => context.sold + 1 })],
        },
      },
      bank: { machine: bank },
    },
    inputs: { till: [{ event: { type: 'buy' }, max: 1 }] },
    properties: ({ reachable }) => ({
      paid: reachable(({ till: [one], bank: [other] }) => one.context.sold === 2 && other.context.sum === 5),
    }),
  })
  assert.equal((await check(typed)).verdict, 'holds')
})

test('`effects` and `runs` settle an action that has an effect and sends', async () => {
  const seen = new Set<string>()
  const machine = doing(({ self }) => {
    seen.add('run')
    self.send({ type: 'ping' })
  })
  assert.equal((await checked(machine, { effects: { act: null } })).verdict, 'holds')
  assert.equal((await checked(machine, { effects: { act: raise({ type: 'ping' }) } })).verdict, 'violated')
  assert.equal(seen.size, 0)
  assert.equal((await checked(machine, { runs: ['act'] })).verdict, 'violated')
  assert.equal(seen.size, 1)
})

test('inline functions are named by their places', async () => {
  const notify = () => charged.push(1)
  const machine = createMachine({
    context: { pings: 0 },
    entry: () => charged.push(2),
    initial: 'idle',
    states: {
      idle: { on: { go: { target: 'busy', actions: [() => charged.push(3), notify, () => charged.push(4)] } } },
      busy: { entry: enqueueActions(({ enqueue }) => enqueue('provided')) },
    },
  })
  assert.deepEqual(skippedBy(await checked(machine)), ['entry', 'idle.on.go', 'idle.on.go#2', 'notify', 'provided'])
  for (const name of ['entry', 'idle.on.go#2', 'notify', 'provided', 'busy.entry.enqueueActions']) {
    assert.equal((await checked(machine, { effects: { [name]: assign({ pings: 1 }) } })).verdict, 'violated', name)
  }
})

test('actions of children are named with or without their path', async () => {
  const job = setup({
    actions: {
      notify: ({ self }) => void [charged.push(self._parent?.send({ type: 'ping' }) ?? 0), process.emitWarning('sent')],
      log: () => charged.push(1),
    },
  }).createMachine({ on: { start: { actions: ['log', 'notify'] } } })
  const machine = setup({ types: { context: {} as { pings: number } }, actors: { job } }).createMachine({
    context: { pings: 0 },
    invoke: { id: 'job', src: 'job' },
    on: {
      go: { actions: ({ self }) => self.getSnapshot().children.job?.send({ type: 'start' }) },
      ping: { actions: assign({ pings: 1 }) },
    },
  })
  await assert.rejects(checked(machine), /"job\.notify" changes charged.*effects: { 'job\.notify'/)
  for (const name of ['notify', 'job.notify']) {
    const report = await checked(machine, { effects: { [name]: sendParent({ type: 'ping' }) } })
    assert.deepEqual([report.verdict, skippedBy(report), charged], ['violated', ['job.log', 'job.notify'], []])
  }
})

test('an action that has an effect and sends to the ref of a child is refused', async () => {
  const child = createMachine({ on: { start: { actions: sendParent({ type: 'ping' }) } } })
  const parent = (act: Plain) =>
    setup({ actors: { child }, actions: { act } }).createMachine({
      context: ({ spawn }) => ({ pings: 0, refs: [spawn('child')] }),
      on: { go: { actions: 'act' }, ping: { actions: assign({ pings: 1 }) } },
    })
  const start: Plain = ({ context }) => context.refs[0].send({ type: 'start' })
  assert.equal((await checked(parent(start))).verdict, 'violated')
  await assert.rejects(checked(parent((args) => [charged.push(1), start(args, undefined)])), /may also send/)
})

test('wrong options are refused', () => {
  const declare = (options: object) => () => protocol({ name: 'Shop', nodes: { till: { machine: till, ...options } } })
  assert.throws(
    declare({ effects: { chrage: null } }),
    /nodes\.till\.effects\.chrage is not an action.*did you mean charge\?/,
  )
  assert.throws(declare({ runs: ['chrage'] }), /runs\[0\].*did you mean charge\?/)
  assert.throws(declare({ effects: { charge: 1 } }), /must be an action, a list of actions, or null/)
  assert.throws(declare({ effects: { charge: 'charge' } }), /itself as its meaning/)
  assert.throws(declare({ effects: { charge: null }, runs: ['charge'] }), /in effects and in runs/)
})

test('a machine that runs as a program has its effects', () => {
  const own = { id: 'p1', peers: [], nodes: { p: ['p1'] } }
  let started = 0
  const machine = createMachine({ entry: () => started++ })
  new RunningNode(protocol({ name: 'Program', nodes: { p: { machine } } }) as Any, 'p', own, undefined).start(
    undefined,
    0,
  )
  assert.equal(started, 1)
})

test('a `null` leaves the namesakes of an action alone that only send', async () => {
  const ping = { type: 'ping' }
  const notify = () => void charged.push(1)
  for (const ofChild of [sendParent(ping), ({ self }: Any) => self._parent.send(ping)]) {
    const job = createMachine({ entry: 'notify' }, { actions: { notify: ofChild } })
    const machine = createMachine(
      {
        context: { pings: 0 },
        entry: 'notify',
        invoke: { src: 'job' },
        on: { ping: { actions: assign({ pings: 1 }) } },
      },
      { actions: { notify }, actors: { job } },
    )
    assert.equal((await checked(machine, { effects: { notify: null } })).verdict, 'violated')
    assert.equal((await checked(machine, { effects: { 'job.notify': null } })).verdict, 'holds')
  }
  const act = enqueueActions(({ enqueue, self }) => {
    enqueue(() => notify())
    enqueue(() => self.send(ping))
  })
  const report = await checked(doing(act as Any), { effects: { anonymous: null } })
  assert.deepEqual([report.verdict, skippedBy(report), charged], ['violated', ['anonymous'], []])
})
