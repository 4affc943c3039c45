/** The methods of a row store's service. */
import type { ServiceMethods } from '../../async/service.js'
import { chooseAmong, type Internal } from '../store.js'
import type { Evaluator } from '../transactions/evaluator.js'
import { Execution } from '../transactions/execution.js'
import type { StatementError } from '../transactions/plan.js'
import { commitNumber, nextval } from '../transactions/sequences.js'
import { close, newStatement, open, sessionMethods, withTimers } from '../transactions/sessions.js'
import { latestIn, type Result, type Session, type State, type TransactionIsolation } from '../transactions/state.js'
import { endTransaction, newTransaction } from '../transactions/transactions.js'
import { type Name, named } from '../transactions/waiting.js'
import { textOf } from './evaluator.js'
import {
  type Columns,
  compareRows,
  databaseError,
  type ErrorCode,
  type Kind,
  type Query,
  type Row,
  takesAnyRows,
} from './query.js'
import type { Schema } from './schema.js'

/** `BEGIN` does nothing that others could see, so it travels with the first statement. */
export type Begins = TransactionIsolation | 'autocommit'

type Envelope = Internal<{ readonly id: string; readonly begins?: Begins }>

/** The rows that a table has now, committed or not. */
function rowsOf({ tables, sessions }: State, table: string): Row[] {
  const writes = [...sessions].flatMap(({ transaction }) => transaction?.work.writes ?? [])
  const latest = writes.filter((each) => each.table === table && latestIn(writes, each) === each)
  return [...tables[table], ...latest.flatMap(({ text }) => text ?? [])] as Row[]
}

/** An error ends the transaction. Only its client has to know that it is aborted. */
function takeOutcome(state: State, session: Session): Row[] {
  const outcome = session.outcome as Result | StatementError
  session.outcome = undefined
  if (!('code' in outcome)) return (outcome.rows ?? []).map(([row]) => row as Row)
  endTransaction(state, session)
  throw databaseError(outcome.code as ErrorCode)
}

/** Chooses the given number of rows. Each subset has one sequence of choices. */
function anyOf(rows: readonly Row[], count: number): Row[] {
  if (count === 0 || rows.length <= count) return rows.slice(0, count)
  const ids = rows.slice(0, rows.length - count + 1).map(({ id }) => id)
  const at = ids.indexOf(chooseAmong(ids))
  return [rows[at], ...anyOf(rows.slice(at + 1), count - 1)]
}

/** @param weakened the level whose transactions run at the next weaker one */
export function methodsWith(
  schemas: Readonly<Record<string, Schema>>,
  evaluator: Evaluator,
  weakened?: TransactionIsolation,
) {
  function begin(state: State, name: Name, begins: Begins): Session {
    const session = named(state.sessions, name) ?? open(state, name)
    // If the network has lost a rollback, the transaction of an earlier run still has this name.
    if (session.transaction) endTransaction(state, session)
    const weaker = begins === 'serializable' ? 'repeatable read' : 'read committed'
    const settings = begins === 'autocommit' ? {} : ({ isolation: begins === weakened ? weaker : begins } as const)
    session.transaction = newTransaction(begins !== 'autocommit', undefined, settings)
    return session
  }
  const execute = (kind: Kind, queryOf: (...args: Columns[]) => Query) =>
    withTimers(function (state, { $internal: { id, begins } }: Envelope, table: string, ...args: Columns[]): Row[] {
      const name: Name = [this.caller, id]
      const known = named(state.sessions, name)
      const isUnderWay = known?.statement || known?.outcome
      const session = begins && !isUnderWay ? begin(state, name, begins) : known
      if (!session) throw databaseError('08006')
      if (!isUnderWay) {
        const query = schemas[table].conform(queryOf(...args), rowsOf(state, table))
        session.statement = newStatement(begins === 'autocommit')
        new Execution(state, session, evaluator).advance(textOf(kind, table, query))
      }
      this.waitUntil(session.outcome, { keepChanges: true })
      const rows = takeOutcome(state, session)
      const asked = queryOf(...args)
      if (takesAnyRows(asked)) return anyOf(rows, asked.limit as number).sort(compareRows)
      return kind === 'select' ? rows : rows.sort(compareRows)
    })
  return {
    select: execute('select', (where, options) => ({ where, ...options })),
    insert: execute('insert', (row, options) => ({ row, ...options })),
    upsert: execute('insert', (row, set = row) => ({ row, set })),
    update: execute('update', (where, set) => ({ where, set })),
    delete: execute('delete', (where) => ({ where })),
    nextval(state, sequence: string) {
      // PostgreSQL's name for the sequence of a table.
      const name = Object.keys(schemas).find((table) => sequence === `${table}_id_seq`) ?? sequence
      const number = nextval(state, name)
      commitNumber(state, name, number)
      return number
    },
    commit: withTimers(function (state, { $internal: { id } }: Envelope) {
      const session = named(state.sessions, [this.caller, id])
      if (!session) throw databaseError('08006')
      session.statement = newStatement(true, undefined, { command: 'COMMIT' })
      // Without foreign keys, a commit never waits.
      new Execution(state, session, evaluator).advance()
      takeOutcome(state, session)
    }),
    rollback: close,
    ...sessionMethods((state, session) => new Execution(state, session, evaluator).advance()),
  } satisfies ServiceMethods<State>
}
