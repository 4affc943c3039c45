import { test } from 'node:test'
import type { SweepReport } from '../../../../server/api.js'
import { lessonOf } from './lesson.js'
import { assertShare } from './share.js'

const lesson = lessonOf('two-generals-advanced')

test('twelve messengers or copies are not enough, unless none is captured', async () => {
  await lesson.run(`
    await check(everyRun(12))
    for (const each of [generals(12), copies(12)]) {
      await check(each, { expect: { 'nobody attacks alone': 'violated' } })
      await check(each.with({ network: { loss: { max: 0 } } }))
    }`)
})

test('a general who does not answer leaves the other one waiting', async () => {
  await lesson.edit("['listen', 'answer']", "['listen']", 'two-generals.ts').run(`
    await check(twoMessengers, { expect: { 'nobody attacks alone': 'violated', 'both can attack': 'violated' } })`)
})

test('the shares of 100 seeds follow the formulas, for fewer and more messengers and in longer runs', async () => {
  for (const [each, k] of [
    [lesson, 1],
    [lesson, 3],
    [lesson, 12],
    [lesson.longer(), 6],
  ] as const) {
    const [answers, copies] = await each.run<SweepReport[]>(
      `[await warsOf(generals(${k})), await warsOf(copies(${k}))]`,
    )
    for (const [{ points }, property, chanceOf] of [
      [answers, 'both attack', (p: number) => 1 - (1 - p) ** k],
      [answers, 'nobody attacks alone', (p: number) => p * (1 - p) ** (k - 1)],
      [copies, 'nobody attacks alone', (p: number) => p ** k],
    ] as const)
      for (const { value, runs, violated } of points)
        assertShare(violated[property] ?? 0, runs, chanceOf(Number(value)), `${property}, ${k} at ${value}`)
  }
})

test('strong fairness of timers does not make a messenger arrive', async () => {
  await lesson.edit("deliveries: 'weak'", "deliveries: 'weak', timers: 'strong'").runCell('const soonerOrLater')
})

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, ['const most = 5', 'const most = 7'])
  await lesson.assertExercise(2, ['const worst = 0.19', 'const worst = 0.21', 'const worst = 20'])
  await lesson.assertExercise(3, ['const fewest = 9', 'const fewest = 11'])
})
