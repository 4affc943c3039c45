/**
 * Laws: a trace without its folded steps is a run with the same verdict, as the reference judges. Its diagram has all
 * faults and whatever the headline names, and stresses just what the line of causes names.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, createMachine, emit } from 'xstate'
import { type PropertyKinds, type Protocol, protocol, reply, send } from '../../../../protocols/model/index.js'
import { isShown } from '../../../../server/common/report/trace/shownSteps.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { traceText } from '../../../../server/common/text/trace.js'
import { causeLines } from '../../../../server/common/wording/trace/deviations.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { drawn } from '../../../notebooks/renderer/diagram/legibility.js'
import { replay } from '../../../oracles/reference/replay.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { Counts, seedOr } from '../../../seeded.js'

const faults = ['crash', 'restart', 'partition', 'heal', 'lose', 'duplicate']

/** @returns the number of needless steps */
function assertHidesNothing(subject: Protocol, trace: Trace): number {
  const named = Array.from(`${trace.reason}`.matchAll(/step (\d+)/g), ([, step]) => Number(step))
  for (const [index, { action, sent, inCone, text }] of trace.steps.entries()) {
    if (faults.includes(action.type) || named.includes(index + 1) || sent.some(({ stuck }) => stuck))
      assert.ok(inCone && isShown(trace, index + 1), `"${text}" is folded`)
  }
  const needed = (end?: number) => trace.steps.slice(0, end).filter(({ inCone }) => inCone)
  replay(subject, { ...trace, steps: needed(), ...(trace.loop !== undefined && { loop: needed(trace.loop).length }) })
  return trace.steps.length - needed().length
}

/** Compares the arrows with the words that the reader sees, not with the marks that both are made from. */
function assertDrawsWhatItSays(trace: Trace, counts: Counts): void {
  const arrows = drawn(trace).arrows.flatMap(({ journey: { message }, receivers = [message.to], kind, stressed }) =>
    receivers.map((to) => ({ name: `\`${message.type}\` from ${message.from} to ${to}`, kind, stressed })),
  )
  for (const [named] of `${trace.reason}`.matchAll(/`\w+` from \w+ to \w+(?= and `| (is|are) in flight)/g)) {
    const own = arrows.filter(({ name }) => name === named)
    assert.ok(own.length > 0, `${named} is not drawn: ${trace.reason}`)
    // A diagram without any arrival shows all messages anyway.
    if (own[0]!.kind === 'inFlight' && arrows.some(({ kind }) => kind !== 'inFlight')) counts.add('namedInFlight')
  }
  const line = causeLines(trace).find((each) => each.startsWith('What goes wrong')) ?? ''
  const clauses = [...line.matchAll(/([^;]*) \(steps? ([\d, ]+)\)/g)].flatMap(([, clause, steps]) =>
    steps!.split(', ').map((step) => [clause, step]),
  )
  const blamed = clauses.flatMap(([clause, step]) => {
    const { action, text, sent } = trace.steps[Number(step) - 1]!
    const node = Object(action).node
    const [, to = node] = /before (\w+) gets/.exec(clause!.replace('before it gets', '')) ?? []
    const named = clause!.replace(/.* before /, '').replace(' its ', ` ${node}'s `)
    const late = [...named.matchAll(/(\w+)'s `(\w+)`/g)].map(([, from, type]) => [type, from, to])
    const resent = clause!.includes('and sends') ? sent.map(({ type, from, to }) => [type, from, to]) : []
    const again = /gets \S+ again/.test(clause!) ? [[.../(\w+) from (\w+)/.exec(text)!.slice(1), node]] : []
    counts.add(action.type === 'crash' ? 'lateForCrash' : 'late', late.length)
    counts.add('again', again.length)
    return [...late, ...again, ...resent].map(([type, from, to]) => `\`${type}\` from ${from} to ${to}`)
  })
  assert.deepEqual(new Set(arrows.flatMap(({ name, stressed }) => (stressed ? name : []))), new Set(blamed), line)
}

const roles = ['a', 'b', 'c', 'd']
const role = fc.constantFrom(...roles)
const countOf = (view: AnyView, name: string): number => Object(view[name]![0]!.context).n ?? 0
const isInFlight = (view: AnyView, type: string): boolean => view.messages.some(({ message }) => message.type === type)
const conditions = {
  none: undefined,
  down: (name: string) => (view: AnyView) => !view[name]![0]!.up,
  counted: (name: string) => (view: AnyView) => countOf(view, name) > 0,
  late: (name: string) => (view: AnyView) => view[name]![0]!.matches('late' as never),
}

/** Nodes that rarely talk, so that many steps are needless, and whose inputs wait for other nodes. */
const looseNodes = fc.record({
  nodes: fc.array(
    fc.record({
      to: fc.option(role, { freq: 2 }),
      hasTimer: fc.boolean(),
      waitsFor: fc.constantFrom('none', 'none', 'down', 'counted', 'late'),
      watched: role,
    }),
    { minLength: 4, maxLength: 4 },
  ),
  order: fc.constantFrom('fifo', 'unordered'),
  crash: fc.record({ max: fc.nat(1), restart: fc.boolean(), nodes: fc.tuple(role) }),
  partitions: fc.nat(1),
  losses: fc.nat(1),
})
type Drawn<A> = A extends fc.Arbitrary<infer T> ? T : never
type Spec = Drawn<typeof looseNodes>

const watcher = (tags: string) =>
  createMachine({
    initial: 'calm',
    states: {
      calm: { on: { counted: { guard: ({ event }) => event.from === 'a1', target: 'upset' } } },
      upset: { tags },
    },
  })

function protocolOf({ nodes, order, crash, partitions, losses }: Spec): Protocol {
  const byRole = (of: (node: Spec['nodes'][number], name: string) => object) =>
    Object.fromEntries(nodes.map((node, index) => [roles[index], of(node, roles[index]!)]))
  const count = [assign({ n: ({ context }) => context.n + 1 }), emit({ type: 'counted' })] as never[]
  return protocol({
    name: 'loose nodes',
    nodes: byRole(({ to, hasTimer }, name) => ({
      machine: createMachine({
        context: { n: 0 },
        initial: 'early',
        states: { early: hasTimer ? { after: { 10: 'late' } } : {}, late: {} },
        on: {
          go: { actions: [...count, ...(to && to !== name ? [send(`${to}1`, { type: 'pass' })] : [])] },
          pass: { actions: count },
        },
      }),
    })),
    inputs: byRole(({ waitsFor, watched }) => [
      { event: { type: 'go' }, max: 1, when: conditions[waitsFor]?.(watched) },
    ]),
    network: { order, loss: { max: losses } },
    faults: { crash, partition: { max: partitions, shape: 'isolate' } },
    properties: ({ always, step, leadsTo, quiescent, monitor }: PropertyKinds<AnyView>) => ({
      state: always((view) => countOf(view, 'a') === 0),
      step: step((before, after) => countOf(after, 'd') <= countOf(before, 'd')),
      end: quiescent((view) => countOf(view, 'b') === 0),
      answered: leadsTo(conditions.counted('c'), (view) => countOf(view, 'b') > 1),
      quiet: always((view) => countOf(view, 'a') === 0 || !isInFlight(view, 'pass')),
      forbidden: monitor(watcher('violation')),
      owed: monitor(watcher('pending')),
    }),
  } as never) as unknown as Protocol
}

scaledTest('on random protocols, a check folds only what the run can do without', async () => {
  const least = effort(8, 100)
  const counts = new Counts({
    compared: effort(15, 200),
    folded: least,
    foldedInLasso: least,
    heal: least,
    crash: least,
  })
  const property = fc.property(looseNodes, async (spec) => {
    const subject = protocolOf(spec)
    // Depth-first runs take detours, which shortest runs do not.
    const { properties } = await check(subject, { order: 'depth-first', threads: 1 })
    for (const trace of Object.values(properties).flatMap(({ trace }) => trace ?? [])) {
      counts.add(trace.loop === undefined ? 'folded' : 'foldedInLasso', assertHidesNothing(subject, trace))
      assertDrawsWhatItSays(trace, counts)
      for (const { action } of trace.steps) counts.add(action.type)
    }
    counts.add('compared')
  })
  await counts.draw(property, { seed: seedOr(20270102) })
})

scaledTest(
  'on random protocols, a simulation folds nothing, and its shorter run obeys the conditions of inputs',
  async () => {
    const counts = new Counts({ compared: effort(30, 300), conditional: effort(3, 30) })
    const property = fc.property(looseNodes, async (spec) => {
      const subject = protocolOf(spec)
      const waiting = roles.flatMap((name, index) => (spec.nodes[index]!.waitsFor === 'none' ? [] : `${name}1`))
      const { properties } = await simulate(subject, { threads: 1, only: ['state', 'step', 'quiet', 'forbidden'] })
      for (const { trace, checker } of Object.values(properties).flatMap(({ causes }) => causes)) {
        if (checker?.found === 'shorter') assertHidesNothing(subject, checker.trace!)
        assert.equal(assertHidesNothing(subject, trace!), 0)
        assert.doesNotMatch(traceText(trace!, plainLayout), /\(late/)
        assertDrawsWhatItSays(trace!, counts)
        if (trace!.steps.some(({ action }) => action.type === 'input' && waiting.includes(action.node)))
          counts.add('conditional')
        counts.add('compared')
      }
    })
    await counts.draw(property, { seed: seedOr(20270102) })
  },
)

/** Two clients ask for a vote. Here the order of messages matters, and the properties look at the network. */
const elections = fc.record({
  hasTimer: fc.boolean(),
  tells: fc.subarray(['client1', 'client2']),
  watched: fc.constantFrom('yes', 'no', 'news'),
  order: fc.constantFrom('fifo', 'unordered'),
  crashes: fc.nat(1),
  copies: fc.nat(1),
})

function electionOf({ hasTimer, tells, watched, order, crashes, copies }: Drawn<typeof elections>): Protocol {
  const asking = { entry: send('voter1', { type: 'ask' }), on: { yes: 'won', no: 'lost' } }
  const client = createMachine({
    initial: 'asking',
    states: { asking: { ...asking, after: hasTimer ? { 10: 'lost' } : {} }, won: {}, lost: {} },
  } as never)
  const grant = [reply({ type: 'yes' }), ...tells.map((to) => send(to, { type: 'news' }))]
  const voter = createMachine({
    initial: 'free',
    states: {
      free: { on: { ask: { target: 'taken', actions: grant } } },
      taken: { on: { ask: { actions: reply({ type: 'no' }) } } },
    },
  } as never)
  const areAll = (view: AnyView, state: string) => view.client!.every((each) => each.matches(state as never))
  return protocol({
    name: 'election',
    nodes: { client: { machine: client, count: 2 }, voter: { machine: voter } },
    network: { order, duplication: { max: copies } },
    faults: { crash: { max: crashes, nodes: ['voter'] } },
    properties: ({ always, step }: PropertyKinds<AnyView>) => ({
      oneWins: always((view) => !areAll(view, 'won')),
      oneLoses: always((view) => !areAll(view, 'lost')),
      quiet: always((view) => !isInFlight(view, watched)),
      quietAfterwards: always((view) => areAll(view, 'asking') || !isInFlight(view, watched)),
      neverSent: step((before, after) => isInFlight(before, watched) || !isInFlight(after, watched)),
    }),
  } as never) as unknown as Protocol
}

scaledTest(
  'on random protocols, a diagram has the messages that the headline names, and stresses just the causes',
  async () => {
    const least = effort(3, 20)
    const counts = new Counts({ namedInFlight: effort(20, 200), late: least, lateForCrash: least, again: least })
    const property = fc.property(elections, async (spec) => {
      const subject = electionOf(spec)
      const { properties } = await check(subject, { threads: 1 })
      for (const trace of Object.values(properties).flatMap(({ trace }) => trace ?? [])) {
        assertHidesNothing(subject, trace)
        assertDrawsWhatItSays(trace, counts)
      }
    })
    await counts.draw(property, { seed: seedOr(20270102) })
  },
)

/** Asks a server that may crash, after some ticks of its own, and then keeps ticking for a while. */
function lateQuestion(ticks: number) {
  const states = Array.from({ length: ticks + 1 }, (_, at) => ({
    ...(at === 12 && { entry: send('server1', { type: 'ask' }) }),
    ...(at < ticks && { after: { 10: `s${at + 1}` } }),
  }))
  const client = createMachine({
    initial: 's0',
    states: Object.fromEntries(states.map((each, at) => [`s${at}`, each])),
  })
  const server = createMachine({ initial: 'idle', states: { idle: { on: { ask: 'asked' } }, asked: {} } })
  return protocol({
    name: 'late question',
    nodes: { client: { machine: client }, server: { machine: server } },
    faults: { crash: { max: 1, nodes: ['server'], restart: false } },
    properties: ({ eventually }) => ({ asked: eventually(({ server }) => server[0]!.matches('asked')) }),
  })
}

test('a short stall is shown whole, and a long one keeps the message that its reason blames', async () => {
  const short = (await check(lateQuestion(24))).properties.asked.trace!
  assert.ok(short.steps.every((_, index) => isShown(short, index + 1)))
  const long = (await check(lateQuestion(70))).properties.asked.trace!
  assert.match(long.reason!, /`ask` from client1/)
  assert.equal(assertHidesNothing(lateQuestion(70) as never, long), 0)
  assert.match(traceText(long, plainLayout), /rounds of after 10/)
  assert.doesNotMatch(traceText(long, plainLayout), /no part|left out/)
})

test('a stored trace shows a fault that it calls needless', async () => {
  const trace = (await check(lateQuestion(12))).properties.asked.trace!
  const stored = { ...trace, steps: trace.steps.map((step) => ({ ...step, inCone: step.action.type !== 'crash' })) }
  assert.ok(stored.steps.every((_, index) => isShown(stored, index + 1)))
  assert.doesNotMatch(traceText(stored, plainLayout), /no part|left out/)
})
