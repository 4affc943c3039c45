import { test } from 'node:test'
import { scalingsOf } from './figures.js'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('lock-service')

test('on a calm day the first master of five stays', async () => {
  for (const each of [lesson, ...lesson.halvedAndDoubled('promise: 6000,\n    lease: 4000,\n    renewal: 2000')])
    await each.run(
      'await simulate(calm.with({ nodes: { replica: { count: 5 } }, timing: asynchronous }), { runs: 20 })',
    )
})

test('the cell has a master again after each fault', () =>
  lesson.run(`
    const serving = cell('Five replicas', 5).with({
      properties: ({ stabilizes }) => ({
        served: stabilizes(({ replica }) => replica.filter((node) => node.up && node.matches('master')).length === 1),
      }),
    })
    for (const timeline of [
      ({ at }) => [at(10_000).crash('master'), at(25_000).crash('master')],
      ({ at }) => [at(10_000).crash('master').for(1000)],
      ({ at }) => [at(10_000).crash('replica').for(1000)],
      ({ at }) => [at(10_000).partition('replica1', 'replica2').for(15_000)],
      ({ at }) => [at(10_000).partition(['replica1'], ['replica2', 'replica3'], ['replica4', 'replica5']).for(15_000)],
    ])
      await simulate(serving, { timeline, duration: seconds(80), liveness: seconds(60), runs: 20 })`))

test('another replica takes over from a deaf master', async () => {
  const delays = ['1000 * Number', 'patience: 1000', 'promise: 6000', 'lease: 4000', 'renewal: 2000']
  for (const each of lesson.variations('at(seconds(10))', ...delays)) await each.runCell('A deaf master')
})

test('a longer promise means a longer outage, and fewer messages', async () => {
  // A point has five runs, so four sweeps make 20 seeds.
  const longer = lesson.longer().edit('runs: 5', 'runs: 1')
  const crashTimes = [25, 100].map((time) =>
    lesson.edit('seconds(50)', `seconds(${time})`).edit('seconds(90)', `seconds(${time + 40})`),
  )
  const scalings = scalingsOf(lesson, 'uniform(500, 3000)', "crashes', 5", 'patience: 1000')
  const eagerRenewal = lesson.edit('333 * promise', '167 * promise') // Doubled, it would come too late for the lease.
  for (const each of [...lesson.seeds(4), longer, ...crashTimes, ...scalings, eagerRenewal])
    await each.run(`
      const [outages, messages] = ['longest unavailable', 'messages per second'].map((name) =>
        crashes.points.map(({ metrics }) => metrics[name].mean))
      crashes.points.forEach(({ value }, i) => {
        assert.ok(outages[i] >= 667 * value)
        assert.ok(i === 0 || (outages[i] > outages[i - 1] && messages[i] < messages[i - 1]), String(outages))
      })`)
})

test('a drift of 15% is safe with a smaller tick', () =>
  lesson.edit('tick: 500', 'tick: 250').run('check(wrongBy(0.15))'))

test('a connected majority elects a master although two replicas are deaf', () =>
  lesson.run(`
    for (const [machine, replaced] of [[replica, 'not violated'], [direct, 'violated']])
      await simulate(cell('Two deaf replicas', 5, machine), {
        duration: seconds(40),
        network: { unreachable: 'lose' },
        timeline: ({ at }) => [1, 2].flatMap((deaf) =>
          [3 - deaf, 3, 4, 5].map((from) => at(seconds(10)).cut('replica' + from, 'replica' + deaf))),
        deadlines: {
          replaced: within(seconds(30), ({ replica }) => replica.slice(2).some((node) => node.matches('master'))),
        },
        expect: { replaced },
        shrink: 0,
        shortest: 0,
      })`))

test('a deaf replica does not block a later election that needs all other votes', () =>
  lesson.run(`
    const { metrics } = await simulate(cell('A deaf replica and a restart', 4), {
      duration: seconds(100),
      network: { unreachable: 'lose' },
      timeline: ({ at }) => [
        ...[2, 3, 4].map((from) => at(seconds(10)).cut('replica' + from, 'replica1')),
        at(seconds(40)).crash('master').for(1000),
      ],
      available: ({ replica }) => replica.some((node) => node.up && node.matches('master')),
    })
    assert.ok(metrics['longest unavailable'].mean < seconds(15))`))

test('there is one master at a time with the pre-vote, too', () =>
  lesson.run(`await check(cell('Polling', 3).with({ ...exact, network: { loss: { max: 2 } }, within: rounds(3) }))`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(
    1,
    ['votes'].map((key) => `nodes: { replica: { durable: ['round', '${key}'] } },`),
  )
  await lesson.assertExercise(2, ['const lease = 2'])
  await lesson.assertExercise(3, ['const needed = 2', 'const needed = 4'])
})

test('a deaf master is replaced in a cell of any size', () =>
  lesson.run(`
    for (const count of [3, 5, 7])
      await simulate(cell('A deaf master of ' + count, count), {
        duration: seconds(40),
        runs: 20,
        network: { unreachable: 'lose' },
        timeline: ({ at }) =>
          Array.from({ length: count - 1 }, (_, i) => at(seconds(10)).cut('replica' + (i + 2), 'replica1')),
        deadlines: {
          replaced: within(seconds(30), ({ replica }) => replica.slice(1).some((node) => node.matches('master'))),
        },
      })`))

test('a renewal can come too late if a round trip takes a second', () =>
  lesson.run(`
    await check(calm.with({ timing: synchronous({ delta: 500 }) }), { expect: { 'a master stays': 'violated' } })`))

test('with the vote of the old master, a new one need not wait for the promises', () =>
  lesson.run(`await simulate(three, {
    duration: seconds(30),
    network: { unreachable: 'lose' },
    timeline: ({ at }) => [at(0).partition('replica2').for(seconds(10)), at(seconds(10.5)).crash('replica1').for(100)],
    deadlines: {
      early: within(seconds(20), ({ replica: [, second, third] }) =>
        second.matches('master') && third.context.promisedTo === 'replica1'),
    },
  })`))

test('the checks that run only on request hold', async () => {
  const proving = lesson.edit('prove = false', 'prove = true')
  await proving.runCell('if (prove)')
  await proving.runCell('prove ? cut')
})
