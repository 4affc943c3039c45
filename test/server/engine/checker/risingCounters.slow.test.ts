/** A check tries `growing` by itself where counters rise without end, also if one of them stays behind. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import {
  broadcast,
  type Protocol,
  protocol,
  reply,
  send,
  synchronous,
  uniform,
} from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { growthRemedyText } from '../../../../server/common/wording/estimate.js'
import { unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import type { CheckOptions } from '../../../../server/engine/checker/check.js'
import { assertRepeats } from '../../../oracles/reference/judging/risingLoops.js'
import { checkAt } from './withThresholds.js'

type Numbers = Readonly<Record<string, number>>
type Given = { readonly context: Numbers; readonly event: Numbers }
type Node = { readonly context: Numbers; matches(state: string): boolean }
type View = Readonly<Record<string, readonly Node[]>>

const machine = (config: object): AnyStateMachine => createMachine(config as never)
const update = (changes: (given: Given) => Numbers) => assign(changes as never)
const raise = (by = 1) => update(({ context }) => ({ term: context.term! + by }))
const adopt = update(({ event }) => ({ term: event.term! }))
const asking = ({ context }: Given) => ({ type: 'ask', term: context.term })

/** The strategy gets its turn before the search of all states has ended. */
const checkSoon = (subject: Protocol, options: CheckOptions = {}) =>
  checkAt({ first: 2 }, subject, { threads: 1, states: 300, ...options })

/** A candidate asks again with a higher term after each `no`. */
function election(voter: object, { first = 1, ...more }: { first?: number; [option: string]: unknown } = {}): Protocol {
  const candidate = machine({
    context: { term: first },
    initial: 'asking',
    states: {
      asking: {
        entry: [raise(), send('voter1', asking as never)],
        on: { no: { target: 'asking', reenter: true }, yes: 'leader' },
      },
      leader: {},
    },
  })
  return protocol({
    name: 'election',
    nodes: { candidate: { machine: candidate }, voter: { machine: machine(voter) } },
    properties: ({ eventually }) => ({ elected: eventually(({ candidate }) => candidate[0].matches('leader')) }),
    ...more,
  }) as unknown as Protocol
}

const isNewer = ({ context, event }: Given) => event.term! > context.term!
const refusal = (...actions: unknown[]) => ({ guard: isNewer, actions: [...actions, reply({ type: 'no' })] })
const adopting = { context: { term: 1 }, on: { ask: refusal(adopt) } }
const lagging = { context: { term: 1 }, on: { ask: refusal() } }
const givingIn = (guard: (given: Given) => boolean) => ({
  context: { term: 1 },
  on: { ask: [{ guard, actions: reply({ type: 'yes' }) }, refusal()] },
})

const growthIn = ({ assumed }: CheckReport) => assumed!.find((each) => each.kind === 'probedGrowth')

async function assertEndless(subject: Protocol, keys = ['term']): Promise<CheckReport> {
  const report = await checkSoon(subject)
  const { verdict, text, trace } = report.properties.elected!
  assert.equal(verdict, 'violated', text)
  assert.match(
    text,
    /Each round raises .*term`\. This assumes that the (numbers in .*term only grow|same steps repeat)/,
  )
  assert.deepEqual([growthIn(report)?.keys, report.limits], [keys, []])
  assert.ok(trace!.raised?.includes('term'))
  assertRepeats(subject, trace!, keys)
  return report
}

test('an endless election is violated, whether its terms start at 1 or at 0', async () => {
  await assertEndless(election(adopting))
  await assertEndless(election({ ...adopting, context: { term: 0 } }, { first: 0 }))
})

test('a loop in which a term stays behind is a counterexample, also beyond `apart`', async () => {
  for (const growing of [undefined, { keys: ['term'] }, { keys: ['term'], apart: 3 }]) {
    const { properties } = await assertEndless(election(lagging, { growing }))
    assert.equal(properties.elected!.trace!.shortest, false)
  }
})

test('a key that seldom gets a copy of the counter is shifted with it', async () => {
  const noting = { ...adopting, context: { term: 1, noted: 0 } }
  const note = { actions: update(({ context }) => ({ noted: context.term! })) }
  const inputs = { voter: [{ event: { type: 'note' }, max: 1 }] }
  await assertEndless(election({ ...noting, on: { ...noting.on, note } }, { inputs }), ['noted', 'term'])
})

test('a leader that rotates among the nodes of a role gives the period', async () => {
  const isOwnTurn = ({ event }: Given) => event.term! % 2 === 0
  const voter = { context: { term: 1 }, on: { ask: [{ ...refusal(adopt), guard: isOwnTurn }, refusal()] } }
  const report = await assertEndless(election(voter).with({ nodes: { voter: { count: 2, machine: machine(voter) } } }))
  assert.equal(growthIn(report)!.period, 2)
})

test('a gap that ends the election once it is wide enough makes no loop', async () => {
  const { verdict } = await checkSoon(election(givingIn(({ context, event }) => event.term! > context.term! + 20)))
  assert.equal(verdict, 'holds')
  // The loop is not really taken for so long, so only a probe can find this gap.
  const wide = await checkSoon(election(givingIn(({ context, event }) => event.term! > context.term! + 5000)))
  assert.equal(wide.verdict, 'unknown')
})

test('a loop that ends at a computed term is no counterexample', async () => {
  const late = election(givingIn(({ event }) => event.term === 11 << 6))
  const { verdict, obstacles } = await checkSoon(late)
  assert.equal(verdict, 'unknown')
  assert.match(obstacles!.find(({ search }) => search === 'growing')!.reason, /ends in round \d+/)
  assert.equal((await checkSoon(late, { states: 2000 })).verdict, 'holds')
})

test('a loop that meets its goal at a computed term is no counterexample', async () => {
  const late = election(adopting).with({
    properties: ({ eventually }) => ({ elected: eventually(({ voter }) => voter[0].context.term === 11 << 6) }),
  })
  assert.equal((await checkSoon(late)).verdict, 'unknown')
  await assert.rejects(checkSoon(late.with({ growing: { keys: ['term'] } })), /ends in round \d+/)
})

/** One node gets ahead by any distance. Then the other makes up for six terms. */
function race(leaps: readonly number[]): Protocol {
  const ahead = machine({
    context: { term: 1 },
    initial: 'running',
    states: {
      running: {
        after: { 10: { target: 'running', reenter: true, actions: raise() } },
        on: { stop: { target: 'stopped', actions: send('behind1', { type: 'go' }) } },
      },
      stopped: {},
    },
  })
  const steps = leaps.map((by, at) => [`s${at}`, { after: { 10: { target: `s${at + 1}`, actions: raise(by) } } }])
  const last = `s${leaps.length}`
  const states = { waiting: { on: { go: 's0' } }, ...Object.fromEntries(steps), [last]: {} }
  const isLevel = ({ ahead, behind }: View) => behind![0]!.context.term! >= ahead![0]!.context.term!
  const isDone = ({ behind }: View) => behind![0]!.matches(last)
  return protocol({
    name: 'race',
    nodes: {
      ahead: { machine: ahead },
      behind: { machine: machine({ context: { term: 1 }, initial: 'waiting', states }) },
    },
    inputs: { ahead: [{ event: { type: 'stop' }, max: 1 }] },
    properties: ({ always, leadsTo }) => ({
      'catches up': leadsTo(isDone as never, isLevel as never),
      'has caught up': always((view) => !isDone(view as never) || isLevel(view as never)),
    }),
  }) as unknown as Protocol
}

test('a narrow gap that a node can use up does not stand for wider ones', async () => {
  for (const leaps of [[1, 1, 1, 1, 1, 1], [6]]) {
    const { properties } = await checkSoon(race(leaps))
    assert.deepEqual(
      [properties['catches up']!.verdict, properties['has caught up']!.verdict],
      ['violated', 'violated'],
    )
  }
})

test('under a bound on the terms, the advice is to remove it', async () => {
  const within = ({ candidate }: View) => candidate![0]!.context.term! <= 5
  const report = await checkAt({}, election(adopting, { within }), {})
  assert.equal(report.verdict, 'unknown')
  assert.match(report.properties.elected!.text, /Remove `within` to see that run/)
  assert.match(unknownSummaries(report)[0]!.step, /^Remove `within`/)
})

test('if the size of a term matters, the report names the obstacle, and advises no bound', async () => {
  const report = await checkSoon(election(givingIn(({ event }) => event.term === 5000)), { states: 1500 })
  assert.equal(report.verdict, 'unknown')
  const [{ advice }] = report.limits as [CheckReport['limits'][number]]
  assert.match(advice, /No search with `growing`: with `term` as counters, when voter1 gets ask.*does something else/)
  assert.doesNotMatch(
    [advice, growthRemedyText(report.growing!), unknownSummaries(report)[0]!.step].join(),
    /within|bound/i,
  )
})

test('code that fails only with terms that no run has leaves the verdict to the plain search', async () => {
  const isLast = ({ event }: Given) => {
    if (event.term! > 100) throw new Error('Too large.')
    return event.term === 40
  }
  const report = await checkSoon(election(givingIn(isLast)))
  assert.deepEqual([report.verdict, growthIn(report)], ['holds', undefined])
})

test('with random timeouts, tied candidates are elected with probability 1', async () => {
  const member = machine({
    context: { term: 1 },
    initial: 'follower',
    on: {
      ask: { guard: isNewer, target: '.follower', actions: [adopt, reply(({ event }) => ({ ...event, type: 'yes' }))] },
    },
    states: {
      follower: { after: { election: 'candidate' } },
      candidate: {
        entry: [raise(), broadcast(asking as never, { to: 'server' })],
        after: { election: { target: 'candidate', reenter: true } },
        on: { yes: { guard: ({ context, event }: Given) => event.term === context.term, target: 'leader' } },
      },
      leader: { type: 'final' },
    },
  })
  const pair = protocol({
    name: 'pair',
    nodes: { server: { machine: member, count: 2 } },
    timing: synchronous({ delta: 10, tick: 10 }),
    delays: { election: uniform(30, 60) },
    properties: ({ eventually }) => ({
      elected: eventually(({ server }) => server.some((node) => node.matches('leader'))),
    }),
  }) as unknown as Protocol
  await assertEndless(pair)
  const { verdict, text } = (await checkSoon(pair.with({ fairness: { chance: 'fair' } }), { states: 5000 })).properties
    .elected!
  assert.equal(verdict, 'holds')
  assert.match(text, /^With probability 1.*This assumes that the numbers in term only grow/)
})

/** The term rises in each round. `last` has the transitions of a round's end, which may lead to `stuck`. */
function rounds(last: object, isSafe = (_: Numbers) => true): Protocol {
  const worker = machine({
    context: { term: 1, isFull: 0 },
    initial: 'working',
    states: {
      working: { after: { 10: { target: 'resting', actions: raise() } } },
      resting: { after: { 10: last }, always: { guard: ({ context }: Given) => context.isFull, target: 'stuck' } },
      stuck: {},
    },
  })
  return protocol({
    name: 'rounds',
    nodes: { worker: { machine: worker } },
    properties: ({ always, infinitelyOften }) => ({
      works: infinitelyOften(({ worker }) => worker[0].matches('working')),
      safe: always(({ worker }) => isSafe(worker[0].context)),
    }),
  }) as unknown as Protocol
}

const stuckIf = (guard: (given: Given) => unknown) => [{ guard, target: 'stuck' }, { target: 'working' }]
const filling = (changes: (given: Given) => Numbers) => ({ target: 'working', actions: update(changes) })
const isAtLimit = (count: number) => count === 11 << 6

/** No probe tries the term 704. */
const lateBugs = {
  'a guard': rounds(stuckIf(({ context }) => context.term === 11 << 6)),
  'a guard that is never false': rounds([
    { guard: ({ context }: Given) => context.term !== 11 << 6, target: 'working' },
    { target: 'stuck' },
  ]),
  'a guard without a comparison': rounds(stuckIf(({ context }) => [11 << 6].includes(context.term))),
  'a helper': rounds(stuckIf(({ context: { term: own } }) => isAtLimit(own))),
  'a branch of an assigner': rounds(filling(({ context }) => ({ isFull: context.term - (11 << 6) ? 0 : 1 }))),
  'a case': rounds(
    filling(({ context }) => {
      const next = context.term + 1
      switch (next) {
        case 11 << 6:
          return { isFull: 1 }
        default:
          return { isFull: 0 }
      }
    }),
  ),
  'a property': rounds({ target: 'working' }, ({ term }) => term !== 11 << 6),
}

for (const [name, subject] of Object.entries(lateBugs))
  test(`a guessed counter proves nothing if only a late value changes ${name}`, async () => {
    assert.equal((await checkSoon(subject, { states: 2000 })).verdict, 'violated')
    const { verdict, obstacles } = await checkSoon(subject)
    assert.equal(verdict, 'unknown')
    assert.match(obstacles!.find(({ search }) => search === 'growing')!.reason, /^`.+` was never (true|false)/)
  })

test('a guard that is never taken does not matter if it reads no counter', async () => {
  assert.equal((await checkSoon(rounds(stuckIf(({ context }) => context.isFull === 2)))).verdict, 'holds')
})

test('a message that comes again after its term was forgotten is still owed', async () => {
  const climb = [0, 1, 2, 3].map((at) => [`s${at}`, { after: { 10: { target: `s${at + 1}`, actions: raise() } } }])
  const asker = machine({
    context: { term: 1, base: 1 },
    initial: 's0',
    states: {
      ...Object.fromEntries(climb),
      s4: {
        entry: send('voter1', asking as never),
        on: { retry: { target: 's0', actions: update(({ context }) => ({ term: context.base })) } },
      },
    },
  })
  const voter = machine({ initial: 'idle', states: { idle: { on: { ask: 'asked' } }, asked: {} } })
  const retries = protocol({
    name: 'retries',
    nodes: { asker: { machine: asker }, voter: { machine: voter } },
    inputs: { asker: [{ event: { type: 'retry' }, max: 'unbounded', when: ({ messages }) => messages.length === 0 }] },
    network: { loss: 'unbounded' },
    fairness: { deliveries: 'strong', inputs: 'weak' },
    growing: { keys: ['term', 'base'], apart: 2 },
    properties: ({ eventually }) => ({ asked: eventually(({ voter }) => voter[0].matches('asked')) }),
  }) as unknown as Protocol
  assert.equal((await checkSoon(retries)).verdict, 'holds')
})
