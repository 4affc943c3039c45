/** An action that touches only plain memory and the console runs, and leaves that memory as it was. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inspect } from 'node:util'
import { assertEvent, assign, createActor, createMachine, enqueueActions } from 'xstate'
import { events, node, trap } from '../../../../trap.js'
import { type Any, checked, doing, type Plain } from './doing.js'

class Meter {
  #total = 0
  readonly byName: Record<string, number> = {}
  raise(name: string): void {
    this.byName[name] = (this.byName[name] ?? 0) + 1
    this.#total++
  }
  get total(): number {
    return this.#total
  }
}

const ping = { type: 'ping' }
const log: unknown[] = []
const stats = { requests: 0, last: '' }
const counts = new Map<string, number>()
const seen = new Set<string>()
const meter = new Meter()
let calls = 0
const memory = (): string => inspect([log, stats, counts, seen, meter, meter.total, calls])

function audit(entry: object): void {
  log.push({ ...entry, at: new Date().toISOString() })
}

const styles: Record<string, Plain> = {
  'appends to a log': ({ event }) => log.push(event),
  'appends, and then throws': ({ context, event }) => {
    log.push(event)
    console.log(context.user.name)
  },
  'logs a timestamp through a helper': ({ event }) => audit(event),
  'logs a timestamp, and then throws': ({ context, event }) => {
    audit(event)
    audit({ by: context.user.name })
  },
  'counts in a variable, and then throws': ({ context }) => {
    calls++
    stats.last = context.user.name
  },
  'counts in a variable, and sends': ({ self }) => {
    calls += 1
    self.send(ping)
  },
  'counts as a compiled cell does, and sends': new Function(
    'exports',
    "let n = 0; return ({ self }) => { exports.n = (n++, n); self.send({ type: 'ping' }) }",
  )({ n: 0 }),
  'counts in a field, and sends': ({ self }) => {
    stats.requests++
    self.send(ping)
  },
  'counts, and does not send': ({ context, self }) => {
    stats.requests++
    if (context.user) self.send(ping)
  },
  'fills a Set, and sends through the system': ({ event, system }) => {
    seen.add(event.type)
    system.get('p1').send(ping)
  },
  'narrows its event, and counts in a Map': ({ event }) => {
    assertEvent(event, 'go')
    counts.set(event.type, (counts.get(event.type) ?? 0) + 1)
  },
  'counts in an instance': ({ event }) => meter.raise(event.type),
  'keeps the latest entries': ({ event }) => {
    log.push(event)
    if (log.length > 100) log.shift()
  },
  'logs, and mutates its context': ({ context, event }) => {
    log.push(event)
    context.pings++
  },
  'logs, and asserts what is true': ({ context, event }) => {
    log.push(event)
    assert.equal(context.pings, 0)
  },
  'logs a failure before it throws': ({ context }) => {
    if (context.user) return
    log.push('no user')
    throw new Error('No user.')
  },
  'enqueues a function that counts and sends': enqueueActions(({ enqueue }) =>
    enqueue(({ self }) => {
      stats.requests++
      self.send(ping)
    }),
  ) as Plain,
}

async function outcomeOf(...args: Parameters<typeof checked>): Promise<string> {
  const before = memory()
  const { verdict, assumed = [] } = await checked(...args)
  assert.equal(memory(), before)
  return verdict === 'unknown' && assumed.some(({ kind }) => /^skipped(Changes|Errors)$/.test(kind))
    ? 'no check mark'
    : verdict
}

for (const [name, action] of Object.entries(styles)) {
  test(`an action that ${name} does what it does in a real actor`, async () => {
    const outcome = await outcomeOf(doing(action, { user: null }))
    const actor = createActor(doing(action, { user: null }), { systemId: 'p1' })
    actor.subscribe({ error() {} })
    actor.start().send({ type: 'go' })
    const { status, context } = actor.getSnapshot()
    assert.equal(outcome, status === 'error' || context.pings > 0 ? 'violated' : 'holds')
  })
}

trap('an error after an entry in a log is found', {
  nodes: { a: node({ context: { user: null }, on: { go: { actions: styles['appends, and then throws'] } } }) },
  inputs: { a: events(1, 'go') },
  violated: ({ noUnhandledError }) => noUnhandledError(),
})

trap('an action that counts sends its event once in each step', {
  nodes: { a: { machine: doing(styles['counts in a variable, and sends']) } },
  inputs: { a: events(2, 'go') },
  possible: ({ a: [a] }) => a.context.pings === 2,
  impossible: ({ a: [a] }) => a.context.pings > 2,
})

const inTurn = (entry: Plain, actions: Plain) =>
  createMachine({
    context: { pings: 0 },
    entry,
    on: { go: { actions }, ping: { actions: assign({ pings: 1 }) } },
  } as Any)

test('no check mark if an action sends because of what another has written', async () => {
  const door = { state: { isOpen: false } }
  for (const isOpen of [() => door.state.isOpen, () => JSON.stringify(door).includes('true')]) {
    const enter: Plain = ({ self }) => {
      stats.requests++
      if (isOpen()) self.send(ping)
    }
    assert.equal(await outcomeOf(inTurn(() => (door.state.isOpen = true), enter)), 'no check mark')
  }
})

test('an action that misses what another has stored is no violation', async () => {
  const spans = new Map<string, { name: string }>()
  const end = () => {
    stats.requests++
    log.push(spans.get('go')!.name)
  }
  assert.equal(await outcomeOf(inTurn(() => spans.set('go', { name: 'go' }), end)), 'no check mark')
})

test('an action whose own count decides its step is refused', async () => {
  let tries = 0
  const dependent: Plain[] = [({ self }) => ++tries > 1 && self.send(ping), ({ context }) => context.list.push(tries++)]
  for (const action of dependent) await assert.rejects(checked(doing(action, { list: [] })), /changes tries/)
})

test('an action that logs what a step may not read is skipped', async () => {
  const { now } = Date
  const logging: Plain[] = [
    () => log.push(Math.random()),
    () => log.push(now()),
    () => log.push(performance.timeOrigin),
    ({ system }) => log.push(system.get('app').getSnapshot().context.user),
  ]
  for (const action of logging) assert.equal(await outcomeOf(doing(action), { system: { app: {} } }), 'holds')
})

class Outbox {
  static #instance?: Outbox
  readonly mails: string[] = []
  static get(): Outbox {
    return (Outbox.#instance ??= new Outbox())
  }
  static count(): void {
    calls++
  }
  static memoised(): string[] {
    const mails: string[] = []
    Outbox.memoised = () => mails
    return mails
  }
}

class Namesake extends Meter {
  #total = 0
  lower = () => this.#total--
}

const [namesake, frozenMeter, frozenMap] = [new Namesake(), Object.freeze(new Meter()), Object.freeze(new Map())]
const [weakMap, weakRef, view] = [new WeakMap([[ping, log]]), new WeakRef(log), new DataView(new ArrayBuffer(1))]
const target: { a?: number } = {}

const hardToRestore: Record<string, [action: Plain, isLeft?: () => unknown]> = {
  'a lazy singleton': [() => Outbox.get().mails.push('mail'), () => Outbox.get().mails.length],
  'a variable of a static method': [() => Outbox.count()],
  'a method that replaces itself': [() => Outbox.memoised().push('mail'), () => Outbox.memoised().length],
  'a private field with a namesake': [() => namesake.raise('a'), () => namesake.total],
  'a frozen instance': [() => frozenMeter.raise('a'), () => frozenMeter.total],
  'a frozen Map': [() => frozenMap.set(1, 1), () => frozenMap.size],
  'a value of a WeakMap': [() => weakMap.get(ping)!.push(1)],
  'the target of a WeakRef': [() => weakRef.deref()!.push(1)],
  'a DataView': [() => view.setUint8(0, 1), () => view.getUint8(0)],
  'a prototype': [() => Object.setPrototypeOf(target, { a: 1 }), () => target.a],
  'a permanent property': [() => Object.defineProperty(target, 'a', { value: 1 }), () => target.a],
  'an object that it freezes': [() => Object.freeze(Object.assign(target, { a: 1 })), () => target.a],
}

for (const [name, [action, isLeft]] of Object.entries(hardToRestore))
  test(`an action leaves nothing in ${name}`, async () => {
    assert.equal(await outcomeOf(doing(action)), 'holds')
    assert.ok(!isLeft?.())
  })
