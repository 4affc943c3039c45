/** *Check This Function* finds the functions that use a client, and writes their first notebook. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { handlersIn } from '../../../../../server/runtime/language/handlers/fileHandlers.js'
import { notebookFor } from '../../../../../server/runtime/language/handlers/notebook.js'
import { test } from '../../../../effort.js'

const text = `import { db } from '../lib/index.js'
import type { Pool } from 'pg'
import Redis from 'ioredis'
import { round } from '../lib/round.js'

interface Order { id: string; items: number[]; note?: string }
const cache = new Redis()
const save = (order: Order) => db.insert(order)

export async function place(order: Order, user: User, tries = 3) { await save(order) }
export const POST = withUser(async (request: Request) => cache.incr(await db.key(request)))
const count = async function () { return cache.incr('n') }
export { count as visit }
export async function price(pool: Pool) { return round(1) }
async function hidden() { return db.select() }
export const query = () => db.select()
`

test('the lens is above exported async functions that use a client, and its notebook has their schema', () => {
  const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
  const files = {
    'package.json': '{}',
    'lib/index.ts': "export * from './db.js'",
    'lib/db.ts': "import { drizzle } from 'drizzle-orm/node-postgres'",
    'lib/round.ts': 'export const round = Math.round',
    'node_modules/other/migrations/1.sql': '',
    'a/schema.sql': '',
    'prisma/migrations/1_init/migration.sql': '',
  }
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  const file = { path: join(folder, 'src/orders.ts'), text }
  try {
    assert.deepEqual(
      handlersIn(file).map(({ name, standIns }) => `${name}: ${[...standIns].sort()}`),
      ['place: postgres', 'POST: postgres,redis', 'visit: redis'],
    )
    const placing = notebookFor(file, 'place')!
    assert.equal(placing.path, join(folder, 'src/orders.place.protocol.md'))
    assert.ok(placing.text.includes("postgres({ schema: '../prisma/migrations', rows: {} })"), placing.text)
    assert.ok(
      placing.text.includes("app.place({ id: '1', items: [1] }, undefined /* user */, undefined)"),
      placing.text,
    )
    assert.match(notebookFor(file, 'POST')!.text, /withDrivers\(\{ db, cache }.*\n.*POST\(new Request/)
    assert.doesNotMatch(notebookFor(file, 'visit')!.text, /postgres/)
    assert.equal(notebookFor(file, 'price'), undefined)
    rmSync(join(folder, 'prisma'), { recursive: true })
    assert.match(notebookFor(file, 'place')!.text, /schema: '..\/a\/schema.sql'/)
  } finally {
    rmSync(folder, { recursive: true })
  }
})
