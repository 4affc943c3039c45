/** However a check ends as `unknown`, it says so in three short lines, and its next step leads to a verdict. */
import '../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, raise, setup } from 'xstate'
import { fromAsync, service } from '../../../../protocols/library/index.js'
import { choose, type Protocol, protocol, send, synchronous } from '../../../../protocols/model/index.js'
import { largePartsOf } from '../../../../server/audits/advice/parts/largeParts.js'
import { unfinished } from '../../../../server/common/report/obstacles.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { briefReportText } from '../../../../server/common/text/briefReport.js'
import { reportText } from '../../../../server/common/text/report.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { linesOf, unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import { SearchRunner } from '../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../../server/strategies/extensions.js'

/** Nodes that count their inputs, and begin again at `period`. */
const counters = (period: number, count = 1) =>
  protocol({
    name: 'Counters',
    nodes: {
      counter: {
        count,
        machine: setup({ types: { context: {} as { total: number } } }).createMachine({
          context: { total: 0 },
          on: { add: { actions: assign({ total: ({ context }) => (context.total + 1) % period }) } },
        }),
      },
    },
    inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
    properties: ({ always, reachable, stabilizes }) => ({
      natural: always(({ counter }) => counter.every(({ context }) => context.total >= 0)),
      small: always(({ counter }) => counter.every(({ context }) => context.total < 2)),
      seven: reachable(({ counter }) => counter.some(({ context }) => context.total === 7)),
      stays: stabilizes(({ counter }) => counter.every(({ context }) => context.total >= 0)),
    }),
  })

const [wheels, vast, endless] = [counters(4, 3), counters(4, 12), counters(Number.POSITIVE_INFINITY)]
const bounded = endless.with({ within: ({ counter }) => counter.every(({ context }) => context.total <= 4) })

const sink = createMachine({ initial: 'even', states: { even: { on: { job: 'odd' } }, odd: { on: { job: 'even' } } } })
const beats = protocol({
  name: 'Beats',
  nodes: {
    heart: {
      machine: createMachine({
        initial: 'on',
        states: { on: { after: { 10: { target: 'on', reenter: true, actions: send('sink1', { type: 'job' }) } } } },
      }),
    },
    sink: { machine: sink },
  },
  properties: ({ stabilizes }) => ({ up: stabilizes(({ sink: [one] }) => one.up) }),
})

const spin = raise({ type: 'spin' }, { delay: 0 })
const spinning = protocol({
  name: 'Spinning',
  nodes: {
    top: { machine: createMachine({ entry: spin, on: { spin: { actions: spin } } }) },
    alarm: { machine: createMachine({ initial: 'set', states: { set: { after: { 20: 'rung' } }, rung: {} } }) },
  },
  timing: synchronous({ delta: 10 }),
  properties: ({ eventually }) => ({ rings: eventually(({ alarm: [one] }) => one.matches('rung')) }),
})

const senders = protocol({
  name: 'Senders',
  nodes: {
    source: { machine: createMachine({ on: { go: { actions: send('sink1', { type: 'job' }) } } }), count: 6 },
    sink: { machine: sink },
  },
  inputs: { source: [{ event: { type: 'go' }, max: 10 }] },
  properties: ({ stabilizes }) => ({ drains: stabilizes(({ messages }) => messages.length === 0) }),
})

const disk = service(
  { files: new Set<string>() },
  { list: (state) => state.files.size, write: (state, name: string) => void state.files.add(name) },
)
const writer = fromAsync(
  { disk },
  async ({ disk }, _event, id) => {
    for (let round = 0; round < 3; round++) await disk.write(`${id}-${await disk.list()}`)
  },
  { atStart: true },
)
const writers = protocol({
  name: 'Writers',
  nodes: { disk: { machine: disk }, writer: { machine: writer, count: 4 } },
  properties: ({ always }) => ({ few: always(({ disk }) => disk[0].context.files.size <= 12) }),
})

const checked = (model: object, options: CheckOptions) => check(model as Protocol, { threads: 1, ...options })
const safety = { only: ['natural'] }

interface Case {
  readonly report: () => Promise<CheckReport>
  /** For each cause, its three lines. */
  readonly says: readonly RegExp[]
  /** The check after the step has been taken. */
  readonly next?: () => Promise<CheckReport>
}

const cases: Record<string, Case> = {
  'the limit on states': {
    report: () => checked(wheels, { ...safety, states: 40 }),
    says: [/^No violation in 40 states, to depth \d+\. The state limit was reached\.\n.*\nSet `states: 100_000`/],
    next: () => checked(wheels, { ...safety, states: 100_000 }),
  },
  'the limit on time': {
    report: () => checked(vast, { ...safety, seconds: 0.01, reductions: 'none' }),
    says: [/The time limit was reached\.\n.*\nSet `seconds: 10`/],
  },
  'the limit on memory': {
    report: () => checked(vast, { ...safety, memory: 1_000_000, storage: 'exact', reductions: 'none' }),
    says: [/The memory limit was reached\.\n.*\nSet `memory: 10_000_000`/],
  },
  'the limit on depth': {
    report: () => checked(wheels, { ...safety, depth: 7 }),
    says: [/\n`depth: 7` truncates some runs\.\nRemove `depth`/],
    next: () => checked(wheels, safety),
  },
  'the limit on messages': {
    report: () => checked(senders, { inFlight: 1 }),
    says: [/\n`inFlight: 1` truncates some runs\.\nRemove `inFlight`/],
  },
  fingerprints: {
    report: () => checked(wheels, { ...safety, storage: 'fingerprints' }),
    says: [/same fingerprint.*\nRemove `storage: 'fingerprints'`/],
  },
  'an interruption': {
    report: () => checked(vast, { ...safety, signal: AbortSignal.abort() }),
    says: [/\nLet the check run longer\.$/],
  },
  'a growing value': {
    report: () => checked(endless, { only: ['natural', 'stays'], states: 300 }),
    says: [
      /infinite: `total` of `counter`.*\nCheck it `.with\({ within: \({ counter }\) => counter.every\(.* <= 100\) }\)`/,
      /infinite: `total` of `counter`.*\nNo smaller model is known\..*`expect: { stays: 'unknown' }`/,
    ],
    next: () => checked(bounded, safety),
  },
  'a growing network': {
    report: () => checked(beats, { states: 300 }),
    says: [/infinite: timer `10` piles up messages\.\nCheck it `.with\({ prematureTimeouts: 10 }\)`/],
    next: () => checked(beats.with({ prematureTimeouts: 10 }), { states: 300 }),
  },
  'a bound, beside a violation': {
    // With its strategies, the check would show that `stays` holds without the bound.
    report: () => checked(bounded, { reductions: 'none' }),
    says: [
      /^Not reached in 5 states inside the bound\.\n.*`total ≤ 4`\.\nWiden that bound\.$/,
      /\nThe bound `total ≤ 4` truncates runs.*\nCheck this property without that bound/,
    ],
  },
  'a bound on messages': {
    // A limit on messages keeps message sets from deciding it.
    report: () => checked(beats.with({ within: ({ messages }) => messages.length <= 2 }), { inFlight: 100 }),
    says: [/\nCheck this property without that bound/],
  },
  'the budget of a timer': {
    report: () => checked(beats.with({ timers: { 10: { max: 2 } } }), {}),
    says: [/\nRemove that budget from `timers`/],
  },
  walks: {
    report: () => checked(wheels, { ...safety, order: 'random', states: 20 }),
    says: [/^No violation in random walks through.*\n.*\nRemove `order`/],
  },
  'a hunt': {
    report: () => checked(wheels, { ...safety, order: 'hunt', states: 20 }),
    says: [/^No violation in [\d,]+ runs?\..*\n.*\nRemove `order`/],
  },
  'a hunt that is expected to find nothing': {
    report: () => checked(wheels, { ...safety, order: 'hunt', states: 20, expect: { natural: 'unknown' } }),
    says: [/^No violation in [\d,]+ runs?\..*\n.*only some runs.*\nNothing to change/],
  },
  'a hunt that finds another violation': {
    report: () => checked(wheels, { only: ['natural', 'small'], order: 'hunt' }),
    says: [/\nCheck this one alone: add `only: \['natural'\]`/],
  },
  'a sender that nothing reads': {
    report: () => checked(senders, { states: 12_000 }),
    says: [/the sender of `job`, which nothing reads\.\nNo smaller model is known\./],
  },
  'time that stands still': {
    report: () => checked(spinning, {}),
    says: [/time stands still.*\nGive one of these steps a delay/],
  },
  'a limit without properties': {
    report: () => checked(wheels.with({ properties: () => ({}) }), { states: 40 }),
    says: [/^Searched 40 states/],
  },
}

for (const [name, { report: run, says, next }] of Object.entries(cases)) {
  test(`three lines of at most 100 characters: ${name}`, async () => {
    const report = await run()
    const brief = briefReportText(report, { ...plainLayout, verbose: false })
    const summaries = unknownSummaries(report).map(linesOf)
    assert.equal(summaries.length, says.length)
    summaries.forEach((lines, index) => {
      assert.match(lines.join('\n'), says[index])
      for (const line of lines) assert.ok(line.length <= 100, line)
      const { extent, cause, step } = unknownSummaries(report)[index]
      assert.ok(brief.includes(`\n  ${extent}\n  Cause: ${cause}\n  Next: ${step}`), brief)
    })
    for (const { advice } of report.limits) assert.ok(!brief.includes(advice), brief)
    if (next) assert.equal((await next()).verdict, 'holds')
  })
}

test('the rest is in the whole report, and a stored report without hints has its three lines, too', async () => {
  const report = await checked(wheels, { ...safety, states: 40 })
  assert.match(reportText(report), /Next: Set `states: 100_000`.*Raise `states` above 40.*`order: 'hunt'`/s)
  const stored = { ...report, limits: report.limits.map(({ hints: _, ...limit }) => limit) }
  assert.deepEqual(unknownSummaries(stored), unknownSummaries(report))
})

test('an id inside a string is named, without the states in which it was found', async () => {
  await assert.rejects(checked(writers, { reductions: { symmetry: true } }), {
    message: /^The reduction `symmetry` is refused: writer puts an id into a string, such as “writer\d-0”\./,
  })
})

test('liveness with a lasting crash is not sent to fewer nodes than a majority, nor to symmetry if counters rise', async () => {
  const crashing = writers.with({
    faults: { crash: { max: 1, restart: false } },
    properties: ({ infinitelyOften }) => ({ again: infinitelyOften(() => true) }),
  })
  const small = await checked(crashing, { states: 50 })
  const obstacles: CheckReport['obstacles'] = [{ search: 'growing', reason: unfinished }]
  const large = { ...small, estimate: undefined, limits: [{ ...small.limits[0], value: 1_000_000 }], obstacles }
  const { cause, step } = unknownSummaries(large).find(({ names }) => names.includes('again'))!
  assert.match(cause, /^Counters rise without end/)
  assert.doesNotMatch(step, /count: 2/)
})

test('a large model gets no untried step, but a cause that the author can remove', async () => {
  const small = await checked(writers, { states: 50 })
  const large = { ...small, estimate: undefined, limits: [{ ...small.limits[0], value: 1_000_000 }] }
  const said = (obstacles: CheckReport['obstacles']) => linesOf(unknownSummaries({ ...large, obstacles })[0]).slice(1)
  const step = "No smaller model is known. To accept this in CI, add `expect: { few: 'unknown' }`."
  const reason = 'writer puts an id into a string'
  assert.deepEqual(said([{ search: 'symmetry', reason }]), [`No symmetry: ${reason}.`, step])
  assert.doesNotMatch(said([{ search: 'symmetry', reason: unfinished }])[0], /symmetry/)
})

test('the JSON has the gain of a Set for a list only if its positions do not matter', async () => {
  const gainOfSet = async (next: (list: number[], item: number) => number[], start: number[] = []) => {
    const machine = setup({ types: { context: {} as { list: number[] } } }).createMachine({
      context: { list: start },
      on: { add: { actions: assign({ list: ({ context }) => next(context.list, choose(0, 1, 2)) }) } },
    })
    const model = protocol({
      name: 'List',
      nodes: { node: { machine } },
      inputs: { node: [{ event: { type: 'add' }, max: 4 }] },
      properties: ({ always }) => ({ short: always(({ node }) => node[0].context.list.length < 9) }),
    })
    const runner = await SearchRunner.begin(
      extensions,
      model as never,
      { threads: 1 },
      undefined,
      false,
      new Stopwatch(),
    )
    try {
      await runner.run()
      return largePartsOf(runner.search, undefined)?.parts.find(({ name }) => name === 'list')
    } finally {
      runner.close()
    }
  }
  const parts = [
    await gainOfSet((list, item) => [...list, item]),
    await gainOfSet((list, item) => (list[0] === 2 ? list : [...list, item])),
    await gainOfSet((dials, at) => dials.map((dial, index) => (index === at ? (dial + 1) % 3 : dial)), [0, 0, 0]),
  ]
  assert.deepEqual(
    parts.map((part) => part && 'asSet' in part),
    [true, false, false],
  )
})
