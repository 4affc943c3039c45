/** What the functions of properties return: promises and other slips are refused, and Sets compare as sets. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { and, assign, createMachine, emit, not, setup } from 'xstate'
import { compareAndSet, register } from '../../../../protocols/library/index.js'
import {
  invoke,
  type PropertyKinds,
  type Protocol,
  protocol,
  respond,
  send,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/index.js'

// biome-ignore lint/suspicious/noExplicitAny: these protocols are written as in a cell without types
type Any = any

const operations = (...pairs: [operation: object, result?: unknown][]) =>
  createMachine({ entry: pairs.flatMap(([operation, result]) => [invoke(operation), respond(() => result)]) as never })
const busy = createMachine({
  entry: [emit({ type: 'one' }), emit({ type: 'two' }), invoke({ type: 'read' }), respond(0)] as never,
  initial: 'a',
  states: { a: { after: { 10: 'b' }, on: { go: 'b' } }, b: {} },
})
const declared = (property: (kinds: PropertyKinds<Any>) => object, more: object = {}) =>
  protocol({
    name: 'Results',
    nodes: { node: { machine: busy } },
    properties: (kinds: Any) => ({ it: property(kinds) }),
    ...more,
  } as never) as unknown as Protocol
const fine = ({ always }: PropertyKinds<Any>) => always(() => true)
const late: Any = async () => false
const yes = () => true

test('a function that returns a promise is refused wherever its result is judged', async () => {
  const guarded = (guard: Any) => ({
    nodes: { node: { machine: setup({ guards: { late } }).createMachine({ after: { 10: { guard, actions: [] } } }) } },
  })
  const simulated = [
    ...(['always', 'step', 'reachable', 'causally'] as const).map((kind) => declared((kinds) => kinds[kind](late))),
    declared(({ always }) => always(late, yes)),
    declared(({ always }) => always(yes, late)),
    declared(({ linearizable }) => linearizable({ ...register(0), apply: late })),
    ...[late, 'late', and([yes, not(late)])].map((guard) => declared(fine, guarded(guard))),
  ]
  const checked = [
    ...(['quiescent', 'eventually', 'infinitelyOften', 'stabilizes', 'settles', 'converges'] as const).map((kind) =>
      declared((kinds) => kinds[kind](late)),
    ),
    declared(({ converges }) => converges(() => [late(), late()])),
    declared(({ leadsTo }) => leadsTo(late, () => false)),
    declared(({ refines }) => refines(createMachine({}) as Any, { events: [], map: late })),
    declared(({ serializable }) => serializable({ ...register(0), apply: late })),
    declared(({ monitor }) => monitor(setup({ guards: { late } }).createMachine({ on: { one: { guard: 'late' } } }))),
    declared(fine, { within: late }),
    declared(fine, { initially: late }),
    declared(fine, { inputs: { node: [{ event: { type: 'go' }, max: 1, when: late }] } }),
  ]
  for (const [index, each] of [...simulated, ...checked].entries())
    await assert.rejects(check(each), /returns a promise/, `check ${index}`)
  for (const [index, each] of simulated.entries())
    await assert.rejects(simulate(each, { duration: 100, threads: 1 }), /returns a promise/, `simulation ${index}`)
})

test('other results that are true in every state are refused, but any part of the state may count as true', async () => {
  const judged = (predicate: (state: Any) => unknown) => check(declared(({ always }) => always(predicate as Any)))
  await assert.rejects(
    judged(function* () {}),
    /a generator/,
  )
  await assert.rejects(
    judged(({ node }) => node[0].matches),
    /a function/,
  )
  await assert.rejects(
    judged(({ node }) => node.map(({ up }: Any) => !up)),
    /a list/,
  )
  assert.equal((await judged(({ node }) => node.find(({ up }: Any) => up))).verdict, 'holds')
})

test('a promise that `every` or `!` has turned into a boolean is refused, also in a late state', async () => {
  const inside = declared(({ always }) => always(({ node }: Any) => node.every(late)))
  await assert.rejects(check(inside), /returns a promise/)
  await assert.rejects(simulate(inside, { duration: 100, threads: 1 }), /returns a promise/)
  const counter = createMachine({
    context: { count: 0 },
    on: { add: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
  })
  const counting = declared(({ always }) => always(({ node }: Any) => node[0].context.count < 300 || !!late()), {
    nodes: { node: { machine: counter } },
    inputs: { node: [{ event: { type: 'add' }, max: 300 }] },
  })
  await assert.rejects(check(counting), /returns a promise/)
})

test('a function of the state that compares with a constant by identity is refused', async () => {
  const lights = { red: { name: 'red' }, green: { name: 'green' } }
  const light = createMachine({
    context: { light: lights.red },
    initial: 'a',
    states: {
      a: { after: { 10: 'b' } },
      b: { entry: [assign({ light: lights.green }), send('other1', { type: 'go', light: lights.green })] as never },
    },
    on: { go: { actions: assign({}) } },
  })
  const nodes = { node: { machine: light }, other: { machine: createMachine({}) } }
  const isGreen = ({ node }: Any) => node[0].context.light === lights.green
  const simulated = [
    declared(({ always }) => always((state) => !isGreen(state)), { nodes }),
    declared(({ always }) => always(isGreen, () => false), { nodes }),
    declared(({ always }) => always(({ messages }: Any) => messages[0]?.message.light !== lights.green), { nodes }),
    declared(({ step }) => step((_, after) => !isGreen(after)), { nodes }),
    declared(({ step }) => step((_, __, { message }: Any) => message?.light !== lights.green), { nodes }),
  ]
  const map = (state: Any): Any => ({ value: isGreen(state) ? 'b' : 'a' })
  const checked = [
    declared(({ leadsTo }) => leadsTo(isGreen, () => false), { nodes }),
    declared(({ settles }) => settles(isGreen), { nodes }),
    declared(
      ({ refines }) => refines(createMachine({ initial: 'a', states: { a: {}, b: {} } }) as Any, { events: [], map }),
      { nodes },
    ),
    declared(fine, { nodes, within: (state: Any) => !isGreen(state) }),
    declared(fine, { nodes, inputs: { node: [{ event: { type: 'go' }, max: 1, when: isGreen }] } }),
    declared(fine, { nodes, initially: ({ node }: Any) => node[0].context.light !== lights.red }),
  ]
  for (const [index, each] of [...simulated, ...checked].entries())
    await assert.rejects(check(each), /with a constant by identity/, `check ${index}`)
  for (const [index, each] of simulated.entries())
    await assert.rejects(simulate(each, { duration: 100, threads: 1 }), /by identity/, `simulation ${index}`)
  const byName = declared(({ always }) => always(({ node }: Any) => node[0].context.light.name !== lights.green.name), {
    nodes,
  })
  assert.equal((await check(byName)).verdict, 'violated')
  const isOwn = (state: Any) => state.node.includes(state.node[0]) && state.node[0].context.light.name in lights
  assert.equal((await check(declared(({ always }) => always(isOwn), { nodes }))).verdict, 'holds', 'a node is itself')
})

test('partial order is refused for a property that compares whole contexts', async () => {
  const counting = (count: number, target: string) => ({ after: { 10: { target, actions: assign({ count }) } } })
  const counter = createMachine({
    context: { count: 0 },
    initial: 'a',
    states: { a: counting(1, 'b'), b: counting(2, 'c'), c: counting(3, 'd'), d: {} } as never,
  })
  const fixed = (count: number) => ({ machine: createMachine({ context: { count } }) })
  const nodes = { node: { machine: counter, count: 2 }, one: fixed(1), two: fixed(2) }
  const differs = ({ node, one, two }: Any) => node[0].context !== one[0].context || node[1].context !== two[0].context
  const compared = declared(({ always }) => always(differs), { nodes })
  const reductions = { partialOrder: true }
  assert.equal((await check(compared)).verdict, 'violated')
  await assert.rejects(check(compared, { reductions }), /compares whole contexts/)
  const unread = declared(
    ({ always }) => always(({ node }: Any) => node.every(({ up, context }: Any) => up || context.count)),
    { nodes },
  )
  assert.equal((await check(unread, { reductions })).verdict, 'holds')
})

test('refines and settles compare Sets, Maps and keys in any order, also if another property reads an order', async () => {
  const forms: ((items: string[]) => unknown)[] = [
    (items) => new Set(items),
    (items) => new Map(items.map((item) => [item, 1])),
    (items) => Object.fromEntries(items.map((item) => [item, 1])),
  ]
  for (const of of forms) {
    const turning = createMachine({
      context: { all: new Set(['a', 'b']) },
      initial: 'on',
      states: {
        on: {
          after: {
            10: {
              target: 'on',
              reenter: true,
              actions: assign(({ context }) => ({ all: new Set([...context.all].reverse()) })),
            },
          },
        },
      },
    })
    const value = ({ node }: Any) => of([...node[0].context.all])
    const { properties } = await check(
      declared(fine, {
        nodes: { node: { machine: turning } },
        properties: ({ refines, settles, converges, reachable }: Any) => ({
          refines: refines(createMachine({ context: { all: of(['b', 'a']) } }), {
            events: [],
            map: (state: Any) => ({ value: {}, context: { all: value(state) } }),
          }),
          settles: settles(value),
          converges: converges((state: Any) => [value(state), of(['a', 'b'])]),
          first: reachable(({ node }: Any) => [...node[0].context.all][0] === 'b'),
        }),
      }),
    )
    for (const [name, { verdict }] of Object.entries(properties)) assert.equal(verdict, 'holds', name)
  }
})

test('consistency models compare answers in any order of their Sets and keys', async () => {
  const [written, read] = [
    { x: new Set([1, 2]), y: 0 },
    { y: 0, x: new Set([2, 1]) },
  ]
  const history = (...more: [object, unknown][]) => ({
    nodes: { node: { machine: operations([{ type: 'write', value: written }], [{ type: 'read' }, read], ...more) } },
  })
  const kinds = [
    'linearizable',
    'sequentiallyConsistent',
    'causallyConsistent',
    'readYourWrites',
    'serializable',
  ] as const
  const swap = { type: 'compareAndSet', expected: read, value: 1 }
  for (const each of [
    ...kinds.map((kind) => declared((all) => all[kind](register<unknown>(0)), history())),
    declared(({ linearizable }) => linearizable(compareAndSet<unknown>(0)), history([swap, true])),
  ]) {
    assert.equal((await check(each)).verdict, 'holds')
    assert.equal((await simulate(each, { duration: 100, threads: 1 })).properties.it.count, 0)
  }
})
