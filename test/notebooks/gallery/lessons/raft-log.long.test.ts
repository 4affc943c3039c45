import { test } from 'node:test'
import type { Simulation } from '../../../../server/api.js'
import { assertBetween } from './figures.js'
import { lessonOf } from './lesson.js'

const raft = lessonOf('raft-log')

test("the entry stays with the figure's step 3", async () => {
  await raft
    .edit('twoMessages(alwaysCut)', 'twoMessages(storeEntries)')
    .edit("'the entry stays': 'violated'", "'the entry stays': 'holds'")
    .runCell('const alwaysCut')
})

test('two commands, and a crash, are also safe if anybody may be a candidate', async () => {
  for (const change of ["inputs: requests('x', 'y')", 'faults: { crash: { max: 1 } }'])
    await raft.run(`check(raft.with({ ${change} }), { reductions: { symmetry: true } })`)
})

test('the log must be on disk', async () => {
  await raft.run(`check(
    fewerCandidates.with({ nodes: { server: { durable: ['currentTerm', 'votedFor'] } }, faults: { crash: { max: 1 } } }),
    { only: ['leader completeness'], expect: lost },
  )`)
})

const timeout = (at: string) => ({ timer: 'electionTimeout', at })
const request = (at: string, command: string) => ({ input: { type: 'request', command }, at })

/** A request reaches server3, and its result comes back. */
const roundTrip = (from: string, message: object, result: object) => [
  { deliver: message, from, to: 'server3' },
  { deliver: result, from: 'server3', to: from },
]
const wins = (candidate: string, term: number) => [
  timeout(candidate),
  ...roundTrip(candidate, { type: 'RequestVote', term }, { type: 'VoteResult', term }),
]

/** Server1 copies its entry of term 1 in term 3, and server2 then wins with an entry of term 2. */
const figure8 = [
  ...wins('server1', 1),
  request('server1', 'x'),
  timeout('server2'),
  ...wins('server2', 2),
  request('server2', 'y'),
  { deliver: { type: 'RequestVote', term: 2 }, from: 'server2', to: 'server1' },
  ...wins('server1', 3),
  ...roundTrip('server1', { type: 'AppendEntries', term: 3 }, { type: 'AppendResult', success: false }),
  ...roundTrip('server1', { type: 'AppendEntries', term: 3 }, { type: 'AppendResult', success: true }),
  { deliver: { type: 'RequestVote', term: 3 }, from: 'server1', to: 'server2' },
  ...wins('server2', 4),
]

test("the paper's Figure 8 breaks the server that commits entries of any term, and not the right one", async () => {
  const after = (design: string, verdict: string) => `check(
    ${design}.with({
      inputs: requests('x', 'y'),
      within: ({ server }) => server.every(({ context }) => context.currentTerm <= 4),
    }),
    { from: ${JSON.stringify(figure8)}, only: ['leader completeness'], expect: { 'leader completeness': '${verdict}' } },
  )`
  await raft.run(after('anyTerm', 'violated'))
  // The right server commits nothing in these terms.
  await raft.run(after('raft', 'vacuous'))
})

test('the steps of the challenge lose the command, however long the reader waits', async () => {
  const links = ['server1', 'server2'].flatMap((other) => [
    [other, 'server3'],
    ['server3', other],
  ])
  for (const pause of [130, 167, 241, 426, 981]) {
    const interventions = [
      { at: 1, fault: 'fire', node: 'server1', timer: 'electionTimeout' },
      { at: 50, fault: 'cut', id: 'isolated', links },
      { at: 105, fault: 'input', node: 'server1', event: { type: 'request', command: 'x' } },
      { at: pause, fault: 'heal' },
      { at: pause, fault: 'fire', node: 'server3', timer: 'electionTimeout' },
    ]
    const options = JSON.stringify({ network: { latency: 10 }, workload: [], duration: 2000, interventions })
    await raft.run(`simulate(wrongField, { ...${options}, expect: lost })`)
    await raft.run(`simulate(raft, ${options})`)
  }
})

const catchingUp = raft.edit(
  'duration: seconds(4),',
  `duration: seconds(4),
  deadlines: { 'all apply': within(seconds(4), ({ server }) => server.every(({ context }) => context.lastApplied >= 55)) },`,
)

test('a command takes about 15 ms, and the crashed leader catches up', async () => {
  for (const each of catchingUp.seeds(10)) {
    const { metrics } = await each.run<Simulation>('underLoad')
    assertBetween(metrics['latency p50'].mean, 13, 17)
  }
})

test('the exercises reject wrong answers', async () => {
  await raft.assertExercise(1, ["const commands = ['x']", 'const commands = []'])
  await raft.assertExercise(2, ['const copies = 1', 'const copies = 3'])
  await raft.assertExercise(3, ['const isAsLong = () => true'])
})
