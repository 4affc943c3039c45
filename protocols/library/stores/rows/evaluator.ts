/** Answers the scheduler in plain JavaScript. A statement's text is its kind, and its values are its table and its query. */
import { isEqual } from '../store.js'
import type { Change, Evaluator, IndexedTable } from '../transactions/evaluator.js'
import {
  type Evaluation,
  modes,
  type Plan,
  type PlanPart,
  type Request,
  type RowVersion,
  type Source,
} from '../transactions/plan.js'
import type { Text } from '../transactions/state.js'
import {
  type Columns,
  compareRows,
  isComparison,
  isNull,
  type Kind,
  matches,
  type Query,
  type Row,
  takesAnyRows,
  withChanges,
} from './query.js'
import type { Schema } from './schema.js'

/** A part of the work of a statement. It is data, because a serializable transaction keeps what it has read. */
interface Task {
  readonly task: 'read' | 'find' | 'limit' | 'recheck' | 'propose'
  readonly table: string
  readonly query: Query
  readonly reads: readonly string[]
  readonly isSet: true
}

export const textOf = (kind: Kind, table: string, query: Query): Text => ({
  text: kind,
  types: [],
  values: [table, query],
})

export const haveSameKey = (columns: readonly string[], a: Columns, b: Columns): boolean =>
  columns.every((column) => !isNull(a[column]) && isEqual(a[column], b[column]))

function partOf(kind: Kind, { key: table, indexes }: IndexedTable, query: Query): PlanPart {
  const { where = {}, set, forUpdate, onConflict } = query
  // No result depends on the order of a table, because each is sorted.
  const task = (task: Task['task'], ...reads: string[]): Task => ({ task, table, query, reads, isSet: true })
  const assigned = Object.keys(set ?? {})
  if (kind === 'insert') {
    const arbiters = indexes.filter(({ isPrimary }) => onConflict || (set && isPrimary)).map(({ name }) => name)
    return {
      kind,
      table,
      proposals: task('propose'),
      arbiters,
      update: set && task('recheck'),
      assigned,
      isPinned: true,
    }
  }
  if (kind === 'select' && !forUpdate) return { kind, query: task('read', table), isPinned: false }
  const lock: Source['lock'] = { mode: modes.update, policy: forUpdate === 'skip locked' ? 'skip' : 'wait' }
  const isFixed = (column: string): boolean => !isNull(where[column]) && !isComparison(where[column])
  return {
    kind: kind === 'select' ? 'lock' : kind,
    sources: [{ table, lock }],
    candidates: task('find', table),
    single: task('recheck'),
    limits: query.limit === undefined ? undefined : task('limit'),
    isOrdered: kind === 'select' && !takesAnyRows(query),
    assigned,
    isPinned: indexes.some(({ columns }) => columns.every(isFixed)),
  }
}

function evaluate(
  schema: Schema,
  { query: task, snapshot, values, target, answers = [] }: Request<Task, Row>,
): Evaluation {
  const { query } = task
  const { where, set, row, limit, forUpdate } = query
  const found = () =>
    snapshot[0].filter(({ text }) => matches(text, where)).sort((a, b) => compareRows(a.text, b.text, query))
  switch (task.task) {
    case 'read':
      return {
        rows: found()
          .slice(0, takesAnyRows(query) ? undefined : limit)
          .map(({ text }) => [text]),
      }
    case 'find':
      return { rows: found().map(({ id, text }) => (forUpdate ? [text, id] : [id])) }
    case 'limit':
      return { rows: [[String(limit)]] }
    case 'recheck': {
      const old = (target ?? values[0]) as Row
      if (!matches(old, where)) return { rows: [] }
      const next = set ? schema.stored(withChanges(old, set)) : old
      return { rows: [forUpdate ? [next] : [next, next]] }
    }
    case 'propose': {
      const id = row?.id ?? (answers.length > 0 ? Number(answers[0]) : undefined)
      if (id === undefined) return { rows: [], question: task.table }
      const next = schema.stored({ ...row, id })
      return { rows: [[next, next]] }
    }
  }
}

function tableOf({ table: { name, indexes } }: Schema): IndexedTable {
  const indexOf = (columns: readonly string[], at: number) => ({
    name: String(at),
    columns,
    isKey: true,
    isPrimary: at === 0,
    isExclusion: false,
  })
  return { key: name, name, indexes: indexes.map(indexOf) }
}

export function evaluatorOf(schemas: Readonly<Record<string, Schema>>): Evaluator {
  const tables = Object.fromEntries(Object.entries(schemas).map(([key, schema]) => [key, tableOf(schema)]))
  return {
    planOf({ text, values }) {
      const [table, query] = values as [string, Query]
      const parts = [partOf(text as Kind, tables[table], query)]
      return { parts, main: 0, command: text.toUpperCase() as Plan['command'], fields: ['row'], tables: [table] }
    },
    table: (key) => tables[key],
    valuesOf: (_run, sources) => sources,
    evaluate: (request: Request<Task, Row>) => evaluate(schemas[request.query.table], request),
    answer: (sequence, resources) => String(resources.nextval(sequence)),
    cellsIn: (_table, row: Row, columns) => columns.map((column) => row[column]),
    conflictsIn: ({ indexes }, index, row: Row, others: Row[]) => ({
      positions: others.flatMap((other, at) => (haveSameKey(indexes[index].columns, row, other) ? at : [])),
      violation: { code: '23505', message: '' },
    }),
    wrote({ key }, { text }: Change<Row>) {
      if (text) schemas[key].noteRow(text)
      return []
    },
    objectsOf: (_table, rows: RowVersion<Row>[]) => rows.map(({ text }) => text).sort(compareRows),
  }
}
