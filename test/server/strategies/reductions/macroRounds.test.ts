/** A round of macro steps is repeated only if it has assumed something wrong, or if the next would keep far fewer states. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import { inTask, pure } from '../../../../server/engine/confinement/index.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { longTest, test } from '../../../effort.js'
import { searchedInMacroSteps } from './macroSearches.js'

interface Counted {
  readonly context: { readonly count: number }
  matches(state: string): boolean
}

/** Counts to `max`, and then goes to the state `late`. A single walk counts to 50 at most. */
const counter = (max: number, { early = {}, late = {}, atFirst = [] as unknown[] } = {}) =>
  createMachine({
    context: { count: 0 },
    initial: 'first',
    states: {
      first: { after: { 10: { target: 'early', actions: atFirst } }, on: early },
      early: {
        on: early,
        after: {
          10: [
            { guard: ({ context }: Counted) => context.count === max, target: 'late' },
            { target: 'early', reenter: true, actions: assign({ count: ({ context }) => context.count + 1 }) },
          ],
        },
      },
      late: { on: late },
      bad: {},
    },
  } as never)

const sending = { atFirst: [send('receiver1', { type: 'a' })] }
const withoutEffect = { a: { actions: assign({ count: ({ context }) => context.count }) } }

/** The invariant reads both counts, so counting is not lazy. */
async function searched(receiver: object, sender: object, order: 'fifo' | 'unordered') {
  const isFine = (node: Counted) => node.context.count >= 0 && !node.matches('bad')
  const declared = protocol({
    name: 'Rounds',
    nodes: { receiver: { machine: receiver }, sender: { machine: sender } },
    network: { order },
    properties: ({ always }: Record<string, (predicate: unknown) => unknown>) => ({
      fine: always(({ receiver, sender }: Record<string, Counted[]>) => [...sender, ...receiver].every(isFine)),
    }),
  } as never) as unknown as Protocol
  const search = () => searchedInMacroSteps(new Model(declared), { symmetry: [], patience: 0 }, 1_000_000)
  const { reductions, findings, states } = await inTask(() => pure(search))
  return { rounds: reductions!.macroSteps!.rounds, isViolated: findings.length > 0, states: states.size }
}

test('under fifo, a message that enables a transition is not taken for dead', async () => {
  const receiver = counter(60, { early: withoutEffect, late: { a: 'bad' } })
  const { rounds, isViolated } = await searched(receiver, counter(0, sending), 'fifo')
  assert.deepEqual({ rounds, isViolated }, { rounds: 1, isViolated: true })
})

test('under fifo, a dead message that is revived costs a round, unless its transition has no effect', async () => {
  const revived = await searched(counter(60, { late: { a: 'bad' } }), counter(0, sending), 'fifo')
  assert.deepEqual([revived.rounds, revived.isViolated], [2, true])
  const harmless = await searched(counter(60, { late: withoutEffect }), counter(0, sending), 'fifo')
  assert.deepEqual([harmless.rounds, harmless.isViolated], [1, false])
})

longTest('a round that meets many new local states is repeated only if that saves states', async () => {
  const [receiver, fewestStates] = [counter(1000), 1001 * 31]
  assert.deepEqual(await searched(receiver, counter(30), 'unordered'), {
    rounds: 1,
    isViolated: false,
    states: fewestStates,
  })
  // In a single round, the dead message would almost double the states.
  const { rounds, states } = await searched(receiver, counter(30, sending), 'unordered')
  assert.ok(rounds > 1)
  assert.ok(states < 1.75 * fewestStates, `${states} states`)
})
