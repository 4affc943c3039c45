/** A verdict names the bounds that have cut its search, and a bound on messages cannot hide a whole transition. */
import assert from 'node:assert/strict'
import { assign, createMachine, enqueueActions, fromPromise, setup, spawnChild } from 'xstate'
import { broadcast, type NodeInput, type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { briefReportText } from '../../../../server/common/text/briefReport.js'
import { reportText } from '../../../../server/common/text/report.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { frontier } from '../../../../server/features/frontier/frontier.js'
import { longTest, test } from '../../../effort.js'
import { resumed } from '../../../oracles/laws/support/checkpoints.js'
import { NearMachines } from '../../features/cluster/nearMachines.js'

const threads = 1
const textsOf = ({ bounds = [] }: CheckReport) => bounds.map(({ text }) => text)

const elector = createMachine({
  context: { term: 0 },
  on: { elect: { actions: assign({ term: ({ context }) => context.term + 1 }) } },
})
const terms = protocol({
  name: 'Terms',
  nodes: { elector: { machine: elector, count: 2 } },
  inputs: { elector: [{ event: { type: 'elect' }, max: 'unbounded' }] },
  within: ({ elector }) => elector.every(({ context }) => context.term <= 2),
  properties: ({ always }) => ({ 'no fifth term': always(({ elector }) => elector[0]!.context.term < 5) }),
})
type Within = NonNullable<typeof terms.within>
type Elector = Parameters<Within>[0]['elector'][number]

test('the line of a verdict names its bound', async () => {
  const report = await check(terms, { threads })
  const bounds = [{ kind: 'within', text: 'term ≤ 2', value: 2 }]
  assert.deepEqual([report.bounds, report.properties['no fifth term'].bounds], [bounds, bounds])
  assert.ok(report.assumed!.some((each) => each.kind === 'within'))
  assert.match(
    briefReportText(report, plainLayout),
    /^✓ “no fifth term” holds · Terms · 9 states · only for term ≤ 2\n/,
  )
  assert.match(reportText(report), /^Terms: holds · only for term ≤ 2\n/)
  assert.match(report.properties['no fifth term'].text, / Only runs with `term ≤ 2` were checked\.$/)
})

const maxTerm = 2
const limits = { terms: 3 }
const isEarly = ({ context }: Elector) => context.term <= maxTerm
const isBelow = (node: Elector, max: number) => node.context.term < max
const upTo =
  (max: number): Within =>
  ({ elector }) =>
    elector.every((node) => node.context.term <= max)

const written: readonly (readonly [Within, ...string[]])[] = [
  [({ elector }) => elector.every(isEarly), 'term ≤ 2'],
  [({ elector }) => elector.every((node) => isBelow(node, limits.terms)), 'term < 3'],
  [upTo(3), 'term ≤ 3'],
  [(state) => state.messages.length <= 5 && upTo(9)(state) && terms.within!(state), 'term ≤ 2'],
  [({ elector }) => !elector.some(({ context: { term } }) => limits.terms - 1 < term), 'term ≤ 2'],
  [({ elector }) => elector.every(({ context }) => context.term <= elector.length && context.term < 9), 'term ≤ 2'],
  [({ elector: [a, b] }) => a!.context.term <= 1 && b!.context.term <= 3, 'term ≤ 1', 'term ≤ 3'],
  [({ elector: [a, b] }) => a!.context.term + b!.context.term <= maxTerm, 'a.context.term + b.context.term ≤ 2'],
  [({ elector }) => elector.every(({ up, context }) => !up || context.term <= maxTerm), '!up || term <= 2'],
  [
    ({ elector }) => {
      for (const { context } of elector) if (context.term > 3) return false
      const isSmall = elector.every(isEarly)
      return isSmall
    },
    'term ≤ 2',
  ],
  [terms.within!.bind(undefined), 'within'],
]

test('only the parts of `within` that cut are named, with the values of their constants', async () => {
  for (const [within, ...texts] of written)
    assert.deepEqual(textsOf(await check(terms.with({ within }), { threads })), texts, String(within))
})

test('budgets of timers, children and limits are named if they cut', async () => {
  const unbounded = { ...terms, within: undefined }
  assert.deepEqual(textsOf(await check(unbounded, { threads, depth: 3 })), ['depth ≤ 3'])

  const ticking = createMachine({
    initial: 'on',
    states: { on: { after: { 10: { target: 'on', reenter: true }, 20: 'off' } }, off: {} },
  })
  const timers = { 10: { max: 2 }, 20: { max: 1 } }
  const timed = protocol({ name: 'Ticks', nodes: { clock: { machine: ticking } }, timers })
  assert.deepEqual(textsOf(await check(timed, { threads })), ['≤ 2 firings of timer 10'])

  const parent = setup({ actors: { job: fromPromise(async () => {}) } }).createMachine({
    context: { count: 0 },
    on: {
      work: {
        actions: [
          spawnChild('job', { id: ({ context }) => `job${context.count}` }),
          assign({ count: ({ context }) => context.count + 1 }),
        ],
      },
    },
  })
  const spawning = protocol({
    name: 'Jobs',
    nodes: { boss: { machine: parent, actors: { job: { max: 2, rejects: [] } } } },
    inputs: { boss: [{ event: { type: 'work' }, max: 4 }] },
  })
  assert.deepEqual(textsOf(await check(spawning, { threads })), ['≤ 2 live “job” per boss'])
})

test('advice names `growing.apart` if there is no `within`', async () => {
  const counter = createMachine({
    context: { round: 1 },
    on: { next: { actions: assign({ round: ({ context }) => context.round + 1 }) } },
  })
  const counters = protocol({
    name: 'Two counters',
    nodes: { counter: { machine: counter, count: 2 } },
    inputs: { counter: [{ event: { type: 'next' }, max: 'unbounded' }] },
    growing: { keys: ['round'], apart: 2, period: 3 },
    properties: ({ alwaysPossible }) => ({
      leads: alwaysPossible(({ counter }) => counter[0]!.context.round % 3 === 0),
    }),
  })
  const report = await check(counters, { threads })
  assert.deepEqual(textsOf(report), ['round ≤ 2 apart'])
  assert.match(report.properties.leads.text, /`growing.apart` stopped the search .* Make `growing.apart` larger\./)
  assert.doesNotMatch(reportText(report), /`within`/)
})

/** A server stands, tells all others, and leads. Two may do so at once. */
const server = setup({
  types: { context: {} as NodeInput, input: {} as NodeInput, events: {} as { type: 'lead' } },
}).createMachine({
  context: ({ input }) => input,
  initial: 'waiting',
  states: {
    waiting: { after: { 100: 'leading' }, on: { lead: 'following' } },
    leading: { entry: broadcast({ type: 'lead' }) },
    following: {},
  },
})
const election = protocol({
  name: 'Election',
  nodes: { server: { machine: server, count: 3 } },
  within: ({ messages }) => messages.length <= 1,
  properties: ({ always, quiescent }) => ({
    'one leader': always(({ server }) => server.filter((node) => node.matches('leading')).length <= 1),
    'few messages': always(({ messages }) => messages.length <= 6),
    'all wait': quiescent(({ server }) => server.every((node) => node.matches('waiting'))),
  }),
})
const verdictsOf = ({ properties }: CheckReport) => Object.values(properties).map(({ verdict }) => verdict)
const ignored =
  'The bound `≤ 1 message` cuts “server: waiting after 100 → leading” every time, so the check has ignored it. Raise it, or remove it.'

const engines: Record<string, CheckOptions> = {
  core: {},
  direct: { order: 'depth-first' },
  symmetry: { reductions: { symmetry: true } },
  verified: { reductions: 'verify' },
}

test('a bound on messages that cuts a transition every time is ignored', async () => {
  for (const [name, options] of Object.entries(engines)) {
    const report = await check(election as unknown as Protocol, { threads, ...options })
    assert.deepEqual(verdictsOf(report), ['violated', 'holds', 'violated'], name)
    assert.deepEqual([report.warnings?.[0], report.bounds], [ignored, undefined], name)
    assert.ok(Object.values(report.properties).every(({ anyMessages }) => anyMessages))
  }
})

/** Sends two messages at once, but only after three steps of the same transition. */
const patient = createMachine({
  context: { count: 0 },
  on: {
    tick: {
      actions: enqueueActions(({ context, enqueue }) => {
        if (context.count < 3) return enqueue.assign({ count: context.count + 1 })
        for (const to of ['sink1', 'sink2']) enqueue(send(to, { type: 'burst' }) as never)
      }),
    },
  },
})
const bursts = protocol({
  name: 'Bursts',
  nodes: { source: { machine: patient }, sink: { machine: createMachine({}), count: 2 } },
  inputs: { source: [{ event: { type: 'tick' }, max: 'unbounded' }] },
  network: { order: 'fifo' },
  within: ({ messages }) => messages.length <= 1,
  properties: ({ always }) => ({ counts: always(({ source }) => source[0]!.context.count <= 3) }),
})

test('without that bound a check may end as unknown, and so does one whose `within` reads messages', async () => {
  const withoutLinks = { threads, depth: 1000 }
  const endless = await check(bursts, { ...withoutLinks, states: 200 })
  assert.equal(endless.verdict, 'unknown')
  assert.match(endless.properties.counts.text, /^The bound `≤ 1 message` cuts “source: sending burst” every time, so/)
  const within: typeof bursts.within = ({ messages }) =>
    messages.length <= 1 && messages.every(({ to }) => to !== 'source1')
  assert.equal((await check(bursts.with({ within }), withoutLinks)).verdict, 'unknown')
  const { verdict, anyMessages } = (await check(bursts.with({ within }), { threads })).properties.counts
  assert.deepEqual([verdict, anyMessages], ['holds', true])
})

const follows = (node: { matches(state: 'following'): boolean }) => node.matches('following')
const standing = election.with({
  within: ({ server, messages }) => messages.length <= 4 && server.filter(follows).length < 1,
  properties: ({ always }) => ({ 'few messages': always(({ messages }) => messages.length <= 6) }),
})
const standingBounds = [
  {
    kind: 'within',
    text: 'server.filter(follows).length < 1',
    value: 1,
    alwaysCuts: ['server: waiting on lead → following'],
  },
  { kind: 'messages', text: '≤ 4 messages', value: 4 },
]

test('any other bound that cuts a transition every time names it', async () => {
  for (const [name, options] of Object.entries(engines)) {
    const report = await check(standing as unknown as Protocol, { threads, ...options })
    assert.deepEqual([report.verdict, report.bounds], ['holds', standingBounds], name)
  }
  const brief = briefReportText(await check(standing, { threads }), { ...plainLayout, width: 300 })
  assert.match(brief, /^✓ .* ≤ 4 messages · the bound always cuts “server: waiting on lead → following”\n/)
})

longTest('a cluster names the same bounds, and ignores the same one', async (context) => {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  const cluster = { partitions: 3 }
  assert.deepEqual((await machines.check(standing, { cluster })).bounds, standingBounds)
  assert.deepEqual(verdictsOf(await machines.check(election, { cluster })), ['violated', 'holds', 'violated'])
})

test('a resumed check names the same bounds, and ignores the same one', async () => {
  for (const order of ['breadth-first', 'depth-first'] as const) {
    const again = (checked: object) => resumed(checked as Protocol, 0, () => checked as Protocol, { order })
    assert.deepEqual((await again(standing))!.bounds, standingBounds, order)
    assert.equal(
      (await again(
        election.with({
          within: ({ messages }) => messages.length < 2,
          properties: ({ always }) => ({
            waits: always(({ server }) => server[0]!.matches('waiting')),
            few: always(({ messages }) => messages.length <= 6),
          }),
        }),
      ))!.bounds,
      undefined,
      order,
    )
  }
})

test('a frontier names its bound', async () => {
  const { briefAssumptions } = await frontier(terms.with({ faults: { crash: { max: 1 } } }), { threads })
  assert.ok(briefAssumptions!.includes('only for term ≤ 2'))
})
