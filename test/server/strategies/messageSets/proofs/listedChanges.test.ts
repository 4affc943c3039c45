import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { broadcast, type Protocol, protocol, reply } from '../../../../../protocols/model/index.js'
import { test } from '../../../../effort.js'
import { searchedProofs } from './searchedProofs.js'

const phase = (to: string) => assign({ phase: to }) as never

const coordinator = createMachine({
  context: { yes: new Set<string>() },
  initial: 'asking',
  states: {
    asking: {
      entry: broadcast({ type: 'prepare' }, { to: 'bank' }) as never,
      on: { yes: { actions: assign({ yes: ({ context, event }) => new Set(context.yes).add(event.from) }) } },
      always: { guard: ({ context }) => context.yes.size === 2, target: 'telling' },
    },
    telling: { entry: broadcast({ type: 'commit' }, { to: 'bank' }) as never },
  },
})

const bank = createMachine({
  context: { phase: 'working' },
  after: { 10: { guard: ({ context }) => context.phase === 'working', actions: phase('aborted') } },
  on: {
    prepare: {
      guard: ({ context }) => context.phase === 'working',
      actions: [phase('prepared'), reply({ type: 'yes' }) as never],
    },
    commit: { actions: phase('committed') },
  },
})

test('a proof lists the changes that some run makes, and no others', () => {
  const commit = protocol({
    name: 'Two-phase commit',
    nodes: { coordinator: { machine: coordinator }, bank: { machine: bank, count: 2 } },
    properties: ({ step }) => ({
      final: step((before, after) =>
        before.bank.every(
          ({ context }, i) => context.phase !== 'committed' || after.bank[i].context.phase === 'committed',
        ),
      ),
    }),
  })
  const [{ fact }] = searchedProofs(commit as unknown as Protocol).proved.get('final')!.reasons
  assert.deepEqual(fact.kind === 'changes' && fact.changes.map((change) => change.join(' → ')).sort(), [
    'prepared → committed',
    'working → aborted',
    'working → prepared',
  ])
})

test('a change that needs a message twice is not listed if the network has no duplicates', () => {
  const count = assign({ count: ({ context }) => context.count + 1 }) as never
  const counting = protocol({
    name: 'Counting',
    nodes: {
      sender: { machine: createMachine({ entry: broadcast({ type: 'add' }, { to: 'counter' }) as never }) },
      counter: {
        machine: createMachine({
          context: { count: 0 },
          on: { add: { guard: ({ context }) => context.count < 2, actions: count } },
        }),
      },
    },
    properties: ({ step }) => ({
      grows: step((before, after) => after.counter[0].context.count >= before.counter[0].context.count),
    }),
  })
  const textsOf = (declared: unknown) =>
    searchedProofs(declared as Protocol)
      .proved.get('grows')!
      .reasons.map(({ text }) => text)
  assert.deepEqual(textsOf(counting), ['A counter never changes `count` once it is `2`.'])
  assert.deepEqual(textsOf(counting.with({ network: { duplication: 'unbounded' } })), [
    'A counter changes `count` only from `0` to `1` or from `1` to `2`.',
  ])
})
