/** Runs a statement: its parts, then what the foreign keys have to do, and then the commit, if it has one. */

import { asyncRuntime } from '../../../model/roles/asyncRuntime.js'
import { distinct } from '../store.js'
import { failsAsPrecaution } from './dependencies.js'
import { type Evaluator, Failure, type ForeignKeys } from './evaluator.js'
import { runInsert } from './inserts.js'
import { runScan } from './scans.js'
import { type KeyEvent, latestIn, noProgress, type Run, type Session, type State, type Text } from './state.js'
import { pause, raise, Step } from './step.js'
import { commit, fail, isSerializable } from './transactions.js'

const unserializable = (): never =>
  raise('40001', 'could not serialize access due to read/write dependencies among transactions')

export class Execution {
  readonly #step: Step

  constructor(
    readonly state: State,
    readonly session: Session,
    readonly evaluator: Evaluator,
  ) {
    this.#step = new Step(state, session, evaluator)
  }

  /** Takes a step. @param first the client's text, if the statement has just come */
  advance(first?: Text): void {
    const { statement } = this.#step
    try {
      if (first) this.#begin(first)
      else if (statement.run) this.#takePrecaution()
      do if (statement.run) this.#finishRun(statement.run)
      while (this.#beginEvent())
      if (statement.commits) this.#commit()
      Object.assign(this.session, { statement: undefined, outcome: statement.result })
    } catch (error) {
      if (error instanceof Failure) fail(this.state, this.session, error.error)
      else if (error !== pause) throw error
    }
  }

  /** Only a database with foreign keys has events. */
  get #foreignKeys(): ForeignKeys {
    return this.evaluator.foreignKeys as ForeignKeys
  }

  #begin(text: Text): void {
    const { transaction, statement } = this.#step
    const { parts, tables, command } = this.evaluator.planOf(text)
    const { isolation = 'read committed', isReadOnly } = transaction.work.settings
    if (isReadOnly && parts.some(({ kind }) => kind !== 'select'))
      raise('25006', `cannot execute ${command} in a read-only transaction`)
    if (parts.length > 1) asyncRuntime().assume({ kind: 'separateSubqueries' })
    const isFirst = !transaction.hasQueried
    transaction.hasQueried = true
    if (isFirst && isolation !== 'read committed') transaction.outdated = new Set()
    // Even above read committed, a foreign key must see the children that have been committed since.
    const hasOwnSnapshot = !transaction.outdated || (text.event !== undefined && text.event.action !== 'findParent')
    statement.run = {
      ...text,
      outdated: hasOwnSnapshot ? new Set() : undefined,
      visibleWrites: transaction.work.writes.length,
      results: [],
      progress: noProgress,
    }
    this.#step.hasActed = hasOwnSnapshot ? parts.length > 1 || !parts[0].isPinned : isFirst
    if (isSerializable(transaction)) transaction.used = distinct([...transaction.used, ...tables]).sort()
    this.#takePrecaution()
  }

  #takePrecaution(): void {
    if (failsAsPrecaution(this.state.commits, this.session.name, this.#step.transaction.used)) unserializable()
  }

  #finishRun(run: Run): void {
    const step = this.#step
    const { parts, main, command, fields } = this.evaluator.planOf(run)
    for (const part of parts.slice(run.results.length)) {
      if (part.kind === 'select') step.note({ output: step.evaluate(part.query, { isOnce: true }) })
      else if (part.kind === 'insert') runInsert(step, part)
      else runScan(step, part)
      Object.assign(run, { results: [...run.results, run.progress.output], progress: noProgress })
    }
    const rows = run.results[main]
    const violation = run.event && this.#foreignKeys.violationOf(run.event, rows.length)
    if (violation) throw new Failure(violation)
    step.statement.result ??= {
      command,
      rowCount: rows.length,
      ...((fields.length > 0 || command === 'SELECT') && { rows }),
    }
    Object.assign(step.statement, { run: undefined, queuedFor: undefined })
  }

  /** @returns false if none is left */
  #beginEvent(): boolean {
    const step = this.#step
    const { statement, transaction } = step
    if (statement.events.length === 0 && statement.commits) {
      statement.events = transaction.work.deferred
      step.change({ deferred: [] })
    }
    const [event, ...events] = statement.events
    if (!event) return false
    const isDue = !this.#isOverwritten(event)
    if (isDue) step.act()
    statement.events = events
    if (isDue) this.#begin(this.#foreignKeys.statementOf(event))
    return true
  }

  /** A later version of a child has an event of its own. */
  #isOverwritten(event: KeyEvent): boolean {
    const row = { table: this.#foreignKeys.childOf(event), id: event.id }
    return event.action === 'findParent' && latestIn(this.#step.transaction.work.writes, row)?.text !== event.text
  }

  #commit(): void {
    const { locks, writes } = this.#step.transaction.work
    // Other sessions can run into the locks of a single statement too, and overtake its sequence number.
    if (locks.size + writes.length > 0) this.#step.act()
    if (!commit(this.state, this.session, this.evaluator)) unserializable()
  }
}
