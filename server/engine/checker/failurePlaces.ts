/** Decides which unhandled errors, deadlocks and broken invariants differ enough to get a run of their own. */
import type { StateValue } from 'xstate'
import { getOrMake } from '../../common/wire/collections.js'
import { propertyOf } from '../properties/index.js'
import type { FoundFailure } from '../search/index.js'
import { actionOf, actorOf, localEventOf, type Model, transitionId } from '../semantics/index.js'
import { placeOf } from '../traces/index.js'

/** One assertion may catch several bugs, so a place gets a run for each transition that leads to it, up to this many. */
const maxWaysPerPlace = 3

/** The failures of one property. */
export class FailurePlaces {
  /** The first failure, by its place and the way to that place. */
  readonly #found = new Map<string, Map<string, FoundFailure>>()

  constructor(readonly model: Model) {}

  add(failure: FoundFailure): void {
    const [place, way] = this.#locate(failure)
    const ways = getOrMake(this.#found, place, () => new Map<string, FoundFailure>())
    if (!ways.has(way) && ways.size < maxWaysPerPlace) ways.set(way, failure)
  }

  /** One failure for each place, and then the other ways to these places. */
  get failures(): FoundFailure[] {
    const byPlace = [...this.#found.values()].map((ways) => [...ways.values()])
    return [...byPlace.map(([first]) => first), ...byPlace.flatMap((ways) => ways.slice(1))]
  }

  #locate({ property, locals, last }: FoundFailure): [place: string, way: string] {
    const { nodes, localStates } = this.model
    const chartOf = (node: number) => localStates.all[locals[node]].chart
    if (!last) {
      const states = nodes.map(({ role }, node) => JSON.stringify([role, chartOf(node)?.status, chartOf(node)?.value]))
      return [[...new Set(states)].sort().join(), '']
    }
    const node = actorOf(this.model, last.action.kind, last.action.a)
    if (propertyOf(this.model.protocol, property)!.kind !== 'noUnhandledError') {
      const { type } = actionOf(this.model, last.action, last.before[last.action.a])
      return [JSON.stringify([nodes[node]?.role, last.step?.transitions.map(transitionId) ?? type]), '']
    }
    const { actor, stack } = last.step!.failure!
    // XState does not report a transition that throws.
    const before = localStates.all[last.before[node]].chart
    const type = localEventOf(this.model, last.action, last.before)?.event.type ?? ''
    const source = before?._nodes.findLast(({ transitions }) => transitions.has(type))
    const way = source ? `${source.id} on ${type}` : outerStateOf(before?.value)
    return [`${nodes[node].role} ${placeOf(stack)?.text ?? `${actor} ${way}`}`, way]
  }
}

/** The active state, down to the first parallel one: its regions would show one error in all their combinations. */
function outerStateOf(value: StateValue = ''): string {
  if (typeof value === 'string') return value
  const keys = Object.keys(value)
  return keys.length === 1 ? `${keys[0]}.${outerStateOf(value[keys[0]])}` : ''
}
