import assert from 'node:assert/strict'
import { randomInt, randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createMachine, fromCallback, fromPromise, not, or } from 'xstate'
import { check, protocol } from '../../../server/api.js'

declare const window: unknown

// biome-ignore lint/suspicious/noExplicitAny: the machines of these tests have all kinds of contexts
type Any = any

/** The kinds of the records that make the verdict `unknown`. */
async function doubtsAbout(machine: AnyStateMachine): Promise<string[]> {
  const { properties } = await check(
    protocol({
      name: 'Fixed',
      nodes: { n: { machine } },
      inputs: { n: [{ event: { type: 'go' }, max: 2 }] },
      properties: ({ noUnhandledError }) => ({ sound: noUnhandledError() }),
    }),
  )
  const { verdict, untested = [] } = properties.sound
  return verdict === 'holds' ? [] : [verdict, ...untested.map(({ kind }) => kind)]
}

const doing = (actions: Any) => createMachine({ context: { ids: [], epoch: 0 }, on: { go: { actions } } })

const failing = (onError: Any, guards = {}) =>
  createMachine({ on: { go: {} }, invoke: { src: fromPromise(async () => {}), onError } }, { guards })

test('ids, numbers and errors that are only stored keep the check mark', async () => {
  for (const machine of [
    doing(
      assign(({ context }: Any) => ({ ids: [...context.ids, randomUUID()], epoch: Math.min(context.epoch + 1, 3) })),
    ),
    doing(assign({ jitter: () => randomInt(100) })),
    doing(() => typeof window !== 'undefined' && setTimeout(() => {})),
    failing({ actions: assign({ error: ({ event }: Any) => event.error.message }) }),
    createMachine({ invoke: { src: fromCallback(() => {}) }, on: { go: {}, stop: { actions: assign({ n: 1 }) } } }),
  ])
    assert.deepEqual(await doubtsAbout(machine), [])
})

test('sorted ids and a drawn delay make the verdict unknown', async () => {
  for (const machine of [
    doing(assign(({ context }: Any) => ({ ids: [...context.ids, randomUUID()].sort() }))),
    createMachine(
      { on: { go: {} }, after: { t: { actions: assign({ n: 1 }) } } },
      { delays: { t: () => 9 + randomInt(99) } },
    ),
  ])
    assert.deepEqual(await doubtsAbout(machine), ['unknown', 'fixedValue'])
})

test('a drawn number decides in the same way, however its functions and keys are named', async () => {
  const draw = () => randomInt(100)
  const isHigh = ({ context }: Any) => context.delay
  const drawing = (guard?: Any) => createMachine({ on: { go: { guard, actions: assign({ delay: draw }) } } })
  for (const guard of [isHigh, not(isHigh), ({ context }: Any) => !context.delay])
    assert.deepEqual(await doubtsAbout(drawing(or([() => true, guard]))), ['unknown', 'fixedValue'])
  for (const machine of [drawing(), doing(assign({ delay: () => randomInt(100) }))])
    assert.deepEqual(await doubtsAbout(machine), [])
})

test('a test of a made-up error makes the verdict unknown, wherever it is', async () => {
  const isConflict = (_: unknown, error: Any) => error.status === 409
  for (const machine of [
    failing({ actions: assign({ isLost: ({ event: e }: Any) => e.error.status === 409 }) }),
    failing([{ guard: { type: 'isConflict', params: ({ event }: Any) => event.error } }, {}], { isConflict }),
  ])
    assert.deepEqual(await doubtsAbout(machine), ['unknown', 'oneError'])
})
