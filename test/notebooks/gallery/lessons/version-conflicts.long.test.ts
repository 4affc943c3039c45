import { test } from 'node:test'
import { assertBetween, sweepMeans } from './figures.js'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('version-conflicts')

test('the set and the counter converge after a partition that loses nothing, and the set is right with a fourth edit', () =>
  lesson.run(`
    for (const each of [cart, counter])
      await check(each.with({ faults: { partition: { max: 1, losesMessages: false } }, fairness: { heals: 'weak' } }))
    await check(cart.with({ inputs: { replica: [edits('add', 'milk', 2), edits('remove', 'milk', 2)] } }))`))

test('siblings grow with the partition, up to one per replica', async () => {
  // A point has ten runs, so two sweeps make 20 seeds.
  const longer = lesson.edit('[2, 4, 8, 16]', '[2, 160]')
  for (const each of [...lesson.seeds(2), longer, ...lesson.halvedAndDoubled('poisson(1)')])
    await each.run(`
      const counts = apart.points.map(({ metrics }) => metrics['siblings (mean)'].mean)
      assert.ok(counts[0] < counts.at(-1) && counts.at(-1) > 3 && Math.max(...counts) <= 4, String(counts))`)
})

for (const count of [2, 8])
  test(`${count} replicas have up to ${count} siblings`, () =>
    lesson
      .edit('count: 4', `count: ${count}`)
      .edit(/partition\(\[.*\]\)/, `partition(${Array.from({ length: count }, (_, i) => `['replica${i + 1}']`)})`)
      .edit('[2, 4, 8, 16]', '[2, 32]')
      .run(`
        const [brief, long] = apart.points.map(({ metrics }) => metrics['siblings (mean)'].mean)
        assert.ok(brief < long && long > ${count - 1} && long <= ${count}, String([brief, long]))`))

for (const each of lesson.variations('think: 100'))
  test(`a read abroad takes 100 ms from a single cluster, and 4 ms from the nearest: ${each.title}`, async () => {
    const [single, nearest] = await sweepMeans(each, 'reads')
    assertBetween(single, 95, 105)
    assertBetween(nearest, 3.5, 4.5)
  })

for (const factor of [0.5, 2])
  test(`each routing depends only on the distance to its cluster, times ${factor}`, async () => {
    const scaled = (min: number, max: number) =>
      lesson.edit(`uniform(${min}, ${max})`, `uniform(${min * factor}, ${max * factor})`)
    for (const [each, roundTrips] of [
      [scaled(40, 60), [100 * factor, 4]],
      [scaled(1, 3), [100, 4 * factor]],
    ] as const)
      for (const [i, mean] of (await sweepMeans(each, 'reads')).entries()) assertBetween(mean / roundTrips[i], 0.9, 1.1)
  })

test('a single cluster makes the cart linearizable, and the nearest one does not', () =>
  lesson
    .edit(/invoke\('\w+'\)/g, 'invoke(({ event }) => event)')
    .edit('respond()', 'respond(({ event }) => event.items)')
    .run(`
    const apply = (items, { item }) => {
      const state = item ? union(items, [item]) : items
      return { state, result: state }
    }
    const properties = ({ linearizable }) => ({ 'one cart': linearizable({ name: 'cart', initial: [], apply }) })
    await check(single.with({ properties }))
    await check(nearest.with({ properties }), { expect: { 'one cart': 'violated' } })`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(
    1,
    ['seen: {}', 'entries: []'].map((reset) => `const tidy = (data) => ({ ...data, ${reset} })`),
  )
  await lesson.assertExercise(
    2,
    ['true', "edit.type === 'remove'"].map((rule) => `const skips = (data, edit) => ${rule}`),
  )
  await lesson.assertExercise(
    3,
    ['theirs.time >= mine.time', 'theirs.by > mine.by', 'theirs.time > mine.time || theirs.by > mine.by'].map(
      (rule) => `const later = (mine, theirs) => (${rule} ? theirs : mine)`,
    ),
  )
})
