/**
 * Fair paths, found with plain sets: two states are in one set if each is reachable from the other. States that no fair
 * path can visit again and again are removed until nothing changes.
 */

import type { Action, Fairness, FairnessLevel, Property, Protocol } from '../../../../protocols/model/index.js'
import { successors } from '../actions.js'
import { withoutDeadLetters } from '../deadLetters.js'
import { type GlobalState, isInitial, keyOfState } from '../globalState.js'
import type { Successor } from '../successor.js'
import { areAlike, keyOf } from '../values.js'
import { type AnyView, viewOf } from '../view.js'
import { setsDespiteLuck } from './chance.js'
import { type Assumed, mayRecur, owedBy, settledBy } from './fairness.js'
import { isPending } from './monitors.js'
import { partsOf } from './parts.js'

interface Edge {
  readonly from: number
  /** `undefined` if the successor was not explored. */
  readonly to: number | undefined
  readonly successor: Successor
  readonly recurs: boolean
  readonly settled: readonly string[]
  /** Labels that the state `from` owes. */
  readonly owed: ReadonlyMap<string, FairnessLevel>
}

/**
 * Paths that violate a property: from a state that `entered` accepts they stay `among` some states, and they visit a
 * state that `visiting` accepts, or states with different values, again and again.
 */
interface Forbidden {
  readonly among: (state: number) => boolean
  readonly entered?: (state: number) => boolean
  readonly visiting?: (state: number) => boolean
  /** Text of a value in a state. */
  readonly value?: (state: number) => string
}

/** Does a path that visits these states again and again visit what is forbidden? */
const isVisited = ({ visiting = () => true, value = () => '' }: Forbidden, states: readonly number[]): boolean =>
  states.some(visiting) || new Set(states.map(value)).size > 1

/** Fairness under which a property is judged. */
export const fairnessFor = (protocol: Protocol, name: string): Fairness => {
  const property = protocol.properties[name] as unknown as Property<AnyView>
  const own = Object.entries(('options' in property && property.options?.fairness) || {})
  const overridden = own.map(([kind, levels]) => {
    const general = protocol.fairness[kind as keyof Fairness]
    return [
      kind,
      typeof levels === 'object'
        ? { ...(typeof general === 'object' ? general : { '*': general }), ...levels }
        : levels,
    ]
  })
  return { ...protocol.fairness, ...Object.fromEntries(overridden) }
}

/**
 * For each property that a fair path violates, the length of the shortest stem.
 *
 * @param states the explored states
 * @param after the successors of a state
 */
export function violatingPaths(
  protocol: Protocol,
  states: readonly GlobalState[],
  after: (state: GlobalState) => readonly Successor[],
  mayStopTime = false,
): Map<string, number> {
  const properties = Object.entries(protocol.properties) as [string, Property<AnyView>][]
  const views = states.map((state) => viewOf(protocol, state))
  const found = new Map<string, number>()
  for (const [name, property] of properties.flatMap(([name, whole]) =>
    partsOf(whole).map((part) => [name, part] as const),
  )) {
    const forbidden = forbiddenBy(property, views, states, (state) => isPending(states[state]!.monitors[name]!))
    if (!forbidden) continue
    const assumed = { ...fairnessFor(protocol, name), mayStopTime }
    const edges = edgesOf(protocol, states, after, assumed)
    const length = shortestStem(
      edges,
      states,
      forbidden,
      fairStates(protocol, assumed, edges, states.length, forbidden),
    )
    if (length !== undefined) found.set(name, Math.min(length, found.get(name) ?? length))
  }
  return found
}

/**
 * Is a path a fair counterexample that ends in a loop?
 *
 * @param loop index in `path` of the loop's first state, which must be equal to the last state of the path, apart
 * from dead letters
 */
export function isViolation(
  protocol: Protocol,
  name: string,
  path: readonly GlobalState[],
  actions: readonly Action[],
  loop: number,
): boolean {
  const repeated = path.map((_, at) => at).slice(loop)
  const closes = areAlike(path[loop]!, path.at(-1)!, (state) =>
    keyOfState(protocol, withoutDeadLetters(protocol, state)),
  )
  if (!closes || !missesGoal(protocol, name, path, loop)) return false
  const fairness = fairnessFor(protocol, name)
  if (!actions.slice(loop).every((action) => mayRecur(fairness, action))) return false
  const taken = actions.flatMap((action, at) =>
    at < loop ? [] : successors(protocol, path[at]!).filter((successor) => successor.action === action),
  )
  const settled = new Set(taken.flatMap((successor) => settledBy(protocol, fairness, successor)))
  const owed = repeated.map((at) => owedBy(protocol, fairness, successors(protocol, path[at]!)))
  return owed
    .flatMap((here) => [...here])
    .every(([label, level]) => settled.has(label) || (level === 'weak' && owed.some((here) => !here.has(label))))
}

/** Would a path violate a property if its states from the index `loop` on came again and again? */
export function missesGoal(protocol: Protocol, name: string, path: readonly GlobalState[], loop: number): boolean {
  const views = path.map((state) => viewOf(protocol, state))
  const repeated = path.map((_, at) => at).slice(loop)
  return partsOf(protocol.properties[name] as unknown as Property<AnyView>).some((part) => {
    const forbidden = forbiddenBy(part, views, path, (at) => isPending(path[at]!.monitors[name]!))
    if (!forbidden) return false
    const { among, entered } = forbidden
    const isEntered = path.some(
      (_, at) => (entered?.(at) ?? at === loop) && path.every((_, to) => to < at || among(to)),
    )
    return isEntered && repeated.every(among) && isVisited(forbidden, repeated)
  })
}

function forbiddenBy(
  property: Property<AnyView>,
  views: readonly AnyView[],
  states: readonly GlobalState[],
  pending: (state: number) => boolean,
): Forbidden | undefined {
  switch (property.kind) {
    case 'eventually':
      return { among: (state) => !property.predicate(views[state]!), entered: (state) => isInitial(states[state]!) }
    case 'leadsTo':
      return {
        among: (state) => !property.predicate(views[state]!),
        entered: (state) => property.antecedent(views[state]!),
      }
    case 'infinitelyOften':
      return { among: (state) => !property.predicate(views[state]!) }
    case 'stabilizes':
      return { among: () => true, visiting: (state) => !property.predicate(views[state]!) }
    case 'converges': {
      const texts = views.map((view) => new Set(property.values(view).map(keyOf)))
      return { among: () => true, visiting: (state) => texts[state]!.size > 1 }
    }
    case 'settles': {
      const values = views.map((view) => property.value(view))
      return {
        among: () => true,
        visiting: (state) => [undefined, null, false].includes(values[state] as null),
        value: (state) => keyOf(values[state]),
      }
    }
    case 'monitor':
      return { among: pending }
    default:
      return undefined
  }
}

function edgesOf(
  protocol: Protocol,
  states: readonly GlobalState[],
  after: (state: GlobalState) => readonly Successor[],
  fairness: Assumed,
): Edge[] {
  const numbers = new Map(states.map((state, number) => [keyOfState(protocol, state), number]))
  return states.flatMap((state, from) => {
    const owed = owedBy(protocol, fairness, after(state))
    return after(state).map((successor) => ({
      from,
      to: numbers.get(keyOfState(protocol, successor.state)),
      successor,
      recurs: mayRecur(fairness, successor.action),
      settled: settledBy(protocol, fairness, successor),
      owed,
    }))
  })
}

/**
 * All stems of a given length that lead to a fair path that violates a property; `undefined` if there are too many.
 * Each path is tried.
 *
 * @param length length of the shortest stems
 * @param most limit on the number of paths that are tried
 */
export function stemsOf(
  protocol: Protocol,
  states: readonly GlobalState[],
  after: (state: GlobalState) => readonly Successor[],
  name: string,
  length: number,
  most: number,
  property = protocol.properties[name] as unknown as Property<AnyView>,
): (readonly Action[])[] | undefined {
  if (property.instances) {
    const all = partsOf(property).map((part) => stemsOf(protocol, states, after, name, length, most, part))
    return all.includes(undefined) ? undefined : all.flatMap((stems) => stems!)
  }
  const views = states.map((state) => viewOf(protocol, state))
  const forbidden = forbiddenBy(property, views, states, (state) => isPending(states[state]!.monitors[name]!))!
  const { among, entered } = forbidden
  const fairness = fairnessFor(protocol, name)
  const fair = fairStates(protocol, fairness, edgesOf(protocol, states, after, fairness), states.length, forbidden)
  const numbers = new Map(states.map((state, number) => [keyOfState(protocol, state), number]))
  const found: (readonly Action[])[] = []
  let tried = 0
  const walk = (state: number, isWithin: boolean, actions: readonly Action[]): boolean => {
    if (++tried > most) return false
    if (!isWithin && among(state) && (entered?.(state) ?? actions.length === length) && !walk(state, true, actions))
      return false
    if (actions.length === length) {
      if (isWithin && fair.has(state)) found.push(actions)
      return true
    }
    return after(states[state]!).every(({ action, state: next }) => {
      const to = numbers.get(keyOfState(protocol, next))
      return to === undefined || (isWithin && !among(to)) || walk(to, isWithin, [...actions, action])
    })
  }
  return states.every((state, number) => !isInitial(state) || walk(number, false, [])) ? found : undefined
}

/** Length of the shortest stem of a forbidden path. */
function shortestStem(
  edges: readonly Edge[],
  states: readonly GlobalState[],
  forbidden: Forbidden,
  fair: ReadonlySet<number>,
) {
  const { among, entered } = forbidden
  let level = new Set(states.flatMap((state, number) => (isInitial(state) ? [`${number} outside`] : [])))
  const seen = new Set<string>()
  for (let length = 0; level.size > 0; length++) {
    for (const place of [...level]) {
      const state = Number.parseInt(place, 10)
      if (among(state) && (entered?.(state) ?? true)) level.add(`${state} among`)
    }
    const next = new Set<string>()
    for (const place of level) {
      seen.add(place)
      const [state, where] = place.split(' ')
      if (where === 'among' && fair.has(Number(state))) return length
      for (const { from, to } of edges) {
        if (from !== Number(state) || to === undefined || (where === 'among' && !among(to))) continue
        if (!seen.has(`${to} ${where}`)) next.add(`${to} ${where}`)
      }
    }
    level = next
  }
  return undefined
}

/** States that a forbidden path can visit again and again. */
function fairStates(
  protocol: Protocol,
  { chance }: Fairness,
  edges: readonly Edge[],
  size: number,
  forbidden: Forbidden,
): Set<number> {
  const all = Array.from({ length: size }, (_, state) => state)
  const ofLoops = edges.map((edge) => (edge.recurs ? edge : { ...edge, to: undefined }))
  const fair = fairSets(ofLoops, all.filter(forbidden.among))
  const sets = chance === 'fair' ? fair.flatMap((set) => setsDespiteLuck(protocol, ofLoops, set, fairSets)) : fair
  return new Set(sets.filter((set) => isVisited(forbidden, set)).flat())
}

/** Largest sets of states such that one fair path can visit every state of a set again and again. */
function fairSets(edges: readonly Edge[], states: readonly number[]): number[][] {
  const within = new Set(states)
  const next = new Map(states.map((state): [number, number[]] => [state, []]))
  for (const { from, to } of edges) if (to !== undefined && within.has(to)) next.get(from)?.push(to)
  const reached = new Map(states.map((state) => [state, reachedFrom(state, next)]))
  const left = new Set(states)
  const sets: number[][] = []
  for (const state of states) {
    if (!left.has(state)) continue
    const together = [...reached.get(state)!].filter((other) => reached.get(other)!.has(state))
    for (const other of together) left.delete(other)
    sets.push(...fairPartsOf(edges, together))
  }
  return sets
}

function fairPartsOf(edges: readonly Edge[], set: readonly number[]): number[][] {
  const within = new Set<number | undefined>(set)
  const own = edges.filter(({ from }) => within.has(from))
  const levels = new Map(own.flatMap(({ owed }) => [...owed]))
  const settled = new Set(own.flatMap((edge) => (within.has(edge.to) ? edge.settled : [])))
  const starved = [...levels.keys()].filter((label) => !settled.has(label))
  const whereOf = (label: string) => new Set(own.filter(({ owed }) => owed.has(label)).map(({ from }) => from))
  const isStrong = (label: string) => levels.get(label) === 'strong'
  if (starved.some((label) => !isStrong(label) && whereOf(label).size === set.length)) return []
  const barred = starved.filter(isStrong).flatMap((label) => [...whereOf(label)])
  if (barred.length === 0) return [[...set]]
  return fairSets(
    edges,
    set.filter((state) => !barred.includes(state)),
  )
}

function reachedFrom(start: number, next: ReadonlyMap<number, readonly number[]>): Set<number> {
  const reached = new Set([start])
  for (const state of reached) for (const to of next.get(state)!) reached.add(to)
  return reached
}
