/** A write is noticed even if it throws no error that reaches the checker. */
import assert from 'node:assert/strict'
import { runInThisContext } from 'node:vm'
import { type AnyStateMachine, assign, createActor, createMachine, enqueueActions, sendTo } from 'xstate'
import {
  check,
  checkHistory,
  explore,
  fromAsync,
  type Protocol,
  protocol,
  send,
  service,
  simulate,
} from '../../../../../server/api.js'
import { needsTraps } from '../../../../../server/engine/confinement/values/inPlace/needsTraps.js'
import { RunningNode } from '../../../../../server/engine/semantics/locals/runningNode.js'
import { longTest, test } from '../../../../effort.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'
import { copiers, type Form, newForm, writers } from '../../../../oracles/twin/writers.js'

// biome-ignore lint/suspicious/noExplicitAny: the contexts of these machines differ.
type Any = any

const textOf = (form: Form): string =>
  JSON.stringify(form, (_, part) => (part instanceof Set || part instanceof Map ? [...part] : part))
const untouched = textOf(newForm())
const go = { type: 'go' }
const { 'sloppy assignment': bump, 'Reflect.set': reflect, 'caught push': caught } = writers
const inPlace = /changed in place/

const onGo = (transition: object, more: object = {}): AnyStateMachine =>
  createMachine({ context: () => ({ form: newForm() }), on: { go: transition }, ...more } as Any)

const protocolOf = (machine: AnyStateMachine, predicate: (context: Any) => boolean, more: object = {}): Protocol =>
  protocol({
    name: 'writes',
    nodes: { p: { machine } },
    inputs: { p: [{ event: go, max: 1 }] },
    properties: ({ always }: Any) => ({ safe: always(({ p }: Any) => predicate(p[0].context)) }),
    ...more,
  } as Any) as Any

const isUntouched = ({ form }: Any): boolean => textOf(form) === untouched
/** Lets an expression write before it gives its value. */
const after = <T>(_: unknown, value: T): T => value
const writing = (write: (form: Form) => unknown) =>
  onGo({ actions: assign(({ context }) => after(write(context.form), {})) })

/** Asserts that a check reaches the form that a real actor has after one event. */
async function assertAsXState(machine: AnyStateMachine, name: string): Promise<void> {
  const actor = createActor(machine).start()
  actor.send(go)
  const real = textOf(actor.getSnapshot().context.form)
  assert.notEqual(real, untouched, name)
  assert.equal((await check(protocolOf(machine, ({ form }) => textOf(form) !== real))).verdict, 'violated', name)
}

longTest('each writer and each copier gives the context that XState gives', async () => {
  for (const [name, write] of Object.entries(writers)) await assertAsXState(writing(write), name)
  for (const [name, copy] of Object.entries(copiers))
    await assertAsXState(onGo({ actions: assign({ form: ({ context }) => copy(context.form) }) }), name)
})

test('a write is followed in guards, plain actions, params and enqueued code', async () => {
  const places: Record<string, AnyStateMachine> = {
    guard: onGo({ guard: ({ context }: Any) => after(caught(context.form), true), actions: assign({}) }),
    'plain action': onGo({ actions: ({ context }: Any) => bump(context.form) }),
    'plain action with Reflect': onGo({ actions: ({ context }: Any) => reflect(context.form) }),
    enqueued: onGo({ actions: enqueueActions(({ context }) => void bump(context.form)) }),
    params: onGo({ actions: { type: 'edit', params: ({ context }: Any) => context.form } }).provide({
      actions: { edit: (_: unknown, form: Any) => void bump(form) },
    }),
  }
  for (const [name, machine] of Object.entries(places)) await assertAsXState(machine, name)
})

test('a write to an input, a message or the context of a child is followed', async () => {
  const adopts = { actions: assign({ n: ({ event }: Any) => after(bump(event.form), event.form.inner.n) }) }
  const inputs = { p: [{ event: { ...go, form: { inner: { n: 0 } } }, max: 1 }] }
  const sender = createMachine({ entry: send('p1', inputs.p[0].event) })
  const child = onGo(
    { guard: ({ context }: Any) => after(bump(context.form), context.form.inner.n > 0), target: '.end' },
    {
      initial: 'on',
      states: { on: {}, end: { type: 'final' } },
    },
  )
  const parent = onGo(
    { actions: sendTo('kid', go) },
    { invoke: { id: 'kid', src: child, onDone: { actions: assign({ n: 1 }) } } },
  )
  const isZero = ({ n = 0 }) => n === 0
  for (const each of [
    protocolOf(onGo(adopts), isZero, { inputs }),
    protocolOf(onGo(adopts), isZero, { inputs: {}, nodes: { p: { machine: onGo(adopts) }, q: { machine: sender } } }),
    protocolOf(parent, isZero),
  ])
    assert.equal((await check(each)).verdict, 'violated')
})

longTest('a write in a rare branch is noticed on the fast path, and in a simulation', async () => {
  const tick = assign({
    count: ({ context }: Any) => after(context.count === 100 && bump(context.form), context.count + 1),
  })
  const machine = createMachine({
    context: () => ({ count: 0, form: { inner: { n: 0 } } }),
    initial: 'on',
    states: {
      on: {
        after: { 1: { target: 'on', reenter: true, guard: ({ context }: Any) => context.count < 120, actions: tick } },
      },
    },
  } as Any)
  const counting = protocolOf(machine, ({ form }) => form.inner.n === 0, { inputs: {} })
  assert.equal((await check(counting)).verdict, 'violated')
  assert.equal((await simulate(counting, { duration: 1000 })).run.violations.length, 1)
})

test('the explorer follows a write, and a running node refuses it', async () => {
  const edited = protocolOf(writing(bump), isUntouched)
  await assert.doesNotReject(explore(edited, { reach: ({ p }: Any) => p[0].context.form.inner.n === 1 }))
  const node = new RunningNode(edited, 'p', { id: 'p1', peers: [], nodes: { p: ['p1'] } }, undefined)
  node.start(undefined)
  assert.throws(() => node.receive(go), inPlace)
})

test('properties, bounds, monitors and specifications may not write', async () => {
  const still = onGo({})
  const bytes = onGo({}, { context: () => ({ bytes: new Uint8Array(1) }) })
  for (const change of [bump, writers['caught add'], writers['Map.prototype']]) {
    const write = ({ form }: Any) => after(change(form), true)
    await assert.rejects(check(protocolOf(still, write)), inPlace)
    await assert.rejects(check(protocolOf(still, () => true, { within: ({ p }: Any) => write(p[0].context) })), inPlace)
  }
  await assert.rejects(check(protocolOf(bytes, (context) => context.bytes[0]++ >= 0)), inPlace)
  const emitting = onGo({ actions: enqueueActions(({ enqueue }) => enqueue.emit(go)) })
  const properties = ({ monitor }: Any) => ({ watched: monitor(writing(bump)) })
  await assert.rejects(check(protocolOf(emitting, () => true, { properties })), inPlace)
  for (const [initial, write] of [
    [newForm(), bump],
    [new Set(), (state: Any) => Set.prototype.add.call(state, 1)],
  ] as const) {
    const spec = { name: 'form', initial, apply: (state: Any) => after(write(state), { state, result: undefined }) }
    const history = [
      { process: 'a', type: 'invoke', operation: go },
      { process: 'a', type: 'respond' },
    ] as const
    assert.throws(() => checkHistory(spec, history), inPlace)
  }
})

test('the functions in the options of a simulation or a random search may not write', async () => {
  const still = protocolOf(onGo({}), () => true)
  const write = ({ p }: Any) => after(bump(p[0].context.form), true)
  await assert.rejects(simulate(still, { duration: 10, available: write }), inPlace)
  await assert.rejects(check(still, { order: 'hunt', states: 10, milestones: { write } }), inPlace)
})

longTest('a writer is found in a WeakMap, behind the `this` of an arrow, and in the class of a result', async () => {
  const kept = new WeakMap([[go, bump]])
  class Editor {
    readonly write = bump
    readonly edit = (form: Form) => this.write(form)
  }
  for (const write of [(form: Form) => kept.get(go)!(form), new Editor().edit]) await assertAsXState(writing(write), '')

  const Counter = runInThisContext(`(function () {
    function Counter() { this.n = 0 }
    Counter.prototype.next = function () { return ++this.n }
    return Counter
  })()`)
  const db = service({}, { read: () => 0 })
  const returning = (make: () => unknown) =>
    protocol({
      name: 'result',
      nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, async () => make(), { atStart: true }) } },
      properties: ({ always }) => ({ safe: always(({ api }: Any) => api[0].context.result?.next() !== 2) }),
    })
  await assert.rejects(check(returning(() => new Counter())), inPlace)
  assert.equal(needsTraps(returning(() => ({ bump }))), true)
  assert.equal(needsTraps(returning(() => bump(newForm()))), false)
})

test('a check sees that a function has come to capture other code', async () => {
  let write: (form: Form) => unknown = () => {}
  const edited = protocolOf(
    writing((form) => write(form)),
    ({ form }) => form.inner.n === 0,
  )
  assert.equal((await check(edited)).verdict, 'holds')
  write = bump
  assert.equal((await check(edited)).verdict, 'violated')
})

longTest('values are only frozen for code that is known to be strict and to catch nothing', () => {
  assert.equal(needsTraps(twoPhaseCommit(2)), false)
  assert.equal(
    needsTraps((form: Form) => form.inner.n++),
    false,
  )
  assert.equal(needsTraps(runInThisContext('(form) => ({ ...form, n: Math.max(form.n, 1) })')), false)
  assert.equal(needsTraps(runInThisContext('"use strict"; (form) => form.n++')), false)
  assert.equal(needsTraps(runInThisContext('(function () { "use strict" }), (form) => form.n++')), true)
  for (const name of ['sloppy delete', 'Reflect.set', 'caught push', 'Object.isFrozen', 'Set.prototype'])
    assert.equal(needsTraps(writers[name]), true, name)
})
