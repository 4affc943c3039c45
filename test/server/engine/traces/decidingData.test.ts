/** A counterexample shows the values that decide it, and a long one fits on a screen. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { and, assign, createMachine, enqueueActions, setup } from 'xstate'
import { check, type Protocol, protocol, reply, send, synchronous } from '../../../../server/api.js'
import { messagesOf } from '../../../../server/common/report/trace/actions.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { rowsOf } from '../../../../server/common/text/traceRows.js'
import { payloadLabels } from '../../../../server/common/wording/trace/notes/payloads.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { seedOr } from '../../../seeded.js'

const traceOf = async (declared: Protocol): Promise<Trace> =>
  (await check(declared, { threads: 1 })).properties.right.trace!

interface Asked {
  readonly context: { readonly owners: readonly { readonly epoch: number }[] }
  readonly event: { readonly epoch: number; readonly slot: number }
}

const grant = reply({ type: 'grant' }) as never
const isCurrent = ({ context, event }: Asked) => event.epoch >= context.owners[event.slot].epoch

/** The asker misses the new epoch, and asks with the old one forever. */
const staleAsker = (ask: object): Protocol =>
  protocol({
    name: 'Stale',
    nodes: {
      asker: {
        machine: createMachine({
          context: { epoch: 1 },
          initial: 'idle',
          on: { news: { actions: assign({ epoch: ({ event }) => event.epoch }) } },
          states: {
            idle: { after: { 50: 'asking' } },
            asking: {
              entry: send('voter1', ({ context }) => ({
                type: 'ask',
                note: 'a rather long remark',
                slot: 0,
                ...context,
              })) as never,
              after: { 50: { target: 'asking', reenter: true } },
              on: { grant: 'done' },
            },
            done: {},
          },
        }),
      },
      voter: {
        machine: setup({ guards: { isCurrent: isCurrent as never } }).createMachine({
          context: { owners: [{ epoch: 1 }] },
          entry: [assign({ owners: [{ epoch: 4 }] }), send('asker1', { type: 'news', epoch: 4 })],
          on: { ask },
        } as never) as never,
      },
    },
    timing: synchronous({ delta: 10 }),
    network: { loss: { max: 1 } },
    properties: ({ eventually }) => ({ right: eventually(({ asker }) => asker[0].matches('done')) }),
  }) as unknown as Protocol

const byGuard = '`event.epoch` (1) < `context.owners[event.slot].epoch` (4)'
const refusing: Record<string, [ask: object, condition: string]> = {
  'a guard': [{ guard: isCurrent, actions: grant }, byGuard],
  'a named guard in an `and`': [{ guard: and([() => true, 'isCurrent'] as never), actions: grant }, byGuard],
  'an early return': [
    {
      actions: enqueueActions(({ enqueue, ...given }) => {
        const { context, event } = given as unknown as Asked
        const owner = context.owners[event.slot]
        if (event.slot < 0 || !(owner.epoch <= event.epoch)) return
        enqueue(grant)
      }),
    },
    '`owner.epoch` (4) > `event.epoch` (1)',
  ],
}

for (const [how, [ask, condition]] of Object.entries(refusing))
  test(`a message that is refused by ${how} shows the condition with its values`, async () => {
    const trace = await traceOf(staleAsker(ask))
    const step = trace.steps.findLastIndex(({ refusal }) => refusal) + 1
    assert.equal(trace.steps[step - 1].refusal!.text, condition)
    assert.deepEqual(trace.traced!.asker1, ['epoch'])
    const refused = messagesOf(trace).get(Object(trace.steps[step - 1].action).message)!
    for (const label of payloadLabels(trace, refused)) assert.match(label, /epoch 1/)
  })

/** A lease runs out after an input, while heartbeats go on. */
const leasing = (beatMs: number, leaseMs: number): Protocol =>
  protocol({
    name: 'Lease',
    nodes: {
      beater: {
        machine: createMachine({
          initial: 'on',
          states: {
            on: {
              after: { [beatMs]: { target: 'on', reenter: true, actions: send('holder1', { type: 'ping' }) as never } },
            },
          },
        }),
      },
      holder: {
        machine: createMachine({
          initial: 'idle',
          on: { ping: {} },
          states: { idle: { on: { take: 'holding' } }, holding: { after: { [leaseMs]: 'expired' } }, expired: {} },
        }),
      },
    },
    timing: synchronous({ delta: 10, tick: 10 }),
    inputs: { holder: [{ event: { type: 'take' }, max: 1 }] },
    properties: ({ always }) => ({ right: always(({ holder }) => !holder[0].matches('expired')) }),
  }) as unknown as Protocol

scaledTest('rounds that repeat are folded with their number and duration, and the rest fits on a screen', async () => {
  const property = fc.property(fc.constantFrom(20, 30, 50), fc.integer({ min: 12, max: 60 }), async (beatMs, beats) => {
    const trace = await traceOf(leasing(beatMs, beats * beatMs + 10))
    const rows = rowsOf(trace, false)
    assert.ok(rows.length <= 15, `${rows.length} rows`)
    assert.deepEqual(
      rows.map(({ first }) => first),
      [1, ...rows.slice(0, -1).map(({ last }) => last + 1)],
    )
    assert.equal(rows.at(-1)!.first, trace.steps.length)
    assert.ok(rows.some(({ folded, step }) => !folded && step.action.type === 'input'))
    const { first, last, folded } = rows.find(({ folded }) => folded?.includes('rounds'))!
    const count = (type: string) =>
      trace.steps.slice(first - 1, last).filter(({ action }) => action.type === type).length
    const [, rounds, ms] = /^(\d+) rounds of ping, ([\d,]+) ms$/.exec(folded!)!
    assert.equal(Number(rounds), count('timer'))
    assert.equal(Number(ms.replaceAll(',', '')), 10 * count('tick'))
  })
  await fc.assert(property, { numRuns: effort(4, 60), seed: seedOr(20270103) })
})
