/** How the races of `postgres()` read. */
import assert from 'node:assert/strict'
import { postgres, standIn } from '../../../../protocols/drivers/index.js'
import { check } from '../../../../server/api.js'
import { entryText } from '../../../../server/common/wording/trace/schedule/lines.js'
import { scheduleOf } from '../../../../server/common/wording/trace/schedule/schedule.js'
import { test } from '../../../effort.js'
import { rowsIn, traceIn } from '../../../server/common/text/schedules.js'
import { type Client, running, useTestClients } from './models.js'

useTestClients()

const db = await postgres({
  schema: `create table shelf (id int primary key, stock int not null);
    create table sale (id int primary key, shelf int references shelf, note text)`,
  rows: { shelf: [{ id: 1, stock: 1 }] },
})
const pool: Client = new (standIn(db, 'pg') as Client).Pool()

/** A race of two processes that ends badly. */
async function traceOf(run: (id: number) => Promise<unknown>, isBad: (sales: number, errors: number) => boolean) {
  const model = running(db, (node) => run(Number(node.at(-1))), { count: 2 }).with({
    properties: ({ quiescent }) => ({
      right: quiescent(
        ({ db, api }) => !isBad(db[0].context.tables.sale.length, api.filter(({ context }) => context.error).length),
      ),
    }),
  })
  const trace = traceIn(await check(model, { threads: 1 }))
  assert.doesNotMatch(trace.steps.map(({ text }) => text).join(), /\$internal/)
  return trace
}

const raceOf = async (...race: Parameters<typeof traceOf>) => rowsIn(await traceOf(...race))

async function inTransaction(level: string, ...statements: string[]): Promise<void> {
  const client = await pool.connect()
  try {
    for (const statement of [`begin isolation level ${level}`, ...statements]) await client.query(statement)
  } finally {
    await client.query('commit')
    client.release()
  }
}

/** Without the numbers of the nodes, which a shortest run may have in either order. */
const matching = (rows: readonly string[], pattern: RegExp): string[] =>
  rows.flatMap((row) => pattern.exec(row)?.[0].replace(/api\d/g, 'api') ?? [])

test('six statements are six rows, with their values, results and commits', async () => {
  const rows = await raceOf(
    async (id) => {
      const [{ stock }] = (await pool.query('select stock from shelf where id = $1', [1])).rows
      if (stock < 1) return
      await pool.query('update shelf set stock = $1', [stock - 1])
      await pool.query('insert into sale values ($1, null, $2)', [id, "it's"])
    },
    (sales) => sales > 1,
  )
  assert.deepEqual(
    rows
      .map((row) =>
        row
          .slice(6)
          .replace(/api\d/, 'api')
          .replace(/(values \(|sale\(id )\d/g, '$1N'),
      )
      .filter((row) => !/^returns/.test(row))
      .sort(),
    [
      ...Array(2).fill(
        `insert into sale values (N, null, 'it''s') → INSERT 1 · commits + sale(id N, shelf null, note it's)`,
      ),
      ...Array(2).fill('select stock from shelf where id = 1 → (stock 1)'),
      'update shelf set stock = 0 → UPDATE 1 · commits shelf(id 1): stock 1 → 0',
      'update shelf set stock = 0 → UPDATE 1 · since its read in step N, api has committed shelf(id 1): stock 1 → 0 · writes the values that are already there',
    ],
  )
})

test('a wait names both runs, the lock, and the line that has taken it', async () => {
  const run = (id: number) =>
    inTransaction('read committed', `insert into sale values (${id}, 1)`, 'select from shelf for update')
  const trace = await traceOf(run, (_, errors) => errors > 0)
  const rows = rowsIn(trace)
  assert.deepEqual(rows.flatMap((row) => /api\d waits.*/.exec(row) ?? []).sort(), [
    "api1 waits for api2's KEY SHARE lock on shelf, from N, which checks a foreign key",
    "api2 waits for api1's KEY SHARE lock on shelf, from N, which checks a foreign key",
  ])
  assert.equal(matching(rows, /→ error: deadlock detected \(40P01\)$/).length, 1)
  assert.match(trace.reason!, /^All runs have ended: .*`error` is "deadlock detected \(40P01\)"/)
  const { entries, spans } = scheduleOf(trace)
  const victim = [...entries.values()].flat().find((entry) => entryText(entry).includes('→ error'))!
  assert.deepEqual(
    spans
      .filter(({ column, kind }) => column === victim.column && kind !== 'statement')
      .map(({ kind, to }) => [kind, to]),
    [
      ['transaction', victim.step],
      ['wait', victim.step],
    ],
  )
})

test('a statement says which commit it does not see', async () => {
  const insert = (id: number) => pool.query('insert into sale select $1::int where not exists (select from sale)', [id])
  const rows = await raceOf(insert, (sales) => sales > 1)
  assert.equal(matching(rows, /takes its snapshot/).length, 1)
  assert.equal(matching(rows, /its snapshot does not see api\d's commit in step N: \+ sale\(id \d/).length, 1)
})

test('so does one that fails for the snapshot of its transaction', async () => {
  const run = () => inTransaction('repeatable read', 'update shelf set stock = stock - 1')
  assert.deepEqual(matching(await raceOf(run, (_, errors) => errors > 0), /its snapshot.*/), [
    "its snapshot does not see api's commit in step N: shelf(id 1): stock 1 → 0",
  ])
})

test('a read says which uncommitted row it misses, but only if it has looked for that', async () => {
  async function sellAlone(id: number): Promise<void> {
    const client = await pool.connect()
    await client.query('begin')
    await client.query(`insert into sale values ($1, null, 'a')`, [id])
    const { rowCount } = await client.query(`select id from sale where note = 'a'`)
    await client.query(`select id from sale where note = 'a' and id = 3`)
    await client.query(rowCount > 1 ? 'rollback' : 'commit')
    client.release()
  }
  const trace = await traceOf(sellAlone, (sales) => sales > 1)
  assert.match(trace.reason!, /^All runs have ended: db1 has 2 rows in `sale`/)
  const reads = matching(rowsIn(trace), /select .*(?= →.*does not see what api\d commits in step N: \+ sale)/)
  assert.deepEqual([...new Set(reads)], [`select id from sale where note = 'a'`])
})

test('a connection that is not released is a warning', async () => {
  const trace = await traceOf(
    async () => void (await (await pool.connect()).query('select 1')),
    () => true,
  )
  const said = [...scheduleOf(trace).entries.values()].flat().flatMap(({ paragraphs }) => paragraphs)
  assert.deepEqual(
    said.filter((each) => 'text' in each && each.text.includes('pool')),
    Array(2).fill({ tone: 'wait', text: 'pool of 10: 1 connection was not released' }),
  )
})

test('an update that reads its row again misses nothing', async () => {
  const rows = await raceOf(
    () => pool.query('update shelf set stock = stock - 1 where stock > -5'),
    () => true,
  )
  assert.deepEqual(matching(rows, /snapshot/), [])
  assert.equal(matching(rows, /stock 0 → -1/).length, 1)
})
