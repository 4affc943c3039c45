import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { SweepReport } from '../../../../server/api.js'
import { assertAbove, assertBetween, meansOf, scalingsOf } from './figures.js'
import { type Lesson, lessonOf } from './lesson.js'

const lesson = lessonOf('partitioning')

// No key moves at random, so other keys take the place of other seeds.
const otherKeys = Array.from({ length: 20 }, (_, i) => lesson.edit('[i % 26]}', `[i % 26]}${i}-`))

for (const each of [...otherKeys, lesson.longer(), ...scalingsOf(lesson, 'length: 1000', '() => 100')])
  test(`the ring and ranges move about a fair share, and the remainder all the rest: ${each.title}`, async () => {
    const [keys, sweeps] = await each
      .edit('[1, 2, 4, 7]', '[4]')
      .run<[number, SweepReport[]]>('[many.length, Object.values(moved)]')
    const [remainder, joining, leaving, ranges] = sweeps.map((sweep) => meansOf(sweep, 'keys moved')[0] / (keys / 5))
    assertBetween(remainder, 3.7, 4.3)
    assertBetween(joining, 0.7, 1.3)
    assert.equal(leaving, joining)
    assertBetween(ranges, 0.5, 2)
    assertAbove(await each.run('fullest(ring(() => 1))'), await each.run('fullest(byRing)'))
    await each.runCell('const leaving')
  })

test('with the remainder, a second server takes about half of the keys', async () => {
  for (const each of otherKeys) assertBetween(await each.run('countOf(byRemainder, many, numbered(2))[1]'), 450, 550)
})

const ends = lesson.edit('[1, 2, 4, 8]', '[1, 8]')
const speedupsOf = async (variation: Lesson): Promise<number[]> =>
  (await variation.run<SweepReport[]>('Object.values(answered)'))
    .map((sweep) => meansOf(sweep, 'operations per second'))
    .map(([one, eight]) => eight / one)

for (const each of ends.variations('service: 50', '10000 *', '() => 100'))
  test(`eight servers answer about six times as many on a ring, and no more in ranges: ${each.title}`, async () => {
    const [ring, ranges] = await speedupsOf(each)
    assertBetween(ring, 5, 7)
    assertBetween(ranges, 0.95, 1.05)
  })

test('more clients leave fewer servers idle', async () => {
  const [few, many] = ends.halvedAndDoubled('count: 16')
  assertAbove((await speedupsOf(many))[0], (await speedupsOf(few))[0])
})

test('the handover is right if two servers join or leave at once', async () => {
  await lesson.run(`for (const ownerOf of [byRing, byRange])
    for (const [before, after] of [[2, 4], [4, 2]])
      await check(cluster('Larger', ownerOf, before, after, many.slice(0, 26)))`)
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [
    'const byLot = (key, servers) => servers[0]',
    `const byLot = (key, servers) => {
      const scores = servers.map((_, index) => hash(index + key))
      return servers[scores.indexOf(Math.max(...scores))]
    }`,
    'const byLot = (key, servers) => servers[Math.floor((hash(key) / 2 ** 32) * servers.length)]',
    'const byLot = (key, servers) => servers.reduce((a, b) => (hash(a) + hash(key) > hash(b) + hash(key) ? a : b))',
  ])
  await lesson.assertExercise(2, [
    'const copiesOf = () => 300',
    "const copiesOf = (id) => (id === 'server8' ? 200 : 100)",
  ])
  await lesson.assertExercise(3, [
    'const storedAs = (order) => order + hash(order)',
    'const storedAs = (order) => hash(order) + order',
    'let turn = 0; const storedAs = (order) => String.fromCharCode(97 + (turn++ % 26)) + order',
    "let turn = 0; const storedAs = (order) => 'adgknqtw'[turn++ % 8] + order",
    "const storedAs = (order) => 'adgknqtw'[Math.floor(order.slice(6) / 125)] + order",
    "const storedAs = (order) => 'adgknqtwbe'[order[6]] + order",
  ])
})

test('the fair share follows the number of keys', async () => {
  for (const each of lesson.halvedAndDoubled('length: 1000')) await each.runCell('const atRest')
})
