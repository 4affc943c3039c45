/** Looks for the arguments, rows and keys with which a function writes most. Its limit counts runs, not time. */
import type { Draft } from '../draft.js'
import { isHasher } from '../names.js'
import type { Findings } from '../notebookText.js'
import { curesFor, fitted, moreData, otherSetups, otherTypes, otherValues, withNewPassword } from './changes.js'
import { loadSchema, withNeededParts } from './repairs.js'
import type { Command, Run, Runs } from './runs.js'
import type { Schema } from './schema.js'

const maxRuns = 40
/** For refusals that it takes two runs to hit. */
const maxCures = 4

/**
 * Passwords are hashed slowly on purpose, and a check would do that again in each step. A signed token hides the new
 * ids in it, so equal outcomes would seem to differ.
 */
const isInTheWay = (specifier: string): boolean => isHasher(specifier) || specifier === 'jsonwebtoken'

const changing =
  /^(P?SET|MSET|GET(SET|DEL)|APPEND|DEL|UNLINK|RENAME|EVAL|H?(IN|DE)CR|H(M?SET|DEL)|[LR](PUSH|POP)|L(REM|SET|MOVE)|[SZ](ADD|REM$|POP|MOVE|INCR))/

const isChange = ({ words: [name], reply }: Command): boolean =>
  changing.test(name) && reply !== null && !(reply === 0 && /DEL|UNLINK|REM|NX|SADD/.test(name))

function writesOf({ statements, commands }: Run): number {
  const written = statements.filter(
    ({ tree, rowCount }) => rowCount && /"(Insert|Update|Delete)Stmt"/.test(JSON.stringify(tree)),
  )
  return new Set([
    ...written.map(({ text }) => text),
    ...commands.filter(isChange).map(({ words }) => `${words[0]} ${words[1]}`),
  ]).size
}

/** An exception, a status from 400 on, or a result that says so. */
const failure =
  /"\$threw"|"\$class":"\w*(Error|Exception)"|("status(Code)?":|^\[|^\[.*,)[45]\d\d\b|"(ok|success)":false|"error":("|\{"[^$])|^false$/

const isGood = (run: Run): boolean => writesOf(run) > 0 && !failure.test(run.end)

const callsOf = ({ statements, commands }: Run): string[] => [
  ...statements.filter(({ error, text }) => !error && !/^\s*(rollback|commit)/i.test(text)).map(({ text }) => text),
  ...commands.map(({ words: [name] }) => name),
]

/** Above 0 if the first run has got further. */
function compare(a: Run, b: Run): number {
  const scoreOf = (run: Run) =>
    [run.refusal === undefined, isGood(run), writesOf(run), isGood(run) ? 0 : new Set(callsOf(run)).size].map(Number)
  const other = scoreOf(b)
  const gains = scoreOf(a).map((score, at) => score - other[at])
  return gains.find(Boolean) ?? 0
}

const behaviourOf = (run: Run): string =>
  JSON.stringify([run.refusal, run.end, writesOf(run), callsOf(run), run.statements.map(({ error }) => error?.message)])

const hasSameMocks = ({ draft }: Run, best: Run): boolean =>
  draft.replaced.length === best.draft.replaced.length &&
  (writesOf(best) === 0 || draft.environment.length === best.draft.environment.length)

const isMistake = ({ end }: Run): boolean =>
  /^\{"\$cause".*"\$threw":"(Type|Range)Error|^\{"\$threw":"(Type|Range)Error/.test(end)

function* changesOf(run: Run, schema: Schema): Generator<Draft> {
  if (run.refusal !== undefined) return yield* curesFor(run, schema)
  yield* otherTypes(run, schema)
  // A run that fails before its first call, or after a write, rarely lacks a row.
  const suspectsData = callsOf(run).length > 0 && writesOf(run) === 0
  if (!isGood(run) && !suspectsData) yield* otherSetups(run, true)
  yield* moreData(run, schema)
  if (isGood(run)) return
  yield* otherSetups(run, suspectsData)
  yield* otherValues(run, schema)
  if (suspectsData) yield* otherSetups(run)
}

export interface Found extends Findings {
  readonly draft: Draft
}

/** Takes the first schema that has what the function needs. */
export async function search(proposed: Draft, runs: Runs, signal: AbortSignal): Promise<Found> {
  let first: Found | undefined
  for (const sources of [proposed.schema, ...proposed.otherSchemas]) {
    const loaded = signal.aborted ? undefined : await loadSchema({ ...proposed, schema: sources }, runs)
    if (!loaded) continue
    const { last, ...found } = await searchWith(loaded.draft, loaded.schema, runs, signal)
    const draft = withNeededParts(found.draft, last, loaded.schema)
    if (draft === found.draft && !/(relation|column) .* does not exist/.test(last.refusal ?? '')) return found
    first ??= { draft }
  }
  return first ?? { draft: proposed }
}

async function searchWith(
  proposed: Draft,
  schema: Schema,
  runs: Runs,
  signal: AbortSignal,
): Promise<Found & { last: Run }> {
  const tried = new Map<string, Run>()
  const run = async (draft: Draft): Promise<Run> => {
    const key = JSON.stringify(draft)
    if (!tried.has(key)) tried.set(key, await runs.run(draft))
    return tried.get(key) as Run
  }
  let best = await run({
    ...withNewPassword(fitted(proposed, schema)),
    replaced: proposed.replaceable.map((each) => each.specifier).filter(isInTheWay),
  })
  /** The last refusal that no repair has fixed. */
  let refused: Run | undefined
  const seen = new Set([behaviourOf(best)])
  let open = [changesOf(best, schema)]
  while (open.length > 0 && tried.size < maxRuns && !signal.aborted) {
    const change = open[open.length - 1].next()
    if (change.done) {
      open.pop()
      continue
    }
    const next = await run(change.value)
    if (seen.has(behaviourOf(next))) continue
    seen.add(behaviourOf(next))
    const gain = compare(next, best)
    if (gain > 0) [best, refused, open] = [next, undefined, []]
    // Another setup may cause a refusal by themselves, but hardly one of a statement.
    const isOwn = hasSameMocks(next, best) || next.cure?.kind === 'replaceStatement'
    if (next.refusal && next.cure?.kind !== 'changeRows' && isOwn) refused = next
    // Another error may mean that one more condition is met.
    if (gain > 0 || next.refusal !== undefined || (gain === 0 && !isGood(best))) open.push(changesOf(next, schema))
  }
  // A verdict about a run that gets nowhere would hide the refusal.
  if (refused && !isGood(best)) return { draft: refused.draft, last: refused }
  for (const simpler of simplifications(best)) {
    const next = best.refusal === undefined && !signal.aborted && (await run(simpler(best.draft)))
    if (next && compare(next, best) >= 0 && failure.test(next.end) <= failure.test(best.end)) best = next
  }
  for (let cures = 0; cures < maxCures && best.refusal === undefined && !signal.aborted; cures++) {
    const { refusal, cure } = await runs.refusalOfTwo(best.draft)
    const [cured] = refusal ? curesFor({ ...best, refusal, cure }, schema) : []
    const next = cured && (await run(cured))
    if (!next || next === best || compare(next, best) < 0) break
    best = next
  }
  const { draft } = best
  const differsInData = (other: Draft) =>
    JSON.stringify([other.rows, other.keys]) !== JSON.stringify([draft.rows, draft.keys])
  const suspect = [...tried.values()].findLast(
    (each) => isMistake(each) && callsOf(each).length > 0 && differsInData(each.draft),
  )
  const failing =
    suspect && !isMistake(best) && (await run({ ...draft, rows: suspect.draft.rows, keys: suspect.draft.keys }))
  return {
    draft,
    last: best,
    failing: failing && isMistake(failing) ? failing.draft : undefined,
    advice: best.refusal === undefined && writesOf(best) === 0 ? writesNothing : undefined,
  }
}

const writesNothing = 'With these values, a single run writes nothing. If it should, correct them first.'

/** Each replaced module is code that the check does not see, so only those stay that the run needs. */
function simplifications(run: Run): ((draft: Draft) => Draft)[] {
  const { environment } = run.draft
  const replaced = run.draft.replaced.filter((specifier) => !isInTheWay(specifier) || !isGood(run))
  const isAddress = (name: string) => /_UR[LI]$|CONNECTION/.test(name)
  return [
    ...replaced.map((specifier) => (draft: Draft) => ({
      ...draft,
      replaced: draft.replaced.filter((each) => each !== specifier),
    })),
    (draft) => ({ ...draft, environment: environment.filter(isAddress) }),
  ]
}
