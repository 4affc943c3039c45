/** The stand-in for `pg`. The project's own `pg` converts the values and makes the results. */
import { EventEmitter } from 'node:events'
import { asyncRuntime } from '../../../model/roles/asyncRuntime.js'
import { isInRun, perProcess, perRun, refuse } from '../../driver.js'
import { refuseMissingMembers } from '../../missingMembers.js'
import { Connections, type Lease, type Request } from '../../pools.js'
import { loadFromProject, markAsBorrowing } from '../../project.js'
import { serverVersion } from '../sql/pglite.js'
import { type Parameter, parametersIn } from '../sql/settings.js'
import type { Cell, Tree } from '../sql/syntax.js'
import { addressOf, type Connection, type Connector, partsOfUrl, type Reply, ServerError } from './connection.js'

type Callback = (error: unknown, ...results: unknown[]) => void

/** Each method returns a promise, unless it gets a callback. */
function deliver<T>(promise: Promise<T>, callback: unknown): Promise<T> | undefined {
  if (typeof callback !== 'function') return promise
  // An error of the callback is not one of the promise.
  const later = (...args: Parameters<Callback>): void => queueMicrotask(() => callback(...args))
  promise.then((value) => later(null, value), later)
  return undefined
}

/** A listener that does not take the client cannot change its session. */
const takesArguments = (listener: object): boolean => !/^(async)?\s*\(\s*\)\s*=>/.test(String(listener))

/** An object that outlives the runs drops the listeners that a run adds. */
class Emitter extends EventEmitter {
  protected readonly isShared = !isInRun()

  override on(event: string, listener: Callback): this {
    return this.isShared && isInRun() ? this : super.on(event, listener)
  }

  override addListener(event: string, listener: Callback): this {
    return this.on(event, listener)
  }
}

/** Knex and others ask this on their first connection only, so it must not be a step of a run. */
const versionQuery = /^\s*select version\(\);?\s*$/i

const versionReply = (): Reply => ({
  command: 'SELECT',
  rowCount: 1,
  rows: [[serverVersion()]],
  fields: [
    {
      name: 'version',
      tableID: 0,
      columnID: 0,
      dataTypeID: 25,
      dataTypeSize: -1,
      dataTypeModifier: -1,
      format: 'text',
    },
  ],
})

/** The options that `pg` sends to the server as settings. */
const sentOptions = ['statement_timeout', 'lock_timeout', 'idle_in_transaction_session_timeout']

const clientErrors: Readonly<Record<string, string>> = {
  cut: 'Connection terminated',
  broken: 'Client has encountered a connection error and is not queryable',
}

const urlIn = (config: Tree): string | undefined => (typeof config === 'string' ? config : config?.connectionString)

export function pg(connector: () => Connector, real: Tree): object {
  const { prepareValue } = loadFromProject('pg/lib/utils.js') as Tree
  const TypeOverrides = loadFromProject('pg/lib/type-overrides.js') as Tree

  /** As in `pg`, the URL overrides the other options. */
  function parametersOf(config: Tree): Parameter[] {
    const inUrl = Object.fromEntries(new URLSearchParams(/\?([^#]*)/.exec(urlIn(config) ?? '')?.[1]))
    const option = (name: string): unknown => inUrl[name] || config?.[name] || real.defaults[name]
    return [
      ...parametersIn(option('options')),
      ...sentOptions.filter(option).map((name): Parameter => [name, option(name)]),
      ...['query_timeout', 'onConnect', 'verify'].filter(option).map((name): Parameter => [name]),
    ]
  }

  function cellOf(value: unknown): Cell {
    const prepared = prepareValue(value)
    return Buffer.isBuffer(prepared) ? `\\x${prepared.toString('hex')}` : prepared
  }

  function errorOf(error: unknown): unknown {
    if (!(error instanceof ServerError)) return error
    return Object.assign(new real.DatabaseError(error.message, 0, 'error'), { severity: 'ERROR' }, error.fields)
  }

  class Client extends Emitter {
    readonly #own = (this.isShared ? perRun : perProcess)((): { connection?: Connection; isReleased?: true } => ({}))
    readonly #types: Tree
    readonly #parameters: Parameter[]
    readonly #address: string
    /** The statements of several runs take turns. A client that a run has made has one connection, which does that. */
    readonly #turns = new Connections(
      'a PostgreSQL client',
      this.isShared ? 1 : Number.POSITIVE_INFINITY,
      'unconnected',
    )
    /**
     * The session of a shared client: `paused` while it has a transaction or a lock. A trace shows that as the
     * server's.
     */
    readonly #session = this.isShared ? new Connections('', 1) : undefined
    /** Set while it is taken from a pool. */
    release?: (error?: unknown) => void

    constructor(config?: Tree) {
      super()
      this.#types = new TypeOverrides(config?.types)
      this.#parameters = parametersOf(config)
      this.#address = addressOf(partsOfUrl(urlIn(config)), config)
    }

    get #connection(): Connection {
      const onLost = (error: Error): void => {
        this.#turns.ensure({ open: 'broken' })
        this.#turns.cut()
        if (this.listenerCount('error') > 0) this.emit('error', error)
      }
      return (this.#own().connection ??= Object.assign(
        connector().connect(this.#address, this.#parameters, this.#turns.id),
        {
          onLost,
        },
      ))
    }

    /** The connection of this run, if it needs one, with what other runs have done to the session. */
    #updated(): Connection | undefined {
      if (!this.#session || !isInRun()) return this.#own().connection
      const holds = this.#session.phase === 'paused'
      const connection = holds ? this.#connection : this.#own().connection
      return connection && Object.assign(connection, { holds })
    }

    /** A client of a pool. */
    static taken(pool: Pool, lease: Lease): Client {
      const client = new Client(pool.options)
      client.#turns.ensure({ unconnected: 'open' })
      for (const event of ['connect', 'acquire', 'release'])
        if (pool.listeners(event).some(takesArguments)) client.#parameters.push([`on('${event}')`])
      client.release = (error) => {
        const own = client.#own()
        if (own.isReleased) throw new Error('Release called on client which has already been released to the pool.')
        own.isReleased = true
        client.#updated()?.[error ? 'close' : 'release']()
        lease.release()
      }
      return client
    }

    connect(callback?: Callback): Promise<this> | undefined {
      return deliver(this.#connect(), callback)
    }

    async #connect(): Promise<this> {
      const was = this.#turns.move({ unconnected: 'paused', unused: 'draining' })
      // A cell that connects may run twice.
      if (was !== 'unconnected' && was !== 'unused' && isInRun())
        throw new Error('Client has already been connected. You cannot reuse a client.')
      // Other runs may come in between.
      if (this.isShared && isInRun()) await new Promise((resolve) => setTimeout(resolve))
      if (this.#turns.move({ paused: 'open' }) === 'ended' && was === 'unconnected') throw new Error(clientErrors.cut)
      return this
    }

    end(callback?: Callback): Promise<void> | undefined {
      const was = this.#turns.move({ unconnected: 'unused', paused: 'ended', open: 'ended', draining: 'ended' })
      if (was !== 'unconnected' && was !== 'unused') this.#turns.cut()
      this.#updated()?.close()
      return deliver(Promise.resolve(), callback)
    }

    query(config: Tree, values?: unknown, callback?: Callback): Promise<unknown> | undefined {
      if (config?.submit || config?.rows || config?.binary)
        refuse('cursors, streams and binary results of pg are not modelled. Use query(text, values).')
      if (config?.query_timeout) asyncRuntime()?.assume({ kind: 'ormTimeouts', names: ['query_timeout'] })
      const query = new real.Query(typeof config === 'string' ? config : copyOf(config), values, callback)
      return deliver(this.#perform(query), query.callback)
    }

    async #perform({ text, values, _result: result }: Tree): Promise<unknown> {
      if (typeof text !== 'string' || (values && !Array.isArray(values)))
        refuse('query() of pg needs the text of a statement, and an array of values.')
      const sent = versionQuery.test(text) ? versionReply() : this.#send(text, (values ?? []).map(cellOf))
      try {
        const { command, rowCount, rows = [], fields } = await sent
        result._types ??= this.#types
        result.addFields(fields.map((field) => ({ ...field })))
        for (const row of rows) result.addRow(result.parseRow(row))
        result.addCommandComplete({ text: `${command}${command === 'INSERT' ? ' 0' : ''} ${rowCount ?? ''}` })
        return result
      } catch (error) {
        throw errorOf(error)
      }
    }

    #send(text: string, cells: Cell[]): Promise<Reply> {
      const failure: Request['failure'] = (cause) => {
        // Another run may have ended the client, and with it the transaction of this one.
        if (this.#turns.phase !== 'draining') this.#own().connection?.close()
        return new Error(clientErrors[cause] ?? 'Client was closed and is not queryable')
      }
      return this.#turns.take({ failure }, (turn) => {
        const sent = (async () => (this.#updated() ?? this.#connection).query(text, cells))()
        return sent.finally(() => {
          if (isInRun()) this.#session?.ensure(this.#own().connection?.holds ? { open: 'paused' } : { paused: 'open' })
          if (turn.isCut() && this.#turns.phase === 'ended') throw failure('cut')
          turn.release()
        })
      })
    }

    setTypeParser(...args: unknown[]): void {
      this.#types.setTypeParser(...args)
    }

    getTypeParser(...args: unknown[]): unknown {
      return this.#types.getTypeParser(...args)
    }

    ref(): void {}
    unref(): void {}
  }

  const { escapeIdentifier, escapeLiteral } = real.Client.prototype
  Object.assign(Client.prototype, { escapeIdentifier, escapeLiteral })

  class Pool extends Emitter {
    readonly options: Tree
    /** As if each connection were closed when it is released. */
    readonly idleCount = 0
    readonly #connections: Connections

    constructor(options?: Tree) {
      super()
      this.options = { ...options, max: options?.max || options?.poolSize || 10 }
      this.#connections = new Connections(`a pool of ${this.options.max}`, Number(this.options.max))
    }

    get totalCount(): number {
      return this.#connections.inUse
    }

    get waitingCount(): number {
      return this.#connections.waiting
    }

    get ending(): boolean {
      return this.#connections.phase === 'ended'
    }

    get ended(): boolean {
      return this.ending && this.totalCount === 0
    }

    #take<T>(use: (client: Client) => Promise<T>): Promise<T> {
      const ms = this.options.connectionTimeoutMillis
      const request: Request = {
        failure: () => new Error('Cannot use a pool after calling end on the pool'),
        timeout: () => (ms > 0 ? { ms, error: new Error('timeout exceeded when trying to connect') } : undefined),
      }
      return this.#connections.take(request, (lease) => use(Client.taken(this, lease)))
    }

    connect(callback?: Callback): Promise<Client> | undefined {
      const taken = this.#take((client) => Promise.resolve(client))
      return deliver(taken, callback && ((error: unknown, client?: Client) => callback(error, client, client?.release)))
    }

    query(config: Tree, values?: unknown, callback?: Callback): Promise<unknown> | undefined {
      const given = typeof values === 'function' ? undefined : values
      const result = this.#take((client) => (client.query(config, given) as Promise<unknown>).finally(client.release))
      return deliver(result, typeof values === 'function' ? values : callback)
    }

    end(callback?: Callback): Promise<void> | undefined {
      const isFirst = this.#connections.move({ open: 'ended' }) === 'open'
      const ended = isFirst
        ? this.#connections.drained()
        : Promise.reject(new Error('Called end on pool more than once'))
      return deliver(ended, callback)
    }
  }

  // Neither has a socket.
  refuseMissingMembers(Client.prototype, 'pg.Client', new real.Client({ stream: {} }))
  refuseMissingMembers(Pool.prototype, 'pg.Pool', new real.Pool())
  markAsBorrowing('pg', Client, Pool, Client.prototype, Pool.prototype)
  const { Connection: _, _pools, ...harmless } = real
  return { ...harmless, Client, Pool, native: null }
}

/** Older versions of `pg` change the object. It may have getters, as those of sql-template-strings do. */
const copyOf = ({ text, values, rowMode, types, callback }: Tree = {}): object => ({
  text,
  values,
  rowMode,
  types,
  callback,
})
