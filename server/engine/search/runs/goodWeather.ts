/** The steps of good weather in a random run, in the order of `docs/mishaps.md`. */
import { areRivals, isFailure, isKeptOut, slot } from '../../semantics/index.js'
import type { Flight } from './world/network.js'
import type { Pick } from './world/nodes.js'
import type { World } from './world/world.js'

/**
 * Fires a timer that is due.
 *
 * @param pick decides among the ways in which an actor may end
 * @param first the node that is asked first
 */
export function fireDue(world: World, pick: Pick, first = 0): boolean {
  const { all, times } = world.alarms
  for (let count = 0; count < all.length; count++) {
    const node = (first + count) % all.length
    const alarms = all[node]
    for (let place = 0; place < alarms.length; place++) {
      const isDue = alarms[place].due <= times[node] || (alarms[place].latest <= times[node] && world.isTimed)
      if (isDue && fireRival(world, node, place, pick)) return true
    }
  }
  return false
}

function fireRival(world: World, node: number, place: number, pick: Pick): boolean {
  const { timers } = world.localOf(node)
  if (!timers[place].outcome) return world.fire(node, place)
  const rivals = [...timers.keys()].filter((at) => areRivals(timers[place], timers[at]) && !isFailure(timers[at]))
  return rivals.length > 0 && world.fire(node, rivals[pick(rivals.length, 0)])
}

/** Loses a message that a crash or a partition keeps out, or else delivers the oldest one. @param isWanted default: any */
export function deliverOldest(world: World, isWanted?: (flight: Flight) => boolean): boolean {
  const { network } = world
  if (!isWanted && world.mayLoseToFault && loseKeptOut(world)) return true
  const ready = network.ready()
  for (;;) {
    let oldest = -1
    for (let at = 0; at < ready.length; at++)
      if ((oldest < 0 || ready[at].age < ready[oldest].age) && isWanted?.(ready[at]) !== false) oldest = at
    if (oldest < 0) return false
    if (world.deliver(ready[oldest])) return true
    ready.splice(oldest, 1)
  }
}

function loseKeptOut(world: World): boolean {
  const loses = (flight: Flight) => isKeptOut(world.lossCauseOf(flight)) && world.lose(flight)
  // A crash treats a whole inbox alike, and the backlog of a node that never restarts may be long.
  return world.network.inboxes.some((inbox) =>
    world.has(slot.partition) ? inbox.some(loses) : inbox.length > 0 && loses(inbox[0]),
  )
}

/** Lets time pass until the next timer is due, or as long as the timing allows. */
export function awaitTimer(world: World): boolean {
  const { soonest } = world.alarms
  return Number.isFinite(soonest) && world.wait(soonest)
}

/** Takes a step that time has to wait for. */
export function takeOverdue(world: World, pick: Pick): boolean {
  const { all, times } = world.alarms
  if (!world.isTimed) return false
  if (deliverOldest(world, ({ left }) => left === 0)) return true
  return all.some((alarms, node) =>
    alarms.some(({ latest }, place) => latest <= times[node] && fireRival(world, node, place, pick)),
  )
}
