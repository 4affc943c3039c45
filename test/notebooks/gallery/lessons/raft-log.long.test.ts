import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const raft = lessonOf('raft-log')

test('the whole Raft has two leaders, too, if it counts a late vote', async () => {
  await raft.run("check(lateVote, { only: ['election safety'], expect: { 'election safety': 'violated' } })")
})

// `test/server/strategies/proofs` has the proof for five servers.
test('it is safe with two commands, which the notebook checks only on request', async () => {
  await raft.run('check(twoCommands, { reductions: { symmetry: true } })')
})

test('the exercises reject wrong answers', async () => {
  await raft.assertExercise(1, ['const isLongEnough = () => true'])
  await raft.assertExercise(2, ['const replicas = 1', 'const replicas = 3'])
  await raft.assertExercise(3, ["const third = 'commit'"])
})
