/** Numbers that only grow: states that differ only in their size are one. */
import assert from 'node:assert/strict'
import { type AnyStateMachine, assign, createMachine, emit, setup } from 'xstate'
import {
  boot,
  broadcast,
  type Message,
  type NodeId,
  type NodeInput,
  type Protocol,
  protocol,
  reply,
  send,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { Random } from '../../../../server/engine/search/random.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { successors } from '../../../oracles/reference/actions.js'
import { type GlobalState, keyOfState } from '../../../oracles/reference/globalState.js'
import { initialStates } from '../../../oracles/reference/initialStates.js'
import { viewOf } from '../../../oracles/reference/view.js'
import { seedsFrom } from '../../../seeded.js'

interface Voter {
  readonly id: NodeId
  readonly peers: readonly NodeId[]
  readonly term: number
  readonly votedFor: NodeId | null
}

type Ballot = Message<{ type: 'ask'; term: number } | { type: 'vote'; term: number }>

/**
 * A server that may stand for election at any moment.
 *
 * @param forgets does it forget its vote?
 * @param next the next term
 */
const voter = (forgets: boolean, next: (term: number) => number) =>
  setup({
    types: { context: {} as Voter, input: {} as NodeInput, events: {} as Ballot },
    guards: {
      isNewer: ({ context, event }) => event.term > context.term,
      isFree: ({ context, event }) => event.term === context.term && (forgets || context.votedFor === null),
      isMine: ({ context, event }) => event.term === context.term,
    },
    delays: { patience: 100 },
  }).createMachine({
    context: ({ input: { id, peers } }) => ({ id, peers, term: 1, votedFor: null }),
    initial: 'follower',
    on: {
      ask: [
        {
          guard: 'isNewer',
          target: '.follower',
          actions: [
            assign(({ event }) => ({ term: event.term, votedFor: event.from })),
            reply(({ event }) => ({ type: 'vote', term: event.term })),
          ],
        },
        {
          guard: 'isFree',
          actions: [
            assign(({ event }) => ({ votedFor: event.from })),
            reply(({ event }) => ({ type: 'vote', term: event.term })),
          ],
        },
      ],
    },
    states: {
      follower: { after: { patience: 'candidate' } },
      candidate: {
        entry: [
          assign(({ context }) => ({ term: next(context.term), votedFor: context.id })),
          broadcast(({ context }) => ({ type: 'ask', term: context.term })),
        ],
        after: { patience: { target: 'candidate', reenter: true } },
        on: { vote: { guard: 'isMine', target: 'leader' } },
      },
      leader: { after: { patience: 'candidate' } },
    },
  })

const electing = (forgets = false, next = (term: number) => term + 1) =>
  protocol({
    name: 'electing',
    nodes: { server: { machine: voter(forgets, next), count: 3 } },
    within: ({ messages }) => messages.length <= 3,
    growing: { keys: ['term'], apart: 1 },
    properties: ({ always }) => ({
      'one leader in each term': always(({ server }) => {
        const leaders = server.filter((node) => node.matches('leader')).map(({ context }) => context.term)
        return new Set(leaders).size === leaders.length
      }),
    }),
  })

test('a check ends although terms grow forever', async () => {
  const { properties, statistics, assumptions } = await check(electing())
  assert.equal(properties['one leader in each term'].verdict, 'holds')
  assert.match(properties['one leader in each term'].text, /only grow .* probed, not proved\. Only runs with /)
  assert.ok(statistics.complete)
  assert.match(assumptions.join(), /the size of term makes no difference .*more than 1 apart/)
})

test('a counterexample is a run from the initial state, with the numbers that the machines saw', async () => {
  const { properties } = await check(electing(true))
  const { verdict, trace } = properties['one leader in each term']
  assert.equal(verdict, 'violated')
  const bounded = await check(
    electing(true).with({
      growing: undefined,
      within: ({ server, messages }) => server.every(({ context }) => context.term <= 2) && messages.length <= 3,
    }),
  )
  assert.equal(trace?.steps.length, bounded.properties['one leader in each term'].trace?.steps.length)
  assert.deepEqual(
    Object.values(trace?.initial.nodes ?? {}).map(({ context }) => (context as { term: number }).term),
    [1, 1, 1],
  )
})

test('a machine that does more with the numbers gets a clear message', async () => {
  for (const next of [
    (term: number) => (term % 1000 === 999 ? term : term + 1),
    (term: number) => (term === 4711 ? 1 : term + 1),
    (term: number) => 2 * term,
  ]) {
    await assert.rejects(check(electing(false, next)), {
      message:
        /`growing` does not fit term: when .*server1.*, the machine does something else if all of them are \d+ larger/,
    })
  }
})

test('a property that does more with the numbers gets a clear message', async () => {
  const counting = electing().with({
    properties: ({ always }) => ({ few: always(({ server }) => server.every(({ context }) => context.term < 90)) }),
  })
  await assert.rejects(check(counting), { message: /"few" has another value if all of them are \d+ larger/ })
})

test('a property that compares with the term of a Byzantine node, which never grows, is refused', async () => {
  const counter = setup({ types: { context: {} as { term: number } } }).createMachine({
    context: { term: 1 },
    after: { 10: { reenter: true, target: '.on', actions: assign({ term: ({ context }) => context.term + 1 }) } },
    initial: 'on',
    states: { on: {} },
  })
  const withLiar = protocol({
    name: 'A liar',
    nodes: { node: { machine: counter, count: 2 } },
    faults: { byzantine: { nodes: ['node2'], messages: [{ type: 'hello' }] } },
    growing: { keys: ['term'] },
    properties: ({ always }) => ({ level: always(({ node }) => node[0].context.term === node[1].context.term) }),
  })
  await assert.rejects(check(withLiar), { message: /"level" has another value if all of them are \d+ larger/ })
})

test('a start with term 1 is refused only if the node can start again', async () => {
  const counter = setup({ types: { context: {} as { term: number } } }).createMachine({
    context: { term: 1 },
    after: { 10: { reenter: true, actions: assign(({ context }) => ({ term: context.term + 1 })) } },
  })
  const counting = protocol({ name: 'counting', nodes: { node: { machine: counter } }, growing: { keys: ['term'] } })
  const staysDown = counting.with({ faults: { crash: { max: 1, restart: false } } })
  const leaves = counting.with({ membership: { leave: { max: 1 } } })
  for (const gone of [staysDown, leaves]) assert.equal((await check(gone)).verdict, 'holds')
  const booted = protocol({
    name: 'booted',
    nodes: { node: { machine: counter }, operator: { machine: setup({}).createMachine({ entry: boot('node1') }) } },
    growing: { keys: ['term'] },
    faults: { crash: { max: 1, restart: false } },
    membership: {},
  })
  const restarts = staysDown.with({ faults: { crash: { restart: true } } })
  for (const back of [restarts, leaves.with({ membership: { join: { max: 1 } } }), booted]) {
    await assert.rejects(check(back as unknown as Protocol), { message: /when node1 starts again/ })
  }
})

test('a run that goes on forever raises the numbers in its loop', async () => {
  const raising = setup({ types: { context: {} as { ballot: number } }, delays: { pause: 100 } }).createMachine({
    context: { ballot: 1 },
    initial: 'waiting',
    states: {
      waiting: { after: { pause: 'raising' } },
      raising: {
        entry: assign(({ context }) => ({ ballot: context.ballot + 1 })),
        after: { pause: 'waiting' },
      },
    },
  })
  const { properties } = await check(
    protocol({
      name: 'raising',
      nodes: { node: { machine: raising } },
      growing: { keys: ['ballot'] },
      properties: ({ infinitelyOften, stabilizes }) => ({
        'it raises again': infinitelyOften(({ node: [node] }) => node.matches('raising')),
        'it rests': stabilizes(({ node: [node] }) => node.matches('waiting')),
      }),
    }),
  )
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['holds', 'violated'],
  )
  const steps = properties['it rests'].trace?.steps ?? []
  const ballots = steps.flatMap(({ changes }) => changes.node1 ?? []).filter(({ path }) => path === 'context.ballot')
  assert.ok(ballots.length > 0)
  assert.deepEqual(
    ballots.map(({ after }) => after),
    ballots.map((_, index) => index + 2),
  )
})

test('monitors see the numbers, too', async () => {
  const lending = setup({
    types: { context: {} as { token: number }, emitted: {} as { type: 'lent'; token: number } },
    delays: { pause: 100 },
  }).createMachine({
    context: { token: 1 },
    after: {
      pause: {
        reenter: true,
        actions: [
          assign(({ context }) => ({ token: context.token + 1 })),
          emit(({ context }) => ({ type: 'lent', token: context.token })),
        ],
      },
    },
  })
  const watchedBy = (isWrong: (latest: number, token: number) => boolean) => {
    const watcher = setup({
      types: { context: {} as { latest: number }, events: {} as { type: 'lent'; token: number } },
    }).createMachine({
      context: { latest: 0 },
      initial: 'calm',
      states: {
        calm: {
          on: {
            lent: [
              { guard: ({ context, event }) => isWrong(context.latest, event.token), target: 'alarmed' },
              { actions: assign(({ event }) => ({ latest: event.token })) },
            ],
          },
        },
        alarmed: { tags: 'violation' },
      },
    })
    return protocol({
      name: 'lending',
      nodes: { lock: { machine: lending } },
      growing: { keys: ['token', 'latest'] },
      properties: ({ monitor }) => ({ 'no token twice': monitor(watcher) }),
    })
  }
  const report = await check(watchedBy((latest, token) => token <= latest))
  assert.deepEqual([report.verdict, report.statistics.complete], ['holds', true])
  await assert.rejects(check(watchedBy((_, token) => token % 50 === 49)), {
    message: /"no token twice" judges otherwise if all of them are \d+ larger/,
  })
})

test('what cannot be combined is refused', async () => {
  await assert.rejects(check(electing(), { reductions: { symmetry: true } }), { message: /growing/ })
  await assert.rejects(check(electing(), { reductions: { partialOrder: true } }), { message: /growing/ })
  assert.throws(() => electing().with({ growing: { keys: [] } }), { message: /keys is empty/ })
})

interface Numbered {
  readonly ballot: number
  readonly seen: number
}

/** A machine that compares ballots with its own, takes over larger ones, and raises them. */
function numbered(random: Random, peer: NodeId): AnyStateMachine {
  type Args = { readonly context: Numbered; readonly event: { readonly ballot: number } }
  const comparisons = [
    ({ context, event }: Args) => event.ballot > context.ballot,
    ({ context, event }: Args) => event.ballot >= context.seen,
    ({ context, event }: Args) => event.ballot === context.ballot,
    ({ context }: Args) => context.seen < context.ballot,
  ]
  const changes = [
    ({ event }: Args) => ({ ballot: event.ballot }),
    ({ context, event }: Args) => ({ ballot: Math.max(context.ballot, event.ballot) + 1 }),
    ({ event }: Args) => ({ seen: event.ballot }),
    ({ context }: Args) => ({ seen: context.ballot }),
  ]
  const any = <T>(all: readonly T[]) => all[random.below(all.length)]
  return setup({
    types: { context: {} as Numbered, events: {} as Message<{ type: 'offer'; ballot: number }> },
    delays: { pause: 100 },
  }).createMachine({
    context: { ballot: 1, seen: 0 },
    initial: 'off',
    states: {
      off: {
        on: {
          offer: { guard: any(comparisons), target: 'on', actions: assign(any(changes) as () => Partial<Numbered>) },
        },
      },
      on: {
        on: {
          offer: { guard: any(comparisons), target: 'off', actions: assign(any(changes) as () => Partial<Numbered>) },
        },
      },
    },
    after: {
      pause: {
        target: random.below(2) === 0 ? '.off' : '.on',
        reenter: true,
        actions: [
          assign(({ context }) => ({ ballot: context.ballot + 1 })),
          send(peer, ({ context }) => ({ type: 'offer', ballot: context.ballot })),
        ],
      },
    },
  })
}

/**
 * Number of states that the reference finds on the first levels, if those that differ only in the size of ballots are
 * one.
 */
function countByReference(declared: Protocol, levels: number): number {
  const normal = (state: GlobalState) => {
    const key = keyOfState(declared, state)
    const numbers = [...key.matchAll(/"(?:ballot|seen)"[:,](\d+)/g)].map(([, number]) => Number(number)).filter(Boolean)
    const above = Math.min(...numbers) - 1
    return key.replace(/("(?:ballot|seen)"[:,])([1-9]\d*)/g, (_, name, number) => `${name}${Number(number) - above}`)
  }
  const inside = (state: GlobalState) => declared.within?.(viewOf(declared, state) as never) ?? true
  let level = initialStates(declared)
  const found = new Map(level.map((state) => [normal(state), state]))
  for (let depth = 1; depth < levels; depth++) {
    const next = level.flatMap((state) => successors(declared, state).map(({ state }) => state)).filter(inside)
    level = next.filter((state) => !found.has(normal(state)) && found.set(normal(state), state))
  }
  return found.size
}

scaledTest('random protocols have the same verdicts with and without the word', async () => {
  for (const seed of seedsFrom(0, effort(1, 4))) {
    const random = new Random(seed, 'growing')
    const bound = 1 + random.below(3)
    const plain = protocol({
      name: `random ballots ${seed}`,
      nodes: { one: { machine: numbered(random, 'other1') }, other: { machine: numbered(random, 'one1') } },
      within: ({ one: [one], other: [other], messages }) => {
        const numbers = [
          ...[one, other].flatMap(({ context }) => [context.ballot, context.seen]),
          ...messages.map(({ message }) => (message as unknown as Numbered).ballot),
        ].filter((number) => number > 0)
        return messages.length <= 2 && Math.max(...numbers) - Math.min(...numbers) <= 2
      },
      properties: ({ always, step }) => ({
        'not both': always(({ one: [one], other: [other] }) => !(one.matches('on') && other.matches('on'))),
        'close together': always(
          ({ one: [one], other: [other] }) => Math.abs(one.context.ballot - other.context.ballot) < bound,
        ),
        'never smaller': step(({ one: [before] }, { one: [after] }) => after.context.ballot >= before.context.ballot),
        'not seen too large': always(({ other: [other] }) => other.context.seen <= other.context.ballot),
      }),
    })
    const growing = plain.with({ growing: { keys: ['ballot', 'seen'] } })
    const limits = { depth: 9, complete: true }
    const [expected, found, all] = [
      await check(plain, limits),
      await check(growing, limits),
      await check(growing, { complete: true }),
    ]
    assert.ok(found.statistics.distinct <= expected.statistics.distinct)
    const few = await check(growing, { depth: 5, complete: true })
    assert.equal(few.statistics.distinct, countByReference(plain as unknown as Protocol, 5), `seed ${seed}`)
    assert.ok(all.statistics.complete, `seed ${seed}`)
    for (const [name, { verdict, trace }] of Object.entries(expected.properties)) {
      const [limited, whole] = [found, all].map(({ properties }) => properties[name as keyof typeof properties])
      const length = trace?.steps.length
      assert.equal(limited.trace?.steps.length, length, `seed ${seed}: ${name}`)
      if (verdict === 'violated') assert.equal(whole.trace?.steps.length, length, `seed ${seed}: ${name}`)
      else assert.ok(whole.verdict === 'holds' || (whole.trace?.steps.length ?? 0) > 8, `seed ${seed}: ${name}`)
    }
  }
})

test('growing numbers that are compared as hexadecimal texts, or as 16 bits, are refused', async () => {
  for (const stored of [(token: number) => token.toString(16), (token: number) => Uint16Array.of(token)[0]]) {
    const machine = createMachine({
      context: { token: 1, latest: 0 },
      on: {
        lend: { actions: assign({ token: ({ context }) => context.token + 1 }) },
        write: {
          guard: ({ context }) => stored(context.token) > stored(context.latest),
          actions: assign({ latest: ({ context }) => context.token }),
        },
      },
    })
    const inputs = { file: ['lend', 'write'].map((type) => ({ event: { type }, max: 'unbounded' })) }
    const fenced = protocol({
      name: 'Tokens',
      nodes: { file: { machine } },
      inputs,
      growing: { keys: ['token', 'latest'], apart: 3 },
    } as never)
    await assert.rejects(check(fenced), /`growing` does not fit/)
  }
})
