/** What the scheduler makes of a statement. Only the evaluator looks into a query, or into a row. */

/** The values of a row: in `postgres()` as PostgreSQL writes a record, and in `rowStore` an object. */
export type Content = string | object

export type Cell = Content | null

export type Rows<C = Cell> = readonly (readonly C[])[]

/**
 * The primary key with which a row was inserted, and then a prime for each time that this was taken. Where rows are
 * objects, the two stay apart: symmetry renames a key that is a node's id only if it is a value of its own.
 */
export type RowId<Text = Content> = Text extends string ? string : string | readonly [key: string, primes: string]

/** A version of a row. */
export interface RowVersion<Text = Content> {
  /** Stays the same through updates. */
  readonly id: RowId<Text>
  readonly text: Text
}

export interface Query {
  /** The tables that must hold the snapshot. */
  readonly reads: readonly string[]
  /** Could other rows, or other values, come from another order of a table? */
  readonly picksByOrder?: boolean
  /** True if the order of its rows does not matter. */
  readonly isSet?: boolean
}

export interface Request<Q = Query, Text = Content> {
  readonly query: Q
  readonly values: readonly (Text | null)[]
  /** The rows of each table that the query reads. */
  readonly snapshot: readonly (readonly RowVersion<Text>[])[]
  /** Set if they are not in the order of their ids. */
  readonly isReordered?: true
  /** The row that a write changes. */
  readonly target?: Text
  /** To the questions that the query has asked so far. */
  readonly answers?: readonly string[]
  /** When the transaction began, and when the statement did. */
  readonly times?: readonly [number, number]
  /** What `current_setting()` gives. */
  readonly settings?: Readonly<Record<string, string | null>>
}

export interface StatementError {
  /** PostgreSQL's SQLSTATE. */
  readonly code: string
  readonly message: string
}

/** An INSERT has rows even if it ends with a question or an error. */
export interface Evaluation<C = Cell> {
  readonly rows: Rows<C>
  readonly question?: string
  readonly error?: StatementError
}

/** FOR KEY SHARE, FOR SHARE, FOR NO KEY UPDATE and FOR UPDATE. */
export const modes = { keyShare: 0, share: 1, noKeyUpdate: 2, update: 3 } as const

export type Mode = (typeof modes)[keyof typeof modes]

export type WaitPolicy = 'wait' | 'skip' | 'nowait'

/** An item of FROM, or the table that is changed. */
export interface Source {
  /** Not set for a subquery, a view or a function. */
  readonly table?: string
  readonly lock?: { readonly mode: Mode; readonly policy: WaitPolicy }
}

/**
 * A SELECT that locks, an UPDATE or a DELETE. Like PostgreSQL, it finds its rows in the snapshot, and locks them one by
 * one. If one has changed meanwhile, it checks only that one again, with the same partners in joins and subqueries.
 */
export interface Scan<Q = Query> {
  readonly kind: 'lock' | 'update' | 'delete'
  /** The table that is changed comes first. */
  readonly sources: readonly Source[]
  /** The query's last columns name the row of each source. Those before them are the result of a SELECT. */
  readonly candidates: Q
  /** The statement on one row of each source. A write returns the new row first. */
  readonly single: Q
  /** Gives LIMIT and OFFSET. */
  readonly limits?: Q
  readonly isOrdered: boolean
  /** The columns that SET names. */
  readonly assigned: readonly string[]
}

export interface Insert<Q = Query> {
  readonly kind: 'insert'
  readonly table: string
  /** Each of its rows has the new row, and then what RETURNING gives for it. */
  readonly proposals: Q
  /** The indexes of ON CONFLICT. */
  readonly arbiters: readonly string[]
  /** DO UPDATE, on the existing row. */
  readonly update?: Q
  readonly assigned: readonly string[]
}

export type PlanPart<Q = Query> = (Scan<Q> | Insert<Q> | { readonly kind: 'select'; readonly query: Q }) & {
  /** Does it only look at the row with one key? Then nothing that happens between its snapshot and its lock matters. */
  readonly isPinned: boolean
}

/** Each subquery that locks or writes is a part of its own. */
export interface Plan<Q = Query> {
  readonly parts: readonly PlanPart<Q>[]
  /** The index of the part that gives the result. */
  readonly main: number
  readonly command: 'SELECT' | 'INSERT' | 'UPDATE' | 'DELETE'
  /** The columns of the result. */
  readonly fields: readonly unknown[]
  /** All that it reads or writes. */
  readonly tables: readonly string[]
}
