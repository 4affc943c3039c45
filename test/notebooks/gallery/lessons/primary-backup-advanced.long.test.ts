import { test } from 'node:test'
import { lessonOf } from './lesson.js'

const lesson = lessonOf('primary-backup-advanced')

test('without a partition, only a slow message makes two primaries', () =>
  lesson.run(`
    const only = ['as one server']
    await check(inTime, { only })
    await check(splitBrain, { only, expect: { 'as one server': 'violated' } })`))

test('a single server loses what it has confirmed', () =>
  lesson.run(`await check(oneServer, { expect: { 'what is confirmed is there': 'violated' } })`))

test('the backup stays a backup on a faster or slower calm day', async () => {
  for (const each of lesson.halvedAndDoubled('delta: 100')) await each.run('await check(calm)')
})

test('a longer silence tolerates more lost messages', () =>
  lesson.run(`
    const losing = (max, silence, expected) =>
      check(calm.with({ nodes: { client: { count: 1 } }, network: { loss: { max } }, delays: { silence } }), {
        only: ['the backup stays a backup'],
        expect: { 'the backup stays a backup': expected },
      })
    await losing(1, 1000, 'holds')
    await losing(2, 1000, 'violated')
    await losing(2, 1200, 'holds')`))

test('the timeouts of the cut do no harm without the partition, or with fencing', () =>
  lesson.run(`
    const only = ['as one server']
    await check(cut.with({ faults: { partition: { max: 0 } } }), { only })
    await check(cut.with({ nodes: { server: { machine: server } } }), { only })`))

test('with two clients, a partition between the servers alone is enough', () =>
  lesson.run(`
    const { properties } = await check(inTime.with({ faults: { partition: { max: 1, nodes: ['server'] } } }), {
      only: ['as one server'],
      expect: { 'as one server': 'violated' },
    })
    assert.equal(properties['as one server'].trace.steps.length, 32)`))

test('the exercises reject wrong answers', async () => {
  await lesson.assertExercise(1, [
    'guards: { asksBackup: () => false },',
    'guards: { asksBackup: ({ event }) => !event.write },',
  ])
  await lesson.assertExercise(2, ['const silence = 900'])
  await lesson.assertExercise(3, ['nodes: { server: { machine: lonely }, writer: { machine: writer } },'])
})

test('two backups stay backups, whether the primary is idle or always busy', () =>
  lesson.run(`
    const asking = {
      entry: send('server1', { type: 'request', id: 'a read' }),
      on: { answer: { target: 'asking', reenter: true } },
    }
    for (const reader of [{ initial: 'asking', states: { asking } }, {}])
      await check(protocol({
        name: reader.states ? 'A busy primary' : 'An idle primary',
        nodes: { server: { machine: server, count: 3 }, reader: { machine: createMachine(reader) } },
        network: { unhandled: 'keep' },
        timing: synchronous({ delta: 100 }),
        properties: ({ always }) => ({ calm: always(({ server }) => !server.some((node) => node.matches('alone'))) }),
      }))`))
