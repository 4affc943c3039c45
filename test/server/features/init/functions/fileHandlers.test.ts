/** *Check This Function* is above the functions that a notebook can call, and that use a client. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after } from 'node:test'
import { handlersInText } from '../../../../../server/features/init/functions/reading/fileHandlers.js'
import { test } from '../../../../effort.js'

const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
after(() => rmSync(folder, { recursive: true }))
const files = {
  'package.json': '{}',
  'lib/index.ts': "export * from './db.js'",
  'lib/db.ts': "import { drizzle } from 'drizzle-orm/node-postgres'",
  'lib/types.ts': "import { User } from '@prisma/client'\nexport interface Session { user: User }",
  'lib/prisma.ts': "import { PrismaClient } from '@prisma/client'\nexport const prisma = new PrismaClient()",
  'lib/round.ts': 'export const round = Math.round',
}
for (const [name, content] of Object.entries(files)) {
  mkdirSync(dirname(join(folder, name)), { recursive: true })
  writeFileSync(join(folder, name), content)
}

const found = (file: string, text: string): string[] =>
  handlersInText(join(folder, 'src', file), text).map(({ name, standIns }) => `${name}: ${standIns}`)

test('the lens is above exported functions and methods that use a client', () => {
  const text = `import { db } from '../lib/index.js'
    import type { Pool } from 'pg'
    import Redis from 'ioredis'
    import { round } from '../lib/round.js'
    const cache = new Redis()
    const save = (order: Order) => db.insert(order)
    export async function place(order: Order) { await save(order) }
    export const POST = withUser(async (request: Request) => cache.incr(await db.key(request)))
    const count = async function () { return cache.incr('n') }
    export { count as visit }
    export async function given(pool: Pool) { await pool.query('select 1') }
    export async function price() { return round(1) }
    async function hidden() { return db.select() }
    export const refill = () => db.transaction(async () => {})
    export class Shop { async buy() { await this.pay() } private async pay() { await save() } }`
  assert.deepEqual(found('orders.ts', text), [
    'place: postgres',
    'POST: postgres,redis',
    'visit: redis',
    'given: postgres',
    'refill: postgres',
    'Shop.buy: postgres',
  ])
})

test('the lens knows CommonJS and routers', () => {
  const start = "const { Pool } = require('pg')\nconst pool = new Pool()\nasync function f() { await pool.query('') }\n"
  assert.deepEqual(found('a.cjs', `${start}module.exports = { f }`), ['f: postgres'])
  assert.deepEqual(found('a.cjs', `${start}exports.g = f`), ['g: postgres'])
  const routes = "const router = Router()\nrouter.post('/a', guard, async () => f())\nmodule.exports = router"
  assert.deepEqual(found('a.cjs', start + routes), ['POST /a: postgres'])
  assert.deepEqual(found('a.js', "export async function f(db) { await db.query('select 1') }"), ['f: postgres'])
})

test('a default export is also known by its own name', () => {
  const start = "const pg = require('pg')\nconst limit = async () => pg.query('')\n"
  for (const end of ['module.exports = limit', 'export default limit']) {
    const [{ name, ownName }] = handlersInText(join(folder, 'a.js'), start + end)
    assert.deepEqual([name, ownName], ['default', 'limit'])
  }
})

test("the types of Prisma's rows need no database", () => {
  const text = `import { Role } from '@prisma/client'
    import Redis from 'ioredis'
    import { prisma } from '../lib/prisma.js'
    import { Session } from '../lib/types.js'
    export async function keep(session: Session) { await new Redis().set(Role.ADMIN, session) }
    export async function save(session: Session) { await prisma.user.create(session) }`
  assert.deepEqual(found('sessions.ts', text), ['keep: redis', 'save: postgres'])
})
