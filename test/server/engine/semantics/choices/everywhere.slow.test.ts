/** Choices in every kind of search, in simulations, walks, logs and running nodes. */
import assert from 'node:assert/strict'
import { suite } from 'node:test'
import { assign, createMachine, enqueueActions, setup } from 'xstate'
import {
  choose,
  type NodeInput,
  type Protocol,
  protocol,
  readClock,
  send,
  synchronous,
  toss,
} from '../../../../../protocols/model/index.js'
import { recordedSteps } from '../../../../../server/common/exchange/recorded.js'
import { regressionCell } from '../../../../../server/common/exchange/regression.js'
import { check } from '../../../../../server/engine/checker/check.js'
import type { CheckOptions } from '../../../../../server/engine/search/index.js'
import { RunningNode } from '../../../../../server/engine/semantics/index.js'
import { simulate } from '../../../../../server/runtime/execution/nodeSimulations.js'
import { Walk } from '../../../../../server/tools/explorer/index.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { longTest, test } from '../../../../effort.js'

/** A node passes a token on to any peer, and may count it. */
const passer = setup({
  types: { context: {} as { peers: readonly string[]; count: number }, input: {} as NodeInput },
  actions: { pass: send(({ context }) => choose(context.peers), { type: 'token' }) },
}).createMachine({
  context: ({ input }) => ({ peers: input.peers, count: 0 }),
  on: {
    go: { actions: 'pass' },
    token: {
      actions: [assign({ count: ({ context }) => context.count + Number(context.count < 2 && toss()) }), 'pass'],
    },
  },
})

const passing = protocol({
  name: 'passing',
  nodes: { node: { machine: passer, count: 3 } },
  inputs: { node: [{ event: { type: 'go' }, max: 1 }] },
  properties: ({ always, step }) => ({
    'not all count twice': always(({ node }) => node.some(({ context }) => context.count < 2)),
    // Only the second outcome of the toss breaks it.
    'tokens are counted': step(
      (before, after, action) =>
        action.type !== 'deliver' ||
        before.node.some(({ context }, at) => context.count !== after.node[at]!.context.count),
    ),
  }),
})

suite('searches', () => {
  /** The start, and each count of each node with a token on any link, as far as some sender can have passed it on. */
  const states = 1 + 27 * 6
  const all: readonly CheckOptions[] = [{}, { threads: 2 }, { order: 'depth-first' }, { storage: 'fingerprints' }]
  for (const options of all) {
    test(JSON.stringify(options), async () => {
      const { statistics, properties } = await check(passing, { ...options, complete: true } as never)
      assert.equal(statistics.distinct, states)
      assert.equal(properties['not all count twice'].verdict, 'violated')
      assert.equal(properties['tokens are counted'].trace?.steps.at(-1)?.chosen?.[0], false)
    })
  }

  test('symmetry compares the outcomes as sets', async () => {
    const { statistics, properties } = await check(passing, { reductions: { symmetry: true }, complete: true })
    assert.equal(statistics.distinct, 1 + 27)
    assert.equal(properties['not all count twice'].trace?.steps.length, 7)
  })

  test('symmetry is refused if only a later outcome tells nodes apart', async () => {
    const pass = send(({ context }) => (toss() ? choose(context.peers) : 'node1'), { type: 'other' })
    const biased = passing.with({ nodes: { node: { machine: passer.provide({ actions: { pass } } as never) } } })
    await assert.rejects(check(biased, { reductions: { symmetry: true } }), /uses ids as more than names/)
  })

  test('partial order follows all outcomes of the steps that it postpones', async () => {
    const first = createMachine({
      initial: 'waiting',
      states: {
        waiting: { after: { 1: 'alone' }, on: { hello: 'greeted' } },
        alone: {},
        greeted: { after: { 1: 'greeted' } },
      },
    })
    const greets = enqueueActions(({ enqueue }) => void (toss() || enqueue(send('first1', { type: 'hello' }) as never)))
    const second = createMachine({
      initial: 'a',
      states: { a: { after: { 1: { target: 'b', actions: greets } } }, b: {} },
    })
    const idle = createMachine({ initial: 'a', states: { a: { after: { 1: 'b' } }, b: {} } })
    const greeting = protocol({
      name: 'greeting',
      nodes: { first: { machine: first }, second: { machine: second }, idle: { machine: idle, count: 3 } },
      properties: ({ always }) => ({ alone: always(({ first }) => !first[0]!.matches('greeted')) }),
    })
    const full = await check(greeting, { complete: true })
    const reduced = await check(greeting, { reductions: { partialOrder: true }, complete: true })
    assert.equal(reduced.verdict, 'violated')
    assert.ok(reduced.statistics.distinct < full.statistics.distinct)
  })

  test('a date that only a later outcome depends on is found', async () => {
    const machine = createMachine({
      initial: 'waiting',
      states: {
        waiting: {
          after: {
            10: [
              { guard: () => !toss() && readClock() % 50 === 40, target: 'late' },
              { target: 'waiting', reenter: true },
            ],
          },
        },
        late: {},
      },
    })
    const dated = protocol({
      name: 'dated',
      nodes: { node: { machine } },
      timing: synchronous({ delta: 10, skew: 0 }),
      properties: ({ always }) => ({ waits: always(({ node }) => node[0]!.matches('waiting')) }),
    })
    assert.equal((await check(dated, { states: 1000 })).verdict, 'violated')
  })
})

suite('traces', () => {
  const traceOf = async () => (await check(passing)).properties['not all count twice'].trace!

  test('a step shows what was chosen, and is replayed with it', async () => {
    const trace = await traceOf()
    assert.equal(trace.steps[0]!.text, 'node1 is given go; it chooses node2')
    assert.match(regressionCell(trace, 'test', 'passing', false), /\{ input: .*, at: 'node1', chosen: \['node2'\] \},/)
    const steps = recordedSteps(trace).map(({ state: _, context: __, ...step }) => step)
    assert.equal((await replay(passing, steps as never)).properties['not all count twice']!.verdict, 'violated')
    const wrong = await replay(passing, [{ input: 'go', at: 'node1', chosen: ['node1'] }])
    assert.match(JSON.stringify(wrong.properties), /Possible instead: node1 is given go; it chooses node2; node1 is/)
  })

  test('a walk offers each outcome, and follows a trace', async () => {
    const walk = new Walk(passing as unknown as Protocol)
    const offered = walk.enabled().filter(({ node }) => node === 'node1')
    assert.deepEqual(
      offered.map(({ step }) => step.chosen),
      [['node2'], ['node3']],
    )
    walk.take({ input: 'go', at: 'node1', chosen: ['node3'] }, 'Step 1')
    assert.equal(walk.enabled()[0]!.node, 'node3')
    const trace = await traceOf()
    assert.equal(walk.follow(trace), trace.steps.length)
  })
})

suite('simulations', () => {
  /** Each step has far more outcomes than a check could try. */
  const machine = createMachine({
    types: { context: {} as { side: string; heads: number; rounds: number } },
    context: () => ({ side: choose('left', 'right'), heads: 0, rounds: 0 }),
    initial: 'tossing',
    states: {
      tossing: {
        after: {
          1: {
            target: 'tossing',
            reenter: true,
            actions: enqueueActions(({ context, enqueue }) => {
              const heads = Array.from({ length: 200 }, () => toss(0.01)).filter(Boolean).length
              enqueue.assign({ heads: context.heads + heads, rounds: context.rounds + 1 })
            }),
          },
        },
      },
    },
  })
  const tossing = protocol({
    name: 'tossing',
    nodes: { node: { machine } },
    initially: ({ node }) => node[0]!.context.side === 'right',
    properties: ({ always }) => ({
      likely: always(
        ({ node: [n] }) => n!.context.rounds < 500 || Math.abs(n!.context.heads / n!.context.rounds - 2) < 0.3,
      ),
      few: always(({ node }) => node[0]!.context.heads < 10),
    }),
  })

  test('draw by their seed, with the probability, and show a violation with its choices', async () => {
    const run = (seed: number) => simulate(tossing, { seed, duration: 600, stop: false })
    const [one, again, other] = [await run(1), await run(1), await run(2)]
    assert.equal(one.properties.likely.count, 0)
    const { trace } = one.properties.few.causes[0]!
    assert.deepEqual(trace, again.properties.few.causes[0]!.trace)
    assert.notDeepEqual(trace, other.properties.few.causes[0]!.trace)
    assert.deepEqual(trace!.initial.chosen, { node1: ['right'] })
    const heads = trace!.steps.flatMap(({ chosen }) => chosen!).filter(Boolean).length
    assert.equal(heads, (trace!.steps.at(-1)!.nodes.node1!.context as { heads: number }).heads)
  })

  longTest('a shrunk violation is a run of the protocol', async () => {
    const { properties } = await simulate(passing, { runs: 3, duration: 2000, stop: false })
    for (const name of ['not all count twice', 'tokens are counted'] as const) {
      const replayed = await replay(passing, recordedSteps(properties[name].causes[0]!.trace!) as never)
      assert.equal(replayed.properties[name]!.verdict, 'violated')
    }
  })
})

test('a running node draws at random', () => {
  const own = { id: 'node1', peers: ['node2', 'node3'], nodes: { node: ['node1', 'node2', 'node3'] } }
  const node = new RunningNode(passing as unknown as Protocol, 'node', own, undefined)
  node.start(undefined)
  const receivers = Array.from({ length: 100 }, () => node.receive({ type: 'go' })[0]!.sent[0]!.to)
  assert.deepEqual([...new Set(receivers)].sort(), own.peers)
})
