/** The methods of the service, and what a trace shows of a statement and of its result. */
import type { ServiceMethods } from '../../../library/async/service.js'
import type { Internal } from '../../../library/stores/store.js'
import { Execution } from '../../../library/stores/transactions/execution.js'
import {
  close,
  holds,
  lostError,
  newStatement,
  open,
  orphan,
  sessionMethods,
  timeout,
  withTimers,
} from '../../../library/stores/transactions/sessions.js'
import type { Result, Session, Settings, State, Text } from '../../../library/stores/transactions/state.js'
import { fail, newTransaction, serverTime } from '../../../library/stores/transactions/transactions.js'
import { type Name, named } from '../../../library/stores/transactions/waiting.js'
import type { ShownStatement } from '../../../model/roles/asyncRoles.js'
import { refuse } from '../../driver.js'
import type { SqlError } from '../sql/pglite.js'
import type { Plan } from '../sql/plan.js'
import { type Control, refusingUnsupported, type Statements } from '../sql/statements.js'
import type { Cell } from '../sql/syntax.js'
import { abortedError, runControl } from './control.js'
import { evaluatorOf } from './evaluator.js'

export interface Envelope {
  /** Id of the connection. */
  readonly id: string
  readonly address?: string
  /** Set if the connection has a transaction or a lock, which the server should still know of. */
  readonly holds?: boolean
  /** With which each of its transactions starts. */
  readonly settings?: Settings
  /** The types of parameters that the client has fixed. */
  readonly types?: readonly number[]
  /** Set if the statement may read the time. Without clocks, that is the fixed `now` of the handler. */
  readonly now?: number | 'server'
}

/** Like a result, an error reports whether the connection still holds something. */
export type Status = Internal<{ readonly holds: boolean }>

/** The session of a statement that has just come. */
function sessionFor(state: State, name: Name, { holds }: Envelope): Session | undefined {
  const known = named(state.sessions, name)
  if (holds) return known
  // An earlier run has left its connection open.
  if (known) orphan(state, known)
  return open(state, name)
}

export interface Addressed extends State {
  /** What the clients take this server to be. */
  address?: string
}

/** A replica may lag, and another database has other rows. */
function refuseSecondAddress(state: Addressed, { address = state.address }: Envelope): void {
  if (state.address && state.address !== address) {
    const both = [state.address, address].map(String).sort()
    refuse(
      `clients use PostgreSQL at ${both.join(' and at ')}, but postgres() is one database, and has no replica that ` +
        `lags. If they are the same, give it the option addresses: ['${both.join("', '")}'].`,
      { kind: 'joinAddresses', addresses: both },
    )
  }
  state.address = address
}

export function methodsWith(statements: Statements) {
  const evaluator = evaluatorOf(statements)
  function start(state: State, session: Session, text: Text, { now: time, settings }: Envelope): void {
    const plan = statements.get(text.text, text.types)
    const { transaction } = session
    const commits = plan.command === 'COMMIT' && transaction?.isAborted === false
    if (!('parts' in plan) && !commits) {
      const outcome = runControl(state, session, plan, settings)
      if ('code' in outcome) fail(state, session, outcome)
      else session.outcome = outcome
    } else if (transaction?.isAborted) session.outcome = abortedError
    else {
      const now = time === 'server' ? serverTime() : time
      const result = commits ? { command: 'COMMIT' } : undefined
      session.transaction ??= newTransaction(false, undefined, settings)
      session.statement = newStatement(commits || !transaction, now, result)
      new Execution(state, session, evaluator).advance(commits ? undefined : text)
    }
  }
  return {
    query: withTimers(function (state, { $internal }: Internal<Envelope>, text: string, values: readonly Cell[] = []) {
      refuseSecondAddress(state, $internal)
      const name: Name = [this.caller, $internal.id]
      const known = named(state.sessions, name)
      const isUnderWay = known?.statement || known?.outcome
      const session = isUnderWay ? known : sessionFor(state, name, $internal)
      if (!session) throw Object.assign(new Error(), lostError)
      if (!isUnderWay)
        refusingUnsupported(text, () =>
          start(state, session, { text, types: $internal.types ?? [], values }, $internal),
        )
      const outcome = session.outcome as Result<Cell> | SqlError
      this.waitUntil(outcome, { keepChanges: true })
      session.outcome = undefined
      const status = { holds: holds(session) }
      if ('code' in outcome) throw Object.assign(new Error(outcome.message), outcome, { $internal: status })
      return {
        body: describeResult(statements.get(text, $internal.types), outcome),
        $internal: { ...status, ...outcome },
      }
    }),
    ...sessionMethods((state, session) =>
      refusingUnsupported(session.statement?.run?.text ?? 'COMMIT', () =>
        new Execution(state, session, evaluator).advance(),
      ),
    ),
    close,
    timeout,
  } satisfies ServiceMethods<State>
}

const booleanType = 16

/** The oids of smallint, integer, bigint, real, double precision and numeric. */
const numberTypes = [21, 23, 20, 700, 701, 1700]

function literalOf(cell: Cell, type: number): string {
  if (cell === null) return 'null'
  const isBare = numberTypes.includes(type) || (type === booleanType && /^(true|false)$/.test(cell))
  return isBare ? cell : `'${cell.replaceAll("'", "''")}'`
}

type Query = readonly [Internal<{ readonly id: string; readonly types?: readonly number[] }>, string, Cell[]?]

export function describeStatement(statements: Statements, method: string, args: readonly unknown[]): ShownStatement {
  const [{ $internal }, text, cells = []] = args as Query
  if (method !== 'query') return { text: `${method}()`, session: $internal.id }
  const plan = statements.get(text, $internal.types)
  const { oids = [], tables = [] } = 'parts' in plan ? plan : {}
  return { text, values: cells.map((cell, at) => literalOf(cell, oids[at])), tables, session: $internal.id }
}

/** The rows of a statement, or its tag, such as `UPDATE 1`. */
function describeResult(plan: Plan | Control, { command, rowCount, rows }: Result<Cell>): unknown {
  if (!('fields' in plan)) return command === plan.command ? undefined : command
  const entryOf = (cell: string | null, at: number): [string, unknown] => {
    const { name, dataTypeID } = plan.fields[at]
    if (cell && dataTypeID === booleanType) return [name, cell === 't']
    return [name, cell && numberTypes.includes(dataTypeID) ? Number(cell) : cell]
  }
  return rows?.map((row) => Object.fromEntries(row.map(entryOf))) ?? `${command} ${rowCount}`
}
