import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { SweepReport } from '../../../../server/api.js'
import { type Lesson, lessonOf } from './lesson.js'

const lesson = lessonOf('transactions').withOptions('aborts only', () => ({ metrics: ['emitted'] }))

test('three transfers or audits on snapshots are serializable', () =>
  lesson.edit('max: 2', 'max: 3').run('check(transfers)'))

test('a client that is alone never aborts', async () => {
  for (const level of await percentsOf(lesson.edit('count: 6', 'count: 1'))) assert.deepEqual(level, [0, 0])
})

test('both levels abort more under contention, locks more than snapshots, and at worst about half', async () => {
  for (const each of lesson.variations('count: 6', 'poisson(500)')) {
    const [snapshots, locks] = await percentsOf(each)
    const title = `${each.title}: ${snapshots} and ${locks}`
    for (const [contended, spread] of [snapshots, locks]) assert.ok(spread < contended && contended < 60, title)
    assert.ok(snapshots[0] < locks[0], title)
  }
})

/** For each level, the aborted transactions of a single run with the fewest and with the most accounts. */
async function percentsOf(varied: Lesson): Promise<number[][]> {
  const ends = varied.edit('[2, 8, 16, 32]', '[2, 32]').edit('runs: 3', 'runs: 1')
  const sweeps = await ends.run<SweepReport[]>('Object.values(aborts)')
  return sweeps.map(({ points }) => points.map(({ metrics }) => metrics['percent aborted (mean)'].mean))
}

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [
    [['=> db.log', '=> []']],
    [['=> db.log', '=> db.log, mayCommit: () => false']],
    [['=> db.log', '=> db.log.slice(0, -1)']],
    [['=> db.log', '=> db.log.slice(0, db.open[0].at)']],
  ])
  await lesson.assertExercise(2, [
    [['...snapshots', '...locks']],
    'const optimistic = { ...snapshots, mayCommit: () => false }',
  ])
  const firstLock = 'const held = ({ open }) => open.filter((lock) => lock === open.find(({ by }) => by === lock.by))'
  await lesson.assertExercise(3, ['const held = () => []', firstLock])
})
