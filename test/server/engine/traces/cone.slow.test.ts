/**
 * The causal cone of a trace: known by hand for small traces. For random ones, the steps of the cone alone must be a
 * run with the same result.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, setup } from 'xstate'
import {
  type Message,
  type NodeInput,
  type PropertyKinds,
  ProtocolError,
  protocol,
  send,
} from '../../../../protocols/model/index.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { check } from '../../../../server/engine/checker/check.js'
import { effort, scaledTest, test } from '../../../effort.js'
import type { RandomContext } from '../../../oracles/reference/random/randomActions.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { replay } from '../../../oracles/reference/replay.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { Counts, seedOr } from '../../../seeded.js'

const counter = setup({
  types: {
    context: {} as { n: number; next: string | undefined },
    events: {} as Message<{ type: 'pass' }> | { type: 'poke' } | { type: 'start' },
    input: {} as NodeInput,
  },
}).createMachine({
  context: ({ input }) => ({ n: 0, next: input.peers[0] }),
  on: {
    poke: { actions: assign({ n: ({ context }) => context.n + 1 }) },
    start: { actions: send(({ context }) => context.next ?? '', { type: 'pass' }) },
    pass: { actions: assign({ n: 10 }) },
  },
})

/** Two nodes that pass a message on, and a third node that takes no part. */
const passing = protocol({
  name: 'passing',
  nodes: {
    a: { machine: counter, input: (id, _peers, nodes) => ({ id, peers: nodes.b ?? [], nodes }) },
    b: { machine: counter },
    c: { machine: counter },
  },
  faults: { partition: { max: 1, shape: 'isolate' } },
  inputs: {
    a: [{ event: { type: 'start' }, max: 1 }],
    b: [{ event: { type: 'poke' }, max: 1 }],
    c: [{ event: { type: 'poke' }, max: 2 }],
  },
  properties: ({ always, step, quiescent }) => ({
    'nothing arrives': always(({ b }) => b.every((node) => node.context.n < 10)),
    'of both': always(({ b, c }) => b.every((node) => node.context.n < 10) || c.every((node) => node.context.n === 0)),
    'by the network': always(({ b, messages }) => messages.length > 0 || b.every((node) => node.context.n < 10)),
    'in a step': step(
      (before, after) => before.b[0]!.context.n === after.b[0]!.context.n || after.b[0]!.context.n < 10,
    ),
    'never stuck': quiescent(() => false),
  }),
})

/** Trace of the first random walk that violates a property and fits a condition. */
async function longTrace(name: keyof typeof passing.properties, fits: (trace: Trace) => boolean): Promise<Trace> {
  for (let seed = 1; seed < 200; seed++) {
    const report = await check(passing, { order: 'random', seed, seconds: 600, only: [name] })
    const { trace } = report.properties[name]
    if (trace && fits(trace)) return trace
  }
  return assert.fail(`no walk violates "${name}" like that`)
}

const kinds = ({ steps }: Trace, inCone: boolean) =>
  steps.flatMap(({ action, inCone: inside }) =>
    inside === inCone ? [`${'node' in action ? `${action.node} ` : ''}${action.type}`] : [],
  )
const has = (trace: Trace, ...wanted: string[]) =>
  wanted.every((kind) => [...kinds(trace, true), ...kinds(trace, false)].includes(kind))

test('steps that do not affect the data which the property reads are not in the cone', async () => {
  const trace = await longTrace('nothing arrives', (found) => has(found, 'c1 input', 'partition', 'heal'))
  assert.deepEqual(
    kinds(trace, true).filter((kind) => !['b1 input', 'partition', 'heal'].includes(kind)),
    ['a1 input', 'b1 deliver'],
  )
  assert.deepEqual(new Set(kinds(trace, false)), new Set(['c1 input']))
  assert.deepEqual(trace.cone, { nodes: ['b1'], messages: ['m1'] })
})

test('two nodes that never met are both in the cone of a property of both', async () => {
  const trace = await longTrace(
    'of both',
    (found) =>
      kinds(found, true)
        .concat(kinds(found, false))
        .filter((kind) => kind === 'c1 input').length === 2,
  )
  // The property reads the number of inputs, so both inputs are in the cone.
  assert.equal(kinds(trace, true).filter((kind) => kind === 'c1 input').length, 2)
  assert.deepEqual(trace.cone?.nodes, ['b1', 'c1'])
})

test('a property that reads the network needs every step', async () => {
  const trace = await longTrace('by the network', (found) => has(found, 'c1 input'))
  assert.deepEqual(kinds(trace, false), [])
  assert.deepEqual(trace.cone?.nodes, ['a1', 'b1', 'c1'])
})

test('the cone of a step property contains its last step and the causes of that step', async () => {
  const trace = await longTrace('in a step', (found) => has(found, 'c1 input'))
  assert.ok(!kinds(trace, true).includes('c1 input'))
  assert.equal(trace.steps.at(-1)?.inCone, true)
  assert.deepEqual(trace.cone?.nodes, ['b1'])
})

test('faults stay in the cone of a deadlock', async () => {
  const trace = await longTrace('never stuck', (found) => has(found, 'partition', 'heal'))
  assert.deepEqual(kinds(trace, false), [])
})

test('a step is needed if the promised state would come again and again without it', async () => {
  const lamp = setup({}).createMachine({
    initial: 'on',
    states: { on: { after: { 10: 'off' } }, off: { after: { 10: 'on' } } },
  })
  const fuse = setup({ types: { events: {} as { type: 'blow' } } }).createMachine({
    initial: 'whole',
    states: { whole: { on: { blow: 'blown' } }, blown: {} },
  })
  const lit = protocol({
    name: 'a lamp and its fuse',
    nodes: { lamp: { machine: lamp }, fuse: { machine: fuse } },
    inputs: { fuse: [{ event: { type: 'blow' }, max: 1 }] },
    properties: ({ leadsTo }) => ({
      'light comes back': leadsTo(
        ({ lamp }) => lamp[0]!.matches('off'),
        ({ lamp, fuse }) => lamp[0]!.matches('on') && fuse[0]!.matches('whole'),
      ),
    }),
  })
  const { trace } = (await check(lit)).properties['light comes back']
  assert.deepEqual(kinds(trace!, false), [])
  assert.ok(has(trace!, 'fuse1 input'))
})

test('the cone of a loop contains the steps that make it fair and that violate the property', async () => {
  const asked = passing.with({
    properties: ({ leadsTo }) => ({
      ...passing.properties,
      answered: leadsTo(
        ({ c }) => c[0]!.context.n > 1,
        ({ b }) => b[0]!.context.n >= 10,
      ),
    }),
  })
  const { trace } = (await check(asked, { order: 'depth-first', only: ['answered' as never] })).properties[
    'answered' as never
  ] as { trace: Trace }
  assert.deepEqual(kinds(trace, true), ['partition', 'heal', 'c1 input', 'c1 input'])
  assert.deepEqual(kinds(trace, false), [])
  const steps = trace.steps.filter(({ inCone }) => inCone)
  replay(asked as never, { ...trace, steps, loop: 4 })
})

test('the shortest trace has nothing to leave out', async () => {
  const { trace } = (await check(passing, { only: ['nothing arrives'] })).properties['nothing arrives']
  assert.deepEqual(
    trace?.steps.map(({ inCone }) => inCone),
    [true, true],
  )
})

scaledTest(
  'on random protocols the cone is closed under happens-before, and by itself a run that shows the same',
  async () => {
    const counts = new Counts({ compared: effort(10, 38), foldedSteps: effort(6, 12), timeLimited: effort(6, 41) })
    const property = fc.property(
      protocolSpec,
      fc.constantFrom('random', 'priority', 'depth-first', 'depth-first', 'depth-first'),
      fc.nat(),
      async (spec, order, seed) => {
        const random = protocolOf(spec)
        const whole = random.with({
          // Random nodes talk so much that few of their steps are needless.
          nodes: { ...random.nodes, bystander: { machine: counter } },
          inputs: { ...random.inputs, bystander: [{ event: { type: 'poke' }, max: 1 }] },
          properties: (kinds: never) => ({ ...random.properties, ...ofOneNode(kinds) }),
        } as never)
        // Walks end by the clock, so what they find is not counted.
        const isWalk = order !== 'depth-first'
        if (isWalk) counts.add('timeLimited')
        try {
          const { properties } = await check(whole, {
            inFlight: 3,
            ...(isWalk && { seconds: 0.05 }),
            states: 1000,
            depth: 40,
            order,
            seed,
          } as never)
          for (const { trace } of Object.values(properties)) {
            if (!trace) continue
            assertClosed(trace)
            const steps = trace.steps.filter(({ inCone }) => inCone)
            if (!isWalk) counts.add('foldedSteps', trace.steps.length - steps.length)
            const { loop } = trace
            const stem = trace.steps.slice(0, loop).filter(({ inCone }) => inCone).length
            replay(whole, { ...trace, steps, ...(loop !== undefined && { loop: stem }) })
          }
          if (!isWalk) counts.add('compared')
        } catch (error) {
          if (!(error instanceof ProtocolError)) throw error
          if (!isWalk) counts.add('refused')
        }
      },
    )
    await counts.draw(property, { seed: seedOr(20261121) })
  },
)

/** Properties of the first node only, so that steps of other nodes may be irrelevant. */
const ofOneNode = ({ always, step }: PropertyKinds<AnyView>) => ({
  'stays small': always(({ p }) => (p![0]!.context as RandomContext).n < 2),
  'stays out': always(({ p }) => !p![0]!.matches('s2' as never)),
  'grows by one': step(
    ({ p }, after) => (after.p![0]!.context as RandomContext).n < (p![0]!.context as RandomContext).n + 2,
  ),
})

/**
 * Verifies that the cone is closed under happens-before. Two steps are linked if they have the same node, or if one
 * delivers a message that the other sends.
 */
function assertClosed({ initial, steps }: Trace): void {
  const sentBefore = new Set(initial.sent.map(({ id }) => id))
  const nodeOf = ({ action }: Trace['steps'][number]) => ('node' in action ? action.node : undefined)
  const edge = (a: number, b: number) => {
    const { action } = steps[b]!
    const sends = 'message' in action && steps[a]!.sent.some(({ id }) => id === action.message)
    return sends || (nodeOf(steps[a]!) !== undefined && nodeOf(steps[a]!) === nodeOf(steps[b]!))
  }
  const before = steps.map((_, b) => steps.map((_, a) => a < b && edge(a, b)))
  for (let via = 0; via < steps.length; via++)
    for (let b = 0; b < steps.length; b++)
      for (let a = 0; a < steps.length; a++) if (before[b]![via] && before[via]![a]) before[b]![a] = true
  for (let b = 0; b < steps.length; b++) {
    if (!steps[b]!.inCone) continue
    const { action } = steps[b]!
    if ('message' in action) {
      const isSent =
        sentBefore.has(action.message) ||
        steps.slice(0, b).some((step) => step.inCone && step.sent.some(({ id }) => id === action.message))
      assert.ok(isSent, `step ${b + 1} delivers what nobody in the cone sent`)
    }
    for (let a = 0; a < b; a++)
      assert.ok(!before[b]![a] || steps[a]!.inCone, `step ${a + 1} happened before step ${b + 1}`)
  }
}
