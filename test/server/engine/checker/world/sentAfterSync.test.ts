/** XState sends after all actions of a step. If that is not the written order, the line of a verdict says so. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, enqueueActions, raise } from 'xstate'
import { broadcast, type Machines, protocol, send, sync } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { Macrosteps } from '../../../../../server/engine/semantics/machine/chart/macrosteps.js'
import { type Config, events, node, recorder } from '../../../../trap.js'

const write = assign({ saved: true })
const tell = send('b1', { type: 'told' })
const explicit = { crash: { max: 1, nodes: ['a'] }, storage: { sync: 'explicit' } } as const

/** The messages that the verdict names. */
async function named(config: object, faults: object = explicit): Promise<string[]> {
  const writer = node({ context: { saved: false }, ...config } as Config, { durable: ['saved'] })
  const model = protocol<Machines, string>({
    name: 'Order',
    nodes: { a: { ...writer, count: 2 }, b: recorder() },
    inputs: 'on' in config ? { a: events(1, 'go') } : {},
    faults,
    properties: ({ always }) => ({ short: always(({ b }) => b[0].context.heard.length < 9) }),
  })
  const { verdict, untested = [] } = (await check(model, { threads: 1 })).properties.short
  assert.equal(verdict, 'holds')
  return untested.flatMap((each) => (each.kind === 'sentAfterSync' ? each.name : []))
}

const onGo = (...actions: unknown[]) => ({ on: { go: { actions }, save: { actions: sync() }, all: {} } })
const enqueued = enqueueActions(({ enqueue }) => {
  for (const action of [tell, write, sync()]) enqueue(action as never)
})

const cases: Record<string, readonly [config: () => object, names: string[]]> = {
  'a send before the sync': [() => onGo(tell, write, sync()), ['told']],
  'a broadcast before the sync': [() => onGo(broadcast({ type: 'all' }), write, sync(), tell), ['all']],
  'enqueued actions': [() => onGo(enqueued), ['told']],
  'a sync on a raised event': [() => onGo(write, tell, raise({ type: 'save' })), ['told']],
  'the entry actions of the start': [() => ({ entry: [tell, write, sync()] }), ['told']],
  'a start that syncs first': [() => ({ entry: [write, sync(), tell] }), []],
  'a send after the sync': [() => onGo(write, sync(), tell), []],
  'a sync on an event to itself, which does follow the send': [() => onGo(write, tell, toSelf), []],
}
const toSelf = send(({ self }) => self.id, { type: 'save' })

for (const [title, [config, names]] of Object.entries(cases)) {
  test(`${title}: the verdict names ${names[0] ?? 'no message'}, also if steps are compiled`, async (t) => {
    assert.deepEqual(await named(config()), names)
    const { compilesAfter } = Macrosteps
    t.after(() => Object.assign(Macrosteps, { compilesAfter }))
    Macrosteps.compilesAfter = 0
    assert.deepEqual(await named(config()), names)
  })
}

test('the order is not mentioned if no crash can lose the write', async () => {
  for (const faults of [{ crash: explicit.crash }, { ...explicit, crash: { max: 1, nodes: ['b'] } }])
    assert.deepEqual(await named(onGo(tell, write, sync()), faults), [])
})
