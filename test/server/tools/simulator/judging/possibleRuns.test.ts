/** The trace of a violation must be possible in the simulated world, with its latencies, timers, clocks and faults. */
import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import {
  exponential,
  type Message,
  protocol,
  type SimulationOptions,
  seconds,
  send,
  steady,
  workload,
} from '../../../../../protocols/model/index.js'
import type { Trace } from '../../../../../server/common/report/trace/trace.js'
import { simulationText } from '../../../../../server/common/text/simulation.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../../effort.js'

const pulse = setup({}).createMachine({
  initial: 'beating',
  states: {
    beating: { after: { 100: { target: 'beating', reenter: true, actions: send('watcher1', { type: 'beat' }) } } },
  },
})
const watcher = setup({ types: { events: {} as Message<{ type: 'beat' }> } }).createMachine({
  initial: 'calm',
  states: { calm: { on: { beat: { target: 'calm', reenter: true } }, after: { 250: 'alarmed' } }, alarmed: {} },
})
const ward = protocol({
  name: 'A ward',
  nodes: { pulse: { machine: pulse }, watcher: { machine: watcher } },
  properties: ({ always }) => ({ 'no alarm': always(({ watcher }) => !watcher[0].matches('alarmed')) }),
})

type Options = Omit<SimulationOptions<{ pulse: typeof pulse; watcher: typeof watcher }, 'no alarm'>, 'expect'>

async function causesOf(options: Options) {
  const report = await simulate(ward, { duration: seconds(2), expect: { 'no alarm': 'violated' }, ...options })
  return report.properties['no alarm'].causes
}

/**
 * Messages must take 1 to 5 ms, and timers must fire on time.
 *
 * @param rate rate of the watcher's clock
 */
function assertPossible({ steps }: Trace, rate = 1): void {
  const sent = new Map<string, number>()
  const since = { pulse1: 0, watcher1: 0 }
  for (const { action, time = Number.NaN, sent: messages } of steps) {
    if (action.type === 'deliver') {
      const under = time - (sent.get(action.message) ?? Number.NaN)
      assert.ok(under >= 1 && under <= 5, `${under} ms under way`)
    }
    if (action.type === 'timer') {
      const delay = action.timer === '100' ? 100 : 250 / rate
      const waited = time - since[action.node as 'pulse1' | 'watcher1']
      assert.ok(Math.abs(waited - delay) < 0.01, `${action.node} waited ${waited} ms`)
    }
    if ('node' in action && action.type !== 'event') since[action.node as 'pulse1' | 'watcher1'] = time
    for (const { id } of messages) sent.set(id, time)
  }
}

const typesOf = ({ steps }: Trace) => steps.map(({ action }) => action.type)

test('a crash at a given time is in the run that is shown, with all that happens before; beside it what time forbids', async () => {
  const [{ trace, checker, at }] = await causesOf({ timeline: ({ at }) => [at(450).crash('pulse1')] })
  assert.ok(trace && checker?.trace)
  assertPossible(trace)
  assert.deepEqual(typesOf(trace).slice(-2), ['crash', 'timer'])
  assert.deepEqual([trace.steps.length, trace.steps.at(-2)?.time, trace.steps.at(-1)?.time], [10, 450, at])
  assert.equal(checker.text, 'If timers could fire at any moment, 1 step would be enough.')
  assert.deepEqual(typesOf(checker.trace), ['timer'])
})

test('no shorter run is offered that would ignore a condition of the timeline, or a queue', async () => {
  const [waiting] = await causesOf({
    timeline: ({ when }) => [when(({ watcher }) => watcher[0].matches('calm'), { after: 450 }).crash('pulse1')],
  })
  const queued = await simulate(ward.with({ capacity: { watcher: { queue: 1 } } }), {
    timeline: ({ at }) => [at(450).crash('pulse1')],
  })
  for (const { trace, checker } of [waiting, queued.properties['no alarm'].causes[0]])
    assert.deepEqual([trace?.steps.length, checker], [10, undefined])
})

test('the text begins with the shorter run only if the simulated one is too long for a diagram', async () => {
  const textOf = async (crashMs: number) =>
    simulationText(await simulate(ward, { duration: seconds(5), timeline: ({ at }) => [at(crashMs).crash('pulse1')] }))
  assert.match(await textOf(450), /“no alarm”: 10 steps.*1 step would be enough.*“no alarm”: 1 step/s)
  assert.match(
    await textOf(3450),
    /further below, has 70 steps\. If timers could fire.*“no alarm”: 1 step.*“no alarm”: 70 steps/s,
  )
})

test('a crash by chance may come earlier: two steps, at moments that fit', async () => {
  const chaos = { crash: { every: exponential(500), nodes: ['pulse'] } } as const
  const [{ trace, steps }] = await causesOf({ chaos, seed: 2 })
  assert.ok(trace && steps > 2)
  assert.deepEqual(typesOf(trace), ['crash', 'timer'])
  assert.ok((trace.steps[0].time ?? 0) < 100 && trace.steps[1].time === 250)
})

test('what is done to links, nodes and clocks is told where it happens', async () => {
  const [cut] = await causesOf({ timeline: ({ at }) => [at(150).partition('watcher1')] })
  assert.ok(cut.trace)
  assert.deepEqual(typesOf(cut.trace), ['timer', 'deliver', 'partition', 'timer', 'timer', 'timer'])
  // The pulse cannot skip a beat, although the alarm would come without it.
  assert.deepEqual(
    cut.trace.steps.map(({ inCone }) => inCone),
    [true, true, true, true, true, true],
  )
  const [slow] = await causesOf({ timeline: ({ at }) => [at(150).slow('pulse1', 100)] })
  const told = slow.trace?.steps.find(({ action }) => action.type === 'event')
  assert.deepEqual([told?.time, told?.text], [150, 'pulse1 is 100 times slower from now on'])
  const [fast] = await causesOf({ nodes: { watcher1: { clock: { drift: 1.6 } } } })
  assert.ok(fast.trace)
  assertPossible(fast.trace, 2.6)
  assert.deepEqual(typesOf(fast.trace), ['timer'])
  const [jump] = await causesOf({ timeline: ({ at }) => [at(150).clockJump('watcher1', 250)] })
  assert.deepEqual(jump.trace?.steps.at(-2)?.text, "watcher1's clock jumps 250 ms ahead")
})

longTest('different faults are different causes, though without time each would do', async () => {
  const timeline: Options['timeline'] = ({ at, any }) => [at(150).crash(any('pulse')).for(400), at(5).cut('pulse1')]
  const both = await causesOf({ timeline })
  assert.equal(both.length, 1)
  const chaos = {
    crash: { every: exponential(600), nodes: ['pulse'] },
    partition: { every: exponential(600), lasts: 400 },
  } as const
  const causes = await causesOf({ chaos, runs: 12 })
  const kinds = causes.map(({ trace }) => (trace && typesOf(trace).includes('partition') ? 'cut' : 'crash'))
  assert.deepEqual([...new Set(kinds)].sort(), ['crash', 'cut'])
})

test('requests that come in equal distances are not left out: a run without them is none of that world', async () => {
  const hungry = protocol({
    name: 'Hungry',
    nodes: {
      pet: {
        machine: setup({ types: { context: {} as { meals: number }, events: {} as { type: 'feed' } } }).createMachine({
          context: { meals: 0 },
          initial: 'fed',
          states: {
            fed: {
              on: {
                feed: {
                  target: 'fed',
                  reenter: true,
                  actions: assign({ meals: ({ context }) => Math.min(3, context.meals + 1) }),
                },
              },
              after: { 300: 'starved' },
            },
            starved: {},
          },
        }),
      },
    },
    properties: ({ always }) => ({ 'it is fed': always(({ pet }) => !pet[0].matches('starved')) }),
  })
  const { properties } = await simulate(hungry, {
    duration: seconds(1),
    workload: workload.open({ to: 'pet', arrivals: steady(10), until: 500, event: { type: 'feed' } }),
  })
  const [{ trace, checker }] = properties['it is fed'].causes
  assert.ok(trace)
  assert.deepEqual(typesOf(trace), ['input', 'input', 'input', 'input', 'input', 'timer'])
  assert.equal(checker?.found, 'shorter')
})

test('a request tells how many came before it in the run that is shown', async () => {
  type Ask = { type: 'ask'; number: number }
  const counting = protocol({
    name: 'Counting',
    nodes: {
      desk: {
        machine: setup({
          types: { context: {} as { asked: readonly number[] }, events: {} as Ask },
        }).createMachine({
          context: { asked: [] },
          on: {
            ask: { actions: assign({ asked: ({ context, event }) => [...context.asked, event.number].slice(-2) }) },
          },
        }),
        count: 2,
      },
    },
    properties: ({ always }) => ({ 'one desk is enough': always(({ desk }) => desk[1].context.asked.length < 2) }),
  })
  const { properties } = await simulate(counting, {
    duration: seconds(5),
    seed: 3,
    workload: workload.open({
      to: 'desk',
      arrivals: { kind: 'poisson', perSecond: 5 },
      event: ({ number }): Ask => ({ type: 'ask', number }),
    }),
  })
  const [{ trace }] = properties['one desk is enough'].causes
  const numbers = trace?.steps.map(({ action }) => action.type === 'input' && (action.event as unknown as Ask).number)
  assert.deepEqual(numbers, [0, 1])
})
