import { test } from 'node:test'
import { assertBetween, scalingsOf, sweepMeans } from './figures.js'
import { type Lesson, lessonOf } from './lesson.js'

const lesson = lessonOf('map-reduce')

const jobParameters = ['length: 24', 'parts: 4', 'map: seconds(1)', 'reduce: seconds(0.5)', 'concurrency: 4']

for (const each of lesson.variations(...jobParameters, 'patience: seconds(60)', 'fetchPatience: seconds(1)'))
  test(`the speedup is linear at first, and then falls behind: ${each.title}`, async () => {
    const [one, two, many] = await sweepMeans(each.edit('[1, 2, 4, 8, 12, 24]', '[1, 2, 24]'), 'byWorkers')
    assertBetween(one / two, 1.9, 2.1)
    assertBetween(one / many, 4, 22)
  })

type Compared = { readonly simulated: number; readonly formula: number }

/** The cells divide by their `days`, so a longer run is an edit of those. */
const fleetVariations = (days: string, ...parameters: string[]): Lesson[] => [
  ...lesson.seeds(),
  lesson.edit(days, `${days} * 10`),
  ...scalingsOf(lesson, ...parameters),
]

const otherRepairs = ['day / 2', 'day * 2'].map((time) => lesson.edit('repair: day', `repair: ${time}`))

for (const each of [...fleetVariations('days: 365', 'computers: 1000', 'lifetimeDays: 365'), ...otherRepairs])
  test(`failures per day follow the formula: ${each.title}`, async () => {
    const { simulated, formula } = await each.run<Compared>('failuresPerDay')
    assertBetween(simulated / formula, 0.8, 1.2)
  })

for (const each of fleetVariations('days: 10_000', 'lifetimeDays: 9', 'repairDays: 1'))
  test(`replicas give as many nines as the formula says: ${each.title}`, async () => {
    for (const { simulated, formula } of await each.run<Compared[]>('availability'))
      assertBetween(Math.log10((1 - simulated) / (1 - formula)), -0.5, 0.5)
  })

test('without a timeout for map tasks, the job does not end', () =>
  lesson
    .edit(/ *after: \{ timeout: \{ target: 'mapping'.*\n/, '')
    .run(`await check(oneWord, { expect: { 'the job ends': 'violated' } })`))

test('a reduce task that starts too soon commits a total of 1', () =>
  lesson.edit('counts.every(', 'counts.some(').run(`
    const { properties } = await check(oneWord, { expect: { 'the total is right': 'violated' } })
    assert.match(properties['the total is right'].trace.steps.at(-1).text, /commit\\(total 1\\)/)`))

test('on a calm day the job ends without a retry', () =>
  lesson.run(`await check(trying.with({ faults: { crash: { max: 0 } } }), { only: ['the job ends'] })`))

test('workers fetch from each other, and the shuffle also ends with backup tasks', () =>
  lesson.run(`
    await check(exchange)
    await check(shuffle.with({ nodes: { master: { machine: master } } }))`))

test('words that name members of every object are counted, too', () =>
  lesson.edit("['to be or', 'not to be']", "['constructor __proto__', 'constructor']").run(`
    const isCounted = ({ storage: [{ context }] }) =>
      JSON.stringify(Object.entries(context.files[0] ?? {}).sort()) === '[["__proto__",1],["constructor",2]]'
    await check(timely.with({
      faults: { crash: { max: 0 } },
      properties: ({ eventually }) => ({
        'the count is right': timely.properties['the count is right'],
        counted: eventually(isCounted),
      }),
    }))`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ['const merge = (old) => old', 'const merge = (old, added) => (old + added) / 2'])
  await lesson.assertExercise(2, ['const tries = 0', 'const tries = 1'])
  await lesson.assertExercise(3, ["nodes: { worker: { durable: ['disk'] }, storage: { durable: [] } },"])
})

test('the time of a job is that of its rounds of map and reduce tasks', () =>
  lesson.run(`
    for (const { value, metrics } of byWorkers.points) {
      const explained = 1000 * Math.ceil(24 / value) + 500 * Math.ceil(4 / value)
      assert.ok(Math.abs(metrics['latency mean'].mean / explained - 1) < 0.05, value + ' workers')
    }`))

test('the job also ends after a premature timeout', () =>
  lesson.run(`
    for (const delays of [{ patience: 40 }, { fetchPatience: 60 }])
      await check(timely.with({ delays }), { only: ['the job ends'], states: 100_000 })`))
