/** Runs a SELECT that locks, an UPDATE or a DELETE: it finds its rows in the snapshot, and then locks them one by one. */

import { chooseAmong, distinct } from '../store.js'
import { type Cell, type Content, modes, type RowId, type Scan, type WaitPolicy } from './plan.js'
import { committedText, idText, isSameId, itemsOf, type Lock, latestIn, noProgress } from './state.js'
import { concurrentUpdate, raise, type Step } from './step.js'
import { beginWrite, finishWrite, modeOfAssignment, modeOfChange } from './writes.js'

type Target = readonly Cell[]

export function runScan(step: Step, scan: Scan): void {
  const { run } = step
  const [[limit, offset] = []] = scan.limits ? step.evaluate(scan.limits) : []
  if (Number(limit) < 0) raise('2201W', 'LIMIT must not be negative')
  if (Number(offset) < 0) raise('2201X', 'OFFSET must not be negative')
  // With an index, PostgreSQL never reads the rows behind the limit.
  const needed = scan.isOrdered && limit ? Number(limit) + Number(offset ?? 0) : undefined
  // A subquery that picks rows runs again for each row that it has found, and must then pick the same.
  const isOnce = !scan.single.picksByOrder
  if (!run.progress.targets) step.note({ targets: step.evaluate(scan.candidates, { limit: needed, isOnce }) })
  while (run.progress.targets?.length && run.progress.output.length !== Number(limit ?? -1)) {
    step.act()
    const [target, ...targets] =
      run.progress.hasChosen || scan.isOrdered ? run.progress.targets : chooseFirst(step, scan)
    step.note({ targets: [target, ...targets], hasChosen: true })
    const returned = scan.kind === 'lock' ? lockTarget(step, scan, target) : writeTarget(step, scan, target)
    if (!returned && needed) step.readOn()
    const { output, done } = run.progress
    // The rows that OFFSET skips are locked, too.
    const isShown = returned && done >= Number(offset ?? 0)
    run.progress = {
      ...noProgress,
      targets,
      done: returned ? done + 1 : done,
      output: isShown ? [...output, returned] : output,
    }
  }
}

const idsOf = ({ sources }: Scan, target: Target) => target.slice(target.length - sources.length) as (RowId | null)[]

/** Without ORDER BY, any row may be the next. */
function chooseFirst(step: Step, scan: Scan): Target[] {
  const targets = [...(step.run.progress.targets ?? [])]
  const labels = targets.map(
    (target) =>
      `row ${idsOf(scan, target)
        .map((id) => id && idText(id))
        .join(' with ')}`,
  )
  return [...targets.splice(labels.indexOf(chooseAmong(distinct(labels))), 1), ...targets]
}

/** The text of each source's row in the snapshot. */
const seenRows = (step: Step, scan: Scan, target: Target): Cell[] =>
  idsOf(scan, target).map((id, at) => {
    const { table } = scan.sources[at]
    return table ? (step.visibleRows(table).find((row) => id !== null && isSameId(row.id, id))?.text ?? null) : id
  })

/** Has the row changed since the snapshot, in a way that matters to this lock? */
function hasChanged(step: Step, lock: Lock): boolean {
  const outdated = latestIn(step.outdated, lock)
  return outdated !== undefined && (outdated.isKeyChanged || lock.mode > modes.keyShare)
}

/** On its way to the latest version of a row, PostgreSQL waits for a writer even if their locks do not conflict. */
function mayWaitForWriters(step: Step, lock: Lock): void {
  const writers = step.others.filter(({ transaction }) => latestIn(transaction?.work.writes ?? [], lock))
  if (writers.length === 0 || step.holds(lock) || step.holdersOf(lock).length > 0) return
  if (chooseAmong(['takes the lock', 'waits']) === 'waits') step.waitFor(writers)
}

/** @returns false if the row is gone or skipped */
function lockRow(step: Step, lock: Lock, policy: WaitPolicy = 'wait'): boolean {
  if (step.hasJustWritten(lock)) return false
  const isChanged = hasChanged(step, lock)
  // Before it fails, it waits for those who had locked the old version, too.
  const waitsFirst = (): boolean => step.holdersOf(lock).length > 0 && chooseAmong(['fails', 'waits']) === 'waits'
  if (isChanged && step.isRepeatable && !waitsFirst()) concurrentUpdate()
  if (isChanged && policy === 'wait') mayWaitForWriters(step, lock)
  return !(isChanged && committedText(step.state, lock) === undefined) && step.lock(lock, policy)
}

/** The latest version of a row that has changed; `undefined` if it is skipped. */
function recheckedText({ evaluator, state }: Step, scan: Scan, lock: Lock, seen: Content): Content | undefined {
  const latest = committedText(state, lock) as Content
  const maySkip = evaluator.maySkip?.(scan, evaluator.table(lock.table), seen, latest)
  return maySkip && chooseAmong(['checks it again', 'skips it']) === 'skips it' ? undefined : latest
}

function lockTarget(step: Step, scan: Scan, target: Target): Target | undefined {
  const ids = idsOf(scan, target)
  const sources = seenRows(step, scan, target)
  let isChanged = false
  for (const [at, { table, lock: wanted }] of scan.sources.entries()) {
    const id = ids[at]
    if (!table || !wanted || id === null) continue
    const lock = { table, id, mode: wanted.mode }
    if (!lockRow(step, lock, wanted.policy)) return undefined
    if (!hasChanged(step, lock)) continue
    const latest = recheckedText(step, scan, lock, sources[at] as Content)
    if (!latest) return undefined
    sources[at] = latest
    isChanged = true
  }
  // A row stays locked, even if it does not match any more.
  return isChanged ? step.evaluate(scan.single, { sources })[0] : target.slice(0, target.length - ids.length)
}

function writeTarget(step: Step, scan: Scan, target: Target): Target | undefined {
  const table = step.evaluator.table(scan.sources[0].table as string)
  if (step.run.progress.pending) return finishWrite(step, table)
  const row = { table: table.key, id: idsOf(scan, target)[0] as RowId }
  if (step.hasJustWritten(row)) return undefined
  const sources = seenRows(step, scan, target)
  const seen = sources[0] as Content
  const apply = (text: Content, as: 'seen' | 'latest'): Target | undefined =>
    step.evaluate(scan.single, { sources, target: text, as })[0]
  const firstMode = (): Lock['mode'] => {
    if (scan.kind === 'delete') return modes.update
    if (step.evaluator.locksFirst?.(table)) return modeOfAssignment(table, scan.assigned)
    // PostgreSQL checks the new row before it waits, so an outdated version can violate a constraint.
    return modeOfChange(step, table, seen, apply(seen, 'seen')?.[0] ?? seen)
  }
  const lock = { ...row, mode: firstMode() }
  if (!lockRow(step, lock)) return undefined
  // The action of a foreign key sees the latest rows, but must not change what its transaction cannot see.
  if (latestIn(itemsOf(step.transaction.outdated), row)) concurrentUpdate()
  const isChanged = hasChanged(step, lock)
  const old = isChanged ? recheckedText(step, scan, lock, seen) : seen
  const [text, ...returned] = (old && apply(old, isChanged ? 'latest' : 'seen')) || []
  if (!text) return undefined
  beginWrite(step, table, { id: row.id, old, returned }, scan.kind === 'delete' ? undefined : text)
  return finishWrite(step, table)
}
