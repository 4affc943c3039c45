/** Crashes between the writes, syncs and messages of one step. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit, sendTo } from 'xstate'
import { broadcast, type Protocol, protocol, send, sync } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { replay } from '../../../../../server/tools/replay/replayRun.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../../effort.js'
import { resumed } from '../../../../oracles/laws/support/checkpoints.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are written as in a cell without types
type Any = any

const [a, b, c] = ['a', 'b', 'c'].map((key) => assign({ [key]: 1 } as Any))
const tell = send('peer1', { type: 'told' })
const next = sendTo(({ self }: Any) => self, { type: 'next' })
const peer = createMachine({ context: { told: false }, on: { told: { actions: assign({ told: true }) } } })
const explicit = { sync: 'explicit' }

/** A server that takes one step: the actions `go`, and those of the event `next`, if it sends itself one. */
const saving = (on: Record<string, unknown[]>, storage?: object, midStep: boolean | 'default' = true): Protocol =>
  protocol({
    name: 'saving',
    nodes: {
      server: {
        machine: createMachine({
          context: { a: 0, b: 0, c: 0 },
          on: Object.fromEntries(Object.entries(on).map(([type, actions]) => [type, { actions }])),
        } as Any),
        durable: ['a', 'b', 'c'],
      },
      peer: { machine: peer },
    },
    inputs: { server: [{ event: { type: 'go' }, max: 1 }] },
    faults: { crash: { max: 1, nodes: ['server'], ...(midStep !== 'default' && { midStep }) }, storage },
  } as Any)

/** What a crash may leave, as the keys that are set, and `!` if the peer is told. */
async function outcomesOf(model: Protocol): Promise<string[]> {
  const seen = new Set<string>()
  const note = ({ server: [{ up, context }], peer: [other] }: Any) =>
    up || Boolean(seen.add([...'abc'].filter((key) => context[key]).join('') + (other.context.told ? '!' : '')))
  await check(model.with({ properties: ({ always }: Any) => ({ noted: always(note) }) }), { reductions: 'none' })
  return [...seen].sort()
}

const torn = (model: Protocol) =>
  model.with({
    properties: ({ always }: Any) => ({ whole: always(({ server: [{ context }] }: Any) => context.a === context.b) }),
  }) as Protocol

test('a crash may come between any two syncs, and messages leave after the last', async () => {
  const go = [tell, a, sync(), b, sync(), c, sync()]
  assert.deepEqual(await outcomesOf(saving({ go }, explicit)), ['', 'a', 'ab', 'abc', 'abc!'])
  assert.deepEqual(await outcomesOf(saving({ go }, explicit, false)), ['', 'abc', 'abc!'])
  assert.deepEqual(await outcomesOf(saving({ go })), ['', 'abc', 'abc!'])
  assert.deepEqual(await outcomesOf(saving({ go: [a, b, sync(), tell] }, explicit)), ['', 'ab', 'ab!'])
})

longTest('a crash may tear the write that a sync is saving', async () => {
  const model = saving({ go: [a, b, sync(), tell] }, { ...explicit, torn: true })
  assert.deepEqual(await outcomesOf(model), ['', 'a', 'ab', 'ab!', 'b'])
})

test('a message leaves before the writes of the next event in the same step', async () => {
  const expected = ['', 'a', 'a!', 'ab', 'ab!']
  assert.deepEqual(await outcomesOf(saving({ go: [a, tell, next], next: [b] })), expected)
  assert.deepEqual(await outcomesOf(saving({ go: [a, sync(), tell, next], next: [b, sync()] }, explicit)), expected)
  assert.deepEqual(await outcomesOf(saving({ go: [tell, next], next: [a, sync()] }, explicit)), ['', '!', 'a', 'a!'])
})

longTest('what a step emits after its syncs is not seen before them', async () => {
  const watcher = createMachine({
    initial: 'waiting',
    states: { waiting: { on: { saved: 'seen' } }, seen: { tags: 'violation' } },
  })
  const model = saving({ go: [a, sync(), b, sync(), emit({ type: 'saved' })] }, explicit)
  const { properties } = await check(model.with({ properties: ({ monitor }: Any) => ({ seen: monitor(watcher) }) }))
  assert.equal(properties.seen.trace!.steps.at(-1)!.text, 'server1 completes a write')
})

test('by default, a crash comes between two syncs, and the report names the option that keeps steps whole', async () => {
  const model = saving({ go: [tell, a, sync(), b, sync(), c, sync()] }, explicit, 'default')
  assert.deepEqual(await outcomesOf(model), ['', 'a', 'ab', 'abc', 'abc!'])
  const { properties, warnings } = await check(torn(model))
  assert.match(properties.whole.trace!.steps.at(-1)!.text, /^server1 crashes before its step has completed its syncs/)
  assert.match(String(warnings), /write `midStep: false`/)
})

test('by default, a crash may come between a message and the sync of the next event in its step', async () => {
  const model = saving({ go: [tell, next], next: [a, sync()] }, explicit, 'default')
  assert.deepEqual(await outcomesOf(model), ['', '!', 'a', 'a!'])
})

test('by default, a step is split even if its code has run often without a need for that', async () => {
  const count = assign({ c: ({ context }: Any) => context.c + 1 } as Any)
  const copy = (key: string) => assign({ [key]: ({ context }: Any) => Number(context.c > 200) } as Any)
  const model = saving({ go: [copy('a'), sync(), copy('b'), count, sync()] }, explicit, 'default').with({
    inputs: { server: [{ event: { type: 'go' }, max: 202 }] },
  } as Any) as Protocol
  assert.equal((await check(torn(model), { reductions: 'none' })).verdict, 'violated')
})

test('by default, a step costs no states unless a crash could leave it half saved', async () => {
  const sizeOf = async (go: unknown[], midStep: false | 'default') =>
    (await check(saving({ go }, explicit, midStep), { complete: true, reductions: 'none' })).statistics.distinct
  for (const go of [
    [a, b, sync(), tell],
    [a, sync(), b, tell],
    [sync(), a, sync(), sync(), tell],
  ])
    assert.equal(await sizeOf(go, 'default'), await sizeOf(go, false))
})

test('by default, the broadcast of a step with two syncs is symmetric', async () => {
  const go = [a, sync(), b, sync(), broadcast({ type: 'told' }, { to: 'peer' })]
  const model = saving({ go }, explicit, 'default').with({ nodes: { peer: { count: 3 } } }) as Protocol
  const [all, reduced] = [
    await check(model, { complete: true, reductions: 'none' }),
    await check(model, { complete: true, reductions: { symmetry: ['peer'] } }),
  ]
  assert.deepEqual(reduced.statistics.reductions?.refused ?? [], [])
  assert.ok(reduced.statistics.distinct < all.statistics.distinct)
})

test('by default, a replay and a simulation crash between two syncs, and neither mentions a write', async () => {
  const model = torn(saving({ go: [a, sync(), b, sync(), tell] }, explicit, 'default'))
  const [go, crash] = [{ input: 'go', at: 'server1' }, { crash: 'server1' }]
  assert.equal((await replay(model, [go, crash])).properties.whole.verdict, 'violated')
  assert.equal((await replay(model, [go, { deliver: 'told', from: 'server1', to: 'peer1' }, crash])).verdict, 'holds')
  const input = { at: 1, fault: 'input', node: 'server1', event: { type: 'go' } }
  const timeline = [{ at: 0, fault: 'crash', node: 'server1', afterSends: 0, survives: 0 }, input]
  const { properties } = await simulate(model, { threads: 1, timeline } as Any)
  assert.match(properties.whole.causes[0].trace!.steps.at(-1)!.text, /before its step has completed its syncs/)
})

longTest('with `midStep: false`, the report says that a crash never falls between the syncs', async () => {
  const report = await check(torn(saving({ go: [a, sync(), b, sync()] }, explicit, false)))
  assert.equal(report.verdict, 'holds')
  assert.ok(report.assumed!.some(({ kind }) => kind === 'wholeSteps'))
})

longTest('a replay and a simulation crash between two syncs', async () => {
  const model = torn(saving({ go: [a, sync(), b, sync(), tell] }, explicit))
  const [go, crash] = [{ input: 'go', at: 'server1' }, { crash: 'server1' }]
  assert.equal((await replay(model, [go, crash])).properties.whole.verdict, 'violated')
  assert.equal((await replay(model, [go, { timer: 'message 1 of 1', at: 'server1' }, crash])).verdict, 'holds')
  const timeline = (afterSends: number, survives: number) => [
    { at: 0, fault: 'crash', node: 'server1', afterSends, survives },
    { at: 1, fault: 'input', node: 'server1', event: { type: 'go' } },
  ]
  const isTorn = async (afterSends: number, survives: number) => {
    const { properties } = await simulate(model, {
      threads: 1,
      shrink: 0,
      shortest: 0,
      timeline: timeline(afterSends, survives),
    } as Any)
    return properties.whole.judgement === 'violated'
  }
  assert.deepEqual([await isTorn(0, 0), await isTorn(0, 1), await isTorn(1, 0)], [true, false, false])
})

longTest('reductions and checkpoints agree on a crash between two syncs', async () => {
  for (const [go, verdict, midStep] of [
    [[a, sync(), b, sync(), tell], 'violated', true],
    [[a, sync(), b, sync(), tell], 'violated', 'default'],
    [[a, b, sync(), c, sync(), tell], 'holds', true],
    [[a, b, sync(), c, sync(), tell], 'holds', 'default'],
  ] as const) {
    const model = saving({ go: [...go] }, explicit, midStep).with({
      nodes: { server: { count: 2 } },
      properties: ({ always }: Any) => ({
        whole: always(({ server }: Any) => server.every(({ context }: Any) => context.a === context.b)),
      }),
    }) as Protocol
    assert.equal((await check(model, { reductions: { symmetry: true, partialOrder: true } })).verdict, verdict)
    assert.equal((await resumed(model, 1, () => model))?.verdict, verdict)
  }
})
