import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('primary-backup')

test('a backup that accepts copies when it is in charge lets both servers sell the seat', () =>
  lesson
    .edit(/(initial: 'standby',\n)(.*\n.*\n)(.*on: \{ copy.*\n)/, '$1$3$2')
    .run(
      `await check(lastSeat, { expect: { 'at most one ticket': 'violated', 'somebody gets the seat': 'violated' } })`,
    ))

test('a backup that takes a retry for a new request leaves the seat empty', () =>
  lesson
    .edit('&& context.owner !== event.from', '')
    .run(`await check(lastSeat, { expect: { 'somebody gets the seat': 'violated' } })`))

test('without a partition, only a slow message makes two primaries', () =>
  lesson.run(`
    const only = ['as one server']
    await check(inTime, { only })
    await check(splitBrain, { only, expect: { 'as one server': 'violated' } })`))

test('a single server loses what it has confirmed', () =>
  lesson.run(`await check(oneServer, { expect: { 'what is confirmed is there': 'violated' } })`))

test('the backup stays a backup on a faster or slower calm day', async () => {
  for (const each of lesson.halvedAndDoubled('delta: 100')) await each.run('await check(calm)')
})

test('a longer silence tolerates more lost messages', () =>
  lesson.run(`
    const losing = (max, silence, expected) =>
      check(calm.with({ nodes: { client: { count: 1 } }, network: { loss: { max } }, delays: { silence } }), {
        only: ['the backup stays a backup'],
        expect: { 'the backup stays a backup': expected },
      })
    await losing(1, 1000, 'holds')
    await losing(2, 1000, 'violated')
    await losing(2, 1200, 'holds')`))

test('two clients are answered after a crash of the primary, and one after a partition too', () =>
  lesson.run(`
    await check(failover.with({ nodes: { client: { count: 2 } } }))
    await check(failover.with({ faults: { partition: { max: 1 } } }))`))

const counted = `
  const [safe, lossy] = Object.values(crashes).map(({ points }) =>
    points.map(({ violated }) => violated['as one server'] ?? 0))
  assert.equal(Math.max(...safe), 0)`

test('only asynchronous servers lose writes, and more with a distant backup', async () => {
  const twenty = lesson.edit('runs: 40', 'runs: 20')
  for (const each of [
    twenty.longer(),
    twenty.edit('at(12)', 'at(8)'),
    ...['count: 3', 'patience: 50, silence: 200'].flatMap((text) => twenty.halvedAndDoubled(text)),
  ])
    await each.run(`${counted}
      assert.ok(lossy[0] <= lossy[1] && lossy[1] <= lossy[2] && lossy[0] < lossy[2], String(lossy))`)
})

test('nobody notices a crash after 20 ms', () =>
  lesson
    .edit('at(12)', 'at(21)')
    .edit('[1, 5, 20]', '[20]')
    .run(`${counted}
    assert.deepEqual(lossy, [0])`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [
    '({ server }) => server[0].context.value === 1,',
    '({ server }) => server.every(({ up, context }) => up && context.value === 1),',
  ])
  await lesson.assertExercise(
    2,
    ['id', "'client1 writes'", "id + ' reads'"].map((id) => `const secondId = (id) => ${id}`),
  )
  await lesson.assertExercise(
    3,
    ['done', 'next'].map((key) => `nodes: { server: { durable: ['${key}'] } },`),
  )
})

test('two backups stay backups, whether the primary is idle or always busy', () =>
  lesson.run(`
    import { synchronous } from 'protocol-notebook'
    const asking = {
      entry: send('server1', { type: 'request', id: 'a read' }),
      on: { answer: { target: 'asking', reenter: true } },
    }
    for (const reader of [{ initial: 'asking', states: { asking } }, {}])
      await check(protocol({
        name: reader.states ? 'A busy primary' : 'An idle primary',
        nodes: { server: { machine: server, count: 3 }, reader: { machine: createMachine(reader) } },
        network: { unhandled: 'keep' },
        timing: synchronous({ delta: 100 }),
        properties: ({ always }) => ({ calm: always(({ server }) => !server.some((node) => node.matches('alone'))) }),
      }))`))
