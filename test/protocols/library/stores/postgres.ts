/** A real PostgreSQL, in a folder and on a loopback port of its own, which runs one interleaving at a time. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { TestContext } from 'node:test'
import { freePorts } from '../../../server/cluster/redis.js'

export const installer = await import(new URL('../../../../../test/support/host/install.mjs', import.meta.url).href)

export interface Connection {
  readonly processID: number
  query<Row>(sql: string | object): Promise<{ rows: Row[]; command: string; rowCount: number | null }>
  end(): Promise<void>
}

/** What is compared. An operation of the kind `disconnect` closes its connection. */
export interface Subject<Operation, Result> {
  readonly schema: string
  /** Gives the tables their first rows. */
  readonly reset: string
  /** These read the tables at the end. */
  readonly last: readonly Operation[]
  perform(connection: Connection, operation: Operation): Promise<Result>
  resultOf(error: { code?: string; constraint?: string; message: string }): Result
  /** False for an operation that never waits for a lock. */
  mayWait(operation: Operation): boolean
}

/** An operation, and the results that came before all clients were idle or blocked, by client. */
export interface Step<Operation, Result> {
  readonly client: number
  readonly operation: Operation
  readonly results: Record<number, Result | []>
}

/** PostgreSQL refuses to run as root. */
function ownerOf(folder: string): { uid?: number; gid?: number } {
  if (process.getuid?.() !== 0) return {}
  const [uid, gid] = ['-u', '-g'].map((flag) => Number(execFileSync('id', [flag, 'nobody'])))
  chownSync(folder, uid, gid)
  return { uid, gid }
}

export class Postgres<Operation extends { readonly kind: string }, Result> {
  readonly #Client = installer.installClients()('pg').Client
  /** Three clients, and one that watches them. */
  readonly #connections: Connection[] = []

  private constructor(
    readonly port: number,
    readonly subject: Subject<Operation, Result>,
  ) {}

  static async started<Operation extends { readonly kind: string }, Result>(
    context: TestContext,
    subject: Subject<Operation, Result>,
  ): Promise<Postgres<Operation, Result>> {
    const programs = installer.installPostgres()
    const folder = mkdtempSync(join(tmpdir(), 'protocol-notebook-'))
    const options = { ...ownerOf(folder), cwd: folder }
    execFileSync(
      join(programs, 'initdb'),
      ['-D', folder, '-U', 'test', '-A', 'trust', '--no-sync', '--no-locale'],
      options,
    )
    const postgres = new Postgres((await freePorts(1))[0], subject)
    const settings = ['fsync=off', 'jit=off', 'autovacuum=off', 'deadlock_timeout=5ms', 'log_min_messages=log']
    const args = [
      '-D',
      folder,
      '-h',
      '127.0.0.1',
      '-p',
      `${postgres.port}`,
      '-k',
      '',
      ...settings.map((each) => `--${each}`),
    ]
    const server = spawn(join(programs, 'postgres'), args, options)
    const ended = once(server, 'exit')
    context.after(async () => {
      await Promise.all(postgres.#connections.map((each) => each.end()))
      server.kill('SIGINT')
      await ended
      rmSync(folder, { recursive: true })
    })
    await new Promise((resolve, reject) => {
      const log: string[] = []
      createInterface(server.stderr).on('line', (line) =>
        line.includes('ready to accept') ? resolve(line) : log.push(line),
      )
      ended.then(() => reject(new Error(`PostgreSQL has exited:\n${log.join('\n')}`)))
    })
    for (const client of [0, 1, 2, 3]) await postgres.#connect(client)
    await postgres.#watcher.query(subject.schema)
    return postgres
  }

  get url(): string {
    return `postgres://test@127.0.0.1:${this.port}/postgres`
  }

  /** Gives the tables their first rows. */
  async reset(): Promise<void> {
    await this.#watcher.query(this.subject.reset)
  }

  get #watcher(): Connection {
    return this.#connections[3]
  }

  async #connect(client: number): Promise<void> {
    // Plans decide which serializable transactions fail, so the clients have different ones.
    const options = client === 0 ? '-c enable_indexscan=off -c enable_bitmapscan=off' : '-c enable_seqscan=off'
    const connection = new this.#Client({
      host: '127.0.0.1',
      port: this.port,
      user: 'test',
      database: 'postgres',
      options,
    })
    await connection.connect()
    this.#connections[client] = connection
  }

  /** Runs a program on each client, and then reads the tables. @param pick chooses among those that can go on */
  async run(programs: Operation[][], pick: (clients: number[]) => number): Promise<Step<Operation, Result>[]> {
    await this.reset()
    const left = programs.map((program) => [...program])
    const busy = new Set<number>()
    const steps: Step<Operation, Result>[] = []
    const take = async (client: number, operation: Operation) => {
      steps.push({ client, operation, results: {} })
      busy.add(client)
      const done = this.#perform(client, operation).then((result) => {
        steps.at(-1)!.results[client] = result
        busy.delete(client)
      })
      if (!this.subject.mayWait(operation)) await done
      await this.#settle(busy)
    }
    while (left.some(({ length }) => length > 0)) {
      const client = pick([...left.keys()].filter((each) => left[each].length > 0 && !busy.has(each)))
      await take(client, left[client].shift()!)
    }
    for (const operation of this.subject.last) await take(0, operation)
    return steps
  }

  /** Removes the dead rows of earlier runs, which slow down scans. */
  async vacuum(tables: readonly string[]): Promise<void> {
    await this.#watcher.query(`vacuum ${tables}`)
  }

  async #perform(client: number, operation: Operation): Promise<Result | []> {
    const connection = this.#connections[client]
    if (operation.kind === 'disconnect') {
      await connection.end()
      // Predicate locks outlive their process, and block nobody.
      const locks = `select from pg_locks where pid = ${connection.processID} and mode <> 'SIReadLock'`
      while ((await this.#watcher.query(locks)).rows.length > 0);
      await this.#connect(client)
      return []
    }
    return this.subject.perform(connection, operation).catch(async (error) => {
      // The server reports an error before it releases the locks. It answers the next query only after that.
      await connection.query('')
      return this.subject.resultOf(error)
    })
  }

  /** Asks the server until each busy client waits, perhaps through others, for an idle one. */
  async #settle(busy: Set<number>): Promise<void> {
    // One reading is not atomic, so two must agree.
    for (let before = ''; busy.size > 0;) {
      const pids = [...busy].map((client) => this.#connections[client].processID)
      const sql = `select ${pids.map((pid) => `pg_blocking_pids(${pid}) as "${pid}"`)}`
      const [blockers] = (await this.#watcher.query<Record<number, number[]>>(sql)).rows
      const isStuck = (pid: number, depth: number): boolean =>
        !blockers[pid] ||
        (depth > 0 && blockers[pid].length > 0 && blockers[pid].every((next) => isStuck(next, depth - 1)))
      const reading = JSON.stringify(blockers)
      if (reading === before && pids.length === busy.size && pids.every((pid) => isStuck(pid, pids.length))) return
      before = reading
    }
  }
}
