/**
 * The order in which Sets, Maps and objects are filled: a search keeps it if a result depends on it, and ignores it
 * otherwise.
 */

import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test } from 'node:test'
import { assign, emit, setup } from 'xstate'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/check.js'
import { Walk } from '../../../../server/tools/explorer/walk.js'

type Guest = 'ann' | 'bob' | 'cat'
const guests: readonly Guest[] = ['ann', 'bob', 'cat']

/** Operations on a line of guests, for different collections. */
interface Line<T> {
  readonly empty: T
  joined(line: T, guest: Guest): T
  first(line: T): Guest | undefined
  left(line: T, guest: Guest): T
  has(line: T, guest: Guest): boolean
}

const inSet: Line<ReadonlySet<Guest>> = {
  empty: new Set(),
  joined: (line, guest) => new Set(line).add(guest),
  first: (line) => line.values().next().value,
  left: (line, guest) => new Set([...line].filter((other) => other !== guest)),
  has: (line, guest) => line.has(guest),
}

const inSpreadSet: Line<ReadonlySet<Guest>> = {
  ...inSet,
  joined: (line, guest) => new Set([...line, guest]),
  first: ([guest]) => guest,
}

const inMap: Line<ReadonlyMap<Guest, { readonly asks: number }>> = {
  empty: new Map(),
  joined: (line, guest) => new Map(line).set(guest, { asks: 1 }),
  first: (line) => line.keys().next().value,
  left(line, guest) {
    const rest = new Map(line)
    rest.delete(guest)
    return rest
  },
  has: (line, guest) => line.has(guest),
}

const inObject: Line<{ readonly [G in Guest]?: true }> = {
  empty: {},
  joined: (line, guest) => ({ ...line, [guest]: true }),
  first: (line) => Object.keys(line)[0] as Guest | undefined,
  left: (line, guest) => Object.fromEntries(Object.entries(line).filter(([other]) => other !== guest)),
  has: (line, guest) => guest in line,
}

/** A list, whose order always counts. The other collections are compared with it. */
const inList: Line<readonly Guest[]> = {
  empty: [],
  joined: (line, guest) => [...line, guest],
  first: ([guest]) => guest,
  left: (line, guest) => line.filter((other) => other !== guest),
  has: (line, guest) => line.includes(guest),
}

const inPairs: Line<readonly ReadonlySet<Guest>[]> = {
  empty: [new Set()],
  joined: ([line], guest) => [inSet.joined(line!, guest)],
  first: ([line]) => inSet.first(line!),
  left: ([line], guest) => [inSet.left(line!, guest)],
  has: ([line], guest) => line!.has(guest),
}

const inCopies: Line<ReadonlySet<Guest>> = {
  ...inSet,
  joined: (line, guest) => structuredClone(line as Set<Guest>).add(guest),
  first: (line) => [...structuredClone(line)][0],
}

/** Counters with lines of guests, who come in any order and are served one after the other. */
function counterWith<T>(line: Line<T>, count = 1, max = 1) {
  const counter = setup({
    types: {
      context: {} as { line: T; served: readonly Guest[] },
      events: {} as { type: 'come'; guest: Guest } | { type: 'serve' },
    },
  }).createMachine({
    context: { line: line.empty, served: [] },
    on: {
      come: { actions: assign({ line: ({ context, event }) => line.joined(context.line, event.guest) }) },
      serve: {
        guard: ({ context }) => line.first(context.line) !== undefined,
        actions: assign(({ context }) => {
          const guest = line.first(context.line)!
          return { line: line.left(context.line, guest), served: [...context.served, guest] }
        }),
      },
    },
  })
  return protocol({
    name: 'counter',
    nodes: { counter: { machine: counter, count } },
    inputs: {
      counter: [
        ...guests.slice(0, 2).map((guest) => ({ event: { type: 'come' as const, guest }, max })),
        { event: { type: 'serve' as const }, max },
      ],
    },
    properties: ({ always, reachable }) => ({
      'ann is served first': always(({ counter }) =>
        counter.every(({ context }) => context.served[0] !== 'bob' || !line.has(context.line, 'ann')),
      ),
      'bob is served first': always(({ counter }) =>
        counter.every(({ context }) => context.served[0] !== 'ann' || !line.has(context.line, 'bob')),
      ),
      'nobody is served': reachable(({ counter }) => counter.every(({ context }) => context.served.length === 0)),
    }),
  })
}

const keptText = /order of Sets, Maps and the keys of objects/
const isKept = (report: CheckReport) => report.assumptions.some((text) => keptText.test(text))
const verdicts = (report: CheckReport) =>
  Object.fromEntries(Object.entries(report.properties).map(([name, { verdict }]) => [name, verdict]))

for (const [name, line] of Object.entries({ inSet, inSpreadSet, inMap, inObject, inPairs, inCopies })) {
  test(`a line of guests ${name}: who came first is served first`, async () => {
    const wanted = counterWith(line as Line<unknown>) as Protocol
    const ways: CheckOptions[] = [{}, { threads: 2 }, { order: 'depth-first' }, { storage: 'fingerprints' }]
    for (const options of ways) {
      const report = await check(wanted, { ...options, complete: true })
      const found = verdicts(report)
      assert.equal(found['ann is served first'], 'violated', JSON.stringify(options))
      assert.equal(found['bob is served first'], 'violated', JSON.stringify(options))
      assert.ok(isKept(report))
    }
  })
}

/** Two counters with lines of guests. A counter, a monitor and an abstract machine read the first guest of a line. */
function twoCountersWith<T>(line: Line<T>) {
  const counter = setup({
    types: {
      context: {} as { line: T; next: Guest | undefined; told: Guest | undefined },
      events: {} as { type: 'come'; guest: Guest } | { type: 'tell' } | { type: 'told'; line: T },
      emitted: {} as { type: 'asked'; line: T },
    },
  }).createMachine({
    context: { line: line.empty, next: undefined, told: undefined },
    on: {
      come: { actions: assign({ line: ({ context, event }) => line.joined(context.line, event.guest) }) },
      tell: {
        actions: [
          emit(({ context }) => ({ type: 'asked' as const, line: context.line })),
          send('counter2', ({ context }) => ({ type: 'told', line: context.line })),
        ],
      },
      told: { actions: assign({ told: ({ event }) => line.first(event.line) }) },
    },
  })
  const door = setup({}).createMachine({
    entry: ['counter1', 'counter2'].flatMap((to) =>
      guests.slice(0, 2).map((guest) => send(to, { type: 'come', guest } as const)),
    ),
  })
  const watcher = setup({
    types: { context: {} as { lines: readonly T[] }, events: {} as { type: 'asked'; line: T } },
  }).createMachine({
    context: { lines: [] },
    initial: 'fine',
    states: {
      fine: {
        on: {
          asked: [
            { guard: ({ event }) => line.first(event.line) === 'bob' && line.has(event.line, 'ann'), target: 'wrong' },
          ],
        },
      },
      wrong: { tags: 'violation' },
    },
  })
  const abstract = setup({ types: { events: {} as { type: 'ann' } } }).createMachine({
    initial: 'nobody',
    states: { nobody: { on: { ann: 'ann' } }, ann: {}, bob: {} },
  })
  return protocol({
    name: 'two counters',
    nodes: { counter: { machine: counter, count: 2, durable: ['line'] }, door: { machine: door } },
    inputs: { counter: [{ event: { type: 'tell' }, max: 1 }] },
    faults: { crash: { max: 1, nodes: ['counter1'] }, storage: { sync: 'explicit' } },
    within: ({ counter: [, { context }] }) => line.first(context.line) !== 'bob' || context.told === undefined,
    properties: ({ always, step, eventually, monitor, refines }) => ({
      'the same is first': always(
        ({ counter: [{ context: one }, { context: other }] }) =>
          !guests.slice(0, 2).every((guest) => line.has(one.line, guest) && line.has(other.line, guest)) ||
          line.first(one.line) === line.first(other.line),
      ),
      'nobody pushes in': step(({ counter: [, before] }, { counter: [, after] }) =>
        [undefined, line.first(after.context.line)].includes(line.first(before.context.line)),
      ),
      'ann comes to be first': eventually(({ counter: [, { context }] }) => line.first(context.line) === 'ann'),
      'bob is not told before ann': always(({ counter: [, { context }] }) => context.told !== 'bob'),
      'bob is never before ann': monitor(watcher),
      'only ann is first': refines(abstract, {
        events: [{ type: 'ann' }],
        map: ({ counter: [, { context }] }) => ({ value: line.first(context.line) ?? 'nobody', context: {} }) as never,
      }),
    }),
  })
}

test('what hangs on an order is judged as with lists: messages, properties, observations, mappings, bounds, storage', async () => {
  const run = async (line: Line<unknown>) => {
    const report = await check(twoCountersWith(line) as Protocol, { complete: true })
    const { distinct, generated, depth, outside } = report.statistics
    const lengths = Object.values(report.properties).map(({ trace }) => trace?.steps.length)
    return { verdicts: verdicts(report), lengths, distinct, generated, depth, outside }
  }
  const wanted = await run(inList as Line<unknown>)
  assert.equal(wanted.verdicts['nobody pushes in'], 'holds')
  for (const line of [inSet, inSpreadSet, inMap, inObject, inPairs, inCopies]) {
    assert.deepEqual(await run(line as Line<unknown>), wanted)
  }
})

test('a search that was interrupted goes on as it was, orders kept or forgotten', async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-notebook-orders-'))
  try {
    for (const wanted of [counterWith(inSet, 3, 3), electionWith(mereVotes['an object'], 11)] as Protocol[]) {
      const checkpoint = path.join(folder, wanted.name)
      const whole = await check(wanted, { complete: true })
      const part = await check(wanted, { complete: true, checkpoint, seconds: 0.0001 })
      assert.ok(part.statistics.distinct < whole.statistics.distinct)
      const rest = await check(wanted, { complete: true, checkpoint })
      assert.deepEqual(verdicts(rest), verdicts(whole))
      assert.deepEqual(rest.assumptions, whole.assumptions)
      assert.equal(rest.statistics.distinct, whole.statistics.distinct)
    }
  } finally {
    fs.rmSync(folder, { recursive: true })
  }
})

test('symmetry is refused where something hangs on an order, with the reason', async () => {
  const wanted = counterWith(inSet, 2) as Protocol
  await assert.rejects(check(wanted, { reductions: { symmetry: true } }), /refused: .*order of a Set/)
})

/** Operations on the votes of members, for different collections. */
interface Votes<T> {
  readonly none: T
  with(votes: T, from: string): T
  count(votes: T): number
}

/** Members vote, and the chair counts the votes. */
function electionWith<T>(votes: Votes<T>, members = 4) {
  const member = setup({ types: { events: {} as { type: 'ask' } } }).createMachine({
    initial: 'idle',
    states: { idle: { always: { target: 'voted', actions: send('chair1', { type: 'vote' }) } }, voted: {} },
  })
  const chair = setup({
    types: { context: {} as { votes: T }, events: {} as { type: 'vote'; from: string } },
  }).createMachine({
    context: { votes: votes.none },
    on: { vote: { actions: assign({ votes: ({ context, event }) => votes.with(context.votes, event.from) }) } },
  })
  return protocol({
    name: 'election',
    nodes: { chair: { machine: chair }, member: { machine: member, count: members } },
    properties: ({ always, reachable }) => ({
      'no vote too many': always(({ chair: [{ context }] }) => votes.count(context.votes) <= members),
      'all votes': reachable(({ chair: [{ context }] }) => votes.count(context.votes) === members),
    }),
  })
}

const mereVotes = {
  'a copied Set': {
    none: new Set(),
    with: (votes: ReadonlySet<string>, from: string) => new Set(votes).add(from),
    count: (votes: ReadonlySet<string>) => votes.size,
  },
  'a spread Set': {
    none: new Set(),
    with: (votes: ReadonlySet<string>, from: string) => new Set([...votes, from]),
    count: (votes: ReadonlySet<string>) => [...votes].length,
  },
  'a Map': {
    none: new Map(),
    with: (votes: ReadonlyMap<string, true>, from: string) => new Map(votes).set(from, true),
    count: (votes: ReadonlyMap<string, true>) => [...votes.values()].filter(Boolean).length,
  },
  'an object': {
    none: {},
    with: (votes: object, from: string) => ({ ...votes, [from]: true }),
    count: (votes: object) => Object.keys(votes).length,
  },
}

for (const [name, votes] of Object.entries(mereVotes)) {
  test(`votes in ${name} are a mere set: states are not told apart by their order`, async () => {
    const wanted = electionWith(votes as Votes<unknown>) as Protocol
    const report = await check(wanted)
    assert.equal(report.statistics.distinct, 2 ** 4)
    assert.ok(!isKept(report))
    assert.deepEqual(new Set(Object.values(verdicts(report))), new Set(['holds']))
    const walk = new Walk(wanted)
    const { trace } = report.properties['all votes']!
    assert.equal(walk.follow(trace!), trace!.steps.length, 'its traces can be followed')
    const reduced = await check(wanted, { reductions: { symmetry: true } })
    assert.equal(reduced.statistics.distinct, 5)
  })
}

test('nine votes are copied and counted without trying their orders', async () => {
  for (const votes of [mereVotes['an object'], mereVotes['a spread Set']]) {
    const report = await check(electionWith(votes as Votes<unknown>, 9) as Protocol, { states: 600 })
    assert.deepEqual([report.statistics.distinct, report.verdict], [2 ** 9, 'holds'])
  }
})

test('the report names the line that depends on an order', async () => {
  for (const line of [inSet, inSpreadSet, inObject]) {
    const { assumptions } = await check(counterWith(line as Line<unknown>) as Protocol)
    const [, file, number] = /reads this order \((.*):(\d+):\d+\)/.exec(assumptions.join('\n'))!
    const source = fs.readFileSync(file.startsWith('file:') ? new URL(file) : file, 'utf8')
    assert.match(source.split('\n')[Number(number) - 1], /^\s*first: /)
  }
})
