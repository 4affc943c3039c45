/** A property earns its check mark only if some run gets into the situation in which it demands something. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { broadcast, protocol, reply, send } from '../../../../protocols/model/index.js'
import { outcomeOf } from '../../../../server/common/report/outcome.js'
import type { PropertyReport } from '../../../../server/common/report/report.js'
import { check } from '../../../../server/engine/checker/index.js'
import { test } from '../../../effort.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { type Kinds, lineOf, linesOf, machine, vacuous } from './shop.js'

// biome-ignore lint/suspicious/noExplicitAny: the machines have no types
type Loose = any

/** For each property, its outcome and the kinds of its notes. */
async function outcomesOf(definition: object, claims: (kinds: Kinds) => object[], options = {}): Promise<string[]> {
  const properties = (kinds: Kinds) => ({ ...claims(kinds) })
  const report = await check(protocol({ name: 'Demands', ...definition, properties } as never), options)
  return Object.values<PropertyReport>(report.properties).map((each) =>
    [outcomeOf(each), ...(each.untested ?? []).map(({ kind }) => kind)].join(' '),
  )
}

const given = (type: string, max: number, more = {}) => ({ event: { type }, max, ...more })

test('a liveness property that nothing disturbs is vacuous', async () => {
  const replica = createMachine({
    context: { data: 0 },
    on: {
      write: { actions: [assign({ data: 1 }), broadcast({ type: 'copy' })] },
      copy: { actions: assign({ data: 1 }) },
    },
  } as never)
  const nodes = { replica: { machine: replica, count: 2 } }
  const agree = ({ replica: [one, other] }: AnyView) => one.context.data === other.context.data
  const claims = ({ converges, stabilizes, infinitelyOften, alwaysPossible, settles }: Kinds) => [
    converges(({ replica }) => replica.map(({ context }) => context.data)),
    stabilizes(agree),
    infinitelyOften(agree),
    alwaysPossible(agree),
    settles(({ replica }) => [replica.some(({ context }) => context.data > 0)]),
  ]
  assert.deepEqual(await outcomesOf({ nodes }, claims), Array(5).fill('vacuous neverPending'))
  const inputs = { replica: [given('write', 1)] }
  assert.deepEqual(await outcomesOf({ nodes, inputs }, claims), Array(5).fill('holds'))
})

test('a goal that is never false is tested as an invariant is', async () => {
  const busy = createMachine({
    context: { data: 0, beats: 0, isBroken: false },
    initial: 'working',
    states: { working: { on: { beat: { actions: assign({ beats: 1 }) } } }, stuck: {} },
  })
  const model = { nodes: { replica: { machine: busy, count: 2 } }, inputs: { replica: [given('beat', 2)] } }
  const outcomes = await outcomesOf(model, ({ converges, stabilizes }) => [
    converges(({ replica }) => replica.map(({ context }) => context.data)),
    stabilizes(({ replica }) => replica[0].context.beats <= 1),
    stabilizes(({ replica }) => !replica[0].context.isBroken),
    stabilizes(({ replica }) => !replica[0].matches('stuck')),
  ])
  assert.deepEqual(outcomes, ['vacuous neverPending', 'holds', 'holds', 'holds'])
})

test('a `leadsTo` whose goal is true whenever its condition is, is vacuous', async () => {
  const linesWith = (goal: (state: AnyView) => boolean) =>
    linesOf({
      properties: ({ leadsTo }: Kinds) => ({ safe: leadsTo(({ buyer }) => buyer[0].matches('paying'), goal) }),
    })
  assert.deepEqual(await linesWith(({ buyer }) => !buyer[0].matches('idle')), [`${vacuous}its goal is never pending`])
  assert.match((await linesWith(({ buyer }) => buyer[0].matches('paid')))[0], /^✓ .* states$/)
})

test('the line of a `forEach` names the instances whose premise never occurs', async () => {
  const properties = ({ forEach, leadsTo }: Loose) => ({
    safe: forEach('buyer', (at: number) =>
      leadsTo(
        ({ buyer }: AnyView) => buyer[at].matches('paying'),
        ({ buyer }: AnyView) => buyer[at].matches('paid'),
      ),
    ),
  })
  const lineIf = async (mayPay: (id: string) => boolean) => {
    const inputs = { buyer: [given('pay', 2, { when: (_: unknown, { node }: Loose) => mayPay(node.id) })] }
    return (await linesOf({ nodes: { buyer: { machine, count: 2 } }, inputs, properties }))[0]
  }
  assert.match(await lineIf((id) => id === 'buyer1'), /^✓ .* · a premise never occurs for buyer2$/)
  assert.doesNotMatch(await lineIf(() => true), /premise/)
})

const elector = createMachine({
  context: { term: 0 },
  on: { elect: { actions: assign({ term: ({ context }) => context.term + 1 }) } },
})
const termOf = ({ server }: AnyView): number => server[0].context.term

test('a property about crashes is vacuous without a crash, in whichever order it reads', async () => {
  const model = { nodes: { server: { machine: elector } }, inputs: { server: [given('elect', 2)] } }
  const claims = ({ step }: Kinds) => [
    step((before, after, action) => action.type !== 'crash' || termOf(after) === termOf(before)),
    step((before, after, action) => termOf(after) === termOf(before) || action.type !== 'crash'),
    step(({ server: [before] }, { server: [after] }, { type }) =>
      type === 'crash' ? after.context.term === before.context.term : true,
    ),
  ]
  assert.deepEqual(await outcomesOf(model, claims), Array(3).fill('vacuous noRiskyAction'))
  const faults = { crash: { max: 1 } }
  assert.deepEqual(await outcomesOf({ ...model, faults }, claims), Array(3).fill('violated'))
  const nodes = { server: { machine: elector, durable: ['term'] } }
  assert.deepEqual(await outcomesOf({ ...model, nodes, faults }, claims), Array(3).fill('holds'))
})

test('a property of steps needs the action that it is about, unless it only forbids that action', async () => {
  const claims = ({ step }: Kinds) => [
    step((before, after, action: Loose) => action.type !== 'timer' || termOf(after) === termOf(before)),
    step((_before, _after, action) => action.type !== 'timer'),
    step(
      (before, after, action) => (action.type !== 'crash' || termOf(after) === termOf(before)) && termOf(after) <= 2,
    ),
  ]
  const outcomesWith = (more: object) => {
    const server = { machine: createMachine({ ...elector.config, ...more } as never) }
    return outcomesOf({ nodes: { server }, inputs: { server: [given('elect', 2)] } }, claims)
  }
  assert.deepEqual(await outcomesWith({}), ['vacuous noRiskyAction', 'holds', 'holds'])
  assert.deepEqual(await outcomesWith({ after: { 10: {} } }), ['holds', 'violated', 'holds'])
})

test('mutual exclusion is vacuous if the inputs can start only one client', async () => {
  const client = createMachine({
    context: { phase: 'out' },
    initial: 'idle',
    states: {
      idle: { on: { want: { target: 'waiting', actions: send('server1', { type: 'acquire' }) } } },
      waiting: { on: { granted: { target: 'inside', actions: assign({ phase: 'in' }) } } },
      inside: { on: { leave: { target: 'idle', actions: assign({ phase: 'out' }) } } },
    },
  } as never)
  const grant = { actions: reply({ type: 'granted' }) }
  const careless = createMachine({ on: { acquire: grant } } as never)
  const states = { free: { on: { acquire: { ...grant, target: 'taken' } } }, taken: {} }
  const careful = createMachine({ initial: 'free', states } as never)
  const outcomesWith = (server: object, max: number, options = {}) =>
    outcomesOf(
      {
        nodes: { client: { machine: client, count: 2 }, server: { machine: server } },
        inputs: { client: [given('want', max), given('leave', 1)] },
      },
      ({ always }) => [
        always(({ client }) => client.filter((node) => node.matches('inside')).length <= 1),
        always(({ client }) => client.filter(({ context }) => context.phase === 'in').length <= 1),
        always(({ client }) => client.every((node) => node.matches('inside') === (node.context.phase === 'in'))),
      ],
      options,
    )
  for (const options of [{}, { reductions: { symmetry: true } }])
    assert.deepEqual(await outcomesWith(careless, 1, options), [
      'vacuous scarceInputs',
      'vacuous scarceInputs',
      'holds',
    ])
  assert.deepEqual(await outcomesWith(careless, 2), ['violated', 'violated', 'holds'])
  assert.deepEqual(await outcomesWith(careful, 2), ['holds', 'holds', 'holds'])
})

test('a failure that does not spread is not vacuous, although inputs start it at only one node', async () => {
  const outcomesWith = (isFragile: boolean) => {
    const machine = createMachine({
      initial: 'up',
      states: {
        up: { on: { crash: 'down', load: [{ guard: () => !isFragile, actions: () => {} }, { target: 'down' }] } },
        down: { entry: broadcast({ type: 'load' }) },
      },
    } as never)
    const definition = { nodes: { server: { machine, count: 3 } }, inputs: { server: [given('crash', 1)] } }
    return outcomesOf(definition, ({ always }) => [
      always(({ server }) => server.filter((node) => node.matches('down')).length <= 1),
    ])
  }
  assert.deepEqual(await outcomesWith(true), ['violated'])
  assert.deepEqual(await outcomesWith(false), ['holds'])
})

test('an input whose `when` is never true takes the check mark only of a property that it could violate', async () => {
  const resign = given('resign', 1, { when: ({ server }: AnyView) => !server[0].up })
  const server = createMachine({
    ...elector.config,
    on: { ...elector.config.on, resign: { actions: assign({ term: 0 }) } },
  } as never)
  const outcomes = await outcomesOf(
    { nodes: { server: { machine: server } }, inputs: { server: [given('elect', 2), resign] } },
    ({ always, step }) => [
      always((state) => termOf(state) <= 2),
      step((before, after) => termOf(after) >= termOf(before)),
    ],
  )
  assert.deepEqual(outcomes, ['holds disabledInput', 'vacuous idleInput'])
})

test('an eventless transition may take an input or a message', async () => {
  const server = createMachine({
    context: { term: 1 },
    always: {
      guard: ({ context, event }: Loose) => event.term > context.term,
      actions: assign({ term: ({ event }: Loose) => event.term }),
    },
  })
  const outcomesWith = (term: number, sent = 3) => {
    const peer = createMachine({ entry: send('server1', { type: 'beat', term: sent }) as never })
    const inputs = { server: [{ event: { type: 'announce', term }, max: 1 }] }
    return outcomesOf({ nodes: { server: { machine: server }, peer: { machine: peer } }, inputs }, ({ step }) => [
      step((before, after) => termOf(after) >= termOf(before)),
    ])
  }
  assert.deepEqual(await outcomesWith(2), ['holds'])
  assert.deepEqual(await outcomesWith(1), ['vacuous idleInput'])
  assert.deepEqual(await outcomesWith(2, 1), ['holds lostMessage'])
})

test('an ignored reply is no misspelling of one that some code sends', async () => {
  const lineWith = (...add: object[]) => {
    const actions = assign({ isRefused: ({ event }) => event.type === 'overloaded' })
    const on = { pay: { actions: send('server1', { type: 'add' }) }, overloaded: { actions } }
    const nodes = {
      buyer: { machine: createMachine({ on } as never) },
      server: { machine: createMachine({ on: { add } } as never) },
    }
    return lineOf(({ buyer }) => buyer[0].up, { nodes })
  }
  const added = { actions: reply({ type: 'added' }) }
  const refusing = { guard: () => false, actions: reply({ type: 'overloaded' }) }
  assert.match(await lineWith(refusing, added), /^✓ .* · “added” never reaches a machine that takes it$/)
  assert.match(await lineWith(added), /^\? “safe” is unknown/)
})
