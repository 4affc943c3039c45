import { copyOf } from '../../../../engine/semantics/index.js'
import type { HuntContext, Member } from '../member.js'
import { RareSteps } from './rareSteps.js'
import { busyRates, drawRates, oneOf } from './rates.js'
import { type Place, Walk } from './walk.js'

/** Steps of machines in a walk, for each node. Most bugs need few, and the steps of short walks recur. */
const lengths = { fromStart: [6, 6, 6, 10, 10, 10, 20, 20, 20, 20, 20, 40, 40, 40, 40], fromRareStep: [7, 14, 14, 28] }

/** One of so many walks from the start is as long as a walk may be. */
const longEvery = 32

/** Swarm walks from the start, and those that go on after a rare step of either kind of walk. */
export function swarmOf(hunt: HuntContext): Member[] {
  const { model, random, expander } = hunt
  const { search } = expander
  const after = copyOf(search.successors)
  const rare = new RareSteps<Place>(model, after.configuration)
  const member = (name: string, weight: number, draw: () => Place | undefined): Member => {
    let walk: Walk
    let runs = 0
    return {
      name,
      weight,
      begin() {
        const place = draw()
        const state = place?.state ?? hunt.start()
        const usual = model.nodes.length * oneOf(random, place ? lengths.fromRareStep : lengths.fromStart)
        const length = !place && runs % longEvery === 0 ? hunt.length : usual
        // The first walk shows whether a value has no bound.
        const rates = !place && runs++ === 0 ? busyRates(random) : drawRates(random)
        walk = new Walk(hunt, rates, length, hunt.depthOf(state), place)
        return state
      },
      expand: (state) => walk.step(state),
      next([taken]) {
        if (!taken || walk.isOver) return -1
        const { node, step, state, isNew } = taken
        const before = search.successors.configuration[node]
        if (isNew && step && step.next !== before) {
          // Symmetry may have renamed the nodes of the stored state.
          after.configuration.set(search.successors.configuration)
          after.configuration[node] = step.next
          rare.meet(node, before, after.configuration, hunt.depthOf(state), () => walk.placeAt(state))
        }
        return state
      },
    }
  }
  return [member('swarm walks', 6, () => undefined), member('swarm walks from rare steps', 10, () => rare.draw(random))]
}
