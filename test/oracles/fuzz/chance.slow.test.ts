/** Few random protocols have a loop that luck can end. These are made of such loops, and the reference judges them, too. */
import * as fc from 'fast-check'
import { type AnyStateMachine, setup } from 'xstate'
import {
  choose,
  type Machines,
  type Protocol,
  partiallySynchronous,
  protocol,
  send,
  synchronous,
  type Timing,
  toss,
  uniform,
} from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/index.js'
import { effort, scaledTest } from '../../effort.js'
import { Counts } from '../../seeded.js'
import { assertNothingHidden } from '../laws/support/law.js'
import { agree } from '../reference/agreement.js'

const guards = [
  () => true,
  () => true,
  () => toss(),
  () => choose(true, false),
  () => toss() === choose(true, false),
  () => choose(true, false) === toss(),
]
const places = ['s0', 's1', 's2']
const place = fc.constantFrom(...places)
const branch = fc.record({ guard: fc.nat(guards.length - 1), target: place, otherwise: place, pings: fc.boolean() })
const state = fc.record({
  early: branch,
  late: fc.option(branch, { freq: 2 }),
  ping: fc.option(branch, { freq: 2 }),
})
const machine = fc.tuple(state, state, state)
const delay = fc.constantFrom(10, 20, uniform(0, 20), uniform(10, 20), uniform(10, 30), uniform(10, 30))
const timing = fc.constantFrom<Timing>(
  { kind: 'asynchronous' },
  synchronous({ delta: 0, tick: 10 }),
  synchronous({ delta: 10, tick: 10 }),
  synchronous({ delta: 10, tick: 10 }),
  synchronous({ delta: 10, tick: 10, drift: 0.1 }),
  synchronous({ delta: 10, tick: 10, skew: 10 }),
  synchronous({ delta: 10, tick: 10, skew: 10, drift: 0.1 }),
  partiallySynchronous({ delta: 10, tick: 10 }),
)
const spec = fc.record({
  a: machine,
  b: machine,
  early: delay,
  late: delay,
  timing,
  goal: place,
  isStrong: fc.boolean(),
})

type Drawn<T> = T extends fc.Arbitrary<infer Value> ? Value : never

/** Only `b` sends, and only on a timer, so that few messages are in flight. */
function machineOf(states: Drawn<typeof machine>, maySend: boolean): AnyStateMachine {
  const transitions = ({ guard, target, otherwise, pings }: Drawn<typeof branch>) => [
    { guard: guards[guard], target, reenter: true, actions: pings && maySend ? [send('a1', { type: 'ping' })] : [] },
    { target: otherwise },
  ]
  const configOf = ({ early, late, ping }: Drawn<typeof state>) => ({
    after: { early: transitions(early), ...(late && !maySend && { late: transitions(late) }) },
    on: ping && !maySend ? { ping: transitions(ping) } : {},
  })
  const all = Object.fromEntries(states.map((each, at) => [places[at], configOf(each)]))
  return setup({ delays: { early: 10, late: 10 } }).createMachine({ initial: 's0', states: all } as never) as never
}

function protocolOf({ a, b, early, late, timing, goal, isStrong }: Drawn<typeof spec>): Protocol {
  return protocol<Machines, string>({
    name: 'Luck',
    nodes: { a: { machine: machineOf(a, false) }, b: { machine: machineOf(b, true) } },
    timing,
    delays: { early, late },
    fairness: { chance: 'fair', deliveries: isStrong ? 'strong' : 'weak' },
    properties: ({ infinitelyOften, eventually, stabilizes }) => ({
      often: infinitelyOften((view) => view.a[0].matches(goal)),
      unlucky: infinitelyOften((view) => view.a[0].matches(goal), { fairness: { chance: 'none' } }),
      meet: eventually((view) => view.a[0].matches('s1') && view.b[0].matches(goal)),
      leaves: stabilizes((view) => !view.a[0].matches(goal)),
    }),
  }) as Protocol
}

const outcomes = { holds: 'luck helps', violated: 'no luck helps', unknown: 'cut' }

scaledTest('the checker and the reference agree on what holds with probability 1', async () => {
  const counts = new Counts({
    'luck helps': effort(1, 10),
    'no luck helps': effort(1, 20),
    'luck helps with skew': effort(1, 3),
    'no luck helps with skew': effort(0, 5),
  })
  const agrees = fc.property(spec, async (drawn) => {
    const found = (await agree(protocolOf(drawn), 2, 200))?.answer.properties
    if (found?.unlucky.verdict !== 'violated') return
    const outcome = outcomes[found.often.verdict]
    counts.add(outcome)
    if (drawn.timing.kind !== 'asynchronous' && drawn.timing.skew) counts.add(`${outcome} with skew`)
  })
  await counts.draw(agrees, { seed: 1, plugins: [fc.unbiased()], endOnFailure: true })
})

scaledTest('a finer tick takes back no violation with probability 1', async () => {
  const counts = new Counts({ 'no luck helps': effort(1, 40) })
  const timed = spec.filter(({ timing }) => timing.kind !== 'asynchronous' && !timing.drift)
  const keeps = fc.property(timed, async (drawn) => {
    const checkWith = (tick: number) =>
      check(protocolOf({ ...drawn, timing: { ...drawn.timing, tick } as Timing }), { states: 1500, threads: 1 })
    const coarse = await checkWith(10)
    assertNothingHidden(coarse, await checkWith(5), 'with a finer tick')
    if (coarse.properties.often.verdict === 'violated') counts.add('no luck helps')
  })
  await counts.draw(keeps, { seed: 1, plugins: [fc.unbiased()], endOnFailure: true })
})
