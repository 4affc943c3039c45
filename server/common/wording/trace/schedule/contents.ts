/** What services hold, and how a step changes that. The tables of a database are shown as tables. */

import { messagesOf } from '../../../report/trace/actions.js'
import { keyOfChange } from '../../../report/trace/changes.js'
import type { NodeId, Trace } from '../../../report/trace/trace.js'
import { getOrMake } from '../../../util/collections.js'
import { l10n } from '../../../util/l10n.js'
import { changesText, isObject, itemText, valueText } from '../../values.js'
import { evidenceOf } from '../notes/evidence.js'
import { type Grid, type Paragraph, say, type Tone } from './entries.js'
import { withShortUuids } from './uuids.js'

export type ShownRow = { readonly [column: string]: unknown }
type Tables = { readonly [table: string]: readonly ShownRow[] }

const contextAt = (trace: Trace, step: number, node: NodeId): ShownRow =>
  Object(evidenceOf(trace).states[step][node]?.context)

export const isDatabase = (trace: Trace, node: NodeId): boolean =>
  ['tables', 'locks', 'transactions'].every((key) => key in contextAt(trace, 0, node))

const tablesAt = (trace: Trace, step: number, node: NodeId): Tables => Object(contextAt(trace, step, node).tables)

/** A change of a service's contents, in words. */
export interface Effect {
  readonly table?: string
  /** The versions of a row. An insert has no `old`, and a deletion no `next`. */
  readonly old?: ShownRow
  readonly next?: ShownRow
  readonly text: string
  /** Default: `change`. */
  readonly tone?: Tone
}

/** The keys of a handler's context that only repeat how its runs have ended. */
const endKeys = ['result', 'error', 'failures']

export function effectsOf(trace: Trace, step: number, node: NodeId): Effect[] {
  const { changes, nodes } = trace.steps[step - 1]
  if (!nodes[node]?.up) return []
  if (isDatabase(trace, node)) {
    const [before, after] = [tablesAt(trace, step - 1, node), tablesAt(trace, step, node)]
    return Object.keys(before).flatMap((table) =>
      rowChanges(table, before[table], after[table] ?? []).map((effect) => ({ table, ...effect })),
    )
  }
  const isService = trace.services?.includes(node)
  const hidden = isService ? ['waiting calls'] : endKeys
  return (changes[node] ?? []).flatMap((change): Effect | [] => {
    const key = keyOfChange(change)
    if (key === undefined || hidden.includes(key)) return []
    if (isService || key === 'memory') return { text: changesText([change], itemText) }
    // The other keys of a handler say in words what has become of a pool or a client.
    if (change.after === undefined) return []
    return { text: `${key}: ${valueText(change.after)}`, tone: change.after === 'closed' ? 'quiet' : 'wait' }
  })
}

export const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

const fieldsText = (row: ShownRow, columns: readonly string[]): string =>
  columns.map((column) => `${column} ${itemText(row[column])}`).join(', ')

/** A trace has no keys of rows. So a row counts as changed if one with its id, or its first column, takes its place. */
function rowChanges(table: string, before: readonly ShownRow[], after: readonly ShownRow[]): Effect[] {
  const gone = [...before]
  const come = after.filter((row) => {
    const at = gone.findIndex((old) => isSame(old, row))
    return at < 0 || !gone.splice(at, 1)
  })
  const whole = (row: ShownRow) => `${table}(${fieldsText(row, Object.keys(row))})`
  const effects = come.map((row) => {
    const key = 'id' in row ? 'id' : Object.keys(row)[0]
    const at = gone.findIndex((old) => isSame(old[key], row[key]))
    if (at < 0) return { next: row, text: `+ ${whole(row)}` }
    const [old] = gone.splice(at, 1)
    const changed = Object.keys({ ...old, ...row }).filter((column) => !isSame(old[column], row[column]))
    const fields = changed.map((column) => `${column} ${itemText(old[column])} → ${itemText(row[column])}`)
    return { old, next: row, text: `${table}(${fieldsText(row, [key])}): ${fields.join(', ')}` }
  })
  return [...gone.map((old) => ({ old, text: `− ${whole(old)}` })), ...effects]
}

const written = new WeakMap<Trace, ReadonlySet<string>>()

/** The names that the changes of a trace have in their paths. */
const changedNames = (trace: Trace): ReadonlySet<string> =>
  getOrMake(written, trace, () => {
    const changes = trace.steps.flatMap(({ changes }) => Object.values(changes).flat())
    return new Set(changes.flatMap(({ path }) => path.split(/[.[\]]/)))
  })

export const areRows = (value: unknown): value is readonly ShownRow[] =>
  Array.isArray(value) && value.every((row) => isObject(row) && !Object.keys(row).some((key) => key.startsWith('$')))

export function gridOf(trace: Trace, rows: readonly ShownRow[], title?: string): Grid {
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const rank = (at: number) => (changedNames(trace).has(columns[at]) ? 0 : columns[at] === 'id' ? 1 : 2)
  return {
    ...(title !== undefined && { title }),
    columns,
    rows: rows.map((row) =>
      columns.map((column) => (column in row ? withShortUuids(trace, valueText(row[column])) : '')),
    ),
    ranking: [...columns.keys()].sort((a, b) => rank(a) - rank(b)),
  }
}

/** The tables that the trace uses or changes, after a step. */
export function gridsAt(trace: Trace, step: number, node: NodeId): Grid[] {
  const used = new Set([...messagesOf(trace).values()].flatMap(({ statement }) => statement?.tables ?? []))
  return Object.entries(tablesAt(trace, step, node)).flatMap(([table, rows]) =>
    used.has(table) || changedNames(trace).has(table) ? gridOf(trace, rows, table) : [],
  )
}

/** What the services hold after a step, as far as it changes or matters. */
export function contentsAt(trace: Trace, step: number): Paragraph[] {
  return (trace.services ?? []).flatMap((node): Paragraph[] => {
    if (!evidenceOf(trace).states[step][node].up) return [say('quiet', l10n.t('{0} is down', node))]
    if (isDatabase(trace, node)) return [{ grids: gridsAt(trace, step, node) }]
    const context = contextAt(trace, step, node)
    const keys = Object.keys(context).filter(
      (key) => changedNames(trace).has(key) || trace.matters?.[node]?.includes(key),
    )
    return keys.length > 0 ? [say('result', withShortUuids(trace, `${node}: ${fieldsText(context, keys)}`))] : []
  })
}
