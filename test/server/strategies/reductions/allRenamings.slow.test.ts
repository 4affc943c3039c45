import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import {
  type Action,
  type PropertyKinds,
  type Protocol,
  protocol,
  reply,
  send,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { now, pure } from '../../../../server/engine/confinement/index.js'
import { planOf } from '../../../../server/engine/search/plan.js'
import type { Model } from '../../../../server/engine/semantics/index.js'
import { longTest, test } from '../../../effort.js'
import { searchOf } from '../searches.js'
import { inAnyOrder } from './reducedSearches.js'

interface State {
  readonly counter: readonly { readonly id: string; readonly context: { readonly count: number } }[]
  readonly messages: readonly { readonly from: string }[]
}
type Kinds = PropertyKinds<State>

/** Nodes that count by themselves. `more` replaces parts of the protocol. */
function counters(count: number, most: number, properties: (kinds: Kinds) => object, more: object = {}): Protocol {
  const machine = createMachine({
    context: { count: 0 },
    on: {
      add: {
        guard: ({ context }) => context.count < most,
        actions: assign({ count: ({ context }) => context.count + 1 }),
      },
    },
  })
  return protocol({
    name: 'Counters',
    nodes: { counter: { machine, count } },
    inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
    properties,
    ...more,
  } as never) as unknown as Protocol
}

const countsOf = ({ counter }: State) => counter.map(({ context }) => context.count).join('')
const fine = ({ always }: Kinds) => ({ fine: always(() => true) })

/** Refused by the search in the core, and by the plain one. */
async function assertRefused(declared: Protocol, why: RegExp): Promise<void> {
  for (const isDirect of [false, true]) {
    const options = { reductions: { symmetry: true }, complete: true, isDirect }
    const search = (model: Model) => pure(() => searchOf(model, options, planOf(model, options)).run(now, Infinity))
    await assert.rejects(inAnyOrder(declared, search), why)
  }
}

for (const odd of ['203121', '312021']) {
  const isOdd = (state: State) => countsOf(state) === odd
  const declarations: { readonly [what: string]: Protocol } = {
    'the property "always"': counters(6, 3, ({ always }) => ({ always: always((state) => !isOdd(state)) })),
    'the property "reachable"': counters(6, 3, ({ reachable }) => ({ reachable: reachable(isOdd) })),
    'the property "step"': counters(6, 3, ({ step }) => ({ step: step((_, after) => !isOdd(after)) })),
    '`within`': counters(6, 3, fine, { within: (state: State) => !isOdd(state) }),
    'the condition of input add': counters(6, 3, fine, {
      inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded', when: (state: State) => !isOdd(state) }] },
    }),
  }
  for (const [what, declared] of Object.entries(declarations)) {
    test(`${what} differs only for the counts ${odd}`, () =>
      assertRefused(declared, new RegExp(`${what} does not mean the same of all nodes`)))
  }
}

test('what a predicate reads only in a renaming counts, too', async () => {
  const machine = createMachine({
    context: { count: 0 },
    on: {
      add: {
        guard: ({ context }) => context.count < 2,
        actions: [assign({ count: ({ context }) => context.count + 1 }), send('sink1', { type: 'added' })],
      },
    },
  })
  const nodes = { counter: { machine, count: 5 }, sink: { machine: createMachine({}) } }
  const isOdd = (state: State) =>
    countsOf(state) === '10201' && state.messages.map(({ from }) => from).join() === 'counter5'
  const declared = counters(5, 2, ({ always }) => ({ odd: always((state) => !isOdd(state)) }), { nodes })
  assert.equal((await check(declared)).verdict, 'violated')
  await assertRefused(declared, /"odd" does not mean the same of all nodes/)
})

test('an id in an input is the same for all nodes, so a step property can tell them apart by it', async () => {
  const isNamed = (action: Action) => action.type === 'input' && action.node === (action.event as { to?: string }).to
  for (const to of ['counter1', 'counter2', 'counter3']) {
    const inputs = { counter: [{ event: { type: 'add', to }, max: 1 }] }
    const declared = counters(3, 1, ({ step }) => ({ named: step((_, __, action) => !isNamed(action)) }), { inputs })
    await assertRefused(declared, /"named" does not mean the same of all nodes/)
  }
})

longTest("'auto' finds the violation without symmetry", async () => {
  const declared = counters(6, 6, ({ always }) => ({ odd: always((state) => countsOf(state) !== '665666') }))
  const { verdict, statistics } = await check(declared, { reductions: 'auto', threads: 1 })
  assert.equal(verdict, 'violated')
  assert.match(statistics.reductions?.refused?.join() ?? '', /"odd" does not mean the same of all nodes/)
})

test('a predicate is evaluated for the arrangements of what it reads, not for all renamings', async () => {
  let evaluations = 0
  const isFine = ({ counter }: State) => ++evaluations > 0 && counter.every(({ context }) => context.count <= 1)
  const declared = counters(10, 1, ({ always }) => ({ fine: always(isFine) }))
  const { verdict, statistics } = await check(declared, { reductions: { symmetry: true } })
  assert.deepEqual([verdict, statistics.distinct], ['holds', 11])
  assert.ok(evaluations >= 2 ** 10 && evaluations < 2 ** 11, `${evaluations} evaluations`)
})

test('too many arrangements are refused, with a way out', async () => {
  const desk = createMachine({
    context: { count: 0 },
    on: {
      ask: {
        actions: [
          assign({ count: ({ context }) => context.count + 1 }),
          reply(({ context }: { context: { count: number } }) => ({ type: 'ticket', count: context.count })) as never,
        ],
      },
    },
  })
  const machine = createMachine({
    context: { count: 0 },
    entry: send('desk1', { type: 'ask' }),
    on: { ticket: { actions: assign({ count: ({ event }) => event.count }) } },
  })
  // The counts are read only in the last state, in which no two are equal.
  const areDistinct = ({ counter, messages }: State) =>
    messages.length > 0 || new Set(counter.map(({ context }) => context.count)).size === counter.length
  const nodes = { desk: { machine: desk }, counter: { machine, count: 10 } }
  const declared = counters(10, 1, ({ always }) => ({ distinct: always(areDistinct) }), { nodes, inputs: {} })
  await assert.rejects(
    check(declared, { reductions: { symmetry: true }, complete: true }),
    /"distinct" treats all nodes alike.* 3,628,800 renamings of one state.*check without `symmetry`/,
  )
})
