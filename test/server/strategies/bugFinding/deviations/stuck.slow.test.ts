/** Systems that get stuck, or only seem to, far beyond the reach of a breadth-first search. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, fromPromise } from 'xstate'
import {
  asynchronous,
  type Machines,
  type Protocol,
  protocol,
  type Role,
  send,
  synchronous,
} from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { longTest } from '../../../../effort.js'
import { assertReplays } from '../../../../oracles/laws/counterexamples.js'
import { assertRepeats } from '../../../../oracles/reference/judging/risingLoops.js'
import { hideClocks } from '../../../../oracles/reference/time/nodeClocks.js'
import {
  type Claim,
  type Config,
  events,
  hears,
  isIn,
  node,
  recorder,
  type State,
  sender,
  type Trap,
} from '../../../../trap.js'
import { searchAlone, searchesForBugs } from './alone.js'

const modelOf = (model: Trap, claim: Claim): Protocol =>
  protocol<Machines, string>({ name: 'stuck', ...model, properties: (kinds) => ({ goal: claim(kinds as never) }) })

const finishes: Claim = ({ eventually }) => eventually(isIn('done'))

const worker = (working: Config, others: Config['states'] = {}): Role =>
  node({ context: { tries: 0 }, initial: 'working', states: { working, done: {}, ...others } } as Config)

/** Their timers fire in any order, which multiplies the states by 65,536. */
const crowd = node({ initial: 'early', states: { early: { after: { 1: 'late' } }, late: {} } }, { count: 16 })
const inCrowd = (a: Role, claim = finishes) => modelOf({ nodes: { a, crowd } }, claim)

const again = { target: 'working', reenter: true }
const retry = { ...again, actions: assign({ tries: ({ context }) => context.tries + 1 }) }
const retriesUntil = (isLast: (tries: number) => boolean) =>
  worker({ after: { 10: [{ guard: ({ context }) => isLast(context.tries), target: 'done' }, retry] } } as Config)
const retriesForEver = worker({ after: { 10: retry } } as Config)

const verdictOf = ({ properties }: CheckReport) => properties.goal.verdict

function violationIn({ properties: { goal } }: CheckReport) {
  assert.equal(goal.verdict, 'violated', goal.text)
  return goal.trace!
}

const withFewMishaps = (model: Protocol) => searchAlone(model, searchesForBugs.mishaps, 10_000)

const checks = {
  'the default check': (model: Protocol) => check(model, { states: 11_000, threads: 1 }),
  'a hunt': (model: Protocol) => check(model, { order: 'hunt', states: 20_000, threads: 1 }),
}

for (const [name, checked] of Object.entries(checks)) {
  const costlyTest = name === 'a hunt' ? longTest : test

  test(`${name} finds a dead end`, async () => {
    const { loop, steps } = violationIn(await checked(inCrowd(worker({}))))
    assert.deepEqual([loop, steps.length], [16, 16])
  })

  test(`${name} finds a fair loop`, async () => {
    const { loop, steps, raised } = violationIn(await checked(inCrowd(worker({ after: { 10: again } }))))
    assert.deepEqual([steps.length - loop!, raised], [1, undefined])
  })

  test(`${name} finds a loop with a counter, states its assumption, and repeats its result`, async () => {
    const model = inCrowd(retriesForEver)
    const report = await checked(model)
    assert.deepEqual(violationIn(report).raised, ['tries'])
    assert.match(report.properties.goal.text, /Each round raises `tries`\. This assumes .* probed, not proved/)
    assert.ok(report.assumed!.some(({ kind }) => kind === 'probedGrowth'))
    assert.deepEqual((await checked(model)).properties, report.properties)
  })

  longTest(`${name} does not suspect a retry that gives up at 50 tries`, async () => {
    const report = await checked(inCrowd(retriesUntil((tries) => tries === 50)))
    assert.deepEqual([verdictOf(report), report.suspicions], ['unknown', undefined])
  })

  costlyTest(`${name} only suspects a retry that gives up at 5,000 tries`, async () => {
    const report = await checked(inCrowd(retriesUntil((tries) => tries === 5000)))
    assert.equal(verdictOf(report), 'unknown')
    assert.match(report.suspicions![0].warning, /may be stuck/)
    assert.ok(report.warnings!.includes(report.suspicions![0].warning))
  })

  test(`${name} finds a deadlock`, async () => {
    const report = await checked(inCrowd(worker({}), ({ noDeadlock }) => noDeadlock()))
    assert.equal(violationIn(report).steps.length, 16)
  })

  test(`${name} finds the lie of two traitors`, async () => {
    const { steps } = violationIn(await checked(betrayed({ crowd })))
    assert.equal(steps.filter(({ action }) => action.type === 'byzantine').length, 2)
  })
}

/** Two votes make `a1` decide, which it must not have done once the crowd is late. */
function betrayed(others: Record<string, Role> = {}): Protocol {
  const a = worker({ on: { vote: 'half' } }, { half: { on: { vote: 'done' } } })
  const byzantine = { nodes: ['traitor'], messages: [{ type: 'vote' }], max: 2 }
  return modelOf({ nodes: { a, traitor: node({}, { count: 2 }), ...others }, faults: { byzantine } }, ({ always }) =>
    always((state) => !isIn('done')(state) || ('crowd' in others && state.crowd.some((each) => each.matches('early')))),
  )
}

test('the same lie from two traitors is one deviation', async () => {
  const report = await withFewMishaps(betrayed())
  assert.deepEqual([verdictOf(report), report.established!.mishaps], ['violated', 0])
})

test('a message that is overtaken is one deviation', async () => {
  const nodes = { a: sender('x', 'y'), b: recorder() }
  const report = await withFewMishaps(modelOf({ nodes }, ({ always }) => always((state) => !hears('yx')(state))))
  assert.deepEqual([verdictOf(report), report.established!.mishaps], ['violated', 0])
})

test('a scope ends below the number of deviations that a bug needs', async () => {
  const a = node({ context: { starts: 0 }, entry: assign({ starts: ({ context }) => context.starts + 1 }) })
  const model = modelOf({ nodes: { a: { ...a, durable: ['starts'] } }, faults: { crash: { max: 5 } } }, ({ always }) =>
    always(({ a: [{ context }] }) => context.starts < 4),
  )
  const report = await withFewMishaps(model)
  assert.deepEqual([verdictOf(report), report.established!.mishaps], ['violated', 2])
})

const pinging = {
  a: worker({ entry: send('b1', { type: 'ping' }), after: { 10: again }, on: { pong: 'done', finish: 'done' } }),
  b: node({ on: { ping: { actions: send('a1', { type: 'pong' }) } } }),
}
const finish = { event: { type: 'finish' }, max: 1, fairness: 'weak' } as const
const triesIn = ({ a: [a] }: State): number => a.context.tries
/** Messages pile up only if they are not lost. */
const crash = { max: 1, nodes: ['b'], losesMessages: false }

const endlessLoops = {
  'a counter rises': modelOf({ nodes: { a: retriesForEver } }, finishes),
  'messages pile up before a node that stays down': modelOf({ nodes: pinging, faults: { crash } }, finishes),
  'messages pile up before a partition': modelOf(
    { nodes: pinging, faults: { partition: { max: 1, losesMessages: false } } },
    finishes,
  ),
}

const passingStalls = {
  'a retry that gives up at 50 tries': modelOf({ nodes: { a: retriesUntil((tries) => tries === 50) } }, finishes),
  // Without a helper in the guard, the loop is taken for only 200 rounds, so a probe has to find this limit.
  'a limit that only one round meets': modelOf(
    {
      nodes: {
        a: worker({
          after: { 10: [{ guard: ({ context }) => context.tries === 5000, target: 'done' }, retry] },
        } as Config),
      },
    },
    finishes,
  ),
  'a limit that the code computes': modelOf({ nodes: { a: retriesUntil((tries) => tries > 300 * 300) } }, finishes),
  'a deadline that no probe meets': modelOf(
    { nodes: { a: retriesUntil((tries) => tries * 1000 === 30_000) } },
    finishes,
  ),
  'a late window': modelOf({ nodes: { a: retriesUntil((tries) => tries / 2 > 1500 && tries / 2 < 1510) } }, finishes),
  'a goal that comes in every hundredth round': modelOf({ nodes: { a: retriesForEver } }, ({ leadsTo }) =>
    leadsTo(
      (state) => triesIn(state) === 8,
      (state) => triesIn(state) % 100 === 7,
    ),
  ),
  'a fair input that a large counter allows': modelOf(
    {
      nodes: { a: worker({ after: { 10: retry }, on: { finish: 'done' } } as Config) },
      inputs: { a: [{ ...finish, when: (state) => triesIn(state) > 5000 }] },
    },
    finishes,
  ),
  'a fair input that reads the pile': modelOf(
    {
      nodes: pinging,
      faults: { crash },
      inputs: { a: [{ ...finish, when: ({ messages }) => messages.length > 30 }] },
    },
    finishes,
  ),
  'a fair restart': modelOf({ nodes: pinging, faults: { crash }, fairness: { restarts: 'weak' } }, finishes),
  'a goal that reads the pile': modelOf({ nodes: pinging, faults: { crash } }, ({ eventually }) =>
    eventually((state) => isIn('done')(state) || state.messages.length > 30),
  ),
  'a strongly fair input that no quiet moment allows': modelOf(
    {
      nodes: {
        a: worker({ after: { 10: 'open' } }, { open: { after: { 0: 'working' }, on: { finish: 'done' } } }),
      },
      inputs: { a: events('unbounded', 'finish') },
      fairness: { inputs: 'strong' },
    },
    finishes,
  ),
}

for (const [name, options] of Object.entries(searchesForBugs))
  for (const [how, model] of Object.entries(endlessLoops))
    test(`${name} find a loop in which ${how}, and it replays`, async (context) => {
      context.after(hideClocks)
      const trace = violationIn(await searchAlone(model, options, 300_000))
      assert.ok(trace.raised ?? trace.deadLetters)
      await assertReplays(trace, model)
      assertRepeats(model, trace, ['tries'])
    })

for (const [name, options] of Object.entries(searchesForBugs))
  for (const [fault, declared] of Object.entries({ crash: { max: 1, nodes: ['b'] }, partition: { max: 1 } }))
    test(`${name} find a loop in which a ${fault} keeps out every retry, and it replays`, async () => {
      const model = modelOf({ nodes: pinging, faults: { [fault]: declared } }, finishes)
      const trace = violationIn(await searchAlone(model, options, 300_000))
      assert.ok(trace.loop! < trace.steps.length)
      await assertReplays(trace, model)
    })

for (const [what, model] of Object.entries(passingStalls))
  test(`a recovery phase does not overlook ${what}`, async () => {
    assert.equal(verdictOf(await withFewMishaps(model)), 'unknown')
  })

test('a recovery phase judges the goal after a `settles` in the right state', async () => {
  const report = await withFewMishaps(
    protocol<Machines, string>({
      name: 'two goals',
      nodes: { a: worker({ after: { 10: 'done' } }) },
      properties: (kinds) => ({ constant: kinds.settles(() => 1), goal: finishes(kinds as never) }),
    }),
  )
  assert.equal(verdictOf(report), 'unknown')
})

for (const timing of [asynchronous, synchronous({ delta: 10, tick: 10 })])
  test(`a recovery phase lets a promise settle without a deviation, if the timing is ${timing.kind}`, async () => {
    const a = worker({ invoke: { src: fromPromise(async () => {}), onDone: 'lost' } }, { lost: {} })
    const report = await withFewMishaps(modelOf({ nodes: { a }, timing }, finishes))
    assert.deepEqual([verdictOf(report), report.established!.mishaps], ['violated', undefined])
  })

test('a state of the counterexample is not listed as never entered', async () => {
  const giveUp = { guard: ({ context }) => context.tries === 30, target: 'idle' }
  const report = await check(inCrowd(worker({ after: { 10: [giveUp, retry] } } as Config, { idle: {} })), {
    threads: 1,
  })
  assert.deepEqual([verdictOf(report), report.vacuity.states], ['violated', ['a: done']])
})

test('a loop that ends only after it was shrunk hides no dead end behind it', async () => {
  const giveUp = { guard: ({ context }) => context.tries * 7 === 840, target: 'idle' }
  // With ten steps in a round, the first confirmation takes 100 rounds.
  const entry = Array.from({ length: 9 }, () => send('b1', { type: 'ping' }))
  const nodes = { a: worker({ entry, after: { 10: [giveUp, retry] } } as Config, { idle: {} }), b: node() }
  const { raised, steps } = violationIn(
    await searchAlone(modelOf({ nodes }, finishes), searchesForBugs.mishaps, 400_000),
  )
  assert.deepEqual([raised, steps.length], [undefined, 1210])
})

longTest('a search that can finish overrides a loop that has lasted for long', async () => {
  const model = modelOf({ nodes: { a: retriesUntil((tries) => tries * 1000 === 25_000_000) } }, finishes)
  assert.equal(verdictOf(await searchAlone(model, searchesForBugs.mishaps, 100_000)), 'violated')
  assert.equal(verdictOf(await check(model, { threads: 1 })), 'holds')
})
