/** The failure itself is never a premise, whatever its key is called and however the code writes it. */
import assert from 'node:assert/strict'
import { assign, createMachine, setup } from 'xstate'
import { protocol, send } from '../../../../protocols/model/index.js'
import { outcomeOf } from '../../../../server/common/report/outcome.js'
import type { PropertyReport } from '../../../../server/common/report/report.js'
import { check } from '../../../../server/engine/checker/index.js'
import { test } from '../../../effort.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { type Kinds, lineOf, linesOf, vacuous } from './shop.js'

// biome-ignore lint/suspicious/noExplicitAny: the contexts differ from case to case
type Loose = any

const writer = createMachine({ entry: [1, 2].map((seq) => send('store1', { type: 'put', seq })) as never })

/** Only an unordered network lets the store take `onGap`. @returns the outcomes with a FIFO and an unordered network */
async function outcomesOf(context: object, onGap: unknown, claims: (kinds: Kinds) => object[], actions = {}) {
  const isNext = ({ context, event }: Loose) => event.seq === context.next
  const store = setup({ actions }).createMachine({
    context: { next: 1, ...context },
    on: {
      put: [{ guard: isNext, actions: assign({ next: ({ context }: Loose) => context.next + 1 }) }, { actions: onGap }],
    },
  } as never)
  const outcomesWith = async (order: string) => {
    const nodes = { store: { machine: store }, writer: { machine: writer } }
    const properties = (kinds: Kinds) => ({ ...claims(kinds) })
    const report = await check(protocol({ name: 'In order', nodes, network: { order }, properties } as never))
    return Object.values<PropertyReport>(report.properties).map((each) =>
      [outcomeOf(each), ...(each.notes ?? [])].join(' '),
    )
  }
  return { fifo: await outcomesWith('fifo'), unordered: await outcomesWith('unordered') }
}

const earned = (count: number) => ({ fifo: Array(count).fill('holds'), unordered: Array(count).fill('violated') })

const of = ({ store }: AnyView): Loose => store[0].context

test('a bad value exists in every spelling of the code that writes it', async () => {
  const bad = { mode: 'corrupt' }
  const spellings: [unknown, object?][] = [
    [assign({ mode: 'corrupt' })],
    [assign({ mode: () => 'corrupt' })],
    [assign(() => bad)],
    [({ context }: Loose) => Object.assign(context, { mode: 'corrupt' })],
    ['spoil', { spoil: assign({ mode: 'corrupt' }) }],
    [{ type: 'become', params: bad }, { become: assign((_, params: Loose) => params) }],
  ]
  const claims = ({ always }: Kinds) => [always((state) => of(state).mode !== 'corrupt')]
  for (const [onGap, actions] of spellings)
    assert.deepEqual(await outcomesOf({ mode: 'sound' }, onGap, claims, actions), earned(1), String(onGap))
  const { fifo } = await outcomesOf({ mode: 'sound' }, assign({ mode: 'broken' }), claims)
  assert.match(fifo[0], /^vacuous nothing has the value/)
})

test('a key that only records a failure need not change', async () => {
  const context = { lost: 0, errors: [], faults: [], gaps: {}, late: new Map(), skipped: new Set(), left: 3 }
  const onGap = assign({
    lost: 1,
    left: 2,
    errors: ['gap'],
    faults: [{ kind: 'gap' }],
    gaps: { 2: true },
    late: new Map([[2, true]]),
    skipped: new Set([2]),
  })
  const claims = ({ always, step }: Kinds) => [
    always((state) => of(state).lost === 0),
    always((state) => of(state).left === 3),
    always(
      (state) => of(state).next > 1,
      (state) => of(state).lost === 0,
    ),
    always((state) => !of(state).errors.includes('gap')),
    always((state) => !of(state).faults.some(({ kind }: Loose) => kind === 'gap')),
    always((state) => Object.keys(of(state).gaps).length === 0),
    always((state) => !of(state).gaps[2]),
    always((state) => of(state).late.size === 0),
    always((state) => !of(state).skipped.has(2)),
    step((before, after) => of(after).lost === of(before).lost),
  ]
  assert.deepEqual(await outcomesOf(context, onGap, claims), earned(10))
})

test('a key that is a condition, or a part of a sum, has to change', async () => {
  const context = { lost: 0, errors: [], here: 5, there: 5, mode: 'sound' }
  const onGap = assign({ lost: 1, errors: [{ kind: 'gap', seq: 2 }], here: 4, there: 6, mode: 'careful' })
  const { fifo } = await outcomesOf(context, onGap, ({ always }) => [
    always((state) => of(state).lost <= 1),
    always((state) => of(state).lost === 0 || of(state).next > 5),
    always((state) => of(state).mode !== 'careful' || of(state).next > 5),
    always((state) => of(state).errors.every(({ kind, seq }: Loose) => kind !== 'gap' || seq > 5)),
    always((state) => of(state).here + of(state).there === 10),
  ])
  const names = ['lost', 'lost', 'mode', 'errors', 'here']
  assert.deepEqual(
    fifo,
    names.map((name) => `vacuous “{0}” never changes,${name}`),
  )
})

test('a key that never changes takes the check mark under any name', async () => {
  const agreements: Record<string, (one: Loose, other: Loose) => boolean> = {
    data: (one, other) => one.data === other.data,
    value: (one, other) => one.value === other.value,
    status: (one, other) => one.status === other.status,
    messages: (one, other) => one.messages === other.messages,
    tables: (one, other) => one.tables === other.tables,
  }
  for (const [key, agree] of Object.entries(agreements)) {
    const linesWith = (value: number) => {
      const states = { open: { on: { pay: { target: 'paid', actions: assign({ [key]: value }) } } }, paid: {} }
      const machine = createMachine({ context: { [key]: 0 }, initial: 'open', states })
      const isSafe = ({ buyer: [one, other] }: AnyView) => agree(one.context, other.context)
      const inputs = { buyer: [{ event: { type: 'pay' }, max: 2 }] }
      const properties = ({ quiescent }: Kinds) => ({ safe: quiescent(isSafe) })
      return linesOf({ nodes: { buyer: { machine, count: 2 } }, inputs, properties })
    }
    assert.deepEqual(await linesWith(0), [`${vacuous}“${key}” never changes`])
    assert.match((await linesWith(1))[0], /^✓ .* states$/)
  }
})

test('a key that only has the name of something else that is read is not read', async () => {
  const actions = assign({ length: 1, paid: 0 })
  const machine = createMachine({ context: { length: 0, paid: 0 }, on: { pay: { actions } } })
  const isAtMostOne = ({ buyer }: AnyView) => buyer.filter(({ context }) => context.paid > 0).length <= 1
  const model = { nodes: { buyer: { machine, count: 2 } }, inputs: { buyer: [{ event: { type: 'pay' }, max: 2 }] } }
  assert.equal(await lineOf(isAtMostOne, model), `${vacuous}“paid” never changes`)
})

test('an invariant may say that a key keeps its first value', async () => {
  const entry = assign({ id: ({ event }: Loose) => event.input.id })
  const nodes = { buyer: { machine: createMachine({ context: { id: undefined }, entry, on: { pay: {} } } as never) } }
  assert.match(await lineOf(({ buyer }) => buyer[0].context.id === 'buyer1', { nodes }), /^✓ .* state$/)
  assert.equal(await lineOf(({ buyer }) => buyer[0].context.id.length > 0, { nodes }), `${vacuous}“id” never changes`)
})

test('a slip in a helper counts like one that is written inline', async () => {
  const isPaying = ({ value }: Loose) => value === 'payng'
  assert.match(await lineOf(({ buyer }) => !buyer.some(isPaying)), /^\? .* nothing has the value “payng”/)
  function isPaid(node: Loose): Loose {
    node.matches('paid')
  }
  await assert.rejects(
    lineOf(({ buyer }) => !buyer.some(isPaid)),
    /gives `some` a callback that returns nothing/,
  )
})
