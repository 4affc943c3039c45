/** Reads the report of a draft, whose protocol has one node. */
import type { StateOutline, TransitionOutline } from '../../../common/report/outline.js'
import type { CheckReport, PropertyReport } from '../../../common/report/report.js'
import { deadEndProperty, errorProperty } from '../notebookText.js'
import type { Tried } from './trials.js'

export const isViolated = ({ properties }: CheckReport, name: string): boolean =>
  properties[name].verdict === 'violated'

/** True if the search has left it open. A smaller model does not help with a case that no search tries. */
export const isUndecided = ({ verdict, hints = [] }: PropertyReport): boolean =>
  verdict === 'unknown' && !hints.some(({ kind }) => kind === 'untried')

/** True if `after` shows the errors and the dead ends that `before` does. */
export const keepsFailures = (before: CheckReport, after: CheckReport): boolean =>
  [errorProperty, deadEndProperty].every((name) => {
    const [seen, kept] = [before, after].map(({ properties }) => properties[name].exceptions ?? [])
    return !isViolated(before, name) || (isViolated(after, name) && seen.every((each) => kept.includes(each)))
  })

/** The errors that the machine's own code throws. A rejection without `onError` needs no special value. */
export function thrownIn({ properties }: CheckReport): string[] {
  const { trace, otherTraces = [] } = properties[errorProperty]
  return trace ? [trace, ...otherTraces].flatMap(({ text, lacksOnError }) => (lacksOnError ? [] : text)) : []
}

/** True if `after` enters all the states that `before` does. */
export const keepsStates = (before: CheckReport, after: CheckReport): boolean =>
  after.vacuity.states.every((state) => before.vacuity.states.includes(state))

export const isEntered = ({ draft, report }: Tried, path: string): boolean =>
  !report.vacuity.states.includes(`${draft.role}: ${path}`)

/** True if a state is `outer`, or lies inside it. The root has the empty path. */
export const isInside = (path: string, outer: string): boolean => outer === '' || `${path}.`.startsWith(`${outer}.`)

export const parentOf = (path: string): string => path.split('.').slice(0, -1).join('.')

/** The states of the machine by their paths. */
export function outlinesOf({ machines = {} }: CheckReport): Map<string, StateOutline> {
  const found = new Map([['', Object.values(machines)[0]]])
  for (const [path, { states }] of found)
    for (const each of states) found.set(path ? `${path}.${each.key}` : each.key, each)
  return found
}

export interface Transition extends TransitionOutline {
  readonly source: string
}

export const transitionsIn = (report: CheckReport): Transition[] =>
  [...outlinesOf(report)].flatMap(([source, { transitions }]) => transitions.map((each) => ({ ...each, source })))

/** The transitions of a state, of those around it and of those in it, that lead to a state beside it. */
export function exitsOf(report: CheckReport, state: string): Transition[] {
  const outlines = outlinesOf(report)
  const isBeside = (target: string) => {
    let common = state
    while (!isInside(target, common)) common = parentOf(common)
    return common !== state && (common === target || outlines.get(common)?.type !== 'parallel')
  }
  return transitionsIn(report).filter(
    ({ source, target }) => (isInside(source, state) || isInside(state, source)) && target.some(isBeside),
  )
}

/** The transitions from entered states to missed ones. */
export const doorsOf = (tried: Tried): Transition[] =>
  transitionsIn(tried.report).filter(
    ({ source, target }) => isEntered(tried, source) && target.some((each) => !isEntered(tried, each)),
  )

/** True for the transition of a timer that a shorter one of the same state always cancels. */
export function isOvertaken(report: CheckReport, { source, on }: Transition): boolean {
  const delayOf = (trigger: string) => Number(/^after (.+)/.exec(trigger)?.[1])
  const { transitions } = outlinesOf(report).get(source)!
  const leaves = ({ reenter, target }: TransitionOutline) => reenter || target.some((each) => !isInside(each, source))
  return transitions.some(
    (shorter) =>
      delayOf(shorter.on) < delayOf(on) &&
      shorter.guard === undefined &&
      transitions.every((each) => each.on !== shorter.on || leaves(each)),
  )
}
