import { test } from 'node:test'
import { scalingsOf } from './figures.js'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('failure-detector')

test('the monitor that learns copes with bounds up to 130 ms', () =>
  lesson.run(`
    const only = ['accurate in the end']
    await check(learner.with(later(130)), { only })
    await check(learner.with(later(140)), { only, expect: { 'accurate in the end': 'violated' } })`))

test('heartbeats keep coming after losses, and a longer timeout tolerates more of them', () =>
  lesson.run(`
    const losing = (max, patience) => punctual.with({ network: { loss: { max } }, delays: { patience } })
    await check(losing(2, 80), { expect: { accurate: 'violated' } })
    await check(losing(2, 110))`))

test('the first monitor makes no mistake, and the other two take theirs back', async () => {
  const silences = ["'worker3', 20", 'for(seconds(10))', 'for(seconds(5))']
  // The text says that the timeout must exceed the pause, so each of them changes in one direction only.
  const timers = [lesson.edit('pause: 1000', 'pause: 500'), lesson.edit('patience: 2000', 'patience: 4000')]
  for (const each of [...lesson.variations('logNormal(50, { p99: 200 })', ...silences), ...timers])
    await each.run(`
      const { metrics } = await simulate(heartbeats, { scenario: silences })
      assert.ok(metrics['false suspicions'].mean >= 2)`)
})

const threeTimeouts = lesson.edit('[1200, 1500, 2000, 3000, 4000, 6000, 8000]', '[1200, 2000, 4000]')

const assertTradeOff = `
  for (const [short, middle, long] of Object.values(fixed).map(price)) {
    assert.ok(short[0] < middle[0] && middle[0] < long[0], 'detection')
    assert.ok(short[1] >= middle[1] && middle[1] >= long[1], 'false alarms')
  }
  const [short, middle, long] = price(fixed.rough)
  assert.ok(short[1] > middle[1] && middle[1] > long[1], 'false alarms in the rough network')`

for (const each of [
  threeTimeouts.edit('minutes(2)', 'minutes(20)').edit('runs: 10', 'runs: 2'),
  ...scalingsOf(threeTimeouts, 'minutes(2)', 'pause: 1000', 'logNormal(50', 'p99: 200 ', 'p99: 2000'),
])
  test(`a longer timeout notices a crash later, and has fewer false alarms: ${each.title}`, () =>
    each.run(assertTradeOff))

// A point has ten runs, so two sweeps make 20 seeds.
for (const each of threeTimeouts.seeds(2))
  test(`the trade-off has the figures in the text: ${each.title}`, () =>
    each.run(`${assertTradeOff}
      const [calmAlarms, roughAlarms] = [fixed.calm, fixed.rough].map((each) => price(each)[1][1])
      assert.ok(calmAlarms < 0.1 && roughAlarms >= 2 && roughAlarms < 4, String(roughAlarms))
      const timeouts = learned.points.map(({ metrics }) => 1.2 * (1 + metrics['false suspicions'].mean))
      assert.ok(Math.abs(timeouts[0] - 2.4) < 0.2 && [4, 5].includes(Math.round(timeouts[1])), String(timeouts))`))

for (const each of [
  lesson.edit('minutes(2)', 'minutes(20)'),
  ...scalingsOf(lesson, 'learning(1200)', 'pause: 1000', 'logNormal(50', 'p99: 200 ', 'p99: 2000'),
])
  test(`the monitor that learns makes few mistakes without tuning: ${each.title}`, () =>
    each.run(`
      const [inCalm, inRough] = learned.points.map(({ metrics }) => metrics['false suspicions'].mean)
      assert.ok(inCalm < inRough && inRough < 10, String([inCalm, inRough]))`))

test('the exercises reject wrong answers', async () => {
  const goal = (code: string) => [[/.*\/\/ ← \.\.\..*/, code]] as const
  await lesson.assertExercise(
    1,
    ["({ monitor }) => monitor[0].matches('trusting'),", '() => true,'].map(goal),
    goal(lesson.solution(1)),
  )
  await lesson.assertExercise(2, ['const answer = 50', 'const answer = 70'])
  await lesson.assertExercise(
    3,
    ['400', '100 * (1 + mistakes)', '50 * 2 * mistakes'].map((ms) => `const timeoutAfter = (mistakes) => ${ms}`),
  )
})
