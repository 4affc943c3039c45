/** A race of handlers has a column for each run, and a row for each call. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { roughly } from '../../../../notebooks/renderer/textWidth.js'
import { wholeView } from '../../../../notebooks/renderer/trace/reading/view.js'
import { scheduleLayout } from '../../../../notebooks/renderer/trace/schedule/layout.js'
import { scheduleSlots } from '../../../../notebooks/renderer/trace/schedule/slots.js'
import { check, fromAsync, type HandlerOptions, protocol, rowStore, service } from '../../../../server/api.js'
import { columnsOf } from '../../../../server/common/text/columns.js'
import { plain } from '../../../../server/common/text/style.js'
import { runLines } from '../../../../server/common/text/trace.js'
import { sqlText } from '../../../../server/common/wording/statements.js'
import { hasSchedule } from '../../../../server/common/wording/trace/schedule/hasSchedule.js'
import { linesOf } from '../../../../server/common/wording/trace/schedule/lines.js'
import { scheduleOf } from '../../../../server/common/wording/trace/schedule/schedule.js'
import { rowsIn, traceIn } from './schedules.js'

const db = service(
  { sold: 0, isLocked: false },
  {
    read: (state) => [{ id: 1, sold: state.sold }],
    sell: (state) => void state.sold++,
    lock(state) {
      this.waitUntil(!state.isLocked)
      state.isLocked = true
    },
  },
)

async function traceOf(
  run: (stubs: ReturnType<typeof db.client>) => Promise<unknown>,
  max: number,
  options: HandlerOptions = {},
) {
  const model = protocol({
    name: 'A shop',
    nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, ({ db }) => run(db), options) } },
    inputs: { api: [{ event: { type: 'buy' }, max }] },
    properties: ({ quiescent }) => ({
      once: quiescent(({ db, api }) => db[0].context.sold <= 1 && api[0].value === 'idle'),
    }),
  })
  return traceIn(await check(model, { threads: 1 }))
}

const race = await traceOf(async (db) => {
  if ((await db.read())[0].sold > 0) return 'refused'
  await db.sell()
  return 'sold'
}, 2)

const ofRun = (rows: readonly string[], run: string) =>
  rows.flatMap((row) => (row.startsWith(`${run}: `) ? row.slice(run.length + 2) : []))

test('two runs of one node have a column each, with results, changes and ends', () => {
  const rows = rowsIn(race)
  assert.equal(rows.length, 8)
  for (const run of ['api1 #1', 'api1 #2']) {
    const own = ofRun(rows, run).map((row) => row.replace(/\d → \d/, 'rises'))
    assert.deepEqual(own, ['begins: buy', 'db.read() → (id 1, sold 0)', 'db.sell() · sold rises', 'returns sold'])
  }
})

test('a call that waits says so, and one that fails says whether it took effect', async () => {
  assert.ok(
    rowsIn(await traceOf((db) => db.lock(), 2)).some((row) => /db.lock\(\) · api1( #\d)? waits for db1$/.test(row)),
  )
  const retried = await traceOf((db) => db.sell().catch(() => db.sell()), 1, { failures: { max: 1 } })
  assert.match(rowsIn(retried).join('\n'), /sell\(\) fails, but (has taken effect|takes effect later)/)
})

test('a row store names the holder of a lock', async () => {
  const db = rowStore({ seats: [{ id: 1 }, { id: 2 }] })
  const machine = fromAsync(
    { db },
    ({ db }, _, node) =>
      db.transaction(async (tx) => {
        for (const id of node === 'api1' ? [1, 2] : [2, 1]) await tx.seats.get(id, { forUpdate: true })
      }),
    { atStart: true },
  )
  const model = protocol({
    name: 'Two orders of locks',
    nodes: { db: { machine: db }, api: { machine, count: 2 } },
    properties: ({ always }) => ({ fine: always(({ api }) => api.every(({ context }) => !context.error)) }),
  })
  const rows = rowsIn(traceIn(await check(model, { threads: 1 })))
  assert.ok(
    rows.includes(
      "api1: seats.select({id: 2}, {forUpdate: true}) · api1 waits for api2's UPDATE lock on seats, from N",
    ),
    rows.join('\n'),
  )
})

test('a write says what has outdated its read, with UUIDs as short as they stay distinct', async () => {
  const [id, other] = ['5', '6'].map((digit) => `11111111-2222-4333-8444-${digit.repeat(12)}`)
  const db = rowStore({ seats: [id, other].map((id) => ({ id, sold: 0 })) })
  const machine = fromAsync(
    { db },
    async ({ db }) => db.seats.update({ id }, { sold: (await db.seats.get(id))!.sold + 1 }),
    { atStart: true },
  )
  const model = protocol({
    name: 'A lost update',
    nodes: { db: { machine: db }, api: { machine, count: 2 } },
    properties: ({ stabilizes }) => ({ both: stabilizes(({ db }) => db[0].context.tables.seats[0].sold === 2) }),
  })
  const trace = traceIn(await check(model, { threads: 1 }))
  assert.deepEqual(
    rowsIn(trace).flatMap((row) => /(?<=since its read in step N, api\d )[^·]*\d/.exec(row) ?? []),
    ['has committed seats(id …55555555): sold 0 → 1'],
  )
  assert.match(trace.reason!, /All runs have ended\.$/)
  assert.equal(trace.stall, undefined)
})

test('a terminal prints tables as tables, within its width', () => {
  for (const width of [72, 110]) {
    const lines = runLines(race, { style: plain, width, verbose: false })
    assert.deepEqual(
      lines.filter((line) => columnsOf(line) > width),
      [],
    )
    assert.equal(lines.filter((line) => line.includes('→ | id | sold |')).length, 2)
    assert.match(lines.join('\n'), /│ api1 #1 +│ api1 #2 +│/)
  }
})

test('each step is in one row, and a row opens into its steps', () => {
  const schedule = scheduleOf(race)
  const slots = scheduleSlots(race, schedule, () => true, new Set())
  assert.equal(slots.length, 9)
  assert.deepEqual(
    slots.map(({ first }) => first),
    [0, ...slots.slice(0, -1).map(({ last }) => last + 1)],
  )
  const opened = scheduleSlots(race, schedule, () => true, new Set(slots.map(({ first }) => first)))
  assert.deepEqual(
    opened.map(({ last }) => last),
    [0, ...race.steps.map((_, at) => at + 1)],
  )
  const { width, blocks } = scheduleLayout(race, schedule, { ...wholeView(race), slots: opened }, 700, roughly)
  assert.equal(width, 700)
  assert.ok(blocks.every((row) => row[0].lines.length > 0))
})

test('a trace of an earlier release keeps its arrows', () => {
  const { services: _, ...stored } = race
  assert.deepEqual([race, stored].map(hasSchedule), [true, false])
})

test('a statement gets its values, and its literals stay as they are', () => {
  const sql = `update "t" -- it's $1\n set "t"."a" = $2, b = '"x"  t.y $1', c = e'\\n' where "t"."id" = $1`
  assert.equal(sqlText(sql, ['7', "'$1'"]), `update t set a = '$1', b = '"x"  t.y $1', c = e'\\n' where id = 7`)
})

test('a statement is wrapped before its clauses, and never cut', () => {
  const wrapped = (text: string) =>
    linesOf([{ tone: 'statement', text }], 24, { measure: columnsOf, padding: 1 }).map(([{ text }]) => text)
  assert.deepEqual(wrapped('select a from t left join u on a = b for update'), [
    'select a from t',
    'left join u on a = b',
    'for update',
  ])
  assert.equal(wrapped('x'.repeat(500)).join(''), 'x'.repeat(500))
})
