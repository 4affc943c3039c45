/** A small application with the shapes in which people write handlers. */

export const files = {
  'tables.sql': `create table notes (id int primary key, owner_id int not null, likes int not null, kind text);
    alter table notes alter kind type int;
    alter table notes enable row level security, force row level security;
    create table audit (what text);
    create function audit() returns trigger language plpgsql as 'begin insert into audit values (tg_op); return new; end';
    create trigger audit after update on notes for each row execute function audit();`,
  'lib.ts': `import { Pool } from 'pg'
    process.loadEnvFile()
    export const pool = new Pool()
    export function verifyToken(token: string): number {
      if (token.length !== 64) throw new Error('who is this?')
      return Number.parseInt(token)
    }`,
  'like.ts': `import { pool, verifyToken } from './lib'
    export async function like(token: string, id: number) {
      const userId = verifyToken(token)
      const [note] = (await pool.query('select * from notes where id = $1 and owner_id = $2', [id, userId])).rows
      if (note) await pool.query('update notes set likes = $1 where id = $2', [note.likes + 1, id])
    }`,

  'migrations/1.sql': `
    create type state as enum ('draft', 'open', 'closed');
    create table coupons (code text primary key, uses_left integer not null);
    create table redemptions (id serial primary key, code text not null references coupons, user_id integer not null);
    create table users (id uuid primary key default gen_random_uuid(), email varchar(40) not null unique,
      role text not null check (role in ('guest', 'admin')), balance integer not null default 0 check (balance >= 0));
    create table events (id uuid primary key, host_id uuid not null references users, state state not null default 'draft',
      capacity integer not null check (capacity > 0), starts_at timestamptz not null, ends_at timestamptz not null,
      is_cancelled boolean not null default false, check (starts_at < ends_at));
    create table bookings (id serial primary key, event_id uuid not null references events,
      user_id uuid not null references users, kind text not null);`,

  'db.ts': `import { drizzle } from 'drizzle-orm/node-postgres'
    import { integer, pgTable, serial, text } from 'drizzle-orm/pg-core'
    export const coupons = pgTable('coupons', { code: text().primaryKey(), usesLeft: integer('uses_left').notNull() })
    export const redemptions = pgTable('redemptions', { id: serial(), code: text().notNull(), userId: integer('user_id') })
    if (!process.env.DATABASE_URL) throw new Error('no database')
    export const db = drizzle(process.env.DATABASE_URL)`,

  'coupons.ts': `import { eq } from 'drizzle-orm'
    import { coupons, db, redemptions } from './db'
    export async function redeem(code: string, userId: number) {
      const [coupon] = await db.select().from(coupons).where(eq(coupons.code, code))
      if (!coupon || coupon.usesLeft < 1) return 'refused'
      await db.update(coupons).set({ usesLeft: coupon.usesLeft - 1 }).where(eq(coupons.code, code))
      await db.insert(redemptions).values({ code, userId })
      return 'redeemed'
    }
    export const refill = (code: string) =>
      db.transaction(async (tx) => {
        await tx.update(coupons).set({ usesLeft: 1 }).where(eq(coupons.code, code))
      })
    export async function halve(code: string) {
      const [coupon] = await db.select().from(coupons).where(eq(coupons.code, code))
      await db.update(coupons).set({ usesLeft: coupon.usesLeft >> 1 }).where(eq(coupons.code, code))
    }
    export const double = (uses: number) => 2 * uses`,

  'types.ts': `export enum Kind { Seat = 'seat', Table = 'table' }
    export interface Booking { eventId: string; guest: { id: string }; kind: Kind; note?: string }`,

  'bookings.ts': `import type { Pool } from 'pg'
    import type { Booking } from './types'
    export class Bookings {
      constructor(private readonly pool: Pool) {}
      async book({ eventId, guest, kind }: Booking) {
        const [event] = (await this.pool.query('select * from events where id = $1', [eventId])).rows
        if (!event) throw new Error('no such event')
        if (event.state !== 'open' || event.is_cancelled) throw new Error('not open')
        if (event.ends_at < new Date()) throw new Error('over')
        const { rows } = await this.pool.query('select user_id from bookings where event_id = $1', [eventId])
        if (rows.length >= event.capacity) throw new Error('full')
        await this.pool.query('insert into bookings (event_id, user_id, kind) values ($1, $2, $3)', [eventId, guest.id, kind])
      }
    }`,

  'mail.cjs': `exports.sendMail = async (text) => require('node:fs').appendFileSync(__dirname + '/sent', text)`,

  'wallet.cjs': `const { Pool } = require('pg')
    const { sendMail } = require('./mail.cjs')
    const pool = new Pool()
    async function transfer(req, res) {
      try {
        const { toId, amount } = req.body
        if (toId === req.user.id) return res.status(400).json({ error: 'to yourself' })
        const { rows: [from] } = await pool.query('select * from users where id = $1', [req.user.id])
        const { rows: [to] } = await pool.query('select * from users where id = $1', [toId])
        if (!from || !to) return res.status(404).json({ error: 'unknown user' })
        if (from.balance < amount) return res.status(402).json({ error: 'too poor' })
        await pool.query('update users set balance = $2 where id = $1', [from.id, from.balance - amount])
        await pool.query('update users set balance = balance + $2 where id = $1', [to.id, amount])
        await sendMail('paid')
        res.json({ ok: true })
      } catch (error) {
        res.status(500).json({ error: error.message })
      }
    }
    module.exports = { transfer }`,

  'session.ts': `import { cookies } from 'a-framework'
    export const getSession = async (): Promise<{ user: { id: string } } | null> => cookies().session`,

  'route.ts': `import pg from 'pg'
    import { getSession } from './session'
    const pool = new pg.Pool()
    export async function POST(request: Request) {
      const session = await getSession()
      if (!session) return Response.json({ error: 'who?' }, { status: 401 })
      const { amount } = (await request.json()) as { amount: number }
      const { rowCount } = await pool.query(
        "update users set balance = balance - $2 where id = $1 and role = 'admin' and balance >= $2",
        [session.user.id, amount],
      )
      return Response.json({}, { status: rowCount ? 200 : 402 })
    }`,

  'connection.ts': `import type { PoolClient } from 'pg'
    export async function take(client: PoolClient, code: string) {
      const { rows } = await client.query('select uses_left from coupons where code = $1 for update', [code])
      if (rows[0]?.uses_left > 0) await client.query('update coupons set uses_left = $2 where code = $1', [code, rows[0].uses_left - 1])
    }`,

  'orders.cjs': `const { Pool } = require('pg')
    const pool = new Pool()
    const Router = () => ({ stack: [], post(path, handle) { this.stack.push({ route: { path, methods: { post: true }, stack: [{ handle }] } }) } })
    const router = Router()
    router.post('/coupons/:code', async (req, res) => {
      const { rowCount } = await pool.query('select 1 from coupons where code = $1', [req.params.code])
      if (rowCount > 0) return res.sendStatus(409)
      const { uses } = await (await fetch('https://pay.example/charges', { method: 'POST' })).json()
      await pool.query('insert into coupons values ($1, $2) on conflict do nothing', [req.params.code, uses * 2])
      res.sendStatus(201)
    })
    module.exports = router`,

  'hook.ts': `import { createHmac } from 'node:crypto'
    import { Pool } from 'pg'
    const pool = new Pool()
    const token = process.env.HOOK_TOKEN ?? ''
    const bonuses = new Map([['gold-2', 5]])
    export async function POST(request: Request) {
      if (request.headers.get('authorization') !== \`Bearer \${token}\` || !token) return new Response('', { status: 401 })
      const text = await request.text()
      const signature = createHmac('sha512', token).update(text).digest('hex')
      if (request.headers.get('x-signature') !== signature) return new Response('', { status: 401 })
      const event = JSON.parse(text) as { state: 'new' | 'paid'; plan: string; code: string; dryRun: boolean }
      const bonus = bonuses.get(event.plan)
      if (event.state === 'paid' && bonus && !event.dryRun) {
        const [coupon] = (await pool.query('select * from coupons where code = $1', [event.code])).rows
        if (coupon) await pool.query('update coupons set uses_left = $2 where code = $1', [event.code, coupon.uses_left + bonus])
      }
      return new Response('')
    }`,

  'port.ts': `export interface Stock { left(code: string): Promise<number>; keep(code: string, left: number): Promise<void> }
    export function validateCode(code: string): void {
      if (code.length !== 13) throw new Error('not a code')
    }`,

  'sqlStock.ts': `import type { Pool } from 'pg'
    import type { Stock } from './port'
    export class SqlStock implements Stock {
      constructor(private readonly pool: Pool) {}
      left = async (code: string) => (await this.pool.query('select * from coupons where code = $1', [code])).rows[0]?.uses_left
      async keep(code: string, left: number) {
        await this.pool.query('update coupons set uses_left = $2 where code = $1', [code, left])
      }
    }`,

  'shop.ts': `import { type Stock, validateCode } from './port'
    export class Shop {
      constructor(private readonly stock: Stock) {}
      async restock(code: string) {
        validateCode(code)
        await this.stock.keep(code, ((await this.stock.left(code)) ?? 0) + 1)
      }
    }`,

  'credits.ts': `import { Redis } from 'ioredis'
    const client = new Redis()
    export async function spend(userId: string) {
      for (let attempt = 0; attempt < 3; attempt++) {
        await client.watch('credits:' + userId)
        const credits = Number(await client.get('credits:' + userId))
        if (credits < 1) return 'none left'
        if (await client.multi().set('credits:' + userId, credits - 1).exec()) return 'spent'
      }
    }`,

  'login.ts': `import { createClient } from 'redis'
    const client = await createClient().connect()
    export const login = {
      async verify(email: string, code: string) {
        const text = await client.get('otp:' + email)
        if (!text) return false
        const stored = JSON.parse(text)
        if (stored.code !== code || stored.attempts > 3) return false
        await client.del('otp:' + email)
        return true
      },
    }`,
}
