/** Traps for the caches by what a predicate reads. In each, the decisive state comes late, and resembles earlier ones. */
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { assign } from 'xstate'
import { partiallySynchronous, protocol, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { type Actions, events, node, type State, trap } from '../../../trap.js'
import { startCachesAtOnce } from '../search/eagerCaches.js'

after(startCachesAtOnce())

/** Runs the actions on its fourth `go`, and enters the state `done`. */
const late = (actions: Actions, context: object = {}) =>
  node({
    context,
    initial: 's0',
    states: {
      s0: { on: { go: 's1' } },
      s1: { on: { go: 's2' } },
      s2: { on: { go: 's3' } },
      s3: { on: { go: { target: 'done', actions } } },
      done: {},
    },
  })
const goes = events('unbounded', 'go')
const counter = node({
  context: { n: 0 },
  on: { go: { guard: ({ context }) => context.n < 5, actions: assign({ n: ({ context }) => context.n + 1 }) } },
})

/** The node `a1` changes its context late, while `b1` counts. */
const changing = (from: object, to: object) => ({
  nodes: { a: late(assign(to), from), b: counter },
  inputs: { a: goes, b: goes },
})

trap('a fact counts that is read late', {
  ...changing({ x: 0 }, { x: 1 }),
  possible: ({ a: [a], b: [b] }) => b.context.n === 2 && a.context.x === 1,
})

trap('a value is trusted only once its reads are recorded', {
  ...changing({ x: 0 }, { x: 1 }),
  possible: ({ a: [a] }) => a.context.x === 1,
})

trap('negative zero is not zero', {
  ...changing({ x: 0 }, { x: -0 }),
  possible: ({ a: [a] }) => 1 / a.context.x < 0,
})

trap('a key that appears counts', {
  ...changing({}, { x: undefined }),
  possible: ({ a: [a] }) => 'x' in a.context,
})

trap('a clone of a context reads all of it', {
  ...changing({ x: 0 }, { x: 1 }),
  possible: ({ a: [a] }) => structuredClone(a.context).x === 1,
})

trap('two contexts may become one object', {
  nodes: { a: late(assign({ x: 1 }), { x: 0 }), b: counter, c: node({ context: { x: 1 } }) },
  inputs: { a: goes, b: goes },
  possible: ({ a: [a], c: [c] }) => a.context === c.context,
})

trap('two contexts that have been seen apart may become one object', {
  nodes: {
    a: late(assign({ x: 1 }), { x: 0 }),
    b: late(assign({ x: 1 }), { x: 2 }),
    c: counter,
  },
  inputs: { a: goes, b: goes, c: goes },
  possible: ({ a: [a], b: [b] }) => a.context === b.context,
})

trap('the argument of a question may change afterwards', {
  nodes: { a: node({ initial: 'p', states: { p: late(undefined).machine.config as never } }), b: counter },
  inputs: { a: goes, b: goes },
  possible: ({ a: [a] }) => {
    const question = { p: 'done' }
    const isDone = a.matches(question)
    question.p = 's0'
    return isDone
  },
})

/** The nodes `a1` and `b1` each send one message late. Then `c1` ignores it. */
const sending = (a: Actions, b: Actions) => ({
  nodes: { a: late(a), b: late(b), c: node(), d: counter },
  inputs: { a: goes, b: goes, d: goes },
})
const says = (type: string) => send('c1', { type })
const isOnly =
  (test: (envelope: State['messages'][number]) => boolean) =>
  ({ messages }: State) =>
    messages.length === 1 && test(messages[0])

trap('the number of messages counts', {
  ...sending(says('x'), send('d1', { type: 'x' })),
  possible: ({ messages }) => messages.length === 2,
})

trap('the sender of a message counts', {
  nodes: { a: node({ entry: says('x') }), b: late(says('x')), c: node(), d: counter },
  inputs: { b: goes, d: goes },
  possible: isOnly(({ from }) => from === 'b1'),
})

/** The node `a1` sends messages at its start, and others late. */
const resending = (first: Actions, last: Actions) => ({
  nodes: { a: node({ ...(late(last).machine.config as object), entry: first }), c: node(), d: counter },
  inputs: { a: goes, d: goes },
})

trap('the payload of a message counts', {
  ...resending(says('x'), says('y')),
  possible: isOnly(({ message }) => message.type === 'y'),
})

trap('equal messages are one object', {
  ...resending([says('x'), says('y')], says('x')),
  possible: ({ messages }) => messages.length === 2 && messages[0] === messages[1],
})

trap('it counts whether the network is stable', {
  nodes: { a: node({ ...(late(undefined).machine.config as object), on: { jump: '.done' } }), b: counter, c: counter },
  inputs: {
    a: [...goes, { event: { type: 'jump' }, max: 'unbounded', when: ({ stabilised }) => stabilised }],
    b: goes,
    c: goes,
  },
  timing: partiallySynchronous({ delta: 10 }),
  possible: ({ stabilised, a: [a] }) => a.matches('done') && !stabilised,
})

const bounded = (within: (state: State) => boolean) =>
  protocol({
    name: 'Bounded',
    ...sending([says('x'), says('y')], says('z')),
    within: within as never,
    properties: ({ always }) => ({ counts: always(({ a, b, d }) => a[0].value !== d[0].context.n + b[0].value) }),
  })

test('a state inside the bound stays inside, and one outside stays outside', async () => {
  for (const within of [
    ({ messages }: State) => messages.length <= 2,
    ({ a: [a], d: [d] }: State) => !a.matches('done') || d.context.n < 4,
  ]) {
    const counts = async (order: 'breadth-first' | 'depth-first') => {
      const { distinct, outside } = (await check(bounded(within), { order, reductions: 'none' })).statistics
      return { distinct, outside }
    }
    assert.deepEqual(await counts('breadth-first'), await counts('depth-first'))
  }
})

test('the core needs few configurations if the predicates read few facts', async () => {
  const { statistics } = await check(
    protocol({
      name: 'Counters',
      nodes: { a: { ...counter, count: 5 } },
      inputs: { a: goes },
      within: ({ a }) => a.every((each) => each.up),
      properties: ({ always }) => ({ active: always(({ a }) => a.every((each) => each.status === 'active')) }),
    }),
    { reductions: 'none' },
  )
  assert.equal(statistics.distinct, 6 ** 5)
  assert.ok(statistics.configurations! < 6 ** 4, `${statistics.configurations} configurations`)
})
