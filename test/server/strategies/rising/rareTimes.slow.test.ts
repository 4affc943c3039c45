/** Rules that apply only on few dates or at few ages: a check must never miss them and say `holds`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, emit, setup } from 'xstate'
import {
  type Message,
  type PropertyKinds,
  type Protocol,
  protocol,
  readClock,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { clockStart } from '../../../../server/common/wording/times.js'
import { check } from '../../../../server/engine/checker/check.js'

interface Context {
  /** Time of the first step. */
  readonly at: number
  /** Goes from 0 to 3, again and again. */
  readonly turn: number
}

type Rule = (now: number, context: Context) => boolean

const day = 24 * 60 * 60 * 1000
const lease = 700
const isBackupTime = (time: number) => time % day < 1000

/** Tests its rule every 10 ms. */
const machineOf = (rule: Rule) =>
  setup({ types: { context: {} as Context }, delays: { rest: 10 } }).createMachine({
    context: { at: 0, turn: 0 },
    initial: 'waiting',
    states: {
      waiting: {
        after: {
          rest: [
            { guard: ({ context }) => rule(readClock(), context), target: 'found' },
            {
              target: 'waiting',
              reenter: true,
              actions: assign(({ context: { at, turn } }) => ({ at: at || readClock(), turn: (turn + 1) % 4 })),
            },
          ],
        },
      },
      found: {},
    },
  })

const waiting = (rule: Rule) =>
  protocol({
    name: 'waiting',
    nodes: { node: { machine: machineOf(rule) } },
    timing: synchronous({ delta: 10, skew: 0, horizon: 50 }),
    properties: ({ always }) => ({ 'it waits forever': always(({ node: [node] }) => !node.matches('found')) }),
  })

/** Checks a protocol whose rule applies at last, but not within the limit on states. */
async function isNoticed(protocol: Protocol): Promise<void> {
  const { properties, assumptions } = await check(protocol, { states: 100 })
  const [{ verdict }] = Object.values(properties)
  assert.notEqual(verdict, 'holds')
  assert.match(assumptions.join('\n'), /^states also differ in the time since the start/m)
}

const rules: { [name: string]: Rule } = {
  'a second of each day, in a function': isBackupTime,
  'an hour of each day': (now) => new Date(now).getUTCHours() === 3,
  'one moment': (now) => now === clockStart + 123_450,
  'a moment of each cycle whose length is a product': (now) => now % (lease * 13) === 7 * lease,
  'a short span of ages': (now, { at }) => now - at > 5000 && now - at <= 5010,
  'one age': (now, { at }) => now - at === 3 * lease,
  'a second of each day, in one state': (now, { turn }) => turn === 2 && isBackupTime(now),
  'the remembered time': (_, { at }) => at % day === 12_340,
}

for (const [name, rule] of Object.entries(rules)) {
  test(`a rule for ${name}`, () => isNoticed(waiting(rule) as unknown as Protocol))
}

test('a machine that adds, subtracts and compares times has no such rule', async () => {
  const rule: Rule = (now, { at }) => at > 0 && now - at > 30 && now < at + 20
  const { properties, statistics, assumptions } = await check(waiting(rule))
  assert.equal(properties['it waits forever'].verdict, 'holds')
  assert.ok(statistics.complete)
  assert.match(assumptions.join('\n'), /^the date makes no difference, nor does the age of times older than 50 ms/m)
})

const idle = waiting(() => false)
const state = ({ node: [node] }: { node: readonly { clock: number }[] }) => isBackupTime(node.clock)
const properties: { [name: string]: (kinds: PropertyKinds<never>) => object } = {
  always: ({ always }) => ({ p: always((now) => !state(now)) }),
  step: ({ step }) => ({ p: step((_, after) => !state(after)) }),
}
for (const [kind, make] of Object.entries(properties)) {
  test(`a rule for a second of each day in a property: ${kind}`, () =>
    isNoticed(idle.with({ properties: make as never }) as unknown as Protocol))
}

test('a rule for a second of each day in a monitor', () => {
  const sender = setup({ delays: { rest: 10 } }).createMachine({
    initial: 'waiting',
    states: {
      waiting: {
        after: { rest: { target: 'waiting', reenter: true, actions: emit(() => ({ type: 'seen', at: readClock() })) } },
      },
    },
  })
  const monitor = setup({ types: { events: {} as { type: 'seen'; at: number } } }).createMachine({
    initial: 'calm',
    states: {
      calm: { on: { seen: { guard: ({ event }) => isBackupTime(event.at), target: 'alarmed' } } },
      alarmed: { tags: 'violation' },
    },
  })
  return isNoticed(
    protocol({
      name: 'emitting',
      nodes: { node: { machine: sender } },
      timing: synchronous({ delta: 10, skew: 0 }),
      properties: ({ monitor: monitored }) => ({ calm: monitored(monitor) }),
    }) as unknown as Protocol,
  )
})

test('a rule for a second of each day in a message', () => {
  const sender = setup({ delays: { rest: 10 } }).createMachine({
    initial: 'waiting',
    states: {
      waiting: {
        after: {
          rest: { target: 'waiting', reenter: true, actions: send('to1', () => ({ type: 'time', at: readClock() })) },
        },
      },
    },
  })
  const receiver = setup({ types: { events: {} as Message<{ type: 'time'; at: number }> } }).createMachine({
    initial: 'calm',
    states: {
      calm: { on: { time: { guard: ({ event }) => isBackupTime(event.at), target: 'alarmed' } } },
      alarmed: {},
    },
  })
  return isNoticed(
    protocol({
      name: 'sending',
      nodes: { from: { machine: sender }, to: { machine: receiver } },
      timing: synchronous({ delta: 10, skew: 0 }),
      properties: ({ always }) => ({ calm: always(({ to: [to] }) => !to.matches('alarmed')) }),
    }) as unknown as Protocol,
  )
})

test('an input that waits for a date', async () => {
  const asked = setup({ types: { events: {} as { type: 'ask' } } }).createMachine({
    initial: 'closed',
    states: { closed: { on: { ask: { guard: () => readClock() % 1000 === 70, target: 'open' } } }, open: {} },
  })
  const opening = protocol({
    name: 'opening hours',
    nodes: { node: { machine: asked } },
    inputs: { node: [{ event: { type: 'ask' }, max: 1 }] },
    timing: synchronous({ delta: 10, skew: 0 }),
    properties: ({ always }) => ({ 'it stays closed': always(({ node: [node] }) => node.matches('closed')) }),
  })
  const { properties } = await check(opening, { states: 50 })
  assert.equal(properties['it stays closed'].verdict, 'violated')
})
