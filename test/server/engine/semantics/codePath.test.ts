/** Recorded code paths of steps: to follow a code path with another context and event gives the result of XState, or none. */
import assert from 'node:assert/strict'
import { after } from 'node:test'
import fc from 'fast-check'
import {
  type AnyStateMachine,
  and,
  assign,
  cancel,
  createMachine,
  emit,
  enqueueActions,
  not,
  or,
  raise,
  setup,
} from 'xstate'
import { clockOfNode, protocol, reply, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { LocalStepper, prepareMachine } from '../../../../server/engine/semantics/index.js'
import { follow, recordCodePath } from '../../../../server/engine/semantics/machine/codePaths/codePath.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { search } from '../../../oracles/reference/search.js'
import { Counts, seedOr } from '../../../seeded.js'

interface Given {
  readonly context: { readonly a: number; readonly b: string; readonly seen: readonly string[] }
  readonly event: { readonly type: string; readonly from: string; readonly n: number }
}
/** Additional arguments of functions in `enqueueActions`. */
interface Enqueue {
  readonly enqueue: ((action: unknown) => void) & { assign(assignment: unknown): void }
  readonly check: (guard: string) => boolean
}

const given = <R>(ask: (given: Given & Enqueue) => R) => ask as never

const config = {
  context: { a: 0, b: '', seen: [] },
  initial: 'one',
  states: {
    one: {
      on: {
        go: [
          { guard: given(({ context, event }) => context.a > event.n), target: 'two', actions: 'count' },
          {
            guard: 'odd',
            actions: ['note', reply({ type: 'odd' }), emit(given(({ event }) => ({ type: 'n', n: event.n })))],
          },
          {
            target: 'three',
            actions: send(
              'peer2',
              given(({ context }) => ({ type: 'sent', b: context.b })),
            ),
          },
        ],
        other: { guard: not('odd'), actions: 'count' },
        own: { actions: raise({ type: 'go' }) },
      },
    },
    two: {
      entry: enqueueActions(
        given(({ context, enqueue, check }) => {
          if (check('odd')) enqueue.assign({ b: 'odd' })
          enqueue(send(context.a % 2 ? 'peer2' : 'node1', { type: 'entered' }))
          enqueue.assign(given(({ context: now }) => ({ seen: [...now.seen, now.b] })))
        }),
      ),
      exit: assign({ a: 7 } as never),
      on: { go: 'three' },
    },
    three: {
      initial: { target: 'inside', actions: 'note' },
      states: { inside: {} },
      always: { guard: given(({ context }) => context.seen.length > 2), target: 'one' },
      on: { go: 'two' },
    },
  },
}
const implementations = {
  guards: { odd: given(({ event }) => event.n % 2 === 1) },
  actions: {
    count: assign(given(({ context }) => ({ a: context.a + 1 }))),
    note: assign({ seen: given(({ context, event }) => [...context.seen, event.from]) } as never),
  },
}

scaledTest('who follows a code path does what XState does, or does not say', () => {
  const counts = new Counts({ followed: effort(67, 311), left: effort(26, 137), unsaid: effort(27, 152) })
  const machine = prepareMachine(createMachine(config as never, implementations as never) as AnyStateMachine)
  const nodes = { node: ['node1'], peer: ['peer2'] }
  const stepper = new LocalStepper(machine, { id: 'node1', peers: [], nodes }, ['node1', 'peer2'])
  const initial = stepper.start({ id: 'node1', peers: [], nodes }).snapshot
  const context = fc.record({
    a: fc.nat(4),
    b: fc.constantFrom('x', 'y'),
    seen: fc.array(fc.constantFrom('node1', 'peer2'), { maxLength: 3 }),
  })
  const event = fc.record({
    type: fc.constantFrom('go', 'other', 'own'),
    from: fc.constantFrom('node1', 'peer2'),
    n: fc.nat(4),
  })
  const property = fc.property(
    fc.constantFrom('one', 'two', 'three'),
    fc.tuple(context, context),
    fc.tuple(event, event),
    (value, contexts, [first, other]) => {
      const [before, there] = contexts.map((context) => ({ ...machine.resolveState({ value, context }), children: {} }))
      const codePath = recordCodePath(stepper, before as never, first)
      if (!codePath) return counts.add('unsaid')
      const second = { ...other, type: first.type }
      const end = follow(stepper, codePath, there!.context, second)
      if (!end) return counts.add('left')
      counts.add('followed')
      const { snapshot, sent, observed, synced } = stepper.step(there as never, second, [])
      assert.deepEqual(end, { context: snapshot.context, sent, observed, synced })
      assert.deepEqual(snapshot.value, stepper.step(before as never, first, []).snapshot.value)
    },
  )
  assert.equal(initial.value, 'one')
  counts.draw(property, { seed: seedOr(20261122) })
})

test('a code path is followed only if it enqueues the same timers', async () => {
  const machine = setup({
    types: { context: {} as { n: number; rung: string } },
    guards: { small: ({ context }) => context.n < 90, fifth: ({ context }) => context.n % 5 === 0 },
    actions: { stop: cancel('bell') },
  }).createMachine({
    context: { n: 0, rung: '' },
    on: {
      next: {
        guard: and(['small', or([not('fifth'), ({ context }) => context.rung === ''])]),
        actions: enqueueActions(({ context: { n }, enqueue }) => {
          enqueue.assign({ n: n + 1, rung: '' })
          if (n % 7 > 0) enqueue('stop')
          if (n % 7 > 1) enqueue.raise({ type: `ring.${n % 2}`, ...(n % 3 === 0 && { n }) }, { id: 'bell', delay: 10 })
        }),
      },
      'ring.*': { actions: assign({ rung: ({ event }) => `${event.type} ${event.n}` }) },
    },
  })
  const bells = protocol({
    name: 'bells',
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'next' }, max: 'unbounded' }] },
  })
  const { distinct, generated } = (await check(bells, { threads: 1 })).statistics
  const reference = search(bells)
  assert.deepEqual([distinct, generated], [reference.distinct, reference.generated])
})

// The reference leaves its clock behind, and later tests of this process expect the real one.
after(() => Reflect.deleteProperty(globalThis, clockOfNode))
