/** Law 8: whatever a check replaces, skips or samples is in its report. And law 2 for these records. */
import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test as testAlone } from 'node:test'
import { assign, createMachine, fromCallback, fromPromise } from 'xstate'
import { type Protocol, ProtocolError, protocol, send, synchronous } from '../../../protocols/model/index.js'
import type { Assumption } from '../../../server/common/report/assumptions.js'
import { reportText } from '../../../server/common/text/report.js'
import { assumptionText } from '../../../server/common/wording/assumptions.js'
import { check } from '../../../server/engine/checker/index.js'
import { pure } from '../../../server/engine/confinement/index.js'
import { withPatches } from '../../../server/engine/confinement/patches.js'
import { frontier } from '../../../server/features/frontier/frontier.js'
import { longTest, test } from '../../effort.js'
import { NearMachines } from '../../server/features/cluster/nearMachines.js'

/** A node that enters the state `busy` on its only input. */
const entering = (busy: object, role: object = {}): Protocol =>
  protocol({
    name: 'Entering',
    nodes: {
      p: { machine: createMachine({ initial: 'idle', states: { idle: { on: { go: 'busy' } }, busy } }), ...role },
    },
    inputs: { p: [{ event: { type: 'go' }, max: 1 }] },
  }) as unknown as Protocol

const storing = (value: () => unknown) => ({ entry: assign({ value: () => String(value()) }) })
const sources = { now: 0, random: [0.5] }
const upload = () => fetch('data:,')

const kindsOf = ({ assumed }: { assumed?: readonly Assumption[] }) => assumed!.map(({ kind }) => kind)

/** Kinds of the records that the report has beyond those of a machine that does nothing. */
async function addedKinds(model: Protocol): Promise<string[]> {
  const usual = kindsOf(await check(entering({})))
  const report = await check(model)
  assert.deepEqual(report.assumptions, report.assumed!.map(assumptionText))
  return kindsOf(report).filter((kind) => !usual.includes(kind))
}

testAlone('each built-in function that a check replaces is refused or recorded', async () => {
  // Find the replacements by comparison, so that a new one is tested, too. Patches are in place on both sides: they
  // substitute nothing by themselves.
  const own = (owner: object, key: string): unknown => Object.getOwnPropertyDescriptor(owner, key)?.value
  const replaced = [globalThis, Math, crypto, performance, process].flatMap((owner) =>
    pure(() => Object.getOwnPropertyNames(owner).map((key) => ({ owner, key, value: own(owner, key) }))).filter(
      ({ key, value }) => typeof value === 'function' && value !== withPatches(() => own(owner, key)),
    ),
  )
  const recorded: Record<string, string[]> = {}
  for (const { owner, key } of replaced) {
    const call = storing(() => Reflect.get(owner, key)(new Uint8Array(1)))
    try {
      recorded[key] = await addedKinds(entering(call, sources))
    } catch (error) {
      assert.ok(error instanceof ProtocolError && /not allowed/.test(error.message), `${key}: ${error}`)
    }
  }
  assert.deepEqual(recorded, {
    Date: ['fixedDate'],
    now: ['fixedDate'],
    random: ['random'],
    getRandomValues: ['random'],
    randomUUID: ['ids'],
  })
})

test('code of a machine either runs or is recorded', async () => {
  let hasRun = false
  const body = () => {
    hasRun = true
  }
  const cases: [object, object?][] = [
    [{ entry: body }],
    [{ entry: body }, { runs: ['body'] }],
    [{ entry: body }, { effects: { body: null } }],
    [{ entry: 'unimplemented' }],
    [storing(body)],
    [{ invoke: { src: fromPromise(async () => body()), onError: 'idle' } }],
    [{ invoke: { src: fromCallback(body) } }],
    [{ invoke: { src: createMachine({ entry: body }) } }],
    [{ invoke: { src: createMachine({ invoke: { src: fromCallback(body) } }) } }],
  ]
  for (const [index, [state, role]] of cases.entries()) {
    hasRun = false
    const kinds = await addedKinds(entering(state, role))
    // The assigner changes `hasRun`, which is outside of its machine.
    if (index === 4) assert.deepEqual([hasRun, kinds], [true, ['unwatchedState']])
    else assert.equal(kinds.length, hasRun ? 0 : 1, `case ${index}: ${kinds}`)
  }
})

test('the reuse of ids is recorded, and only a loop needs it', async () => {
  const model = entering({ on: { go: { actions: assign({ id: () => crypto.randomUUID() }) } } })
  for (const max of [2, 12, 'unbounded'] as const) {
    const report = await check({ ...model, inputs: { p: [{ event: { type: 'go' }, max }] } }, { states: 30 })
    assert.equal(report.verdict, 'holds')
    assert.equal(
      report.assumed!.some(({ kind }) => kind === 'reusedIds'),
      max === 'unbounded',
    )
    assert.ok(report.assumed!.some(({ kind }) => kind === 'ids'))
  }
})

test('what no step uses is not recorded', async () => {
  assert.deepEqual(await addedKinds(entering({ on: { never: { actions: upload } } }, sources)), [])
})

test('what a crash or a partition does to messages is recorded', async () => {
  const pair = entering({ entry: send('p2', { type: 'hello' }) }, { count: 2 })
  for (const fault of ['crash', 'partition'])
    for (const losesMessages of [undefined, true, false])
      assert.deepEqual(await addedKinds(pair.with({ faults: { [fault]: { max: 1, losesMessages } } })), [
        fault,
        losesMessages === false ? 'heldMessages' : 'losesMessages',
      ])
})

test('a date that is probed or fixed is recorded', async () => {
  const timing = synchronous({ delta: 10, skew: 0, horizon: 20 })
  const kindsWith = async (value: () => number) =>
    kindsOf(await check(entering({ entry: assign({ value }) }).with({ timing }), { depth: 8 }))
  assert.ok((await kindsWith(() => Date.now())).includes('probedDate'))
  assert.ok((await kindsWith(() => Date.now() % 7)).includes('startDate'))
})

test('a search for errors that a limit ends after the last witness is recorded', async () => {
  const model = entering({}, { count: 2 }).with({
    properties: ({ reachable }) => ({ starts: reachable(({ messages }) => messages.length === 0) }),
  })
  assert.ok(kindsOf(await check(model, { states: 2 })).includes('partialErrorSearch'))
  assert.deepEqual(await addedKinds(model), [])
})

test('a frontier has the records of its checks', async () => {
  const model = entering({ entry: upload }, { count: 2 }).with({
    properties: ({ always }) => ({ quiet: always(({ messages }) => messages.length === 0) }),
  })
  const kinds = kindsOf(await frontier(model, { upTo: { crash: 1 } }))
  assert.ok(kinds.includes('skippedActions') && kinds.includes('losesMessages'), kinds.join())
})

test('a search that ends early records what its trace uses, whichever steps came first', async () => {
  const machine = createMachine({
    initial: 'idle',
    states: { idle: { on: { go: 'bad', stray: 'aside' } }, bad: { entry: upload }, aside: storing(() => Date.now()) },
  })
  const model = protocol({
    name: 'Early',
    nodes: { p: { machine, now: 0 } },
    inputs: { p: ['stray', 'go'].map((type) => ({ event: { type }, max: 1 })) },
    properties: ({ always }) => ({ good: always(({ p: [one] }) => !one.matches('bad')) }),
  })
  const kinds = kindsOf(await check(model))
  assert.deepEqual([kinds.includes('skippedActions'), kinds.includes('fixedDate')], [true, false])
})

test('the skipped actions of a monitor and of an abstract machine are recorded', async () => {
  const machine = createMachine({ initial: 'on', states: { on: { entry: upload }, bad: { tags: 'violation' } } })
  const model = protocol({
    name: 'Watched',
    nodes: { p: { machine: createMachine({}) } },
    properties: ({ monitor, refines }) => ({
      watched: monitor(machine),
      refined: refines(machine, { events: [{ type: 'go' }], map: () => ({ value: 'on' }) }),
    }),
  })
  const { assumed } = await check(model)
  const roles = assumed!.flatMap((each) => (each.kind === 'skippedActions' ? each.role : []))
  assert.deepEqual(roles, ['monitor "watched"', 'abstract machine of "refined"'])
})

test('an action that only the search beyond the bound skips is recorded', async () => {
  const machine = createMachine({
    initial: 'idle',
    states: {
      idle: { after: { 1: 'waiting' } },
      waiting: { entry: send('p1', { type: 'ping' }), on: { ping: 'done' } },
      done: { entry: upload },
    },
  })
  const model = protocol({
    name: 'Bounded',
    nodes: { p: { machine } },
    network: { order: 'fifo' },
    within: ({ messages }) => messages.length === 0,
    properties: ({ always }) => ({ unfinished: always(({ p }) => !p[0].matches('done')) }),
  })
  const report = await check(model, { expect: { unfinished: 'violated' } })
  assert.ok(kindsOf(report).includes('skippedActions'))
})

test('the text of a report begins with the most surprising assumption, unless it was stored without records', async () => {
  const { assumed, ...stored } = await check(entering({ entry: upload }))
  assert.match(reportText({ ...stored, assumed }), /assuming 1 × p, the action "upload"/)
  assert.match(reportText(stored), /assuming 1 × p, messages may overtake/)
})

/** Counters that use every source in their first step only, which a resumed search has long left behind. */
function counting(count: number, max: number): Protocol {
  const draw = storing(() => crypto.randomUUID().length + Math.random() + Date.now())
  const machine = createMachine({
    context: { sum: 0 },
    initial: 'idle',
    states: {
      idle: { on: { go: { target: 'busy', actions: [draw.entry as never, upload] } } },
      busy: { on: { go: { actions: assign({ sum: ({ context }) => Math.min(max, context.sum + 1) }) } } },
    },
  })
  return protocol({
    name: 'Counting',
    nodes: { p: { machine, count, ...sources } },
    inputs: { p: [{ event: { type: 'go' }, max: 'unbounded' }] },
  }) as unknown as Protocol
}

longTest('steps that run twice only in a sample are recorded', async () => {
  assert.ok((await addedKinds(counting(1, 21_000))).includes('sampledReruns'))
})

longTest('the records are the same with threads, on a cluster and after a checkpoint', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'assumptions-'))
  const machines = new NearMachines()
  context.after(() => {
    rmSync(folder, { recursive: true })
    machines.remove()
  })
  const model = counting(6, 8)
  const options = { threads: 1, reductions: 'none' } as const
  const { assumed } = await check(model, options)
  assert.deepEqual(kindsOf({ assumed }).slice(-4), ['fixedDate', 'ids', 'random', 'skippedActions'])
  assert.deepEqual((await check(model, { ...options, threads: 2 })).assumed, assumed)

  const checkpoint = join(folder, 'checkpoint')
  await check(model, { ...options, checkpoint, seconds: 0.02 })
  assert.ok(existsSync(checkpoint))
  assert.deepEqual((await check(model, { ...options, checkpoint })).assumed, assumed)

  const small = counting(2, 3)
  for (const limits of [{}, { depth: 1 }, { depth: 2 }]) {
    assert.deepEqual((await machines.check(small, limits)).assumed, (await check(small, limits)).assumed)
  }
})
