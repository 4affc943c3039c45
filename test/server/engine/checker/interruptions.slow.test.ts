/** Interrupts checks and simulations at many moments of their work. Counted work marks a moment, and no clock. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, enqueueActions } from 'xstate'
import { type Protocol, protocol, send, steady, workload } from '../../../../protocols/model/index.js'
import type { CheckProgress, CheckReport } from '../../../../server/common/report/report.js'
import { reportText } from '../../../../server/common/text/report.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { withOnlyProperties } from '../../../../server/engine/checker/attempts/attempt.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { check, checkWith } from '../../../../server/engine/checker/check.js'
import { isLateFor, now, pure } from '../../../../server/engine/confinement/index.js'
import { type CheckOptions, planOf } from '../../../../server/engine/search/index.js'
import { maxValuesPerStep } from '../../../../server/engine/search/schedules/slices.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { searchOf } from '../../strategies/searches.js'

const work = () => workDone.xstateRuns + workDone.expansions + workDone.simulatedEvents

/**
 * A signal that aborts when it is first read after a moment.
 *
 * @param isLate does the interrupted work find its grace used up?
 */
function signalWhen(hasCome: () => boolean, isLate = false): AbortSignal {
  const controller = new AbortController()
  let isAborted = false
  const get = () => {
    if (isAborted || !hasCome()) return isAborted
    isAborted = true
    controller.abort()
    while (isLate && !isLateFor(controller.signal));
    return true
  }
  return Object.defineProperty(controller.signal, 'aborted', { get })
}

function signalAfter(amount: number, isLate = false): AbortSignal {
  const start = work()
  return signalWhen(() => work() - start >= amount, isLate)
}

async function workOf<T>(task: () => Promise<T>): Promise<[number, T]> {
  const start = work()
  const result = await task()
  return [work() - start, result]
}

const wrapping = (size: number) =>
  protocol({
    name: 'It wraps',
    nodes: {
      clock: {
        machine: createMachine({
          context: { seq: 0 },
          initial: 'on',
          states: {
            on: {
              after: {
                100: {
                  target: 'on',
                  reenter: true,
                  actions: assign({ seq: ({ context }) => (context.seq + 1) % size }),
                },
              },
            },
          },
        }),
      },
    },
    properties: ({ always, step, eventually }) => ({
      small: always(({ clock }) => clock[0].context.seq < 3),
      rises: step((before, after) => after.clock[0].context.seq >= before.clock[0].context.seq),
      negative: eventually(({ clock }) => clock[0].context.seq < 0),
    }),
  })

const lengthOf = ({ trace }: CheckReport['properties'][string]) => trace?.part?.of ?? trace?.steps.length

test('a check that is interrupted at any moment keeps each violation that it has found', async () => {
  const size = 3000
  const options = { threads: 1, reductions: 'none' } as const
  const [total] = await workOf(() => check(wrapping(size), options))
  const cut = new Set<string>()
  for (let tenths = 1; tenths < 10; tenths++) {
    const report = await check(wrapping(size), { ...options, signal: signalAfter((total * tenths) / 10, true) })
    const { small, rises, negative } = report.properties
    assert.deepEqual([small.verdict, lengthOf(small)], ['violated', 3])
    assert.notEqual(negative.verdict, 'holds')
    if (report.statistics.complete) assert.equal(rises.verdict, 'violated')
    if (rises.verdict !== 'unknown') assert.equal(lengthOf(rises), size)
    for (const [name, { trace }] of Object.entries(report.properties)) {
      if (!trace?.part) continue
      cut.add(name)
      assert.deepEqual(trace.steps.at(-1)!.nodes.clock1.context, { seq: 0 })
      assert.match(reportText(report), /Of\s+3,000\s+steps\s+the\s+last\s+50/)
    }
  }
  assert.deepEqual([...cut].sort(), ['negative', 'rises'])
})

test('the machines repeat a long counterexample only once, and no progress report carries it', async () => {
  const size = 20_000
  const whole = wrapping(size)
  const wraps = { ...whole, properties: { rises: whole.properties.rises } } as unknown as Protocol
  const seen: CheckProgress[] = []
  const { xstateRuns } = workDone
  const report = await checkWith({ thresholds: { ...thresholds, earlySeconds: 0 } }, wraps, {
    threads: 1,
    reductions: 'none',
    progress: (now) => seen.push(now),
  })
  assert.equal(report.properties.rises.trace?.steps.length, size)
  // The search itself takes each step twice, and the gate takes it again.
  assert.ok(workDone.xstateRuns - xstateRuns - 3 * size < size / 2, `${workDone.xstateRuns - xstateRuns}`)
  assert.ok(seen.every(({ verdicts }) => !verdicts?.rises?.trace))
})

test('the searches for bugs do not follow a long line of states again and again', async () => {
  const size = 65_536
  const whole = wrapping(size)
  const wraps = { ...whole, properties: { rises: whole.properties.rises } } as unknown as Protocol
  const { successors } = workDone
  const report = await check(wraps, { threads: 1 })
  assert.equal(lengthOf(report.properties.rises), size)
  assert.ok(workDone.successors - successors < 8 * size, `${workDone.successors - successors}`)
})

/** Interrupts a check at an even sample of its looks at the signal. */
async function* interruptedReports(checked: Protocol, options: CheckOptions): AsyncGenerator<CheckReport> {
  let total = 0
  await check(checked, { ...options, signal: signalWhen(() => ++total < 0) })
  for (let fifths = 1; fifths < 5; fifths++) {
    let looks = 0
    yield await check(checked, { ...options, signal: signalWhen(() => ++looks >= (total * fifths) / 5, true) })
  }
}

const counter = (limit: number) =>
  createMachine({
    context: { count: 0 },
    on: {
      add: {
        guard: ({ context }) => context.count < limit,
        actions: assign({ count: ({ context }) => context.count + 1 }),
      },
    },
  })

const counting = (limit: number) => ({
  name: 'It counts',
  nodes: { counter: { machine: counter(limit) } },
  inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' as const }] },
})

type Counted = { readonly counter: readonly { readonly context: { readonly count: number } }[] }
const countIn = ({ counter }: Counted) => counter[0].context.count
const hasTick = (found: CheckReport['properties'][string]) => found.verdict === 'holds' && !found.mayBeVacuous

const plainly = { threads: 1, reductions: 'none' } as const

test('an interrupted audit is given up, and gives no tick that the finished one withholds', async () => {
  let calls = 0
  const isNegative = (state: Counted) => {
    calls++
    return countIn(state) < 0
  }
  const size = 20_000
  const vacuous = protocol({
    ...counting(size),
    properties: ({ leadsTo }) => ({ recovers: leadsTo(isNegative, () => false) }),
  })
  assert.ok((await check(vacuous, plainly)).properties.recovers.mayBeVacuous)
  const callsOfWhole = calls
  calls = 0
  const signal = signalWhen(() => calls > callsOfWhole - size / 2, true)
  const { recovers } = (await check(vacuous, { ...plainly, signal })).properties
  assert.ok(calls < callsOfWhole - size / 4, `${calls} of ${callsOfWhole}`)
  assert.deepEqual([recovers.verdict, hasTick(recovers)], ['unknown', false])
  assert.ok(recovers.untested?.some(({ kind }) => kind === 'interrupted'))
})

test('within a bound, an interruption leaves no plain `holds`, and cuts a long run beyond the bound', async () => {
  const size = 3000
  let isBeyond = false
  const isLow = (state: Counted) => {
    if (countIn(state) === size) isBeyond = true
    return countIn(state) < size
  }
  const bounded = protocol({
    ...counting(2 * size),
    within: (state: Counted) => countIn(state) < size,
    properties: ({ always }) => ({ low: always(isLow) }),
  })
  // The interruption comes when the state beyond the bound is judged. Whether its run is still found depends on the time.
  const { properties, limits } = await check(bounded, { ...plainly, signal: signalWhen(() => isBeyond, true) })
  assert.deepEqual(
    limits.map(({ limit }) => limit),
    ['cancelled'],
  )
  if (properties.low.verdict !== 'violated') assert.match(properties.low.text, /whether the bound cuts/)
  let isCut = false
  for await (const { properties } of interruptedReports(bounded as unknown as Protocol, plainly)) {
    const { verdict, trace: run } = properties.low
    assert.notEqual(verdict, 'holds')
    if (run) assert.equal(run.part?.of ?? run.steps.length, size)
    isCut ||= run?.part !== undefined
  }
  assert.ok(isCut)
})

test('an interruption leaves out the runs to other failures, and says so', async () => {
  const failing = protocol({
    ...counting(3000),
    properties: ({ always }) => ({ low: always((state) => countIn(state) < 3000) }),
  })
  const options = { ...plainly, everyFailure: true }
  assert.equal((await check(failing, options)).warnings, undefined)
  let isSaid = false
  for await (const { properties, warnings = [] } of interruptedReports(failing as unknown as Protocol, options)) {
    assert.equal(properties.low.otherTraces, undefined)
    const hasWholeTrace = properties.low.trace?.steps.length === 3000
    isSaid ||= hasWholeTrace && warnings.some((text) => text.includes('other failures'))
  }
  assert.ok(isSaid)
})

/** Each message makes its receiver's queue twice as long, and so does the next round. */
const echoing = protocol({
  name: 'Echoes',
  nodes: {
    member: {
      count: 2,
      machine: createMachine({
        types: {} as { input: { peers: readonly string[] }; events: { type: 'gossip'; queue: number[] } },
        context: ({ input }) => ({ peer: input.peers[0], queue: [1] }),
        initial: 'on',
        // This timer makes the fault-free schedule last.
        after: { 60000: {} },
        states: {
          on: {
            after: {
              200: {
                target: 'on',
                reenter: true,
                actions: enqueueActions(({ context: { peer, queue }, enqueue }) =>
                  enqueue(send(peer, { type: 'gossip', queue })),
                ),
              },
            },
            on: { gossip: { actions: assign({ queue: ({ context, event }) => [...context.queue, ...event.queue] }) } },
          },
        },
      }),
    },
  },
  properties: ({ always, eventually }) => ({
    quiet: eventually(({ member }) => member[0].context.queue.length === 0),
    busy: always(({ member }) => member[0].context.queue.length > 0),
  }),
}) as unknown as Protocol

test('the search of all deviations reads the clock after each step, and leaves a run whose queues explode', () => {
  const options = { order: 'hunt', takesTurns: true, member: 'deviations' } as const
  const [withGoal, without] = ['quiet', 'busy'].map((property) =>
    pure(() => {
      const model = new Model(withOnlyProperties(echoing, [property]))
      const search = searchOf(model, options, planOf(model, options))
      let most = 0
      for (let hasEnded = false; !hasEnded && search.generated < 20_000 && search.schedule.work! < 8_000_000;) {
        const [{ visits }, { computed }] = [model.values, model.localStates]
        hasEnded = search.run(now, 0)
        assert.ok(model.localStates.computed - computed <= 8)
        most = Math.max(most, model.values.visits - visits)
      }
      return most
    }),
  )
  // A calm ends long before that, once the contexts have overgrown.
  assert.ok(withGoal < 4 * maxValuesPerStep, `${withGoal}`)
  assert.ok(without > maxValuesPerStep && without < 4 * maxValuesPerStep, `${without}`)
})

for (const isSystematic of [false, true]) {
  const options = { order: 'hunt', takesTurns: true, member: isSystematic ? 'deviations' : 'novelty' } as const
  const name = isSystematic ? 'the search of all deviations' : 'a random search'

  test(`${name} pauses at the same place, however short its slices are`, () => {
    const [short, long] = [0, Number.POSITIVE_INFINITY].map((until) =>
      pure(() => {
        const model = new Model(wrapping(500) as unknown as Protocol)
        const search = searchOf(model, options, planOf(model, options))
        search.pauseAbove = 20_000
        while (!search.isPaused && !search.run(now, until));
        return [search.generated, search.schedule.work, search.schedule.scope]
      }),
    )
    assert.deepEqual(short, long)
  })
}

const log = (limit: number) =>
  protocol({
    name: 'A log',
    nodes: {
      server: {
        machine: createMachine({
          types: {} as { context: { sum: number }; events: { type: 'write'; value: number } },
          context: { sum: 0 },
          on: { write: { actions: assign({ sum: ({ context, event }) => context.sum + Math.sign(event.value + 1) }) } },
        }),
      },
    },
    properties: ({ always }) => ({ short: always(({ server }) => server[0].context.sum < limit) }),
  })

const writes = (perSecond: number) =>
  workload.open({
    to: 'server',
    arrivals: steady(perSecond),
    event: ({ number }) => ({ type: 'write', value: number }),
  })

test('a simulation that is interrupted at any moment after its violation reports it', async () => {
  const limit = 1500
  const options = { workload: writes(1000), shortest: 0, shrink: 20_000 }
  const [total] = await workOf(() => simulate(log(limit), options))
  for (const isLate of [false, true]) {
    for (let fifths = 0; fifths < 5; fifths++) {
      const [start, events] = [work(), workDone.simulatedEvents]
      const hasCome = () => workDone.simulatedEvents - events >= limit && work() - start >= (total * fifths) / 5
      const signal = signalWhen(hasCome, isLate)
      const { properties } = await simulate(log(limit), { ...options, signal })
      assert.ok(signal.aborted)
      assert.equal(properties.short.judgement, 'violated')
      assert.equal(properties.short.causes?.[0].seed, 1)
    }
  }
})

test('an interruption keeps the violation of a later run that is still going on', async () => {
  const unlucky = workload.open({
    to: 'server',
    arrivals: steady(1000),
    event: ({ number, chance }) => ({ type: 'write', value: number === 0 && chance < 0.5 ? 0 : -1 }),
  })
  const options = { workload: unlucky, stop: false, shortest: 0 }
  const { runs } = await simulate(log(1), { ...options, runs: 20, duration: 5 })
  const isViolating = (at: number) => runs[at].violations.length > 0
  const { seed } = runs.find((_, at) => !isViolating(at) && isViolating(at + 1))!
  const [duration, events] = [30_000, workDone.simulatedEvents]
  const signal = signalWhen(() => workDone.simulatedEvents - events > duration + 100)
  const { properties } = await simulate(log(1), { ...options, seed, runs: 1000, duration, signal })
  assert.equal(properties.short.seeds[0], seed + 1)
})
