/** The explanations of a simulated run name their own steps, however many changes of its world come before them. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol, reply, send } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { conditionsByStep } from '../../../../server/common/wording/trace/conditions.js'
import { liveRunOf, simulate } from '../../../../server/tools/simulator/index.js'
import { test } from '../../../effort.js'
import { assertRules } from '../../../oracles/laws/support/rules.js'

// biome-ignore lint/suspicious/noExplicitAny: the properties are put together from parts
type Loose = any

const client = createMachine({
  initial: 'idle',
  states: {
    idle: { on: { want: { actions: send('lock1', { type: 'ask' }) }, grant: 'holding' } },
    holding: {},
  },
})
const lockOf = (isFree: (context: Loose) => boolean) =>
  createMachine({
    context: { holder: null as string | null },
    on: {
      ask: {
        guard: ({ context }) => isFree(context),
        actions: [assign({ holder: ({ event }) => event.from }), reply({ type: 'grant' })],
      },
    },
  })
const holders = ({ client }: Loose): number => client.filter((each: Loose) => each.matches('holding')).length

const locking = (property: (kinds: Loose) => unknown, isFree = ({ holder }: Loose) => holder === null) =>
  protocol({
    name: 'A lock that forgets',
    nodes: { lock: { machine: lockOf(isFree) }, client: { machine: client, count: 2 } },
    inputs: { client: [{ event: { type: 'want' }, max: 1 }] },
    faults: { crash: { max: 1 } },
    properties: (kinds: Loose) => ({ right: property(kinds) }),
  } as never) as Protocol

const exclusive = locking(({ always }) => always((state: Loose) => holders(state) < 2))

const clicks = [
  { at: 10, fault: 'input', node: 'client1', event: { type: 'want' } },
  { at: 30, fault: 'crash', node: 'lock1' },
  { at: 40, fault: 'restart', node: 'lock1' },
  { at: 60, fault: 'input', node: 'client2', event: { type: 'want' } },
] as const
const changes = [
  { at: 1, fault: 'cut', id: 'a', links: [['client2', 'lock1']] },
  { at: 2, fault: 'slow', node: 'client1', factor: 2 },
  { at: 50, fault: 'heal' },
] as const
const all = [...clicks, ...changes].toSorted((a, b) => a.at - b.at)
const world = { workload: [], network: { latency: 2 } }

async function simulated(model: Protocol, interventions: readonly object[], more = {}): Promise<Trace> {
  const options = { ...world, until: 100, shrink: 0, shortest: 0, threads: 1, interventions, ...more }
  const trace = (await simulate(model, options as never)).properties.right.causes[0].trace!
  assertRules(trace)
  return trace
}

/** Each row of the list, with the sentence of its step in place of the number. */
const rowsOf = (trace: Trace) =>
  conditionsByStep(trace).map(({ step, subject, conditions }) => [
    trace.steps[step - 1].text,
    subject,
    ...conditions.map(({ text }) => text),
  ])

test('a cut, a heal and a slow node shift no row of the conditions', async () => {
  const [plain, changed] = [await simulated(exclusive, clicks), await simulated(exclusive, all)]
  assert.equal(changed.steps.length, plain.steps.length + changes.length)
  assert.ok(rowsOf(plain).some(([text, subject]) => /^lock1 receives ask/.test(text) && subject === 'lock1, on ask'))
  assert.deepEqual(rowsOf(changed), rowsOf(plain))
})

test('the explanation of a live run has its own steps', async () => {
  const trace = await liveRunOf(exclusive, world).explain({ at: 100, interventions: all, property: 'right' } as never)
  assertRules(trace!)
  assert.ok(rowsOf(trace!).length > 0)
  for (const [text, subject] of rowsOf(trace!)) assert.ok(text.includes(subject.split(',')[0]), `${subject}: ${text}`)
})

test('a sentence counts the changes of the world before the step that it names', async () => {
  const throwing = locking(
    ({ always }) => always(({ lock }: Loose) => lock[0].status !== 'error'),
    ({ holder }) => holder.length === 0,
  )
  for (const [interventions, step] of [
    [clicks, 2],
    [all, 4],
  ] as const) {
    const { rules, steps } = await simulated(throwing, interventions)
    assert.equal(steps.length, step)
    assert.match(rules![0].text, new RegExp(`^In step ${step}, a guard throws, so lock1`))
  }
})

test('a step property is not asked about a change of the world', async () => {
  const stepwise = locking(({ step }) =>
    step((_: Loose, after: Loose, action: Loose) => action.type !== 'deliver' || holders(after) < 2),
  )
  const trace = await simulated(stepwise, all)
  assert.match(trace.reason!, /^In the last step, client2 receives grant/)
})

test('a stored run of release 0.9.0, which did not count those changes, opens with the right rows', async () => {
  const [plain, changed] = [await simulated(exclusive, clicks), await simulated(exclusive, all)]
  const conditions = plain.conditions!.map(({ node: _, ...stored }) => stored)
  assert.deepEqual(rowsOf({ ...changed, conditions }), rowsOf(changed))
  assert.deepEqual(rowsOf({ ...plain, conditions }), rowsOf(plain))
})
