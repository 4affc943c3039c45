/** `postgres()` in checks: races inside a statement, faults, sources of values, schemas, and refusals. */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { postgres, standIn } from '../../../../protocols/drivers/index.js'
import { check, simulate, synchronous } from '../../../../server/api.js'
import { longTest, test } from '../../../effort.js'
import { projectWith } from '../clients.js'
import { type Client, endsOf, running, useTestClients } from './models.js'

useTestClients()

const db = await postgres({
  schema: `
    create table job (id serial primary key, claims int not null default 0);
    create table event (id int generated always as identity, token uuid default gen_random_uuid(), at timestamptz default now());
    create table task (job int references job);
    create table audited (id int);
    create function audit() returns trigger language plpgsql as $$ begin delete from job; return new; end $$;
    create trigger audit after insert on audited for each row execute function audit();
    create function open_jobs() returns bigint stable language sql as 'select count(*) from job where claims = 0';
    create function jobs() returns bigint language sql as 'select count(*) from job';
    create table capped (id int check (open_jobs() < 9));
    create view open as select * from job where claims = 0`,
  rows: { job: [{}, {}] },
})
const pg: Client = standIn(db, 'pg')
const pool = new pg.Pool()

/** The first value of a statement's result. */
const one = async (text: string, on: Client = pool): Promise<unknown> =>
  (await on.query({ text, rowMode: 'array' })).rows[0]?.[0] ?? 'none'

async function inTransaction(work: (client: Client) => Promise<unknown>, level = 'read committed'): Promise<unknown> {
  const client = await pool.connect()
  try {
    await client.query(`begin isolation level ${level}`)
    const result = await work(client)
    await client.query('commit')
    return result
  } catch (error) {
    await client.query('rollback').catch(() => {})
    throw error
  } finally {
    client.release()
  }
}

const twice = (run: (node: string) => Promise<unknown>) => endsOf(running(db, run, { count: 2 }))

const claim = (lock: string) => () =>
  one(`update job set claims = claims + 1
    where id = (select id from job where claims = 0 order by id limit 1 ${lock}) returning id`)

test('two single statements claim one job, because the subquery keeps its old result', async () => {
  assert.deepEqual((await twice(claim(''))).ends, ['1 1', '1 2'])
})

longTest('SKIP LOCKED ends that race, and the report says how its subquery runs', async () => {
  const { ends, assumed } = await twice(claim('for update skip locked'))
  assert.deepEqual(ends, ['1 2'])
  assert.ok(assumed.includes('separateSubqueries'))
})

test('others meet the lock of a single statement, and overtake its number', async () => {
  const update = 'update job set claims = 1 where id = 1 returning 0'
  const skipping = await twice((node) =>
    one(node === 'api1' ? update : 'select id from job where id = 1 for update skip locked'),
  )
  assert.deepEqual(skipping.ends, ['0 1', '0 none'])
  const insert = 'insert into job default values'
  const first = await twice(() => one(insert).then(() => one('select min(id) from job where id > 2')))
  assert.deepEqual(first.ends, ['3 3', '3 4'])
})

test('write skew needs serializable, also through a view and a function', async () => {
  const leave = (level: string, count: string) => (node: string) =>
    inTransaction(async (client) => {
      if (Number(await one(count, client)) < 2) return 'stays'
      return one(`update job set claims = 1 where id = ${node.at(-1)} returning 'leaves'`, client)
    }, level)
  assert.ok((await twice(leave('repeatable read', 'select count(*) from open'))).ends.includes('leaves leaves'))
  for (const count of ['select count(*) from open', 'select open_jobs()'])
    assert.deepEqual((await twice(leave('serializable', count))).ends, ['40001 leaves', 'leaves stays'])
})

test('a wait ends with its timeout, and a transaction may be read-only', async () => {
  const locking = () =>
    inTransaction(async (client) => {
      await client.query("set local lock_timeout = '1s'")
      return one('select id from job where id = 1 for update', client)
    })
  assert.deepEqual((await twice(locking)).ends, ['1 1', '1 55P03'])
  const writing = () => inTransaction((client) => one('delete from job', client), 'serializable read only')
  assert.deepEqual((await endsOf(running(db, writing))).ends, ['25006'])
})

/** Two nodes each run a transaction. Its result is that of its statements. @param statements of `api1`, or of both */
function race(title: string, level: string, statements: string[], ends: string[], others = statements): void {
  const run = (node: string) =>
    inTransaction(async (client) => {
      const results: unknown[] = []
      for (const text of node === 'api1' ? statements : others) results.push(await one(text, client))
      return results.filter((each) => each !== 'none').join('')
    }, level)
  test(title, async () => assert.deepEqual((await twice(run)).ends, ends))
}

const read = 'select claims from job where id = 1'
const add = 'update job set claims = claims + 1 where id = 1 returning claims'

race('each statement sees the latest commit', 'read committed', [read, read], ['00 1', '01 1', '1 11'], [add])
race('all statements see one snapshot', 'repeatable read', [read, read], ['00 1', '1 11'], [add])
race('an update that has waited sees the new row', 'read committed', [add], ['1 2'])
race('a lock on a changed row fails', 'repeatable read', [`${read} for update`], ['0 1', '1 1', '1 40001'], [add])
race(
  'shared locks admit each other, but no update',
  'read committed',
  [`${read} for share`, add],
  ['01 12', '01 40P01'],
)
race(
  'updates lock their rows in any order',
  'read committed',
  ['update job set claims = 1 returning 1'],
  ['1 1', '1 40P01'],
)
race('an insert waits for an equal key', 'read committed', ['insert into job values (3) returning id'], ['23505 3'])
race(
  'an advisory lock lasts until the commit',
  'read committed',
  ['select pg_try_advisory_xact_lock(1)'],
  ['false true', 'true true'],
)
race(
  'an upsert tells whether its row is new',
  'read committed',
  ['insert into job values (3) on conflict (id) do update set claims = 1 returning xmax = 0'],
  ['false true'],
)
race(
  'a setting belongs to its transaction',
  'read committed',
  ["set local app.id = 'a'", "select current_setting('app.id')"],
  ['a bb'],
  ["select set_config('app.id', 'b', true)", "select current_setting('app.id')"],
)
race('a savepoint takes a write back', 'read committed', ['savepoint s', add, 'rollback to s', read], [' 10'], [])
race(
  'a child locks its parent',
  'read committed',
  ["insert into task values (1) returning 'child'"],
  ['23503 child', '23503 gone'],
  ["delete from job where id = 1 returning 'gone'"],
)

longTest('a lost connection or a crash rolls back, and a failed commit may have happened', async () => {
  const adding = () => inTransaction((client) => one(add, client).then(() => one(add, client)))
  const retrying = () => adding().catch(adding)
  const failing = running(db, retrying, { failures: { max: 1 } })
  assert.deepEqual((await endsOf(failing)).ends, ['2', '4'])
  const crashing = running(db, retrying).with({
    network: { order: 'fifo', connections: {} },
    faults: { crash: { max: 1 } },
  })
  const { ends } = await endsOf(crashing)
  assert.deepEqual(
    ends.filter((each) => /^\d$/.test(each)),
    ['2', '4'],
  )
})

longTest("times, ids and random numbers are the check's", async () => {
  const stamp = () => one("insert into event default values returning concat_ws(' ', id, at, length(token::text))")
  const stamped = await endsOf(running(db, stamp, { now: 86_400_000 }))
  assert.deepEqual(stamped.ends, ['1 1970-01-02 00:00:00.00025+00 36'])
  assert.ok(stamped.assumed.includes('ids'))
  await assert.rejects(endsOf(running(db, stamp)), /`now/)

  const tossing = running(db, () => one('select random()')).with({ nodes: { db: { random: [0.25, 0.5] } } })
  assert.deepEqual((await endsOf(tossing)).ends, ['0.25', '0.5'])

  const waiting = () =>
    inTransaction(async (client) => {
      await new Promise((resolve) => setTimeout(resolve, 3))
      return one("select clock_timestamp() - now() >= '3 ms'", client)
    })
  const timed = running(db, waiting).with({ timing: synchronous({ delta: 1, skew: 0 }) })
  assert.deepEqual((await endsOf(timed)).ends, ['true'])
})

test('a query gets its rows in every order that ORDER BY allows', async () => {
  const idsOf = async (text: string) => (await endsOf(running(db, () => one(text)))).ends
  assert.deepEqual(await idsOf('select id from job'), ['1', '2'])
  assert.deepEqual(await idsOf('select id from job order by claims limit 1'), ['1', '2'])
  assert.deepEqual(await idsOf('select id from job order by claims limit 1 for update'), ['1', '2'])
  assert.deepEqual(await idsOf('select id from job order by claims, id limit 1'), ['1'])
  assert.deepEqual(
    await idsOf('update job set claims = 1 where id = (select id from job limit 1 for update) returning id'),
    ['1', '2'],
  )
  const properties = ({ always }: Client) => ({ few: always(({ db }: Client) => db[0].context.tables.job.length < 4) })
  for (const text of [
    'insert into job (claims) select id from job limit 1',
    'update job set claims = 1 where id = (select id from job limit 1)',
  ])
    assert.equal((await check(running(db, () => one(text)).with({ properties } as never))).verdict, 'unknown', text)
})

longTest('names keep their case in all parts of a statement', async () => {
  const text = `with "Next" as (select id as "Id" from job "J" order by id limit 1 for update of "J")
    insert into job (id) select "Id" from "Next" on conflict on constraint job_pkey do update set claims = 7 returning claims`
  assert.deepEqual((await endsOf(running(db, () => one(text)))).ends, ['7'])
})

longTest('a simulation takes the same steps', async () => {
  const model = running(db, claim('for update skip locked'), { count: 2 }).with({
    properties: ({ reachable }) => ({
      claimed: reachable(({ db }) => db[0].context.tables.job.every(({ claims }) => claims === 1)),
    }),
  })
  assert.equal((await simulate(model, { runs: 3 })).properties.claimed.count, 3)
})

const refused: Record<string, RegExp> = {
  'select * from jobs': /relation "jobs" does not exist/,
  'selec 1': /syntax error/,
  'select 1; select 2': /several statements/,
  'select $1::int': /has 1 parameters, but gets 0/,
  'insert into audited values (1)': /the trigger audit writes or locks/,
  'insert into capped values (1)': /a check or a trigger of capped reads job/,
  'select jobs()': /jobs\(\) reads job, and is not STABLE/,
  'select pg_sleep(1)': /pg_sleep\(\) depends on the server/,
  'select xmax from job': /system column xmax/,
  'delete from open': /writes to the view open/,
  'select * from open for update': /locks through a view/,
  'delete from job where random() < 0.5': /with a random value/,
  'lock job': /locks a table/,
  'set role nobody': /changes the setting role/,
  'select pg_advisory_lock(1)': /goes back to its pool/,
  begin: /goes back to its pool/,
}

longTest('what cannot be scheduled ends the check, even if the handler catches errors', async () => {
  for (const [text, message] of Object.entries(refused))
    await assert.rejects(endsOf(running(db, () => one(text).catch(() => 'caught'))), message, text)
})

longTest('migrations load with their extensions, roles and rows, and another schema keeps working', async () => {
  const folder = projectWith({
    '2_users/migration.sql': `\\restrict key
      create extension if not exists citext; create extension "uuid-ossp"; create extension pg_cron;
      create schema shop;
      create table shop.users (id uuid primary key default uuid_generate_v4(), email citext unique, seen date, tags int[]);
      alter table shop.users owner to admin; grant select on shop.users to reader;
      create policy own on shop.users using (id = auth.uid());
      create index concurrently on shop.users (seen);
      -- migrate:down
      drop table shop.users`,
    '10_orders.sql': `begin; create table orders (id bigserial primary key, total numeric, data jsonb, email citext
      references shop.users (email));--> statement-breakpoint
      insert into orders (total) values (1.50); commit;`,
    '10_orders.down.sql': 'drop table orders',
  })
  const rows = {
    orders: [{ id: 7, data: { a: '"' }, email: 'ANN' }],
    'shop.users': [{ email: 'ann', seen: new Date(0), tags: [1, 2] }],
  }
  const shop = await postgres({ schema: folder, rows })
  const { tables } = Object(shop.config.context)
  assert.deepEqual(tables.orders, [
    { id: 1, total: 1.5, data: null, email: null },
    { id: 7, total: null, data: { a: '"' }, email: 'ANN' },
  ])
  assert.deepEqual({ ...tables['shop.users'][0], id: '' }, { ...rows['shop.users'][0], id: '' })
  const other = await postgres({ schema: 'create extension citext; create table orders (id citext)' })
  const order = async () =>
    `${await one('insert into orders default values returning id')} ${await one("insert into shop.users (email) values ('Ann')").catch((error) => error.constraint)}`
  assert.deepEqual((await endsOf(running(shop, order))).ends, ['8 users_email_key'])
  assert.deepEqual((await endsOf(running(other, () => one('select count(*) from orders')))).ends, ['0'])

  await assert.rejects(postgres({ schema: join(folder, 'none') }), /there is no .*none\.$/)
  await assert.rejects(
    postgres({ schema: 'select 1;\n\ncreate table t (v vectr)' }),
    /schema:3: type "vectr" does not exist/,
  )
  await assert.rejects(
    postgres({ schema: folder, rows: { users: [] } }),
    /rows.users is no table. .* orders, shop.users/,
  )
  await assert.rejects(
    postgres({ schema: folder, rows: { orders: [{ email: 'bob' }] } }),
    /rows.orders\[0]: .*foreign key/,
  )
})
