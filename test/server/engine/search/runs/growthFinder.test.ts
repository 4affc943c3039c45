import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign } from 'xstate'
import { type Machines, type Protocol, protocol, reply, send } from '../../../../../protocols/model/index.js'
import { pure } from '../../../../../server/engine/confinement/index.js'
import { GrowthFinder } from '../../../../../server/engine/search/runs/growthFinder.js'
import { fencedLock } from '../../../../models/fencedLock.js'
import { type Config, events, node, type Trap } from '../../../../trap.js'

function surveyed(model: Trap, work = 200_000): GrowthFinder {
  return pure(() => {
    const finder = new GrowthFinder(protocol<Machines, string>({ name: 'surveyed', ...model }) as Protocol)
    Array.from(finder.run(work))
    Array.from(finder.findBacklog())
    return finder
  })
}

function counterUpTo(most: number): Trap {
  const count = assign({ count: ({ context }) => Math.min(most, context.count + 1) })
  const a = node({ context: { count: 0 }, on: { count: { actions: count } } } as Config)
  return { nodes: { a }, inputs: { a: events('unbounded', 'count') } }
}

test('a value rises only if it has no ceiling', () => {
  const [endless, capped] = [Number.POSITIVE_INFINITY, 100].map((most) => surveyed(counterUpTo(most)).rises)
  assert.deepEqual([endless.growing.map(({ of }) => of), endless.counters?.keys], [['count of a'], ['count']])
  assert.deepEqual([capped.values, capped.growing, capped.capped], ['bounded', [], ['count of a']])
})

test('a value has no ceiling merely because its highest run has worked off a backlog', () => {
  const finder = pure(() => new GrowthFinder(fencedLock(true) as object as Protocol))
  pure(() => Array.from(finder.run(400_000)))
  assert.deepEqual([finder.rises.growing.map(({ of }) => of), finder.rises.capped], [['token of lock'], []])
})

/** A ticket rises only while the two outbid each other, which ends as soon as one of them is left in peace. */
const duel: Trap = {
  nodes: {
    a: node(
      {
        context: { ticket: 0 },
        initial: 'claiming',
        states: {
          claiming: {
            entry: [
              assign({ ticket: ({ context }) => context.ticket + 1 }),
              send('b1', ({ context }) => ({ type: 'claim', ticket: context.ticket })),
            ],
            on: {
              granted: { target: 'committing' },
              refused: { target: 'claiming', reenter: true, actions: assign({ ticket: ({ event }) => event.highest }) },
            },
          },
          committing: {
            entry: send('b1', ({ context }) => ({ type: 'commit', ticket: context.ticket })),
            on: {
              granted: 'done',
              refused: { target: 'claiming', actions: assign({ ticket: ({ event }) => event.highest }) },
            },
          },
          done: {},
        },
      } as Config,
      { count: 2 },
    ),
    b: node({
      context: { highest: 0 },
      on: {
        claim: {
          guard: ({ context, event }) => event.ticket > context.highest,
          actions: [assign({ highest: ({ event }) => event.ticket }), reply({ type: 'granted' })],
        },
        commit: {
          guard: ({ context, event }) => event.ticket === context.highest,
          actions: reply({ type: 'granted' }),
        },
        '*': { actions: reply(({ context }) => ({ type: 'refused', highest: context.highest })) },
      },
    } as Config),
  },
}

test('the growth probe finds a ticket that rises only in a duel, and knows its copy', () => {
  const { values, growing, copies } = surveyed(duel).rises
  assert.equal(values, 'endless')
  assert.deepEqual([growing.map(({ of }) => of).sort(), copies], [['highest of b', 'ticket of a'], ['highest of b']])
})

test('heartbeats pile up, and requests that wait for their answers do not', () => {
  const beating = { after: { 100: { target: 'on', reenter: true } }, entry: send('b1', { type: 'beat' }) }
  const { backlog } = surveyed({ nodes: { a: node({ initial: 'on', states: { on: beating } } as Config), b: node() } })
  assert.deepEqual([backlog?.of, backlog?.timer], ['b', '100'])
  assert.equal(surveyed(duel, 20_000).backlog, undefined)
})
