/** What a reader can do to a live cluster, and what its frames say. */
import assert from 'node:assert/strict'
import { createMachine, enqueueActions } from 'xstate'
import {
  invoke,
  type Protocol,
  protocol,
  reply,
  respond,
  send,
  synchronous,
} from '../../../../../protocols/model/index.js'
import { register } from '../../../../../server/api.js'
import type { Frame } from '../../../../../server/common/report/simulation/frame.js'
import { unpacked } from '../../../../../server/common/report/simulation/parts.js'
import type { Intervention } from '../../../../../server/common/report/simulation/playback.js'
import { LiveRuns } from '../../../../../server/runtime/execution/kernel/liveRuns.js'
import { liveRunOf, play, shownRunOf, simulate } from '../../../../../server/tools/simulator/index.js'
import { test } from '../../../../effort.js'

const pinger = createMachine({
  context: { log: [] as number[] },
  initial: 'on',
  states: {
    on: {
      entry: send('echo1', { type: 'ping' }),
      after: { 100: { target: 'on', reenter: true } },
      on: {
        pong: { actions: enqueueActions(({ context }) => context.log.push(context.log.length)) },
        stop: 'off',
      },
    },
    off: {},
  },
})
const echo = createMachine({ on: { ping: { actions: reply({ type: 'pong' }) } } })
const pinging = (more: object = {}) =>
  protocol({
    name: 'Ping',
    nodes: { pinger: { machine: pinger }, echo: { machine: echo } },
    inputs: { pinger: [{ event: { type: 'stop' }, max: 1 }] },
    ...more,
  } as never) as Protocol

/** A reader, who owns the interventions as the view does. */
function reader(model: Protocol, options: object = { network: { latency: 10 } }) {
  const live = liveRunOf(model, options)
  let interventions: readonly Intervention[] = []
  return {
    live,
    moment: (at: number) => ({ at, interventions }),
    at: (at: number, known?: number) => live.show({ at, known, interventions }),
    do(at: number, fault: { fault: string; [field: string]: unknown }) {
      const answer = live.intervene({ at, interventions, fault })
      interventions = answer.interventions
      return answer
    },
  }
}

const flightsIn = ({ messages }: Frame) => messages.map(({ type, sent, due }) => [type, sent, due])
const ping = { from: 'pinger1', to: 'echo1', type: 'ping' }

test('a frame has the timers, the messages, the inputs and the end of a log', () => {
  const frame = reader(pinging()).at(1005)
  assert.deepEqual([frame.since, frame.next], [1000, 1010])
  assert.deepEqual(frame.nodes[0].timers[0].span, [1000, 1100])
  assert.deepEqual(frame.nodes[0].inputs, [{ type: 'stop' }])
  assert.equal(frame.nodes[0].values.log, '(10) […, 7, 8, 9]')
  assert.deepEqual(flightsIn(frame), [['ping', 1000, 1010]])
})

test('a frame offers an input only at the nodes where its condition is true', () => {
  const when = (_: unknown, { node }: { node: { id: string } }) => node.id === 'pinger2'
  const nodes = { pinger: { machine: pinger, count: 2 }, echo: { machine: echo } }
  const frame = reader(pinging({ nodes, inputs: { pinger: [{ event: { type: 'stop' }, max: 1, when }] } })).at(5)
  assert.deepEqual(
    frame.nodes.map(({ inputs }) => inputs),
    [[], [{ type: 'stop' }], []],
  )
})

test('a message is lost or delayed, and a timer fires early', () => {
  const user = reader(pinging())
  assert.deepEqual(flightsIn(user.do(5, { fault: 'delay', ...ping, by: 500 }).frame), [['ping', 0, 510]])
  const timer = user.at(6).nodes[0].timers[0].name
  assert.deepEqual(
    user.do(7, { fault: 'fire', node: 'pinger1', timer }).frame.nodes[0].timers[0].span,
    [7.001, 107.001],
  )
  assert.deepEqual(flightsIn(user.do(8, { fault: 'lose', ...ping, index: 1 }).frame), [['ping', 0, 510]])
  assert.equal(user.at(100).nodes[0].values.log, '[]')
})

test('an intervention in the past drops the later ones, and one without an effect is left out', () => {
  const user = reader(pinging())
  user.do(300, { fault: 'crash', node: 'echo1' })
  const useless = user.do(50, { fault: 'lose', ...ping })
  assert.deepEqual([useless.hasEffect, useless.interventions.map(({ fault }) => fault)], [false, ['crash']])
  assert.equal(user.at(400).nodes[1].condition, 'down')
  user.do(50, { fault: 'input', node: 'pinger1', event: { type: 'stop' } })
  const end = user.at(400)
  assert.deepEqual([end.nodes[0].state, end.nodes[1].condition, end.next], ['off', undefined, undefined])
  assert.equal(user.do(end.since, { fault: 'crash', node: 'echo1' }).frame.nodes[1].condition, 'down')
})

test('a click keeps the intervention that its frame shows, although the moment is a fraction of a microsecond earlier', () => {
  const user = reader(pinging())
  const moment = user.do(11, { fault: 'crash', node: 'echo1' }).at - 1e-9
  assert.equal(user.at(moment).nodes[1].condition, 'down')
  assert.equal(user.do(moment, { fault: 'crash', node: 'pinger1' }).interventions.length, 2)
})

test('a frame names what the model does not declare', () => {
  const crash = { max: 1, nodes: ['echo'] }
  const user = reader(pinging({ faults: { crash }, timing: synchronous({ delta: 10 }) }))
  const kinds = (at: number, fault: Parameters<typeof user.do>[1]) =>
    user.do(at, fault).frame.excesses!.map(({ kind }) => kind)
  assert.deepEqual(kinds(50, { fault: 'crash', node: 'echo1' }), [])
  assert.deepEqual(kinds(60, { fault: 'restart', node: 'echo1' }), [])
  assert.deepEqual(kinds(105, { fault: 'delay', ...ping, by: 5 }), ['timing'])
  assert.deepEqual(kinds(106, { fault: 'lose', ...ping }), ['losses', 'timing'])
  assert.deepEqual(kinds(107, { fault: 'crash', node: 'pinger1' }), ['crashes', 'crash of', 'losses', 'timing'])
  assert.deepEqual(user.at(70).excesses, [])
})

test('a violation stops the run, has a trace, and is expected by the kept call', async () => {
  type State = { pinger: { context: { log: number[] } }[] }
  const few = ({ always }: { always(holds: (state: State) => boolean): unknown }) => ({
    few: always(({ pinger: [{ context }] }) => context.log.length < 3),
  })
  const model = pinging({ properties: few })
  const user = reader(model)
  user.do(5, { fault: 'lose', ...ping })
  const frame = user.at(5000, 0)
  assert.deepEqual([frame.since, frame.violations!.map(({ property }) => property)], [320, ['few']])
  const trace = await user.live.explain({ ...user.moment(320), property: 'few' })
  assert.match(trace!.steps.at(-1)!.text, /pong/)
  const kept = await simulate(model, { network: { latency: 10 }, ...user.live.keep(user.moment(320)) })
  assert.deepEqual([kept.run.hash, kept.asExpected], [frame.hash, true])
})

test('a wrong history shows at once', () => {
  const client = createMachine({
    after: { 10: { actions: [invoke({ type: 'read' }), respond(7)] } },
  })
  const properties = ({ linearizable }: { linearizable(spec: unknown): unknown }) => ({
    right: linearizable(register(0)),
  })
  const model = pinging({
    nodes: { pinger: { machine: pinger }, echo: { machine: echo }, client: { machine: client } },
    properties,
  })
  assert.equal(reader(model).at(5000, 0).since, 10)
})

test('the run of a report goes on beyond its duration, with the same past', async () => {
  const model = pinging({ inputs: { echo: [{ event: { type: 'ping', from: 'pinger1' }, max: 'unbounded' }] } })
  const options = { duration: 3000, runs: 2, threads: 1, chaos: { crash: { every: 700, down: 50 } } }
  const report = await simulate(model, options)
  const live = shownRunOf(model, options, report as never)
  assert.equal(live.show({ at: 3000, interventions: [] }).hash, report.run.hash)
  const later = { at: 9000, interventions: [] }
  const kept = await simulate(model, { ...options, ...live.keep(later) })
  assert.deepEqual([kept.run.hash, kept.count], [live.show(later).hash, 1])
  assert.ok(kept.run.metrics.inputs > 2 * report.run.metrics.inputs)
})

test('many nodes are a group, and the equal timers of a role do not run in step', async () => {
  const crowd = await play(pinging({ nodes: { pinger: { machine: pinger, count: 60 }, echo: { machine: echo } } }))
  assert.deepEqual(
    crowd.cast.nodes.map(({ id, count }) => [id, count]),
    [
      ['pinger', 60],
      ['echo1', undefined],
    ],
  )
  const { recording } = await play(
    pinging({ nodes: { pinger: { machine: pinger, count: 2 }, echo: { machine: echo } } }),
  )
  const [one, two] = (unpacked(recording.parts)[recording.frames[0]] as Frame).nodes
  assert.notEqual(one.timers[0].span![1], two.timers[0].span![1])
})

test('play refuses the options of many runs, and simulate an intervention at an unknown node', async () => {
  await assert.rejects(play(pinging(), { runs: 2 } as never), /runs/)
  await assert.rejects(simulate(pinging(), { interventions: [{ at: 1, fault: 'fire', node: 'x', timer: 't' }] }), /"x"/)
})

test('a view that lags behind another one of the same output does not make that one begin again', async () => {
  let served = 0
  const counting = createMachine({
    context: { n: 0 },
    initial: 'on',
    states: {
      on: {
        entry: enqueueActions(({ context, enqueue }) => enqueue(send('echo1', { type: 'ping', n: context.n++ }))),
        after: { 10: { target: 'on', reenter: true } },
      },
    },
  })
  const model = pinging({ nodes: { pinger: { machine: counting }, echo: { machine: echo } }, inputs: {} })
  const runs = new LiveRuns(() => {})
  const session = runs.add(liveRunOf(model, { nodes: { echo: { service: () => Math.sign(++served) } } }))
  const show = (view: string, at: number) => runs.answer({ do: 'show', session, view, at, interventions: [] })
  await show('ahead', 300)
  await show('behind', 5)
  served = 0
  assert.ok('frame' in (await show('ahead', 320)))
  assert.ok(served > 0 && served < 4, `${served} messages were served`)
})

test('a run that ends in an unhandled error can be kept as a simulation that expects it', async () => {
  const failing = createMachine({ after: { 5: { actions: () => assert.fail('broken') } } })
  const model = protocol({ name: 'Failing', nodes: { node: { machine: failing } } }) as Protocol
  const kept = liveRunOf(model, {}).keep({ at: 10, interventions: [] })
  assert.deepEqual(kept.expect, { 'no unhandled error': 'violated' })
  const { properties } = await simulate(model, kept as never)
  assert.equal(properties['no unhandled error'].judgement, 'violated')
})
