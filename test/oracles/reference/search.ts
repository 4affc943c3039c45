/**
 * The reference search: slow and simple, and it shares no code with the checker except the kit. Every state is a plain
 * object in a Map, and a real XState actor computes every successor.
 */

import assert from 'node:assert/strict'
import {
  type Action,
  type Machines,
  type Property,
  type Protocol,
  ProtocolError,
} from '../../../protocols/model/index.js'
import { unlessThrown } from '../../../server/common/util/errors.js'
import { isOverdrawn, isProgress, successors } from './actions.js'
import { type GlobalState, keyOfState } from './globalState.js'
import { initialStates } from './initialStates.js'
import { isCutInDebt } from './judging/debts.js'
import { livenessViolations } from './judging/fairFixpoint.js'
import { fairnessFor, violatingPaths } from './judging/fairPaths.js'
import { isUnexplained } from './judging/histories.js'
import { isViolating, mayPend } from './judging/monitors.js'
import { partsOf } from './judging/parts.js'
import { refines, startsRight } from './judging/refinement.js'
import { isTrap } from './judging/traps.js'
import type { Successor } from './successor.js'
import { type AnyView, reads, viewOf } from './view.js'

export interface Limits {
  /** Number of levels. The initial state is level 1. */
  readonly depth?: number
  readonly inFlight?: number
  readonly states?: number
}

export interface Finding {
  readonly verdict: 'holds' | 'violated' | 'unknown'
  /** Number of actions of the shortest counterexample or witness, without its loop. */
  readonly length?: number
  /** Does the trace end in a loop? */
  readonly repeats?: true
}

export interface Answer {
  readonly distinct: number
  readonly generated: number
  readonly depth: number
  readonly outside: number
  /** Number of states or successors that each limit cut. */
  readonly cut: Readonly<Record<keyof Limits, number>>
  /** The findings inside the bound. */
  readonly properties: Readonly<Record<string, Finding>>
  /** By property: the length of the shortest run that violates it in its first state beyond the bound, or the step there. */
  readonly atBorder: ReadonlyMap<string, number>
  /** Types of the actions that were possible in some state. */
  readonly happened: ReadonlySet<Action['type']>
  /** Has a property, `within` or the condition of an input read `messages`? */
  readonly readsMessages: boolean
}

/**
 * Searches the whole state space breadth first, within the limits.
 *
 * @param reduced gives the state that stands for the result of a step
 */
export function search<R extends Machines, P extends string>(
  declared: Protocol<R, P>,
  limits: Limits = {},
  reduced = (state: GlobalState) => state,
): Answer {
  const protocol = declared as unknown as Protocol
  const stepsFrom = (state: GlobalState) =>
    successors(protocol, state).map((step) => ({ ...step, state: reduced(step.state) }))
  const { depth: maxDepth, inFlight = Infinity, states = Infinity } = limits
  const properties = Object.entries(protocol.properties) as [string, Property<AnyView>][]
  const inside = (view: AnyView) => protocol.within?.(view as never) ?? true
  const lengths = new Map<string, number>()
  const note = (name: string, length: number) => {
    if (!lengths.has(name)) lengths.set(name, length)
  }
  const cut = { depth: 0, inFlight: 0, states: 0 }
  const happened = new Set<Action['type']>()
  const starts = initialStates(protocol)
  const readsBefore = reads.ofMessages
  const first = starts.filter((state) => inside(viewOf(protocol, state)))
  if (first.length === 0) throw new ProtocolError('No initial state is inside the model.')
  let generated = starts.length
  let outside = starts.length - first.length
  let depth = 0
  const atBorder = new Map<string, number>()
  const judgeBorder = (state: GlobalState, step?: { before: AnyView; action: Action }) => {
    // What is read out here does not tell a lost message from a late one inside.
    const { ofMessages } = reads
    const view = viewOf(protocol, state)
    for (const [name, property] of properties) {
      if (property.kind === 'reachable' || atBorder.has(name)) continue
      const isViolated = () =>
        isObserverViolated(protocol, name, state) ||
        decides(property, view, false) ||
        (step !== undefined && breaks(property, step.before, view, step.action))
      // A property may rely on the bound.
      if (unlessThrown(isViolated)) atBorder.set(name, depth)
    }
    reads.ofMessages = ofMessages
  }
  for (const state of starts) if (!first.includes(state)) judgeBorder(state)
  for (const [name, property] of properties) {
    if (property.kind === 'refines' && first.some((state) => !startsRight(property, viewOf(protocol, state)))) {
      note(name, 0)
    }
  }
  const explored = [...new Map(first.map((state) => [keyOfState(protocol, state), state])).values()]
  if (explored.length > states) {
    explored.splice(states)
    cut.states++
  }
  const seen = new Set(explored.map((state) => keyOfState(protocol, state)))
  const expanded = new Map<GlobalState, readonly Successor[]>()
  const distances = new Map<GlobalState, number>()
  let level = [...explored]
  while (level.length && !cut.states) {
    depth++
    const next: GlobalState[] = []
    for (const state of level) {
      const view = viewOf(protocol, state)
      const enabled = stepsFrom(state)
      expanded.set(state, enabled)
      distances.set(state, depth - 1)
      const stuck = !enabled.some((next) => isProgress(next) && !next.isIdle)
      for (const [name, property] of properties) {
        if (isObserverViolated(protocol, name, state) || decides(property, view, stuck)) note(name, depth - 1)
      }
      const followed = enabled.filter((next) => !isOverdrawn(next))
      if (depth === maxDepth) {
        if (followed.length) cut.depth++
        continue
      }
      for (const { action, state: after } of followed) {
        generated++
        happened.add(action.type)
        const viewAfter = viewOf(protocol, after)
        const key = keyOfState(protocol, after)
        if (!inside(viewAfter)) {
          outside++
          judgeBorder(after, { before: view, action })
        } else if (after.network.length > inFlight) cut.inFlight++
        else if (!seen.has(key) && seen.size === states) cut.states++
        else {
          if (!seen.has(key)) {
            next.push(after)
            explored.push(after)
          }
          seen.add(key)
          for (const [name, property] of properties) {
            if (breaks(property, view, viewAfter, action)) note(name, depth)
          }
        }
      }
    }
    level = next
  }
  const after = (state: GlobalState) => expanded.get(state) ?? stepsFrom(state)
  for (const [name, property] of properties) {
    if (property.kind !== 'alwaysPossible' || cut.states) continue
    const steps = new Map(explored.map((state) => [keyOfState(protocol, state), after(state)]))
    const trap = explored.find((state) =>
      partsOf(property).some(({ predicate }) => isTrap(protocol, predicate, state, (_, key) => steps.get(key))),
    )
    if (trap) note(name, distances.get(trap)!)
  }
  const findings = findingsOf(protocol, { explored, after, lengths, outside, cut })
  const readsMessages = reads.ofMessages > readsBefore
  return {
    distinct: seen.size,
    generated,
    depth,
    outside,
    cut,
    properties: findings,
    atBorder,
    happened,
    readsMessages,
  }
}

const isObserverViolated = (protocol: Protocol, name: string, { monitors, histories }: GlobalState): boolean =>
  (protocol.properties[name]!.kind === 'monitor' && isViolating(monitors[name]!)) ||
  isUnexplained(protocol, name, histories)

interface Searched extends Pick<Answer, 'outside' | 'cut'> {
  readonly explored: readonly GlobalState[]
  readonly after: (state: GlobalState) => readonly Successor[]
  /** Length of the first trace of each property that a state or a step decides. */
  readonly lengths: ReadonlyMap<string, number>
}

/** Judges the properties of the long run, and returns the finding of each property. */
function findingsOf(
  protocol: Protocol,
  { explored, after, lengths, outside, cut }: Searched,
): Readonly<Record<string, Finding>> {
  const complete = !cut.depth && !cut.inFlight && !cut.states
  // If the limit on states cuts, no path is judged, because the explored states depend on the order of the search.
  const paths = cut.states ? new Map<string, number>() : violatingPaths(protocol, explored, after)
  const again = cut.states ? [] : (livenessViolations(protocol, explored, after) ?? paths.keys())
  // The second way knows nothing of chance.
  const shown = [...again].filter((name) => paths.has(name) || fairnessFor(protocol, name).chance !== 'fair')
  assert.deepEqual(new Set(paths.keys()), new Set(shown), 'two ways to find fair paths')
  const isTimed = protocol.timing.kind !== 'asynchronous'
  const timelocked = isTimed && !cut.states ? violatingPaths(protocol, explored, after, true) : paths
  const finding = (name: string, property: Property<AnyView>): Finding => {
    const { kind } = property
    const length = lengths.get(name) ?? paths.get(name)
    const verdict = kind === 'reachable' ? 'holds' : 'violated'
    if (length !== undefined) return { verdict, length, ...(!lengths.has(name) && { repeats: true }) }
    if (timelocked.has(name)) return { verdict: 'unknown' }
    if (kind === 'eventually' || kind === 'leadsTo')
      return {
        verdict:
          complete && !partsOf(property).some((part) => isCutInDebt(protocol, part, explored, after))
            ? 'holds'
            : 'unknown',
      }
    if (isAboutPaths(property) && explored.some((state) => after(state).some(isOverdrawn)))
      return { verdict: 'unknown' }
    if (outside > 0 && (kind === 'reachable' || isAboutPaths(property))) return { verdict: 'unknown' }
    return { verdict: !complete ? 'unknown' : kind === 'reachable' ? 'violated' : 'holds' }
  }
  const properties = Object.entries(protocol.properties) as [string, Property<AnyView>][]
  return Object.fromEntries(properties.map(([name, property]) => [name, finding(name, property)]))
}

/**
 * Searches as many whole levels as have at most `states` states, and returns the limits for it. The states that a limit
 * on states cuts depend on the order of the search; those that a limit on levels cuts do not.
 */
export function searchLevels(protocol: Protocol, limits: Limits, states: number): { answer: Answer; limits: Limits } {
  const answer = search(protocol, { ...limits, states })
  if (!answer.cut.states) return { answer, limits }
  const whole = { ...limits, depth: Math.max(1, answer.depth) }
  return { answer: search(protocol, whole), limits: whole }
}

/** Does a transition violate the property? */
export function breaks(property: Property<AnyView>, before: AnyView, after: AnyView, action: Action): boolean {
  // The rest of a step is no step of its own.
  if (action.type === 'timer' && /^write \d/.test(action.timer)) return false
  if (property.instances) return partsOf(property).some((part) => breaks(part, before, after, action))
  if (property.kind === 'refines') return !refines(property, before, after)
  return property.kind === 'step' && !property.predicate(before, after, action)
}

/** Does the view of a state decide the property, as a violation or as a witness? */
export function decides(property: Property<AnyView>, view: AnyView, stuck: boolean): boolean {
  if (property.instances) return partsOf(property).some((part) => decides(part, view, stuck))
  // Histories and refinements are judged along the way.
  if ('spec' in property) return false
  switch (property.kind) {
    case 'always':
      return !property.predicate(view)
    case 'reachable':
      return property.predicate(view)
    case 'noUnhandledError':
      return Object.keys(view).some(
        (key) => key !== 'messages' && Array.isArray(view[key]) && view[key].some(({ status }) => status === 'error'),
      )
    case 'noDeadlock':
      return stuck
    case 'quiescent':
      return stuck && !property.predicate(view)
    case 'step':
    case 'monitor':
    case 'causally':
    case 'alwaysPossible':
    case 'noDeadEnd':
    case 'noUnreachableState':
    case 'eventually':
    case 'leadsTo':
    case 'infinitelyOften':
    case 'stabilizes':
    case 'settles':
    case 'converges':
      return false
  }
}

const isAboutPaths = (property: Property<AnyView>): boolean =>
  ['infinitelyOften', 'stabilizes', 'settles', 'converges'].includes(property.kind) ||
  property.kind === 'alwaysPossible' ||
  (property.kind === 'monitor' && mayPend(property.machine))
