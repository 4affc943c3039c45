/** A verdict that may depend on the order or the digits of generated ids is `unknown`, however the code is written. */
import assert from 'node:assert/strict'
import nodeCrypto, { createHash, randomBytes, randomInt, randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { assign, createMachine, emit } from 'xstate'
import { broadcast, check, fromAsync, protocol, service } from '../../../../../server/api.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are written as in a cell without types
type Any = any

/** The types of Node.js that VS Code has lack it. */
const randomUUIDv7 = (): string => (nodeCrypto as Any).randomUUIDv7()

async function verdictsOf(machine: Any, count: number, max: number, more = (_: Any): object => ({})): Promise<string> {
  const { properties } = await check(
    protocol({
      name: 'Ids',
      nodes: { n: { machine, count } },
      inputs: { n: [{ event: { type: 'go' }, max }] },
      properties: (make: Any) => ({ sound: make.noUnhandledError(), ...more(make) }),
    } as Any),
    { threads: 1 },
  )
  const isFixed = ({ untested = [] }: Any) => untested.some(({ kind }: Any) => kind === 'fixedValue')
  return Object.values<Any>(properties)
    .map((each) => (isFixed(each) ? `${each.verdict} by ids` : each.verdict))
    .join()
}

/** Each node sends a new id to the other one, which notes `judge(mine, theirs)`. */
const bidding = (make: () => unknown, judge: (mine: Any, theirs: Any) => unknown) =>
  createMachine({
    context: { mine: null, result: null },
    on: {
      go: {
        guard: ({ context }: Any) => context.mine === null,
        actions: [assign({ mine: make }), broadcast(({ context }: Any) => ({ type: 'bid', id: context.mine }))],
      },
      bid: {
        guard: ({ context }: Any) => context.mine !== null,
        actions: assign({ result: ({ context, event }: Any) => judge(context.mine, event.id) }),
      },
    },
  } as Any)

const doing = (actions: Any) => createMachine({ context: () => ({ ids: [], table: {} }), on: { go: { actions } } })
const collecting = (make = (): unknown => randomUUID()) =>
  doing([
    assign({ ids: ({ context }: Any) => [...context.ids, make()] }),
    emit(({ context }: Any) => ({ type: 'made', id: context.ids.at(-1) })),
  ])

const makers = {
  uuid: () => randomUUID(),
  timeBased: () => randomUUIDv7(),
  prefixed: () => `order-${randomUUID()}`,
  short: () => randomUUID().slice(0, 8).toUpperCase(),
  hashed: () => createHash('sha256').update(randomUUID()).digest('hex'),
  base64: () => randomBytes(12).toString('base64url'),
  bytes: () => randomBytes(8),
  integer: () => randomInt(2 ** 40),
}

for (const [name, make] of Object.entries(makers))
  test(`${name} ids may be copied and tested for equality, but their order decides`, async () => {
    const isSame = (mine: Any, theirs: Any) => [String(mine) === String(theirs), { mine, theirs }]
    assert.equal(await verdictsOf(bidding(make, isSame), 2, 2), 'holds')
    assert.equal(
      await verdictsOf(
        bidding(make, (mine, theirs) => mine < theirs),
        2,
        2,
      ),
      'unknown by ids',
    )
  })

test('the order and the digits of ids decide, however they are read', async () => {
  const firstKey = (table: object) => {
    let first = '~'
    for (const key in table) if (key < first) first = key
    return first
  }
  for (const judge of [
    (mine: string, theirs: string) => [mine, theirs].sort(),
    (mine: string, theirs: string) => (mine.localeCompare(theirs) < 0 ? 'leader' : 'backup'),
    (mine: string, theirs: string) => Object.entries({ [mine]: 1, [theirs]: 2 }).sort()[0][1],
    (mine: string, theirs: string) => firstKey({ [mine]: 1, [theirs]: 2 }),
    (mine: string) => Number.parseInt(mine.slice(0, 2), 16) % 3,
    (mine: string) => `shard${createHash('sha1').update(mine).digest()[0] % 4}`,
    (mine: string) => mine[0] === 'a',
  ])
    assert.equal(await verdictsOf(bidding(makers.uuid, judge), 2, 2), 'unknown by ids', String(judge))
})

test('ids may be keys and name children, and the time-based ids of one node ascend', async () => {
  const child = createMachine({})
  for (const actions of [
    assign({ table: ({ context }: Any) => ({ ...context.table, [randomUUID()]: Object.keys(context.table).length }) }),
    assign({ ids: ({ context, spawn }: Any) => [...context.ids, spawn(child, { id: randomUUID() })] }),
    assign({ ids: ({ context }: Any) => [...context.ids, randomUUIDv7()].sort() }),
    ({ context }: Any) => {
      const job = { id: randomUUID() }
      context.table[job.id] = job
      context.ids.push(job)
    },
  ])
    assert.equal(await verdictsOf(doing(actions), 1, 3), 'holds', String(actions))
})

test('a handler may keep ids in a service and in its own module, but their order decides', async () => {
  const db = service(
    { holder: '' },
    {
      swap(state, id: string) {
        const before = state.holder
        state.holder = id
        return before
      },
    },
  )
  for (const [judge, verdict] of [
    [(mine: string, other: string) => mine === other, 'holds'],
    [(mine: string, other: string) => mine < other, 'unknown'],
  ] as const) {
    const seen = new Set<string>()
    const handler = async ({ db }: Any) => {
      const id = makers.base64()
      seen.add(id)
      const other = await db.swap(id)
      return [seen.has(other), seen.has(id), judge(id, other)]
    }
    const model = protocol({
      name: 'Handler',
      nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, handler, { atStart: true }), count: 2 } },
      properties: ({ noUnhandledError }) => ({ sound: noUnhandledError() }),
    })
    assert.equal((await check(model, { threads: 1 })).verdict, verdict)
  }
})

test('a property or a monitor that orders ids is unknown, and the others are not', async () => {
  const idsOf = ({ n }: Any): string[] => n[0].context.ids
  const watching = (isBad: (last: string, id: string) => boolean) =>
    createMachine({
      context: { last: '' },
      initial: 'good',
      states: {
        good: {
          on: {
            made: [
              {
                guard: ({ context, event }: Any) => context.last !== '' && isBad(context.last, event.id),
                target: 'bad',
              },
              { actions: assign({ last: ({ event }: Any) => event.id }) },
            ],
          },
        },
        bad: { tags: 'violation' },
      },
    } as Any)
  const properties = ({ always, monitor }: Any) => ({
    falling: always((state: Any) => !(idsOf(state)[0] < idsOf(state)[1])),
    distinct: always((state: Any) => new Set(idsOf(state)).size === idsOf(state).length),
    seenFalling: monitor(watching((last, id) => last < id)),
    seenDistinct: monitor(watching((last, id) => last === id)),
  })
  assert.equal(await verdictsOf(collecting(), 1, 2, properties), 'holds,unknown by ids,holds,unknown by ids,holds')
})
