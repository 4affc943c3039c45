import { test } from 'node:test'
import type { Simulation } from '../../../../server/api.js'
import { assertAbove, assertBetween, scalingsOf, sweepMeans } from './figures.js'
import { type Lesson, lessonOf } from './lesson.js'

const lesson = lessonOf('scalable-service')

// All times are constant, so a seed changes nothing but the order of ties.
for (const each of [lesson, ...scalingsOf(lesson, 'add: 40', 'service: 10 ', '8 * servers', 'latency: 1')])
  test(`the slower tier sets the throughput; shards move the limit, and replicas do not: ${each.title}`, async () => {
    const [serverMs, databaseMs] = await each.run<number[]>(
      '[busy.nodes.server.service.add, busy.nodes.database.service]',
    )
    for (const [servers, databases, machine] of [
      [1, 1, 'stateless'],
      [6, 1, 'stateless'],
      [6, 2, 'stateless'],
      [6, 2, 'copying'],
    ] as const) {
      const shop = `crowded('Shop', ${servers}, ${databases}, ${machine})`
      const { metrics } = await each.run<Simulation>(`await simulate(${shop}, busy)`)
      const shards = machine === 'copying' ? 1 : databases
      const limit = 1000 * Math.min(servers / serverMs, shards / databaseMs)
      assertBetween(metrics['operations per second'].mean / limit, 0.95, 1.05)
    }
  })

test('in a longer run, four servers still keep one database busy', async () => {
  const { metrics } = await lesson.longer().run<Simulation>("await simulate(crowded('Four servers', 4, 1), busy)")
  assertBetween(metrics['operations per second'].mean, 95, 105)
})

const heavy = lesson.edit('[0.4, 0.6, 0.8]', '[0.8]')

/** The time of a task with one, two and three choices, as a multiple of its service time. */
async function slowdownsOf(variation: Lesson, serviceMs = 100): Promise<number[]> {
  const slowdowns: number[] = []
  for (const choices of [1, 2, 3])
    slowdowns.push((await sweepMeans(variation, `await guessing(${choices})`))[0] / serviceMs)
  return slowdowns
}

function assertSecondChoiceHelpsMost([one, two, three]: readonly number[]): void {
  assertBetween(two, 1.5, 2.5)
  assertAbove(one, 1.4 * two)
  assertBetween(two - three, 0, (one - two) / 2)
}

for (const each of [...heavy.seeds(), ...heavy.halvedAndDoubled('count = 20')])
  test(`with two choices a task takes about twice its service time, and a third adds little: ${each.title}`, async () =>
    assertSecondChoiceHelpsMost(await slowdownsOf(each)))

for (const serviceMs of [50, 200])
  test(`the same holds for a service time of ${serviceMs} ms`, async () =>
    assertSecondChoiceHelpsMost(await slowdownsOf(heavy.edit('workMs = 100', `workMs = ${serviceMs}`), serviceMs)))

test('a longer run comes close to the paper', async () => {
  const slowdowns = await slowdownsOf(heavy.longer())
  assertSecondChoiceHelpsMost(slowdowns)
  assertBetween(slowdowns[0], 4.4, 5.6)
})

test('at half the load, too, the second choice helps most', async () => {
  const [one, two, three] = await slowdownsOf(heavy.edit('[0.8]', '[0.4]'))
  assertBetween(two - three, 0, (one - two) / 2)
})

test('every customer is served after a restart, unless the crash has lost a message', async () => {
  await lesson.run(`for (const losesMessages of [false, true]) await check(sharded.with({
    faults: { crash: { losesMessages } },
    fairness: { restarts: 'weak' },
    properties: ({ stabilizes }) => ({
      served: stabilizes(({ customer }) => customer.every((node) => node.matches('shopping'))),
    }),
  }), { expect: { served: losesMessages ? 'violated' : 'holds' } })`)
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(
    1,
    [[['server: { durable: [] }', "customer: { durable: ['size'] }"]]],
    [['[]', "['carts']"]],
  )
  await lesson.assertExercise(2, ['const expected = (servers) => Math.min(25 * servers, 100)'])
  await lesson.assertExercise(3, ['const answer = 9', 'const answer = 11'])
})
