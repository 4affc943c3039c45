/** `noDeadEnd` and `noUnreachableState`, by examples and against their definitions in XState's own steps. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  assign,
  createMachine,
  initialTransition,
  transition,
} from 'xstate'
import { type DeadEndOptions, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { longTest, scaledTest, test, trials } from '../../../../effort.js'
import { seedOr } from '../../../../seeded.js'

const events = ['x', 'y']

const modelOf = (machine: AnyStateMachine, options: DeadEndOptions = {}, most?: number) =>
  protocol({
    name: 'Chart',
    nodes: { app: { machine } },
    inputs: { app: events.map((type) => ({ event: { type }, max: 'unbounded' as const })) },
    ...(most !== undefined && { within: ({ app: [node] }) => (node.context.n ?? 0) <= most }),
    properties: ({ noDeadEnd, noUnreachableState }) => ({ left: noDeadEnd(options), entered: noUnreachableState() }),
  })

const count = assign({ n: ({ context }) => context.n + 1 })

test('a state is left even if the machine comes back in the same step', async () => {
  const machine = createMachine({
    initial: 'idle',
    states: { idle: { on: { x: 'busy', y: {} } }, busy: { always: 'idle' } },
  })
  assert.equal((await check(modelOf(machine))).verdict, 'holds')
})

test('under a bound, a state without exits is a dead end, and one with a far exit is undecided', async () => {
  const counter = (y: object) =>
    createMachine({
      context: { n: 0 },
      initial: 'a',
      states: { a: { on: { x: { actions: count }, y } }, b: { type: 'final' } },
    })
  const verdictOf = async (y: object) => (await check(modelOf(counter(y), {}, 2))).properties.left.verdict
  assert.equal(await verdictOf({}), 'violated')
  assert.equal(await verdictOf({ target: 'b', guard: ({ context }: AnyMachineSnapshot) => context.n > 5 }), 'unknown')
  assert.equal(await verdictOf({ target: 'b', actions: count }), 'holds')
})

test('a loop that cannot finish is found, and the verdict names the state that is accepted', async () => {
  const machine = createMachine({
    initial: 'a',
    states: { a: { on: { x: 'b', y: 'end' } }, b: { on: { x: 'c' } }, c: { on: { x: 'b' } }, end: { type: 'final' } },
  })
  assert.equal((await check(modelOf(machine))).verdict, 'holds')
  const { text, exceptions } = (await check(modelOf(machine, { finishes: true }))).properties.left
  assert.equal(text, 'After step 1, app1 is in `b` and can never reach a final state.')
  const { verdict, untested } = (await check(modelOf(machine, { finishes: true, except: exceptions }))).properties.left
  assert.deepEqual([verdict, untested], ['holds', [{ kind: 'acceptedEnds', states: ['b'] }]])
  assert.throws(() => modelOf(machine, { except: ['d'] }), /is no state of a machine/)
})

const throwing = (error: unknown) => ({
  actions: assign(() => {
    throw error
  }),
})

test('a step that throws is no way out', async () => {
  const verdictOf = async (b: object) => {
    const machine = createMachine({ initial: 'a', states: { a: { on: { x: 'b' } }, b } })
    return (await check(modelOf(machine), { everyFailure: true })).properties.left.verdict
  }
  const y = throwing(new Error('boom'))
  assert.equal(await verdictOf({ on: { y } }), 'violated')
  assert.equal(await verdictOf({ on: { y: { ...y, target: 'a' } } }), 'violated')
  assert.equal(await verdictOf({ on: { y, x: 'a' } }), 'holds')
})

test('an entry of except accepts the state of one role', async () => {
  const machine = createMachine({ initial: 'a', states: { a: { after: { 1: 'b' } }, b: {}, c: {} } })
  const remaining = async (ends: string[], missed: string[]) => {
    const model = protocol({
      name: 'Two roles',
      nodes: { one: { machine }, two: { machine } },
      properties: (make) => ({ a: make.noDeadEnd({ except: ends }), b: make.noUnreachableState({ except: missed }) }),
    })
    const { a, b } = (await check(model, { everyFailure: true })).properties
    return [a.exceptions, b.exceptions]
  }
  assert.deepEqual(await remaining(['one: b'], ['two: c']), [['two: b'], ['one: c']])
  await assert.rejects(remaining(['b'], []), /Write 'one: b' or 'two: b'/)
})

longTest('an entry of except accepts no other error than its own', async () => {
  const pairs = [
    [
      { code: 42, at: [undefined] },
      { code: 43, at: [undefined] },
    ],
    [new Error(''), new TypeError()],
    [new Error('\nInvalid:\n  name'), new Error('\nInvalid:\n  age')],
    [undefined, null],
  ]
  for (const [x, y] of pairs) {
    const model = modelOf(createMachine({ on: { x: throwing(x), y: throwing(y) } }))
    const entriesBeside = async (except: string[]) => {
      const accepting = model.with({ properties: ({ noUnhandledError }) => ({ sound: noUnhandledError({ except }) }) })
      return (await check(accepting, { everyFailure: true })).properties.sound.exceptions ?? []
    }
    const [first] = await entriesBeside([])
    const others = await entriesBeside([first])
    assert.equal(others.length, 1, first)
    assert.deepEqual(await entriesBeside([first, ...others]), [])
  }
})

test('a verdict names the child machines and the initial states that it does not cover', async () => {
  const job = createMachine({ initial: 'stuck', states: { stuck: {}, done: { type: 'final' } } })
  const machine = createMachine({
    initial: 'a',
    states: {
      a: { invoke: { id: 'job', src: job }, on: { x: 'b.second' } },
      b: { initial: 'first', on: { y: 'a' }, states: { first: {}, second: {} } },
    },
  })
  const { left, entered } = (await check(modelOf(machine))).properties
  const child = { kind: 'childStates', names: ['job'] }
  assert.deepEqual(left.untested, [child])
  assert.deepEqual(entered.untested, [{ kind: 'bypassedInitial', states: ['b.first'] }, child])
})

const leaves = ['a', 'b', 'p.l.a', 'p.l.b', 'p.r.a', 'p.r.b']
const edge = fc.record({
  from: fc.constantFrom(...leaves, 'p', ''),
  on: fc.constantFrom(...events),
  to: fc.constantFrom(...leaves, 'p'),
  needs: fc.constantFrom(undefined, undefined, 0, 2),
  counts: fc.boolean(),
})

function chartOf(edges: readonly (typeof edge extends fc.Arbitrary<infer Edge> ? Edge : never)[]): AnyStateMachine {
  const on = (path: string) =>
    Object.fromEntries(
      events.map((type) => [
        type,
        edges
          .filter((each) => each.from === path && each.on === type)
          .map(({ to, needs, counts }) => ({
            target: `#m.${to}`,
            guard: ({ context }: { context: { n: number } }) => needs === undefined || context.n === needs,
            actions: counts ? assign({ n: ({ context }) => (context.n + 1) % 3 }) : [],
          })),
      ]),
    )
  const pair = (above: string) => ({ a: { on: on(`${above}a`) }, b: { on: on(`${above}b`) } })
  const regions = { l: { initial: 'a', states: pair('p.l.') }, r: { initial: 'a', states: pair('p.r.') } }
  const states = { ...pair(''), p: { type: 'parallel', on: on('p'), states: regions } }
  return createMachine({ id: 'm', context: { n: 0 }, initial: 'p', on: on(''), states } as never)
}

/** The snapshots that can be reached from one. */
function reachedFrom(machine: AnyStateMachine, start: AnyMachineSnapshot, most = 2): AnyMachineSnapshot[] {
  const keyOf = ({ value, context }: AnyMachineSnapshot) => JSON.stringify([value, context])
  const found = new Map([[keyOf(start), start]])
  for (const snapshot of found.values())
    for (const type of events) {
      const [next] = transition(machine, snapshot, { type })
      if (next.context.n <= most && !found.has(keyOf(next))) found.set(keyOf(next), next)
    }
  return [...found.values()]
}

scaledTest('both agree with their definitions, and a bound makes no verdict on dead ends wrong', async () => {
  const seen = new Set<string>()
  const agrees = fc.property(fc.array(edge, { minLength: 6, maxLength: 16 }), async (edges) => {
    const machine = chartOf(edges)
    const [start] = initialTransition(machine)
    const stuckWithin = (most: number) => {
      const futures = reachedFrom(machine, start, most).map((snapshot) => reachedFrom(machine, snapshot))
      return [...leaves, 'p'].filter((state) => futures.some((all) => all.every((each) => each.matches(state))))
    }
    const { left, entered } = (await check(modelOf(machine))).properties
    const stuck = stuckWithin(2)
    // A state around a dead end is not named.
    const inLeaves = (states: readonly string[] = []) => states.filter((state) => state !== 'p').sort()
    assert.deepEqual([left.verdict === 'violated', inLeaves(left.exceptions)], [stuck.length > 0, inLeaves(stuck)])
    const all = reachedFrom(machine, start)
    const missed = leaves.filter((state) => !all.some((each) => each.matches(state)))
    assert.deepEqual(entered.exceptions ?? [], missed)
    const bounded = (await check(modelOf(machine, {}, 1))).properties.left
    if (bounded.verdict !== 'unknown') assert.equal(bounded.verdict === 'violated', stuckWithin(1).length > 0)
    seen.add(left.verdict)
  })
  await fc.assert(agrees, { seed: seedOr(1), numRuns: trials(50), endOnFailure: true })
  assert.deepEqual([...seen].sort(), ['holds', 'violated'])
})
