/** An action is not skipped if steps depend on what it changes outside of the machine. */
import assert from 'node:assert/strict'
import { EventEmitter } from 'node:events'
import { test } from 'node:test'
import { compileFunction } from 'node:vm'
import { assign, createMachine, enqueueActions, fromTransition, sendTo, spawnChild } from 'xstate'
import { protocol } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { type Any, checked, type Plain, skippedBy } from './doing.js'

let isOpen = false
const open = () => {
  isOpen = true
}
const door = { isOpen: () => isOpen }
const session = { user: { isKnown: false }, visits: [] as number[] }

class Cart {
  readonly #state = { items: [] as number[] }
  add(item: number): void {
    this.#state.items.push(item)
  }
  get size(): number {
    return this.#state.items.length
  }
}
const cart = new Cart()
const bus = new EventEmitter().on('open', open)
const visits: number[] = []

const machineOf = (entry: unknown, go: object, more: object = {}) =>
  createMachine({ context: { pings: 0 }, entry, on: { go, ping: { actions: assign({ pings: 1 }) } }, ...more } as Any, {
    guards: { is: (_, value) => value === true },
  })
const childWith = (on: Any) => ({ invoke: { id: 'child', src: createMachine({ on }) } })
const tell = { actions: sendTo('child', { type: 'go' }) }
const shopping = { context: { pings: 0, cart } }
const hasItems = { guard: ({ context }: Any) => context.cart.size > 0 }
const pingIfOpen: Plain = ({ self }) => isOpen && self.send({ type: 'ping' })

const refused: Record<string, Parameters<typeof machineOf>> = {
  'a plain action that sends reads it': [open, { actions: pingIfOpen }],
  'the parameters of a guard read it': [open, { guard: { type: 'is', params: () => isOpen } }],
  'a method reads it': [open, { guard: () => door.isOpen() }],
  'a bound function reads it': [open, { guard: door.isOpen.bind(door) }],
  'a child reads it': [open, tell, childWith({ go: { guard: () => isOpen } })],
  'a child changes it': [[], { ...tell, guard: () => !isOpen }, childWith({ go: { actions: open } })],
  'an enqueued action changes it': [enqueueActions(({ enqueue }) => enqueue(open)), { guard: () => isOpen }],
  'it lies deep in an object': [
    () => Object.assign(session.user, { isKnown: true }),
    { guard: () => session.user.isKnown },
  ],
  'it lies behind a getter': [() => cart.add(1), { guard: () => cart.size > 0 }],
  'a listener changes it': [() => bus.emit('open'), { guard: () => isOpen }],
  'a reducer reads it': [open, tell, { invoke: { id: 'child', src: fromTransition(() => isOpen, false) } }],
  'the input of a child reads it': [open, { actions: spawnChild(createMachine({}), { input: () => isOpen }) }],
  'it is global': [() => delete process.env.IS_OPEN, { guard: () => 'IS_OPEN' in process.env }],
}
for (const [name, parts] of Object.entries(refused)) {
  test(`refused if ${name}`, () => assert.rejects(checked(machineOf(...parts)), /which the machine reads/))
}

const hasSkippedChanges = ({ assumed = [] }: CheckReport): boolean =>
  assumed.some(({ kind }) => kind === 'skippedChanges')

const doubtful: Record<string, Parameters<typeof machineOf>> = {
  'it is read through the context': [() => cart.add(1), hasItems, shopping],
  'it is data that the context began with': [
    () => visits.push(1),
    { guard: ({ context }: Any) => context.visits.length > 0 },
    { context: () => ({ pings: 0, visits }) },
  ],
  'a plain action reads it through the context': [
    ({ context }: Any) => context.cart.add(1),
    { actions: ({ context, self }: Any) => context.cart.size > 0 && self.send({ type: 'ping' }) },
    shopping,
  ],
}
for (const [name, parts] of Object.entries(doubtful)) {
  test(`named if ${name}`, async () => assert.ok(hasSkippedChanges(await checked(machineOf(...parts)))))
}

const skipped: Record<string, Parameters<typeof machineOf>> = {
  'a guard reads another part': [() => session.visits.push(1), { guard: () => session.user.isKnown }],
  'only an effect reads it': [open, { actions: () => session.visits.push(Number(isOpen)) }],
  'only the enqueued action names it': [enqueueActions(({ enqueue }) => enqueue(() => cart.add(1))), {}],
}
for (const [name, parts] of Object.entries(skipped)) {
  test(`skipped if ${name}`, async () => assert.notDeepEqual(skippedBy(await checked(machineOf(...parts))), []))
}

test('no tick if a property reads it', async () => {
  const checkedWith = (isRight: () => boolean) =>
    check(
      protocol({
        name: 'Visits',
        nodes: { p: { machine: machineOf(() => session.visits.push(1), {}) } },
        properties: ({ always }) => ({ right: always(({ p }) => p[0].up, isRight) }),
      }),
    )
  const { properties } = await checkedWith(() => session.visits.length === 0)
  assert.ok(
    properties.right.verdict === 'unknown' && properties.right.untested?.some(({ kind }) => kind === 'skippedChanges'),
  )
  assert.match(JSON.stringify(properties), /would change `session`/)
  const unrelated = await checkedWith(() => !isOpen)
  assert.deepEqual([skippedBy(unrelated), hasSkippedChanges(unrelated)], [['entry'], false])
})

test('refused if it gets a client of the context as a parameter', async () => {
  const machine = machineOf({ type: 'add', params: ({ context }: Any) => context.cart }, hasItems, shopping)
  const add: Plain = (_, into) => into.add(1)
  await assert.rejects(checked(machine.provide({ actions: { add } })), /change cart, which the machine reads/)
})

class Jobs {
  jobs = [2, 1]
  reverse(): void {
    this.jobs.reverse()
  }
}

class Queue extends Jobs {
  readonly #done: number[] = [2, 1]
  readonly query = new URLSearchParams()
  sort(): void {
    this.jobs.sort()
  }
  fill(): void {
    this.jobs.fill(1)
  }
  assign(): void {
    Object.assign(this, { jobs: [] })
  }
  alias(): void {
    const { jobs } = this
    jobs[0] = 1
  }
  unshift(): void {
    this.jobs.unshift(1)
  }
  hidden(): void {
    this.#done.sort()
  }
  inherited(): void {
    super.reverse()
  }
  host(): void {
    this.query.append('job', '1')
  }
  edit(change = (_: number[]) => {}): void {
    change(this.jobs)
  }
  first(): number {
    return this.#done.sort()[0]
  }
  copy(): void {
    const sorted = [...this.jobs].sort()
    sorted.push(3)
  }
  post(): void {
    fetch('/jobs', { body: this.jobs as Any })
  }
}

const checkedCalling = (method: string, statement = `context.queue.${method}()`) => {
  const call = compileFunction(`return ({ context }) => { ${statement} }`)()
  const serve = { actions: assign({ served: ({ context }: Any) => context.queue.jobs[0] }) }
  return checked(machineOf(call, serve, { context: { pings: 0, served: 0, queue: new Queue() } }))
}
for (const method of ['sort', 'reverse', 'fill', 'assign', 'alias', 'unshift', 'hidden', 'inherited', 'host', 'edit']) {
  test(`refused if a method of a client that an assigner reads may write: ${method}`, () =>
    assert.rejects(checkedCalling(method), /change queue, which the machine reads/))
}
test('refused if an action with another effect uses the result of such a method', () =>
  assert.rejects(checkedCalling('first', 'fetch(context.queue.first())'), /change queue, which the machine reads/))
for (const method of ['copy', 'post']) {
  test(`skipped if a method of such a client only reads: ${method}`, async () =>
    assert.deepEqual(skippedBy(await checkedCalling(method)), ['entry']))
}
