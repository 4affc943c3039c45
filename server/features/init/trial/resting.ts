/** Names the states in which a machine may stay. The verdict lists them. */
import type { Draft } from '../draft.js'
import { deadEndProperty } from '../notebookText.js'
import { exitsOf, isInside, isUndecided, isViolated, outlinesOf, parentOf, transitionsIn } from './findings.js'
import type { Tried } from './trials.js'

/** Lets the machine stay in the last state of a straight line, which its author has just not marked as final. */
export function nameLastStates(tried: Tried): Draft | undefined {
  const { draft, report } = tried
  // Such an event may be the way out that was forgotten.
  if (!isViolated(report, deadEndProperty) || draft.ignoredEvents.length > 0) return undefined
  const last = report.properties[deadEndProperty].exceptions!.filter((state) => isLast(tried, state))
  return last.length > 0 ? { ...draft, lastStates: [...(draft.lastStates ?? []), ...last] } : undefined
}

function isLast({ draft, report }: Tried, state: string): boolean {
  const outlines = outlinesOf(report)
  const { states, invokes = [], transitions } = outlines.get(state)!
  const all = transitionsIn(report)
  const isError = ({ on }: { on: string }) => /^(onError|on xstate\.error)/.test(on)
  const awaitsResult =
    transitions.length === 0 && draft.sources.some(({ kind, name }) => kind === 'resolves' && invokes.includes(name))
  const parent = parentOf(state)
  const siblings = outlines.get(parent)!.states
  if (awaitsResult || exitsOf(report, state).length > 0) return false
  // A final state inside suggests a forgotten `onDone`, and one beside it shows that the author marks the ends.
  if ([...states, ...siblings].some(({ type }) => type === 'final')) return false
  if (all.some((each) => isError(each) && each.target.includes(state))) return false
  // The application goes on inside of it.
  if (states.length > 1) return true
  // A retry after an error does not make a loop of a line.
  const leadsTo = (from: string, to: string) =>
    from !== to &&
    all.some(
      (each) => !isError(each) && isInside(each.source, from) && each.target.some((target) => isInside(target, to)),
    )
  let rest = siblings.map(({ key }) => (parent ? `${parent}.${key}` : key))
  for (let round = rest.length; round > 0; round--) rest = rest.filter((from) => rest.some((to) => leadsTo(from, to)))
  return rest.length === 0
}

/** Leaves out what a complete check cannot decide, because it lies beyond the bound. */
export function nameUndecided({ draft, report }: Tried): Draft | undefined {
  const { exceptions } = report.properties[deadEndProperty]
  if (!isUndecided(report.properties[deadEndProperty]) || report.limits.length > 0) return undefined
  if (exceptions) return { ...draft, undecidedStates: [...(draft.undecidedStates ?? []), ...exceptions] }
  return draft.finishes === true ? { ...draft, finishes: 'undecided' } : undefined
}
