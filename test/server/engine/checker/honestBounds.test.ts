/** What a report says about the bounds and limits that a verdict depends on. */
import assert from 'node:assert/strict'
import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol, reply, send, synchronous } from '../../../../protocols/model/index.js'
import { AttemptClock } from '../../../../server/engine/checker/attempts/clock.js'
import { check } from '../../../../server/engine/checker/check.js'
import { readContent, writeContent } from '../../../../server/engine/search/checkpoint/fileFormat.js'
import { replay } from '../../../../server/tools/replay/index.js'
import { saved } from '../../../oracles/laws/support/checkpoints.js'

const client = createMachine({
  initial: 'asking',
  states: {
    asking: {
      entry: send('server1', { type: 'charge' }),
      after: { 100: { target: 'asking', reenter: true } },
      on: { done: 'done' },
    },
    done: {},
  },
})
const server = createMachine({
  context: { charges: 0 },
  on: {
    charge: { actions: [assign({ charges: ({ context }) => context.charges + 1 }), reply({ type: 'done' })] },
  },
})
const charging = protocol({
  name: 'Retry without a key',
  nodes: { client: { machine: client }, server: { machine: server } },
  prematureTimeouts: 0,
  properties: ({ always, eventually }) => ({
    once: always(({ server }) => server[0].context.charges <= 1),
    done: eventually(({ client }) => client[0].matches('done')),
  }),
})

test('a `holds` names the transition that `prematureTimeouts` always holds back', async () => {
  for (const order of ['breadth-first', 'depth-first'] as const) {
    const { bounds, text } = (await check(charging, { threads: 1, only: ['once'], order })).properties.once
    assert.deepEqual(bounds![0].alwaysCuts, ['client: asking after 100 → asking'])
    assert.match(text, /The bound `prematureTimeouts: 0` cuts “client: asking after 100 → asking” every time/)
  }
  const retried = await check(charging.with({ prematureTimeouts: 1 }), { threads: 1, complete: true })
  assert.equal(retried.properties.once.verdict, 'violated')
  assert.equal(retried.properties.done.bounds![0].alwaysCuts, undefined)
})

test('a large timed search says that a bound always cuts a delivery only if no step takes it', async () => {
  const granting = createMachine({ on: { get: { actions: reply({ type: 'start' }) } } })
  const node = createMachine({
    context: { attempt: 0 },
    initial: 'watching',
    states: {
      watching: { entry: send('server1', { type: 'get' }), on: { start: 'acquiring' } },
      acquiring: { entry: assign({ attempt: ({ context }) => context.attempt + 1 }), after: { 2: 'watching' } },
    },
  })
  const upTo = (attempts: number) =>
    protocol({
      name: 'Attempts',
      nodes: { server: { machine: granting }, node: { machine: node, count: 3 } },
      timing: synchronous({ delta: 1 }),
      faults: { partition: { max: 1 } },
      within: ({ node }) => node.every(({ context }) => context.attempt <= attempts),
      properties: ({ always }) => ({ counted: always(({ node }) => node[0].context.attempt >= 0) }),
    })
  const wide = await check(upTo(2), { threads: 1, reductions: 'none' })
  assert.ok(wide.statistics.distinct > 20_000)
  assert.equal(wide.bounds![0].alwaysCuts, undefined)
  const narrow = await check(upTo(0), { threads: 1 })
  assert.deepEqual(narrow.bounds![0].alwaysCuts, ['node: watching on start → acquiring'])
})

test('a checkpoint of a release that counted more timeouts as premature is not resumed', async (t) => {
  const folder = await fs.mkdtemp(path.join(os.tmpdir(), 'protocol-notebook-timeouts-'))
  t.after(() => fs.rm(folder, { recursive: true }))
  const [file, older] = [path.join(folder, 'new'), path.join(folder, 'old')]
  const options = { threads: 1, complete: true } as const
  const model = charging.with({ prematureTimeouts: 3 }) as Protocol
  assert.ok(await saved(model, 6, { ...options, checkpoint: { file, every: 60 } }))
  await using saving = await fs.open(file)
  const { header, arrays } = readContent<Record<string, unknown>>(saving.fd)
  await using old = await fs.open(older, 'w')
  await writeContent(old, { ...header, excusesTimeouts: undefined }, arrays)
  const { warnings } = await check(model, { ...options, checkpoint: older })
  assert.match(String(warnings), /counted more timeouts as premature.*The search began again/)
  assert.doesNotMatch(String((await check(model, { ...options, checkpoint: file })).warnings), /began again/)
})

test('time without the processor counts towards `seconds`, but not towards a default limit', async () => {
  const [byDefault, declared] = [new AttemptClock({ order: 'hunt' }), new AttemptClock({ seconds: 10 })]
  await setTimeout(500)
  assert.ok(declared.secondsLeft! < 9.6)
  assert.ok(byDefault.secondsLeft! > declared.secondsLeft! + 0.2)
  assert.ok(byDefault.checkSeconds < declared.checkSeconds - 0.2)
})

test('a regression test keeps `prematureTimeouts`, raised as far as its steps need', async () => {
  const steps = [{ timer: '100', at: 'client1' }]
  const { properties } = await replay(charging, steps, { regression: 'done' })
  const gone = Object.values(properties).at(-1)!
  assert.equal(gone.verdict, 'holds')
  assert.deepEqual(
    gone.bounds?.map(({ text }) => text),
    ['prematureTimeouts: 1'],
  )
  const deaf = charging.with({ nodes: { server: { machine: createMachine({}) as never } } })
  assert.equal((await replay(deaf, steps, { regression: 'done' })).properties.done.verdict, 'violated')
})

test('a counterexample names the `max` that a fair input has used up', async () => {
  const stairs = createMachine({
    initial: 'low',
    states: { low: { on: { climb: 'middle' } }, middle: { on: { climb: 'top' } }, top: {} },
  })
  const climbing = (max: number, when = (_: unknown) => true) =>
    protocol({
      name: 'Stairs',
      nodes: { walker: { machine: stairs } },
      inputs: { walker: [{ event: { type: 'climb' }, max, when, fairness: 'weak' }] },
      properties: ({ eventually }) => ({ arrives: eventually(({ walker }) => walker[0].matches('top')) }),
    })
  const reasonOf = async (model: ReturnType<typeof climbing>) =>
    (await check(model, { threads: 1 })).properties.arrives.trace?.reason
  assert.match(
    (await reasonOf(climbing(1)))!,
    /walker1 would get the fair input `climb`, but .* used up its `max: 1`\.$/,
  )
  assert.equal(await reasonOf(climbing(2)), undefined)
  const onlyFromBelow = (state: unknown) => Object(state).walker[0].matches('low')
  assert.match((await reasonOf(climbing(1, onlyFromBelow)))!, /Nothing more has to happen\.$/)
})
