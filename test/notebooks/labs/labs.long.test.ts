/** Each lab accepts several designs, and rejects the mistakes that are planted in them. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { counterexampleIn, doubtsIn, edited, Lab, type Trials, textOf } from './lab.js'
import { exactlyOnce } from './mistakes/exactlyOnce.js'
import { mapReduce } from './mistakes/mapReduce.js'
import { primaryBackup } from './mistakes/primaryBackup.js'
import { raft } from './mistakes/raft.js'
import { labNames, labs, solutions } from './names.js'

const all: Record<string, Trials> = {
  'exactly-once': exactlyOnce,
  'primary-backup': primaryBackup,
  'map-reduce': mapReduce,
  raft,
}

for (const name of labNames) {
  const trials = all[name]
  const lab = new Lab(name)
  const sourceOf = (solution: string) => readFileSync(join(solutions, name, `${solution}.ts`), 'utf8')

  for (const [solution, mistakes] of Object.entries(trials.solutions)) {
    const right = lab.with(sourceOf(solution))
    for (const stage of lab.stages) {
      test(`${name}: ${solution} passes stage ${stage}`, async () => {
        const reports = await right({ stage })
        assert.ok(reports.length > 0)
        for (const report of reports) {
          assert.ok(report.asExpected, textOf(report))
          // A search in which nothing has happened says so, and a larger one follows.
          const isRepeated = report.type === 'check' && report.vacuity.unseenObservations.length > 0
          if (isRepeated) assert.equal(reports[reports.indexOf(report) + 1]?.protocol, report.protocol)
          else assert.deepEqual(doubtsIn(report), [])
        }
      })
    }
    for (const [title, place, shows, edits] of mistakes) {
      const wrong = lab.with(edited(sourceOf(solution), edits))
      test(`${name}: stage ${place.stage} rejects ${solution} if ${title}`, async () => {
        assert.match(counterexampleIn(await wrong(place)), shows)
      })
    }
  }

  const starter = lab.with(readFileSync(join(labs, `${name}.ts`), 'utf8'))
  const idle = lab.with(`import { createMachine } from 'xstate'\nconst idle = createMachine({})\n${trials.idle}`)
  test(`${name}: the starter fails at once, and machines that do nothing fail every stage`, async () => {
    assert.doesNotMatch(counterexampleIn(await starter({ stage: 1 })), /unhandled error/)
    for (const stage of lab.stages)
      assert.match(await idle({ stage }).then(counterexampleIn, String), /still not reached|waits forever|no run emits/)
  })

  for (const stage of lab.stages) {
    const sharing = lab.with(edited(sourceOf(Object.keys(trials.solutions)[0]), trials.sharing))
    test(`${name}: stage ${stage} refuses machines that share a variable`, () =>
      assert.rejects(sharing({ stage }), /Nodes share no memory|it changes "\w+", which is outside of it/))
  }
}

const exactlyOnceLab = new Lab('exactly-once')
const selectiveRepeat = readFileSync(join(solutions, 'exactly-once/selectiveRepeat.ts'), 'utf8')
const unsearchable = {
  'delays that are no whole numbers': { '100 * 2 ** tries': '100 * 1.5 ** tries' },
  'endlessly many states': {
    'read: {} },\n  on: {': `read: {} }, initial: 'aging', states: { aging: { after: { 1000: {
      target: 'aging', reenter: true,
      actions: enqueueActions(({ context, enqueue }) => enqueue.assign({ age: (context.age ?? 0) + 1 })),
    } } } }, on: {`,
  },
}
for (const [what, edits] of Object.entries(unsearchable)) {
  const run = exactlyOnceLab.with(edited(selectiveRepeat, edits))
  test(`exactly-once: the search for fair runs leaves out a right design with ${what}`, async () => {
    const reports = await run({ stage: 1, trial: 2 })
    assert.ok(reports.length < 2)
    // `grade` takes an `unknown` for no pass, even if it is expected.
    for (const report of reports) assert.ok(report.asExpected && report.type === 'check' && report.verdict === 'holds')
  })
}

const raftLab = new Lab('raft')
const everyElection = { stage: 1, trial: 1 }
const withServer = (config: string) =>
  raftLab.with(
    `import { createMachine } from 'xstate'\nexport const [server, durable] = [createMachine(${config}), []]`,
  )

const idlers = {
  'have no timer': withServer('{}'),
  'only tick': withServer("{ initial: 'a', states: { a: { after: { 50: 'b' } }, b: { after: { 50: 'a' } } } }"),
}
for (const [what, run] of Object.entries(idlers))
  test(`raft: a search of servers that ${what} is no pass`, () =>
    assert.rejects(run(everyElection), /no run emits “elected”/))

const withClock = withServer('{ after: { 50: { guard: () => Date.now() > 0 } } }')
test('raft: a server that reads a clock is told to use a timer', () =>
  assert.rejects(withClock(everyElection), /Nodes have no clock in this lab.*use a timer/))

const randomSearchSection = raftLab.with(readFileSync(join(solutions, 'raft/figure2.ts'), 'utf8'))
test('raft: a random search takes the same runs every time', async () => {
  const coverage = async () => {
    const [report] = await randomSearchSection({ stage: 4, trial: 1 })
    return (report.type === 'check' && report.statistics.hunt) || assert.fail('This trial is no hunt.')
  }
  assert.deepEqual(await coverage(), await coverage())
})
