/** Pictures that a protocol draws of its states: in every kind of trace, with mistakes, and within their limits. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import {
  type FigureKinds,
  type Message,
  type NodeId,
  type Picture,
  protocol,
  send,
  type View,
} from '../../../../protocols/model/index.js'
import { check, explore, replay, simulate } from '../../../../server/api.js'
import { pictureAfter } from '../../../../server/common/report/trace/presentState.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { reportText } from '../../../../server/common/text/index.js'

interface Holder {
  readonly next: NodeId
  readonly tokens: readonly number[]
}

/** Passes its oldest token on at each input `pass`. */
const holder = setup({
  types: {
    context: {} as Holder,
    events: {} as { type: 'pass' } | Message<{ type: 'token'; number: number }>,
    input: {} as Holder,
  },
}).createMachine({
  context: ({ input }) => input,
  on: {
    pass: {
      guard: ({ context }) => context.tokens.length > 0,
      actions: [
        send(
          ({ context }) => context.next,
          ({ context }) => ({ type: 'token', number: context.tokens[0] }),
        ),
        assign({ tokens: ({ context }) => context.tokens.slice(1) }),
      ],
    },
    token: { actions: assign({ tokens: ({ context, event }) => [...context.tokens, event.number] }) },
  },
})

type State = View<{ holder: typeof holder }>
const draws = (picture: (state: State, figures: FigureKinds) => Picture) =>
  protocol({
    name: 'Tokens',
    nodes: {
      holder: {
        machine: holder,
        count: 2,
        input: (id, [next]) => ({ next, tokens: id === 'holder1' ? [1, 2] : [] }),
      },
    },
    inputs: { holder: [{ event: { type: 'pass' }, max: 2 }] },
    picture,
    properties: ({ always }) => ({
      'one stays': always(
        ({ holder: [first, second] }) => first.context.tokens.length > 0 || !second.context.tokens[0],
      ),
    }),
  })

const ringed = draws(({ holder, messages }, { ring }) => ring(holder, ({ context }) => context.tokens.length, messages))
const expect = { 'one stays': 'violated' } as const

/** The places and arrows of a ring after each step. */
const ringsOf = (trace: Trace | undefined) =>
  Array.from({ length: trace!.steps.length + 1 }, (_, step) => {
    const [figure] = pictureAfter(trace!, step)!.figures
    assert.ok(figure.kind === 'ring')
    return [...figure.places.map(({ text }) => text), ...figure.arrows.map(({ text }) => text)].join(' ')
  })

test('every kind of trace has the picture of each of its states', async () => {
  const checked = (await check(ringed, { expect })).properties['one stays'].trace
  assert.deepEqual(ringsOf(checked), [
    'tokens 2 tokens 0',
    'tokens 1 tokens 0 token 1',
    'tokens 1 tokens 1',
    'tokens 0 tokens 1 token 2',
  ])
  const pass = { input: { type: 'pass' }, at: 'holder1' } as const
  const given = [pass, { deliver: { type: 'token' }, to: 'holder2' } as const, pass]
  const replayed = (await replay(ringed, given, { expect })).properties['one stays'].trace
  assert.deepEqual(ringsOf(replayed), ringsOf(checked))
  const walk = await explore(ringed, { from: given })
  assert.deepEqual(ringsOf(walk.trace), ringsOf(replayed))
  assert.ok(walk.enabled.every(({ step }) => !step.picture))
  const { causes } = (await simulate(ringed, { seed: 3, runs: 5, duration: 10_000, expect })).properties['one stays']
  assert.equal(ringsOf(causes[0].trace).at(-1), 'tokens 0 tokens 1 token 2')
})

test('a picture may have several figures, and a step without changes repeats none', async () => {
  const several = draws(({ holder }, { boxes, log, queue, table }) => ({
    Table: table(holder, ({ context: { next, tokens } }) => ({ next, ...(tokens.length > 0 && { first: tokens[0] }) })),
    Boxes: boxes(holder, ({ context }) => new Set(context.tokens)),
    Queue: queue(holder.slice(0, 1), ({ context }) => context.tokens, { colour: (token) => token % 2 }),
    Log: log(holder.slice(0, 1), ({ context }) => context.tokens, { committed: () => 1 }),
  }))
  const { trace } = (await check(several, { expect })).properties['one stays']
  const [one, two] = [
    { text: '1', group: '1' },
    { text: '2', group: '0' },
  ]
  assert.deepEqual(trace!.initial.picture, {
    figures: [
      {
        title: 'Table',
        kind: 'table',
        columns: ['next', 'first'],
        rows: [
          { id: 'holder1', cells: ['holder2', '1'] },
          { id: 'holder2', cells: ['holder1', ''] },
        ],
      },
      {
        title: 'Boxes',
        kind: 'boxes',
        rows: [
          { id: 'holder1', items: [{ text: '1' }, { text: '2' }] },
          { id: 'holder2', items: [] },
        ],
      },
      { title: 'Queue', kind: 'queue', rows: [{ id: 'holder1', items: [one, two] }] },
      { title: 'Log', kind: 'log', rows: [{ id: 'holder1', items: [{ text: '1' }, { text: '2' }], committed: 1 }] },
    ],
  })
  const still = draws(({ holder }, { ring }) => ring(holder))
  const { steps } = (await check(still, { expect })).properties['one stays'].trace!
  assert.deepEqual(
    steps.map(({ picture }) => picture),
    steps.map(() => undefined),
  )
})

test('a mistake in a picture is one message with its line, and the trace stays', async () => {
  const faultOf = async (picture: (state: State, figures: FigureKinds) => unknown) => {
    const { properties } = await check(draws(picture as never), { expect })
    const { trace } = properties['one stays']
    assert.equal(trace!.steps.length, 3)
    return pictureAfter(trace!, 3)!.fault
  }
  const here = /\(file:.*pictures\.test\.(js|ts):\d+:\d+\)$/
  const thrown = await faultOf(({ holder }, { ring }) => ring(holder, () => (undefined as never as State).holder))
  assert.match(thrown!, /^The picture failed: Cannot read properties of undefined/)
  assert.match(thrown!, here)
  const noList = await faultOf(({ holder }, { queue }) => queue(holder, ({ context }) => context.next.length as never))
  assert.match(noList!, /^The picture failed: queue\(\.\.\.\) needs the list of items that a thing has, as in queue\(/)
  assert.match(noList!, here)
  assert.match((await faultOf(() => 'a ring'))!, /^The picture must return a figure, as in ring\(server\)/)
  const changing = await faultOf(({ holder }, { queue }) =>
    queue(holder, ({ context }) => [(context.tokens as number[]).push(3)]),
  )
  assert.match(changing!, /^The picture failed: Cannot add property/, 'a picture cannot change a state')
  const large = await faultOf(({ holder }, { boxes }) => boxes(holder, () => Array.from({ length: 300 }, () => 1)))
  assert.match(large!, /^The picture has 602 parts, but at most 500 are drawn: show less of the state \(/)
})

test('another picture does not change the name of a protocol, by which checkpoints know it', () => {
  const other = ringed.with({ picture: ({ holder }, { ring }) => ring(holder) })
  assert.deepEqual([other.name, other.identity], [ringed.name, ringed.identity])
  const lossy = ringed.with({ picture: ({ holder }, { ring }) => ring(holder), network: { loss: { max: 1 } } })
  assert.equal(lossy.name, 'Tokens with at most 1 loss')
})

test('the text of a trace has a small picture of its last state, and what changes in nodes without states', async () => {
  const text = reportText(await check(ringed, { expect }))
  assert.match(text, /Picture of the last state\n +holder1 +tokens 0 +token 2 → holder2\n +holder2 +tokens 1$/m)
  assert.match(text, /▷ pass +│\n +tokens: 1 removed/)
  const tall = draws((_, { ring }) => ring(Array.from({ length: 40 }, (_, index) => ({ id: `thing${index}` }))))
  assert.doesNotMatch(reportText(await check(tall, { expect })), /Picture/)
})
