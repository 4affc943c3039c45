/** Dead messages and liveness: a trap for each condition, and the runs that a check shows. */
import assert from 'node:assert/strict'
import { assign } from 'xstate'
import { type Protocol, reply, synchronous } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { check } from '../../../../server/engine/checker/index.js'
import { warmUpLimits } from '../../../../server/strategies/macroSteps/warmUpWalks.js'
import { test } from '../../../effort.js'
import { replay } from '../../../oracles/reference/replay.js'
import { checkAt, randomSearches } from '../../engine/checker/withThresholds.js'
import {
  later,
  protocolOf,
  type Seen,
  sending,
  setX,
  type Trap,
  tell,
  to,
  type View,
  xIs,
} from '../../engine/search/traps.js'
import { compareDeadLetters, compareDrawnPaths, comparePaths } from './pathSearches.js'

/** Macro steps begin at once, after a single walk, and have the last word. */
async function checkWithoutDead(protocol: Protocol, states = 1000): Promise<CheckReport> {
  const idle = ['messageSets', 'links', 'symmetry', ...randomSearches, 'variants']
  const { maxIdleWalks } = warmUpLimits
  warmUpLimits.maxIdleWalks = 0
  try {
    const sizes = { first: 0, some: 0, many: 0, large: 0, waitsForProvers: 4, weighsSavings: false, idle }
    return await checkAt(sizes, protocol, { threads: 1, states })
  } finally {
    warmUpLimits.maxIdleWalks = maxIdleWalks
  }
}

const ends: Trap['property'] = ({ eventually }) => eventually(({ p }: View) => p[0].matches('end'))
const staysGood: Trap['property'] = ({ stabilizes }) => stabilizes(({ p }: View) => !p[0].matches('bad'))
const again = (...actions: unknown[]) => ({ target: 's0', reenter: true, actions })
const beating = (...types: string[]) => ({ s0: { after: { 10: again(...types.map((type) => tell('p1', type))) } } })
const asSet = { duplication: 'unbounded' }
/** Takes more steps than a walk has. */
const counting = {
  after: {
    10: [
      { guard: ({ context }: Seen) => context.y === 55, target: 's1' },
      again(assign({ y: ({ context }) => context.y + 1 })),
    ],
  },
}

const traps: Record<string, Trap> = {
  'a message is not dead if it only sets a timer again': {
    p: { s0: { ...later('end'), on: { a: again() } } },
    q: beating('a'),
    model: { network: asSet },
    property: ends,
  },
  'a message is revived by a local state that the first round does not know': {
    p: { s0: counting, s1: { on: { a: 'bad' } } },
    q: sending('p1', 'a'),
    property: staysGood,
  },
  'a message is revived by a crash': {
    p: { s0: { ...later('end', setX(1)), on: { a: { guard: xIs(1), target: 'bad' } } } },
    q: sending('p1', 'a'),
    model: { faults: { crash: { max: 1, nodes: ['p'] } } },
    property: staysGood,
  },
  'under fifo, a dead message that need not arrive holds up a fair one': {
    p: { s0: { on: { b: 'end' } } },
    q: sending('p1', 'a', 'b'),
    model: { network: { order: 'fifo' }, fairness: { deliveries: { a: 'none' } } },
    property: ends,
  },
  'under fifo, a weakly fair dead message holds up a strongly fair one': {
    p: { s0: { on: { b: to('end', setX(1)) } } },
    q: sending('p1', 'a', 'b'),
    model: {
      network: { order: 'fifo' },
      faults: { crash: { max: 'unbounded', nodes: ['p'] } },
      fairness: { deliveries: { b: 'strong' }, restarts: 'weak' },
    },
    property: ({ eventually }) => eventually(({ p }: View) => p[0].context.x === 1),
  },
  'under fifo, a message that is kept blocks its channel': {
    p: { s0: { on: { b: 'end' } } },
    q: { s0: later('end', tell('p1', 'a'), tell('p1', 'b')) },
    model: { network: { order: 'fifo', unhandled: 'keep' } },
    property: ends,
  },
  'a dead message is owed in the middle of a step': {
    p: { s0: {} },
    q: beating('a', 'b'),
    model: {
      network: asSet,
      faults: { crash: { max: 1, nodes: ['q'], midStep: true } },
      fairness: { deliveries: 'strong', restarts: 'weak' },
    },
    property: ends,
  },
  'a condition sees a dead message': {
    p: { s0: {} },
    q: { s0: later('end', tell('p1', 'a')) },
    property: ({ leadsTo }) =>
      leadsTo(
        ({ messages }: View) => messages.length > 0,
        ({ p }: View) => p[0].matches('end'),
      ),
  },
}

for (const [title, trap] of Object.entries(traps)) {
  test(title, async () => {
    const protocol = protocolOf(trap)
    assert.equal((await check(protocol, { reductions: 'none' })).verdict, 'violated')
    assert.equal((await checkWithoutDead(protocol)).verdict, 'violated')
  })
}

/** `q` asks forever, and with each question sends a message that nobody handles. */
const chatty = (model: object, property: Trap['property']) =>
  protocolOf({
    p: { s0: { on: { ask: { actions: reply({ type: 'answer' }) } } } },
    q: { s0: { entry: [tell('p1', 'noise'), tell('p1', 'ask')], on: { answer: again() } } },
    model,
    property,
  })

test('dead messages that pile up do not keep liveness from holding', async () => {
  const { verdict, statistics } = await checkWithoutDead(chatty({}, staysGood))
  assert.equal(verdict, 'holds')
  assert.equal(statistics.distinct, 2)
})

for (const order of ['unordered', 'fifo']) {
  test(`the loop of a counterexample delivers the dead messages: ${order}`, async () => {
    const protocol = chatty({ network: { order } }, ends)
    const { properties, statistics } = await checkWithoutDead(protocol)
    const trace = properties.safe.trace!
    assert.ok(statistics.reductions?.macroSteps)
    assert.equal(trace.steps.length - trace.loop!, 3)
    replay(protocol, trace)
  })
}

test('a loop that no real run closes is not shown', async () => {
  const { verdict, obstacles } = await checkWithoutDead(chatty({ network: { unhandled: 'keep' } }, ends), 100)
  assert.equal(verdict, 'unknown')
  assert.match(obstacles!.find(({ search }) => search === 'macroSteps')!.reason, /cannot be repeated/)
})

test('a message from a node that has crashed for good is no dead letter', async () => {
  const protocol = protocolOf({
    p: { s0: { ...later('end'), entry: tell('q1', 'b'), on: { a: 'bad' } } },
    q: sending('p1', 'a'),
    model: {
      timing: synchronous({ delta: 10, tick: 10 }),
      faults: { crash: { max: 1, nodes: ['q'], restart: false } },
    },
    property: ({ leadsTo }) =>
      leadsTo(
        ({ p, q }: View) => !q[0].up && p[0].matches('s0'),
        ({ p }: View) => p[0].matches('end'),
      ),
  })
  assert.equal((await check(protocol, { reductions: 'none' })).verdict, 'violated')
  assert.ok(await comparePaths(protocol, 1000, 0, (trace) => replay(protocol, trace)))
})

test('liveness has the same verdicts without dead messages, in some random protocols', async () => {
  await compareDrawnPaths({ compared: 25, 'fewer states': 15, 'fewer states, and a loop': 3 })
})

test('liveness has the verdicts of the reference without dead letters, in some random protocols', async () => {
  await compareDrawnPaths({ dropped: 15, 'dropped, and all states are too many': 2 }, compareDeadLetters)
})
