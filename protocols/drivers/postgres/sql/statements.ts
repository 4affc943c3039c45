/** Classifies statements as transaction control or table access, and caches the result by statement text. */
import type { Settings } from '../../../library/stores/transactions/state.js'
import { refuse } from '../../driver.js'
import type { Database } from './database.js'
import { Inspector, writingTypes } from './inspection.js'
import type { Plan } from './plan.js'
import { Planner } from './planner.js'
import { changeOf, valueIn } from './settings.js'
import {
  identifier,
  isUnsupported,
  literal,
  nodesIn,
  parse,
  type Tree,
  typeOf,
  Unsupported,
  unsupported,
} from './syntax.js'

export interface Control {
  readonly command: 'BEGIN' | 'START' | 'COMMIT' | 'ROLLBACK' | 'SAVEPOINT' | 'RELEASE' | 'SET' | 'NOTIFY' | ''
  readonly savepoint?: string
  readonly settings?: Settings
}

/** Turns the reason why a statement cannot be scheduled into a refusal. */
export function refusingUnsupported<T>(text: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (!isUnsupported(error)) throw error
    const statement = text.trim().replace(/\s+/g, ' ')
    const shown = statement.length > maxShownLength ? `${statement.slice(0, maxShownLength)}…` : statement
    const { addition } = error
    return refuse(
      `postgres() cannot run a statement: ${error.message}${error instanceof Unsupported ? '' : '.'}\n${shown}`,
      { kind: 'replaceStatement', addition },
    )
  }
}

const maxShownLength = 300

export class Statements {
  readonly #known = new Map<string, Plan | Control>()
  readonly #inspector: Inspector

  constructor(readonly database: Database) {
    this.#inspector = new Inspector(database)
  }

  /** @param types the oids of those parameters whose types the client has fixed */
  get(text: string, types: readonly number[] = []): Plan | Control {
    const key = `${types} ${text}`
    if (!this.#known.has(key)) this.#known.set(key, this.#make(text, types))
    return this.#known.get(key) as Plan | Control
  }

  #make(text: string, types: readonly number[]): Plan | Control {
    const [statement, second] = parse(text)
    if (second) unsupported('it has several statements. Send them one by one, in a transaction.')
    if (!statement) return { command: '' }
    const { tree } = statement
    if (tree.SelectStmt || writingTypes.includes(typeOf(tree)))
      return new Planner(this.#inspector, tree).plan(text, types)
    if (tree.TransactionStmt) return transactionControl(tree.TransactionStmt)
    if (tree.VariableSetStmt) return { command: 'SET', settings: settingsOf(tree.VariableSetStmt, this.database.path) }
    const { name } = tree.VariableShowStmt ?? {}
    if (name) return this.#make(`select current_setting(${literal(name)}) as ${identifier(name)}`, types)
    // Nobody can listen.
    if (tree.NotifyStmt) return { command: 'NOTIFY' }
    if (tree.LockStmt) unsupported('it locks a table. Lock rows with FOR UPDATE, or use pg_advisory_xact_lock().')
    return unsupported('it is no SELECT, INSERT, UPDATE or DELETE. If it defines something, put it into the schema.')
  }
}

function transactionControl({ kind, options, savepoint_name: savepoint, chain }: Tree): Control {
  const command = kind.replace(/^TRANS_STMT_|_TO$/g, '')
  if (chain || /PREPARE/.test(command)) unsupported('it chains or prepares a transaction. Use COMMIT and BEGIN.')
  return { command, savepoint, settings: transactionModes(options) }
}

function transactionModes(options: Tree): Settings {
  const settings = nodesIn(options, 'DefElem').map(({ defname, arg: { A_Const: value } }): Settings => {
    if (defname === 'transaction_isolation') return { isolation: value.sval.sval.replace('uncommitted', 'committed') }
    if (defname === 'transaction_read_only') return { isReadOnly: Boolean(value.ival.ival) }
    return value.ival.ival ? unsupported('its transaction is DEFERRABLE. Leave that out.') : {}
  })
  return Object.assign({}, ...settings)
}

function settingsOf(set: Tree, path: readonly string[]): Settings {
  const { name = '', args, is_local: isLocal = false } = set
  return name === 'TRANSACTION' ? transactionModes(args) : changeOf([name, args && valueIn(set)], isLocal, path)
}
