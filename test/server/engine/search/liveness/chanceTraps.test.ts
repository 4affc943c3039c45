/** Traps for what chance decides with `fairness: { chance: 'fair' }`, and what is left to the scheduler. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, type MachineContext, raise } from 'xstate'
import {
  choose,
  type Machines,
  protocol,
  send,
  synchronous,
  toss,
  uniform,
} from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { type Claim, type Config, events, graph, isIn, node, type Trap, trap } from '../../../../trap.js'

const ends: Claim = ({ eventually }) => eventually(isIn('done'), { fairness: { inputs: 'weak' } })
const endsAlmostSurely: Claim = ({ eventually }) =>
  eventually(isIn('done'), { fairness: { inputs: 'weak', chance: 'fair' } })

/** Tries again and again, until `wins` says so. */
const trying = (wins: () => boolean) =>
  graph({ first: { try: [{ guard: wins, target: 'done' }, { target: 'first' }] }, done: {} })

trap('a coin is not unlucky forever', { ...trying(() => toss(0.01)), holds: endsAlmostSurely, violated: ends })

trap('a choice is not chance', { ...trying(() => choose(true, false)), violated: endsAlmostSurely })

trap('a choice before a coin does not know it', {
  ...trying(() => choose(true, false) === toss()),
  holds: endsAlmostSurely,
})

trap('a choice after a coin knows it', { ...trying(() => toss() === choose(true, false)), violated: endsAlmostSurely })

trap('listed random numbers are chance', {
  nodes: { a: { ...trying(() => Math.random() < 0.5).nodes.a, random: [0.1, 0.9] } },
  inputs: { a: events('unbounded', 'try') },
  holds: endsAlmostSurely,
})

trap('a scheduler avoids a coin that it need not toss', {
  ...graph({
    first: { turn: 'second', try: { guard: () => toss(), target: 'done' } },
    second: { turn: 'first' },
    done: {},
  }),
  holds: ({ eventually }) => eventually(isIn('done'), { fairness: { inputs: 'strong', chance: 'fair' } }),
  violated: endsAlmostSurely,
})

trap('luck is needed three times in a row', {
  ...graph({
    first: { try: [{ guard: () => toss(), target: 'second' }, { target: 'first' }] },
    second: { try: [{ guard: () => toss(), target: 'third' }, { target: 'first' }] },
    third: { try: [{ guard: () => toss(), target: 'done' }, { target: 'first' }] },
    done: {},
  }),
  holds: endsAlmostSurely,
})

trap('a coin that may lead beyond the bound shows no violation', {
  ...graph({ first: { try: [{ guard: () => toss(), target: 'far' }, { target: 'first' }] }, far: {}, done: {} }),
  within: (state) => !isIn('far')(state),
  unknown: endsAlmostSurely,
  violated: ends,
})

/** `a1` is done when its timer fires, but noise from `b1` sets it again. */
const interrupted = (own: number | ReturnType<typeof uniform>, noise: typeof own, drift = 0): Trap => ({
  nodes: {
    a: node({
      initial: 'waiting',
      states: { waiting: { after: { own: 'done' }, on: { noise: { target: 'waiting', reenter: true } } }, done: {} },
    }),
    b: node({
      initial: 'on',
      states: { on: { entry: send('a1', { type: 'noise' }), after: { noise: { target: 'on', reenter: true } } } },
    }),
  },
  timing: synchronous({ delta: 10, tick: 10, drift }),
  delays: { own, noise },
})

trap('a random delay is sometimes short', {
  ...interrupted(uniform(10, 60), 30),
  holds: endsAlmostSurely,
  violated: ends,
})

trap('a random delay is sometimes long', { ...interrupted(40, uniform(20, 60)), holds: endsAlmostSurely })

trap('two random delays are drawn independently', {
  ...interrupted(uniform(20, 40), uniform(20, 40)),
  holds: endsAlmostSurely,
})

trap('the scheduler decides a tie with the end of a range', {
  ...interrupted(uniform(30, 60), 30),
  violated: endsAlmostSurely,
})

trap('random delays are chance on clocks that machines may read', {
  ...interrupted(uniform(10, 60), 30),
  timing: synchronous({ delta: 10, tick: 10, skew: 0 }),
  holds: endsAlmostSurely,
})

trap('drift is not chance', { ...interrupted(40, 40, 0.2), violated: endsAlmostSurely })

trap('the scheduler knows whether a timer fires in the present tick', {
  nodes: {
    a: node({
      initial: 'waiting',
      states: {
        waiting: { after: { own: 'done' }, on: { reset: { target: 'waiting', reenter: true } } },
        done: {},
      },
    }),
  },
  inputs: { a: events('unbounded', 'reset') },
  timing: synchronous({ delta: 10, tick: 10 }),
  delays: { own: uniform(0, 20) },
  violated: ({ eventually }) => eventually(isIn('done'), { fairness: { chance: 'fair' } }),
})

// The scheduler has to bet at once whether the timer fires in the first tick. It wins each time, because it knows.
trap('a draw is not repeated within a tick', {
  nodes: {
    a: node({
      context: { bet: 'none', time: 'now' },
      initial: 'waiting',
      states: {
        waiting: {
          entry: assign({ bet: 'none', time: 'now' }),
          on: {
            bet: {
              guard: ({ context }) => context.bet === 'none' && context.time === 'now',
              actions: assign({ bet: () => choose('now', 'later') }),
            },
          },
          after: {
            10: { actions: assign({ time: 'later' }) },
            own: [
              { guard: ({ context }) => context.bet === context.time, target: 'waiting', reenter: true },
              { target: 'done' },
            ],
          },
        },
        done: {},
      },
    }),
  },
  inputs: { a: events('unbounded', 'bet') },
  timing: synchronous({ delta: 10, tick: 10 }),
  delays: { own: uniform(0, 20) },
  violated: endsAlmostSurely,
})

/** `a1` is done if its random timer fires after the one of `unit` ms, and before the one of twice that. */
const narrowGap = (unit: number, inGap = 'done'): Trap => ({
  nodes: {
    a: node({
      initial: 'trying',
      states: {
        trying: {
          initial: 'early',
          after: { [2 * unit]: { target: 'trying', reenter: true }, own: { actions: raise({ type: 'fired' }) } },
          states: {
            early: { after: { [unit]: 'gap' }, on: { fired: 'missed' } },
            gap: { on: { fired: `#${inGap}` } },
            missed: { id: 'missed' },
          },
        },
        done: { id: 'done' },
      },
    }),
  },
  timing: synchronous({ delta: 0, tick: unit }),
  delays: { own: uniform(unit, 2 * unit) },
})

trap('a delay between two ticks is luck, too', { ...narrowGap(10), holds: endsAlmostSurely, violated: ends })

trap('no delay lies between two milliseconds', { ...narrowGap(1), violated: endsAlmostSurely })

trap('a loop that no delay ends stays a violation', {
  ...narrowGap(10, 'missed'),
  violated: ({ stabilizes }) =>
    stabilizes(({ a }) => !a[0].matches({ trying: 'gap' }), { fairness: { chance: 'fair' } }),
})

trap('a coin ends a loop in which numbers grow', {
  nodes: {
    a: node({
      context: { term: 1 },
      initial: 'first',
      states: {
        first: {
          entry: send('b1', ({ context }) => ({ type: 'try', term: context.term })),
          on: {
            try: [
              { guard: () => toss(), target: 'done' },
              { target: 'first', reenter: true, actions: assign({ term: ({ context }) => context.term + 1 }) },
            ],
          },
        },
        done: {},
      },
    }),
    b: node({ on: { try: { actions: send('a1', ({ event }) => ({ type: 'try', term: event.term })) } } }),
  },
  growing: { keys: ['term'] },
  holds: endsAlmostSurely,
  violated: ends,
})

async function verdictOf({ nodes, inputs, timing, delays }: Trap, claim: Claim) {
  const properties = (kinds: unknown) => ({ ends: claim(kinds as never) })
  const given = { ...(inputs && { inputs }), ...(timing && delays && { timing, delays }) }
  return (await check(protocol<Machines, string>({ name: 'Luck', nodes, ...given, properties }))).properties.ends
}

test('a loop names the option only if the option removes it', async () => {
  const advice = "needs bad luck each time; with `fairness: { chance: 'fair' }`, the property holds"
  for (const unlucky of [trying(() => toss()), interrupted(uniform(10, 60), 30)])
    assert.ok((await verdictOf(unlucky, ends)).trace!.reason!.includes(advice))
  const broken = trying(() => toss() === choose(true, false))
  assert.doesNotMatch((await verdictOf(broken, ends)).text, /luck|chance/)
  const twoWays = graph({
    first: { try: [{ guard: () => toss(), target: 'stuck' }, { target: 'first' }] },
    stuck: {},
    done: {},
  })
  assert.match((await verdictOf(twoWays, ends)).text, /bad luck each time; `fairness.*` shows a run that does not/)
})

test('a verdict says that it holds with probability 1, and a counterexample shows each result of a coin', async () => {
  assert.deepEqual(
    (
      await verdictOf(
        trying(() => toss()),
        endsAlmostSurely,
      )
    ).notes,
    [['with probability 1']],
  )
  const futile = graph({
    first: { try: [{ guard: () => toss(), target: 'second' }, { target: 'first' }] },
    second: { try: 'first' },
    done: {},
  })
  const { reason, steps } = (await verdictOf(futile, endsAlmostSurely)).trace!
  assert.match(reason!, /No luck helps: whatever is drawn, the run can be kept in a set of 2 states/)
  assert.deepEqual(new Set(steps.flatMap(({ chosen = [] }) => chosen)), new Set([true, false]))
  assert.doesNotMatch(reason!, /`choose`/)
  const { text } = await verdictOf(
    trying(() => choose(true, false)),
    endsAlmostSurely,
  )
  assert.match(text, /The scheduler decides each `choose` in this loop.*`toss` or `randomInt`/)
})

test('a loop that never takes one outcome of a choice says so', async () => {
  const reasonOf = async (model: ReturnType<typeof graph>) => (await verdictOf(model, ends)).trace!.reason!
  assert.match(await reasonOf(trying(() => choose(true, false))), /never gives a1 the outcome true\. .*`randomInt`/)
  assert.doesNotMatch(await reasonOf(trying(() => choose(true, false) === choose(false, true))), /`choose`/)
})

test('a loop that no delay ends needs no finer tick', async () => {
  for (const broken of [narrowGap(1000, 'missed'), interrupted(uniform(30, 60), 30)]) {
    const { verdict, trace } = await verdictOf(broken, endsAlmostSurely)
    assert.deepEqual([verdict, trace?.tick], ['violated', undefined])
  }
})

test('a loop that may need whole ticks is unknown if the finer tick meets a limit', async () => {
  const properties = (kinds: unknown) => ({ ends: endsAlmostSurely(kinds as never) })
  const narrow = protocol<Machines, string>({ name: 'Narrow gap', ...narrowGap(101), properties })
  const { verdict, text } = (await check(narrow, { states: 50 })).properties.ends
  assert.equal(verdict, 'unknown')
  assert.match(text, /whole ticks of 101 ms.*Try `tick: 1`/)
  assert.match((await check(narrow)).properties.ends.text, /^With probability 1.*This is with `tick: 1`/)
})

test('growing does not hide that the odds of a coin shrink', async () => {
  const again = { target: 'first', reenter: true, actions: assign({ term: ({ context }) => context.term + 1 }) }
  const wins = ({ context }: { context: MachineContext }) => toss(1 / (1 + context.term ** 2))
  const first = { after: { 10: [{ guard: wins, target: 'done' }, again] } }
  const shrinking = protocol<Machines, string>({
    name: 'Shrinking odds',
    nodes: { a: node({ context: { term: 1 }, initial: 'first', states: { first, done: {} } } as Config) },
    growing: { keys: ['term'] },
    properties: (kinds) => ({ ends: endsAlmostSurely(kinds as never) }),
  })
  await assert.rejects(check(shrinking, { states: 100 }), /growing/)
})
