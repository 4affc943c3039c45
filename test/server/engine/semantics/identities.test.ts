/** Machines that tell equal objects apart are refused at that line. Those whose results do not depend on it are not. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { assign, createMachine, emit, raise } from 'xstate'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { RunningNode } from '../../../../server/engine/semantics/index.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { longTest, test } from '../../../effort.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are written as in a cell without types
type Any = any

const id = () => ({ client: 1, number: 1 })
const pay = send('server1', () => ({ type: 'pay', id: id() }))
const client = createMachine({
  initial: 'first',
  states: { first: { entry: pay, after: { 100: 'again' } }, again: { entry: pay } },
})
const declared = (server: object, more: object = {}) =>
  protocol({
    name: 'Identities',
    nodes: { client: { machine: client }, server: { machine: createMachine(server) } },
    properties: ({ always }) => ({ fine: always(() => true) }),
    ...more,
  }) as unknown as Protocol

/** A server that pays unless the guard knows the id. */
const paying = (knows: (args: Any) => boolean) => ({
  context: { list: [], set: new Set(), map: new Map(), last: null, paid: 0 },
  on: {
    pay: [
      { guard: knows },
      {
        actions: assign(({ context, event }: Any) => ({
          list: [...context.list, event.id],
          set: new Set([event.id]),
          map: new Map([[event.id, true]]),
          last: event.id,
          paid: context.paid + 1,
        })),
      },
    ],
  },
})

const byIdentity = /compares .* with an equal object by identity/

async function assertRefused(model: Protocol, duration = 1000): Promise<void> {
  await assert.rejects(check(model), byIdentity)
  await assert.rejects(simulate(model, { duration, threads: 1 }), byIdentity)
}

const comparisons: Record<string, (args: Any) => boolean> = {
  includes: ({ context, event }) => context.list.includes(event.id),
  indexOf: ({ context, event }) => context.list.indexOf(event.id) >= 0,
  has: ({ context, event }) => context.set.has(event.id),
  get: ({ context, event }) => context.map.get(event.id) === true,
  delete: ({ context, event }) => new Set(context.set).delete(event.id),
  '===': ({ context, event }) => context.last === event.id,
  'Object.is': ({ context, event }) => Object.is(context.last, event.id),
}

for (const [name, knows] of Object.entries(comparisons)) {
  test(`${name} between a context and a message is refused`, () => assertRefused(declared(paying(knows))))
}

test('the error names the object, and points to the line of the comparison', async () => {
  const error: Error = await check(declared(paying(comparisons.includes))).then(
    () => assert.fail(),
    (error) => error,
  )
  assert.match(error.message, /^server1 on message "pay": it compares context\.list\[0\] with/)
  const [, line] = /identities\.test\.js:(\d+)/.exec(error.stack ?? '') ?? []
  const source = readFileSync(fileURLToPath(import.meta.url), 'utf8').split('\n')
  assert.match(source[Number(line) - 1], /context\.list\.includes/)
})

test('two parts of a context, and the event of a timer, are refused as well', async () => {
  const same = assign({ same: ({ context }: Any) => context.a === context.b })
  await assertRefused(declared({ context: { a: [], b: [], same: false }, on: { pay: { actions: same } } }))
  await assertRefused(
    declared({
      context: () => ({ waiting: id() }),
      entry: raise(() => ({ type: 'due', id: id() }), { delay: 10 }),
      on: {
        due: { guard: ({ context, event }: Any) => context.waiting !== event.id, actions: emit({ type: 'other' }) },
      },
    }),
  )
})

test('a comparison with a constant is refused, also in a function that a guard calls', async () => {
  const nobody = { id: 'nobody' }
  const isNobody = (owner: object) => owner === nobody
  const guard = ({ context }: Any) => isNobody(context.owner)
  await assertRefused(declared({ context: { owner: nobody }, on: { pay: { guard, actions: assign({ owner: id }) } } }))
})

test('a constant is also recognised in an input', async () => {
  const option = { name: 'first' }
  const server = {
    on: { choose: { guard: ({ event }: Any) => event.option === option, actions: emit({ type: 'first' }) } },
  }
  const inputs = { server: [{ event: { type: 'choose', option }, max: 1 }] }
  await assert.rejects(check(declared(server, { inputs })), byIdentity)
})

longTest('a comparison that comes late is refused, when few steps run twice', async () => {
  const last = 20_107
  const count = assign({
    count: ({ context }: Any) => context.count + 1,
    same: ({ context }: Any) => context.count === last && context.a === context.b,
  })
  const guard = ({ context }: Any) => context.count <= last
  const states = { on: { after: { 1: { guard, target: 'on', reenter: true, actions: count } } } }
  const machine = createMachine({ context: { count: 0, same: false, a: id(), b: id() }, initial: 'on', states } as Any)
  await assertRefused(declared({}, { nodes: { server: { machine } } }), 2 * last)
})

/** Counts to 1000 with two equal objects in its context. By then, steps run with copies without being asked. */
function counting(assigners: object): Protocol {
  const actions = assign({ count: ({ context }: Any) => context.count + 1, ...assigners })
  const guard = ({ context }: Any) => context.count < 1000
  const machine = createMachine({
    context: () => ({ count: 0, same: false, owner: null, a: id(), b: id() }),
    initial: 'on',
    states: { on: { after: { 1: { guard, target: 'on', reenter: true, actions } } } },
  } as Any)
  return declared({}, { nodes: { server: { machine } } })
}

longTest('a run with copies is a full second run: it shows a comparison, a constant and hidden state', async () => {
  const isLate = ({ count }: Any) => count === 900
  await assertRefused(counting({ same: ({ context }: Any) => isLate(context) && context.a === context.b }), 2000)

  const nobody = { id: 'nobody' }
  const owner = ({ context }: Any) => (isLate(context) ? nobody : null)
  await assertRefused(counting({ owner, same: ({ context }: Any) => context.owner === nobody }), 2000)

  let runs = 0
  const alternating = counting({ same: ({ context }: Any) => isLate(context) && runs++ % 2 === 0 })
  await assert.rejects(check(alternating), /the same step gave two different results/)
})

test('monitors, durable keys at a restart and running nodes are refused as well', async () => {
  const observing = { on: { pay: { actions: emit(({ event }: Any) => ({ type: 'pay', id: event.id })) } } }
  const watching = createMachine(paying(comparisons.includes) as Any)
  await assertRefused(declared(observing, { properties: ({ monitor }: Any) => ({ once: monitor(watching) }) }))

  const entry = assign({ same: ({ context }: Any) => context.a === context.b })
  const machine = createMachine({ context: { a: id(), b: id(), same: false }, entry } as Any)
  const crashing = { nodes: { server: { machine, durable: ['a', 'b'] } }, faults: { crash: { max: 1 } } }
  await assert.rejects(check(declared({}, crashing)), byIdentity)

  const own = { id: 'server1', peers: [], nodes: { server: ['server1'] } }
  const node = new RunningNode(declared(paying(comparisons.includes)), 'server', own, undefined)
  node.start(undefined)
  node.receive({ type: 'pay', id: id() })
  assert.throws(() => node.receive({ type: 'pay', id: id() }), byIdentity)
})

test('identity within one step is no fault, nor are equal objects that are compared by their fields', async () => {
  const nothing = { number: 0 }
  const withoutFirst = assign({
    list: ({ context }: Any) => {
      const found = context.list.find(({ number }: Any) => number > 0) ?? nothing
      return found === nothing ? [] : context.list.filter((each: object) => each !== found)
    },
  })
  const queue = { context: { list: [id(), { number: 2 }], a: [], b: [] }, on: { pay: { actions: withoutFirst } } }
  const byFields = paying(({ context, event }) => context.list.some(({ number }: Any) => number === event.id.number))
  for (const model of [declared(queue), declared(byFields)]) {
    assert.equal((await check(model)).verdict, 'holds')
    assert.equal((await simulate(model, { duration: 1000, threads: 1 })).properties.fine.count, 0)
  }
})

test('an object that a context holds twice may be compared, until an equal one takes its place', async () => {
  const queue = (chosen: (job: object) => object) => ({
    context: () => ({ jobs: [{ number: 1 }, { number: 2 }, { number: 3 }], current: null, a: [], b: [] }),
    entry: assign({ current: ({ context }: Any) => context.jobs[0] }),
    on: {
      pay: {
        actions: [
          assign({ jobs: ({ context }: Any) => context.jobs.filter((job: object) => job !== context.current) }),
          assign({ current: ({ context }: Any) => chosen(context.jobs[0]) }),
        ],
      },
    },
  })
  const properties = ({ reachable }: Any) => ({
    worked: reachable(({ server }: Any) => server[0].context.jobs.length === 1),
  })
  const same = declared(
    queue((job) => job),
    { properties },
  )
  assert.equal((await check(same)).verdict, 'holds')
  assert.equal((await simulate(same, { duration: 1000, threads: 1 })).properties.worked.count, 1)
  const node = new RunningNode(same, 'server', { id: 'server1', peers: [], nodes: { server: ['server1'] } }, undefined)
  node.start(undefined)
  for (const event of [{ type: 'pay' }, { type: 'pay' }]) node.receive(event)
  assert.deepEqual(node.snapshot?.context.jobs, [{ number: 3 }])
  await assertRefused(declared(queue((job) => ({ ...job }))))
})

const standard = { pages: 1 }

/** It queues equal jobs, and asks a question about them. */
const printing = (guard: (args: Any) => boolean, max: number, jobAt = (_place: number) => ({ pages: 1 })) => {
  const print = assign(({ context: { queue } }: Any) => {
    const job = jobAt(queue.length)
    return { queue: [...queue, job], newest: job }
  })
  const machine = createMachine({
    context: { queue: [], newest: null, isSo: false },
    // With a violating state, it can also serve as a monitor.
    initial: 'working',
    states: { working: {}, jammed: { tags: 'violation' } },
    on: { print: { actions: print }, look: { guard, actions: assign({ isSo: true }) } },
  } as Any)
  const printer = ['print', 'look'].map((type) => ({ event: { type }, max }))
  return declared({}, { nodes: { printer: { machine } }, inputs: { printer } })
}

test('a step that needs some equal objects to be one, and others not, is refused', async () => {
  const models = [
    printing(({ context }) => context.queue.indexOf(context.newest) > 0, 2),
    printing(({ context }) => context.queue.findIndex((job: object) => job === context.newest) === 3, 4),
    printing(({ context }) => new Set([...context.queue, context.newest]).size === 2 && context.queue.length === 2, 2),
    printing(
      ({ context }) => context.queue.indexOf(standard) > 0,
      2,
      (place) => (place > 0 ? standard : { pages: 1 }),
    ),
  ]
  for (const model of models) await assert.rejects(check(model), byIdentity)
})

test('the report says if equal objects had too many combinations to try', async () => {
  for (const jobs of [3, 8]) {
    const { verdict, assumed } = await check(printing(({ context }) => context.queue.length > 1, jobs))
    assert.deepEqual([verdict, assumed!.some(({ kind }) => kind === 'equalObjects')], ['holds', jobs === 8])
  }
})

test('the report also says so of a monitor', async () => {
  const { machine } = printing(() => true, 8).nodes.printer
  const model = declared(
    {},
    {
      nodes: { user: { machine: createMachine({ on: { go: { actions: emit({ type: 'print' }) } } }) } },
      inputs: { user: [{ event: { type: 'go' }, max: 8 }] },
      properties: ({ monitor }: Any) => ({ jobs: monitor(machine) }),
    },
  )
  const { assumed } = await check(model)
  assert.deepEqual(
    assumed!.find(({ kind }) => kind === 'equalObjects'),
    { kind: 'equalObjects', role: 'monitor "jobs"' },
  )
})
