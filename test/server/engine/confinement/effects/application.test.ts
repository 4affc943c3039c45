/** The application around a machine: browser storage, listeners, registries of actors and counters. */
import assert from 'node:assert/strict'
import { createSocket } from 'node:dgram'
import { lookup, promises, Resolver } from 'node:dns'
import { once } from 'node:events'
import { type AnyActorRef, assign, createMachine, sendTo } from 'xstate'
import { type Protocol, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { test } from '../../../../effort.js'

declare const localStorage: {
  getItem(key: string): string | null
  setItem(key: string, value: unknown): void
  clear(): void
  token?: string
  readonly length: number
}
declare const bridge: { on(listener: (type: string) => void): void }

type Args = { readonly self: AnyActorRef; readonly system: { get(id: string): AnyActorRef } }

/** A node that gets each of its events any number of times, and must not enter the state `bad`. */
function modelOf(on: object, config: object = {}): Protocol {
  const machine = createMachine({ initial: 'idle', states: { idle: { on }, bad: {} }, ...config } as never)
  return protocol({
    name: 'Application',
    nodes: { p: { machine } },
    inputs: { p: Object.keys(on).map((type) => ({ event: { type }, max: 'unbounded' as const })) },
    properties: ({ always }) => ({ good: always(({ p }) => p.every((node) => !node.matches('bad' as never))) }),
  }) as unknown as Protocol
}

async function outcomeOf(model: Protocol): Promise<string> {
  const { verdict, assumed = [] } = await check(model, { threads: 1 })
  const kinds = assumed.map(({ kind }) => kind).filter((kind) => /Storage|later|skipped/.test(kind))
  return [verdict, ...kinds].join(' ')
}

const signIn = { actions: () => localStorage.setItem('token', 1) }

test('a guard reads what an action has stored, in that run only', async () => {
  const enter = { guard: () => localStorage.token === '1', target: 'bad' }
  assert.equal(await outcomeOf(modelOf({ enter, signIn })), 'violated browserStorage')
  assert.equal(await outcomeOf(modelOf({ enter })), 'holds browserStorage')
  assert.equal(await outcomeOf(modelOf({ signIn })), 'holds skippedActions')
})

test('a verdict has no tick if a skipped action stores an item, and a guard reads the storage', async () => {
  const enter = { guard: () => localStorage.token === '1', target: 'bad' }
  const reporting = (use: () => unknown) => ({ actions: () => [use(), bridge.on(() => {})] })
  const stores = reporting(() => localStorage.setItem('token', 1))
  assert.match(await outcomeOf(modelOf({ enter, stores })), /skippedChanges/)
  assert.doesNotMatch(await outcomeOf(modelOf({ stores })), /skippedChanges/)
  const loads = reporting(() => localStorage.getItem('token'))
  assert.doesNotMatch(await outcomeOf(modelOf({ enter, loads })), /skippedChanges/)
})

test('each node has a storage, and equal contents are one state', async () => {
  const signOut = { guard: () => localStorage.length > 0, actions: () => localStorage.clear() }
  const model = modelOf({ signIn, signOut }).with({ nodes: { p: { count: 2 } } })
  const { statistics } = await check(model, { threads: 1, reductions: 'none' })
  assert.equal(statistics.distinct, 4)
})

test('storage survives a crash', async () => {
  const enter = { guard: ({ context }: { context: { token: unknown } }) => context.token === '1', target: 'bad' }
  const model = modelOf({ enter, signIn }, { context: () => ({ token: localStorage.getItem('token') }) })
  assert.match(await outcomeOf(model), /^holds/)
  assert.equal(await outcomeOf(model.with({ faults: { crash: { max: 1 } } })), 'violated browserStorage')
})

test("the author's own storage is used", async (context) => {
  const own = Object.getOwnPropertyDescriptor(globalThis, 'localStorage')
  Object.defineProperty(globalThis, 'localStorage', { value: { token: '1' }, configurable: true })
  context.after(() =>
    own ? Reflect.defineProperty(globalThis, 'localStorage', own) : Reflect.deleteProperty(globalThis, 'localStorage'),
  )
  assert.equal(await outcomeOf(modelOf({ enter: { guard: () => localStorage.token, target: 'bad' } })), 'violated')
})

test('inputs stand for the events that a skipped action sends later', async () => {
  const finished = { type: 'finished' }
  const later = [
    ({ self }: Args) => bridge.on(() => self.send(finished)),
    ({ self: { send } }: Args) => setTimeout(() => send(finished)),
    async ({ self }: Args) => self.send(await finished),
  ]
  for (const entry of later) {
    assert.equal(await outcomeOf(modelOf({ finished: 'bad' }, { entry })), 'violated laterEvents skippedActions')
    await assert.rejects(outcomeOf(modelOf({ other: 'bad' }, { entry })), /"finished" later\. Add .* to inputs\.p/)
  }
  const refused = [
    { entry: async ({ self }: Args) => self.send(finished) },
    { entry: ({ self }: Args) => bridge.on((type) => self.send({ type })) },
    { entry: ({ self }: Args) => bridge.on((type) => self.send({ type: type || 'finished' })) },
    { entry: ({ system }: Args) => bridge.on(() => system.get('q1').send(finished)) },
    { invoke: { src: createMachine({ entry: later[0] } as never) } },
  ]
  for (const config of refused)
    await assert.rejects(outcomeOf(modelOf({ finished: 'bad' }, config)), /may also send an event/)
})

test('a call into an empty registry is an effect', async () => {
  const map = new Map<string, { actor: AnyActorRef }>()
  const record: Record<string, AnyActorRef> = {}
  const tell = (actor: AnyActorRef | undefined) => {
    if (!actor) throw new Error('No such actor.')
    actor.send({ type: 'show' })
  }
  for (const actions of [() => tell(map.get('toasts')?.actor), () => tell(record.toasts)])
    assert.equal(await outcomeOf(modelOf({ save: { actions } })), 'holds skippedActions')
  const settings: Record<string, AnyActorRef> = { size: 1 as never }
  assert.equal(await outcomeOf(modelOf({ save: { actions: () => tell(settings.misspelt) } })), 'violated')
})

test('a counter outside of the machine is named, with its line', async () => {
  let made = 0
  const nextId = () => `toast-${made++}`
  await assert.rejects(outcomeOf(modelOf({ show: { guard: () => true, actions: assign({ id: () => nextId() }) } })), {
    message: /it changes "made".*crypto\.randomUUID/,
    stack: /^.*\n.*application\.test\.\w+:\d+/,
  })
})

test('system.get finds the declared actors, and only their declared fields', async () => {
  const withRoot = (on: object, context: object = {}) =>
    modelOf(on).with({ nodes: { p: { system: { root: { context } } } } })
  const enter = [
    { guard: ({ context }: { context: { user?: string } }) => context.user, target: 'bad' },
    { actions: assign(({ system }) => ({ user: system.get('root').getSnapshot().context.user })) },
  ]
  assert.equal(await outcomeOf(withRoot({ enter }, { user: 'ann' })), 'violated')
  assert.equal(await outcomeOf(withRoot({ enter }, { user: null })), 'holds')
  await assert.rejects(outcomeOf(withRoot({ enter })), /reads root\.context\.user.*option system/)
  // Without the actor, XState would send the event to the machine itself, forever.
  const save = { type: 'save' }
  const actions = [
    sendTo(({ system }) => system.get('root'), save),
    ({ system }: Args) => system.get('root').send(save),
  ]
  const { verdict, assumed = [] } = await check(withRoot({ save: { actions } }), { threads: 1 })
  assert.equal(verdict, 'holds')
  assert.ok(assumed.some(({ kind }) => kind === 'outsideActors'))
})

test('a guard may not ask a name server', async (context) => {
  const server = createSocket('udp4').bind(0, '127.0.0.1')
  context.after(() => server.close())
  await once(server, 'listening')
  const resolver = new Resolver({ timeout: 10, tries: 1 })
  resolver.setServers([`127.0.0.1:${server.address().port}`])
  const guard = () => void resolver.resolve4('shop.test', () => {})
  await assert.rejects(outcomeOf(modelOf({ enter: { guard, target: 'bad' } })), /Using the network/)
})

test('a guard may not look up a host, but other code still may', async () => {
  for (const guard of [() => void lookup('localhost', () => {}), () => void promises.lookup('localhost')])
    await assert.rejects(outcomeOf(modelOf({ enter: { guard, target: 'bad' } })), /Using the network/)
  assert.ok((await promises.lookup('localhost')).address)
})

test('a step may not change the data of an outside actor, also not in a second check', async () => {
  const promote = ({ system }: Args) => {
    system.get('root').getSnapshot().context.user.isAdmin = true
    return {}
  }
  for (const actions of [promote, assign(promote as never)]) {
    const model = modelOf({ promote: { actions } }).with({
      nodes: { p: { system: { root: { context: { user: {} } } } } },
    })
    await assert.rejects(outcomeOf(model), /"promote".*changes the snapshot of "root"/)
    await assert.rejects(outcomeOf(model), /changes the snapshot of "root"/)
  }
})

test('an outside actor may not have the id of a node', () => {
  assert.throws(
    () => modelOf({ signIn }).with({ nodes: { p: { system: { p1: {} } } } }),
    /system\.p1 has the id of a node/,
  )
})
