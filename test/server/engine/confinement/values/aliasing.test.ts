/** Aliases and holes mean what they mean in JavaScript, together with messages, timers, crashes and reductions. */
import assert from 'node:assert/strict'
import { produce } from 'immer'
import { assign, createMachine, enqueueActions, type MachineContext } from 'xstate'
import { protocol, reply, send, steady, sync, workload } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { changesInPlace } from '../../../../../server/engine/confinement/values/inPlace/writers.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../../effort.js'
import { type Condition, events, node, trap } from '../../../../trap.js'

const does = (change: (args: MachineContext) => unknown) => ({ actions: enqueueActions(change as never) as never })

const at =
  (test: (context: MachineContext) => boolean): Condition =>
  ({ a: [a] }) =>
    test(a.context)

trap('`every` and `filter` skip a hole in a log, but not `undefined`', {
  nodes: {
    a: node({
      context: () => ({ log: [] }),
      on: {
        gap: does(({ context }) => (context.log[1] = 'b')),
        blank: does(({ context }) => (context.log = [undefined, 'b'])),
        serve: does(({ context }) => (context.served = context.log.every(Boolean) && context.log.length)),
      },
    }),
  },
  inputs: { a: events(1, 'gap', 'blank', 'serve') },
  possible: [
    at(({ served }) => served === 2),
    at(({ served }) => served === false),
    at(({ log }) => log.filter(() => true).length === 1),
  ],
})

trap('a message keeps its holes, and its equal parts are separate', {
  nodes: {
    a: node({
      context: () => ({ log: [], pending: [], slots: [] }),
      on: {
        state: does(({ context, event }) => Object.assign(context, event)),
        write: does(({ context }) => context.log.push('x')),
      },
    }),
    b: node({ entry: send('a1', { type: 'state', log: [], pending: [], slots: new Array(1) }) }),
  },
  inputs: { a: events(1, 'write') },
  possible: at(({ log, slots }) => log.length + slots.length === 2),
  impossible: at(({ pending, slots }) => pending.length > 0 || 0 in slots),
})

const indexing = {
  context: () => ({ log: [], index: new Map() }),
  on: {
    write: does(({ context, event, enqueue }) => {
      const entry = { acks: new Set() }
      context.log.push(entry)
      context.index.set(event.from, entry)
      enqueue(sync())
      enqueue(reply({ type: 'copy' }))
    }),
    ack: does(({ context, event }) => {
      context.index.get(event.from)?.acks.add(event.from)
      context.index.delete(event.from)
    }),
  },
}
const writer = { entry: send('a1', { type: 'write' }), on: { copy: { actions: reply({ type: 'ack' }) } } }

for (const [name, faults, options] of [
  ['without faults', {}, {}],
  ['after a crash', { crash: { max: 1, nodes: ['a'] } }, {}],
  ['after a crash in a step', { crash: { max: 1, nodes: ['a'], midStep: true } }, {}],
  ['after a lost write', { crash: { max: 1, nodes: ['a'] }, storage: { sync: 'explicit' } }, {}],
  ['with symmetry', { crash: { max: 1, nodes: ['a'] } }, { reductions: { symmetry: ['b'] } }],
] as const) {
  trap(`an entry of a log is the entry of its index, ${name}`, {
    nodes: { a: node(indexing, { durable: ['log', 'index'] }), b: node(writer, { count: 2 }) },
    faults,
    options,
    possible: at(({ log, index }) => log.length === 2 && index.size === 0),
    impossible: at(({ log, index }) => log.filter(({ acks }) => acks.size === 0).length !== index.size),
  })
}

trap('a timer holds the very entry that is in the log', {
  nodes: {
    a: node({
      context: () => ({ log: [{ n: 0 }, { n: 0 }] }),
      on: {
        arm: does(({ context, enqueue }) => enqueue.raise({ type: 'due', entry: context.log[0] }, { delay: 10 })),
        count: does(({ context }) => context.log[0].n++),
        due: does(({ event }) => (event.entry.n += 10)),
      },
    }),
  },
  inputs: { a: [...events(2, 'arm'), ...events(1, 'count')] },
  possible: at(({ log }) => log[0].n === 21),
  impossible: at(({ log }) => log[1].n > 0),
})

trap('a timer whose event is changed in place passes no obligation to the next one', {
  nodes: {
    a: node({
      context: () => ({ job: {} }),
      entry: enqueueActions(({ enqueue }) => enqueue.raise({ type: 'renew' })),
      on: {
        renew: {
          guard: ({ context }) => !context.isBusy,
          ...does(({ context, enqueue }) => {
            context.isBusy = context.job.isOld === false
            context.job.isOld = true
            context.job = { isOld: false }
            enqueue.raise({ type: 'due', job: context.job }, { delay: 10 })
          }),
        },
        due: does(({ context, event }) => (event.job.isOld ? (context.isBusy = false) : (context.isDone = true))),
      },
    }),
  },
  inputs: { a: events('unbounded', 'renew') },
  violated: ({ eventually }) => eventually(at(({ isDone }) => isDone === true)),
})

test('a comparison with a constant that an input brings is refused, as it is without changes in place', async () => {
  const admin = { level: 1 }
  const enter = does(({ context, event }) => (context.isAdmin = event.role === admin))
  const inputs = { a: [{ event: { type: 'enter', role: admin }, max: 1 }] }
  const nodes = { a: node({ context: () => ({}), on: { enter } }) }
  await assert.rejects(check(protocol({ name: 'roles', nodes, inputs })), /identity/)
})

longTest('an alias lasts until the first change in place, however late that comes', async () => {
  const a = node({
    context: () => ({ n: 0, rows: [...Array(2).fill([]), []] }),
    on: {
      tick: [
        { guard: ({ context }) => context.n === 20_001, ...does(({ context }) => context.rows[0].push(context.n++)) },
        { actions: assign({ n: ({ context }) => context.n + 1 }) },
      ],
    },
  })
  const seen = new Set<string>()
  const late = protocol({
    name: 'late',
    nodes: { a },
    properties: ({ always }) => ({ any: always(({ a }) => seen.add(a[0].context.rows.join('|')).size > 0) }),
  })
  const load = workload.open({ to: 'a', arrivals: steady(1000), event: { type: 'tick' } })
  await simulate(late, { duration: 20_010, workload: load, threads: 1 })
  assert.deepEqual([...seen], ['||', '20001|20001|'])
})

test('the source of a machine shows whether it changes what it is given', () => {
  const append = (log, entry) => log.push(entry)
  const samples: number[] = []
  const writes = (change) => changesInPlace(createMachine({ entry: assign(change) }), undefined)
  for (const change of [
    ({ context }) => context.n++,
    ({ context: { log } }) => log.sort(),
    ({ context }) => append(context.log, 1),
    ({ context }) => delete context.table.a,
    ({ context }) => context.index.get(1)?.acks.add('a'),
    ({ context }) => [...context.log][0].n++,
    ({ context }) => Object.values<{ n: number }>(context.table).map((row) => row.n++),
    ({ context, event }) => Object.assign(context.table, event.table),
  ])
    assert.ok(writes(change), String(change))
  for (const change of [
    ({ context }) => append([...context.log], 1),
    ({ context }) => ({ ...context, log: [] as number[] }).log.push(1),
    ({ context: { log }, event: { id } }) => [...log, id].sort(),
    ({ context }) => samples.push(context.n),
    ({ context }) => new Set(context.votes).add('a').add('b'),
    ({ context }) => context.log.map(Number).sort(),
    ({ context }) => structuredClone(context).log[0].n++,
    ({ context }) => context.log.reduce((all, each) => all.set(each, 1), new Map()),
    ({ context }) => produce(context, (draft) => void draft.n++),
    ({ context: { log, ...rest } }) => Object.assign(rest, { size: log.length }),
  ])
    assert.ok(!writes(change), String(change))
  const actions = { count: ({ context }) => context.n++ }
  const withEntry = (entry) => changesInPlace(createMachine({ entry }, { actions }), undefined)
  assert.deepEqual([[], 'count', enqueueActions(({ enqueue }) => enqueue('count'))].map(withEntry), [false, true, true])
})
