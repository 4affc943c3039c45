/** Steps that follow cached code paths have the same results as steps of XState, which hardly runs. */
import assert from 'node:assert/strict'
import fc from 'fast-check'
import { assign, cancel, type EventObject, emit, enqueueActions, raise, setup } from 'xstate'
import { broadcast, type Protocol, protocol, readClock, reply, send } from '../../../../protocols/model/index.js'
import { isReadOnly } from '../../../../server/engine/code/objects.js'
import { CanonicalValues, pure } from '../../../../server/engine/confinement/index.js'
import { CodePathCache, Model, type Step } from '../../../../server/engine/semantics/index.js'
import { effort, scaledTest, test, trials } from '../../../effort.js'
import { Counts, seedOr } from '../../../seeded.js'

type Event = { type: 'add'; n: number } | { type: 'stop'; n: number } | { type: 'ring'; n: number } | { type: 'own' }

const busy = setup({
  types: { context: {} as { sum: number; rung: readonly number[] }, events: {} as Event },
  guards: { isOdd: ({ context }) => context.sum % 2 === 1 },
  delays: { some: ({ context }) => 10 + (context.sum % 3) },
}).createMachine({
  context: { sum: 0, rung: [] },
  initial: 'one',
  on: {
    add: {
      actions: [
        assign({ sum: ({ context, event }) => context.sum + event.n }),
        raise(({ event }) => ({ type: 'ring', n: event.n }), { delay: 'some', id: 'alarm' }),
        enqueueActions(({ context, enqueue, check }) => {
          if (check('isOdd'))
            enqueue.raise({ type: 'ring', n: context.sum }, { delay: 5, id: `odd ${context.sum % 4}` })
        }),
      ],
    },
    stop: {
      actions: [cancel(({ event }) => `odd ${event.n}`), emit(({ context }) => ({ type: 'sum', sum: context.sum }))],
    },
    ring: { actions: assign({ rung: ({ context, event }) => [...context.rung.slice(-2), event.n] }) },
    own: { actions: [raise({ type: 'add', n: 1 }), assign({ sum: ({ context }) => context.sum + 1 })] },
  },
  states: {
    one: { after: { 7: { target: 'two', actions: assign({ sum: ({ context }) => context.sum + 1 }) } } },
    two: {
      entry: send('busy2', ({ context }) => ({ type: 'add', n: context.sum })),
      after: {
        some: [
          { guard: 'isOdd', target: 'one' },
          { target: 'two', reenter: true },
        ],
      },
      always: { guard: ({ context }) => context.sum % 5 === 4, target: 'one' },
    },
  },
})

const event = fc.oneof(
  fc.record({ type: fc.constantFrom('add', 'stop', 'ring'), n: fc.nat(4) }),
  fc.constant({ type: 'own' }),
  fc.nat(5),
)

/** Result and effects of a step, with contents in place of numbers. */
function told({ localStates, envelopes }: Model, step: Step | undefined): unknown {
  if (!step) return undefined
  const { context, chart, timers } = localStates.all[step.next]
  const { sent, observed, handled, silent, timers: change } = step
  const messages = sent.map((each) => envelopes.all[each])
  const pending = timers.map(({ id, name, event, forgotten }) => ({ id, name, event, forgotten }))
  return {
    context,
    value: chart?.value,
    pending,
    change,
    messages,
    observed,
    handled,
    silent,
    transitions: step.transitions.length,
  }
}

scaledTest('a step on a known way is the one that XState does', () => {
  const declared = protocol({ name: 'Busy', nodes: { busy: { machine: busy, count: 2 } } }) as unknown as Protocol
  const [known, plain] = [new Model(declared), new Model(declared)]
  known.localStates.codePaths = new CodePathCache()
  fc.assert(
    fc.property(fc.array(event, { maxLength: 40 }), (events) => {
      const models = [known, plain]
      const at = models.map(({ localStates }) => localStates.initial(0).next)
      for (const each of events) {
        const steps = models.map(({ localStates }, i) => {
          if (typeof each !== 'number') return localStates.onEvent(at[i], each as EventObject)
          const { length } = localStates.all[at[i]].timers
          return length > 0 ? localStates.onTimer(at[i], each % length) : undefined
        })
        assert.deepEqual(told(known, steps[0]), told(plain, steps[1]))
        steps.forEach((step, i) => {
          at[i] = step?.next ?? at[i]
        })
      }
    }),
    { seed: seedOr(1), numRuns: trials(150) },
  )
})

test('a machine that counts goes through XState a few times, not at each step', () => {
  const counting = setup({ types: { context: {} as { ticks: number } } }).createMachine({
    context: { ticks: 0 },
    initial: 'on',
    states: {
      on: {
        after: { 1: { target: 'on', reenter: true, actions: assign({ ticks: ({ context }) => context.ticks + 1 }) } },
      },
    },
  })
  const declared = protocol({ name: 'Counting', nodes: { clock: { machine: counting } } }) as unknown as Protocol
  const { localStates } = new Model(declared)
  localStates.codePaths = new CodePathCache()
  const { machine } = localStates.nodes[0].stepper
  const { transition } = machine
  let asked = 0
  machine.transition = function (...args) {
    asked++
    return transition.apply(this, args)
  }
  let local = localStates.initial(0).next
  for (let tick = 0; tick < 1000; tick++) local = localStates.onTimer(local, 0).next
  assert.deepEqual(localStates.all[local].context, { ticks: 1000 })
  assert.ok(asked > 0 && asked < 10, `XState was asked ${asked} times`)
})

scaledTest('a step on a counter that has counted for long is the one that XState does', () => {
  const counts = new Counts({ compared: effort(108, 589) })
  const counter = setup({ types: { context: {} as Record<string, unknown>, events: {} as EventObject } }).createMachine(
    {
      context: { n: 0, last: 'none', list: [] },
      initial: 'on',
      on: {
        same: { actions: assign({ n: ({ context }) => context.n }) },
        again: { actions: assign(({ context }) => ({ ...context })) },
        sign: { actions: assign({ n: ({ context }) => -(context.n as number) }) },
        more: { actions: assign({ extra: ({ context }) => context.n }) },
        list: { actions: assign({ list: ({ context }) => [context.n] }) },
        word: { actions: assign(({ context }) => ({ last: `at ${context.n}` })) },
        symbol: { actions: assign(() => ({ [Symbol('own')]: 1 }) as object) },
      },
      states: {
        on: {
          after: {
            1: { target: 'on', reenter: true, actions: assign({ n: ({ context }) => (context.n as number) + 1 }) },
          },
        },
      },
    },
  )
  const declared = protocol({ name: 'Counter', nodes: { clock: { machine: counter } } }) as unknown as Protocol
  const [known, plain] = [new Model(declared), new Model(declared)]
  known.localStates.codePaths = new CodePathCache()
  const step = ({ localStates }: Model, local: number, type: string) => {
    try {
      return type === 'tick' ? localStates.onTimer(local, 0) : localStates.onEvent(local, { type })
    } catch (error) {
      return String(error)
    }
  }
  const counted = [known, plain].map((model) => {
    let { next } = model.localStates.initial(0)
    for (let tick = 0; tick < 600; tick++) next = model.localStates.onTimer(next, 0).next
    return next
  })
  const types = fc.constantFrom('tick', 'tick', 'same', 'again', 'sign', 'more', 'list', 'word', 'symbol')
  counts.draw(
    fc.property(fc.array(types, { maxLength: 30 }), (events) => {
      let [one, other] = counted
      for (const type of events) {
        const [first, second] = [step(known, one, type), step(plain, other, type)]
        if (typeof first === 'string' || typeof second === 'string') {
          assert.equal(first, second)
          counts.add('refused')
          continue
        }
        counts.add('compared')
        assert.deepEqual(told(known, first), told(plain, second))
        assert.equal(first?.next === one, second?.next === other)
        one = first?.next ?? one
        other = second?.next ?? other
        const { values } = known
        const { context } = known.localStates.all[one]
        const [own, fresh] = [values.of(context), new CanonicalValues().of(context)]
        assert.deepEqual([own.a, own.b], [fresh.a, fresh.b])
      }
    }),
    { seed: seedOr(1) },
  )
})

scaledTest('guards and assignments of a counter do what XState does, whatever the keys are called', () => {
  const counts = new Counts({ compared: effort(1600, 8000) })
  type Context = Record<string, number | string | null | number[]>
  const odd = '"}; throw 1 //\n\u2028'
  const of = (value: unknown) => value as number
  const adds = assign<Context, EventObject, undefined, EventObject, never>({ n: ({ context }) => of(context.n) + 1 })
  const counter = setup({ types: { context: {} as Context } }).createMachine({
    context: { n: 0, [odd]: 0, 7: 0, word: null },
    on: {
      add: { actions: adds },
      either: [
        { guard: ({ context }) => of(context.n) % 3 === 0, actions: [adds, assign({ word: 'third' })] },
        { guard: ({ context }) => of(context.n) % 3 === 1, actions: assign({ word: null }) },
      ],
      swap: { actions: assign({ 7: ({ context }) => context[odd], [odd]: ({ context }) => context[7] }) },
      inTurn: { actions: [adds, assign(({ context }) => ({ [odd]: context.n })), adds] },
      sometimes: {
        actions: assign(({ context: { n } }) => [{}, { word: [of(n)] }, { more: 1 }, { 7: -0 }][of(n) % 4] as Context),
      },
      named: { actions: [adds, assign({ word: ({ self }) => self.id })] },
      caught: {
        actions: assign({
          word: ({ context, self }) => {
            try {
              return `${self.id} ${context.n}`
            } catch {
              return 'nobody'
            }
          },
        }),
      },
      faulty: { actions: assign({ n: ({ context }) => (of(context.n) % 5 ? of(context.n) + 1 : JSON.parse('')) }) },
    },
  })
  const declared = protocol({ name: 'Counter', nodes: { counter: { machine: counter } } }) as unknown as Protocol
  const step = ({ localStates }: Model, local: number, type: string) => {
    try {
      return localStates.onEvent(local, { type })
    } catch (error) {
      return String(error)
    }
  }
  const types = fc.constantFrom(...counter.events)
  counts.draw(
    fc.property(fc.array(types, { minLength: 150, maxLength: 150 }), (events) => {
      const [known, plain] = [new Model(declared), new Model(declared)]
      known.localStates.codePaths = new CodePathCache()
      let [one, other] = [known, plain].map(({ localStates }) => localStates.initial(0).next)
      for (const type of [...new Array<string>(250).fill('add'), ...events]) {
        const [first, second] = [step(known, one, type), step(plain, other, type)]
        if (typeof first === 'string' || typeof second === 'string') {
          assert.equal(first, second)
          counts.add('refused')
          continue
        }
        counts.add('compared')
        assert.deepEqual(told(known, first), told(plain, second))
        assert.equal(first?.next === one, second?.next === other)
        one = first?.next ?? one
        other = second?.next ?? other
        assert.ok(isReadOnly(known.localStates.all[one].context))
        assert.deepEqual(
          Object.keys(known.localStates.all[one].context),
          Object.keys(plain.localStates.all[other].context),
        )
      }
    }),
    { seed: seedOr(1) },
  )
})

test('a counter reads the time of its own step', () => {
  const counter = setup({ types: { context: {} as { n: number; at: number } } }).createMachine({
    context: { n: 0, at: 0 },
    on: { add: { actions: assign(({ context: { n } }) => ({ n: n + 1, at: n < 600 ? 0 : readClock() })) } },
  })
  const { localStates } = new Model(
    protocol({ name: 'Counter', nodes: { counter: { machine: counter } } }) as unknown as Protocol,
  )
  localStates.codePaths = new CodePathCache()
  let now = 0
  localStates.clocks = () => now
  let { next } = localStates.initial(0)
  for (; now < 700; now++) {
    next = pure(() => localStates.onEvent(next, { type: 'add' })!.next)
    assert.deepEqual(localStates.all[next].context, { n: now + 1, at: now < 600 ? 0 : now })
  }
})

test('a counter that begins to use hidden state late is noticed', () => {
  let hidden = 0
  const counter = setup({ types: { context: {} as { n: number } } }).createMachine({
    context: { n: 0 },
    on: { add: { actions: assign({ n: ({ context }) => context.n + (context.n < 600 ? 1 : ++hidden) }) } },
  })
  const { localStates } = new Model(
    protocol({ name: 'Counter', nodes: { counter: { machine: counter } } }) as unknown as Protocol,
  )
  localStates.codePaths = new CodePathCache()
  let { next } = localStates.initial(0)
  assert.throws(() => {
    for (let n = 0; n < 700; n++) next = localStates.onEvent(next, { type: 'add' })!.next
  }, /counter\d* on input "add"/)
})

scaledTest('a counter that also sends, emits and ignores does what XState does, which hardly runs', () => {
  const counts = new Counts({ compared: effort(341, 1866) })
  type Heard = { type: string; from: string; n: number }
  const adds = assign<{ n: number }, Heard, undefined, Heard, never>({ n: ({ context }) => context.n + 1 })
  const server = setup({ types: { context: {} as { n: number }, events: {} as Heard } }).createMachine({
    context: { n: 0 },
    initial: 'one',
    on: {
      same: { actions: [adds, reply({ type: 'ok' }), emit({ type: 'answered' })] },
      echo: { actions: reply(({ event }) => ({ type: 'ok', n: event.n === 3 ? -0 : event.n, list: [event.n] })) },
      order: { actions: reply(({ event }) => (event.n % 2 ? { type: 'ok', a: 1, b: 2 } : { type: 'ok', b: 2, a: 1 })) },
      all: { actions: broadcast({ type: 'ok' }, { to: ({ event }) => ['server2', 'server3'].slice(event.n % 3) }) },
      rare: { guard: ({ event }) => event.n === 0, actions: emit(({ context }) => ({ type: 'count', n: context.n })) },
      maybe: {
        actions: enqueueActions(({ event, enqueue }) => {
          if (event.n === 0) enqueue.raise({ type: 'same', from: 'server2', n: 0 }, { delay: 5, id: 'late' })
          if (event.n === 1) enqueue.cancel('late')
          if (event.n === 2) enqueue(adds)
        }),
      },
      faulty: { actions: reply(({ event }) => ({ type: 'ok', n: event.n === 0 ? () => 0 : 0 })) },
    },
    states: { one: { on: { turn: 'two' } }, two: { on: { turn: 'one' }, after: { 3: 'one' } } },
  })
  const declared = protocol({ name: 'Server', nodes: { server: { machine: server, count: 3 } } }) as unknown as Protocol
  const models = [new Model(declared), new Model(declared)]
  const [known, plain] = models
  known.localStates.codePaths = new CodePathCache()
  const deliver = ({ localStates, envelopes }: Model, local: number, from: number, message: EventObject) => {
    try {
      return localStates.onMessage(local, envelopes.intern(from, 0, message))
    } catch (error) {
      return String(error)
    }
  }
  const { machine } = known.nodes[0].stepper
  const { transition } = machine
  let asked = 0
  machine.transition = function (...args) {
    asked++
    return transition.apply(this, args)
  }
  const counted = models.map((model) => {
    let { next } = model.localStates.initial(0)
    for (let n = 0; n < 600; n++) next = (deliver(model, next, 1 + (n % 2), { type: 'same' }) as Step).next
    return next
  })
  assert.ok(asked < 10, `XState was asked ${asked} times`)
  const type = fc.constantFrom('same', 'echo', 'order', 'all', 'rare', 'maybe', 'faulty', 'turn', 'unknown')
  const messages = fc.array(fc.tuple(fc.constantFrom(1, 2), fc.record({ type, n: fc.nat(4) })), { maxLength: 40 })
  const texts = ({ envelopes }: Model, { sent }: Step) => sent.map((each) => JSON.stringify(envelopes.all[each].sent))
  counts.draw(
    fc.property(messages, (all) => {
      let [one, other] = counted
      for (const [from, message] of all) {
        const [first, second] = [deliver(known, one, from, { ...message }), deliver(plain, other, from, { ...message })]
        if (typeof first === 'string' || typeof second === 'string') {
          assert.equal(first, second)
          counts.add('refused')
          continue
        }
        counts.add('compared')
        assert.deepEqual(told(known, first), told(plain, second))
        assert.deepEqual(texts(known, first), texts(plain, second))
        assert.equal(first.next === one, second.next === other)
        one = first.next
        other = second.next
      }
    }),
    { seed: seedOr(1) },
  )
})

test('an eventless transition repeats while it enqueues a change, although it did not in an earlier step', () => {
  const draining = setup({
    types: { context: {} as { left: number }, events: {} as { type: 'fill'; n: number } },
  }).createMachine({
    context: { left: 0 },
    on: { fill: { actions: assign({ left: ({ event }) => event.n }) } },
    always: {
      actions: enqueueActions(({ context, enqueue }) => {
        if (context.left > 0) enqueue.assign({ left: context.left - 1 })
      }),
    },
  })
  const declared = protocol({ name: 'Draining', nodes: { tank: { machine: draining } } }) as unknown as Protocol
  const { localStates } = new Model(declared)
  localStates.codePaths = new CodePathCache()
  const { next } = localStates.initial(0)
  for (const n of [0, 3, 1, 2, 0, 3]) {
    const step = localStates.onEvent(next, { type: 'fill', n } as EventObject) as Step
    assert.deepEqual(localStates.all[step.next].context, { left: 0 })
  }
})
