/** Time-driven steps of a random run: firing due timers, waiting, and taking overdue steps. */
import { areRivals, isFailure } from '../../../semantics/index.js'
import type { ChoicePicker } from './nodes.js'
import type { World } from './world.js'

/**
 * Fires a timer that is due.
 *
 * @param pick chooses among the possible results of an actor
 * @param first the node to try first
 */
export function fireDue(world: World, pick: ChoicePicker, first = 0): boolean {
  const { all, times } = world.alarms
  for (let count = 0; count < all.length; count++) {
    const node = (first + count) % all.length
    const alarms = all[node]
    for (let place = 0; place < alarms.length; place++) {
      const isDue = alarms[place].due <= times[node] || (alarms[place].latest <= times[node] && world.isTimed)
      if (isDue && fireOneOutcome(world, node, place, pick)) return true
    }
  }
  return false
}

function fireOneOutcome(world: World, node: number, place: number, pick: ChoicePicker): boolean {
  const { timers } = world.localOf(node)
  if (!timers[place].outcome) return world.fire(node, place)
  const rivals = [...timers.keys()].filter((at) => areRivals(timers[place], timers[at]) && !isFailure(timers[at]))
  return rivals.length > 0 && world.fire(node, rivals[pick(rivals.length, 0)])
}

/** Lets time pass until the next timer is due, or as long as the timing allows. */
export function awaitTimer(world: World): boolean {
  const { soonest } = world.alarms
  return Number.isFinite(soonest) && world.wait(soonest)
}

/** Delivers a message or fires a timer that has reached its deadline, and therefore keeps time from advancing. */
export function takeOverdue(world: World, pick: ChoicePicker): boolean {
  const { all, times } = world.alarms
  if (!world.isTimed) return false
  const overdue = world.network.ready().filter(({ left }) => left === 0)
  if (overdue.sort((one, other) => one.sequence - other.sequence).some((flight) => world.deliver(flight))) return true
  return all.some((alarms, node) =>
    alarms.some(({ latest }, place) => latest <= times[node] && fireOneOutcome(world, node, place, pick)),
  )
}
