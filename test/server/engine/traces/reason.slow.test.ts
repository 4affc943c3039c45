/** The reason of a trace states the facts that decide, for predicates as people write them and for every kind of property. */
import assert from 'node:assert/strict'
import { existsSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assign, createMachine, emit, enqueueActions, setup } from 'xstate'
import {
  type Message,
  type Property,
  type PropertyKinds,
  protocol,
  reply,
  send,
  type View,
  within,
} from '../../../../protocols/model/index.js'
import { reportText } from '../../../../server/common/text/index.js'
import { reasonOf, sentencesOf, verdictText } from '../../../../server/common/wording/trace/reason.js'
import { check } from '../../../../server/engine/checker/index.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { longTest, test } from '../../../effort.js'

const candidate = setup({
  types: {
    context: {} as { term: number; tries: number; lease: { until: number; note: string } },
    events: {} as Message<{ type: 'vote' }>,
  },
}).createMachine({
  context: { term: 0, tries: 0, lease: { until: 0, note: 'none' } },
  initial: 'idle',
  states: {
    idle: {
      after: { 10: { target: 'asking', actions: [assign({ term: 1, tries: 1 }), send('voter1', { type: 'ask' })] } },
    },
    asking: { on: { vote: 'leader' } },
    leader: { entry: [assign({ lease: { until: 5, note: 'won' } }), emit({ type: 'elected' })] },
  },
})

const voter = setup({
  types: { context: {} as { asked: number; votedFor: string | null }, events: {} as Message<{ type: 'ask' }> },
}).createMachine({
  context: { asked: 0, votedFor: null },
  on: {
    ask: {
      actions: enqueueActions(({ context, event, enqueue }) => {
        enqueue.assign({ asked: context.asked + 1 })
        if (context.votedFor !== null) return
        enqueue.assign({ votedFor: event.from })
        enqueue(reply({ type: 'vote' }) as never)
      }),
    },
  },
})

type State = View<{ server: typeof candidate; voter: typeof voter }>
type Make = (kinds: PropertyKinds<State>) => Property<State>

const election = (make: Make, changes: object = { faults: { crash: { max: 1, nodes: ['voter1'] } } }) =>
  protocol({
    name: 'Election',
    nodes: { server: { machine: candidate, count: 3 }, voter: { machine: voter } },
    properties: (kinds) => ({ p: make(kinds as never) as never }),
    ...changes,
  })

const traceOf = async (make: Make, changes?: object) => (await check(election(make, changes))).properties.p.trace!

/** The reason, with the servers numbered in the order in which it names them. */
async function reason(make: Make, changes?: object): Promise<string> {
  const trace = await traceOf(make, changes)
  const text = reasonOf(trace)
  if (trace.loop !== undefined) assert.deepEqual(trace.reasonSteps, text.match(/(?<=\bstep )\d+/g)?.map(Number))
  const named = [...new Set(text.match(/server\d+/g))]
  return text.replace(/server\d+/g, (id) => `server${named.indexOf(id) + 1}`)
}

const leaders = ({ server }: State) => server.filter((node) => node.matches('leader'))

const isSafe = (state: State) => {
  const terms = leaders(state).map((node) => node.context.term)
  return new Set(terms).size === terms.length
}

test('the same facts give the same reason, however the predicate is written', async () => {
  const withLoops = ({ server }: State) => {
    const seen: Record<number, boolean> = {}
    for (const { value, context } of server) {
      const { term } = context
      if (value !== 'leader') continue
      if (seen[term]) return false
      seen[term] = true
    }
    return true
  }
  const inPairs = ({ server }: State) =>
    server.every((a) =>
      server.every((b) => a === b || a.context.term !== b.context.term || !a.matches('leader') || !b.matches('leader')),
    )
  for (const predicate of [isSafe, withLoops, inPairs]) {
    assert.equal(
      await reason(({ always }) => always(predicate)),
      'server1 and server2 are both `leader`, with `term` 1.',
    )
  }
})

test('what matters is what the property read, then what decided the steps on the way', async () => {
  const { matters = {} } = await traceOf(({ always }) => always(isSafe))
  assert.deepEqual(Object.values(matters), [['term'], ['term'], ['votedFor']])
})

const cases: Record<string, Make> = {
  "server1's `lease.until` is 5.": ({ always }) =>
    always(({ server }) => server.every(({ context }) => context.lease.until < 5)),
  'server1 is `asking`, not `idle`.': ({ always }) =>
    always(({ server }) => server.every((node) => node.matches('idle'))),
  'server1 is `leader`, while voter1 is down.': ({ always }) =>
    always(
      (state) => leaders(state).length > 0,
      ({ voter }) => voter[0]!.up,
    ),
  '`vote` from voter1 to server1 is in flight.': ({ always }) =>
    always(({ messages }) => !messages.some(({ message }) => message.type === 'vote')),
  '3 messages are in flight.': ({ always }) => always(({ messages }) => messages.length < 3),
  'server1, server2 and server3 are all `asking`.': ({ reachable }) =>
    reachable(({ server }) => server.every((node) => node.matches('asking'))),
  'In the last step, voter1 changes `asked` from 1 to 0.': ({ step }) =>
    step((before, after) => after.voter[0]!.context.asked >= before.voter[0]!.context.asked),
  'In the last step, server1 goes from `asking` to `leader`.': ({ step }) =>
    step((before, after) => leaders(before).length === leaders(after).length),
  'In the last step, voter1 crashes.': ({ step }) => step((_before, _after, { type }) => type !== 'crash'),
}
for (const [expected, make] of Object.entries(cases)) {
  test(`reason: ${expected}`, async () => assert.equal(await reason(make), expected))
}

const lossy = { network: { loss: 'unbounded' } }

test('a deadlock says who waits in which state', async () => {
  assert.equal(
    await reason(({ noDeadlock }) => noDeadlock(), lossy),
    'Nothing more can happen: server1, server2 and server3 wait in `asking`; voter1 waits.',
  )
  assert.equal(
    await reason(({ quiescent }) => quiescent((state) => leaders(state).length > 0), lossy),
    'Nothing more can happen: no server is `leader`.',
  )
})

test('a lasso says what never comes true, and what repeats', async () => {
  const blinker = createMachine({
    initial: 'off',
    states: { off: { after: { 10: 'on' } }, on: { after: { 10: 'off' } }, broken: {} },
  })
  const { properties } = await check(
    protocol({
      name: 'Blinker',
      nodes: { lamp: { machine: blinker } },
      properties: ({ eventually, stabilizes, leadsTo, settles }) => ({
        breaks: eventually(({ lamp: [lamp] }) => lamp!.matches('broken')),
        rests: stabilizes(({ lamp: [lamp] }) => !lamp!.matches('on')),
        follows: leadsTo(
          ({ lamp: [lamp] }) => lamp!.matches('on'),
          ({ lamp: [lamp] }) => lamp!.matches('broken'),
        ),
        settles: settles(({ lamp: [lamp] }) => lamp!.value),
        staysFalse: settles(({ lamp: [lamp] }) => lamp!.matches('broken')),
        staysNull: settles(() => null),
      }),
    }),
  )
  const loop = ' What repeats forever: the timer `10` fires at lamp1.'
  assert.equal(properties.breaks.trace?.reason, `lamp1 is never \`broken\`.${loop}`)
  assert.equal(properties.rests.trace?.reason, `Again and again, lamp1 is \`on\`.${loop}`)
  assert.equal(
    properties.follows.trace?.reason,
    `lamp1 is \`on\` after step 1, but from then on lamp1 is never \`broken\`.${loop}`,
  )
  assert.match(properties.settles.trace!.reason!, /^Again and again, lamp1 is `o\w+`, and then lamp1 is `o\w+`\./)
  for (const { trace } of [properties.staysFalse, properties.staysNull])
    assert.match(trace!.reason!, /`undefined`, `null` and `false` count as no value/)
})

test('a monitor says which observations took it to its violation', async () => {
  const once = createMachine({
    initial: 'none',
    states: { none: { on: { elected: 'one' } }, one: { on: { elected: 'two' } }, two: { tags: 'violation' } },
  })
  assert.equal(
    await reason(({ monitor }) => monitor(once)),
    'server1 emits `elected`, and then server2 emits `elected`, which takes the monitor from `one` to `two`.',
  )
})

test('`causally` names the two observations', async () => {
  const stamps = createMachine({ entry: [emit({ type: 'stamp', time: 2 }), emit({ type: 'stamp', time: 1 })] })
  const changes = { nodes: { clock: { machine: stamps } } }
  assert.equal(
    await reason(({ causally }) => causally((earlier, later) => earlier.time < later.time), changes),
    'clock1 emits `stamp(time 2)`, which happens before clock1 emits `stamp(time 1)`.',
  )
})

test('violations of simulations have reasons, also missed deadlines', async () => {
  const allLead = ({ server }: State) => server.every((node) => node.matches('leader'))
  const { properties } = await simulate(
    election(({ always }) => always((state) => leaders(state).length === 0), {}),
    {
      duration: 1000,
      threads: 1,
      deadlines: { soon: within(500, allLead as never) },
    },
  )
  const reasonFor = (name: string) =>
    Object.entries(properties).find(([each]) => each === name)?.[1].causes[0]?.trace?.reason
  assert.match(reasonFor('p')!, /^server\d is `leader`\.$/)
  assert.match(
    reasonFor('soon')!,
    /^The goal was not met within 500 ms of the start\. At the end, server\d is `\w+`, not `leader`\.$/,
  )
})

test('of a long list, the reason gives the item that was read, or its size', async () => {
  const queue = Array.from({ length: 9 }, (_, job) => ({ job, owner: 'nobody' }))
  const changes = { nodes: { desk: { machine: createMachine({ context: { queue } }) } } }
  const about = (predicate: (jobs: typeof queue) => boolean) =>
    reason(({ always }) => always((state) => predicate(Reflect.get(state, 'desk')[0].context.queue)), changes)
  assert.equal(await about((jobs) => jobs[2]!.owner !== 'nobody'), 'desk1\'s `queue[2].owner` is "nobody".')
  assert.equal(await about((jobs) => jobs.every(({ job }) => job < 5)), 'desk1 has 9 items in `queue`.')
})

test('among many nodes, the reason names those that decide', async () => {
  const crowd = { nodes: { server: { machine: candidate, count: 60 }, voter: { machine: voter } } }
  const isLastIdle = ({ server }: State) => server.filter((node) => node.matches('idle')).at(-1)?.id === 'server60'
  const allIdle = ({ server }: State) => server.filter((node) => !node.matches('idle')).length === 0
  assert.equal(await reason(({ always }) => always(allIdle), crowd), 'server1 is `asking`, not `idle`.')
  assert.equal(await reason(({ reachable }) => reachable(isLastIdle), crowd), 'server1 is `idle`.')
})

longTest('an effect that only made-up values or `because` reach is refused, and leaves the verdict alone', async () => {
  const file = join(tmpdir(), `reason-${process.pid}`)
  const write = () => String(writeFileSync(file, ''))
  const isPositive = ({ server: [first] }: State) =>
    first!.context.term < 0 ? write() === '' : first!.context.term > 0
  const { purpose, text } = await traceOf(({ always }) => always(isPositive, { because: write }))
  assert.equal(purpose, 'violation')
  assert.match(text, /Its option `because` failed/)
  assert.ok(!existsSync(file))
})

longTest('a predicate that does not end on made-up values still gets a reason', async () => {
  const countsDown = ({ server }: State) => {
    for (let left = server[0]!.context.term; left !== 0; left--);
    return server[0]!.context.term > 0
  }
  assert.equal(await reason(({ always }) => always(countsDown)), "server1's `term` is 0.")
})

test('`because` gives the sentence, with the arguments of the property', async () => {
  assert.equal(await reason(({ always }) => always(isSafe, { because: 'Two lead.' })), 'Two lead.')
  assert.equal(
    await reason(({ always }) => always(() => true, isSafe, { because: (state) => `${leaders(state).length} lead.` })),
    '2 lead.',
  )
  assert.equal(
    await reason(({ step }) => step(() => false, { because: (_before, _after, { type }) => `A ${type}.` })),
    'A timer.',
  )
  assert.equal(await reason(({ noDeadlock }) => noDeadlock({ because: 'Stuck.' })), 'Stuck.')
  assert.equal(await reason(({ eventually }) => eventually(() => false, { because: 'Never.' })), 'Never.')
})

test('if `because` fails, the derived reason stays, and the details say why', async () => {
  const failing = {
    'failed: no words.': () => assert.fail('no words'),
    'returned 7 instead of a sentence.': () => 7,
    'failed: it returns a promise': async () => assert.fail('later'),
  }
  for (const [fault, because] of Object.entries(failing)) {
    const { reason, text } = await traceOf(({ always }) => always(isSafe, { because: because as never }))
    assert.match(reason!, /are both `leader`/)
    assert.ok(text.includes(`Its option \`because\` ${fault}`), text)
  }
})

test('`because` is no part of what identifies a search, and is validated', () => {
  const propertyOf = (options: object) => election(({ always }) => always(isSafe, options)).properties.p
  assert.deepEqual({ ...propertyOf({ because: 'Two lead.' }) }, propertyOf({}))
  assert.throws(() => propertyOf({ because: 7 }), /because must be a sentence/)
  assert.throws(() => propertyOf({ becuase: 'Two lead.' }), /its only option is because/)
})

test('a verdict leads with the reason, and a report says it once', async () => {
  const report = await check(election(({ always }) => always(isSafe, { because: 'Two lead.' })))
  assert.match(verdictText(report.properties.p), /^Two lead\. It takes \d+ steps\./)
  assert.equal(reportText(report).split('Two lead.').length, 2)
})

test('sentences do not end inside names', () => {
  assert.deepEqual(sentencesOf('“a. b” is false (x.ts, l. 2). It has 1.5.'), [
    '“a. b” is false (x.ts, l. 2).',
    'It has 1.5.',
  ])
})
