import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('dns-plans')

test('the conditional write is right with one enactor, four plans, and a plan enacted twice', async () => {
  for (const each of [lesson.edit('count: 2', 'count: 1'), lesson.edit('plan }, max: 1', 'plan }, max: 2')])
    await each.run("check(dns('Two plans', strict))")
  await lesson.run("check(dns('Four plans', strict, [1, 2, 3, 4]).with({ timers: { patience: { max: 0 } } }))")
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ['const back = 0', 'const back = 2'])
  await lesson.assertExercise(2, ['const kept = 1', 'const kept = 3'])
  await lesson.edit('[1, 2, 3]', '[1, 2, 3, 4]').assertExercise(2, [], 'const kept = 3')
  await lesson.assertExercise(3, [
    'hasNewer: () => false,',
    'hasNewer: ({ context, event }) => event.plan >= context.plan,',
  ])
})
