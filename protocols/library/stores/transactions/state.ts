/** The state of the server. It has no version numbers, and a transaction leaves nothing behind but its rows. */

import { asyncRuntime } from '../../../model/roles/asyncRuntime.js'
import { type Commits, copyCommits, type Footprint } from './dependencies.js'
import type { Cell, Content, Mode, Request, RowId, Rows, RowVersion, StatementError } from './plan.js'
import type { Sequences } from './sequences.js'
import type { Name } from './waiting.js'

export interface State extends Sequences {
  /** The committed rows, as properties read them. */
  readonly tables: Record<string, readonly object[]>
  /** The committed rows of each table, in the order of their ids. */
  readonly rows: Record<string, readonly RowVersion[]>
  /** The connections that hold or do something. */
  readonly sessions: Set<Session>
  commits: Commits<Footprint<Read, Version>>
}

/** The keys of the state that traces leave out. */
export const internalKeys = ['rows', 'sequences', 'durableNumbers', 'sessions', 'commits']

export interface Session {
  name: Name
  /** Set once its client has hung up. It ends with its statement. */
  isClosed?: true
  transaction?: Transaction
  /** The advisory locks that outlast transactions, each as often as it was taken. */
  locks: readonly Lock[]
  statement?: Statement
  /** How the statement has ended, until its call takes that. */
  outcome?: Result | StatementError
}

export interface Result<C = Cell> {
  readonly command: string
  readonly rowCount?: number
  readonly rows?: Rows<C>
}

export interface RowName {
  readonly table: string
  readonly id: RowId
}

export interface Lock extends RowName {
  readonly mode: Mode
}

/** The `table` of an advisory lock. */
export const advisory = ''

export interface Version extends RowName {
  /** `undefined` if there is no such row. */
  readonly text: Content | undefined
}

/** A snapshot is kept as the old versions of the rows that others have changed since. */
export interface Outdated extends Version {
  /** Would one of the changes have waited for FOR KEY SHARE? */
  readonly isKeyChanged: boolean
}

export interface Write extends Version {
  /** Did its transaction hold the strongest lock on the row? */
  readonly isKeyChanged: boolean
  /** The number of unique indexes that it has entered, unless it is in all. */
  readonly entered?: number
}

/** The isolation level of a transaction in a {@link rowStore}. */
export type TransactionIsolation = 'read committed' | 'repeatable read' | 'serializable'

export interface Settings {
  readonly isolation?: TransactionIsolation
  readonly isReadOnly?: boolean
  readonly lock_timeout?: number
  readonly statement_timeout?: number
  /** Those of the application, which only the evaluator reads. */
  readonly [custom: `${string}.${string}`]: string
}

export const customIn = (settings: Settings = {}): [name: string, value: string][] =>
  Object.entries(settings).filter(([name]) => name.includes('.'))

/** What a rollback to a savepoint restores. */
export interface Work {
  readonly settings: Settings
  readonly locks: Set<Lock>
  /** Each version that it has made: others also wait for a key that it has only used for a while. */
  readonly writes: readonly Write[]
  /** The checks of foreign keys that wait for the commit. */
  readonly deferred: readonly KeyEvent[]
}

export interface Transaction {
  work: Work
  savepoints: readonly { readonly name: string; readonly work: Work }[]
  /** False for a single statement, which commits by itself. */
  readonly isExplicit: boolean
  isAborted: boolean
  hasQueried: boolean
  /** Only if the server has a clock. */
  readonly startedAt: number | undefined
  /** Only above read committed, from the first statement on. */
  outdated?: Set<Outdated>
  /** The highest number that it has taken of each sequence. */
  numbers: Readonly<Record<string, number>>
  /** At serializable: what it has read, and the tables that it has used and written. No savepoint undoes these. */
  reads: readonly Read[]
  used: readonly string[]
  written: readonly string[]
}

export interface Read extends Request {
  /** The number of its rows that count, if a LIMIT has ended a scan of them. */
  readonly limit?: number
}

/** A change for which a foreign key has to do something. */
export interface KeyEvent {
  /** The index of the key in the catalog. */
  readonly key: number
  readonly action: 'findParent' | 'findChild' | 'cascade' | 'setNull' | 'setDefault'
  readonly id: string
  /** The row that has the key, which for a parent is the old version. */
  readonly text: string
  /** The new version of a parent. */
  readonly next?: string
}

export interface Statement {
  /** What runs now: first the client's text, and then one for each event. */
  run?: Run
  events: readonly KeyEvent[]
  /** Set once the client's text has run. */
  result?: Result
  readonly commits: boolean
  readonly now: number | undefined
  /** The statement goes on when one of these sessions frees something. */
  waitsFor?: Set<Name>
  /** The lock that it waits for, or has just waited for. */
  queuedFor: Lock | undefined
}

/** A statement as its evaluator takes it. */
export interface Text {
  readonly text: string
  readonly types: readonly number[]
  readonly values: readonly Cell[]
  readonly event?: KeyEvent
}

export interface Run extends Text {
  /** The run's own snapshot, unless it uses that of its transaction. */
  outdated?: Set<Outdated>
  /** The number of its transaction's writes that it sees. */
  readonly visibleWrites: number
  /** Results of the parts that have ended. */
  results: readonly Rows[]
  progress: Progress
}

/** How far a part has come. */
export interface Progress {
  readonly output: Rows
  /** The rows that matched in the snapshot, and that it has yet to lock. */
  readonly targets?: Rows
  /** Has the part turned to the first target, and must finish that before any other? */
  readonly hasChosen: boolean
  /** The number of rows that an INSERT has dealt with, or that a SELECT has locked and found to match. */
  readonly done: number
  /** The arbiter in which an INSERT looks for a conflict. */
  readonly arbiter: number
  /** The values that each evaluation has been given. Only those of `all` outlast a row. */
  readonly answers: Readonly<Record<'all' | 'seen' | 'latest', readonly string[]>>
  /** A row that is written, but not yet in all indexes. */
  readonly pending?: {
    readonly id: RowId
    readonly old: Content | undefined
    readonly returned: readonly Cell[]
    /** Set once it has hit a conflict in an arbiter index. It still enters the other indexes, and may fail there. */
    readonly hasLost?: true
  }
}

/**
 * The progress before a part begins. It has all keys, because a search has to try each order in which equal objects
 * have their keys.
 */
export const noProgress: Progress = {
  output: [],
  targets: undefined,
  hasChosen: false,
  done: 0,
  arbiter: 0,
  answers: { all: [], seen: [], latest: [] },
  pending: undefined,
}

/** A copy for a method to change. It shares what never changes in place. No method may depend on the order of a Set. */
export function copyState({ tables, rows, sequences, durableNumbers, sessions, commits }: State): State {
  return {
    tables: { ...tables },
    rows: { ...rows },
    sequences: { ...sequences },
    durableNumbers: { ...durableNumbers },
    sessions: new Set(asyncRuntime().unordered(sessions).map(copySession)),
    commits: copyCommits(commits),
  }
}

function copySession(session: Session): Session {
  const { transaction, statement } = session
  const { run, waitsFor } = statement ?? {}
  return {
    ...session,
    transaction: transaction && { ...transaction },
    statement: statement && {
      ...statement,
      run: run && { ...run },
      waitsFor: waitsFor && new Set(asyncRuntime().unordered(waitsFor)),
    },
  }
}

/** Locks and old versions are in Sets, which never change in place. Sorting them by id would break symmetry. */
export const itemsOf = <T>(set: Set<T> | undefined): T[] => (set ? asyncRuntime().unordered(set) : [])

export const idText = (id: RowId): string => (typeof id === 'string' ? id : id.join(''))

export const isSameId = (a: RowId, b: RowId): boolean => idText(a) === idText(b)

export const isSameRow = (a: RowName, b: RowName): boolean => isSameId(a.id, b.id) && a.table === b.table

export const latestIn = <V extends RowName>(versions: readonly V[], row: RowName): V | undefined =>
  versions.filter((each) => isSameRow(each, row)).at(-1)

const sortKeyOf = ({ id }: { id: RowId }): string =>
  idText(id).replace(/^\d+(?='*$)/, (digits) => digits.padStart(20, '0'))

export const byId = (a: { id: RowId }, b: { id: RowId }): number =>
  Number(sortKeyOf(a) > sortKeyOf(b)) - Number(sortKeyOf(a) < sortKeyOf(b))

/** The rows of a table, with other versions in the place of some. Of several versions, the last one counts. */
export function withVersions(
  rows: readonly RowVersion[],
  table: string,
  versions: readonly Version[],
): readonly RowVersion[] {
  const own = versions.filter((version) => version.table === table)
  if (own.length === 0) return rows
  const latest = new Map([...rows, ...own].map((each) => [idText(each.id), each]))
  return [...latest.values()].flatMap(({ id, text }) => (text === undefined ? [] : { id, text })).sort(byId)
}

export const committedText = ({ rows }: State, { table, id }: RowName): Content | undefined =>
  rows[table]?.find((row) => isSameId(row.id, id))?.text
