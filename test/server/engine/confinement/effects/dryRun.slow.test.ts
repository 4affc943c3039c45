/** A skipped action's error before its first effect is found, without an effect and without a false alarm. */
import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { assertEvent, createActor, createMachine, enqueueActions, fromPromise } from 'xstate'
import { type Any, checked, doing, type Plain } from './doing.js'

declare const window: Any

const effects: unknown[] = []
const track = (value: unknown) => effects.push(value)
const api = { save: (user: Any) => track(user.id) }
const app: Any = {
  user: null,
  notify() {
    throw new Error('Not configured.')
  },
  get token() {
    return track('getter')
  },
}
const fill = Object.assign.bind(Object)

const speakers: Any = { hall: { audio: { pause: () => track('pause') } } }
const steps = [{ id: 1, title: 'Cart' }]
const titles = new Map([['cart', 'Cart']])
const sockets: Any = {}
const connection = { status: 'closed', retries: 2 }
enum Level {
  Low,
  High,
}

function connected(): void {
  if (connection.status !== 'open') throw new Error('Not connected.')
}

function required(user: unknown): unknown {
  if (!user) throw new Error('No user.')
  return user
}

const calling =
  (helper: (context: Any) => unknown): Plain =>
  ({ context }) =>
    helper(context)

const context = {
  user: null,
  items: [{ id: 1, tag: { name: 'a' } }, { id: 2 }],
  byId: new Map([[1, { name: 'a' }]]),
  text: '{',
  stub: {},
  client: { connection: null, toString: () => track('conversion') },
}
const machineWith = (action: Plain) => doing(action, context, { order: null })

suite('a check finds the error of the real actor', () => {
  const throwing: Record<string, Plain> = {
    'in an argument': ({ context }) => track(`/users/${context.user.id}`),
    'in the parameters': (_, { order }) => track({ id: order.id }),
    'in a helper': ({ context }) => api.save(context.user),
    'that a helper throws': ({ context }) => track(required(context.user)),
    'in a callback': ({ context }) => track(context.items.map((item: Any) => item.tag.name)),
    'after a search': ({ context }) => track(context.items.find(({ id }: Any) => id > 2).id),
    'after a look-up': ({ context }) => track(context.byId.get(2).name),
    'in a method of null': ({ context }) => context.user.close(),
    'in a method of a missing string': ({ event }) => track(event.name.trim()),
    'of a built-in function': ({ context }) => track(JSON.parse(context.text)),
    'of assertEvent': ({ event }) => track(assertEvent(event as { type: string }, 'other')),
    'in an enqueued function': enqueueActions(({ context, enqueue }: Any) => enqueue(() => track(context.user.id))),
    'in the second of two closures of one source': enqueueActions(({ enqueue }: Any) => {
      enqueue(calling(({ user }) => user && process.emitWarning(user)))
      enqueue(calling(({ user }) => process.emitWarning(user.id)))
    }),
    'in a table of the module': ({ context }) => speakers[context.user].audio.pause(),
    'past the end of its list': ({ context }) => track(steps[context.items.length].title),
    'after a search in its list': ({ context }) => track(steps.find(({ id }) => id === context.items[1].id)!.title),
    'after a look-up in its map': ({ event }) => track(titles.get(event.type)!.length),
    'for a nullish key in an empty registry': ({ context }) => sockets[context.user].close(),
    'behind its enum and its constants': ({ context }) => {
      if (context.pings === Level.Low && context.pings < connection.retries) track(context.user.id)
    },
    'that a helper throws after a constant is read': ({ context }) => track([Level.High, required(context.user)]),
    'after unknown values': ({ context }) => {
      const line = { at: Date.now(), mode: process.env.MODE ?? 'test' }
      app.last = [line, context.user.id]
    },
    'in a loop and a switch': ({ context, event }) => {
      const names: string[] = []
      switch (event.type) {
        case 'go':
          for (let i = 0; i < context.items.length; i++) names.push(context.items[i].tag.name)
      }
      track(names)
    },
  }
  for (const [name, action] of Object.entries(throwing)) {
    test(name, async () => {
      const actor = createActor(machineWith(action))
      actor.subscribe({ error: () => {} })
      actor.start().send({ type: 'go' })
      const report = await checked(machineWith(action))
      assert.deepEqual([report.verdict, effects], ['violated', []])
      const text = JSON.stringify(report)
      const error = String(actor.getSnapshot().error).replace(/\.$/, '')
      assert.ok(text.includes(JSON.stringify(error).slice(1, -1)), error)
      assert.match(text, /dryRun\.slow\.test\.[jt]s:\d+/)
    })
  }
})

suite('a check raises no alarm', () => {
  const fine: Record<string, Plain> = {
    'for a global of the browser': () => track(window.location.href.length),
    'for a variable that the app sets': () => track(app.user.id),
    'for a function that the app replaces': () => track(app.notify()),
    'for a registry that the app fills': ({ event }) => track(sockets[event.type].url),
    'for a module that the app sets up': () => track(connected()),
    'for a key that a table has': ({ context }) => track(steps[context.pings].title.trim()),
    'for a client that is left out, after a key that a table lacks': ({ context, event }) => {
      const title = titles.get(event.type) ?? 'Shop'
      track(context.missing.show(title))
    },
    'for a stub': ({ context }) => track(context.stub.config.url),
    'for a client that is left out': ({ context }) => track(context.missing.users.get(1)),
    'for the fields of a client': ({ context }) => track(context.client.connection.id),
    'for getters and conversions': ({ context }) => track([app.token, `${context.client}`, context.client + 1]),
    'behind a null check': ({ context }) => track([context.user?.name.first, context.user && context.user.id + 1]),
    'behind an unknown condition': ({ context }) => app.user && track(context.user.id),
    'behind an unknown optional call': ({ context }) => window.report?.(context.user.id),
    'in an async function': async ({ context }) => track(context.user.id),
    'in a callback for later': ({ context }) => setTimeout(() => context.user.id),
    'if the error is caught': ({ context }) => {
      try {
        track(context.user.id)
      } catch {}
    },
    'if unknown code fills an object': () => {
      const found: Any = { user: null }
      track([fill(found, { user: {} }), found.user.id])
    },
  }
  /** These throw in the model, or may do so, but perhaps not in the application. */
  const doubtful = /the app |left out|a stub|fields of a client|unknown optional call|for later/
  for (const [name, action] of Object.entries(fine)) {
    test(name, async () => {
      const { verdict } = await checked(machineWith(action))
      assert.deepEqual([verdict, effects], [doubtful.test(name) ? 'unknown' : 'holds', []])
    })
  }

  test('for an output that the model does not declare', async () => {
    const machine = createMachine({
      context: { pings: 0 },
      on: { go: {} },
      invoke: {
        src: fromPromise(async () => ({ id: 1 })),
        onDone: { actions: ({ event }) => track(`/users/${event.output.id}`) },
        onError: {},
      },
    })
    assert.equal((await checked(machine)).verdict, 'holds')
  })
})
