/** A reason has little room. What it leaves out must not make different things look alike. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createMachine, emit } from 'xstate'
import { type Property, type PropertyKinds, protocol, send, type View } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'

type State = View<{ node: AnyStateMachine }>
type Make = (kinds: PropertyKinds<State>) => Property<State>

/** @param inputs one for each node. Each node may get the input `go`. */
async function reason(machine: AnyStateMachine, inputs: readonly object[], make: Make): Promise<string | undefined> {
  const { properties } = await check(
    protocol({
      name: 'Differences',
      nodes: { node: { machine, count: inputs.length, input: (id: string) => inputs[Number(id.slice(4)) - 1] } },
      inputs: { node: [{ event: { type: 'go' }, max: 1 }] },
      properties: (kinds) => ({ p: make(kinds as never) as never }),
    }),
  )
  return properties.p.trace?.reason
}

const holder = createMachine({ context: ({ input }) => input as object })
const logOf = (letters: string) => [...letters].map((letter, index) => ({ term: index, command: letter }))
const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other)
const words = ['alpha', 'beta', 'gamma', 'delta', 'epsilon', 'zeta', 'eta', 'theta']

const pairs: Record<string, readonly [unknown, unknown]> = {
  "`x[5]` is {term: 5, command: f}, while node2's `x[5]` is {term: 5, command: g}": [logOf('abcdef'), logOf('abcdeg')],
  "`x[2]` is {term: 2, command: c}, while node2's `x[2]` is {term: 2, command: d}": [logOf('abc'), logOf('abd')],
  "`x.get(last)` is 1, while node2's `x.get(last)` is 2": [1, 2].map(
    (last) => new Map([...words.map((word) => [word, 0] as const), ['last', last]]),
  ) as never,
  "`x.has(one)` is true, while node2's `x.has(one)` is false": [new Set([...words, 'one']), new Set([...words, 'two'])],
  '`x` is "…------------1", while node2\'s `x` is "…------------2"': [`${'-'.repeat(60)}1`, `${'-'.repeat(60)}2`],
}
for (const [expected, pair] of Object.entries(pairs)) {
  test(`long values are told apart: ${expected}`, async () => {
    const areEqual = ({ node: [one, other] }: State) => isSame([...one!.context.x], [...other!.context.x])
    const inputs = pair.map((x) => ({ x }))
    assert.equal(await reason(holder, inputs, ({ always }) => always(areEqual)), `node1's ${expected}.`)
  })
}

test('three long values are told apart, although two of them lack the same entry', async () => {
  const inputs = ['abcd', 'abc', 'abe'].map((letters) => ({ x: logOf(letters) }))
  const twoAreEqual = ({ node }: State) => new Set(node.map(({ context }) => JSON.stringify([...context.x]))).size < 3
  assert.equal(
    await reason(holder, inputs, ({ always }) => always(twoAreEqual)),
    "node1's `x[3]` is {term: 3, command: d}; node2's `x[2]` is {term: 2, command: c}; node3's `x[2]` is {term: 2, command: e}.",
  )
})

test('of many keys, those are named that differ', async () => {
  const inputs = [1, 2].map((e) => ({ a: 1, b: 1, c: 1, d: 1, e }))
  assert.equal(
    await reason(holder, inputs, ({ always }) => always(({ node }) => isSame(node[0]!.context, node[1]!.context))),
    "node1's `e` is 1, while node2's `e` is 2.",
  )
})

test('of a long value, a step names the part that changes', async () => {
  const writer = createMachine({
    context: { log: logOf('abc') },
    on: { go: { actions: assign({ log: logOf('abd') }) } },
  })
  const logIn = ({ node }: State) => [...node[0]!.context.log]
  assert.equal(
    await reason(writer, [{}], ({ step }) => step((before, after) => isSame(logIn(before), logIn(after)))),
    'In the last step, node1 changes `log[2]` from {term: 2, command: c} to {term: 2, command: d}.',
  )
})

test('a machine that has not finished is named with its state', async () => {
  const lamp = createMachine({ initial: 'on', states: { on: { on: { go: 'broken' } }, broken: {} } })
  assert.equal(
    await reason(lamp, [{}], ({ quiescent }) => quiescent(({ node }) => node[0]!.status !== 'active')),
    'Nothing more can happen: node1 is `broken` and has not finished.',
  )
})

test('of parallel regions, the one is named that decides', async () => {
  const regions = createMachine({
    type: 'parallel',
    states: {
      connection: { initial: 'established', states: { established: {} } },
      authentication: { initial: 'authenticated', states: { authenticated: {} } },
      role: { initial: 'follower', states: { follower: { on: { go: 'leader' } }, leader: {} } },
    },
  })
  const leads = ({ node }: State, index = 0) => node[index]!.matches({ role: 'leader' } as never)
  const alike: Make[] = [
    ({ always }) => always(({ node }) => isSame(node[0]!.value, node[1]!.value)),
    ({ always }) => always((state) => leads(state) === leads(state, 1)),
  ]
  for (const make of alike) {
    assert.equal(await reason(regions, [{}, {}], make), 'node1 is `role.leader`, while node2 is `role.follower`.')
  }
  assert.equal(
    await reason(regions, [{}], ({ step }) => step((before, after) => leads(before) === leads(after))),
    'In the last step, node1 goes from `role.follower` to `role.leader`.',
  )
})

test('if a message is missing, the reason says which ones there are', async () => {
  const pinger = createMachine({ entry: send('node1', { type: 'ping' }) })
  assert.equal(
    await reason(pinger, [{}, {}], ({ always }) =>
      always(({ messages }) => messages.some((each) => each.to === 'node2')),
    ),
    'Only 1 message is in flight (`ping`).',
  )
})

test('the observation that moves a monitor is named, also if others follow it', async () => {
  const talker = createMachine({ on: { go: { actions: ['a', 'b', 'c'].map((type) => emit({ type })) } } })
  const watcher = createMachine({ initial: 'ok', states: { ok: { on: { a: 'bad' } }, bad: { tags: 'violation' } } })
  assert.match((await reason(talker, [{}], ({ monitor }) => monitor(watcher)))!, /^node1 emits `a`/)
})

test('a predicate that walks until it meets the same object again gets a reason', async () => {
  const isRingOfThree = ({ node }: State) => {
    const { ring } = node[0]!.context
    let length = 1
    for (let at = ring[ring.a.next]; at !== ring.a; at = ring[at.next]) length++
    return length === 3
  }
  const ring = { a: { next: 'b' }, b: { next: 'a' } }
  assert.match((await reason(holder, [{ ring }], ({ always }) => always(isRingOfThree)))!, /^node1's `ring\./)
})

test('what is read of the context of a child is named', async () => {
  const parent = createMachine({ invoke: { id: 'job', src: createMachine({ context: { tries: 4, other: 0 } }) } })
  assert.match(
    (await reason(parent, [{}], ({ always }) => always(({ node }) => node[0]!.children.job!.context.tries < 3)))!,
    /`children\.job\.context\.tries` is 4\.$/,
  )
})

test('a predicate that prints shows no made-up values', async (t) => {
  const log = t.mock.method(console, 'log', () => {})
  const prints = ({ node }: State) => {
    console.log(node[0]!.context.x)
    return node[0]!.context.x > 7
  }
  await reason(holder, [{ x: 5 }], ({ always }) => always(prints))
  assert.deepEqual(new Set(log.mock.calls.map((call) => call.arguments[0])), new Set([5]))
})
