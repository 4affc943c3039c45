/** Retries that pile up behind a message that is never delivered. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Machines, protocol, reply, send, synchronous } from '../../../../../protocols/model/index.js'
import { loopTexts } from '../../../../../server/common/wording/trace/traceTexts.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { assertRepeats } from '../../../../oracles/reference/judging/risingLoops.js'
import { hideClocks } from '../../../../oracles/reference/time/nodeClocks.js'
import { type Claim, type Config, isIn, node, type Trap } from '../../../../trap.js'
import { searchAlone, searchesForBugs } from './alone.js'

type World = Omit<Trap, 'holds' | 'options'>

const finishes: Claim = ({ eventually }) => eventually(isIn('done'))
const modelOf = (world: World, claim = finishes) =>
  protocol<Machines, string>({ name: 'kept', ...world, properties: (kinds) => ({ goal: claim(kinds as never) }) })

const fifo = { order: 'fifo', unhandled: 'keep' } as const
const unordered = { order: 'unordered', unhandled: 'keep' } as const
const tell = (type: string) => send('b1', { type })
const count = assign({ tries: ({ context }) => context.tries + 1 })
const retrying = (name: string, type: string, on: Config['on'], actions: unknown[] = []) =>
  ({ entry: tell(type), after: { 100: { target: name, reenter: true, actions } }, on }) as Config

const clientWith = (onRetry: unknown[]) =>
  node({
    context: { tries: 0 },
    initial: 'greeting',
    states: {
      greeting: retrying('greeting', 'hello', { welcome: 'asking' }),
      asking: retrying('asking', 'query', { result: 'done' }, onRetry),
      done: {},
    },
  })
const answers = { hello: { actions: reply({ type: 'welcome' }) }, query: { actions: reply({ type: 'result' }) } }
const session = { a: clientWith([]), b: node({ on: answers }) }
/** It greets forever, but takes a query only in a state to which nothing leads. */
const deaf = { ...session, b: node({ initial: 'deaf', states: { deaf: {}, awake: { on: answers } } }) }

const asker = node({ initial: 'asking', states: { asking: retrying('asking', 'query', { result: 'done' }), done: {} } })
const flapping = {
  nodes: { ...session, a: asker },
  faults: { crash: { max: 'unbounded', nodes: ['b'], losesMessages: false } },
  fairness: { restarts: 'weak' },
} as const
const nowAndThen = node({
  initial: 'closed',
  states: { closed: { after: { 100: 'open' } }, open: { after: { 100: 'closed' }, on: answers } },
})

const stuck: Record<string, World> = {
  'a second reply blocks a fifo link': { nodes: session, network: fifo },
  'a second reply blocks a connection': { nodes: session, network: { ...fifo, connections: {} } },
  'the client also counts its retries': { nodes: { ...session, a: clientWith([count]) }, network: fifo },
  'the queue has a limit': { nodes: session, network: fifo, capacity: { a: { queue: 8 } } },
  'an unordered network keeps them': { nodes: deaf, network: unordered },
  'they are strongly fair': { nodes: deaf, network: unordered, fairness: { deliveries: 'strong' } },
  'their receiver crashes before each delivery': flapping,
  'their receiver crashes before each delivery under fifo': { ...flapping, network: { order: 'fifo' } },
  'their receiver accepts them only now and then': { nodes: { a: asker, b: nowAndThen }, network: fifo },
  'they have deadlines': { nodes: deaf, network: unordered, timing: synchronous({ delta: 200, tick: 100 }) },
}

for (const [name, world] of Object.entries(stuck))
  test(`retries that pile up are a short loop if ${name}`, async (context) => {
    context.after(hideClocks)
    const model = modelOf(world)
    const { verdict, trace, text } = (await check(model, { threads: 1, states: 100_000 })).properties.goal
    assert.equal(verdict, 'violated', text)
    assert.ok(trace!.steps.length < 15 && trace!.deadLetters)
    assert.match(loopTexts(trace!)!.ends, /more undeliverable messages|larger tries/)
    assertRepeats(model, trace!, ['tries'])
  })

async function assertNoLoop(world: World, claim?: Claim, work = 3000): Promise<void> {
  const { properties } = await searchAlone(modelOf(world, claim), searchesForBugs.mishaps, work)
  assert.equal(properties.goal.verdict, 'unknown')
}

test('a pile that shrinks in each round is no loop', async () => {
  const a = node({
    entry: [...Array(12).fill(tell('work')), tell('query')],
    initial: 'asking',
    states: { asking: { on: { result: 'done' } }, done: {} },
  })
  const b = node({
    initial: 'resting',
    states: { resting: { after: { 100: 'ready' } }, ready: { on: { work: 'resting', query: answers.query } } },
  })
  const c = node({ initial: 'beating', states: { beating: retrying('beating', 'beat', {}, [tell('beat')]) } })
  await assertNoLoop({ nodes: { a, b, c }, network: fifo })
})

test('a pile that the goal counts is no loop', () =>
  assertNoLoop({ nodes: deaf, network: unordered }, ({ eventually }) =>
    eventually(({ messages }) => messages.length > 8),
  ))

test('a blocker that a rising counter lets in now and then is no loop', () => {
  const b = node({
    context: { tries: 0 },
    initial: 'counting',
    states: { counting: { after: { 100: { target: 'counting', reenter: true, actions: count } } } },
    on: { query: { guard: ({ context }) => Math.sin(context.tries) > 0.999, ...answers.query } },
  })
  return assertNoLoop(
    { nodes: { a: asker, b }, network: unordered, fairness: { deliveries: 'strong' } },
    finishes,
    50_000,
  )
})

test('a strongly fair message is not starved by crashes', () =>
  assertNoLoop({ ...flapping, fairness: { restarts: 'weak', deliveries: { query: 'strong', result: 'strong' } } }))

test('a message is not starved once its receiver accepts it for good', () => {
  const b = node({ initial: 'closed', states: { closed: { after: { 100: 'open' } }, open: { on: answers } } })
  return assertNoLoop({ nodes: { a: asker, b }, network: fifo })
})
