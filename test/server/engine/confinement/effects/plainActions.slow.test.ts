/** Which plain actions run, which are skipped, and which are refused. */
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { EventEmitter } from 'node:events'
import { appendFileSync, existsSync, promises } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { suite } from 'node:test'
import { format, isDeepStrictEqual } from 'node:util'
import { bisectLeft, group, max } from 'd3-array'
import { pull } from 'es-toolkit'
import { assertEvent, assign, createActor, createMachine, enqueueActions, raise, sendTo } from 'xstate'
import { z } from 'zod'
import { reply, send } from '../../../../../protocols/model/index.js'
import { longTest, test } from '../../../../effort.js'
import { type Any, checked, doing, type Plain, skippedBy } from './doing.js'

declare const window: Any
declare const localStorage: Any
declare const document: Any

const require = createRequire(import.meta.url)
const _ = require('lodash')
const fp = require('lodash/fp')

const ping = { type: 'ping' }
const file = join(tmpdir(), `protocol-notebook-never-written-${process.pid}`)

/** Everything that an effect would change. */
const touched: unknown[] = []
let count = 0
let lateClient: { charge(): void } | undefined
const emitter = new EventEmitter().on('paid', () => touched.push('paid'))
const app = createActor(createMachine({ on: { ping: { actions: () => touched.push('app') } } })).start()

class Client {
  readonly #calls = touched
  charge(): string {
    return this.#note('charge')
  }
  #note(what: string): string {
    this.#calls.push(what)
    appendFileSync(file, what)
    return 'ok'
  }
  get(): void {
    this.#calls.push('get')
  }
  send(): void {
    this.#calls.push('send')
  }
  readonly twice = (n: number) => 2 * n
}
const client = new Client()
const clients = new Map([['a', client]])

function storeOf<S>(state: S) {
  const set = (next: S) => {
    state = next
  }
  return { getState: () => ({ state, set }) }
}
const store = storeOf(0)

class Tally {
  sum = 0
  add(n: number): this {
    this.sum += n
    return this
  }
}

const tell = (to: { send(event: object): void }, event: object) => to.send(event)
const each = <T>(items: readonly T[], work: (item: T) => void) => {
  for (const item of items) work(item)
}
const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1))
const handlers: Record<string, Plain> = { go: ({ self }) => self.send(ping) }
const schema = z.object({ pings: z.number().min(0) })
const table = new Map([['a', [1, 2]]])
const pinging = raise(ping)
const pay = async () => touched.push(await 'pay')

suite('an action that computes and sends runs', () => {
  const running: Record<string, Plain> = {
    'through self': ({ self }) => self.send(ping),
    'through system': (args) => args.system.get('p1').send(ping),
    'through a helper': ({ self }) => tell(self, ping),
    'through callbacks': ({ self }) => each([1], () => each([self], (to) => tell(to, ping))),
    'through a table of functions': (args) => handlers[args.event.type](args, undefined),
    'through a bound function': ({ self }) => tell.bind(null, self)(ping),
    'after changing its own objects': ({ context, self }) => {
      const touched = [...context.list].sort()
      const copy = { ...context, seen: new Set() }
      touched.push(factorial(3))
      copy.seen.add(new Tally().add(1).sum)
      copy.pings++
      Object.assign(copy, { list: touched })
      self.send(ping)
    },
    'after reading constants': ({ context, self }) => {
      if (table.get('a')?.includes(context.list[0]) && process.env.NODE_ENV !== 'never') self.send(ping)
    },
    'after assertions': ({ context, event, self }) => {
      assertEvent(event, 'go')
      assert.deepEqual(context.list, [2, 1])
      assert(isDeepStrictEqual(self.getSnapshot().context, context), format('%d', 1))
      if (typeof window !== 'undefined') throw new Error('A browser.')
      self.send(ping)
    },
    'after printing': ({ self }) => {
      if (count < 0) console.log(JSON.stringify({ count }), createHash('md5').update('a').digest('hex'))
      if (count < 0) process.stdout.write('never')
      self.send(ping)
    },
    'with packages': ({ context, self }) => {
      schema.parse(context)
      const groups = group(context.list as number[], (n) => n % 2)
      if (schema.safeParse(context).success && max(groups.keys())! + bisectLeft([1], 0) === 1) self.send(ping)
    },
    'with a function of a client that only computes': ({ context, self }) => {
      if (context.client.twice(1) === 2) self.send(ping)
    },
  }
  for (const [name, action] of Object.entries(running)) {
    test(name, async () => {
      const report = await checked(doing(action, { list: [2, 1], client }))
      assert.deepEqual([report.verdict, skippedBy(report)], ['violated', []])
    })
  }

  test('with a package that has compiled code since the last check', async () => {
    const used = z.object({ pings: z.number(), inner: z.object({ list: z.array(z.number()) }) })
    const action: Plain = ({ context, self }) => {
      used.parse(context)
      self.send(ping)
    }
    for (const uses of [0, 10]) {
      for (let i = 0; i < uses; i++) used.parse({ pings: i, inner: { list: [i] } })
      const report = await checked(doing(action, { inner: { list: [1] } }))
      assert.deepEqual([report.verdict, skippedBy(report)], ['violated', []])
    }
  })
})

suite('an action that may touch the world is skipped', () => {
  const skipped: Record<string, Plain | undefined> = {
    'without an implementation': undefined,
    'a file': () => appendFileSync(file, 'x'),
    'a file, by a promise': () => void promises.writeFile(file, 'x').catch(() => {}),
    'a function of Node.js itself': appendFileSync as Any,
    'a variable': () => count++,
    'a list': ({ event }) => touched.push(event),
    'a store': () => store.getState().set(1),
    'an emitter': () => emitter.emit('paid'),
    'an actor of the app': () => app.send(ping),
    'an actor of the app in the context': ({ context }) => context.app.send(ping),
    'a client': () => client.charge(),
    'a bound method': client.charge.bind(client),
    'a client whose answer is used': ({ context }) => {
      if (context.client.charge() !== 'ok') throw new Error('Declined.')
    },
    'a client that the app sets later': () => lateClient?.charge(),
    'a client in the context': ({ context: { client } }) => client.charge(),
    'a client with the method of a Map': ({ context }) => context.client.get(),
    'a client with the method of an actor': ({ context }) => context.client.send(ping),
    'clients in a list': ({ context }) => context.all.forEach((one: Client) => void one.send()),
    'clients in a Map': () => {
      for (const [, one] of clients) one.send()
    },
    'a client that a function of the context returns': ({ context }) => console.log(context.connect().charge()),
    'a method with a computed name': ({ event }) => (client as Any)[event.type]?.(),
    'a field of a client': ({ context }) => {
      context.client.volume = 1
    },
    'a client that the model leaves out': ({ context }) => context.missing.charge(),
    'a callback in the context': ({ context }) => context.onDone(),
    'a method of the event': ({ event }) => event.preventDefault(),
    window: () => {
      window.location.href = '/paid'
    },
    localStorage: ({ context }) => localStorage.setItem('pings', context.pings),
    'a look at the document': () => console.log(document.title),
    'a global of the app': () => (globalThis as Any).analytics?.track('paid'),
    'a timer': () => setTimeout(() => touched.push('timer')),
    'an async function': async () => touched.push(await 1),
    'a promise that nobody waits for': () => void pay().catch(() => {}),
    'what follows a promise': () => Promise.resolve().then(() => touched.push('then')),
    'a line with the time': () => console.log(new Date().toISOString()),
    'a package that changes its settings': () => void z.globalRegistry.add(schema, { id: 'pings' }),
  }
  const context = { client, app, all: [client], connect: () => client, onDone: () => touched.push('done') }
  for (const [name, action] of Object.entries(skipped)) {
    test(name, async () => {
      const report = await checked(doing(action, context))
      assert.deepEqual([report.verdict, skippedBy(report)], ['holds', ['act']])
      assert.deepEqual([touched, count, store.getState().state, existsSync(file)], [[], 0, 0, false])
    })
  }

  test('a function that is enqueued, but not the one beside it', async () => {
    const act = enqueueActions(({ context, enqueue, self }: Any) => {
      for (const work of [() => context.client.charge(), () => self.send(ping)]) enqueue(() => work())
    })
    const report = await checked(doing(act, context))
    assert.deepEqual([report.verdict, skippedBy(report), touched], ['violated', ['anonymous'], []])
  })
})

suite('what lodash and its kin do with their arguments counts', () => {
  const context = { list: [1, 2], rows: [{ n: 1 }] }
  const changing: Record<string, Plain> = {
    'after an effect': ({ context }) => void [count++, pull(context.list, [1])],
    'if the result is used': ({ context }) => touched.push(_.remove(context.list, Boolean)),
    'behind wrappers': ({ context }) => void [_.merge(context.rows[0], { n: 2 }), count++],
    'in a chain': ({ context }) => _(context.list).pull(1).value(),
    'in a callback': ({ context }) => void [count++, _.each(context.rows, (row: Any) => row.n++)],
    'in a result': ({ context }) => void [count++, _.find(context.rows, 'n').n++],
  }
  for (const [name, action] of Object.entries(changing))
    longTest(name, () => assert.rejects(checked(doing(action, context)), /may also change the context/))

  longTest('if they send to children', async () => {
    const sending: Plain[] = [
      ({ context }) => void [count++, _.each(context.refs, (ref: Any) => ref.send(ping))],
      ({ context }) => void [count++, _.invokeMap(context.refs, 'send', ping)],
    ]
    const child = createMachine({})
    for (const actions of sending) {
      const context = ({ spawn }: Any) => ({ pings: 0, refs: [spawn(child)] })
      await assert.rejects(checked(createMachine({ context, on: { go: { actions } } } as Any)), /may also send/)
    }
  })

  longTest('but not if they change a copy', async () => {
    const act: Plain = ({ context: { rows } }) => {
      touched.push(_.merge(_.cloneDeep(rows), [{ n: 2 }]))
      touched.push(_.merge([], rows), fp.merge(rows, []), _.reverse(_.sortBy(rows, 'n')))
      for (const copy of _.map(rows, (row: object) => ({ ...row }))) copy.n++
    }
    assert.deepEqual(skippedBy(await checked(doing(act, context))), ['act'])
  })
})

suite('an action is refused', () => {
  const refused: Record<string, [Plain, RegExp]> = {
    'if it has an effect and sends': [
      ({ self }) => {
        client.charge()
        self.send(ping)
      },
      /"act" calls client\.charge \(which changes this\.#calls\).*may also send.*nodes\.p: effects: { act: .*runs: \['act'\]/,
    ],
    'if it sends after an await': [async ({ self }) => self.send(await ping), /"act" is asynchronous.*may also send/],
    'if it sends in a then': [({ self }) => pay().then(() => tell(self, ping)), /may also send/],
    'if it gives a client a callback that sends': [
      ({ context, self }) => context.client.charge({ onDone: () => self.send(ping) }),
      /calls context\.client\.charge.*may also send/,
    ],
    'if it gives itself away': [({ self }) => window.register(self), /uses window.*may also send/],
    'if it has an effect and changes the context': [
      ({ context }) => context.list.push(document.title),
      /may also change the context/,
    ],
    'if it has an effect and changes a date': [
      ({ context }) => touched.push(context.day.setUTCDate(2)),
      /change the context/,
    ],
    'if it has an effect and asserts': [
      ({ context }) => assert.equal(touched.push(1), context.pings),
      /may also throw/,
    ],
    'if it throws after its effect': [
      () => {
        client.charge()
        throw new Error('Declined.')
      },
      /may also throw/,
    ],
    'if it returns an action that exists': [() => pinging, /calls raise\(/],
    'if it returns an assign': [() => assign({ pings: 1 }), /"act" calls assign\(\.\.\.\) inside a plain function/],
    'if it calls raise': [({ context }) => void (context.pings < 0 && raise(ping)), /calls raise\(/],
    'if it returns a list of actions': [() => [sendTo('p1', ping)], /calls sendTo\(/],
    'if it calls send in a loop': [({ context }) => context.list.map(() => send('p1', ping)), /calls send\(/],
    'if its helper calls reply': [() => each([1], () => reply(ping)), /calls reply\(/],
  }
  for (const [name, [action, message]] of Object.entries(refused)) {
    test(name, async () => {
      await assert.rejects(checked(doing(action, { client, list: [1], day: new Date(0) })), message)
      assert.deepEqual(touched, [])
    })
  }

  test('if it is built in, and sends when its step is over', async () => {
    const later = async (work: () => void) => {
      await Promise.resolve().then(() => {})
      work()
    }
    const act = enqueueActions(({ self }) => void later(() => self.send(ping)))
    const child = createMachine({ entry: act })
    for (const machine of [doing(act as Any), createMachine({ context: { pings: 0 }, invoke: { src: child } })])
      await assert.rejects(checked(machine), /p sends "ping" after its step is over/)
    assert.equal((await checked(doing(enqueueActions(() => void later(() => {})) as Any))).verdict, 'holds')
  })

  longTest('if a helper in the context sends to the actor that it holds', async () => {
    class Retrier {
      constructor(readonly owner: Any) {}
      readonly retry = () => this.owner.send(ping)
    }
    for (const helperOf of [(self: Any) => new Retrier(self), (self: Any) => ({ retry: () => self.send(ping) })]) {
      const machine = createMachine({
        context: ({ self }) => ({ pings: 0, helper: helperOf(self) }),
        on: { go: { actions: ({ context }) => context.helper.retry() } },
      })
      await assert.rejects(checked(machine), /calls context\.helper\.retry.*may also send/)
    }
  })

  test('if it changes a variable that a guard reads', async () => {
    let isOpen = false
    const open = () => {
      isOpen = true
    }
    const machine = createMachine({
      context: { pings: 0 },
      entry: open,
      on: { go: { guard: () => isOpen, actions: assign({ pings: 1 }) } },
    })
    await assert.rejects(checked(machine), /"open" changes isOpen.*which the machine reads/)
  })
})
