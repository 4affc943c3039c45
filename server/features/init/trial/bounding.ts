/** Bounds a model whose check does not end. No bound is taken that hides a failure which the trial has seen. */
import type { Draft, Source } from '../draft.js'
import { errorProperty } from '../notebookText.js'
import { fieldsIn } from './fields.js'
import { isViolated, keepsFailures, keepsStates } from './findings.js'
import type { Trials, Tried } from './trials.js'

const maxChanges = 8
const statesPerRandomSearch = 500

/** Takes random walks through the model, without the bound on changes. */
export async function searchAtRandom(draft: Draft, trials: Trials): Promise<Tried | undefined> {
  trials.host.progress('sampling')
  const atRandom = { ...draft, changes: undefined, search: { states: statesPerRandomSearch, isRandom: true } }
  const { report } = await trials.check(atRandom)
  return report && { draft: atRandom, report }
}

/** The last resort for a check that does not end: fewer values, and then a bound on how many fields have changed. */
export async function narrow(tried: Tried, trials: Trials): Promise<Draft | undefined> {
  const { draft, report } = tried
  if (report.statistics.complete || draft.search) return undefined
  // The narrow model may lack the values of an error, so look for one first.
  const far = isViolated(report, errorProperty) ? undefined : await searchAtRandom(draft, trials)
  const wide = far && isViolated(far.report, errorProperty) ? far : tried
  trials.host.progress('bounding')
  const few = withFewValues(draft, 1)
  let best = few === draft ? undefined : await completed(few, trials)
  if (best && 10 * best.report.statistics.distinct < trials.maxStates)
    best = (await completed(withFewValues(draft, 2), trials)) ?? best
  // An error is a verdict already, and not worth a long search for a bound.
  if (!isViolated(wide.report, errorProperty)) best ??= await boundChanges({ draft: few, report }, trials)
  if (best && keepsFailures(wide.report, best.report)) return best.draft
  if (wide.report.verdict !== 'violated') return undefined
  return { search: { states: trials.maxStates, isRandom: false }, ...wide.draft }
}

async function completed(draft: Draft, trials: Trials): Promise<Tried | undefined> {
  const { report } = await trials.check(draft)
  return report?.statistics.complete ? { draft, report } : undefined
}

/** Of the values of a source that no guard tells apart, keeps the first `count`. */
function withFewValues(draft: Draft, count: number): Draft {
  const words = new Set(draft.guards.flatMap((guard) => guard.words))
  const seenByGuards = ({ kind }: Source, value: string) => {
    const parts = [...value.matchAll(/([\w$]+): (\{|\[\]?|[^,}]+)/g)].filter(
      ([, key]) => key === 'type' || words.has(key),
    )
    const isWhole = words.has(kind === 'input' ? 'input' : 'output') && !value.startsWith('{')
    return `${isWhole ? value.replace(/^\[.+\]/, 'list') : ''} ${parts.map(([part]) => part.trim())}`
  }
  const sources = draft.sources.map((source) => {
    const seen = source.values.map((value) => seenByGuards(source, value))
    const values = source.values.filter((_, at) => seen.slice(0, at).filter((each) => each === seen[at]).length < count)
    return values.length < source.values.length ? { ...source, values } : source
  })
  return sources.every((source) => draft.sources.includes(source)) ? draft : { ...draft, sources, isNarrowed: true }
}

/** Small bounds are cheap to try, so this raises the bound until the check has entered all states, or is large. */
async function boundChanges({ draft, report }: Tried, trials: Trials): Promise<Tried | undefined> {
  const all = fieldsIn(await trials.initialContext(draft))
  const unguarded = all.filter(({ path }) => !draft.guards.some(({ keys }) => keys.includes(path[0])))
  let best: Tried | undefined
  for (const fields of unguarded.length < all.length ? [unguarded, all] : [all]) {
    const tests = fields.map(({ test }) => test)
    for (let max = 1; max < tests.length && max <= maxChanges; max++) {
      const changed = { ...draft, changes: { tests, max } }
      const { report: after, cure } = await trials.check(changed)
      // Another input may start with other values.
      if (cure?.kind === 'admitStart') continue
      if (!after?.statistics.complete) break
      if (!best || keepsStates(best.report, after)) best = { draft: changed, report: after }
      const isLarge = 3 * after.statistics.distinct > report.statistics.distinct
      if (isLarge && keepsStates(report, after)) return best
    }
    if (best) return best
  }
  return undefined
}
