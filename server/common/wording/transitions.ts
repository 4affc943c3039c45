/** Transitions in words, the same in reports, traces and charts. */
import type { CheckReport } from '../report/report.js'
import type { TransitionId } from '../report/trace/trace.js'
import { storedTransition } from './storedReports.js'

/** Words that triggers begin with: "on work", "after timeout", "always", "when done". */
const triggerWords: ReadonlySet<string> = new Set(['on', 'after', 'always', 'when'])

/** Name of the state that a transition leaves. Quoted if it reads like a part of the trigger: `"on" on work`. */
export const sourceText = (path: string): string => (triggerWords.has(path) ? `"${path}"` : path || 'any state')

/** Trigger of a transition of an `invoke`: "onDone", and "onDone #2" for the second actor that a state invokes. */
export const actorTrigger = (key: string, invocation: number): string =>
  invocation > 0 ? `${key} #${invocation + 1}` : key

/** Names a transition without its guard and target: "leader on appended", and "leader on appended #2" for the second. */
export const siteText = ({ state, on, order }: { state: string; on: string; order: number }): string =>
  `${sourceText(state)} ${on}${order > 0 ? ` #${order + 1}` : ''}`

/** What a report calls a guard without a name. */
export const anonymousGuard = 'a condition'

interface Transition {
  /** Path of the state that declares the transition. Empty for the machine itself. */
  readonly source: string
  readonly on: string
  readonly guard?: string | undefined
  /** Paths of the target states. */
  readonly target: readonly string[]
}

/** Describes a transition: "follower on requestVote [upToDate] → candidate". */
export const transitionText = ({ source, on, guard, target }: Transition): string =>
  `${sourceText(source)} ${on}${outcomeText(guard, target)}`

const outcomeText = (guard: string | undefined, target: readonly string[]): string =>
  `${guard ? ` [${guard}]` : ''}${target.length > 0 ? ` → ${target.join(', ')}` : ''}`

/**
 * Describes the transitions that a check never took: `store: on apply, otherwise`,
 * `queue: waiting on add [isFull] → waiting`. "otherwise" marks a transition without a guard that follows others for
 * the same event, because it is taken only if none of these is.
 */
export function neverTaken({ exercised, vacuity }: Pick<CheckReport, 'exercised' | 'vacuity'>): readonly string[] {
  if (!exercised) return vacuity.transitions
  return exercised.flatMap(({ role, transitions }) =>
    transitions.filter(({ steps }) => steps === 0).map((transition) => `${role}: ${branchText(transition)}`),
  )
}

/** A transition in words, with "otherwise" if it is the last branch of several. */
export function branchText(transition: TransitionId & { readonly words?: string }): string {
  const { actor, state, on, order, words = '' } = transition
  const { guard, target = [] } = transition.target ? transition : storedTransition(words)
  const source = actor ? `${actor}: ${sourceText(state)} ` : state && `${sourceText(state)} `
  return `${source}${on}${order > 0 && !guard ? ', otherwise' : ''}${outcomeText(guard, target)}`
}
