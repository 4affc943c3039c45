/** Protocols that may start in any of several states: searches, traces, walks, written runs and simulations. */
import assert from 'node:assert/strict'
import { setup } from 'xstate'
import {
  broadcast,
  type Message,
  type NodeId,
  oneOf,
  ProtocolError,
  protocol,
} from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
import { Walk } from '../../../../../server/tools/explorer/walk.js'
import { replay as replayRun } from '../../../../../server/tools/replay/index.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'
import { longTest, test } from '../../../../effort.js'
import { changRoberts } from '../../../../models/changRoberts.js'
import { replay } from '../../../../oracles/reference/replay.js'

interface Member {
  readonly peers: readonly NodeId[]
  readonly vote: 'yes' | 'no'
}

/** Aborts by its own vote or by a veto, and commits if it waits too long. */
const member = setup({
  types: { context: {} as Member, input: {} as Member, events: {} as Message<{ type: 'veto' }> },
  guards: { refuses: ({ context }) => context.vote === 'no' },
}).createMachine({
  context: ({ input }) => input,
  initial: 'voting',
  states: {
    voting: {
      always: { guard: 'refuses', target: 'aborted', actions: broadcast({ type: 'veto' }) },
      on: { veto: 'aborted' },
      after: { 100: 'committed' },
    },
    aborted: {},
    committed: {},
  },
})

const commit = protocol({
  name: 'Commit',
  nodes: {
    member: {
      machine: member,
      count: 3,
      input: (_, peers) => oneOf({ peers, vote: 'yes' }, { peers, vote: 'no' }),
    },
  },
  properties: ({ always, eventually, reachable }) => ({
    agreement: always(
      ({ member }) =>
        !member.some((each) => each.matches('aborted')) || !member.some((each) => each.matches('committed')),
    ),
    'all abort in the end': eventually(({ member }) => member.every((each) => each.matches('aborted'))),
    'all can vote no': reachable(({ member }) => member.every(({ context }) => context.vote === 'no')),
  }),
})
const startsText = /At the start: member1 with vote (yes|no), member2 with vote (yes|no), member3 with vote (yes|no)\./

test('a check begins in every initial state, and its traces say in which', async () => {
  const { properties, assumptions, statistics } = await check(commit, { complete: true })
  assert.ok(statistics.distinct > 8)
  assert.ok(assumptions.includes('each member starts with any of 2 inputs'))
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['violated', 'violated', 'holds'],
  )
  for (const { trace } of Object.values(properties)) {
    assert.match(trace!.text, startsText)
    replay(commit as never, trace!)
  }
  // Only one of the eight initial states has no vote `yes`.
  const { steps, text } = properties['all can vote no'].trace!
  assert.equal(steps.length, 0)
  assert.match(text, /^The initial state satisfies “all can vote no”\./)
})

test('a trace names the field that its input lacks', async () => {
  const machine = setup({ types: { context: {} as { id?: number }, input: {} as { id?: number } } }).createMachine({
    context: ({ input }) => input,
  })
  const model = protocol({
    name: 'Optional input',
    nodes: { app: { machine, input: () => oneOf({ id: 1 }, {}) as never } },
    properties: ({ always }) => ({ known: always(({ app: [{ context }] }) => 'id' in context) }),
  })
  assert.match((await check(model)).properties.known.text, /At the start: app1 with id undefined\./)
})

test('`initially` excludes initial states', async () => {
  const unanimous = commit.with({ initially: ({ member }) => member.every(({ context }) => context.vote === 'yes') })
  assert.equal(unanimous.name, 'Commit with other initial states')
  const { properties } = await check(unanimous)
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['holds', 'violated', 'violated'],
  )
  await assert.rejects(check(commit.with({ initially: () => false })), {
    name: ProtocolError.name,
    message:
      '"Commit with other initial states" has no initial state, because `initially` is false for all 8 combinations of the nodes\' inputs. Change `initially`, or the inputs of the nodes.',
  })
})

test('every kind of search begins in every initial state', async () => {
  const safety = commit.with({
    properties: ({ always }) => ({
      'not all vote no': always(({ member }) => member.some(({ context }) => context.vote === 'yes')),
      'nobody commits alone': always(
        ({ member }) => !member.some((each) => each.matches('committed') && each.context.vote === 'no'),
      ),
    }),
  })
  const { statistics } = await check(safety, { complete: true })
  for (const options of [
    { order: 'depth-first' },
    { order: 'random', states: 200 },
    { storage: 'fingerprints' },
    { reductions: { symmetry: true } },
    { reductions: { partialOrder: true } },
  ] as const) {
    const report = await check(safety, { ...options, complete: true })
    const { verdict, trace } = report.properties['not all vote no']
    assert.equal(verdict, 'violated', JSON.stringify(options))
    assert.match(trace!.text, /member1 with vote no, member2 with vote no, member3 with vote no/)
    if ('reductions' in options) assert.ok(report.statistics.distinct < statistics.distinct)
    else if (!('states' in options)) assert.equal(report.statistics.distinct, statistics.distinct)
  }
  const oneRefuses = safety.with({ initially: ({ member }) => member[0].context.vote === 'no' })
  await assert.rejects(
    check(oneRefuses, { reductions: { symmetry: true } }),
    /one of the initial states would not be an initial state/,
  )
})

test('a node starts again with the input that it had', async () => {
  const again = commit.with({
    faults: { crash: { max: 1, nodes: ['member1'] } },
    properties: ({ step }) => ({
      'a vote never changes': step((before, after) =>
        before.member.every(({ context }, index) => context.vote === after.member[index].context.vote),
      ),
    }),
  })
  assert.equal((await check(again)).verdict, 'holds')
})

longTest('written runs, walks and simulations know all initial states', async () => {
  // Only a member that votes yes can commit, and only one that votes no can veto.
  const steps = [
    { timer: '100', at: 'member1' },
    { deliver: 'veto', to: 'member1', from: 'member3' },
  ] as const
  assert.equal((await replayRun(commit, steps)).properties['the run can be taken'].verdict, 'holds')
  const unanimous = commit.with({ initially: ({ member }) => member.every(({ context }) => context.vote === 'yes') })
  assert.equal((await replayRun(unanimous, steps)).properties['the run can be taken'].verdict, 'violated')
  const log = [{ seen: 'member2', context: { vote: 'no' } }, ...steps]
  const entries = await conforms(commit, log, { expect: { agreement: 'violated' } })
  assert.equal(entries.properties['the run can be taken'].verdict, 'holds')

  const { trace } = (await check(commit)).properties.agreement
  const walk = new Walk(commit as never)
  assert.equal(walk.follow(trace!), trace!.steps.length)
  assert.deepEqual(walk.trace().initial.nodes, trace!.initial.nodes)

  const { properties } = await simulate(commit, {
    runs: 10,
    network: { latency: 200 },
    expect: { agreement: 'violated' },
  })
  assert.match(properties.agreement.causes[0]!.trace!.text, startsText)
})

test('the published ring is the same under all searches of its initial states', async () => {
  const ring = changRoberts(['maybe', 'maybe', 'maybe'])
  const { distinct } = (await check(ring, { complete: true, storage: 'fingerprints' })).statistics
  assert.equal(distinct, 137)
})
