/** The database as an application finds it while it loads: it has its first rows, and they stay as they are. */

import type { RowVersion } from '../../../library/stores/transactions/plan.js'
import { customIn, type Result } from '../../../library/stores/transactions/state.js'
import { ProtocolError } from '../../../model/refusal.js'
import type { Envelope } from '../server/methods.js'
import type { Plan } from '../sql/plan.js'
import { type Control, refusingUnsupported, Statements } from '../sql/statements.js'
import { type Cell, nodesIn, parse } from '../sql/syntax.js'
import { type Connector, postgresClient } from './connection.js'

class StatementsAtLoad extends Statements {
  /** An application may make sure that its tables and extensions are there. */
  override get(text: string, types?: readonly number[]): Plan | Control {
    const trees = parse(text).map(({ tree }) => tree)
    const ensures = trees.length > 0 && trees.every((tree) => nodesIn(tree, 'if_not_exists').length > 0)
    return ensures && this.database.isNeedless(text) ? { command: '' } : super.get(text, types)
  }
}

/**
 * @param rows the first rows of each table
 * @param onWrite is called with the error, which the application may catch
 */
export function connectorAtLoad(
  { database }: Statements,
  rows: Readonly<Record<string, readonly RowVersion[]>>,
  onWrite: (error: Error) => void,
): Connector {
  const statements = new StatementsAtLoad(database)

  function refuseWrite(text: string): never {
    const error = new ProtocolError(
      'While the application loads, postgres() only reads. This statement writes, locks, changes a setting, or draws a ' +
        'value. Move it into the handler, or into a function that loading does not call, and give its rows as `rows`.\n' +
        text.trim(),
    )
    onWrite(error)
    throw error
  }

  function resultOf({ types, settings = {} }: Envelope, text: string, values: readonly Cell[]): Result<Cell> {
    const plan = statements.get(text, types)
    if (!('parts' in plan)) return customIn(plan.settings).length > 0 ? refuseWrite(text) : { command: plan.command }
    const [part, second] = plan.parts
    if (second || part.kind !== 'select') return refuseWrite(text)
    const {
      rows: found,
      question,
      error,
    } = database.evaluate({
      query: part.query,
      values: [...values, '[]', '[]'],
      snapshot: part.query.reads.map((table) => rows[table] as readonly RowVersion<string>[]),
      settings: Object.fromEntries(customIn(settings)),
    })
    if (question) return refuseWrite(text)
    if (error) throw Object.assign(new Error(), error, { $internal: { holds: false } })
    return { command: plan.command, rowCount: found.length, rows: found }
  }

  const query = async ({ $internal }: { $internal: Envelope }, text: string, values: readonly Cell[] = []) => ({
    $internal: { holds: false, ...refusingUnsupported(text, () => resultOf($internal, text, values)) },
  })
  return postgresClient(statements, { query, close: async () => {} } as never, 0)
}
