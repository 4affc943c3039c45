/** The advice on fairness in the reason of a lasso. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { choose, type Machines, protocol } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { type Claim, events, graph, isIn, node, type Trap } from '../../../trap.js'

type World = Pick<Trap, 'nodes' | 'inputs' | 'fairness'>

const isDone: Claim = ({ eventually }) => eventually(isIn('done'))

async function judged(world: World, claim = isDone) {
  const declared = protocol<Machines, string>({
    name: 'Starved',
    ...world,
    properties: (kinds) => ({ claim: claim(kinds as never) }),
  })
  return (await check(declared, { states: 2000 })).properties.claim
}

const reasonOf = async (world: World, claim?: Claim) => (await judged(world, claim)).trace!.reason!

/** Adds a million states, none of which matters. */
const crowded = ({ nodes, inputs, ...rest }: World): World => {
  const browse = { actions: assign({ page: ({ context }) => (context.page + 1) % 10 }) }
  return {
    ...rest,
    nodes: { ...nodes, user: node({ context: { page: 0 }, on: { browse } }, { count: 6 }) },
    inputs: { ...inputs, user: events('unbounded', 'browse') },
  }
}

test('a starved payload is named, and the advice makes the property hold', async () => {
  const desk = (own: { fairness?: 'weak' }): World => ({
    nodes: {
      a: node({
        context: { last: '' },
        on: {
          serve: { actions: assign({ last: ({ event }) => event.who }) },
          dust: { actions: assign({ last: '' }) },
        },
      }),
    },
    inputs: {
      a: [
        ...['x', 'y', 'z'].map((who) => ({ event: { type: 'serve', who }, max: 'unbounded' as const, ...own })),
        ...events(1, 'dust'),
      ],
    },
    fairness: { inputs: { serve: 'strong' } },
  })
  const claim: Claim = ({ eventually }) => eventually(({ a: [a] }) => a.context.last === 'z')
  assert.match(
    await reasonOf(desk({}), claim),
    /a1 could get the input `serve\W+who\W+z\W+`, but only `fairness: 'weak'` on each `serve` in `inputs` says that this must happen\.$/,
  )
  assert.equal((await judged(desk({ fairness: 'weak' }), claim)).verdict, 'holds')
})

test('a step is not advised if the run can go wrong after it, too', async () => {
  const go = [{ guard: () => choose([true, false]), target: 'done' }, 'lost']
  assert.doesNotMatch(await reasonOf(graph({ start: { go }, lost: {}, done: {} })), /fairness/)
  const detour = graph({ start: { go: 'other' }, other: { go: 'start' }, done: {} })
  assert.doesNotMatch(await reasonOf(detour, ({ stabilizes }) => stabilizes(isIn('done'))), /fairness/)
})

test('all the fairness that the run needs is named', async () => {
  const reason = await reasonOf(graph({ start: { ask: 'asked', idle: 'start' }, asked: { pay: 'done' }, done: {} }))
  assert.match(
    reason,
    /`ask`, but only .* \{ ask: 'weak' \} .* It also takes `fairness: \{ inputs: \{ pay: 'weak' \} \}`\.$/,
  )
})

test('among too many states, only a step on the way to the goal is advised', async () => {
  assert.doesNotMatch(await reasonOf(crowded(graph({ start: {}, done: {} }))), /fairness/)
  assert.match(
    await reasonOf(crowded(graph({ start: { retry: 'done' }, done: {} }))),
    /\{ retry: 'weak' \} \}` says[^.]*\.$/,
  )
})

test('advice is withdrawn if the bug stays with it, however far ahead that shows', async () => {
  const counting = (last: object): World => ({
    nodes: {
      a: node({
        context: { count: 0 },
        initial: 'start',
        states: {
          start: { on: { go: [{ guard: () => choose([true, false]), target: 'done' }, 'counting'] } },
          counting: {
            after: {
              10: [
                {
                  guard: ({ context }) => context.count < 700,
                  actions: assign({ count: ({ context }) => context.count + 1 }),
                  target: 'counting',
                  reenter: true,
                },
                last,
              ],
            },
          },
          lost: {},
          done: {},
        },
      }),
    },
    inputs: { a: events(1, 'go') },
  })
  assert.match(await reasonOf(counting({ target: 'done' })), /only `fairness: \{ inputs: \{ go: 'weak' \} \}`/)
  assert.match(await reasonOf(counting({ target: 'lost' })), /could get the input `go`, but that need not happen\.$/)
})
