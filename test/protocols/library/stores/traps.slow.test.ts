/** Traps for the locks and snapshots of a row store, for keys that expire, and for the faults of a queue. */
import {
  keyValueStore,
  messageQueue,
  rowStore,
  type TransactionIsolation,
} from '../../../../protocols/library/index.js'
import { synchronous } from '../../../../protocols/model/index.js'
import { trap } from '../../../trap.js'
import { calling, endingIn } from '../ends.js'
import { connected, type Db, db, faultless, sleep } from './models.js'

type Tables = Pick<Db, 'rows'>
const inTransaction = (work: (tables: Tables) => Promise<unknown>, isolation?: TransactionIsolation) => (client: Db) =>
  client.transaction(work, { isolation })
const read = async ({ rows }: Tables, id = 1, forUpdate = false) => (await rows.get(id, { forUpdate }))!.n
const write = async ({ rows }: Tables, id = 1, n = 1) => (await rows.update({ id }, { n }))[0].n
const twice = (run: (client: Db) => Promise<unknown>) => calling(db, [run, run])
const increment = (forUpdate: boolean) => async (tables: Tables) =>
  write(tables, 1, (await read(tables, 1, forUpdate)) + 1)

trap('by default, a transaction may lose an update', {
  ...twice(inTransaction(increment(false))),
  ...endingIn('1 1', '1 2', '2 1'),
})

trap('a row that is written twice with one value is outdated once', {
  ...calling(db, [
    inTransaction((tables) => write(tables).then(() => write(tables))),
    inTransaction((tables) => read(tables).then(() => read(tables)), 'repeatable read'),
  ]),
  ...endingIn('1 0', '1 1'),
})

trap('`forUpdate` waits for the other transaction', {
  ...twice(inTransaction(increment(true))),
  ...endingIn('1 2', '2 1'),
  holds: ({ quiescent }) => quiescent(({ api }) => api.every((each) => each.matches('idle'))),
})

trap('at repeatable read, the later of two writers fails', {
  ...twice(inTransaction(increment(false), 'repeatable read')),
  ...endingIn('1 2', '2 1', '1 40001', '40001 1'),
})

const readTwice = async (tables: Tables) => `${await read(tables)}${await read(tables)}`

trap('at read committed, each statement sees the latest commit', {
  ...calling(db, [inTransaction(readTwice), write]),
  ...endingIn('00 1', '01 1', '11 1'),
})

trap('at repeatable read, all statements see one snapshot', {
  ...calling(db, [inTransaction(readTwice, 'repeatable read'), write]),
  ...endingIn('00 1', '11 1'),
})

/** Each reads the row of the other, and writes its own. */
const skewing = (isolation: TransactionIsolation) =>
  calling(
    db,
    [1, 2].map((id) => inTransaction(async (tables) => write(tables, id, (await read(tables, 3 - id)) + 1), isolation)),
  )

trap('repeatable read allows write skew', { ...skewing('repeatable read'), ...endingIn('1 1', '1 2', '2 1') })

trap('serializable prevents write skew', {
  ...skewing('serializable'),
  ...endingIn('1 2', '2 1', '1 40001', '40001 1'),
})

trap('serializable may also fail transactions that share only a table', {
  ...calling(
    db,
    [1, 2].map((id) => inTransaction((tables) => write(tables, id), 'serializable')),
  ),
  ...endingIn('1 1', '1 40001', '40001 1'),
})

trap('an update that has waited tests its row again', {
  ...twice(inTransaction(async ({ rows }) => (await rows.update({ id: 1, n: 0 }, { n: 1 })).length)),
  ...endingIn('0 1', '1 0'),
})

trap('`skip locked` misses a row that another has locked', {
  ...twice(inTransaction(async ({ rows }) => (await rows.select({ id: 1 }, { forUpdate: 'skip locked' })).length)),
  ...endingIn('1 1', '0 1', '1 0'),
})

trap('`skip locked` also misses the row of a single statement', {
  ...calling(db, [write, async ({ rows }) => (await rows.select({ id: 1 }, { forUpdate: 'skip locked' })).length]),
  ...endingIn('1 1', '1 0'),
})

trap('single inserts may commit out of the order of their ids', {
  ...calling(db, [
    ...Array(2).fill(({ rows }: Db) => rows.insert({ n: 0 }).then(() => 'added')),
    async ({ rows }) => `[${(await rows.select({ id: { gt: 2 } })).map(({ id }) => id)}]`,
  ]),
  ...endingIn('added added []', 'added added [3]', 'added added [4]', 'added added [3,4]'),
})

trap('two updates lock their rows in any order, and may deadlock', {
  ...twice(async ({ rows }) => (await rows.update({}, { n: 1 })).length),
  ...endingIn('2 2', '2 40P01', '40P01 2'),
})

trap('a delete locks its rows in any order, and may deadlock with a transaction that keeps the order', {
  ...calling(db, [
    ({ rows }) => rows.delete({}).then(() => 'deleted'),
    inTransaction(async ({ rows }) => {
      for (const id of [1, 2]) await rows.get(id, { forUpdate: true })
      return 'locked'
    }),
  ]),
  ...endingIn('deleted locked', 'deleted 40P01', '40P01 locked'),
})

const users = rowStore<{ users: { id: number; name: string } }>({ users: [] }, { unique: { users: ['name'] } })
const signUp = (client: ReturnType<typeof users.client>) =>
  client.transaction(async ({ users }) => (await users.insert({ name: 'Ann' })).name)

trap('an insert waits for another with the same key, and then fails', {
  ...calling(users, [signUp, signUp]),
  ...endingIn('Ann 23505', '23505 Ann'),
})

trap('a transaction that throws is rolled back', {
  ...calling(db, [
    (client) =>
      client
        .transaction((tables) => write(tables).then(() => Promise.reject(new Error('no'))))
        .catch(() => read(client)),
  ]),
  ...endingIn('0'),
})

trap('the crash of a client rolls its transaction back', {
  ...calling(db, [inTransaction((tables) => write(tables, 1).then(() => write(tables, 2)))]),
  network: connected,
  faults: { crash: { max: 1, nodes: ['api'], restart: false } },
  impossible: ({ store: [store] }) => store.context.tables.rows[0].n !== store.context.tables.rows[1].n,
})

const cache = keyValueStore()
type Cache = ReturnType<typeof cache.client>
const claim = async (client: Cache) => String(await client.set('lock', 1, { NX: true, PX: 10 }))

trap('a lock that expires may be given to both', {
  ...calling(cache, [claim, claim]),
  ...endingIn('OK OK', 'OK null', 'null OK'),
})

trap('a key that is set again loses its expiry', {
  ...calling(cache, [
    (client) =>
      claim(client)
        .then(() => client.set('lock', 2))
        .then(() => client.get('lock'))
        .then(String),
  ]),
  ...endingIn('2'),
})

trap('with a timing, a key lives for its seconds', {
  ...calling(cache, [
    (client) =>
      client
        .set('key', 1, { EX: 1 })
        .then(() => sleep(500))
        .then(() => client.get('key'))
        .then(String),
  ]),
  timing: synchronous({ delta: 0 }),
  ...endingIn('1'),
})

trap('only one compares a missing key and sets it', {
  ...calling(
    cache,
    [1, 2].map((n) => (client: Cache) => client.compareAndSet('key', null, String(n))),
  ),
  ...endingIn('true false', 'false true'),
})

const queue = (options: object = faultless) => messageQueue({ messages: ['x'], ...options })
type Queue = ReturnType<ReturnType<typeof queue>['client']>
const polled = async (client: Queue) => (await client.poll())?.body ?? 'nothing'

trap('a queue delivers in any order', {
  ...calling(queue({ ...faultless, messages: ['x', 'y'] }), [polled]),
  ...endingIn('x', 'y'),
})

trap('by default, a poll may miss a message', { ...calling(queue({}), [polled]), ...endingIn('x', 'nothing') })

trap('a message comes again after its timeout', {
  ...calling(queue(), [(client) => client.receive().then(() => polled(client))]),
  ...endingIn('x', 'nothing'),
})

trap('by default, a message may come again after it was deleted', {
  ...calling(queue({}), [
    (client) =>
      client
        .receive()
        .then(({ ack }) => ack())
        .then(() => polled(client)),
  ]),
  ...endingIn('x', 'nothing'),
})

trap('by default, a message may come again while it is hidden', {
  ...calling(queue({}), [(client) => client.receive().then(() => polled(client))]),
  timing: synchronous({ delta: 0 }),
  ...endingIn('x', 'nothing'),
})

trap('an old receipt may or may not delete its message', {
  ...calling(queue(), [
    async (client) => {
      const first = await client.receive()
      await client.receive()
      await first.ack()
      return polled(client)
    },
  ]),
  ...endingIn('x', 'nothing'),
})
