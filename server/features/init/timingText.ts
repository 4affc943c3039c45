/** What a starter notebook says of time. */
import type { Draft, Guard } from './draft.js'

export const dependsOnTime = ({ words }: Guard): boolean => words.includes('Date') || words.includes('performance')

const needsTime = ({ hasRivalTimers, clock }: Draft): boolean => hasRivalTimers || clock !== undefined

export const isTimed = (draft: Draft): boolean => needsTime(draft) && !draft.isUntimed

export const hasRunningClock = (draft: Draft): boolean => draft.clock !== undefined && isTimed(draft)

/** The tick divides `delta`. With 0, it would be 1 ms for a machine whose delays are all computed. */
export const timingOption = ({ clock }: Draft): string =>
  `timing: synchronous({ ${clock ? `delta: ${clock.tick}, skew: 0, horizon: ${clock.horizon}` : 'delta: 60_000'} })`

/** Explains the option `timing`, or why it is missing. */
export function timingNotes(draft: Draft): string[] {
  const { hasRivalTimers, clock, isUntimed } = draft
  const notes = isUntimed
    ? [
        `With \`${timingOption(draft)}\`, a short check gave no verdict.`,
        hasRivalTimers &&
          'So timers fire in any order, whatever their delays: a run may be too fast to be real, and a timeout that a ' +
            'shorter timer always resets is missed.',
        clock && 'Time stands still, so what the machine does after a deadline is not checked.',
      ]
    : [
        'Each timer fires exactly when it is due. `delta` limits only the delays of messages between nodes.',
        clock && 'The clock runs, and `horizon` must exceed every age that the machine compares.',
      ]
  return needsTime(draft) ? [notes.filter(Boolean).join(' ')] : []
}

/** What the model lacks, for its name. */
export function lackingTime(draft: Draft): string[] {
  const { hasRivalTimers, clock, pauses } = draft
  const lacks = draft.isUntimed
    ? [hasRivalTimers && 'timers in any order', clock && 'time stands still']
    : [Object.keys(pauses).some((actor) => isOfAnyLength(draft, actor)) && 'pauses of any length']
  return lacks.filter((each) => typeof each === 'string')
}

const isOfAnyLength = (draft: Draft, actor: string): boolean =>
  isTimed(draft) && draft.pauses[actor] !== undefined && draft.pauses[actor].takes === undefined

/** The options of an actor that only waits for timers, as source text, and what a reader must know about them. */
export function pauseOptions(draft: Draft, actor: string): { options: [string, string][]; notes: string[] } {
  const { takes, sendsOnce } = draft.pauses[actor] ?? {}
  const options: [string, string][] = sendsOnce ? [['max', '1']] : []
  if (isOfAnyLength(draft, actor))
    return { options, notes: ['How long it pauses is not constant, so it may take any time. Say it with `takes`.'] }
  if (takes === undefined || !isTimed(draft)) return { options, notes: [] }
  return {
    options: [...options, ['takes', String(takes)]],
    notes: ['Its code only waits for a timer. If it stands in for a request, delete `takes`.'],
  }
}
