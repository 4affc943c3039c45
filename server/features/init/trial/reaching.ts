/** A state that is never entered or never left may be the fault of the model. These rules rule that out, or say so. */
import { isDeepStrictEqual } from 'node:util'
import type { Draft, Guard } from '../draft.js'
import { deadEndProperty, missingMembers, reachProperty } from '../notebookText.js'
import { written } from '../reading/code.js'
import { dependsOnTime, isTimed } from '../timingText.js'
import { searchAtRandom } from './bounding.js'
import { withInputs } from './cures.js'
import {
  doorsOf,
  exitsOf,
  isEntered,
  isInside,
  isOvertaken,
  isViolated,
  keepsStates,
  outlinesOf,
  parentOf,
  type Transition,
  thrownIn,
  transitionsIn,
} from './findings.js'
import type { Trials, Tried } from './trials.js'

/** The transitions that would enter a missed state, or leave a dead end. */
function blockedIn(tried: Tried): Transition[] {
  const { exceptions = [] } = tried.report.properties[deadEndProperty]
  return [...doorsOf(tried), ...exceptions.flatMap((state) => exitsOf(tried.report, state))]
}

/** The guards that decide whether a transition is taken: its own, and those of the transitions that come before it. */
const guardsAt = ({ guards }: Draft, { source, on }: Transition): Guard[] =>
  guards.filter(({ state, trigger }) =>
    trigger === 'always' ? state === source : isInside(state, source) && `${on} `.startsWith(`${trigger} `),
  )

/** Makes inputs of the events for which the machine waits in vain, although it also sends them itself. */
export function admitAwaited(tried: Tried): Draft | undefined {
  const { draft, report } = tried
  const isUntaken = ({ source, on }: Transition) =>
    report.exercised?.[0].transitions.every((each) => each.state !== source || each.on !== on || each.steps === 0)
  const triggers = blockedIn(tried).flatMap((each) => (isUntaken(each) ? each.on : []))
  // An application leaves the events of a timer to that timer.
  const ofTimers = draft.sources.flatMap(({ kind, name, values }) =>
    kind === 'sends' && draft.pauses[name] ? values : [],
  )
  const awaited = draft.internal.filter(
    ({ name }) =>
      triggers.includes(`on ${name}`) && !ofTimers.some((event) => event.includes(`type: ${written(name)}`)),
  )
  const note =
    'Assumes that your application sends this event, too. The machine or an actor does, but not in each state.'
  if (awaited.length === 0 || !report.statistics.complete) return undefined
  const assumedEvents = [...(draft.assumedEvents ?? []), ...awaited.map(({ name }) => name)]
  return { ...withInputs(draft, awaited, note), assumedEvents }
}

/** Lets a named guard give both answers, if it blocks the way and the made-up values may be too poor for it. */
export async function openGuards(tried: Tried, trials: Trials): Promise<Draft | undefined> {
  const { draft, report } = tried
  const { openGuards: open = [] } = draft
  const names = doorsOf(tried).flatMap((each) => guardsAt(draft, each).flatMap(({ opaqueNames }) => opaqueNames))
  for (const name of new Set(report.statistics.complete ? names : [])) {
    if (open.includes(name) || draft.missing.guards.includes(name)) continue
    trials.host.progress('reaching')
    const changed = { ...draft, openGuards: [...open, name] }
    const after = (await trials.check(changed)).report
    // An open guard no longer throws its own error. It may also claim missing data, which is not the machine's fault.
    if (!after || !isDeepStrictEqual(new Set(thrownIn(after)), new Set(thrownIn(report)))) continue
    if (!keepsStates(after, report)) return changed
  }
  return undefined
}

/** Leaves out the dead ends that a running clock might end. */
export function nameWaiting({ draft, report }: Tried): Draft | undefined {
  if (!draft.clock || !draft.isUntimed || !isViolated(report, deadEndProperty)) return undefined
  const waiting = report.properties[deadEndProperty].exceptions!.filter((state) =>
    exitsOf(report, state).some((exit) => guardsAt(draft, exit).some(dependsOnTime)),
  )
  return waiting.length > 0 ? { ...draft, waitingStates: [...(draft.waitingStates ?? []), ...waiting] } : undefined
}

/** Leaves out the states that the model may miss through no fault of the machine. */
export async function nameMissed(tried: Tried, trials: Trials): Promise<Draft | undefined> {
  const { draft, report } = tried
  if (!isViolated(report, reachProperty)) return undefined
  const doors = doorsOf(tried)
  const isCut = report.statistics.outside > 0
  const far = doors.length > 0 && (isCut || draft.isNarrowed) ? await searchAtRandom(draft, trials) : undefined
  const untried = draft.sources.flatMap(missingMembers).map((member) => member.split(':')[0])
  const isOwn = (door: Transition) => {
    const guards = guardsAt(draft, door)
    const isBounded = (key: string) => isCut && draft.bounds.some(({ path }) => path[0] === key)
    if (far && door.target.every((state) => isEntered(far, state))) return false
    // The bound may end each run before a timer is due.
    if (isCut && isTimed(draft)) return isOvertaken(report, door)
    // Without a guard in view, it waits for an actor, or for an event that cannot be made up.
    if (guards.length === 0) return door.guard === undefined && isSent(tried, door)
    const read = guards.flatMap(({ words }) => words)
    if (draft.sparse.some(({ keys, together }) => keys.filter((key) => read.includes(key)).length > together))
      return false
    return guards.every(
      ({ isOpaque, keys, words }) =>
        !isOpaque && !keys.some(isBounded) && !words.some((word) => untried.includes(word)),
    )
  }
  const doubtful = doors.filter((door) => !isOwn(door))
  // What happens behind one door may change the context so that another opens.
  const dependent = doors.filter(
    (door) => doubtful.length > 0 && guardsAt(draft, door).some(({ keys }) => keys.length > 0),
  )
  const behind = statesBehind(tried, [...doubtful, ...dependent])
  const missed = report.properties[reachProperty].exceptions!.filter(
    (state) => draft.hasComputedStart || behind.some((each) => isInside(each, state)),
  )
  return missed.length > 0 ? { ...draft, missedStates: [...(draft.missedStates ?? []), ...missed] } : undefined
}

/** True if the trigger of a transition occurs whatever the actors do. */
const isSent = ({ draft }: Tried, { on }: Transition): boolean =>
  /^(always|after|when done)/.test(on) ||
  draft.sources.some(({ kind, name }) => kind === 'event' && on === `on ${name}`)

/** The missed states to which these transitions might lead in the end. */
function statesBehind(tried: Tried, doors: readonly Transition[]): string[] {
  const outlines = outlinesOf(tried.report)
  const all = transitionsIn(tried.report)
  const behind = new Set(doors.flatMap(({ target }) => target))
  for (const state of behind) {
    const isFinal = outlines.get(state)?.type === 'final'
    const follows = ({ source, on }: Transition) =>
      isEntered(tried, source)
        ? isFinal && on === 'when done' && isInside(parentOf(state), source)
        : isInside(source, state) || isInside(state, source)
    if (!isEntered(tried, state))
      for (const next of all.filter(follows).flatMap(({ target }) => target)) behind.add(next)
  }
  return [...behind]
}
