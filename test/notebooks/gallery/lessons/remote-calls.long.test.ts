import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { SweepReport } from '../../../../server/api.js'
import { lessonOf } from './lesson.js'
import { assertShare } from './share.js'

const lesson = lessonOf('remote-calls')

test('durable ids serve two clients through two crashes', async () => {
  await lesson.run(
    "check(durable.with({ nodes: { client: { count: 2 } }, faults: { crash: { max: 2, nodes: ['server'] } } }))",
  )
})

test('a second sync in the same step is no fix', async () => {
  await lesson.edit(/enqueue\.assign\(\{ known.*/, '$&; enqueue(sync())').run(`check(moneyFirst, {
      only: ['nobody pays twice'],
      expect: { 'nobody pays twice': 'violated' },
    })`)
})

test('it is enough to remember until the last call has arrived', async () => {
  await lesson.run(`
    for (const [tries, patience] of [[2, 40], [6, 40], [3, 20], [3, 80]]) {
      const last = (tries - 1) * patience + 10
      await check(remembers(last + 10, { tries, patience }))
    }`)
})

test('the highest id is enough for one call at a time, with more purchases, two clients or a crash', async () => {
  await lesson.edit('purchases = [1, 2]', 'purchases = [1, 2, 3, 4]').run('check(numbered(1))')
  await lesson.run(`
    await check(numbered(1).with({ nodes: { client: { count: 2 } } }))
    await check(numbered(1).with({ faults: { crash: { max: 1, nodes: ['server'] } }, fairness: { restarts: 'weak' } }))`)
})

test('the highest id is wrong if an ordered network loses a call, if it is shared, or if ids go back', async () => {
  const unpaid = "{ only: ['who is told has paid'], expect: { 'who is told has paid': 'violated' } }"
  const ordered = "{ network: { order: 'fifo', loss: { max: 1 }, duplication: { max: 0 } } }"
  await lesson.run(`check(numbered(2).with(${ordered}), ${unpaid})`)
  await lesson
    .edit('[event.from]', "['all']")
    .run(`check(numbered(1).with({ nodes: { client: { count: 2 } } }), ${unpaid})`)
  await lesson.edit('purchases = [1, 2]', 'purchases = [2, 1]').run(`check(numbered(1), ${unpaid})`)
})

test('the shares of 200 seeds follow the formulas, for other timeouts and in longer runs', async () => {
  const ends = lesson.edit('0.05, 0.1, 0.2, 0.3, 0.4, 0.5', '0.05, 0.5')
  for (const each of [ends.longer(), ...ends.halvedAndDoubled('patience: 100')]) {
    const [once, retrying, withIds] = await each.run<SweepReport[]>('Object.values(customers)')
    for (const [{ points }, property, chanceOf] of [
      [once, 'knows within 5 s', (p: number) => 1 - (1 - p) ** 2],
      [retrying, 'nobody pays twice', (p: number) => p],
      [withIds, 'knows within 5 s', () => 0],
    ] as const)
      for (const { value, runs, violated } of points)
        assertShare(violated[property] ?? 0, runs, chanceOf(Number(value)), `${each.title}: ${property}`)
    assert.ok([...once.points, ...withIds.points].every(({ violated }) => !violated['nobody pays twice']))
  }
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ["const idOf = () => 'coffee'", 'const idOf = ({ tries }) => String(tries)'])
  await lesson.assertExercise(2, ['const syncAt = 0', 'const syncAt = 1', 'const syncAt = 2'])
  await lesson.assertExercise(3, ['const memory = 100', 'const memory = 120'])
})
