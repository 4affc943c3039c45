/** A checkpoint gives the verdict of a fresh check or is refused, also after a change that no digest can see. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { after, test } from 'node:test'
import { assign, createMachine, emit } from 'xstate'
import { nodesOf, type PropertyKinds, type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/checker/check.js'
import { type CheckOptions, Exploration } from '../../../../server/search/index.js'
import { ForgottenOrders, now, pure } from '../../../../server/semantics/index.js'

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-judged-'))
after(() => fs.rmSync(folder, { recursive: true, force: true }))
const checkpoint = path.join(folder, 'search')

/** The contents of a WeakMap are in no digest. */
const hidden = new WeakMap<object, number>()
const value = () => hidden.get(hidden) as number

interface State {
  readonly counter: readonly { readonly context: { readonly count: number } }[]
  readonly messages: readonly object[]
}
type Kinds = PropertyKinds<State>
type Counting = { readonly context: { count: number } }

const sumOf = ({ counter }: State) => counter.reduce((sum, { context }) => sum + context.count, 0)
const fine = ({ always }: Kinds) => ({ fine: always(() => true) })
const counted = (by: () => number) => assign({ count: ({ context }: Counting) => context.count + by() })
const adding = {
  guard: ({ context }: Counting) => context.count < 5,
  actions: [counted(() => 1), emit({ type: 'added' })],
}

/** Three nodes that count to 5. `machine` and `more` replace parts of their machine and of the protocol. */
const counters = (properties: (kinds: Kinds) => object, machine: object = {}, more: object = {}): Protocol =>
  protocol({
    name: 'Counters',
    nodes: {
      counter: {
        machine: createMachine({ context: { count: 0 }, on: { add: adding }, ...machine } as never),
        count: 3,
      },
    },
    inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
    properties,
    ...more,
  } as never) as unknown as Protocol

/** Writes a checkpoint of the first levels with one hidden value, and continues it with another one. */
async function resumed(declared: Protocol, before: number, afterwards: number, more: CheckOptions = {}) {
  const options = { ...more, checkpoint }
  fs.rmSync(checkpoint, { force: true })
  hidden.set(hidden, before)
  const forgotten = new ForgottenOrders(nodesOf(declared).map(({ id }) => id))
  const { search, checkpoints } = await Exploration.begin(declared, options, forgotten, false, now())
  search.pauseAbove = 100
  pure(() => search.run(now, Number.POSITIVE_INFINITY))
  await checkpoints.end('seconds', 0)
  hidden.set(hidden, afterwards)
  return check(declared, options)
}

const stopping = { guard: ({ context }: Counting) => context.count < 5, actions: counted(() => 1) }

/** Protocols that the hidden value 2 violates in an early level, and 99 does not. */
const changedProperties: { readonly [kind: string]: Protocol } = {
  'an invariant': counters(({ always }) => ({ it: always((state) => sumOf(state) !== value()) })),
  'a step property': counters(({ step }) => ({ it: step((_, next) => sumOf(next) !== value()) })),
  'a property of stuck states': counters(({ quiescent }) => ({ it: quiescent((state) => sumOf(state) !== value()) }), {
    initial: 'on',
    on: {},
    states: { on: { on: { add: stopping }, after: { 1: 'off' } }, off: {} },
  }),
  'a counter that means other numbers': counters(
    ({ always }) => ({ it: always(({ counter }) => counter.every(({ context }) => context.count !== 2)) }),
    { on: { add: { guard: ({ context }: Counting) => context.count < 5 * value(), actions: counted(value) } } },
  ),
}

for (const [kind, declared] of Object.entries(changedProperties)) {
  test(`${kind} is judged again`, async () => {
    for (const [before, afterwards, verdict] of [
      [99, 2, 'violated'],
      [2, 99, 'holds'],
    ] as const) {
      const { properties, statistics } = await resumed(declared, before, afterwards, { complete: true })
      const fresh = await check(declared, { complete: true })
      assert.equal(properties.it.verdict, verdict)
      assert.deepEqual(properties.it.trace?.steps, fresh.properties.it.trace?.steps)
      assert.deepEqual(
        [statistics.distinct, statistics.generated],
        [fresh.statistics.distinct, fresh.statistics.generated],
      )
    }
    assert.equal((await resumed(declared, 99, 2)).verdict, 'violated')
  })
}

test('a state that was passed decides `reachable`', async () => {
  const declared = counters(({ reachable }) => ({ it: reachable((state) => sumOf(state) === value()) }))
  assert.equal((await resumed(declared, 99, 2)).verdict, 'holds')
})

test('a bound that admits other states is refused, and the same one is not', async () => {
  const bounds = [
    ({ counter }: State) => counter[0].context.count < value(),
    ({ counter, messages }: State) => messages.length + counter[0].context.count < value(),
  ]
  for (const within of bounds) {
    const declared = counters(fine, {}, { within })
    for (const other of [3, 5]) await assert.rejects(resumed(declared, 4, other), /its `within` admits other states/)
    const { statistics } = await resumed(declared, 4, 4)
    assert.deepEqual([statistics.distinct, statistics.generated], [144, (await check(declared)).statistics.generated])
  }
})

const greeting = (to: () => string) => ({
  on: { add: { ...stopping, actions: [counted(() => 1), send(to, { type: 'hi' })] } },
})

/** Protocols that take other steps with the hidden values 1 and 2. */
const changedSteps: { readonly [what: string]: Protocol } = {
  'a guard': counters(fine, {
    on: { add: { ...adding, guard: ({ context }: Counting) => context.count < 6 / value() } },
  }),
  'the receiver of a message': counters(
    fine,
    greeting(() => `counter${value()}`),
  ),
  'an initial message': counters(fine, { entry: send(() => `counter${value()}`, { type: 'hi' }) }),
  'a monitor': counters(({ monitor }) => ({
    it: monitor(
      createMachine({
        initial: 'fine',
        states: { fine: { on: { added: { guard: () => value() === 2, target: 'bad' } } }, bad: { tags: 'violation' } },
      }),
    ),
  })),
}

for (const [what, declared] of Object.entries(changedSteps)) {
  test(`${what} that has changed is refused`, () =>
    assert.rejects(resumed(declared, 1, 2, { inFlight: 3 }), /is of another protocol, .* had other steps/))
}

test('states at the limit on the depth are probed again', async () => {
  const declared = counters(fine, {
    on: { add: { ...adding, guard: ({ context }: Counting) => context.count < value() } },
  })
  const alone = { ...declared, nodes: { counter: { ...declared.nodes.counter, count: 1 } } }
  assert.equal((await resumed(alone, 2, 2, { depth: 3 })).verdict, 'holds')
  assert.equal((await resumed(alone, 2, 3, { depth: 3 })).verdict, 'unknown')
})
