/** What a property reads must exist, and its premise must occur, whichever search decides it. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { broadcast, protocol, reply } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { test } from '../../../effort.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { checkAt, randomSearches } from '../../engine/checker/withThresholds.js'
import { greeter, isUp, type Kinds, lineOf, vacuous } from './shop.js'

const accountant = createMachine({
  context: {
    owed: {},
    hasPaid: false,
    bills: [] as object[],
    payers: new Set<string>(),
    byId: new Map<string, object>(),
  },
  on: {
    pay: [
      { guard: ({ context }) => context.hasPaid, actions: assign(() => ({ fraud: { reason: 'twice' } }) as never) },
      {
        actions: assign({
          hasPaid: true,
          owed: { shop1: 1 },
          payers: new Set(['bills']),
          bills: [{ amount: 1, phase: 'settled' }],
          byId: new Map([['first', { amount: 1 }]]),
        }),
      },
    ],
  },
})
const books = { nodes: { buyer: { machine: accountant }, shop: { machine: greeter } }, inputs: {} }

// biome-ignore lint/suspicious/noExplicitAny: the slips have no types
type Loose = any

const slips: [string, (state: Loose) => boolean][] = [
  ['no context has “hasPayed” · did you mean “hasPaid”?', ({ buyer }) => !buyer[0].context.hasPayed],
  ['no context has “payers.length”', ({ buyer }) => !buyer[0].context.payers.length],
  [
    'no context has “bills.amuont” · did you mean “amount”?',
    ({ buyer }) => !buyer[0].context.bills.some(({ amuont }: Loose) => amuont > 1),
  ],
  ['no context has “bills.hasPaid”', ({ buyer }) => !buyer[0].context.bills[0]?.hasPaid],
  ['no context has “owed.0”', ({ buyer }) => buyer.every(({ context }: Loose, at: number) => !context.owed?.[at])],
  ['nothing has the value “bill”', ({ buyer }) => buyer[0].context.bills[0]?.phase !== 'bill'],
  // biome-ignore lint/suspicious/noSelfCompare: the slip
  ['compares “hasPaid” with itself', ({ buyer }) => buyer[0].context.hasPaid >= buyer[0].context.hasPaid],
  ['no context has “byId.total”', ({ buyer }) => !buyer[0].context.byId.get('first')?.total],
  [
    'nothing has the value “setled” · did you mean “settled”?',
    ({ buyer }) => buyer[0].context.bills[0]?.phase !== 'setled',
  ],
  [
    'nothing has the value “pey” · did you mean “pay”?',
    ({ messages }) => !messages.some(({ message }: Loose) => message.type === 'pey'),
  ],
]

test('whatever a property reads in vain takes its tick, at any depth', async () => {
  for (const [note, predicate] of slips) assert.equal(await lineOf(predicate, books), vacuous + note)
})

test('a field that no view has is an error', async () => {
  const refused: [RegExp, (state: Loose) => boolean][] = [
    [/the field "state"/, ({ buyer }) => buyer[0].state !== 1],
    [/the field "hasPaid".* Did you mean "context.hasPaid"\?/, ({ buyer }) => !buyer[0].hasPaid],
    [/the field "buyers".* Did you mean "buyer"\?/, ({ buyers }) => !buyers],
    [/the field "type"/, ({ messages }) => !messages.some((each: Loose) => each.type)],
  ]
  for (const [message, predicate] of refused) await assert.rejects(lineOf(predicate, books), message)
})

const counter = createMachine({
  context: { count: 0 },
  initial: 'counting',
  states: { counting: { tags: 'busy' } },
  on: { add: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
})
/** No sample has a state in which the two counts are `isRare`. */
const counters = {
  nodes: { buyer: { machine: counter, count: 2 } },
  inputs: { buyer: [{ event: { type: 'add' }, max: 12 }] },
}
const isRare = ({ buyer: [one, other] }: AnyView) => one.context.count === 7 && other.context.count === 5

test('a misspelt state or tag is an error wherever it is asked for, and however its name is made', async () => {
  const isCounting = (state: AnyView) => state.buyer[0].matches('countng')
  const helpers = { isCounting }
  const isIn = (state: AnyView, stem: string) => state.buyer[0].matches(`${stem}ng`)
  const has = (state: AnyView, stem: string) => state.buyer[0].hasTag(`${stem}y`)
  const slips: [RegExp, (state: AnyView) => boolean][] = [
    [/"countng".*Did you mean "counting"/, (state) => !isRare(state) || !isCounting(state)],
    [/"countng"/, (state) => isUp(state) || !helpers.isCounting(state)],
    [/"countng"/, (state) => !isRare(state) || !isIn(state, 'count')],
    [/"buzy"/, (state) => !isRare(state) || !has(state, 'buz')],
  ]
  for (const [note, slip] of slips) {
    const properties = ({ always }: Kinds) => ({
      right: always((state) => !isRare(state) || isIn(state, 'counti')),
      slip: always(slip),
    })
    const shop = protocol({ name: 'Shop', ...counters, properties } as never)
    for (const options of [{ threads: 1 }, { threads: 2 }, { reductions: { partialOrder: true } }])
      await assert.rejects(check(shop, options as never), new RegExp(`"slip" asks for .*${note.source}`))
  }
  const within = (state: AnyView) => !isRare(state) || !isIn(state, 'count')
  await assert.rejects(lineOf(isUp, { ...counters, within }), /"countng"/)
})

test('what `within` reads in vain takes the tick', async () => {
  const within = ({ buyer }: Loose) => !buyer[0].context.debt
  assert.equal(await lineOf(isUp, { ...books, within }), `${vacuous}no context has “debt”`)
})

test('a field that only a bad run would set keeps the tick, and so does a computed key', async () => {
  const key = 'unknown'
  const right: ((state: Loose) => boolean)[] = [
    ({ buyer }) => buyer[0].context.fraud?.reason !== 'twice',
    ({ buyer }) => !buyer[0].context[key],
    ({ buyer }) => !buyer[0].context.owed[buyer[0].id],
    ({ buyer }) => !buyer[0].context.bills[0]?.reason,
    ({ buyer, shop }) => [...buyer, ...shop].every(({ context }) => !context.bills?.[1]),
  ]
  for (const predicate of right) assert.match(await lineOf(predicate, books), /^✓ .* states$/)
})

const replica = createMachine({
  context: { value: 0 },
  on: { store: { actions: [assign({ value: 1 }), reply({ type: 'stored' })] as never } },
})
const client = createMachine({
  context: ({ input }) => ({ ...(input as object), answers: 0 }),
  entry: broadcast({ type: 'store' }, { to: 'replica' }) as never,
  on: { stored: { actions: assign({ answers: ({ context }) => context.answers + 1 }) } },
})

/** There are three replicas, so no run has four answers. */
const quorums = (order: 'fifo' | 'unordered') => {
  const hasAnswers = (count: number) => (state: AnyView) => state.client[0].context.answers >= count
  const isStored = (state: AnyView) => state.replica.some(({ context }) => context.value > 0)
  return protocol({
    name: 'Quorums',
    nodes: { client: { machine: client }, replica: { machine: replica, count: 3 } },
    network: { order },
    properties: ({ always }: Kinds) => ({
      met: always(hasAnswers(3), isStored),
      idle: always(hasAnswers(4), isStored),
    }),
  } as never)
}

const kindsIn = ({ properties }: CheckReport) =>
  Object.values(properties).map(({ verdict, untested = [] }) => [verdict, ...untested.map(({ kind }) => kind)])

test('each kind of search answers whether a premise occurs', async () => {
  const expected = [['holds'], ['holds', 'condition']]
  const searches: CheckOptions[] = [{}, { reductions: { symmetry: true } }, { reductions: { partialOrder: true } }]
  for (const options of searches)
    assert.deepEqual(kindsIn(await check(quorums('unordered'), options as never)), expected)
  const tiny = { first: 1, few: 1, some: 1, many: 1, portion: 1000, waitsForProvers: 1, weighsSavings: false }
  const strategies = ['macroSteps', 'messageSets', 'variants']
  for (const name of strategies) {
    const idle = [...strategies.filter((other) => other !== name), 'deadMessages', 'symmetry', ...randomSearches]
    const report = await checkAt({ ...tiny, idle }, quorums(name === 'variants' ? 'fifo' : 'unordered'), {
      states: 1000,
    })
    assert.deepEqual(kindsIn(report), expected, name)
  }
})

test('a premise that a limit leaves open makes the verdict unknown', async () => {
  const report = await check(quorums('unordered'), { reductions: { symmetry: true }, states: 12 })
  assert.deepEqual(kindsIn(report), [['holds'], ['unknown', 'openPremise']])
})
