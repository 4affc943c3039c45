/** A check says what it has established: while it runs, when it is interrupted, and when an endless model ends it. */
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { assign, setup } from 'xstate'
import { type Protocol, protocol } from '../../../../protocols/model/index.js'
import { tracesOfReport } from '../../../../server/common/editor/outputTraces.js'
import type { CheckProgress } from '../../../../server/common/report/report.js'
import { briefReportText } from '../../../../server/common/text/briefReport.js'
import { reportText } from '../../../../server/common/text/report.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { establishedText } from '../../../../server/common/wording/established.js'
import { linesOf, unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import type { Attempt } from '../../../../server/engine/checker/attempts/attempt.js'
import { AttemptClock } from '../../../../server/engine/checker/attempts/clock.js'
import { CombinedProgress } from '../../../../server/engine/checker/attempts/progress.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { check, checkWith } from '../../../../server/engine/checker/check.js'
import { Terminal } from '../../../../server/frontends/terminal/terminal.js'
import { longTest, test } from '../../../effort.js'

const counter = (last: number) =>
  setup({ types: { context: {} as { epoch: number } } }).createMachine({
    context: { epoch: 0 },
    initial: 'on',
    states: {
      on: {
        after: {
          10: {
            guard: ({ context }) => context.epoch < last,
            target: 'on',
            reenter: true,
            actions: assign({ epoch: ({ context }) => context.epoch + 1 }),
          },
        },
      },
    },
  })

const epochs = (count: number, last = Number.POSITIVE_INFINITY) =>
  protocol({
    name: 'Epochs',
    nodes: { node: { machine: counter(last), count } },
    properties: ({ always }) => ({
      natural: always(({ node }) => node.every(({ context }) => context.epoch >= 0)),
      zero: always(({ node }) => node[0].context.epoch === 0),
    }),
  }) as unknown as Protocol

const progress: CheckProgress = {
  ...{ protocol: 'Epochs', distinct: 9, generated: 9, depth: 2, queue: 3, statesPerSecond: 4, memoryBytes: 1 },
  established: { properties: ['natural'], mishaps: 1, randomRuns: 20 },
}

test('the sentence has a count only where it says more', () => {
  const none = { properties: ['safe'], randomRuns: 0 }
  assert.equal(
    establishedText({ ...none, mishaps: 1, faults: 1, cuts: 3, randomRuns: 40_000 }),
    'No violation with at most 1 deviation, or with 3 cuts, or in 40,000 random runs.',
  )
  assert.equal(
    establishedText({ ...none, mishaps: 0, faults: 2 }),
    'No violation while nothing fails or is late, or with 2 faults.',
  )
  assert.equal(establishedText(none), undefined)
})

test('an interrupted check keeps what its progress has shown, and only for the open properties', async () => {
  const stop = new AbortController()
  let shown: CheckProgress['established']
  const report = await check(epochs(8), {
    threads: 1,
    signal: stop.signal,
    progress({ established, growing }) {
      if (established?.mishaps === undefined || !growing || shown) return
      shown = established
      stop.abort()
    },
  })
  const { properties, mishaps, randomRuns } = report.established!
  assert.deepEqual([shown!.properties, properties], [['natural'], ['natural']])
  assert.ok(mishaps! >= shown!.mishaps! && randomRuns >= shown!.randomRuns)
  // A bound comes first, if iterative deepening has had its turn by then.
  const [sentence] = linesOf(unknownSummaries(report)[0]).filter((line) => !line.startsWith('No violation for'))
  assert.match(sentence, /^No violation with.* random runs? \(.* timeouts\)\.$/)
  assert.ok(report.properties.natural.text.startsWith(sentence))
  assert.match(reportText(report), /Horizon: .*Not\s+varied: /s)
})

longTest('long runs end an endless model that the search is too shallow to notice, but no other check', async () => {
  const overdue = { thresholds: { ...thresholds, first: 100, few: 100, many: 200, portion: 2000, endlessSeconds: 0 } }
  const options = { only: ['natural'], threads: 1 }
  const { limits, growing, statistics } = await checkWith(overdue, epochs(8), options)
  assert.deepEqual([limits[0].limit, growing?.of], ['seconds', 'epoch of node'])
  assert.ok(statistics.distinct < thresholds.some)
  assert.equal(
    (await checkWith(overdue, epochs(8), { ...options, states: statistics.distinct + 1 })).limits[0].limit,
    'states',
  )
  assert.equal((await checkWith(overdue, epochs(3, 20), options)).verdict, 'holds')
})

longTest('a counter that a guard stops beyond the reach of the hunt does not end the check', async () => {
  const idle = ['macroSteps', 'symmetry', 'messageSets', 'mishaps', 'rising']
  const overdue = { thresholds: { ...thresholds, first: 10, few: 10, many: 20, large: 20, idle, endlessSeconds: 0 } }
  const verdictUpTo = async (last: number) => {
    const model = protocol({
      name: 'Capped',
      nodes: { node: { machine: counter(last) }, crowd: { machine: counter(1), count: 2 } },
      properties: ({ always }) => ({ natural: always(({ node }) => node[0].context.epoch >= 0) }),
    })
    return (await checkWith(overdue, model as unknown as Protocol, { threads: 1 })).verdict
  }
  assert.equal(await verdictUpTo(5000), 'holds')
  assert.equal(await verdictUpTo(Number.POSITIVE_INFINITY), 'unknown')
})

longTest('nor does a counter that rises with each of a limited number of restarts', async () => {
  const idle = ['macroSteps', 'symmetry', 'messageSets', 'mishaps', 'rising']
  const overdue = { thresholds: { ...thresholds, first: 10, few: 10, many: 20, large: 20, idle, endlessSeconds: 0 } }
  const machine = setup({ types: { context: {} as { epoch: number } } }).createMachine({
    context: { epoch: 0 },
    after: { 10: { actions: assign({ epoch: ({ context }) => context.epoch + 1 }) } },
  })
  const model = protocol({
    name: 'Incarnations',
    nodes: { node: { machine, durable: ['epoch'] } },
    faults: { crash: { max: 250 } },
    properties: ({ always }) => ({ natural: always(({ node }) => node[0].context.epoch >= 0) }),
  })
  assert.equal((await checkWith(overdue, model as unknown as Protocol, { threads: 1 })).verdict, 'holds')
})

test('the counts are repeated while no search reports, and an error of the callback fails the check', async () => {
  const counts: number[] = []
  const listen = ({ distinct }: CheckProgress) => {
    if (counts.push(distinct) > 1) throw new Error('from the callback')
  }
  const model = epochs(1)
  const attempt = {
    protocol: model,
    declared: model,
    thresholds,
    clock: new AttemptClock({}),
    options: { progress: listen },
  } as unknown as Attempt
  const joint = new CombinedProgress()
  const work = async () => {
    joint.begin(attempt)!(progress)
    joint.end(attempt)
    while (counts.length < 2) await sleep(10)
  }
  await assert.rejects(joint.withHeartbeat(attempt, work), /from the callback/)
  assert.deepEqual(counts, [9, 9])
})

test('the progress of a long check has what will end it', async () => {
  const endsBy = async (options: Attempt['options'], more: Partial<CheckProgress> = {}, earlySeconds = 0) => {
    let latest: CheckProgress | undefined
    const model = epochs(1)
    const attempt = {
      ...{
        protocol: model,
        declared: model,
        thresholds: { ...thresholds, earlySeconds, endlessSeconds: 1e6 },
        clock: new AttemptClock({}),
      },
      options: { ...options, progress: (now: CheckProgress) => (latest = now) },
    } as unknown as Attempt
    const joint = new CombinedProgress()
    await joint.withHeartbeat(attempt, async () => joint.begin(attempt)!({ ...progress, growing: undefined, ...more }))
    return latest!.endsBy && Object.keys(latest!.endsBy)
  }
  const growing = { of: 'epoch of node', unit: 'value', largest: 9 } as const
  assert.equal(await endsBy({ seconds: 60 }, {}, Number.POSITIVE_INFINITY), undefined)
  assert.deepEqual(await endsBy({}), [])
  assert.deepEqual(await endsBy({ order: 'hunt' }, { growing }), ['seconds'])
  assert.deepEqual(await endsBy({ seconds: 60, states: 99 }), ['seconds', 'states'])
  assert.deepEqual(await endsBy({}, { growing }), ['givingUp'])
  assert.deepEqual(await endsBy({ depth: 99 }, { growing }), [])
})

test('`folded` marks the report for the renderer', async () => {
  assert.equal((await check(epochs(1, 2), { folded: true })).repeated, true)
  assert.equal((await check(epochs(1, 2))).repeated, undefined)
})

test('a terminal prints the report so far once, then short lines, and erases all lines of progress', async () => {
  const stopped = await check(epochs(1, Number.POSITIVE_INFINITY), { depth: 1 })
  const after = (seconds: number) => ({ ...stopped, statistics: { ...stopped.statistics, seconds } })
  const [screen, log] = [true, false].map((isTTY) => {
    const written: string[] = []
    const output = { isTTY, columns: 60, write: (text: string) => written.push(text) }
    const terminal = new Terminal(output, output, false)
    for (const seconds of [3, 9, 20]) terminal.reportSoFar('a.md:1', after(seconds))
    terminal.progress({ ...progress, endsBy: {} })
    terminal.running('a.md:1', 10)
    terminal.line('done')
    return written
  })
  assert.match(log[0], /^a\.md:1: the check is still running\. So far:\nNo verdict yet on “/)
  assert.doesNotMatch(log[0], /\?|expected|Next|unknown/)
  assert.match(log[1], /^a\.md:1: running for 10 s; .*, 20 random runs\n$/)
  assert.deepEqual([log.length, screen[1].split('\n').length, screen[2].split('\x1b[A').length], [3, 3, 3])
})

test('a suspicion is shown with its run', async () => {
  // Their timers fire in any order, which multiplies the states.
  const crowd = { machine: counter(1), count: 16 }
  const model = protocol({
    name: 'Slow',
    nodes: { node: { machine: counter(5000) }, crowd },
    properties: ({ eventually }) => ({ late: eventually(({ node }) => node[0].context.epoch === 5000) }),
  })
  const report = await check(model, { states: 11_000, threads: 1 })
  assert.deepEqual(
    tracesOfReport(report).map(({ property, note }) => [property, note]),
    [['late', 'possibly stuck']],
  )
  assert.match(briefReportText(report, plainLayout), /“late” may be stuck in this run:/)
  assert.match(reportText(report), /Possibly stuck:/)
  const [{ stall, conditions, warning }] = report.suspicions!
  assert.match(stall!.text, /keep repeating, and keep changing `epoch`/)
  assert.match(String(conditions!.map(({ text }) => text)), /`context.epoch` \(\d+\) < /)
  assert.match(warning, /in each of 7 runs/)
})
