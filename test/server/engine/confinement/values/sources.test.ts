/** Times, ids and random numbers in a check. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { assign, createMachine, emit } from 'xstate'
import { protocol, type Role, synchronous, type Timing } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { withRepeatableIds } from '../../../../../server/runtime/execution/modules/packages.js'
import { longTest, test } from '../../../../effort.js'

/** Nodes that draw a value and keep it, twice. @returns the report, and the lists that all nodes have at one moment */
async function drawn(draw: () => unknown, role: Partial<Role> = {}, more: { timing?: Timing } = {}) {
  const machine = createMachine({
    types: { context: {} as { all: unknown[] } },
    context: { all: [] },
    on: { draw: { actions: assign({ all: ({ context }) => [...context.all, draw()] }) } },
  })
  const lists = new Map<string, unknown[]>()
  const report = await check(
    protocol({
      name: 'sources',
      nodes: { p: { machine, count: role.count, now: role.now, random: role.random } },
      inputs: { p: [{ event: { type: 'draw' }, max: 2 }] },
      ...more,
      properties: ({ always }) => ({
        any: always(({ p }) => {
          const all = p.flatMap(({ context }) => context.all)
          return lists.set(all.join(), all).size > 0
        }),
      }),
    }),
    { states: 1000 },
  )
  assert.equal(report.verdict, 'holds')
  return { assumptions: report.assumptions, lists: [...lists.values()].filter(({ length }) => length === 2) }
}

const { v4 } = withRepeatableIds('uuid', { v4: () => 'real' }) as { v4(): string }

test('a node gets the same UUIDs, wherever they come from', async () => {
  const { lists } = await drawn(() => crypto.randomUUID())
  for (const draw of [() => randomUUID(), v4]) assert.deepEqual((await drawn(draw)).lists, lists)
  assert.deepEqual([randomUUID().length, v4()], [36, 'real'])
})

test('no two nodes have the same id', async () => {
  const { lists } = await drawn(() => crypto.randomUUID(), { count: 2 })
  assert.ok(lists.length > 1 && lists.every(([one, other]) => one !== other))
})

test('an id that has left a node does not come again after a crash', async () => {
  const machine = createMachine({ on: { go: { actions: emit(() => ({ type: 'made', id: crypto.randomUUID() })) } } })
  const judge = createMachine({
    types: { context: {} as { seen: string[] }, events: {} as { type: 'made'; id: string } },
    context: { seen: [] },
    initial: 'fine',
    states: {
      fine: {
        on: {
          made: [
            { guard: ({ context, event }) => context.seen.includes(event.id), target: 'twice' },
            { actions: assign({ seen: ({ context, event }) => [...context.seen, event.id] }) },
          ],
        },
      },
      twice: { tags: 'violation' },
    },
  })
  const { verdict } = await check(
    protocol({
      name: 'ids',
      nodes: { p: { machine } },
      inputs: { p: [{ event: { type: 'go' }, max: 3 }] },
      faults: { crash: { max: 1 } },
      properties: ({ monitor }) => ({ once: monitor(judge) }),
    }),
  )
  assert.equal(verdict, 'holds')
})

test('with `now`, time stands still, and the report says so', async () => {
  const { lists, assumptions } = await drawn(() => `${Date.now()} ${new Date().toISOString()}`, { now: 5 })
  assert.deepEqual(lists, [Array(2).fill('5 1970-01-01T00:00:00.005Z')])
  assert.ok(assumptions.includes('Date.now() in p always returns 5'))
})

longTest('with clocks, the present time is that of the node', async () => {
  const timing = synchronous({ delta: 1, skew: 0, horizon: 1 })
  for (const draw of [() => Date.now(), () => new Date()]) {
    const { lists } = await drawn(draw, {}, { timing })
    assert.ok(lists.some(([first, second]) => Number(second) - Number(first) === 1))
  }
})

test('a check tries each of the declared random numbers', async () => {
  const { lists, assumptions } = await drawn(() => Math.random(), { random: [0, 0.5] })
  assert.deepEqual(lists.map(String).sort(), ['0,0', '0,0.5', '0.5,0', '0.5,0.5'])
  assert.ok(assumptions.includes('Math.random() in p returns 0 or 0.5'))
})

test('distinct random numbers make distinct ids', async () => {
  for (const draw of [
    () => Math.random().toString(36).slice(2, 8),
    () => crypto.getRandomValues(new Uint8Array(6)).join(),
  ]) {
    const { lists, assumptions } = await drawn(draw, { random: 'distinct', count: 2 })
    assert.match(assumptions.join('\n'), /distinct numbers, so other orders of them are not tried/)
    assert.ok(lists.length > 1 && lists.every(([one, other]) => one !== other))
  }
})

test('without an option, the refusal has one to paste', async () => {
  await assert.rejects(
    drawn(() => Date.now()),
    /`now: 1e12`.*skew: 0/s,
  )
  await assert.rejects(
    drawn(() => Math.random()),
    /choose.*toss.*`random: \[0, 0\.99\]`/s,
  )
})
