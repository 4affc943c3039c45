import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('checkout')

test('a key for each order is safe with fewer and more attempts, and with more faults', async () => {
  for (const each of [...lesson.halvedAndDoubled('attempt < 2'), lesson.edit('{ max: 1 }', '{ max: 2 }')])
    await each.run('check(safe, { only })')
})

test('on a calm day, and after a lost message, the order is paid', async () => {
  for (const losses of [0, 1])
    await lesson.run(`check(safe.with({
      nodes: { checkout: { actors: { charge: { calls: 'bank1', rejects: [] } } } },
      network: { loss: { max: ${losses} } },
      timing: synchronous({ delta: 1000 }),
      properties: ({ quiescent }) => ({
        paid: quiescent(({ checkout: [node] }) => node.matches('paid') && node.context.attempt <= ${losses + 1}),
      }),
    }))`)
})

test("the bank's own refusal means declined", async () => {
  await lesson.run(`
    const machine = bank.provide({ actions: { book: () => {}, answer: reply({ type: 'no', error: 'card declined' }) } })
    await check(safe.with({
      nodes: { bank: { machine } },
      properties: ({ reachable }) => ({ declined: reachable(({ checkout }) => checkout[0].matches('declined')) }),
    }))`)
})

test('the exercises reject wrong answers', async () => {
  const keys = ['null', 'String(attempt)', 'order + attempt']
  await lesson.assertExercise(
    1,
    keys.map((key) => `const oneKey = checkout(({ order, attempt }) => ${key})`),
  )
  await lesson.assertExercise(2, ["nodes: { bank: { durable: ['keys'] } },", 'nodes: { bank: { durable: [] } },'])
  const handlers = ["'sent'", "'mailing'", '{}']
  await lesson.assertExercise(3, [
    ...handlers.map((each) => `mailing: { invoke: { src: 'mail', onDone: 'sent', onError: ${each} } },`),
    "mailing: { invoke: { src: 'mail', onDone: 'sent', onError: 'sent' }, after: { 100: 'unsent' } },",
  ])
})
