/** Walks by hand: compared with the reference search on random protocols, and tested step by step on a small one. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, setup } from 'xstate'
import { branchRows } from '../../../../notebooks/renderer/explore/branches/branchRows.js'
import { oneOf, type Property, type Protocol, protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { Walk } from '../../../../server/tools/explorer/walk.js'
import { effort, longTest, scaledTest, test } from '../../../effort.js'
import { client, server } from '../../../models/retry.js'
import { successors } from '../../../oracles/reference/actions.js'
import { keyOfState } from '../../../oracles/reference/globalState.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { followed, replay } from '../../../oracles/reference/replay.js'
import { search } from '../../../oracles/reference/search.js'
import { Counts, seedOr } from '../../../seeded.js'

const distinct = (values: Iterable<unknown>): number => new Set(values).size

scaledTest('the possible actions of a random walk are those of the reference', async () => {
  const counts = new Counts({ compared: effort(9, 39) })
  const property = fc.property(protocolSpec, fc.array(fc.nat(), { maxLength: 6 }), (spec, choices) => {
    const declared = protocolOf({ ...spec, within: undefined }) as unknown as Protocol
    const walk = new Walk(declared)
    for (const choice of [...choices, 0]) {
      const trace = walk.trace()
      if (trace.purpose === 'violation') replay(declared, trace)
      const runs = followed(declared, trace)
      const enabled = walk.enabled()
      if (distinct(runs.map(({ state }) => keyOfState(declared, state))) === 1) {
        const expected = successors(declared, runs[0].state)
        const states = expected.map(({ state }) => keyOfState(declared, state))
        assert.equal(distinct(enabled.map(({ to }) => to)), distinct(states), 'states after')
        const kinds = (all: readonly string[]) => [...new Set(all)].sort()
        // every delivery from a set leaves a copy: traces call it `duplicate`, properties see `deliver`
        const actions = enabled.map(({ step: { action }, fault }) => {
          if (action.type === 'crash' && action.leaves) return 'leave'
          if (action.type === 'restart' && action.joins) return 'join'
          return action.type === 'duplicate' && !fault ? 'deliver' : action.type
        })
        assert.deepEqual(kinds(actions), kinds(expected.map(({ action }) => action.type)))
        counts.add('compared')
      } else counts.add('ambiguous')
      if (enabled.length === 0) break
      walk.choose(choice % enabled.length)
    }
    const again = new Walk(declared)
    const trace = walk.trace()
    assert.equal(again.follow(trace), trace.steps.length)
    assert.deepEqual(again.trace(), trace)
  })
  await counts.draw(property, { seed: seedOr(20261121) })
})

longTest('the path to a condition is as short as that of the reference', async () => {
  const counts = new Counts({ compared: 4 })
  const property = fc.property(protocolSpec, async (spec) => {
    const all = protocolOf({ ...spec, within: undefined }) as unknown as Protocol
    const claims = Object.entries<Property<never>>(all.properties).filter(([, { kind }]) => kind === 'reachable')
    const declared = { ...all, properties: Object.fromEntries(claims) } as unknown as Protocol
    const answer = search(declared, { states: 60 })
    if (Object.values(answer.cut).some((cut) => cut > 0)) return counts.add('tooLarge')
    for (const [name, claim] of claims) {
      assert.ok(claim.kind === 'reachable')
      const walk = new Walk(declared)
      const found = await walk.reach(claim.predicate)
      assert.equal(found.steps, answer.properties[name].length)
      assert.equal(walk.trace().steps.length, found.steps ?? 0)
      counts.add('compared')
    }
  })
  await counts.draw(property, { seed: seedOr(20261121) })
})

const request = protocol({
  name: 'Request',
  nodes: { client: { machine: client }, server: { machine: server } },
  network: { loss: { max: 1 } },
  within: ({ server }) => server[0].context.executed <= 2,
  properties: ({ always, step, reachable, eventually }) => ({
    'at most once': always(({ server }) => server[0].context.executed <= 1),
    'only up': step((before, after) => before.server[0].context.executed <= after.server[0].context.executed),
    'is answered': reachable(({ client }) => client[0].matches('answered')),
    'some day': eventually(({ client }) => client[0].matches('answered')),
  }),
}) as unknown as Protocol

const texts = (walk: Walk) => walk.enabled().map(({ step }) => step.text)

test('choosing, going back, and another branch: both are kept', () => {
  const walk = new Walk(request)
  assert.deepEqual(texts(walk), [
    'server1 receives work(size 2) from client1',
    'work(size 2) from client1 to server1 is lost',
    "client1's timer patience fires in asking",
  ])
  const [, lost] = walk.enabled()
  assert.deepEqual([lost.fault, lost.node], [true, 'server1'])
  walk.choose(0)
  assert.deepEqual(texts(walk), [
    'client1 receives done from server1',
    'done from server1 to client1 is lost',
    "client1's timer patience fires in asking",
  ])
  walk.choose(0)
  assert.equal(walk.undo(), true)
  assert.equal(walk.undo(), true)
  assert.equal(walk.undo(), false)
  walk.choose(2)
  walk.bookmark(walk.at, 'impatient')
  const { moments, enabled } = walk.exploration('w')
  assert.deepEqual(
    moments.map(({ before, bookmark }) => [before, bookmark]),
    [
      [undefined, undefined],
      [0, undefined],
      [1, undefined],
      [0, 'impatient'],
    ],
  )
  assert.equal(enabled.length, 3)
  walk.goTo(2)
  assert.deepEqual(
    walk.trace().steps.map(({ text }) => text),
    ['server1 receives work(size 2) from client1', 'client1 receives done from server1'],
  )
  walk.undo()
  assert.equal(walk.redo(), true)
  assert.equal(walk.at, 2)
  walk.goTo(0)
  assert.equal(walk.enabled()[0].moment, 1)
  assert.throws(() => walk.choose(9), RangeError)
})

test('a walk can begin in any initial state, and keeps the others', async () => {
  const holder = setup({
    types: {
      context: {} as { hasToken: boolean },
      input: {} as { hasToken: boolean },
      events: {} as { type: 'drop' },
    },
  }).createMachine({
    context: ({ input }) => input,
    on: { drop: { guard: ({ context }) => context.hasToken, actions: assign({ hasToken: false }) } },
  })
  const tokens = protocol({
    name: 'One token somewhere',
    nodes: { holder: { machine: holder, count: 3, input: () => oneOf({ hasToken: true }, { hasToken: false }) } },
    initially: ({ holder }) => holder.filter(({ context }) => context.hasToken).length === 1,
    inputs: { holder: [{ event: { type: 'drop' }, max: 1 }] },
  }) as unknown as Protocol
  const walk = new Walk(tokens)
  const { starts = [] } = walk.exploration('w')
  assert.deepEqual(
    starts.map(({ text }) => text),
    [3, 2, 1].map((owner) => [1, 2, 3].map((index) => `holder${index} with hasToken ${index === owner}`).join(', ')),
  )
  assert.deepEqual(texts(walk), ['holder3 is given drop'])
  walk.choose(0)
  walk.begin(2)
  assert.deepEqual(texts(walk), ['holder1 is given drop'])
  const { moments, path, trace } = walk.exploration('w')
  assert.deepEqual([moments.length, path], [3, [2]])
  assert.deepEqual(trace.initial.nodes.holder1.context, { hasToken: true })
  assert.deepEqual(
    branchRows(moments).map(({ moment, step }) => [moment, step]),
    [
      [0, 0],
      [1, 1],
      [2, 0],
    ],
  )
  assert.throws(() => walk.begin(3), RangeError)
  const isFirst = ({ holder }: { holder: readonly { context: { hasToken: boolean } }[] }) => holder[0].context.hasToken
  assert.equal((await new Walk(tokens).reach(isFirst as never)).steps, undefined)
  const anywhere = new Walk(tokens)
  assert.equal((await anywhere.reach(isFirst as never, { anywhere: true })).steps, 0)
  assert.deepEqual(texts(anywhere), ['holder1 is given drop'])
  // Nobody has the token only after a step.
  const lost = new Walk(tokens)
  const isLost = ({ holder }: { holder: readonly { context: { hasToken: boolean } }[] }) =>
    holder.every(({ context }) => !context.hasToken)
  assert.equal((await lost.reach(isLost as never, { anywhere: true })).steps, 1)
  assert.equal(new Walk(request).exploration('w').starts, undefined)
})

test('values of properties; a violation makes the walk a counterexample', () => {
  const walk = new Walk(request)
  walk.choose(2)
  walk.choose(0)
  const second = walk
    .enabled()
    .findIndex(({ step }) => step.action.type === 'deliver' && step.action.node === 'server1')
  assert.deepEqual(walk.enabled()[second].violates, ['at most once'])
  walk.choose(second)
  const { moments, properties, trace, why } = walk.exploration('w')
  assert.deepEqual(
    properties.map(({ name }) => name),
    ['at most once', 'only up', 'is answered', 'some day'],
  )
  assert.deepEqual(moments.at(-1)?.values, ['violated', 'holds', 'false', 'false'])
  assert.equal(why['at most once'], 'In this state “at most once” is false.')
  assert.deepEqual([trace.purpose, trace.property, trace.steps.length], ['violation', 'at most once', 3])
})

test('a search says that a budget of timers has bounded it', async () => {
  const machine = setup({ delays: { tick: 1 } }).createMachine({
    initial: 'a',
    states: { a: { after: { tick: 'b' } }, b: { after: { tick: 'c' } }, c: {} },
  })
  const ticks = protocol({ name: 'Ticks', nodes: { clock: { machine } }, timers: { tick: { max: 1 } } })
  const walk = new Walk(ticks as unknown as Protocol)
  const { text } = await walk.reach(((state: { clock: { value: string }[] }) => state.clock[0].value === 'c') as never)
  assert.match(text, /false in every state .* within the declared bound \(2 states\)/)
})

test('a step out of `within` is marked, and a search does not take it', async () => {
  const walk = new Walk(request)
  assert.deepEqual(
    await walk.reach(
      ((state: { server: { context: { executed: number } }[] }) => state.server[0].context.executed > 2) as never,
      { states: 500 },
    ),
    {
      states: 500,
      text: 'It is false in the nearest states within the declared bound (500 states). Other states were not searched.',
    },
  )
  const two = await walk.reach(
    ((state: { server: { context: { executed: number } }[] }) => state.server[0].context.executed === 2) as never,
  )
  assert.equal(two.steps, 3)
  walk.choose(walk.enabled().findIndex(({ step }) => step.action.type === 'timer'))
  const beyond = walk.enabled().find(({ step }) => step.action.type === 'deliver' && step.action.node === 'server1')
  assert.equal(beyond?.outside, true)
})

test('from any step of a trace; where the protocol is another one by now, as far as that goes', async () => {
  const { properties } = await check(request, { only: ['at most once'] })
  const { trace } = properties['at most once']
  assert.ok(trace)
  const walk = new Walk(request, 'at most once')
  assert.equal(walk.follow(trace, 2), 2)
  assert.equal(walk.trace().purpose, 'witness')
  assert.equal(walk.follow(trace), trace.steps.length)
  assert.deepEqual(walk.trace().steps, trace.steps)
  const deaf = {
    ...request,
    within: undefined,
    properties: {},
    nodes: { ...request.nodes, server: { machine: setup({}).createMachine({}) } },
  } as unknown as Protocol
  assert.ok(new Walk(deaf).follow(trace) < trace.steps.length)
})

test('a stopped search reports its number of states, and the walk does not move', async () => {
  const stop = new AbortController()
  const walk = new Walk(request)
  stop.abort()
  const { steps, text } = await walk.reach(() => false, { signal: stop.signal })
  assert.equal(steps, undefined)
  assert.match(text, /^It is false in the nearest states \(1 state\)/)
  assert.equal(walk.at, 0)
})
