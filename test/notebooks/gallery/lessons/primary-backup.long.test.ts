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
