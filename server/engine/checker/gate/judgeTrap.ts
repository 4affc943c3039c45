/** Judges a run that ends in a trap of `alwaysPossible` or `noDeadEnd`: it looks for a way out without faults. */
import { instancesOf } from '../../../../protocols/model/forEach.js'
import { type KnownProperty, propertyOf, type StateSpace } from '../../properties/index.js'
import { isFaultFree, needsExit, pairOf } from '../../search/index.js'
import { mapSteps, vectorsOf } from '../../semantics/index.js'
import type { Ruling } from './ruling.js'

/** Tests whether a state is still in a trap. */
type Trap = (state: number) => boolean

/** Yields often. @param last the state in which the run ends */
export function* judgeTrap(
  space: StateSpace,
  last: number,
  name: string,
  maxStates: number,
): Generator<undefined, Ruling> {
  const { model, successors } = space
  let traps = trapsOf(space, last, name, propertyOf(model.protocol, name)!)
  const keyOf = (state: number): string => {
    const { configuration, network } = model.relative?.normal(pairOf(space, state)) ?? pairOf(space, state)
    return `${configuration} ${network}`
  }
  const states = new Map([[keyOf(last), last]])
  for (const state of states.values()) {
    traps = traps.filter((isTrapped) => isTrapped(state))
    if (traps.length === 0) return 'it ends in a state that has a way out'
    if (states.size > maxStates) return 'possible'
    space.load(state)
    for (const { action, to } of mapSteps(successors, (action) => ({ action, to: space.add(state) })))
      if (isFaultFree(space, state, action) && !states.has(keyOf(to))) states.set(keyOf(to), to)
    yield
  }
  return 'confirmed'
}

/** A trace does not say which instance of a `forEach`, or which state of which node, is trapped. So all are tried. */
function trapsOf(space: StateSpace, last: number, name: string, property: KnownProperty): Trap[] {
  if (property.kind === 'alwaysPossible')
    return instancesOf(property).map(({ predicate }) => {
      const goal = space.judge.predicate(name, predicate)
      return (state) => {
        const { configuration, locals, network } = vectorsOf(space, state)
        return !goal.at(configuration, locals, network)
      }
    })
  if (property.kind !== 'noDeadEnd') return []
  const { nodes, localStates } = space.model
  const chartIn = (state: number, node: number) => localStates.all[vectorsOf(space, state).locals[node]].chart
  return [...nodes.keys()].flatMap((node) =>
    (chartIn(last, node)?._nodes ?? [])
      .filter((active) => (active.parent ? needsExit(active) : property.states.finishes))
      .map((active): Trap => {
        return (state) => {
          const chart = chartIn(state, node)
          // A step that ends in an error is no way out.
          return chart?.status === 'error' || (chart?.status === 'active' && chart._nodes.includes(active))
        }
      }),
  )
}
