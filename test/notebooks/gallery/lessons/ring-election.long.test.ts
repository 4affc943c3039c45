import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const election = lessonOf('ring-election')

test('the counts of candidates follow their formulas', async () => {
  const small = election.edit('[4, 8, 16, 32, 64]', '[2, 5, 12]').withOptions('20 seeds', () => ({ runs: 20 }))
  await small.longer().run(`
    for (const [n, sent] of sentIn('falling')) assert.equal(sent, (n * (n + 1)) / 2)
    for (const [n, sent] of sentIn('rising')) assert.equal(sent, 2 * n - 1)
    for (const [n, sent] of sentIn('at random')) assert.ok(Math.abs(sent / (n * harmonic(n)) - 1) < 0.1)`)
})

test('the bullies are right with other timeouts, and with two crashes', async () => {
  for (const each of [
    ...election.halvedAndDoubled('patience: 60'),
    election.edit('answer: 30', 'answer: 60'),
    election.edit('max: 1, restart', 'max: 2, restart'),
  ])
    await each.run('await check(bullies)')
})

test('a partition or a restart can make two bullies lead', async () => {
  for (const fault of ['faults: { partition: { max: 1 } }', 'faults: { crash: { restart: true } }'])
    await election.run(`await check(bullies.with({ ${fault} }), {
      only: ['one leader'],
      expect: { 'one leader': 'violated' },
    })`)
})

test('the exercises reject wrong answers', async () => {
  const numbers = ['given + 1', 'place(next)', 'given + place(next)']
  await election.assertExercise(
    1,
    numbers.map((number) => `const numberOf = (given, next) => ${number}`),
  )
  await election.assertExercise(2, ['const answer = 40', 'const answer = 60'])
  await election.assertExercise(3, ['const numbers = [5, 1, 2, 3, 4, 6, 7, 8]'])
})
