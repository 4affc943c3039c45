/** Functions, clients and instances in the states of a check. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createActor, createMachine } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'

// biome-ignore lint/suspicious/noExplicitAny: the contexts of these machines differ.
type Any = any

const machineOf = (context: unknown, go: object): AnyStateMachine => createMachine({ context, on: { go } } as Any)

interface Options {
  readonly input?: unknown
  readonly events?: readonly object[]
  readonly holds?: (context: Any) => boolean
}

/** Two nodes that take `go` twice, and may crash. */
const checked = (machine: AnyStateMachine, { input, events = [{}], holds = () => true }: Options = {}) =>
  check(
    protocol({
      name: 'constants',
      nodes: { p: { machine, count: 2, input: () => input } },
      inputs: { p: events.map((event) => ({ event: { type: 'go', ...event }, max: 2 })) },
      faults: { crash: { max: 1 } },
      properties: ({ always }) => ({ right: always(({ p }) => p.every(({ context }) => holds(context))) }),
    }),
  )

class ApiClient {
  readonly #limit: number
  constructor(limit: number) {
    this.#limit = limit
  }

  allows(count: number): boolean {
    return count < this.#limit
  }
}

class Money {
  constructor(readonly cents: number) {}

  plus(cents: number): Money {
    return new Money(this.cents + cents)
  }
}

const counting = {
  guard: ({ context }: Any) => context.client.allows(context.count),
  actions: assign({ count: ({ context }: Any) => context.count + 1 }),
}

test('a client from the input is used as it is', async () => {
  const client = new ApiClient(1)
  const machine = machineOf(({ input }: Any) => ({ client: input, count: 0 }), counting)
  const holds = (context: Any) => context.client === client && context.count <= 1
  assert.equal((await checked(machine, { input: client, holds })).verdict, 'holds')
  assert.equal(
    (await checked(machine, { input: new ApiClient(2), holds: ({ count }) => count <= 1 })).verdict,
    'violated',
  )
})

test('what a context function makes at each start adds no states', async () => {
  const plain = await checked(machineOf({ count: 0 }, { ...counting, guard: ({ context }: Any) => context.count < 1 }))
  const fresh = () => ({
    client: new ApiClient(1),
    tools: [() => 1, Symbol('a'), counting.guard],
    cost: new Money(1),
    count: 0,
  })
  const report = await checked(machineOf(fresh, counting))
  assert.deepEqual([report.verdict, report.statistics.distinct], ['holds', plain.statistics.distinct])
})

test('constants of a module stay themselves, also if they look alike', async () => {
  const [red, green] = [new Money(0), new Money(0)]
  const [stop, start] = [0, 1].map((number) => () => number)
  const turn = assign(({ context }: Any) =>
    context.light === red ? { light: green, act: start } : { light: red, act: stop },
  )
  const holds = ({ light, act }: Any) => light === null || act() === Number(light === green)
  const machine = machineOf({ light: null }, { actions: turn })
  assert.equal((await checked(machine, { holds })).verdict, 'holds')
  assert.equal((await checked(machine, { holds: ({ light }) => light !== green })).verdict, 'violated')
})

test('events from outside may bring constants, and traces name them', async () => {
  const other = createActor(createMachine({}))
  const machine = machineOf({}, { actions: assign(({ event }: Any) => ({ with: event.with })) })
  const events = [{ with: [other, function save() {}, new Error('boom')] }]
  const report = await checked(machine, { events, holds: (context) => context.with?.[0] !== other })
  const shown = [{ $opaque: 'Actor' }, { $opaque: 'function save' }, { $class: 'Error', message: 'boom' }]
  assert.ok(JSON.stringify(report).includes(JSON.stringify(shown)))
})

test('instances that steps make are values', async () => {
  const pay = assign({
    paid: ({ context }: Any) => context.paid.plus(1),
    at: () => new Date(5),
    error: () => new Error('x'),
  })
  const machine = machineOf(() => ({ paid: new Money(0) }), { actions: pay })
  assert.equal((await checked(machine, { holds: ({ paid }) => paid instanceof Money })).verdict, 'holds')
  assert.equal((await checked(machine, { holds: ({ paid }) => paid.cents < 2 })).verdict, 'violated')
})

class Flag {
  #isOn = false
  set(): void {
    this.#isOn = true
  }

  get(): boolean {
    return this.#isOn
  }
}

class OpenFlag {
  readonly state = { seen: new Set<number>() }
  set(): void {
    this.state.seen.add(1)
  }
}

function closedFlag() {
  let isOn = false
  return {
    set: () => {
      isOn = true
    },
    get: () => isOn,
  }
}

function weakFlag() {
  const seen = new WeakSet()
  return { set: () => seen.add(Flag) }
}

const flags = {
  'a private field': () => new Flag(),
  'a property': () => new OpenFlag(),
  'a variable': closedFlag,
  'a WeakSet': weakFlag,
}
for (const [name, makeFlag] of Object.entries(flags)) {
  test(`a step that changes ${name} of a constant is refused`, async () => {
    const sets = assign(({ context }: Any) => {
      context.flag.set()
      return {}
    })
    const machine = machineOf(({ input }: Any) => ({ flag: input }), { actions: sets })
    await assert.rejects(checked(machine, { input: makeFlag() }), /p1 on input "go": it changes something inside of \[/)
  })

  test(`an action that would change ${name} of a constant which a guard reads is not skipped`, async () => {
    const go = {
      guard: ({ context }: Any) => !context.flag.get?.() || true,
      actions: ({ context }: Any) => context.flag.set(),
    }
    const machine = machineOf(({ input }: Any) => ({ flag: input }), go)
    await assert.rejects(checked(machine, { input: makeFlag() }), /may also change (flag|the context)/)
  })
}
