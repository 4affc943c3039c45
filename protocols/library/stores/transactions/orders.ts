/** Where ORDER BY is missing or has ties, the result of a query depends on the order in which its tables hold their rows. */
import { asyncRuntime } from '../../../model/roles/asyncRuntime.js'
import { chooseAmong, isEqual } from '../store.js'
import type { Evaluator } from './evaluator.js'
import type { Request, Rows, RowVersion } from './plan.js'

/** All orders of four rows. Each result is another state of the handler. */
const maxResults = 24

type Snapshot = Request['snapshot']

/** An order of the tables, and the result that it gives. */
interface Ordered {
  readonly snapshot: Snapshot
  readonly rows: Rows
}

/** The order of locks is chosen anyway, unless ORDER BY asks for one. */
const comparable = ({ query }: Request, rows: Rows): unknown => (query.isSet ? rows.map(String).sort() : rows)

function dependsOnOrder(evaluator: Evaluator, request: Request, rows: Rows): boolean {
  const { query, snapshot } = request
  if (!(query.picksByOrder || (rows.length > 1 && !query.isSet)) || snapshot.every(({ length }) => length < 2))
    return false
  const reversed = evaluator.evaluate({ ...request, snapshot: snapshot.map((each) => [...each].reverse()) }).rows
  return !isEqual(comparable(request, rows), comparable(request, reversed))
}

function noteFewOrders({ query, snapshot }: Request): void {
  asyncRuntime().assume({ kind: 'sortedRows', names: query.reads.filter((_, at) => snapshot[at].length > 1) })
}

/** A write evaluates its query again for each row, so it cannot choose an order. It notes if that picks other rows. */
export function noteOrder(evaluator: Evaluator, request: Request, rows: Rows): void {
  if (request.query.picksByOrder && dependsOnOrder(evaluator, request, rows)) noteFewOrders(request)
}

/** The snapshots in which one row has moved to the start or the end of its table. */
function* neighboursOf(snapshot: Snapshot): Iterable<Snapshot> {
  for (const [at, rows] of snapshot.entries())
    for (const row of rows) {
      const others = rows.filter((each) => each !== row)
      const replaced = (table: readonly RowVersion[]) => snapshot.map((each, index) => (index === at ? table : each))
      yield replaced([row, ...others])
      yield replaced([...others, row])
    }
}

/** Chooses among the results of a query. It moves rows until no new result appears, so unused rows cost little. */
export function inAnyOrder(evaluator: Evaluator, request: Request, rows: Rows): Ordered {
  const found = [{ snapshot: request.snapshot, rows }]
  if (!dependsOnOrder(evaluator, request, rows)) return found[0]
  for (const known of found)
    for (const snapshot of neighboursOf(known.snapshot)) {
      const other = evaluator.evaluate({ ...request, snapshot })
      const isKnown = found.some((each) => isEqual(comparable(request, each.rows), comparable(request, other.rows)))
      if (isKnown) continue
      // The first order has answered its questions, and has not failed.
      if (found.length === maxResults || other.question || other.error) noteFewOrders(request)
      else found.push({ snapshot, rows: other.rows })
    }
  const labels = found.map((_, at) => `row order ${at + 1}`)
  return found[labels.indexOf(chooseAmong(labels))]
}
