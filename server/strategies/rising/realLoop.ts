/** Confirms a loop that a search with `growing` has found, by repeating it with the real counter values. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/util/errors.js'
import { loopRoundsToRun } from '../../engine/search/growth/limits.js'
import { GoalTracker } from '../../engine/search/liveness/pendingGoals.js'
import type { LoopStep, ViolatingLoop } from '../../engine/search/parts.js'
import type { Search } from '../../engine/search/search.js'
import { pairOf } from '../../engine/search/vectorPairs.js'
import { actorOf, copyInto, copyOf, isSameState, Successors, type VectorPair } from '../../engine/semantics/index.js'

/** Yields often. @returns the iteration in which the loop diverges or reaches the goal; `undefined` if none does */
export function* roundInWhichLoopBreaks(
  search: Search,
  { property, instance, loop }: ViolatingLoop,
): Generator<void, number | undefined> {
  if (loop.length === 0) return undefined
  const { model } = search
  const [successors, goals] = [new Successors(model), new GoalTracker(search)]
  const goal = goals.all.find((each) => each.property === property && each.instance === instance)!

  function stateAfter(state: VectorPair, { action, to }: LoopStep): VectorPair | undefined {
    const node = actorOf(model, action.kind, action.a)
    let next: VectorPair | undefined
    const successor = () => {
      if (search.numberOf(successors) === to) next = copyOf(model.relative!.parts.compared(successors))
      return !next
    }
    copyInto(successors, state)
    // Running machines is slow, so try the same kind of action on the same node first.
    successors.expand({ wants: (kind, a) => kind === action.kind && actorOf(model, kind, a) === node, successor })
    if (!next) successors.expand({ successor })
    return next
  }

  let start = pairOf(search, loop[0].from)
  const rounds = loopRoundsToRun(model.protocol, model.protocol.growing!.keys, loop.length)
  for (let round = 1; round <= rounds; round++) {
    const states = [start]
    for (const step of loop) {
      const next = unlessThrown(() => stateAfter(states.at(-1)!, step), ProtocolError)
      if (!next) return round
      states.push(next)
      yield
    }
    if (!goals.isViolatedByLoop(goal, states)) return round
    if (isSameState(start, states.at(-1)!)) break
    start = states.at(-1)!
  }
  return undefined
}
