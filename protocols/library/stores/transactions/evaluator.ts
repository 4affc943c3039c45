/** What the scheduler asks of a database: `postgres()` answers with PGlite, and `rowStore` in plain JavaScript. */
import type {
  Cell,
  Content,
  Evaluation,
  Plan,
  Query,
  Request,
  RowId,
  RowVersion,
  Scan,
  StatementError,
} from './plan.js'
import type { KeyEvent, Run, Settings, State, Text } from './state.js'

/** A unique index, or an exclusion constraint. */
export interface Index {
  readonly name: string
  /** All that it reads. */
  readonly columns: readonly string[]
  /** Could a foreign key refer to it? A change of such a key takes a stronger lock. */
  readonly isKey: boolean
  readonly isPrimary: boolean
  readonly isExclusion: boolean
}

export interface IndexedTable {
  /** Its name in `context.tables`. */
  readonly key: string
  readonly name: string
  /** In the order in which PostgreSQL checks them. */
  readonly indexes: readonly Index[]
}

export interface Change<Text = Content> {
  readonly id: RowId<Text>
  readonly old: Text | undefined
  readonly text: Text | undefined
  /** Had the transaction written the row before? Then PostgreSQL checks even a key that is unchanged. */
  readonly wasOwn: boolean
}

/** What a query can only get from the scheduler. */
export interface Resources {
  readonly state: State
  /** Changes settings for the rest of the transaction. */
  set(settings: Settings): void
  nextval(sequence: string): number
  advisory(kind: string, scope: string, id: string): string
}

export interface Conflicts {
  readonly positions: readonly number[]
  /** What the statement fails with, if one of these rows stays. */
  readonly violation: StatementError
}

/** Ends the statement. */
export class Failure {
  constructor(readonly error: StatementError) {}
}

export interface Evaluator {
  planOf(text: Text): Plan
  table(key: string): IndexedTable
  /** The `values` of a request. @param sources the row of each source */
  valuesOf(run: Run, sources: readonly Cell[]): readonly Cell[]
  /** The result depends on nothing but the request. An evaluation that needs anything else ends with a question. */
  evaluate(request: Request): Evaluation
  answer(question: string, resources: Resources, query: Query): string
  cellsIn(table: IndexedTable, text: Content, columns: readonly string[]): unknown[]
  /** Which of the other rows conflict with this one in an index. */
  conflictsIn(table: IndexedTable, index: number, text: Content, others: readonly Content[]): Conflicts
  /** Called for each row that has been written. @returns what the foreign keys have to do */
  wrote(table: IndexedTable, change: Change): Iterable<[KeyEvent, isDeferred: boolean]>
  /** The rows that a table is about to have, as properties read them. */
  objectsOf(table: IndexedTable, rows: readonly RowVersion[], state: State): readonly object[]
  /** Does an UPDATE lock a row before anything is computed for it? */
  locksFirst?(table: IndexedTable): boolean
  /** Could a scan skip a row that has changed, even though it still matches? */
  maySkip?(scan: Scan, table: IndexedTable, seen: Content, latest: Content): boolean
  readonly foreignKeys?: ForeignKeys
}

export interface ForeignKeys {
  childOf(event: KeyEvent): string
  statementOf(event: KeyEvent): Text
  /** @param found the number of rows of its statement */
  violationOf(event: KeyEvent, found: number): StatementError | undefined
}
