/** Answers the scheduler with PGlite. */
import { randomBytes } from 'node:crypto'
import { isEqual } from '../../../library/stores/store.js'
import type { Change, Evaluator, Resources } from '../../../library/stores/transactions/evaluator.js'
import type { RowVersion } from '../../../library/stores/transactions/plan.js'
import { type CatalogTable, triggerBits } from '../sql/catalog.js'
import type { Query, Request } from '../sql/database.js'
import type { Plan, Scan } from '../sql/plan.js'
import { changeOf } from '../sql/settings.js'
import type { Statements } from '../sql/statements.js'
import { unsupported } from '../sql/syntax.js'
import { conflictsIn, eventsOf, statementOf, violationOf } from './keys.js'
import { cellsIn, objectsOf } from './rows.js'

const textOid = 25

export function evaluatorOf(statements: Statements): Evaluator {
  const { database } = statements
  return {
    planOf: ({ text, types }) => statements.get(text, types) as Plan,
    table: (key) => database.table(key),
    valuesOf: ({ values, results }, sources) => [...values, JSON.stringify(results), JSON.stringify(sources)],
    evaluate: (request: Request) => database.evaluate(request),
    answer: (question, resources, query: Query) => answer(question, resources, query, database.path),
    cellsIn,
    conflictsIn: (table: CatalogTable, at, text: string, others: string[]) =>
      conflictsIn(database, table, at, [text, ...others]),
    wrote: (table: CatalogTable, change: Change<string>) => eventsOf(database, table, change),
    objectsOf: (table: CatalogTable, rows: RowVersion<string>[], state) => objectsOf(database, table, rows, state),
    locksFirst: ({ triggers }: CatalogTable) =>
      triggers.some(({ type }) => type & triggerBits.before && type & triggerBits.update),
    maySkip,
    foreignKeys: {
      childOf: ({ key }) => database.contents.catalog.foreignKeys[key].child,
      statementOf: (event) => ({
        text: statementOf(database, event),
        types: [textOid, textOid],
        values: [event.text, event.next ?? null],
        event,
      }),
      violationOf: (event, found) => violationOf(database, event, found),
    },
  }
}

function answer(question: string, resources: Resources, query: Query, path: readonly string[]): string {
  const [, kind, subject] = /^(\w+) ?(.*)$/s.exec(question) as RegExpExecArray
  if (kind === 'uuid') return crypto.randomUUID()
  if (kind === 'random') return String(Math.random())
  if (kind === 'bytes') return `\\x${randomBytes(Number(subject)).toString('hex')}`
  if (kind === 'nextval') {
    if (!Object.hasOwn(resources.state.sequences, subject))
      unsupported(`the sequence ${subject} has an INCREMENT or a CACHE. Give the check a schema without that.`)
    return String(resources.nextval(subject))
  }
  if (kind === 'set') {
    const [name, value, isLocal] = JSON.parse(subject)
    resources.set(changeOf([name, value], isLocal, path))
    return value
  }
  if (query.writes) unsupported('it uses an advisory lock while it writes. Take the lock with a SELECT of its own.')
  const [scope, id] = subject.split(' ')
  return resources.advisory(kind, scope, id)
}

/** If the plan has made a join of a subquery, only the row's old partner counts. */
function maySkip({ correlated, negated }: Scan, table: CatalogTable, seen: string, latest: string): boolean {
  const isChanged = (name: string): boolean => !isEqual(cellsIn(table, seen, [name]), cellsIn(table, latest, [name]))
  const column = negated.find(isChanged)
  if (column)
    unsupported(
      `another transaction changes ${table.key}.${column} under it. What its NOT IN or NOT EXISTS then gives depends ` +
        'on the query plan. Lock the rows first, with SELECT ... FOR UPDATE.',
    )
  return correlated.some(isChanged)
}
