/** A stand-in behaves as the real client on a real server does: in its results, settings, pools and races. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { inspect } from 'node:util'
import { currentRun } from '../../../../protocols/drivers/driver.js'
import { postgres, standIn, withDrivers } from '../../../../protocols/drivers/index.js'
import type { Connector } from '../../../../protocols/drivers/postgres/clients/connection.js'
import { postgresJs } from '../../../../protocols/drivers/postgres/clients/postgresJs.js'
import { loadFromProject } from '../../../../protocols/drivers/project.js'
import { check } from '../../../../server/api.js'
import { Postgres } from '../../library/stores/postgres.js'
import { clientsFolder, importClient, projectWith } from '../clients.js'
import { subject } from './judge.js'
import { type Client, endsOf, running, useTestClients } from './models.js'

useTestClients()

const schema = `
  create type mood as enum ('good', 'bad');
  create table thing (
    id int primary key, big_number bigint, price numeric(6, 2) check (price > 0), is_new boolean not null default true,
    at timestamptz, data jsonb, bytes bytea, tags text[], moods mood[], parent int references thing,
    twice int generated always as (id * 2) stored)`

const thing = {
  id: 1,
  big_number: '9007199254740993',
  price: 1.005,
  at: new Date(1e12),
  data: { text: 'a "b" \\ (c), 한' },
  bytes: Buffer.from([0, 255]),
  tags: ['x,"y"', '', '\\'],
  moods: ['bad'],
}

/** Notes results, and the fields of errors. */
function recorder(keys: string[]): { note(result: unknown): Promise<void>; text(): string } {
  const notes: unknown[] = []
  const fieldsOf = (error: Client) => ['name', 'code', 'message', ...keys].map((key) => error[key])
  return {
    note: async (result) => void notes.push(await Promise.resolve(result).catch(fieldsOf)),
    text: () => inspect(notes, { depth: null }),
  }
}

async function withPg(pg: Client, url: string): Promise<string> {
  const { note, text } = recorder(['detail', 'schema', 'table', 'column', 'constraint'])
  const pool = new pg.Pool({ connectionString: url })
  const shown = ({ command, rowCount, rows, fields }: Client) => [
    command,
    rowCount,
    rows,
    fields.map((each: Client) => each.name),
  ]
  const query = (...args: unknown[]) => note(pool.query(...args).then(shown))
  const columns = Object.keys(thing)
  await query(
    `insert into thing (${columns}) values (${columns.map((_, at) => `$${at + 1}`)}) returning *`,
    Object.values(thing),
  )
  await query({
    text: 'select id, id, tags from thing where id = any($1)',
    values: [[1]],
    rowMode: 'array',
    name: 'all',
  })
  await query({ text: 'select price from thing for update', types: { getTypeParser: () => Number } })
  for (const values of [
    [1, true, null],
    [2, null, null],
    [2, true, 9],
    ['x', true, null],
    [2, true, 1],
  ])
    await query('insert into thing (id, is_new, parent) values ($1, $2, $3)', values)
  await query('update thing set price = 0 where id = 2')
  await query('delete from thing where id = 1')
  await query('insert into thing (id) values (1), (1) on conflict (id) do update set price = excluded.twice')
  await query('with gone as (delete from thing where id = 2 returning *) select twice, is_new from gone')
  await note(
    new Promise((resolve) => pool.query('select 1 as n', (_: unknown, result: Client) => resolve(result.rows))),
  )
  const client = await pool.connect()
  for (const text of ['begin', 'select 1 / 0', 'select 1', 'commit', '']) await note(client.query(text).then(shown))
  await note(client.query('select 1 / 0').catch((error: unknown) => error instanceof pg.DatabaseError))
  client.release()
  await pool.end()
  return text()
}

async function withPostgresJs(postgres: Client, url: string): Promise<string> {
  const { note, text } = recorder(['detail', 'schema_name', 'table_name', 'constraint_name'])
  const sql = postgres(url, { transform: postgres.camel, onnotice() {} })
  const shown = (result: Client) => [result.command, result.count, [...result]]
  const query = (made: Client) => note(made.then(shown))
  await query(sql`insert into thing ${sql(thing)} returning *`)
  await query(
    sql`select ${sql(['id', 'bigNumber'])} from ${sql('thing')} where id in ${sql([1, 2])} ${sql`and is_new = ${true}`}`,
  )
  await query(sql`update thing set data = ${sql.json([1])} returning id, data`.values())
  await query(sql.unsafe('select at from thing where at = $1', [thing.at]))
  await query(sql`insert into thing (id) values (${1})`)
  await note(sql`select ${undefined}`)
  const insert = (on: Client, id: number) => on`insert into thing (id) values (${id})`
  await note(
    sql.begin('isolation level serializable', async (tx: Client) => {
      await note(tx.savepoint((inner: Client) => [insert(inner, 2), insert(inner, 1)]))
      return (await insert(tx, 3)).count
    }),
  )
  await note(sql.begin((tx: Client) => insert(tx, 1).catch(() => 'caught')))
  const reserved = await sql.reserve()
  await query(reserved`select id from thing order by id`)
  reserved.release()
  await sql.end()
  return text()
}

test('pg and Postgres.js 3 and 4 give the same results and errors as their stand-ins', async (context) => {
  const db = await postgres({ schema })
  const real = await Postgres.started(context, { ...subject, schema, reset: 'truncate thing' })
  const connector = () => currentRun('postgres').clients.db as Connector
  // Prisma's command line brings version 3.
  const third = join(clientsFolder(), 'node_modules/prisma/node_modules/postgres')
  assert.match(Object(loadFromProject(join(third, 'package.json'))).version, /^3\./)
  for (const name of ['pg', 'postgres', third]) {
    const exports: Client = loadFromProject(name)
    const [use, ours] =
      name === 'pg' ? [withPg, standIn(db, name)] : [withPostgresJs, postgresJs(connector, exports, name)]
    await real.reset()
    const { url } = real
    const expected = await use(exports.default ?? exports, url)
    assert.equal((await endsOf(running(db, () => use(ours, url)))).ends.join(), expected, name)
  }
})

const counters = `
  create table counter (id int primary key, n int, at timestamptz default now(), rounded timestamptz(3) default now());
  insert into counter values (1, 0);
  create table account (id int primary key, email text unique);
  create table seat (id serial primary key, during int4range, exclude using gist (during with &&));
  create table room (during int4range, exclude using gist (during with &&));
  create table token (id uuid default gen_random_uuid())`

async function clientsOf(...more: string[]) {
  const db = await postgres({ schema: [counters, ...more] })
  const [pg, postgresJs]: Client[] = [standIn(db, 'pg'), Object(standIn(db, 'postgres')).default]
  const once = (run: () => Promise<unknown>) => endsOf(running(db, run, { now: 1_800_000_000_001 }))
  const twice = async (run: () => Promise<unknown>) =>
    (await endsOf(running(db, () => run().then(() => 'ok'), { count: 2, now: 0 }))).ends
  return { db, pg, postgresJs, once, twice }
}

const increment = 'update counter set n = n + 1'

test('another row may come between the search for a conflict and the entry into an index', async () => {
  const { pg, twice } = await clientsOf()
  const pool = new pg.Pool()
  const racing = (text: string) => twice(() => pool.query(text))
  const insert = "insert into account values (1, 'a') on conflict"
  assert.deepEqual(await racing(`${insert} (id) do update set email = 'a'`), ['23505 ok', 'ok ok'])
  assert.deepEqual(await racing(`${insert} (email) do nothing`), ['23505 ok', 'ok ok'])
  assert.deepEqual(await racing(`${insert} do nothing`), ['ok ok'])
  for (const table of ['seat', 'room']) {
    const book = `insert into ${table} (during) values ('[1,5)')`
    assert.deepEqual(await racing(book), ['23P01 ok', '40P01 ok'])
    assert.deepEqual(await racing(`${book} on conflict do nothing`), ['ok ok'])
  }
})

test('a connection starts with the settings of its options, or the report names them', async () => {
  const { db, pg, postgresJs, twice } = await clientsOf()
  const cases: [object, string][] = [
    [{ options: '-c default_transaction_isolation=repeatable\\ read' }, '40001 ok'],
    [{ connectionString: 'postgres:///shop?lock_timeout=5' }, '55P03 ok'],
    [{ statement_timeout: 5 }, '57014 ok'],
  ]
  for (const [options, end] of cases) {
    const pool = new pg.Pool(options)
    assert.deepEqual(await twice(() => pool.query(increment)), [end, 'ok ok'])
  }
  const sql = postgresJs({ connection: { default_transaction_isolation: 'serializable' } })
  const adding = (tx: Client) => tx.unsafe(increment)
  assert.deepEqual(await twice(() => sql.begin(adding)), ['40001 ok', 'ok ok'])
  assert.deepEqual(await twice(() => sql.begin('isolation level read committed', adding)), ['ok ok'])

  const properties = ({ eventually }: Client) => ({
    ends: eventually(({ api }: Client) => api[0].context.result === 'ok'),
  })
  const ignores = async (pool: Client) =>
    (await check(running(db, () => pool.query('select 1').then(() => 'ok')).with({ properties } as never))).verdict ===
    'unknown'
  assert.equal(await ignores(new pg.Pool({ options: '-c timezone=UTC' })), false)
  assert.equal(await ignores(new pg.Pool().on('connect', () => {})), false)
  assert.equal(await ignores(new pg.Pool().on('connect', (client: Client) => client.query('select 1'))), true)
  assert.equal(await ignores(new pg.Pool({ query_timeout: 5 })), false)
  for (const options of [{ onConnect() {} }, { options: '--search-path=shop' }])
    assert.equal(await ignores(new pg.Pool(options)), true)
})

test('a connection starts with the settings of the schema, or the report names them', async () => {
  const { db, pg, twice } = await clientsOf(`
    alter database shop set default_transaction_isolation = 'repeatable read';
    alter role all set default_transaction_isolation = 'read committed';
    alter role current_user set default_transaction_read_only = on; alter role current_user reset all;
    alter role anon set lock_timeout = '1s';
    do $$ begin execute format('alter database %I set timezone = ''Asia/Seoul''', current_database()); end $$`)
  const pool = new pg.Pool()
  assert.deepEqual(await twice(() => pool.query(increment)), ['40001 ok', 'ok ok'])
  const { assumed = [] } = await check(running(db, () => pool.query('select 1').then(() => 'ok')))
  const names = assumed.flatMap((each) =>
    each.kind === 'ignoredSettings' || each.kind === 'ormTimeouts' ? each.names : [],
  )
  assert.deepEqual(names.sort(), ['lock_timeout of the role anon', 'timezone'])
})

test('a run waits for a free connection', async () => {
  const { db, pg, postgresJs, once } = await clientsOf()
  const knex: Client = await withDrivers({ db }, async () => {
    const { default: make } = await importClient('knex')
    return make({ client: 'pg', connection: {}, version: '17', pool: { min: 0, max: 1 } })
  })
  const [single, double, sql] = [new pg.Pool({ max: 1 }), new pg.Pool({ max: 2 }), postgresJs({ max: 1 })]
  const reading = (query: (text: string) => Promise<Client>) =>
    once(async () => {
      const [, read] = await Promise.all([query(increment), query('select n from counter')])
      return (read.rows ?? read)[0].n
    })
  for (const [client, method] of [
    [single, 'query'],
    [sql, 'unsafe'],
    [knex, 'raw'],
  ]) {
    assert.deepEqual((await reading((text) => client[method](text))).ends, ['1'], method)
  }
  assert.deepEqual((await reading((text) => double.query(text))).ends, ['0', '1'])

  const nested = (pool: Client) => () => pool.connect().then(() => pool.query('select 1'))
  const impatient = nested(new pg.Pool({ max: 1, connectionTimeoutMillis: 5 }))
  assert.deepEqual((await once(() => impatient().catch(String))).ends, [
    'Error: timeout exceeded when trying to connect',
  ])
  await assert.rejects(once(nested(single)), /hangs before its first call.*a connection of a pool of 1/)
})

test('a client that nobody connects hangs, and one that a run has ended serves no other', async () => {
  const { db, pg, once } = await clientsOf()
  const client = new pg.Client()
  await assert.rejects(
    once(() => client.query(increment)),
    /hangs before its first call.*connect\(\) of a PostgreSQL client/,
  )
  async function use(): Promise<string> {
    await client.connect()
    await client.query(increment)
    return client.end().then(() => 'ok')
  }
  const again = running(db, () => use().catch(String)).with({ inputs: { api: [{ event: { type: 'go' }, max: 1 }] } })
  const { ends } = await endsOf(again)
  assert.deepEqual(ends, ['Error: Client has already been connected. You cannot reuse a client.', 'ok'])
})

test('two addresses are one database only if its option says so', async () => {
  const { pg, postgresJs, once } = await clientsOf()
  const primary = new pg.Pool({ host: 'primary', database: 'shop' })
  const reading = (query: (text: string) => Promise<unknown>) => () =>
    primary
      .query(increment)
      .then(() => query('select n from counter'))
      .then(() => 'ok')
  const [same, replica] = [postgresJs('postgres://ann:secret@primary:5432/shop'), postgresJs('postgres://replica/shop')]
  assert.deepEqual((await once(reading(same.unsafe))).ends, ['ok'])
  await assert.rejects(once(reading(replica.unsafe)), /addresses: \['primary:5432\/shop', 'replica:5432\/shop'\]/)
  const db = await postgres({ schema: counters, addresses: ['primary:5432/shop', 'replica:5432/shop'] })
  assert.deepEqual((await endsOf(running(db, reading(replica.unsafe)))).ends, ['ok'])
})

test('a package that needs more of pg than the stand-in has is refused by its name', async () => {
  const { pg, once } = await clientsOf()
  const folder = projectWith({
    'lib/node_modules/other-orm/index.cjs': `const opened = []
      exports.orm = { opened, open: async (client) => opened.push(new WeakSet()) && client.connection.on('notice', () => {}) }`,
  })
  const { orm }: Client = loadFromProject(join(folder, 'lib/node_modules/other-orm/index.cjs'))
  await assert.rejects(
    once(() => orm.open(new pg.Client()).catch(String)),
    /the package other-orm is not supported: it uses "connection" of pg.Client/,
  )
})

test('a pool of pg rejects a second release, and any use after its end', async () => {
  async function misuse(pool: Client): Promise<string> {
    const { note, text } = recorder([])
    const client = await pool.connect()
    client.release()
    await note(Promise.resolve().then(() => client.release()))
    await pool.end()
    await note(pool.query('select 1'))
    await note(pool.end())
    return text()
  }
  const { pg, once } = await clientsOf()
  const pool = new pg.Pool()
  assert.match(
    (await once(() => misuse(pool))).ends.join(),
    /already been released.*after calling end.*more than once/s,
  )
})

test('a Date loses the microseconds of now(), and the order of ids is an assumption', async () => {
  const { pg, once } = await clientsOf()
  const pool = new pg.Pool()
  async function matches(): Promise<string> {
    await pool.query('insert into counter (id) values (2)')
    const found: number[] = []
    for (const row of (await pool.query('select * from counter order by id')).rows)
      for (const column of ['at', 'rounded'])
        found.push((await pool.query(`select from counter where ${column} = $1`, [row[column]])).rowCount)
    return found.join()
  }
  assert.deepEqual((await once(matches)).ends, ['0,1,0,1'])
  assert.ok((await once(() => pool.query('insert into token default values').then(() => 'ok'))).assumed.includes('ids'))
})
