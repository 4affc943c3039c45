/** A counterexample shows its cause: what decides, which call failed, and which step is not fair. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, fromPromise, setup } from 'xstate'
import {
  check,
  choose,
  compareAndSet,
  fromAsync,
  invoke,
  type Protocol,
  protocol,
  respond,
  send,
  service,
} from '../../../../server/api.js'
import { messagesOf } from '../../../../server/common/report/trace/actions.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { laneLines } from '../../../../server/common/text/lanes.js'
import { mergedTicks } from '../../../../server/common/wording/trace/mergedTicks.js'

async function traceOf(declared: unknown): Promise<Trace> {
  const { properties } = await check(declared as Protocol, { threads: 1 })
  return Object.values(properties).find(({ verdict }) => verdict === 'violated')!.trace!
}

const drawn = (trace: Trace, width = 110): string[] => laneLines(trace, mergedTicks(trace), width)!

const decidingChanges = ({ steps }: Trace): string[] =>
  steps.flatMap(({ changes }) =>
    Object.values(changes).flatMap((all) => all.flatMap((each) => (each.decides ? each.path : []))),
  )

test('an input shows its payload, and a change that a guard reads in the same step is noted', async () => {
  const machine = createMachine({
    context: { quorum: 2, votes: 1, configured: 0 },
    initial: 'candidate',
    on: { configure: { actions: assign(({ event }) => ({ quorum: event.quorum, configured: 1 })) } },
    states: {
      candidate: { always: { guard: ({ context }) => context.votes >= context.quorum, target: 'leader' } },
      leader: {},
    },
  })
  const trace = await traceOf(
    protocol({
      name: 'Quorum',
      nodes: { node: { machine } },
      inputs: { node: [3, 1].map((quorum) => ({ event: { type: 'configure', quorum }, max: 1 })) },
      properties: ({ always }) => ({ follows: always(({ node }) => !node[0].matches('leader')) }),
    }),
  )
  assert.deepEqual(drawn(trace).slice(2), ['1  ▷ configure(quorum 1)', '   leader, quorum 2 → 1'])
})

const write = (version: number) =>
  send('relay1', { type: 'write', entry: { version, author: 'somebody with a long name' }, note: 'never read' })

const chain = protocol({
  name: 'Chain',
  nodes: {
    client: {
      machine: createMachine({
        initial: 'first',
        states: { first: { entry: write(1) as never, after: { 10: 'second' } }, second: { entry: write(2) as never } },
      }),
    },
    relay: {
      machine: createMachine({
        context: { relayed: 0 },
        on: {
          write: {
            actions: [
              assign({ relayed: ({ context }) => context.relayed + 1 }),
              send('tail1', ({ event }) => ({ type: 'store', version: event.entry.version })) as never,
            ],
          },
        },
      }),
    },
    tail: {
      machine: createMachine({
        context: { version: 0 },
        on: { store: { actions: assign({ version: ({ event }) => event.version }) } },
      }),
    },
  },
  properties: ({ step }) => ({
    grows: step((before, after) => after.tail[0].context.version >= before.tail[0].context.version),
  }),
})

test('a field that decides is followed through the nodes, and is never cut', async () => {
  const trace = await traceOf(chain)
  const fields = [...messagesOf(trace).values()].map(({ type, deciding }) => `${type}: ${deciding}`)
  assert.deepEqual(new Set(fields), new Set(['write: entry.version', 'store: version']))
  assert.deepEqual(decidingChanges(trace), ['context.version', 'context.version'])
  for (const width of [40, 60, 110]) {
    const lines = drawn(trace, width)
    const text = lines.join('\n')
    assert.ok(Math.max(...lines.map(({ length }) => length)) <= width, text)
    for (const shown of [/write\(version 2/, /store\(version 1\)/, /version 2 → 1/]) assert.match(text, shown)
    assert.doesNotMatch(text, /relayed/)
  }
  assert.match(drawn(trace).join('\n'), /▶●.* sent (at the start|in step \d)$/m)
})

const bank = service({ charges: 0 }, { ping: () => 'ok', charge: (state, _: number) => void state.charges++ })

const paying = (isFine: (charges: number, result: unknown) => boolean, options: object = { failures: { max: 1 } }) =>
  protocol({
    name: 'Paying',
    nodes: {
      shop: {
        machine: fromAsync(
          { bank },
          async ({ bank }) => {
            await bank.ping()
            return bank.charge(5).then(
              () => 'paid',
              () => 'failed',
            )
          },
          { atStart: true, ...options },
        ),
      },
      bank: { machine: bank },
    },
    properties: ({ step }) => ({
      fine: step((_, { bank, shop }) => isFine(bank[0].context.charges, shop[0].context.result)),
    }),
  })

const failuresIn = ({ steps }: Trace) => steps.flatMap(({ failedCalls = [] }) => failedCalls)

test('a failed call says which it was, and whether it took effect', async () => {
  const charged = await traceOf(paying((charges, result) => charges === 0 || result !== 'failed'))
  assert.deepEqual(failuresIn(charged), [{ call: 'charge(5)', effect: 'earlier' }])
  assert.match(charged.reason!, / In step 4, shop1's `charge\(5\)` fails, but has taken effect\.$/)
  assert.match(drawn(charged).join('\n'), /^4 {2}✗ charge\(5\) fails, but has taken effect$/m)
  assert.doesNotMatch(charged.text, /chooses/)
  const lost = await traceOf(paying((_, result) => result !== 'failed'))
  assert.deepEqual(failuresIn(lost), [{ call: 'charge(5)', effect: 'never' }])
  const slow = paying((_, result) => result !== 'failed', { timeoutMs: 10 })
  assert.deepEqual(failuresIn(await traceOf(slow)), [{ call: 'charge(5)', timedOut: true, effect: 'pending' }])
  const late = slow.with({
    properties: ({ step }) => ({
      fine: step(
        ({ shop, bank }, after) => !shop[0].context.result || bank[0].context.charges === after.bank[0].context.charges,
      ),
    }),
  })
  assert.deepEqual(failuresIn(await traceOf(late)), [{ call: 'charge(5)', timedOut: true, effect: 'later' }])
})

test('a call that waits at its service has not taken effect', async () => {
  const gate = service(
    { isOpen: false, calls: 0 },
    {
      pass(state) {
        state.calls = 1
        this.waitUntil(state.isOpen, { keepChanges: true })
      },
    },
  )
  const trace = await traceOf(
    protocol({
      name: 'Gate',
      nodes: {
        walker: { machine: fromAsync({ gate }, ({ gate }) => gate.pass(), { atStart: true, timeoutMs: 10 }) },
        gate: { machine: gate },
      },
      properties: ({ always }) => ({
        passes: always(({ walker, gate }) => !walker[0].context.error || gate[0].context.calls === 0),
      }),
    }),
  )
  assert.deepEqual(failuresIn(trace), [{ call: 'pass()', timedOut: true, effect: 'pending' }])
})

test('each run of a handler has its lane, and a call that only reads says what', async () => {
  const db = service({ used: false, credit: 0 }, { isUsed: ({ used }) => used, add: (state) => void state.credit++ })
  const trace = await traceOf(
    protocol({
      name: 'Coupon',
      nodes: {
        db: { machine: db },
        api: { machine: fromAsync({ db }, async ({ db }) => (await db.isUsed()) || db.add()) },
      },
      inputs: { api: [{ event: { type: 'redeem' }, max: 2 }] },
      properties: ({ always }) => ({ once: always(({ db }) => db[0].context.credit < 2) }),
    }),
  )
  const [head, ...rows] = drawn(trace)
  assert.match(head, /db1 +api1 #1 +api1 #2$/)
  const columnsWith = (sign: string) => new Set(rows.map((row) => row.indexOf(sign)).filter((column) => column >= 0))
  for (const sign of ['▷', '┤'])
    assert.deepEqual(columnsWith(sign), new Set(['api1 #1', 'api1 #2'].map((name) => head.indexOf(name))))
  assert.deepEqual(
    trace.steps.flatMap(({ read = [] }) => read),
    ['used', 'used'],
  )
})

test('the choice of a node that plays no part is left out', async () => {
  const machine = createMachine({ context: () => ({ number: choose(1, 2) }) })
  const trace = await traceOf(
    protocol({
      name: 'Dice',
      nodes: { die: { machine, count: 2 } },
      properties: ({ always }) => ({ low: always(({ die }) => die[1].context.number < 2) }),
    }),
  )
  assert.match(trace.text, /At the start: die2 chooses 2\.$/)
})

test('a step that is possible but not fair is named, with an option that cures the violation', async () => {
  const desk = (idle: object, rest: object) =>
    protocol({
      name: 'Desk',
      nodes: {
        desk: {
          machine: createMachine({ initial: 'idle', states: { idle, away: { after: { 5: 'idle' } }, served: {} } }),
        },
      },
      properties: ({ eventually }) => ({ served: eventually(({ desk }) => desk[0].matches('served')) }),
      ...rest,
    })
  const inputs = { desk: [{ event: { type: 'ask' }, max: 1 }] }
  const cases = [
    [desk({ on: { ask: 'served' } }, { inputs }), 'desk1 could get the input `ask`', { inputs: { ask: 'weak' } }],
    [
      desk({ on: { ask: 'served' }, after: { 5: 'away' } }, { inputs }),
      'the input `ask`',
      { inputs: { ask: 'strong' } },
    ],
    [desk({ after: { 5: 'served' } }, { faults: { crash: { max: 1 } } }), 'desk1 could restart', { restarts: 'weak' }],
  ] as const
  for (const [declared, step, fairness] of cases) {
    const { reason = '' } = await traceOf(declared)
    assert.ok(reason.includes(step) && !reason.includes('Nothing more'), reason)
    const option = /`fairness: (.*?)`/.exec(reason)![1]
    assert.deepEqual(JSON.parse(option.replace(/'?(\w+)'?/g, '"$1"')), fairness)
    if ('inputs' in fairness) assert.equal((await check(declared.with({ fairness }))).verdict, 'holds')
  }
  assert.match((await traceOf(desk({}, {}))).reason!, /is never `served`\. Nothing more has to happen\.$/)
  const { reason } = await traceOf(desk({ on: { ask: 'away' } }, { inputs }))
  assert.match(reason!, /Nothing more has to happen\.$/)
})

test('an `onError` whose guard is false is named, with what the guard read', async () => {
  const put = fromPromise(async () => 'stored')
  for (const invoked of [{ src: 'put' as const }, { src: 'put' as const, id: 'upload' }, { src: put }]) {
    const machine = setup({ types: { context: {} as { tries: number; name: string } }, actors: { put } }).createMachine(
      {
        context: { tries: 3, name: 'a' },
        invoke: { ...(invoked as { src: 'put' }), onError: { guard: ({ context }) => context.tries < 3, actions: [] } },
      },
    )
    const { text } = await traceOf(protocol({ name: 'Upload', nodes: { upload: { machine } }, properties: () => ({}) }))
    assert.match(text, /fails and the guard of its `onError` is false, with `tries` = 3: /)
  }
})

test('of several steps that are not fair, the one that helps is named, and none if none does', async () => {
  const reasonWith = async (on: object) => {
    const machine = createMachine({ initial: 'a', states: { a: { on }, b: { on: { go: 'done' } }, c: {}, done: {} } })
    const { reason } = await traceOf(
      protocol({
        name: 'Inputs',
        nodes: { n: { machine } },
        inputs: { n: ['ping', 'go'].map((type) => ({ event: { type }, max: 1 })) },
        properties: ({ eventually }) => ({ done: eventually(({ n }) => n[0].matches('done')) }),
      }),
    )
    return reason!
  }
  for (const ping of ['a', 'b', 'c']) assert.match(await reasonWith({ ping, go: 'done' }), /could get the input `go`/)
  assert.doesNotMatch(await reasonWith({ ping: 'a', go: 'c' }), /fairness|Nothing more can/)
})

test('a failed call whose method has changed nothing has not taken effect', async () => {
  const db = service(
    { marks: 0 },
    {
      pay() {
        throw new Error('refused')
      },
      mark: (state) => void state.marks++,
    },
  )
  const api = fromAsync({ db }, ({ db }) => db.pay().catch(({ code }) => code === 'ETIMEDOUT' && db.mark()), {
    failures: { max: 1 },
  })
  const model = protocol({
    name: 'Refused',
    nodes: { db: { machine: db }, api: { machine: api } },
    inputs: { api: [{ event: { type: 'go' }, max: 1 }] },
    properties: ({ always }) => ({ none: always(({ db }) => db[0].context.marks === 0) }),
  })
  const from = [
    { input: 'go', at: 'api1' },
    { deliver: 'pay', to: 'db1' },
  ]
  const trace = (await check(model, { from })).properties.none.trace!
  assert.deepEqual(failuresIn(trace), [{ call: 'pay()', effect: 'none' }])
  assert.match(drawn(trace).join('\n'), /pay\(\) fails; it arrives, but changes nothing/)
})

test('the order that fits does not give the last operation its impossible result', async () => {
  const entry = [
    invoke({ type: 'compareAndSet', expected: 0, value: 1 }, { process: 'a' }),
    invoke({ type: 'read' }, { process: 'b' }),
    respond(1, { process: 'b' }),
    respond(false, { process: 'a' }),
  ]
  const { text } = await traceOf(
    protocol({
      name: 'Swap',
      nodes: { n: { machine: createMachine({ entry }) } },
      properties: ({ linearizable }) => ({ atomic: linearizable(compareAndSet(0)) }),
    }),
  )
  assert.match(
    text,
    /Only true was possible\. Until then, this order fits: a's compareAndSet\(0, 1\), b's read\(\) → 1\./,
  )
})
