/**
 * The sets of states in which a scheduler can stay whatever is drawn. It spells out every move of the scheduler, with all
 * that chance may make of it, and strikes out moves that may leave until none does.
 */
import type { Protocol } from '../../../../protocols/model/index.js'
import { type GlobalState, stepsTo } from '../globalState.js'
import { nameOfTimer, type Timer } from '../localStep.js'
import { type Picked, pickedFor } from '../outcomes.js'
import type { Successor } from '../successor.js'
import { driftOf } from '../time/clock.js'

interface Edge {
  readonly from: number
  readonly to: number | undefined
  readonly successor: Successor
}

/**
 * @param edges all edges of the states
 * @param fairSets finds the largest sets that a fair path can visit forever, in any graph
 * @returns the states of each set
 */
export function setsDespiteLuck<E extends Edge>(
  protocol: Protocol,
  edges: readonly E[],
  states: readonly number[],
  fairSets: (edges: readonly E[], states: readonly number[]) => number[][],
): number[][] {
  /** A place is a state, with those of its undecided timers that chance has made due. */
  const places = new Map<string, number>()
  const stateOf: number[] = []
  const placeOf = (state: number, due: readonly string[]) => {
    const key = JSON.stringify([state, due.toSorted()])
    if (!places.has(key)) places.set(key, stateOf.push(state) - 1)
    return places.get(key)!
  }
  const all: number[] = []
  /** Edges that lead nowhere, and only say what a place owes. */
  const owing: E[] = []
  let moves: E[][] = []
  for (const state of states) {
    const own = edges.filter(({ from }) => from === state)
    const undecided = own.length > 0 ? undecidedIn(protocol, own[0]!.successor.before!) : []
    for (const due of subsets(undecided)) {
      const from = placeOf(state, due.map(nameOf))
      all.push(from)
      owing.push(...own.slice(0, 1).map((edge) => ({ ...edge, from, to: undefined })))
      const isPossible = ({ successor: { action, timer } }: E) =>
        action.type === 'tick'
          ? due.length === 0
          : undecided.every((each) => each.timer !== timer || due.includes(each))
      const results = (edge: E): E[] => {
        const { action, state: after } = edge.successor
        const has = (some: readonly Undecided[], { timer }: Undecided) =>
          action.type !== 'tick' && some.some((each) => each.timer.event === timer.event)
        const later = undecidedIn(protocol, after)
        const stillDue = later.filter((each) => has(due, each))
        return subsets(later.filter((each) => !has(undecided, each))).map((drawn) => ({
          ...edge,
          from,
          to: edge.to === undefined ? undefined : placeOf(edge.to, [...stillDue, ...drawn].map(nameOf)),
        }))
      }
      moves.push(...movesOf(own.filter(isPossible)).map((move) => move.flatMap(results)))
    }
  }
  for (;;) {
    const sets = fairSets([...owing, ...moves.flat()], all)
    const setOf = new Map<number | undefined, number[]>(sets.flatMap((set) => set.map((place) => [place, set])))
    const staying = moves.filter((move) =>
      move.every(({ from, to }) => setOf.has(from) && setOf.get(to) === setOf.get(from)),
    )
    if (staying.length === moves.length) return sets.map((set) => set.map((place) => stateOf[place]!))
    moves = staying
  }
}

/** A timer with a random delay that may fire in this tick, but need not. Its name is the same in equal states. */
interface Undecided {
  readonly name: string
  readonly timer: Timer
}

const nameOf = ({ name }: Undecided): string => name

function undecidedIn(protocol: Protocol, { nodes }: GlobalState): Undecided[] {
  const { timing } = protocol
  if (timing.kind === 'asynchronous') return []
  return Object.entries(nodes).flatMap(([id, local]) => {
    if (!local.up || (timing.skew === undefined && driftOf(protocol, id) > 0)) return []
    const timers = local.timers.filter(({ due }) => due!.earliest === 0 && due!.latest > 0)
    const names = timers.map((timer) => `${id} ${nameOfTimer(timer)} ${timer.due!.latest}`)
    const equalBefore = (at: number) => names.slice(0, at).filter((name) => name === names[at]).length
    return timers.map((timer, at) => ({ timer, name: `${names[at]} ${equalBefore(at)}` }))
  })
}

const subsets = <T>(items: readonly T[]): T[][] =>
  items.reduce<T[][]>((some, item) => some.flatMap((subset) => [subset, [...subset, item]]), [[]])

/** A move is an action with a plan for its calls of `choose()`. It has an edge for each way in which its coins may fall. */
function movesOf<E extends Edge>(edges: readonly E[]): E[][] {
  const pickedBy = ({ successor }: E): Picked | undefined =>
    pickedFor.get(stepsTo.get(successor.state)?.taken as object)
  const plans = (outcomes: readonly E[], depth: number): E[][] => {
    const pickOf = (edge: E) => pickedBy(edge)?.picks[depth]
    const first = pickOf(outcomes[0]!)
    if (!first) return outcomes.map((edge) => [edge])
    const ofOptions = [...new Set(outcomes.map((edge) => pickOf(edge)!.index))].map((index) =>
      plans(
        outcomes.filter((edge) => pickOf(edge)!.index === index),
        depth + 1,
      ),
    )
    if (!first.isChance) return ofOptions.flat()
    return ofOptions.reduce((some, others) => some.flatMap((plan) => others.map((other) => [...plan, ...other])))
  }
  const areOneStep = (one: E, other: E) =>
    pickedBy(one)?.step === pickedBy(other)?.step && one.successor.action.type === other.successor.action.type
  const steps = edges.filter((edge) => edges.find((other) => areOneStep(edge, other)) === edge)
  return steps.flatMap((step) =>
    plans(
      edges.filter((edge) => areOneStep(step, edge)),
      0,
    ),
  )
}
