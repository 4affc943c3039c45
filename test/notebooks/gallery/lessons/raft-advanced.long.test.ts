import assert from 'node:assert/strict'
import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const advanced = lessonOf('raft-advanced')

const outages = "elections.points.map(({ metrics }) => metrics['longest unavailable'].mean)"
const spreads = (values: string) => advanced.edit('[1, 5, 50, 150, 1000]', values)

test('too little and too much randomness both prolong an election', async () => {
  const three = spreads('[1, 150, 1000]')
  const parameters = ['uniform(5, 10)', 'heartbeat: 50']
  for (const each of [
    three.edit('runs: 8', 'runs: 20'),
    three.edit('runs: 8', 'runs: 2').longer(),
    ...parameters.flatMap((text) => three.edit('runs: 8', 'runs: 4').halvedAndDoubled(text)),
  ]) {
    const [little, some, much] = await each.run<number[]>(outages)
    assert.ok(little > 3 * some && much > some, `${each.title}: ${[little, some, much]}`)
  }
})

test('a spread of 5 ms does much better with half the latency', async () => {
  const narrow = spreads('[5]').edit('runs: 8', 'runs: 20')
  const [usual] = await narrow.run<number[]>(outages)
  const [quick] = await narrow.edit('uniform(5, 10)', 'uniform(2.5, 5)').run<number[]>(outages)
  assert.ok(quick < 0.6 * usual, `${quick} and ${usual}`)
})

test('an overloaded leader commits one command per heartbeat', async () => {
  for (const [heartbeatMs, runs] of [
    [50, 20],
    [25, 1],
    [100, 1],
  ]) {
    const capacity = 1000 / heartbeatMs
    const committed = await advanced
      .edit('heartbeat: 50', `heartbeat: ${heartbeatMs}`)
      .edit('[10, 20, 30]', `[${1.5 * capacity}]`)
      .edit('runs: 4,', `runs: ${runs},`)
      .run<number>("load.points[0].metrics['operations per second'].mean")
    assert.ok(committed <= capacity && committed > 0.85 * capacity, `${committed} of ${capacity}`)
  }
})

test('the exercises reject wrong answers', async () => {
  await advanced.assertExercise(1, ['const patience = 20', 'const patience = 40'])
  const timeouts = ['uniform(150, 300)', 'uniform(100, 450)', '1000', 'uniform(3000, 6000)']
  await advanced.assertExercise(
    2,
    timeouts.map((timeout) => `const timeout = ${timeout}`),
  )
  await advanced.assertExercise(2, [], 'const timeout = uniform(150, 1000)')
  await advanced.assertExercise(3, ['const heartbeat = 25'])
  await advanced.assertExercise(3, [], 'const heartbeat = 24')
})

test('the checks that run only on request hold', async () => {
  const proving = advanced.edit('prove = false', 'prove = true')
  for (const cell of [
    'const prove',
    'An election among',
    'check(leftBehind)',
    'const ofCommands',
    'any number of terms',
  ])
    await proving.runCell(cell)
})
