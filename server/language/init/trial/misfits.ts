/**
 * Finds out whether an error comes from a made-up value, by checking without that value. A value goes only if it is
 * clearly at fault. In doubt it stays, and the violation names it.
 */
import { win32 } from 'node:path'
import type { Trace } from '../../../wire/trace/trace.js'
import { type Draft, type Source, valuesIn, withValues } from '../draft.js'
import { pool } from '../scalars.js'
import { failureOf, fieldOf, keeps, sourceOf, sourcesIn, statesIn, thrownIn } from './findings.js'
import type { Trials, Tried } from './trials.js'

const maxReplacements = 8
const maxQuotedCharacters = 80

const emptyString = /(?:[\w$]+: )?''/
const blank = /(?:[\w$]+: |^)(?:''|\[\]|(?:0|-\d+)(?![.\d]))/
const unusual = new RegExp(`${blank.source}|(?:[\\w$]+: |^)(?:null|undefined)`)

export function errorOf(failure: Trace): { readonly name: string; readonly message: string } {
  const { error } = statesIn(failure).at(-1)!
  const [line] = String(fieldOf(error, 'message') ?? error).split('\n')
  return { name: String(fieldOf(error, '$class')), message: line.slice(0, maxQuotedCharacters) }
}

/** A check with one of its runs to an error. */
export interface Failed extends Tried {
  readonly failure: Trace
}

/** Tells errors apart by their place, and by the step that throws. */
function signatureOf(draft: Draft, run: Trace): string {
  const last = run.steps.at(-1)
  const { name, message } = errorOf(run)
  // The machine's own message may quote a value.
  return JSON.stringify([run.thrownAt ?? message, name, last && sourceOf(draft, last)?.name])
}

/** True if the changed draft no longer has this run to the error. */
export async function avoids(trials: Trials, changed: Draft, failure: Trace): Promise<boolean> {
  trials.host.progress('doubting')
  const { report } = await trials.findError(changed, failure)
  if (!report || report.limits.some(({ limit }) => limit === 'states' || limit === 'cancelled')) return false
  return !thrownIn(report).some(
    (run) => run.steps.length <= failure.steps.length && signatureOf(changed, run) === signatureOf(changed, failure),
  )
}

/** The parts of a source's values that match a pattern, each with the values that lack it. */
function omissions({ values }: Source, pattern: RegExp): { part: string; others: string[] }[] {
  const partsOf = (value: string): string[] => value.match(new RegExp(pattern, 'g')) ?? []
  const parts = [...new Set(values.flatMap(partsOf))]
  // One validation often rejects several fields.
  return [...parts.map((part) => [part]), ...(parts.length > 1 ? [parts] : [])]
    .map((omitted) => ({
      part: omitted.join(' or '),
      others: values.filter((value) => !partsOf(value).some((part) => omitted.includes(part))),
    }))
    .filter(({ others }) => others.length > 0)
}

/** Drops a blank value that the machine rejects on purpose, with an error of its own. */
export async function dropInvalid({ draft, failure }: Failed, trials: Trials): Promise<Draft | undefined> {
  if (/^(Type|Range|Reference|Syntax)Error$/.test(errorOf(failure).name)) return undefined
  const last = failure.steps.at(-1)
  for (const source of sourcesIn(draft, failure)) {
    // A server may well answer with an empty list. And a 0 that throws only later has passed the validation.
    const isRejectedAtOnce = !last || (source.kind === 'event' && source === sourceOf(draft, last))
    for (const { part, others } of omissions(source, isRejectedAtOnce ? blank : emptyString)) {
      const note = `Without ${part}, for which the machine throws "${errorOf(failure).message}".`
      const changed = withValues(draft, source, others, note)
      if (await avoids(trials, changed, failure)) return changed
    }
  }
  return undefined
}

/** Gives objects the required fields that were left out for brevity, if the machine misses them. */
export async function fillObjects({ draft, failure }: Failed, trials: Trials): Promise<Draft | undefined> {
  const isPartial = (value: string) => value.includes(' as never')
  const partial = sourcesIn(draft, failure).filter(({ values, notes }) => !notes && values.some(isPartial))
  if (partial.length === 0 && !isPartial(draft.machine)) return undefined
  const full = await trials.full(draft)
  const changed = partial.reduce((sum, source) => withValues(sum, source, valuesIn(full, source)), {
    ...draft,
    machine: full.machine,
    enums: [...new Set([...draft.enums, ...full.enums])],
  } as Draft)
  return (await avoids(trials, changed, failure)) ? changed : undefined
}

/** Lets an event name only an item that the machine has, if it throws just for an id that is in none of its lists. */
export async function requireKnownId({ draft, failure }: Failed, trials: Trials): Promise<Draft | undefined> {
  const last = failure.steps.at(-1)
  const source = last && sourceOf(draft, last)
  if (source?.kind !== 'event' || source.refersTo) return undefined
  const [, field] = new RegExp(` (id|\\w+Id): (?:'${pool[0]}'|1\\b)`).exec(source.values[0]) ?? []
  const lists = Object.entries(statesIn(failure)[0].context ?? {}).filter(([, value]) => Array.isArray(value))
  for (const [list] of field ? lists : []) {
    const notes = [
      ...(source.notes ?? []),
      `Assumes that \`${field}\` is in \`${list}\`. If not, the machine throws "${errorOf(failure).message}".`,
    ]
    const sources = draft.sources.map((each) =>
      each === source ? { ...each, notes, refersTo: { field, list } } : each,
    )
    const changed = { ...draft, sources }
    if (!(await avoids(trials, changed, failure))) continue
    const after = (await trials.glance(changed)).report
    const isTaken = after?.exercised?.[0].transitions.some(({ on, steps }) => on === `on ${source.name}` && steps > 0)
    if (isTaken) return changed
  }
  return undefined
}

/** The strings of a value that neither the types nor the code have suggested. */
const guessesIn = (value: string, { name }: Source): RegExpExecArray[] =>
  [...value.matchAll(/(?<!^\{ type: )'([\w$]+)'/g)].filter(
    ([, word]) => pool.includes(word) || name.endsWith(word) || value.includes(` ${word}: `),
  )

/** Replaces a guessed string with which a transition always throws, such as an id that no table has. */
export async function replaceGuess({ draft, report, failure }: Failed, trials: Trials): Promise<Draft | undefined> {
  if (report.vacuity.transitions.length === 0) return undefined
  const last = failure.steps.at(-1)
  const cause = last && sourceOf(draft, last)
  const isUntaken = report.exercised?.[0].transitions.some(({ on, steps }) => on === `on ${cause?.name}` && steps === 0)
  if (cause?.kind === 'event' && !isUntaken) return undefined
  const suspects = sourcesIn(draft, failure).filter((each) => !each.notes && guessesIn(each.values[0], each).length > 0)
  for (const source of suspects.slice(0, 2)) {
    const [first, ...others] = valuesIn(await trials.spare(draft), source)
    const replacements = others.flatMap((value) =>
      guessesIn(first, source).flatMap(({ 0: guess, index }) => {
        const [before, after] = [first.slice(0, index), first.slice(index + guess.length)]
        const better = value.slice(index, value.length - after.length)
        // A falsy value would only skip the code that throws.
        const fits = before + better + after === value && !/^(''|0|false|null|undefined|)$|, /.test(better)
        return fits ? [{ key: /[\w$]+: \[?$/.exec(before)?.[0] ?? '', guess, better }] : []
      }),
    )
    for (const { key, guess, better } of replacements.slice(0, maxReplacements)) {
      const guesses = guess === `'${pool[0]}'` ? pool.map((word) => `'${word}'`) : [guess]
      const values = source.values.map((value) =>
        guesses.reduce((text, each) => text.replace(key + each, () => key + better), value),
      )
      const note = `With the made-up ${guess} in place of ${better}, the machine throws "${errorOf(failure).message}".`
      const changed = withValues(draft, source, [...new Set(values)], note)
      if (!(await avoids(trials, changed, failure))) continue
      const after = (await trials.check(changed)).report
      if (after && keeps('transitions', report, after) && !keeps('transitions', after, report)) return changed
    }
  }
  return undefined
}

/** Lets the violation name the made-up value that its run needs. */
export async function nameDoubtful({ draft, report }: Tried, trials: Trials): Promise<Draft | undefined> {
  const [failure] = thrownIn(report)
  if (!failure || failure !== failureOf(report)) return undefined
  const error = errorOf(failure).message
  // The notebook must not depend on where the project is.
  const { text, thrownAtText: place = '' } = failure
  const headline = text.replace(place, () => win32.basename(place))
  const naming = (part: string, { name }: Source): Draft => ({
    ...draft,
    doubtful: { error, sentences: [headline, `This run rests on the made-up \`${part}\` of \`${name}\`.`] },
  })
  for (const source of sourcesIn(draft, failure))
    for (const { part, others } of omissions(source, unusual))
      if (await avoids(trials, withValues(draft, source, others), failure)) return naming(part, source)
  return undefined
}
