/** Every pair of features is refused with its reason, or gives the verdicts of the reference. */

import assert from 'node:assert/strict'
import fs from 'node:fs'
import { assign, createMachine } from 'xstate'
import {
  type PropertyKinds,
  type Protocol,
  protocol,
  readClock,
  reply,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { inTask } from '../../../../server/engine/confinement/index.js'
import { startingFrom } from '../../../../server/engine/following/index.js'
import type { CheckOptions } from '../../../../server/engine/search/options.js'
import type { Feature } from '../../../../server/engine/search/plan.js'
import { longTest, test } from '../../../effort.js'
import { resumed } from '../../../oracles/laws/support/checkpoints.js'
import { replay } from '../../../oracles/reference/replay.js'
import { search } from '../../../oracles/reference/search.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { combinationTable, conflictOf, pairs } from './combinationTable.js'

/** Two clients fetch a ticket each. */
function ticketsWith(features: readonly Feature[]): Protocol {
  const has = (feature: Feature) => features.includes(feature)
  const client = createMachine({
    context: { ticket: 0 },
    initial: 'idle',
    states: {
      idle: { on: { go: { target: 'preparing', guard: () => !has('skew') || readClock() > 0 } } },
      preparing: { after: { 10: { target: 'waiting', actions: send('server1', { type: 'ask' }) } } },
      waiting: {
        on: {
          granted: {
            target: 'served',
            actions: assign(({ event }) => ({ ticket: event.ticket })),
          },
        },
      },
      served: {},
    },
  })
  const server = createMachine({
    context: { ticket: 1 },
    on: {
      ask: {
        // Partial-order reduction gives up on a machine that could count forever.
        guard: ({ context }) => has('growing') || context.ticket < 3,
        actions: [
          assign({ ticket: ({ context }) => context.ticket + 1 }),
          reply(({ context }) => ({ type: 'granted', ticket: context.ticket })),
        ],
      },
    },
  })
  const all = (state: string) => (view: AnyView) => view.client!.every((node) => node.matches(state as never))
  const when = (view: AnyView) => !view.client!.some((node) => node.matches('preparing' as never))
  return protocol({
    name: 'Tickets',
    nodes: { client: { machine: client, count: 2 }, server: { machine: server, count: 1 } },
    inputs: { client: [{ event: { type: 'go' }, max: 'unbounded', ...(has('when') && { when }) }] },
    ...(has('capacity') && { capacity: { server: { queue: 0 } } }),
    ...(has('connections') && {
      network: { order: 'fifo', connections: { between: [['client', 'server']], breaks: { max: 1 } } },
    }),
    ...(has('maxDown') && { faults: { crash: { max: 'unbounded', maxDown: 1, nodes: ['client'], restart: false } } }),
    ...(has('skew') && { timing: synchronous({ delta: 0, skew: 0, tick: 10 }) }),
    ...(has('prematureTimeouts') && { prematureTimeouts: 1 }),
    ...(has('growing') && { growing: { keys: ['ticket'] } }),
    properties: ({ always, reachable, eventually }: PropertyKinds<AnyView>) => ({
      unique: always(
        (view) => !all('served')(view) || view.client![0]!.context.ticket !== view.client![1]!.context.ticket,
      ),
      'never both served': always((view) => !all('served')(view)),
      'both wait': reachable(all('waiting')),
      ...(has('liveness') && { 'both served': eventually(all('served')) }),
    }),
  } as never)
}

function optionsWith(features: readonly Feature[]): CheckOptions {
  const has = (feature: Feature) => features.includes(feature)
  return {
    complete: true,
    ...((has('symmetry') || has('partialOrder')) && {
      reductions: { symmetry: has('symmetry'), partialOrder: has('partialOrder') },
    }),
    ...(has('checkpoint') && { checkpoint: 'never written' }),
    ...(has('fingerprints') && { storage: 'fingerprints' }),
    ...(has('depth-first') && { order: 'depth-first' }),
    ...(has('hunt') && {
      order: 'hunt',
      complete: false,
      states: 5000,
      only: ['unique', 'never both served', ...(has('liveness') ? ['both served'] : [])],
    }),
    ...(has('cluster') && { cluster: true }),
    ...(has('from') && { from: [{ input: 'go', at: 'client1' }] }),
  }
}

const larger: Feature[][] = [
  ['symmetry', 'partialOrder', 'checkpoint'],
  ['symmetry', 'partialOrder', 'fingerprints'],
  ['symmetry', 'partialOrder', 'checkpoint', 'fingerprints'],
  ['symmetry', 'depth-first', 'checkpoint', 'fingerprints', 'when'],
]

for (const features of [...pairs, ...larger]) {
  const reason = conflictOf(features[0]!, features[1]!)
  const isLarge = features.some((each) => ['skew', 'connections', 'maxDown'].includes(each))
  const declare = reason || !isLarge ? test : longTest
  declare(`${features.join(' with ')} ${reason ? 'is refused' : 'agrees with the reference'}`, async () => {
    const [tickets, options] = [ticketsWith(features), optionsWith(features)]
    if (reason)
      return assert.rejects(check(tickets, options), ({ message }) =>
        message.endsWith(reason.replace('NAME', 'both served')),
      )
    const report = await (options.checkpoint
      ? resumed(await inTask(() => startingFrom(tickets, options)), 6, () => tickets, { ...options, states: undefined })
      : check(tickets, options))
    assert.ok(report)
    const expected = search(tickets).properties
    for (const [name, { verdict, trace }] of Object.entries(report.properties)) {
      const known = expected[name]!
      const isSampled = options.storage !== undefined || options.order === 'hunt'
      if (isSampled && (known.length === undefined || (name === 'both served' && !trace)))
        assert.equal(verdict, 'unknown', name)
      else assert.equal(verdict, known.verdict, name)
      if (trace) replay(tickets, trace)
    }
    const used = report.statistics.reductions
    for (const each of ['symmetry', 'partialOrder'] as const)
      assert.equal(used?.[each] !== undefined, features.includes(each))
  })
}

test('51 of the 83 pairs are accepted, as the manual says', () => {
  assert.deepEqual([pairs.filter(([a, b]) => !conflictOf(a, b)).length, pairs.length], [51, 83])
  const page = fs.readFileSync(new URL('../../../../../docs/large-models.md', import.meta.url), 'utf8')
  assert.ok(page.includes(combinationTable), 'Run `node out/test/server/engine/search/combinationTable.js`.')
})
