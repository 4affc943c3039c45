/** A skipped action is judged alike whether the methods that it calls are ordinary ones or arrow functions. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import { longTest, test } from '../../../../effort.js'
import { type Any, checked, type Plain, skippedBy } from './doing.js'

const ping = { type: 'ping' }
const pinged = { actions: assign({ pings: 1 }) }
const sent: unknown[] = []

class Retrier {
  readonly #hidden: Any
  constructor(readonly owner: Any) {
    this.#hidden = owner
  }
  readonly retry = () => this.owner.send(ping)
  readonly retryPrivately = () => this.#hidden.send(ping)
  readonly retryLater = () => void setTimeout(() => this.retry(), 1)
  indirectly(): void {
    this.retry()
  }
}

class Counter {
  count = 0
  readonly seen: number[] = []
  readonly increment = () => ++this.count
  readonly note = () => void this.seen.push(1)
  readonly report = () => void sent.push(this.count)
}

const isChanged = ({ count, seen }: Counter) => count + seen.length > 0

const senders: Record<string, Plain> = {
  'by a field': ({ context }) => context.helper.retry(),
  'by a private field': ({ context }) => context.helper.retryPrivately(),
  'from a timer': ({ context }) => context.helper.retryLater(),
  'for an ordinary method': ({ context }) => context.helper.indirectly(),
  'and its result is used': ({ context }) => console.log(context.helper.retry()),
  'apart from its object': ({ context }) => context.retry(),
}
for (const [name, actions] of Object.entries(senders)) {
  test(`an action is refused if an arrow function sends ${name}`, async () => {
    const machine = createMachine({
      context: ({ self }) => ({ pings: 0, helper: new Retrier(self), retry: new Retrier(self).retry }),
      on: { go: { actions }, ping: pinged },
    })
    await assert.rejects(checked(machine), /may also send/)
  })
}

test('an action is skipped if an arrow function sends to something that is no actor', async () => {
  const helper = new Retrier({ send: (message: unknown) => sent.push(message) })
  const machine = createMachine({
    context: { pings: 0, helper },
    on: { go: { actions: ({ context }) => context.helper.retry() }, ping: pinged },
  })
  const report = await checked(machine)
  assert.deepEqual([report.verdict, skippedBy(report), sent], ['holds', ['on.go'], []])
})

for (const method of ['increment', 'note'] as const) {
  test(`an action is refused if the arrow function ${method} changes what a guard reads`, async () => {
    const [counter, other] = [new Counter(), new Counter()]
    const inContext: Record<string, Plain> = {
      increment: ({ context }) => context.counter.increment(),
      note: ({ context }) => context.counter.note(),
    }
    const captured = { increment: () => counter.increment(), note: () => counter.note() }
    const watching = (entry: Plain) =>
      createMachine({ context: { pings: 0 }, entry, on: { go: { guard: () => isChanged(counter), ...pinged } } })
    const holding = createMachine({
      context: { pings: 0, counter },
      entry: inContext[method],
      on: { go: { guard: ({ context }) => isChanged(context.counter), ...pinged } },
    })
    for (const machine of [holding, watching(captured[method]), watching(counter[method])])
      await assert.rejects(checked(machine), /which the machine reads/)
    for (const harmless of [other[method], counter.report])
      assert.equal((await checked(watching(harmless))).verdict, 'holds')
    assert.deepEqual([isChanged(counter), isChanged(other)], [false, false])
  })
}

class Door {
  isOpen = false
  isDrawn = false
  readonly lock = { turns: 0, scratches: 0 }
  readonly guards = {
    directly: () => this.isOpen || this.lock.turns > 0,
    'by a method': () => this.isPassable(),
  }
  readonly changes = {
    assigns: () => void (this.isOpen = true),
    copies: () => void Object.assign(this, { isOpen: true }),
    calls: () => this.turn(),
  }
  readonly draw = () => {
    this.isDrawn = true
    this.lock.scratches++
  }
  isPassable(): boolean {
    return this.isOpen || this.lock.turns > 0
  }
  turn(): void {
    this.lock.turns++
  }
}

for (const how of ['directly', 'by a method'] as const) {
  longTest(`an action may change only the fields of \`this\` that no guard reads ${how}`, async () => {
    const door = new Door()
    const entering = (entry: Plain) =>
      checked(createMachine({ context: { pings: 0 }, entry, on: { go: { guard: door.guards[how], ...pinged } } }))
    for (const change of Object.values(door.changes)) await assert.rejects(entering(change), /which the machine reads/)
    assert.equal((await entering(door.draw)).verdict, 'holds')
    assert.deepEqual([door.isPassable(), door.isDrawn], [false, false])
  })
}
