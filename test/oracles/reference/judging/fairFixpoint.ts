/**
 * A second way to find out if a fair path violates a property. It uses neither strongly connected components nor a
 * search for loops, but the greatest set of states in which a fair path can stay forever: a fixpoint as in Emerson and
 * Lei, "Efficient model checking in fragments of the propositional mu-calculus", LICS 1986.
 *
 * A strongly fair action must be taken again and again, or must at some point never be possible again. So the fixpoint
 * is computed for each choice of actions of the second kind, without the states in which one of them is possible.
 */

import type { Fairness, FairnessLevel, Property, Protocol } from '../../../../protocols/model/index.js'
import { type GlobalState, isInitial, keyOfState } from '../globalState.js'
import type { Successor } from '../successor.js'
import { keyOf } from '../values.js'
import { type AnyView, viewOf } from '../view.js'
import { mayRecur, owedBy, settledBy } from './fairness.js'
import { fairnessFor } from './fairPaths.js'
import { isPending } from './monitors.js'
import { partsOf } from './parts.js'

/** A possible move. To stay in the same state is a move without fairness. */
interface Move {
  readonly to: number | undefined
  readonly recurs: boolean
  readonly settled: readonly string[]
  /** Kinds that the state before the move owes. */
  readonly owed: ReadonlyMap<string, FairnessLevel>
}

/** Limit on the number of strongly fair kinds, because each subset of them is tried. */
const most = 10

/**
 * Names of the properties that a fair path violates; `undefined` if there are too many strongly fair kinds.
 *
 * @param states the explored states
 * @param after the successors of a state
 */
export function livenessViolations(
  protocol: Protocol,
  states: readonly GlobalState[],
  after: (state: GlobalState) => readonly Successor[],
): Set<string> | undefined {
  const properties = (Object.entries(protocol.properties) as [string, Property<AnyView>][]).filter(([, property]) =>
    ['eventually', 'leadsTo', 'infinitelyOften', 'stabilizes', 'settles', 'converges', 'monitor'].includes(
      property.kind,
    ),
  )
  if (!properties.length) return new Set()
  const numbers = new Map(states.map((state, number) => [keyOfState(protocol, state), number]))
  const movesUnder = (fairness: Fairness) =>
    states.map((state, number): Move[] => {
      const owed = owedBy(protocol, fairness, after(state))
      const moves = after(state).map((successor) => ({
        to: numbers.get(keyOfState(protocol, successor.state)),
        recurs: mayRecur(fairness, successor.action),
        settled: settledBy(protocol, fairness, successor),
        owed,
      }))
      return [{ to: number, recurs: true, settled: [], owed }, ...moves]
    })
  const movesOf = new Map(properties.map(([name]) => [name, movesUnder(fairnessFor(protocol, name))]))
  for (const moves of movesOf.values()) {
    const strong = new Set(
      moves.flat().flatMap(({ owed }) => [...owed].flatMap(([kind, level]) => (level === 'strong' ? [kind] : []))),
    )
    if (strong.size > most) return undefined
  }
  const all = states.map((_, number) => number)
  const parts = properties.flatMap(([name, whole]) => partsOf(whole).map((part) => [name, part] as const))
  const violated = parts.filter(([name, property]) => {
    const moves = movesOf.get(name)!
    const is = (p: (view: AnyView) => boolean) => all.filter((number) => p(viewOf(protocol, states[number]!)))
    const not = (p: (view: AnyView) => boolean) => is((view) => !p(view))
    switch (property.kind) {
      case 'eventually':
        return meets(
          all.filter((number) => isInitial(states[number]!)),
          intoWithin(moves, new Set(not(property.predicate)), all),
        )
      case 'leadsTo':
        return meets(is(property.antecedent), intoWithin(moves, new Set(not(property.predicate)), all))
      case 'infinitelyOften':
        return forEver(moves, new Set(not(property.predicate)), all).size > 0
      case 'stabilizes':
      case 'converges':
        return forEver(moves, new Set(all), not(property.predicate)).size > 0
      case 'settles': {
        const values = states.map((state) => property.value(viewOf(protocol, state)))
        const texts = values.map(keyOf)
        const none = all.filter((number) => [undefined, null, false].includes(values[number] as null))
        return (
          forEver(moves, new Set(all), none).size > 0 ||
          [...new Set(texts)].some((text) => {
            const [same, others] = [true, false].map((is) => all.filter((number) => (texts[number] === text) === is))
            return forEver(moves, new Set(all), same!, others).size > 0
          })
        )
      }
      default:
        return forEver(moves, new Set(all.filter((number) => isPending(states[number]!.monitors[name]!))), all).size > 0
    }
  })
  return new Set(violated.map(([name]) => name))
}

const meets = (some: Iterable<number>, others: ReadonlySet<number>) => [...some].some((state) => others.has(state))

/** States from which a path inside of a set leads to a fair path that stays in the set forever. */
const intoWithin = (moves: readonly Move[][], within: ReadonlySet<number>, all: readonly number[]) =>
  reaching(moves, within, forEver(moves, within, all))

/**
 * States from which a fair path can stay in a set forever and visit some state of each of `visits` again and again.
 */
function forEver(
  possibleMoves: readonly Move[][],
  within: ReadonlySet<number>,
  ...visits: readonly (readonly number[])[]
): Set<number> {
  const moves = possibleMoves.map((all) => all.filter(({ recurs }) => recurs))
  const kinds = new Map(moves.flatMap(([stays]) => [...stays!.owed]))
  const strong = [...kinds].flatMap(([kind, level]) => (level === 'strong' ? [kind] : []))
  const weak = [...kinds].flatMap(([kind, level]) => (level === 'weak' ? [kind] : []))
  const found = new Set<number>()
  for (let choice = 0; choice < 2 ** strong.length; choice++) {
    const givenUp = strong.filter((_, index) => (choice >> index) & 1)
    const kept = strong.filter((kind) => !givenUp.includes(kind))
    const possible = (state: number, kind: string) => moves[state]![0]!.owed.has(kind)
    const avoids = (state: number) => !givenUp.some((kind) => possible(state, kind))
    /** Conditions that a fair path must meet again and again, each by a state or by a move from the state. */
    const demands: ((state: number, move: Move) => boolean)[] = [
      ...visits.map((visited) => (state: number) => visited.includes(state)),
      ...kept.map((kind) => (_: number, move: Move) => move.settled.includes(kind)),
      ...weak.map((kind) => (state: number, move: Move) => move.settled.includes(kind) || !possible(state, kind)),
    ]
    let stay = new Set([...within].filter(avoids))
    for (;;) {
      let smaller = stay
      for (const demand of demands) {
        const now = smaller
        const meeting = [...now].filter((state) =>
          moves[state]!.some((move) => move.to !== undefined && now.has(move.to) && demand(state, move)),
        )
        smaller = reaching(moves, now, new Set(meeting))
      }
      if (smaller.size === stay.size) break
      stay = smaller
    }
    for (const state of stay) found.add(state)
  }
  return found
}

/** States from which a path inside of a set reaches `goal`. */
function reaching(moves: readonly Move[][], within: ReadonlySet<number>, goal: ReadonlySet<number>): Set<number> {
  const reached = new Set(goal)
  for (let size = -1; size !== reached.size;) {
    size = reached.size
    for (const state of within) {
      if (moves[state]!.some(({ to }) => to !== undefined && reached.has(to))) reached.add(state)
    }
  }
  return reached
}
