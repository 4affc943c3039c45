/** Real clients, and other state outside of the model. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import fs from 'node:fs'
import { createRequire } from 'node:module'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { MessageChannel } from 'node:worker_threads'
import { Redis } from 'ioredis'
import { type AnyStateMachine, assign, createMachine, enqueueActions, fromPromise } from 'xstate'
import { check, protocol, service, simulate } from '../../../../server/api.js'
import { longTest, test } from '../../../effort.js'
import { counting, type Db } from './models.js'

/** A client that connects on its first command. */
class LazyClient {
  readonly queue: string[] = []
  send(command: string): number {
    return this.queue.push(command)
  }
  report(): void {
    process.emitWarning('It was run.')
  }
  connect(port: number): net.Socket {
    return net.connect(port, '127.0.0.1').end(this.queue.join())
  }
}

const handling = (work: () => unknown, ignore: string[] = []) =>
  check(counting((db) => db.add().then(work), 1, { ignore }))

const taking = (machine: AnyStateMachine, input?: () => unknown) =>
  protocol({
    name: 'Taking',
    nodes: { node: { machine, input } },
    inputs: { node: [{ event: { type: 'go' }, max: 2 }] },
  })

test('a handler that can reach a real client is refused before it runs, also with `ignore`', async () => {
  const lazy = new LazyClient()
  const { port1: port } = new MessageChannel()
  const socket = new net.Socket()
  const pending: string[] = []
  let made: LazyClient | undefined
  const forwarding = new Proxy({} as LazyClient, { get: (_, key) => Reflect.get(lazy, key) })
  const cases: [string, () => unknown, RegExp][] = [
    ['lazy', () => lazy.send('DEL'), /"lazy", which can open a connection/],
    ['port', () => port.postMessage(1), /"port", which holds a message port/],
    ['socket', () => socket.write('DEL'), /"socket", which holds a socket/],
    ['pending', () => pending.push('DEL'), /"pending", which holds a socket/],
    ['made', () => (made ??= new LazyClient()).send('DEL'), /"made"/],
    ['forwarding', () => forwarding.send('DEL'), /"forwarding", which can open a connection/],
  ]
  for (const [name, work, message] of cases) await assert.rejects(handling(work, [name]), message)
  await assert.rejects(handling(cases[0][1]), ({ message }) => /service\(\)/.test(message) && !/ignore/.test(message))
  await assert.rejects(check(taking(service({}, { go: () => lazy.send('DEL') }))), /"lazy", which can open/)
  assert.deepEqual([lazy.queue, pending, made], [[], [], undefined])
  port.close()
})

test('what a handler has queued is taken back, and a client that sends batches cannot be ignored', async () => {
  const outbox = { commands: ['real'], keys: new Set(['real']) }
  const enqueue = () => outbox.keys.add(String(outbox.commands.push('DEL')))
  assert.equal((await handling(enqueue)).verdict, 'holds')
  assert.deepEqual(outbox, { commands: ['real'], keys: new Set(['real']) })
  const analytics = new (class {
    events: string[] = []
    flush = () => fetch('data:,', { body: this.events.join() })
  })()
  const track = () => analytics.events.push('paid')
  await assert.rejects(handling(track, ['analytics']), /"analytics", which can make a request/)
  assert.equal((await handling(track)).verdict, 'holds')
  assert.deepEqual(analytics.events, [])
})

longTest('an ignored list is refused if a timer, a loop or the end of the process sends it', async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'senders-'))
  const load = (name: string, code: string) => {
    fs.writeFileSync(path.join(folder, name), code)
    return import(pathToFileURL(path.join(folder, name)).href)
  }
  const send = "fetch('data:,', { method: 'POST', body: drain().join() })"
  const starts = [
    `setInterval(() => ${send}, 1e6).unref()`,
    `process.once('beforeExit', () => ${send})`,
    `export const kept = []; (async () => { while (await new Promise((go) => kept.push(go))) await ${send} })()`,
    'setInterval(() => console.log(drain()), 1e6).unref()',
  ]
  for (const [at, start] of starts.entries()) {
    const queue = 'let events = []; export const track = () => void events.push(1), drain = () => events.splice(0)'
    const { track, drain } = await load(`queue${at}.mjs`, queue)
    const sender = await load(`sender${at}.mjs`, `import { drain } from './queue${at}.mjs'; ${start}`)
    const checked = handling(track, ['events'])
    if (start.includes(send)) await assert.rejects(checked, /"events", which is read by code that runs by itself/)
    else assert.equal((await checked).verdict, 'holds')
    assert.equal(drain().length > 0, !start.includes(send), Object.keys(sender).join())
  }

  await load('client.mjs', "import net from 'node:net'; export const client = { socket: new net.Socket(), queue: [] }")
  await load('fees.mjs', 'export const fee = 1')
  fs.writeFileSync(path.join(folder, 'late.mjs'), "process.emitWarning('It was loaded.')")
  const lazy = await load(
    'lazy.mjs',
    `export const send = async () => (await import('./client.mjs')).client.queue.push('DEL')
    export const fee = async () => process.argv.length === 0 && import('./fees.mjs')
    export const late = () => import('./late.mjs')`,
  )
  await assert.rejects(handling(lazy.send), /client\.mjs", which holds a socket/)
  await assert.rejects(handling(lazy.late), /Import "\.\/late\.mjs" before the check/)
  assert.equal((await handling(lazy.fee)).verdict, 'holds')
  fs.rmSync(folder, { recursive: true })
})

test('a guard, an assigner or a property may not use a real client, but a machine may hold one', async () => {
  const client = new LazyClient()
  const context = { deps: { client }, sent: 0 }
  const refused = [
    taking(createMachine({ on: { go: { guard: () => client.send('DEL') > 0 } } })),
    taking(createMachine({ on: { go: { actions: enqueueActions(() => void client.send('DEL')) } } })),
    taking(createMachine({ context, entry: assign({ sent: ({ context }) => context.deps.client.send('DEL') }) })),
    taking(createMachine({ context: ({ input }) => ({ sent: Object(input).client.send('DEL') }) }), () => ({ client })),
    taking(createMachine({})).with({ properties: ({ always }) => ({ sent: always(() => client.send('DEL') > 0) }) }),
  ]
  for (const model of refused) await assert.rejects(check(model), /"client", which can open a connection/)
  await assert.rejects(simulate(refused[0]), /"client", which can open a connection/)
  const holding = createMachine({
    context: () => ({ client, sent: 0 }),
    invoke: { src: fromPromise(async () => client.send('DEL')), onError: { actions: [] } },
    on: {
      go: {
        actions: [
          ({ context }) => void context.client.report(),
          enqueueActions(({ enqueue }) => enqueue(() => void client.report())),
          assign(({ context }) => ({ client: context.client, sent: 1 })),
        ],
      },
    },
  })
  assert.equal((await check(taking(holding))).verdict, 'holds')
  assert.deepEqual(client.queue, [])
})

longTest('no command reaches the server of an ioredis client, whether it is lazy, connecting or ready', async () => {
  let received = ''
  const server = net.createServer((socket) =>
    socket.on('data', (data) => {
      received += data
      socket.write('+OK\r\n'.repeat(String(data).match(/^\*/gm)?.length ?? 0))
    }),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as net.AddressInfo
  for (const phase of ['lazy', 'connecting', 'ready']) {
    const redis = new Redis(port, '127.0.0.1', { lazyConnect: phase === 'lazy', enableReadyCheck: false })
    if (phase === 'ready') await redis.ping()
    await assert.rejects(
      handling(() => void redis.incr('visits'), ['redis']),
      /it uses "redis"/,
    )
    const machine = createMachine({
      context: { redis },
      on: { go: { guard: ({ context }) => !context.redis.incr('visits') } },
    })
    await assert.rejects(check(taking(machine)), /it uses "redis"/)
    await redis.ping()
    redis.disconnect()
  }
  server.close()
  assert.match(received, /ping/)
  assert.doesNotMatch(received, /visits/)
})

longTest('state is found behind `this`, a `require` in the function, and a symbol of the global object', async () => {
  class Counter {
    first?: number
    visit = async (db: Db) => (this.first ??= await db.add())
  }
  class Writing {
    readonly step = 1
    makeWriter() {
      return (db: Db) => db.write(this.step)
    }
  }
  const counter = new Counter()
  assert.equal((await check(counting(counter.visit, 2))).verdict, 'holds')
  assert.equal(counter.first, undefined)
  const { verdict, assumed } = await check(counting(new Writing().makeWriter()))
  assert.ok(verdict === 'holds' && !assumed?.some(({ kind }) => kind === 'unwatchedState'))

  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'required-'))
  fs.writeFileSync(path.join(folder, 'state.cjs'), 'let first; exports.keep = (value) => (first ??= value)')
  const require = createRequire(path.join(folder, 'main.cjs'))
  assert.equal((await handling(() => require('./state.cjs').keep(1))).verdict, 'holds')
  assert.equal(require('./state.cjs').keep(2), 2)
  fs.rmSync(folder, { recursive: true })

  const importing = await handling(() => process.argv.length === 0 && import('node:path'))
  assert.ok(importing.assumed?.some((each) => each.kind === 'unwatchedState' && each.names.includes('import()')))

  const key = Symbol('cache')
  await assert.rejects(
    handling(() => (Object(globalThis)[key] ??= 1)),
    /changes "globalThis"/,
  )
  Reflect.deleteProperty(globalThis, key)
})

test('a cache that a constant fills is refused, and the report names one that a guard fills', async () => {
  const prices = new Map<string, number>()
  class Shop {
    readonly #currency = 'EUR'
    price(): number {
      return prices.set(this.#currency, 1).size
    }
  }
  const asking = createMachine({
    context: { shop: new Shop() },
    on: { go: { guard: ({ context }) => context.shop.price() > 0 } },
  })
  await assert.rejects(check(taking(asking)), /changes something inside of \[Shop]/)

  const namesOf = async (guard: () => boolean) => {
    const { assumed = [] } = await check(taking(createMachine({ on: { go: { guard } } })))
    return assumed.flatMap((each) => (each.kind === 'unwatchedState' ? each.names : []))
  }
  const seen = new Set<string>()
  const limits = { max: 1 }
  // The second check finds the cache full.
  for (const _ of [1, 2]) assert.deepEqual(await namesOf(() => seen.add('go').size > 0), ['seen'])
  for (const max of [1, 2])
    assert.deepEqual(await namesOf(Object.assign(limits, { max }) && (() => limits.max > 1)), [])
})
