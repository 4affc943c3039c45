/** The plan of a statement in SQL. */
import type * as scheduled from '../../../library/stores/transactions/plan.js'
import type { Query } from './database.js'
import type { Field } from './pglite.js'

export interface Scan extends scheduled.Scan<Query> {
  /** Columns on which IN or EXISTS depends. How PostgreSQL checks them again depends on its plan. */
  readonly correlated: readonly string[]
  /** Those of them that are under a NOT. */
  readonly negated: readonly string[]
}

export type Insert = scheduled.Insert<Query>

export type SqlPart = scheduled.PlanPart<Query>

/**
 * All queries have the statement's parameters and two more, in JSON: the results of the earlier parts, and the row of
 * each source.
 */
export interface Plan extends scheduled.Plan<Query> {
  readonly fields: readonly Field[]
  /** Oids of the types of the statement's parameters. */
  readonly oids: readonly number[]
  readonly isTimed: boolean
}
