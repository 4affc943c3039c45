import assert from 'node:assert/strict'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type AnyStateMachine, and, assign, createMachine, or, raise } from 'xstate'
import { type Protocol, protocol, send, sync, synchronous } from '../../../../protocols/model/index.js'
import type { DoubtReport } from '../../../../server/common/report/doubt.js'
import { textOfReport } from '../../../../server/common/text/index.js'
import { check, checkWith } from '../../../../server/engine/checker/index.js'
import { mayReach } from '../../../../server/engine/code/graph/graph.js'
import { doubt } from '../../../../server/features/doubt/doubt.js'
import { Examiner } from '../../../../server/features/doubt/examiner.js'
import { withOnlyFault } from '../../../../server/features/doubt/variations.js'
import { longTest, test } from '../../../effort.js'

type Args = { context: { n: number } }
const mutantsOnly = { faults: false, wider: false, threads: 1, expect: [] }
const outcomes = ({ mutants }: DoubtReport) => Object.fromEntries(mutants.map(({ name, outcome }) => [name, outcome]))
const fits = (n: number) => n <= 2
const increment = assign(({ context }) => ({ n: context.n + 1 }))
const guards = {
  hasRoom: ({ context }: Args) => fits(context.n + 1),
  isSane: ({ context }: Args) => Number.isFinite(context.n),
}
const machineOf = (add: object, more = {}): AnyStateMachine =>
  createMachine({ context: { n: 0 }, on: { add }, ...more } as never, { guards, actions: { increment } } as never)
const tankOf = (machine: AnyStateMachine, max = 3): Protocol =>
  protocol({
    name: 'Tank',
    nodes: { tank: { machine } },
    inputs: { tank: [{ event: { type: 'add' }, max }] },
    properties: ({ always }) => ({ fits: always(({ tank }) => fits(tank[0].context.n)) }),
  }) as never
const machine = machineOf({ guard: and(['isSane', 'hasRoom']), actions: 'increment' })
const withoutRoom = 'tank: any state on add without guard hasRoom'

test('mutants change the machine, but not a property that shares its helper', async () => {
  const stages: unknown[] = []
  const report = await doubt(tankOf(machine), { ...mutantsOnly, progress: ({ stage }) => stages.push(stage?.doing) })
  assert.deepEqual(outcomes(report), {
    'tank: any state on add without guard isSane': 'survived',
    'tank: fits with < for n <= 2': 'survived',
    'tank: any state on add without increment': 'survived',
    [withoutRoom]: 'killed',
  })
  assert.equal(report.mutants[0].text, 'It is never false here.')
  assert.ok(stages.includes('doubting'))
  assert.equal(report.mutants[0].code, '({ context }) => Number.isFinite(context.n)')
  assert.match(textOfReport('doubt', report), /^✗ The check misses 3 mutants · .* - \({ context }\) => Number/s)
  const written = report.mutants.map(({ place }) => {
    const [, file, line, column] = /^(.*):(\d+):(\d+)$/.exec(place!)!
    return readFileSync(file.startsWith('file:') ? new URL(file) : file, 'utf8')
      .split('\n')
      [Number(line) - 1].slice(Number(column) - 1)
  })
  assert.match(written[1], /^n <= 2/)
})

test('probes do not lead to the mutants, through which a check would read the whole engine', () => {
  const tank = tankOf(machine)
  const { mutator } = new Examiner(tank)
  const probed = mutator.probed(tank, new Set(), undefined)
  assert.ok(!mayReach([probed], ({ value }) => mutator.mutants.some((mutant) => mutant === value)))
})

test('nor does a mutant lead to the arguments of the latest send', async () => {
  const tank = tankOf(machineOf({ actions: send(() => 'tank1', { type: 'added' }) }))
  await check(tank)
  const { mutator } = new Examiner(tank)
  const copy = mutator.mutated(tank, undefined, undefined)
  assert.ok(!mayReach([copy], ({ value }) => Object.hasOwn(value, 'self')))
})

test('every complete check names the guards that are never false at a transition', async () => {
  const report = await check(tankOf(machine))
  assert.deepEqual(report.vacuity.neverFalse, ['tank: isSane in any state on add'])
  assert.match(textOfReport('check', report), /never false: isSane in any state on add \(tank\)/)
  assert.equal((await check(tankOf(machine), { depth: 2 })).vacuity.neverFalse, undefined)
})

longTest('`expect` notices a new survivor, and a name that is out of date', async () => {
  const withNames = (expect: string[]) => doubt(tankOf(machine), { ...mutantsOnly, expect })
  const first = await withNames([])
  const names = first.mutants.slice(0, 3).map(({ name }) => name)
  const stale = await withNames([...names, withoutRoom])
  assert.deepEqual([first.asExpected, (await withNames(names)).asExpected, stale.asExpected], [false, true, false])
  assert.deepEqual(stale.stale, [withoutRoom])
})

test('a bound that hides a mutant, or a real mistake, is named', async () => {
  const options = { ...mutantsOnly, wider: true }
  const { mutants } = await doubt(tankOf(machine, 2), options)
  assert.deepEqual(
    [mutants[0].name, mutants[0].outcome, mutants[0].raise],
    [withoutRoom, 'narrow', 'inputs.tank[0].max: 3'],
  )
  const most = 0
  const wrong = tankOf(machineOf({ actions: 'increment' })).with({
    within: ({ tank }) => tank[0].context.n - 1 <= most,
  })
  const report = await doubt(wrong, options)
  assert.match(
    textOfReport('doubt', report),
    /breaks the protocol\n +tank\[0\].context.n - 1 <= 1: "fits" is violated in 3 steps/,
  )
})

test('the actions of an initial transition are left out', async () => {
  const drain = assign({ n: -1 })
  const drained = machineOf(
    { actions: 'increment' },
    { initial: { target: 'open', actions: drain }, states: { open: {} } },
  )
  assert.equal(outcomes(await doubt(tankOf(drained), mutantsOnly))['tank: initial without assign n'], 'killed')
})

test('the budgets of joins and leaves are raised', async () => {
  const tap = createMachine({ entry: send('tank1', { type: 'add' }) })
  const fed = tankOf(machineOf({ actions: 'increment' })).with({
    nodes: { tap: { machine: tap } },
    inputs: { tank: [] },
    membership: { join: { max: 1, nodes: ['tap'] }, leave: { max: 2, nodes: ['tap'] } },
  })
  const { bounds } = await doubt(fed, { ...mutantsOnly, wider: true })
  assert.deepEqual(
    bounds.map(({ name, outcome }) => [name, outcome]),
    [
      ['membership.join.max: 2', 'breaks'],
      ['membership.leave.max: 3', 'holds'],
    ],
  )
})

test('an undeclared fault comes with its trace, and a declared one that never happens is named', async () => {
  const tap = createMachine({ entry: [send('tank1', { type: 'add' }), send('tank1', { type: 'add' })] })
  const fed = tankOf(machineOf({ actions: 'increment' })).with({
    nodes: { tap: { machine: tap } },
    inputs: { tank: [] },
    faults: { partition: { max: 1, nodes: ['tank1'] } },
  })
  const report = await doubt(fed, { ...mutantsOnly, faults: true })
  const { faults, impossibleFaults } = report
  assert.deepEqual(
    [faults[0].name, faults[0].outcome, faults[0].trace?.steps.length],
    ['one duplicated message', 'breaks', 3],
  )
  assert.equal(faults.find(({ name }) => name === 'one lost message')?.outcome, 'holds')
  assert.deepEqual(
    impossibleFaults.map(({ fault }) => fault),
    ['partition'],
  )
  assert.match(
    textOfReport('doubt', report),
    /faults that never happen\s+partition \(halves\): it needs 2 nodes, and has 1/,
  )
})

longTest('a fault that is tried alone is tried with exact clocks', async () => {
  const tap = createMachine({ initial: 'shut', states: { shut: { after: { 100: 'open' } }, open: {} } })
  const statesOf = async (drift: number, isAlone: boolean) => {
    const timing = synchronous({ delta: 0, drift, tick: 10 })
    const examiner = new Examiner(tankOf(machine, 0).with({ nodes: { tap: { machine: tap, count: 2 } }, timing }))
    const variation = examiner.variations.findIndex(({ name }) => name === 'one partition')
    return (await examiner.examine({ variation, isAlone, options: { only: ['fits'], threads: 1 } })).distinct!
  }
  const exact = await statesOf(0, false)
  assert.equal(await statesOf(0.2, true), exact)
  assert.ok((await statesOf(0.2, false)) > exact)
})

longTest('slower messages are tried alone with exact clocks, too', () => {
  const timing = synchronous({ delta: 0, drift: 0.2, tick: 10 })
  const drifting = tankOf(machine, 0).with({ nodes: { tank: { count: 2 } }, timing })
  assert.deepEqual(withOnlyFault(drifting, 'messages that take up to 10 ms').timing, { ...timing, delta: 10, drift: 0 })
})

longTest('a fault that the declared ones bury in states is found alone, with the whole limit', async () => {
  const pinger = createMachine({ entry: Array.from({ length: 7 }, (_, n) => send('counter1', { type: 'ping', n })) })
  const counter = createMachine({
    context: { n: 0 },
    on: { ping: { actions: assign({ n: ({ context }) => context.n + 1 }) } },
  })
  const pings = protocol({
    name: 'Pings',
    nodes: { pinger: { machine: pinger }, counter: { machine: counter } },
    properties: ({ always }) => ({ 'at most seven': always(({ counter }) => counter[0].context.n <= 7) }),
  })
  const lossy = pings.with({ network: { loss: 'unbounded' } })
  const { faults } = await doubt(lossy, { threads: 1, states: 300, wider: false })
  assert.equal(faults.find(({ name }) => name === 'one duplicated message')!.outcome, 'breaks')
})

test('the limit on states also limits the random runs of a mutant without end', async () => {
  const pinger = createMachine({
    initial: 'on',
    states: { on: { after: { 10: { target: 'on', reenter: true } }, entry: send('tank1', { type: 'add' }) } },
  })
  const endless = tankOf(machineOf({ actions: 'increment' }), 0).with({
    nodes: { pinger: { machine: pinger } },
    properties: ({ always }) => ({ fits: always(({ tank }) => tank[0].context.n >= 0) }),
  })
  const runsOf = async (untilViolation: boolean) =>
    (await checkWith({ untilViolation }, endless, { states: 11_000, threads: 1 })).established!.randomRuns
  assert.ok(2 * (await runsOf(true)) < (await runsOf(false)))
})

test('a sync() and a durable key are left out, and one run kills both', async () => {
  const stored = tankOf(machineOf({ actions: ['increment', sync()] }), 1).with({
    nodes: { tank: { durable: ['n'] } },
    faults: { crash: { max: 1 }, storage: { sync: 'explicit' } },
    properties: ({ step }) => ({ kept: step((was, is) => is.tank[0].context.n >= was.tank[0].context.n) }),
  })
  const report = await doubt(stored, mutantsOnly)
  assert.equal(outcomes(report)['tank: any state on add without sync()'], 'killed')
  assert.equal(outcomes(report)['tank: n is not durable'], 'killed')
  assert.equal(report.statistics.replayed, 1)
})

test('members of an `or` are forced false, also in a child machine', async () => {
  const child = machineOf({}, { always: { guard: or(['hasRoom', () => false]), actions: 'increment' } })
  const all = outcomes(
    await doubt(
      tankOf(createMachine({ context: { n: 0 }, invoke: { src: 'pump' } }, { actors: { pump: child } })),
      mutantsOnly,
    ),
  )
  assert.equal(all['tank.pump: any state always without guard hasRoom'], 'survived')
  assert.equal(all['tank.pump: any state always without guard hasRoom or a condition'], 'killed')
})

longTest('a mutant that loops is killed, and one with endless states is undecided', async () => {
  function next(n: number): number {
    let result = 0
    while (result !== n + 1) result++
    return result
  }
  const looping = machineOf({ guard: 'hasRoom', actions: assign(({ context }) => ({ n: next(context.n) })) })
  const endless = tankOf(looping, 'unbounded' as never).with({
    properties: ({ always }) => ({ any: always(() => true) }),
  })
  const all = outcomes(await doubt(endless, { ...mutantsOnly, states: 50 }))
  assert.equal(all['tank: next with true for result !== n + 1'], 'killed')
  assert.equal(all[withoutRoom], 'undecided')
})

longTest('a mutant whose context doubles in every microstep is stopped', async () => {
  const double = assign(({ context }) => ({ list: [...context.list, ...context.list] }))
  const growing = machineOf(
    {},
    { context: { n: 0, list: [0] }, always: { guard: 'hasRoom', actions: ['increment', double] } },
  )
  assert.equal(
    outcomes(await doubt(tankOf(growing), mutantsOnly))['tank: any state always without guard hasRoom'],
    'undecided',
  )
})

test('mutants neither run effects nor fill the caches of the original', async () => {
  const launched: number[] = []
  const launch = () => void launched.push(1)
  const cache: Record<number, boolean> = {}
  const guard = ({ context: { n } }: Args) => (cache[n] ??= n < 3)
  const armed = tankOf(
    machineOf([
      { guard: () => false, actions: launch },
      { guard: and(['hasRoom', guard as never]), actions: 'increment' },
    ]),
  )
  await doubt(armed.with({ nodes: { tank: { runs: ['launch'] } } }), mutantsOnly)
  assert.deepEqual(launched, [])
  assert.deepEqual(cache, { 0: true, 1: true })
})

test('what an interruption cuts is undecided, and a check that fails is refused', async () => {
  const report = await doubt(tankOf(machine), { ...mutantsOnly, ...stoppedAfterCheck() })
  assert.deepEqual(new Set(Object.values(outcomes(report))), new Set(['undecided']))
  assert.deepEqual([report.statistics.isCut, report.asExpected], [true, false])
  await assert.rejects(
    doubt(tankOf(machineOf({ actions: 'increment' }))),
    /hold before you doubt it: "fits" is violated/,
  )
  await assert.rejects(doubt(tankOf(machine), { expect: {} as never }), /expect .* must be a list/)
})

longTest('`expect` does not accept a mutant whose search was broken off', async () => {
  const tank = tankOf(machine)
  const expect = new Examiner(tank).mutator.mutants.map(({ name }) => name)
  assert.equal((await doubt(tank, { ...mutantsOnly, ...stoppedAfterCheck(), expect })).asExpected, false)
})

test('mutants leave a cache alone that is nested, passed on, renamed or reached through `this`', async () => {
  type Cache = Record<number, number>
  const [nested, passed, renamed] = [{ inner: {} as Cache }, {} as Cache, { inner: {} as Cache }]
  const put = (cache: Cache, n: number) => (cache[n] ??= n)
  const owner = {
    inner: {} as Cache,
    put(n: number) {
      return put(this.inner, n)
    },
  }
  const actions = assign(({ context: { n } }) => {
    const { inner } = renamed
    nested.inner[n] = inner[n] = put(passed, n)
    return { n: owner.put(n) + 1 }
  })
  await doubt(tankOf(machineOf({ guard: 'hasRoom', actions })), mutantsOnly)
  // Only a mutant gets to 2. The check's own writes are undone, except in the one variable that counts as a tally.
  assert.deepEqual([nested.inner, passed, renamed.inner, owner.inner], [{}, {}, {}, { 0: 0, 1: 1 }])
})

test('a copy that behaves differently is refused', async () => {
  let latest = 0
  const hasRoom = () => latest < 2
  const guard = ({ context }: Args) => {
    latest = context.n
    return hasRoom()
  }
  await assert.rejects(doubt(tankOf(machineOf({ guard, actions: 'increment' })), mutantsOnly), /1 state instead of 3/)
})

test('a mutant that tries to write a file is undecided, and the doubt goes on', async () => {
  const file = join(tmpdir(), `doubt-${process.pid}`)
  const actions = assign(() => {
    writeFileSync(file, '')
    return {}
  })
  const all = outcomes(await doubt(tankOf(machineOf({ guard: () => false, actions })), mutantsOnly))
  assert.deepEqual([all['tank: any state on add without its guard'], existsSync(file)], ['undecided', false])
})

longTest('a mutant is killed by its own bug, but not by what the checker cannot model', async () => {
  const cases = [
    [assign(() => ({ coupons: new Set([{}, {}]) })), 'undecided'],
    [assign(() => ({ n: Math.random() })), 'undecided'],
    [assign(() => ({ callback: () => 1 })), 'undecided'],
    [assign(({ context }) => ({ n: context.missing.n })), 'killed'],
    [send('nobody1', { type: 'add' }), 'killed'],
    [raise({ type: 'add' }), 'killed'],
  ] as const
  for (const [index, [actions, outcome]] of cases.entries()) {
    const all = outcomes(await doubt(tankOf(machineOf({ guard: () => false, actions })), mutantsOnly))
    assert.equal(all['tank: any state on add without its guard'], outcome, `case ${index}`)
  }
})

test('an action that `effects` or `timers` names is left out at one site, and the names stay valid', async () => {
  const pour = () => {}
  const entry = raise({ type: 'idle' }, { id: 'pause', delay: 5 })
  const tank = tankOf(machineOf({ actions: [pour, pour] }, { entry, exit: 'spill' })).with({
    nodes: { tank: { effects: { pour: increment, spill: increment } } },
    timers: { pause: { max: 1 } },
    properties: ({ reachable }) => ({ fits: reachable(({ tank }) => tank[0].context.n === 2) }),
  })
  assert.deepEqual(outcomes(await doubt(tank, mutantsOnly)), {
    'tank: fits with < for n <= 2': 'survived',
    'tank: entry without raise idle': 'survived',
    'tank: exit without spill': 'survived',
    'tank: any state on add without pour': 'survived',
    'tank: any state on add without pour #2': 'survived',
  })
})

test('a check that ends at its witness calls no guard never false', async () => {
  const tank = tankOf(machine).with({
    properties: ({ reachable }) => ({ fits: reachable(({ tank }) => tank[0].context.n === 1) }),
  })
  const { mutants } = await doubt(tank, mutantsOnly)
  assert.equal(mutants.find(({ name }) => name === withoutRoom)?.text, 'Everything still holds.')
})

longTest('a bound is widened however it is written', async () => {
  const bounds: Record<string, (n: number) => boolean> = {
    '5 - n >= 3': (n) => 5 - n >= 4,
    '5 - n < 3': (n) => !(5 - n < 4),
    'n > 2': (n) => !(n > 1),
    '2 >= n': (n) => 1 >= n,
    '-n >= -2': (n) => -n >= -1,
  }
  for (const [name, isInside] of Object.entries(bounds)) {
    const tank = tankOf(machineOf({ actions: 'increment' }), 'unbounded' as never).with({
      within: ({ tank }) => isInside(tank[0].context.n),
    })
    const report = await doubt(tank, { ...mutantsOnly, wider: true })
    assert.deepEqual(
      report.bounds.map((bound) => [bound.name, bound.outcome]),
      [[name, 'breaks']],
    )
  }
})

test('an action that runs only beyond the bound is tried there', async () => {
  const tank = tankOf(
    machineOf([{ guard: 'hasRoom', actions: 'increment' }, { actions: [assign({ n: 0 }), 'increment'] }]),
    2,
  )
  const all = outcomes(await doubt(tank, { ...mutantsOnly, wider: true }))
  assert.equal(all['tank: any state on add #2 without assign n'], 'narrow')
})

test('a guard is not placed in another machine that has the same keys', () => {
  const lineOf = (machine: AnyStateMachine) =>
    Number(new Examiner(tankOf(machine)).mutator.mutants[0].place()!.text.split(':').at(-2))
  const first = createMachine({ on: { add: { guard: () => true } } })
  const second = machineOf({ guard: () => false })
  assert.equal(lineOf(second), lineOf(first) + 1)
})

test('an attempt without the bound on messages keeps the other bounds', async () => {
  const tap = createMachine({ on: { open: { actions: [1, 2, 3].map(() => send('tank1', { type: 'add' })) } } })
  const outcomeWithin = async (most: number) => {
    const fed = tankOf(machineOf({ actions: 'increment' })).with({
      nodes: { tap: { machine: tap } },
      inputs: { tank: [], tap: [{ event: { type: 'open' }, max: 1 }] },
      within: ({ tank, messages }) => tank[0].context.n <= most && messages.length <= 1,
    })
    return (await new Examiner(fed).examine({ options: { only: ['fits'], reductions: 'none' } })).outcome
  }
  assert.deepEqual([await outcomeWithin(1), await outcomeWithin(3)], ['holds', 'violated'])
})

function stoppedAfterCheck(): Parameters<typeof doubt>[1] {
  const stop = new AbortController()
  return { signal: stop.signal, progress: ({ stage }) => stage?.doing === 'doubting' && stop.abort() }
}

test('a mutant runs the plain actions that its original runs', async () => {
  const assertFits = ({ context }: Args) => {
    if (context.n > 1) throw new Error('It is full.')
  }
  const asserting = tankOf(machineOf({ guard: 'hasRoom', actions: [assertFits, 'increment'] }))
  const report = await doubt(asserting, mutantsOnly)
  assert.equal(outcomes(report)[withoutRoom], 'killed')
  assert.equal(outcomes(report)['tank: any state on add without increment'], 'survived')
})
