/** A step is reused only for contexts that agree in all that it depends on. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { inspect } from 'node:util'
import { enqueueActions, type MachineContext } from 'xstate'
import { choose, protocol, send } from '../../../../protocols/model/index.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { check } from '../../../../server/engine/checker/check.js'
import { reuseStepsAtOnce } from '../../../oracles/twin/stepping.js'
import { type Condition, events, node, trap } from '../../../trap.js'

type OfContext = (context: MachineContext) => unknown

const does = (change: OfContext) => ({ actions: enqueueActions(({ context }) => void change(context)) as never })

const at =
  (test: OfContext): Condition =>
  ({ a: [a] }) =>
    Boolean(test(a.context))

const firstContext = () => ({ zero: 0, list: [undefined], table: {}, row: { n: 0 }, set: new Set(), result: false })

/** In the first context, `go` finds `false`. After the change, it must find `true`. */
const differences: Record<string, readonly [change: OfContext, find: OfContext]> = {
  'a field deep inside': [({ row }) => row.n++, ({ row }) => row.n === 1],
  'the sign of zero': [(context) => (context.zero = -0), ({ zero }) => Object.is(zero, -0)],
  'a key whose value is undefined': [({ table }) => (table.key = undefined), ({ table }) => 'key' in table],
  'a hole': [({ list }) => delete list[0], ({ list }) => !(0 in list)],
  'the kind of a container': [(context) => (context.table = []), ({ table }) => Array.isArray(table)],
  'a list of keys': [({ table }) => (table.key = 1), ({ table }) => Object.keys(table).length > 0],
  'an item of a Set': [({ set }) => set.add(1), ({ set }) => set.has(1)],
  'what inspect shows': [({ row }) => row.n++, ({ row }) => inspect(row).includes('1')],
  'an alias': [(context) => (context.table = context.row), ({ table, row }) => table === row],
  'an object that it freezes': [({ row }) => row.n++, ({ row }) => Object.freeze(row).n === 1],
}

describe('steps that are reused at once', () => {
  let end: () => void
  before(() => {
    end = reuseStepsAtOnce()
  })
  after(() => end())

  for (const [name, [change, find]] of Object.entries(differences))
    trap(`a reused step depends on ${name}`, {
      nodes: {
        a: node({
          context: firstContext,
          on: { go: does((context) => (context.result = find(context))), change: does(change) },
        }),
      },
      inputs: { a: events(1, 'go', 'change') },
      possible: at(({ result }) => result),
    })

  trap('a reused step replaces a whole object', {
    nodes: {
      a: node({
        context: () => ({ row: { n: 0, m: 0 }, isReset: false }),
        on: {
          reset: does((context) => {
            context.row = { n: 1, m: 0 }
            context.isReset = true
          }),
          change: does((context) => context.isReset || context.row.m++),
        },
      }),
    },
    inputs: { a: events(1, 'reset', 'change') },
    impossible: at(({ row, isReset }) => isReset && row.m > 0),
  })

  trap('a reused step sends the object that the context has', {
    nodes: {
      a: node({
        context: firstContext,
        on: {
          tell: { actions: send('b1', ({ context }: MachineContext) => ({ type: 'told', row: context.row })) },
          change: does(({ row }) => row.n++),
        },
      }),
      b: node({
        on: { told: { guard: ({ event }) => event.row.n === 1, target: '.told' } },
        initial: 'idle',
        states: { idle: {}, told: {} },
      }),
    },
    inputs: { a: events(1, 'tell', 'change') },
    possible: ({ b: [b] }) => b.matches('told'),
  })

  trap('a reused step has all its outcomes', {
    nodes: {
      a: node({
        context: firstContext,
        on: {
          pick: does(({ row }) => (row.n = choose(1, 2))),
          change: does((context) => context.row.n || context.zero++),
        },
      }),
    },
    inputs: { a: events(1, 'pick', 'change') },
    possible: [1, 2].map((n) => at(({ row, zero }) => row.n === n && zero === 1)),
  })

  test('the machine runs once for all contexts that agree in what it reads', async () => {
    const ids = Array.from({ length: 10 }, (_, id) => id)
    const flip = enqueueActions(({ context, event }: MachineContext) => {
      context.lamps[event.id].isOn = !context.lamps[event.id].isOn
    })
    const lamps = protocol({
      name: 'Lamps',
      nodes: {
        a: node({
          context: () => ({ lamps: ids.map(() => ({ isOn: false })) }),
          on: { flip: { actions: flip as never } },
        }),
      },
      inputs: { a: ids.map((id) => ({ event: { type: 'flip', id }, max: 'unbounded' as const })) },
      properties: ({ always }) => ({ all: always(({ a: [a] }) => a.context.lamps.length === ids.length) }),
    })
    const before = workDone.xstateRuns
    const { verdict, statistics } = await check(lamps, { threads: 1, reductions: 'none' })
    assert.deepEqual([verdict, statistics.distinct], ['holds', 2 ** ids.length])
    assert.ok(
      workDone.xstateRuns - before < statistics.generated / 10,
      `${workDone.xstateRuns - before} steps have run.`,
    )
  })
})
