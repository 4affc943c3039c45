import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyEventObject, createMachine } from 'xstate'
import { focused, withoutIdleEnd } from '../../../../notebooks/renderer/plots/focus.js'
import { plot, protocol, reply, send, simulate } from '../../../../server/api.js'
import { isOverTime } from '../../../../server/common/plots/axes.js'
import { plotsOf } from '../../../../server/common/plots/plotsOf.js'
import type { CurvePlot } from '../../../../server/common/report/simulation/plot.js'
import { simulatedText } from '../../../../server/common/wording/simulatedText.js'

/** A node sends a message after each 40 ms in `waiting`. */
function simulated(target: 'waiting' | 'done') {
  const waiting = { after: { 40: { target, reenter: true, actions: send('sink1', { type: 'beat' }) } } }
  const machine = createMachine({ initial: 'waiting', states: { waiting, done: {} } })
  const nodes = { source: { machine }, sink: { machine: createMachine({ on: { beat: {} } }) } }
  return simulate(protocol({ name: 'beats', nodes }), { duration: 4000, network: { latency: 5 } })
}

test('a plot ends soon after the last event', async () => {
  const report = await simulated('done')
  const { x, title } = focused(plot.states(report), report.run)
  assert.ok(x.to! > 45 && x.to! < 120, `${x.to}`)
  assert.match(title, /until the system is idle/)
  assert.equal(withoutIdleEnd(report.run).scenes.at(-1)!.to, x.to)
  assert.equal(simulatedText(report), 'in a run that is idle after 45 ms (seed 1)')
})

const back = reply(({ event }: { event: AnyEventObject }) => ({ type: 'ball', left: event.left - 1 }))
/** Two nodes play ten strokes, so that a message is in flight all the time. */
const rally = protocol({
  name: 'A rally',
  nodes: {
    player: {
      machine: createMachine({
        entry: send('wall1', { type: 'ball', left: 9 }),
        on: { ball: { guard: ({ event }) => event.left > 0, actions: back } },
      }),
    },
    wall: { machine: createMachine({ on: { ball: { actions: back } } }) },
  },
})

test('a run that is soon idle is sampled while something happens, and to its end', async () => {
  const report = await simulate(rally)
  const { times, series, lastEventAt, hash } = report.run
  const { values } = series.find(({ name }) => name === 'messages in flight')!
  const active = values.filter((_, at) => times[at] <= lastEventAt!)
  assert.ok(active.length >= 50)
  assert.deepEqual([...new Set(active)], [1])
  assert.deepEqual([times.at(-1), values.at(-1), hash], [60_000, 0, report.runs[0].hash])
  assert.ok(plotsOf(report).some(({ title }) => title === 'Messages in flight'))
})

test('the option `sample` is kept, and a plot of one point is left out', async () => {
  const report = await simulate(rally, { sample: 300 })
  assert.equal(report.run.times.length, 200)
  assert.deepEqual(plotsOf(report).filter(isOverTime), [])
})

test('a single short run comes with all its steps and their times', async () => {
  const { trace } = (await simulate(rally, { network: { latency: 2 } })).run
  assert.deepEqual(
    trace?.steps.map(({ time }) => time),
    [2, 4, 6, 8, 10, 12, 14, 16, 18, 20],
  )
  assert.match(trace.steps[8].text, /^wall1 receives ball\(left 1\) from player1/)
  assert.equal((await simulate(rally, { runs: 2 })).run.trace, undefined)
  assert.equal((await simulated('waiting')).run.trace, undefined)
})

test('a system is not idle while timers fire, even if no metric shows them', async () => {
  const ticking = { after: { 100: { target: 'ticking', reenter: true } } }
  const machine = createMachine({ initial: 'new', states: { new: { after: { 10: 'ticking' } }, ticking } })
  const report = await simulate(protocol({ name: 'ticks', nodes: { clock: { machine } } }), { duration: 4000 })
  assert.equal(focused(plot.states(report), report.run).x.to, 4000)
})

test('a rate of few events gets wider bins, which keep the number of events', async () => {
  const report = await simulated('waiting')
  const saw = plot.series(report, 'messages delivered')
  const { x: axis, curves, title } = focused(saw, report.run) as CurvePlot
  const [{ x, y }] = curves
  assert.deepEqual([axis.to, title], [4000, 'Messages delivered, in bins of 40 ms'])
  assert.deepEqual([...new Set(y.slice(1))], [25])
  assert.equal(
    x.slice(1).reduce((sum, end, bin) => sum + (y[bin]! * (end - x[bin])) / 1000, 0),
    99,
  )
})
