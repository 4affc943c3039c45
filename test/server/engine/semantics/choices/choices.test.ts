/** A check has exactly the outcomes of `choose()` and `toss()` that `createActor` can have. */
import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import {
  type AnyStateMachine,
  assign,
  createActor,
  createMachine,
  enqueueActions,
  raise,
  sendParent,
  sendTo,
  setup,
} from 'xstate'
import { choose, oneOf, protocol, send, toss } from '../../../../../protocols/model/index.js'
import { valueText } from '../../../../../server/common/wording/values.js'
import { check } from '../../../../../server/engine/checker/check.js'

const go = { type: 'go' }
const textOf = ({ value, context }: { value: unknown; context: unknown }) => valueText([value, context])

/** With these random numbers, every choice of the machines below takes each of its options. */
const units = [0.001, 0.4, 0.6, 0.999]

/** States of a plain actor at its start and after `go`, with every sequence of random numbers. */
function statesOfActor(machine: AnyStateMachine): string[] {
  const found = new Set<string>()
  const { random } = Math
  const open: number[][] = [[]]
  try {
    for (let drawn = open.pop(); drawn; drawn = open.pop()) {
      const sequence = drawn
      let place = 0
      Math.random = () => {
        if (place === sequence.length) {
          open.push(...units.slice(1).map((unit) => [...sequence, unit]))
          sequence.push(units[0]!)
        }
        return sequence[place++]!
      }
      const actor = createActor(machine).start()
      found.add(textOf(actor.getSnapshot()))
      actor.send(go)
      found.add(textOf(actor.getSnapshot()))
    }
  } finally {
    Math.random = random
  }
  return [...found].sort()
}

const alone = (machine: AnyStateMachine) => ({
  name: 'chooser',
  nodes: { node: { machine } },
  inputs: { node: [{ event: go, max: 1 }] },
})

async function statesOfCheck(machine: AnyStateMachine): Promise<string[]> {
  const found = new Set<string>()
  const sees = protocol({
    ...alone(machine),
    properties: ({ always }) => ({ sees: always(({ node }) => found.add(textOf(node[0]!)).size > 0) }),
  })
  assert.equal((await check(sees)).verdict, 'holds')
  return [...found].sort()
}

type Context = { x: unknown; list: readonly { readonly n: number }[]; set: ReadonlySet<string> }
const context: Context = { x: 0, list: [{ n: 1 }, { n: 2 }], set: new Set(['a', 'b', 'c']) }
const assigning = (x: (context: Context) => unknown) =>
  createMachine({ context, on: { go: { actions: assign({ x: ({ context }) => x(context) }) } } })
const counted = assign({ x: ({ context }) => context.x + 1 }) as never

suite('a check has the outcomes of createActor', () => {
  const cases: readonly [name: string, machine: AnyStateMachine, states: number][] = [
    ['arguments', assigning(() => choose('a', 'b', 'c')), 4],
    ['a list of objects', assigning(({ list }) => choose(list)), 3],
    ['a Set', assigning(({ set }) => choose(set)), 4],
    ['an iterator', assigning(({ list }) => choose(list.keys()) + 1), 3],
    ['several lists', assigning(() => choose([1], [1, 2])), 3],
    ['a single text', assigning(() => choose('abc')), 2],
    ['an unlikely toss', assigning(() => toss(0.01)), 3],
    ['tosses that are certain', assigning(() => [toss(0), toss(1)]), 2],
    [
      'choices that depend on earlier ones',
      assigning(() => (toss() ? choose(1, 2, 3) : toss() && choose('a', 'b'))),
      7,
    ],
    [
      'a choice whose error the machine would catch',
      assigning(() => {
        try {
          return choose(1, 2)
        } catch {
          return 'caught'
        }
      }),
      3,
    ],
    [
      'guards',
      createMachine({
        initial: 'start',
        states: {
          start: {
            on: {
              go: [
                { guard: () => toss(), target: 'a' },
                { guard: () => toss(), target: 'b' },
              ],
            },
          },
          a: {},
          b: {},
        },
      }),
      3,
    ],
    [
      'a guard that XState evaluates once for each region, and after each microstep',
      createMachine({
        type: 'parallel',
        context: { x: 0 },
        always: { guard: ({ context }) => context.x < 1 && toss(), actions: counted },
        states: { left: {}, right: {} },
      }),
      2,
    ],
    [
      'the context, entry actions and raised events',
      createMachine({
        context: () => ({ x: choose(0, 10) }),
        entry: enqueueActions(({ enqueue }) => toss() && enqueue(counted)),
        on: { go: { actions: raise(() => ({ type: choose('up', 'other') })) }, up: { actions: counted } },
      }),
      6,
    ],
    [
      'a plain action',
      createMachine({
        context: { x: 0 },
        on: { go: { actions: ({ self }) => toss() && self.send({ type: 'up' }) }, up: { actions: counted } },
      }),
      2,
    ],
    [
      'a child machine, at its start, in its guards and in its actions',
      createMachine({
        context: { x: 0 },
        invoke: {
          id: 'child',
          src: createMachine({
            types: { context: {} as { x: number } },
            context: () => ({ x: choose(1, 2) }),
            on: {
              go: {
                guard: () => toss(),
                actions: sendParent(({ context }) => ({ type: 'got', x: context.x * choose(1, 10) })),
              },
            },
          }),
        },
        on: { go: { actions: sendTo('child', go) }, got: { actions: assign({ x: ({ event }) => event.x }) } },
      }),
      5,
    ],
  ]
  for (const [name, machine, states] of cases) {
    test(name, async () => {
      const expected = statesOfActor(machine)
      assert.equal(expected.length, states)
      assert.deepEqual(await statesOfCheck(machine), expected)
    })
  }
})

test('the receiver of a message is chosen once', async () => {
  const machine = createMachine({
    context: { from: '' },
    on: {
      go: { actions: send(() => choose('node1', 'node2'), { type: 'hello' }) },
      hello: { actions: assign({ from: ({ event }) => event.from }) },
    },
  })
  const greeting = protocol({
    ...alone(machine),
    nodes: { node: { machine, count: 2 } },
    properties: ({ always }) => ({
      'senders are known': always(({ node }) => node.every(({ context }) => context.from !== undefined)),
    }),
  })
  const { verdict, statistics } = await check(greeting)
  // The start; two outcomes at each node; two deliveries.
  assert.deepEqual([verdict, statistics.generated], ['holds', 7])
})

test('a delay may be chosen', async () => {
  const machine = setup({ delays: { wait: () => choose(10, 30) } }).createMachine({
    initial: 'waiting',
    states: { waiting: { after: { wait: 'early', 20: 'late' } }, early: {}, late: {} },
  })
  const racing = protocol({
    name: 'race',
    nodes: { node: { machine } },
    timing: { kind: 'synchronous', delta: 10 },
    properties: ({ reachable }) => ({
      early: reachable(({ node }) => node[0]!.matches('early')),
      late: reachable(({ node }) => node[0]!.matches('late')),
    }),
  })
  const { properties } = await check(racing)
  assert.deepEqual(properties.early.trace?.initial.chosen, { node1: [10] })
  assert.match(properties.late.trace!.text, /At the start: node1 chooses 30\./)
})

test('inputs of a start may have different numbers of outcomes, and initially sees each of them', async () => {
  const machine = createMachine({ context: ({ input }) => ({ x: choose(input as number[]) }) })
  const starting = protocol({
    name: 'starts',
    nodes: { node: { machine, count: 2, input: () => oneOf([1], [2, 3, 4]) } },
    initially: ({ node }) => node[0]!.context.x !== 4,
  })
  assert.equal((await check(starting)).statistics.distinct, 3 * 4)
})

test('a restart chooses again', async () => {
  const machine = createMachine({
    types: { context: {} as { first: number | undefined; x: number } },
    context: () => ({ first: undefined as number | undefined, x: choose(1, 2) }),
    entry: assign({ first: ({ context }) => context.first ?? context.x }),
  })
  const restarting = protocol({
    name: 'restart',
    nodes: { node: { machine, durable: ['first'] } },
    faults: { crash: { max: 1 } },
    properties: ({ always }) => ({ same: always(({ node: [n] }) => !n!.up || n!.context.first === n!.context.x) }),
  })
  const { trace } = (await check(restarting)).properties.same
  assert.equal(trace?.steps[1]?.text, 'node1 starts again; it chooses 2')
})

suite('no outcome is owed', () => {
  const trying = (event: string, more: object) =>
    createMachine({
      initial: 'trying',
      states: { trying: { on: { [event]: { guard: () => toss(), target: 'done' } }, ...more }, done: {} },
    })
  const ends = ({ node }: { node: readonly { value: unknown }[] }) => node[0]!.value === 'done'

  test('of a fair input', async () => {
    const { properties } = await check(
      protocol({
        ...alone(trying('go', {})),
        inputs: { node: [{ event: go, max: 'unbounded' }] },
        fairness: { inputs: 'strong' },
        properties: ({ eventually }) => ({ ends: eventually(ends) }),
      }),
    )
    assert.deepEqual(properties.ends.trace?.steps.at(-1)?.chosen, [false])
  })

  test('of a message that would be kept', async () => {
    const { properties } = await check(
      protocol({
        name: 'kept',
        nodes: {
          node: { machine: trying('a', {}) },
          peer: { machine: createMachine({ entry: send('node1', { type: 'a' }) }) },
        },
        network: { unhandled: 'keep' },
        properties: ({ eventually }) => ({ ends: eventually(ends) }),
      }),
    )
    assert.equal(properties.ends.trace?.steps[0]?.text, 'node1 ignores a from peer1; it chooses false')
  })
})

test('an input without an effect in any outcome does not happen', async () => {
  const machine = createMachine({ on: { go: { guard: () => choose(1, 2) > 2, actions: counted } } })
  assert.equal((await check(protocol(alone(machine)))).statistics.distinct, 1)
})

test('a choice among the items of a Set does not make their order matter', async () => {
  for (const options of [(set: Set<string>) => set, (set: Set<string>) => [...set].filter((item) => item !== 'c')]) {
    const machine = createMachine({
      context: { set: new Set<string>(), x: '' },
      on: {
        add: { actions: assign({ set: ({ context }) => new Set(context.set).add(choose('a', 'b')) }) },
        go: {
          guard: ({ context }) => context.set.size > 1,
          actions: assign({ x: ({ context }) => choose(options(context.set)) }),
        },
      },
    })
    const inputs = {
      node: [
        { event: go, max: 1 },
        { event: { type: 'add' }, max: 2 },
      ],
    }
    const { statistics, assumptions } = await check(protocol({ ...alone(machine), inputs }))
    assert.equal(statistics.distinct, 1 + 2 + 3 + 2)
    assert.doesNotMatch(assumptions.join(), /order of Sets/)
  }
})

suite('refused', () => {
  const hundred = Array.from({ length: 100 }, (_, index) => index)
  let calls = 0
  let remembered: number | undefined
  const rounds = () => {
    let count = 0
    while (toss()) count++
    return count
  }
  const cases: readonly [name: string, x: () => unknown, message: RegExp][] = [
    [
      'too many outcomes',
      () => toss() && choose(Array(10_000).keys()),
      /node1 on input "go": .*more than 10,000 outcomes/,
    ],
    ['a loop without a last outcome', rounds, /more than 100 choices in one step/],
    ['options that depend on a variable outside', () => choose(hundred.slice(0, 2 + calls++)), /variable outside/],
    ['a result that is remembered outside', () => (remembered ??= choose(1, 2)), /variable outside/],
  ]
  for (const [name, x, message] of cases) {
    test(name, () => assert.rejects(check(protocol(alone(assigning(x)))), message))
  }

  test('a choice in a property or a condition', async () => {
    const plain = alone(assigning(() => 1))
    for (const choosing of [
      protocol({ ...plain, properties: ({ always }) => ({ lucky: always(() => toss(1)) }) }),
      protocol({ ...plain, inputs: { node: [{ event: go, max: 1, when: () => toss() }] } }),
      protocol({
        ...plain,
        properties: ({ monitor }) => ({ lucky: monitor(createMachine({ context: () => ({ x: toss() }) })) }),
      }),
    ]) {
      await assert.rejects(check(choosing as never), /choose\(\) and toss\(\) are for the machines of nodes/)
    }
  })

  test('no option, and a wrong probability', () => {
    for (const call of [() => choose(), () => choose([]), () => choose(new Set())]) assert.throws(call, /one option/)
    for (const wrong of [-0.1, 50, Number.NaN]) assert.throws(() => toss(wrong), /from 0 to 1/)
    assert.throws(() => toss({ context } as never), /As a guard, write \(\) => toss\(\)/)
  })
})

test('the types of the options stay', () => {
  const word: 'a' | 'b' = choose('a', 'b')
  const listed: 'a' | 'b' = choose(['a', 'b'])
  const mixed: 1 | 'a' | undefined = choose(1, 'a', undefined)
  const item: { readonly n: number } = choose(context.list)
  const member: string = choose(context.set)
  const spread: string = choose(...context.set)
  assert.equal([word, listed, mixed, item, member, spread].length, 6)
})

test('a loop that waits for another random number is refused if there is only one', async () => {
  const deal = () => {
    const cards = new Set<number>()
    while (cards.size < 2) cards.add(Math.floor(52 * Math.random()))
    return { cards: [...cards] }
  }
  const machine = createMachine({ context: deal })
  const dealing = (random: number[] | 'distinct') => protocol({ name: 'Deal', nodes: { dealer: { machine, random } } })
  await assert.rejects(check(dealing([0.5])), /same random number.*random: 'distinct'/)
  assert.equal((await check(dealing('distinct'))).verdict, 'holds')
})
