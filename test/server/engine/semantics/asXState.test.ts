/**
 * A machine behaves in a protocol as it does as a real actor. The expected results are those of XState's documentation
 * and of its scheduler.
 */
import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import {
  type AnyStateMachine,
  assign,
  cancel,
  createActor,
  createMachine,
  type EventObject,
  type MachineContext,
  raise,
  sendTo,
} from 'xstate'
import {
  type Definition,
  type NodeInput,
  type Protocol,
  protocol,
  reply,
  send,
  synchronous,
  uniform,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { undeclaredDelays } from '../../../../server/engine/semantics/index.js'

/** Adds the event's type, and its field `n` if it has one, to the log. */
const note = assign({
  log: ({ context, event }: { context: MachineContext; event: EventObject & { n?: unknown } }) =>
    `${context.log}${event.type}${event.n ?? ''} `,
} as never)

const noting = (config: object) =>
  createMachine({ context: { log: '' }, on: { '*': { actions: note } }, ...config } as never) as AnyStateMachine

const adding = (word: string) =>
  assign({ log: ({ context }: { context: MachineContext }) => `${context.log}${word} ` } as never)

type Environment = Partial<Omit<Definition<Record<'p', AnyStateMachine>, string>, 'name' | 'nodes' | 'properties'>>

const alone = (machine: AnyStateMachine, environment: Environment = {}): Protocol =>
  protocol({ name: 'alone', nodes: { p: { machine } }, ...environment }) as unknown as Protocol

/** Logs of the node in all states in which nothing can happen. */
async function endings(machine: AnyStateMachine, environment: Environment = {}): Promise<string[]> {
  const found = new Set<string>()
  const watched = alone(machine, environment).with({
    properties: ({ quiescent }: never) =>
      ({
        ends: (quiescent as (p: (view: Record<'p', { context: { log: string } }[]>) => boolean) => unknown)(({ p }) => {
          found.add(p[0]!.context.log.trim())
          return true
        }),
      }) as never,
  } as never)
  await check(watched as Protocol, { complete: true } as never)
  return [...found].sort()
}

const input = (...types: string[]): Environment => ({
  inputs: { p: types.map((type) => ({ event: { type }, max: 1 })) } as never,
})

suite('delayed events', () => {
  test('those without an id, or with the same one, all come', async () => {
    const ring = (n: number, id?: string) => raise({ type: 'ring', n } as never, { delay: 10, ...(id && { id }) })
    assert.deepEqual(await endings(noting({ entry: [ring(1), ring(1), ring(1)] })), ['ring1 ring1 ring1'])
    assert.deepEqual(await endings(noting({ entry: [ring(1, 'x'), ring(2, 'x')] })), ['ring1 ring2', 'ring2 ring1'])
  })

  test('cancel takes away the last one of an id', async () => {
    const ring = (n: number) => raise({ type: 'ring', n } as never, { delay: 10, id: 'x' })
    assert.deepEqual(await endings(noting({ entry: [ring(1), ring(2), cancel('x'), cancel('x')] })), ['ring1'])
  })

  test('a state that is entered again by way of its history has two timers', async () => {
    const machine = noting({
      initial: 'on',
      states: {
        on: { after: { 10: { actions: adding('due') } }, on: { again: 'back' } },
        back: { type: 'history' },
      },
    })
    assert.deepEqual(await endings(machine, input('again')), ['due due'])
  })

  test('they hold every plain value', async () => {
    const values = raise({ type: 'ring', n: 7n, map: new Map([[1n, new Set(['a'])]]) } as never, { delay: 10 })
    assert.deepEqual(await endings(noting({ entry: values })), ['ring7'])
  })

  test('due at once, they come in the order in which they were set', async () => {
    const machine = noting({
      entry: [
        raise({ type: 'b' }, { delay: 20 }),
        raise({ type: 'c' }, { delay: 10 }),
        raise({ type: 'a' }, { delay: 20 }),
      ],
    })
    assert.deepEqual(await endings(machine, { timing: synchronous({ delta: 10 }) }), ['c b a'])
    const anyOrder = await endings(machine)
    assert.equal(anyOrder.length, 6)
  })
})

suite('events', () => {
  test('transitions without an event are tried after every event', async () => {
    const machine = noting({
      on: {},
      initial: 'one',
      states: {
        one: { always: { guard: ({ event }: { event: EventObject }) => event.type === 'unheard', target: 'two' } },
        two: { entry: note },
      },
    })
    assert.deepEqual(await endings(machine, input('unheard', 'other')), ['unheard'])
  })

  test('events are taken after parallel states have gone back to their histories', async () => {
    const back = { type: 'history' }
    const ring = { actions: note }
    const parallel = (states: object, on = {}) => ({ type: 'parallel', on, states: { ...states, back } })
    const events = input('inwards', 'outwards', 'ring')

    const deep = { on: { inwards: '#m.outer.inner.back', outwards: '#m.outer.back' } }
    const inner = parallel({ one: deep, two: { on: { ring } } })
    const inThree = noting({ id: 'm', ...parallel({ outer: parallel({ inner }) }) })
    assert.deepEqual(await endings(inThree, events), ['ring'])

    const flat = { on: { inwards: '#m.inner.back', outwards: { target: '#m.back', reenter: true } } }
    const inTwo = noting({ id: 'm', ...parallel({ inner: parallel({ one: flat }) }, { ring }) })
    assert.deepEqual(await endings(inTwo, events), ['ring'])
  })

  test('what a node sends itself comes next, in order, and is never lost', async () => {
    const machine = noting({
      on: {
        go: {
          actions: [
            note,
            sendTo(({ self }) => self, { type: 'x' } as never),
            send('p1', { type: 'y' }) as never,
            raise({ type: 'z' }),
          ],
        },
        '*': { actions: note },
      },
    })
    const network = { loss: 'unbounded', duplication: 'unbounded' } as const
    assert.deepEqual(await endings(machine, { ...input('go', 'later'), network }), ['go z x y later', 'later go z x y'])
  })

  test('the first event has the input', async () => {
    const machine = createMachine({
      context: { log: '' },
      entry: assign({ log: ({ event }) => (event as EventObject & { input: NodeInput }).input.id }),
    })
    assert.deepEqual(await endings(machine as never), ['p1'])
  })

  test('a node knows its own snapshot', async () => {
    const machine = createMachine({
      context: { log: '' },
      initial: 'calm',
      states: { calm: { on: { look: { actions: assign({ log: ({ self }) => String(self.getSnapshot().value) }) } } } },
    })
    assert.deepEqual(await endings(machine as never, input('look')), ['calm'])
  })

  test('of two parallel regions the one that was moved last goes on last by itself', async () => {
    const region = (name: string) => {
      const always = {
        guard: ({ event }: { event: EventObject }) => event.type === 'go',
        target: 'end',
        actions: adding(name),
      }
      return { initial: 'a', states: { a: { on: { [`move ${name}`]: 'b' }, always }, b: { always }, end: {} } }
    }
    const machine = noting({ on: {}, type: 'parallel', states: { one: region('one'), two: region('two') } })
    assert.deepEqual(await endings(machine, input('go')), ['one two'])
    assert.deepEqual(await endings(machine, input('go', 'move one')), ['one two', 'two one'])
  })
})

suite('under createActor', () => {
  test('an answer finds the sender', () => {
    const server = createMachine({ on: { ask: { actions: reply({ type: 'answer' }) as never } } })
    const client = noting({ entry: send('server', { type: 'ask' }) })
    const world = createMachine({
      invoke: [server, client].map((src, i) => ({ src, systemId: ['server', 'client'][i] })) as never,
    })
    const { system } = createActor(world).start()
    assert.equal(system.get('client')?.getSnapshot().context.log, 'answer ')
  })
})

const refused: readonly [name: string, machine: AnyStateMachine, message: RegExp][] = [
  [
    'a message with a sender of its own',
    noting({ entry: send('p2', { type: 'pay', from: 'alice' }) }),
    /"pay" has its own field "from".*another name/,
  ],
  [
    "a state's name in a list of after",
    noting({ initial: 'a', states: { a: { after: { 10: ['b'] } }, b: {} } }),
    /p: in the state "a", after 10.*\{ target: 'b' \}/,
  ],
  [
    'a range as the delay of a machine',
    createMachine({ initial: 'a', states: { a: { after: { nap: 'a' } } } }).provide({
      delays: { nap: () => uniform(1, 5) as never },
    } as never),
    /"nap" is a range, uniform\(1, 5\).*delays: \{ nap: uniform\(1, 5\) \}/,
  ],
  [
    'a delay that is no number',
    noting({ entry: raise({ type: 'ring' }, { delay: (() => '10') as never }) }),
    /"ring" is "10".*number/,
  ],
  [
    'a delay that was calculated wrongly',
    noting({ entry: raise({ type: 'ring' }, { delay: () => Number('x') }) }),
    /"ring" is NaN.*number/,
  ],
  [
    'a node that stops itself',
    noting({ entry: (({ self }: { self: { stop(): void } }) => self.stop()) as never }),
    /final state/,
  ],
  [
    'a child that is no node',
    noting({ entry: sendTo('p2', { type: 'x' } as never) as never }),
    /write send\('p2', \.\.\.\)/,
  ],
]

suite('what has no meaning in a protocol is refused:', () => {
  for (const [name, machine, message] of refused) {
    test(name, () =>
      assert.rejects(
        check(protocol({ name: 'refused', nodes: { p: { machine, count: 2 } }, properties: () => ({}) })),
        message,
      ),
    )
  }
})

test('as many microsteps as a machine allows itself', async () => {
  const counting = createMachine({
    context: { log: '0' },
    always: {
      guard: ({ context }: { context: MachineContext }) => Number(context.log) < 300,
      actions: assign({ log: ({ context }) => `${Number(context.log) + 1}` }),
    },
    options: { maxIterations: 400 },
  } as never)
  assert.deepEqual(await endings(counting as never), ['300'])
})

test('delays that nobody declares are found', () => {
  const machine = createMachine({
    initial: 'a',
    states: {
      a: { after: { nap: 'b', rest: 'b', while: 'b' }, exit: raise({ type: 'ring' }, { delay: 'later' } as never) },
      b: {},
    },
  }).provide({ delays: { rest: 10 } } as never)
  const { with: variant } = alone(machine as never)
  assert.deepEqual(undeclaredDelays(variant({ delays: { while: 10 } } as never) as never), [
    { role: 'p', name: 'nap' },
    { role: 'p', name: 'later' },
  ])
})
