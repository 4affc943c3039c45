/** A connection to the service, on which the stand-ins are built. It runs in the handler, and lasts for one run. */
import { unansweredCode } from '../../../library/async/handlerStep.js'
import type { Stubs } from '../../../library/async/service.js'
import { strict } from '../../../library/stores/strict.js'
import { lostError } from '../../../library/stores/transactions/sessions.js'
import type { Result } from '../../../library/stores/transactions/state.js'
import { asyncRuntime } from '../../../model/roles/asyncRuntime.js'
import { isInRun, refuse } from '../../driver.js'
import type { Envelope, methodsWith, Status } from '../server/methods.js'
import { timeWords } from '../sql/inspection.js'
import type { Field, SqlError } from '../sql/pglite.js'
import { type Parameter, settingOf } from '../sql/settings.js'
import { refusingUnsupported, type Statements } from '../sql/statements.js'
import type { Cell, Tree } from '../sql/syntax.js'

type Server = Stubs<ReturnType<typeof methodsWith>>

/** What a handler gets of {@link postgres}. It uses the database through `pg`, `postgres` or an ORM instead. */
export type PostgresClient = Record<never, never>

/** What the stand-ins get. */
export interface Connector {
  /** @param shared the number of a client that all runs of the node use, and with it one session */
  connect(address: string, parameters: readonly Parameter[], shared?: number): Connection
}

/** @param aliases addresses that all mean this database */
export function postgresClient(
  statements: Statements,
  server: Server,
  run: number,
  aliases: readonly string[] = [],
): Connector {
  const { path } = statements.database
  let connections = 0
  function connect(address: string, own: readonly Parameter[], shared = 0): Connection {
    const parameters = [...statements.database.parameters, ...own]
    for (const [name] of parameters.filter((each) => !settingOf(each, path))) {
      // A timeout only makes a call fail, and the handler declares whether calls do.
      const kind = /_timeout\b/.test(name) ? 'ormTimeouts' : 'ignoredSettings'
      if (isInRun()) asyncRuntime().assume({ kind, names: [name] })
    }
    const settings = Object.assign({}, ...parameters.map((each) => settingOf(each, path)))
    return new Connection(statements, server, {
      id: shared ? `0.${shared}` : `${run}.${++connections}`,
      address: aliases.includes(address) ? aliases[0] : address,
      ...(Object.keys(settings).length > 0 && { settings }),
    })
  }
  return strict('client of postgres()', { connect })
}

export interface Reply extends Result<Cell> {
  readonly fields: readonly Field[]
}

/** An error that the server has sent, as opposed to one of the connection. */
export class ServerError extends Error {
  constructor(readonly fields: SqlError) {
    super(fields.message)
  }
}

export class Connection {
  /** Does the connection have a transaction or a lock? */
  holds = false
  isClosed = false
  onLost?: (error: Error) => void
  /** The statement that was sent last, until it has ended. */
  #latest: Promise<unknown> | undefined
  readonly #statements: Statements
  readonly #server: Server
  readonly #envelope: Envelope

  constructor(statements: Statements, server: Server, envelope: Envelope) {
    this.#statements = statements
    this.#server = server
    this.#envelope = envelope
  }

  /** The type of the items of each type of array. */
  get arrays(): readonly (readonly [array: number, item: number])[] {
    return this.#statements.database.contents.catalog.arrays
  }

  parseArray(text: string, parseItem: (item: string) => unknown): unknown[] {
    return this.#statements.database.parseArray(text, parseItem)
  }

  /** The oids of the types of a statement's parameters. */
  describe(text: string, types: readonly number[]): readonly number[] {
    const plan = refusingUnsupported(text, () => this.#statements.get(text, types))
    return 'parts' in plan ? plan.oids : []
  }

  /** Statements are sent one after the other. */
  query(text: string, values: readonly Cell[], types: readonly number[] = []): Promise<Reply> {
    const expected = this.describe(text, types).length
    if (values.length !== expected)
      refuse(`the statement has ${expected} parameters, but gets ${values.length}: ${text}`)
    const send = () => this.#send(text, values, types)
    const reply = this.#latest ? this.#latest.then(send) : send()
    const forget = () => void (this.#latest === ended && (this.#latest = undefined))
    const ended: Promise<void> = reply.then(forget, forget)
    this.#latest = ended
    return reply
  }

  async #send(text: string, values: readonly Cell[], types: readonly number[]): Promise<Reply> {
    if (this.isClosed) throw new Error(lostError.message)
    const plan = this.#statements.get(text, types)
    const isTimed = 'parts' in plan && (plan.isTimed || values.some((value) => timeWords.test(value ?? '')))
    const $internal: Envelope = {
      ...this.#envelope,
      ...(this.holds && { holds: true }),
      ...(types.some(Boolean) && { types }),
      ...(isTimed && isInRun() && { now: asyncRuntime().time() === 'clocks' ? 'server' : Date.now() }),
    }
    try {
      const reply = await this.#server.query({ $internal }, text, ...(values.length > 0 ? [values] : []))
      this.holds = reply.$internal.holds
      return { ...reply.$internal, fields: 'parts' in plan ? plan.fields : [] }
    } catch (error) {
      throw this.#interpret(error as Error & SqlError & Partial<Status>)
    }
  }

  #interpret(error: Error & SqlError & Partial<Status>): Error {
    const { $internal: status, ...fields } = error
    if (status && error.code !== lostError.code) {
      this.holds = status.holds
      return new ServerError({ ...fields, message: error.message })
    }
    // The server knows of a broken connection, but not of a timeout.
    this.holds = error.code === unansweredCode
    this.close()
    this.onLost?.(error)
    return error
  }

  /** Gives it back to a pool, from which any run could take it. */
  release(): void {
    const check = (): void => {
      if (!this.holds || this.isClosed) return
      refuse(
        'a connection goes back to its pool with an open transaction or an advisory lock, which the next user of it ' +
          'would get. End the transaction on the client that began it, and use pg_advisory_xact_lock().',
      )
    }
    if (this.#latest) this.#latest.then(check).catch(() => {})
    else check()
  }

  close(): void {
    if (!this.isClosed && (this.holds || this.#latest))
      this.#server.close({ $internal: this.#envelope }).catch(() => {})
    this.isClosed = true
  }
}

type Parts = Partial<Record<'host' | 'port' | 'database', unknown>>

export function partsOfUrl(url = ''): Parts {
  const [, host, port, database, query] =
    /^[\w+]+:\/\/(?:[^/]*@)?([^/?]*?)(?::(\d+))?(?:\/([^?#]*))?(?:\?([^#]*))?$/.exec(url) ?? []
  const parameters = new URLSearchParams(query)
  return {
    host: parameters.get('host') || host || (url.includes('://') ? '' : url),
    port: parameters.get('port') || port,
    database,
  }
}

/**
 * Where a client connects. The environment is not read, so that no result depends on the computer.
 * Such as `localhost:5432/shop`. @param sources the first that has a part gives it
 */
export function addressOf(...sources: (Parts | Tree)[]): string {
  const part = (name: keyof Parts): unknown => sources.find((each) => each?.[name])?.[name]
  const host = String(part('host') ?? 'localhost').replace(/^(127\.0\.0\.1|\[?::1\]?)$/, 'localhost')
  return `${host}:${part('port') ?? 5432}/${part('database') ?? ''}`
}
