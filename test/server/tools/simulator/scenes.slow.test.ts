/** Scenes of a run show its events, and long time series are shortened without losing their extreme values. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, setup } from 'xstate'
import { protocol, seconds } from '../../../../protocols/model/index.js'
import { unpacked } from '../../../../server/common/report/simulation/parts.js'
import { fates, type Scene } from '../../../../server/common/report/simulation/scene.js'
import type { Picture, Ring } from '../../../../server/common/report/trace/picture.js'
import { bounded } from '../../../../server/tools/simulator/metrics/series.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { scaledTest, test, trials } from '../../../effort.js'
import { raftOf } from '../../../models/raft.js'

/** Simulates a crash of the leader. */
const withCrash = (raft: ReturnType<typeof raftOf>) =>
  simulate(raft, {
    duration: seconds(30),
    timeline: ({ at }) => [at(seconds(15)).crash('leader').for(seconds(2))],
  })

scaledTest('long time series keep their least and greatest values, each where it was', async () => {
  const values = fc.array(fc.option(fc.integer({ min: -1000, max: 1000 })), { minLength: 1, maxLength: 3000 })
  await fc.assert(
    fc.property(values, (all) => {
      const times = all.map((_, index) => index + 1)
      const series = [{ name: 'queue', kind: 'gauge', unit: '1', values: all }] as const
      const { times: ends, series: few } = bounded({ times, series })
      assert.ok(ends.length <= 400)
      const [{ values: means, low = means, high = means }] = few
      ends.forEach((end, part) => {
        const own = all.slice(ends[part - 1] ?? 0, end).filter((value) => value !== null)
        assert.equal(low[part], own.length > 0 ? Math.min(...own) : null)
        assert.equal(high[part], own.length > 0 ? Math.max(...own) : null)
      })
    }),
    { seed: 1, numRuns: trials(30) },
  )
})

test('a scene has the messages and the states of its time; the first fault is in one', async () => {
  const { run } = await withCrash(raftOf(3))
  assert.deepEqual(
    run.scenes.map(({ title }) => title),
    ['the beginning', 'the first fault', 'the end'],
  )
  for (const { from, to, nodes, states, start, changes, messages } of run.scenes) {
    const now = [...start]
    for (const [time, node, state] of changes) {
      now[node] = state
      assert.ok(time >= from && time <= to)
    }
    // The lanes come from another part of the simulator, so they are an independent comparison.
    nodes.forEach((node, index) => {
      const { state } = run.states.findLast((span) => span.node === node && span.from <= to) ?? {}
      assert.equal(states[now[index]], state, `${node} at ${to}`)
    })
    assert.ok(messages.every(([, , , sent, ended]) => sent <= ended && ended <= to))
    // A message that has just arrived must not be shown in flight too.
    const told = messages.map(([type, sender, receiver, sent]) => `${[type, sender, receiver, sent]}`)
    assert.equal(new Set(told).size, told.length)
  }
  assert.ok(run.scenes[1].from < 15_000 && run.scenes[1].to > 15_000)
})

/** The rings of a scene, each with the time from which it is shown. */
function ringsOf({ pictures }: Scene): (readonly [since: number, ring: Ring])[] {
  const values = unpacked(pictures!.parts) as Picture[]
  return pictures!.shown.map(([since, picture]) => [since, values[picture].figures[0] as Ring])
}

test("the protocol's pictures show the nodes and messages of each moment of a scene", async () => {
  const drawn = raftOf(3).with({ picture: ({ server, messages }, { ring }) => ring(server, undefined, messages) })
  const { run } = await withCrash(drawn)
  for (const scene of run.scenes) {
    const { from, nodes, states, start, changes, types, messages } = scene
    const rings = ringsOf(scene)
    assert.ok(rings[0][0] <= from && rings.length > 100)
    for (const [since, { places, arrows }] of rings) {
      const time = Math.max(from, since)
      const now = [...start]
      for (const [at, node, state] of changes) if (at <= time) now[node] = state
      assert.deepEqual(
        places.map(({ down, state }) => (down ? 'down' : state)),
        now.map((state) => states[state]),
      )
      const inFlight = messages.filter(
        ([, , , sent, ended, fate]) => sent <= time && (ended > time || fates[fate] === 'under way'),
      )
      assert.deepEqual(
        arrows.map(({ from, to, text }) => `${nodes[from]} ${nodes[to]} ${text.split('(')[0]}`).sort(),
        inFlight.map(([type, from, to]) => `${nodes[from]} ${nodes[to]} ${types[type]}`).sort(),
        `messages at ${time}`,
      )
    }
  }
})

test('a picture that stays the same is kept once, and the run stays the same with pictures', async () => {
  const plain = await withCrash(raftOf(3))
  const drawn = await withCrash(raftOf(3).with({ picture: ({ server }, { ring }) => ring(server) }))
  assert.equal(drawn.run.hash, plain.run.hash)
  assert.ok(plain.run.scenes.every((scene) => !('pictures' in scene)))
  const last = drawn.run.scenes.at(-1)!
  assert.ok(last.messages.length > 500)
  assert.equal(last.pictures!.shown.length, 1)
})

test('a long run without messages shows its latest states, also those from before its tables were renewed', async () => {
  const clock = setup({ types: { context: {} as { count: number } } }).createMachine({
    context: { count: 0 },
    initial: 'ticking',
    states: {
      ticking: {
        after: {
          1: { target: 'ticking', reenter: true, actions: assign({ count: ({ context }) => context.count + 1 }) },
        },
      },
    },
  })
  const counting = protocol({
    name: 'Counting',
    nodes: { clock: { machine: clock } },
    picture: (state, { ring }) => ring(state.clock, ({ context }) => context.count),
    properties: () => ({}),
  })
  const { run } = await simulate(counting, { duration: seconds(9) })
  const scene = run.scenes.at(-1)!
  const rings = ringsOf(scene)
  assert.ok(rings.length > 1500 && rings[0][0] < 8000 && scene.from === rings[0][0])
  for (const [since, { places }] of rings) assert.equal(places[0].text, `count ${since}`)
})
