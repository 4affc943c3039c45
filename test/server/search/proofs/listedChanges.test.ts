import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { broadcast, type Protocol, protocol, reply } from '../../../../protocols/model/index.js'
import { test } from '../../../effort.js'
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
