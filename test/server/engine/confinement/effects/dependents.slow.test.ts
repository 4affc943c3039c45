/** A skipped action may change what a guard reads by code that it does not name. A real actor shows whether it does. */
import assert from 'node:assert/strict'
import { assign, createActor, createMachine } from 'xstate'
import { test } from '../../../../effort.js'
import { type Any, checked, type Plain } from './doing.js'

interface Application {
  readonly context?: object
  readonly opens: Plain
  /** A side effect of the same kind, on which the guard does not depend. */
  readonly other: Plain
  readonly guard: (args: Any) => boolean
}

class Door {
  isOpen = false
  open() {
    this.isOpen = true
  }
}

class House {
  readonly #door = new Door()
  door() {
    return this.#door
  }
}

function createStore() {
  const state = { isOpen: false, open: () => void Object.assign(state, { isOpen: true }) }
  return { getState: () => state }
}

const doorMachine = createMachine({ initial: 'shut', states: { shut: { on: { open: 'open' } }, open: {} } })

const applications: Record<string, () => Application> = {
  'the result of a store in the context': () => ({
    context: { store: createStore(), view: createStore() },
    opens: ({ context }) => context.store.getState().open(),
    other: ({ context }) => context.view.getState().open(),
    guard: ({ context }) => context.store.getState().isOpen,
  }),
  'the result of a client in the context': () => ({
    context: { house: new House(), shed: new House() },
    opens: ({ context }) => context.house.door().open(),
    other: ({ context }) => context.shed.door().open(),
    guard: ({ context }) => context.house.door().isOpen,
  }),
  'a client that the guard has by another way': () => {
    const [house, shed] = [new House(), new House()]
    const door = house.door()
    return {
      context: { front: house, back: shed },
      opens: ({ context }) => context.front.door().open(),
      other: ({ context }) => context.back.door().open(),
      guard: () => door.isOpen,
    }
  },
  'another actor': () => {
    const [door, gate] = [createActor(doorMachine).start(), createActor(doorMachine).start()]
    return {
      opens: () => door.send({ type: 'open' }),
      other: () => gate.send({ type: 'open' }),
      guard: () => door.getSnapshot().value === 'open',
    }
  },
  'a proxy': () => {
    const [door, gate] = [new Proxy({ isOpen: false }, {}), new Proxy({ isOpen: false }, {})]
    return { opens: () => (door.isOpen = true), other: () => (gate.isOpen = true), guard: () => door.isOpen }
  },
  'a listener of an event target': () => {
    const [bell, phone] = [new EventTarget(), new EventTarget()]
    const door = new Door()
    bell.addEventListener('ring', () => door.open())
    return {
      opens: () => bell.dispatchEvent(new Event('ring')),
      other: () => phone.dispatchEvent(new Event('ring')),
      guard: () => door.isOpen,
    }
  },
  'the signal of a controller': () => {
    const [upload, download] = [new AbortController(), new AbortController()]
    const { signal } = upload
    return { opens: () => upload.abort(), other: () => download.abort(), guard: () => signal.aborted }
  },
}

async function outcomeOf({ context, guard, ...actions }: Application, which: 'opens' | 'other') {
  const machine = createMachine({
    context: { pings: 0, ...context },
    entry: actions[which] as Any,
    on: { go: { guard, actions: assign({ pings: 1 }) } },
  })
  const { assumed = [] } = await checked(machine)
  assert.equal(guard({ context }), false, 'the check ran the action')
  const actor = createActor(machine).start()
  actor.send({ type: 'go' })
  const isViolated = actor.getSnapshot().context.pings > 0
  return { isViolated, warns: assumed.some(({ kind }) => kind === 'skippedChanges') }
}

for (const [name, make] of Object.entries(applications)) {
  test(`a verdict has no tick exactly if an action changes what a guard reads, through ${name}`, async () => {
    assert.deepEqual(await outcomeOf(make(), 'opens'), { isViolated: true, warns: true })
    assert.deepEqual(await outcomeOf(make(), 'other'), { isViolated: false, warns: false })
  })
}
