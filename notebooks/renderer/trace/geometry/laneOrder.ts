/** Orders the lanes so that few arrows cross a lane. */
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import type { Journey } from '../reading/journeys.js'
import { endsOf, type UnplacedLane } from './lanes.js'

/** With more lanes, no order helps much, and a reader looks a node up by its place. */
const maxLanes = 9
/** The first messages are enough to tell who talks to whom. */
const maxJourneys = 200
/** Number of crossings that a lane must save to leave its place. */
const leastGain = 2

/** Moves one lane at a time, as long as that saves crossings. The lanes of a role keep their order. */
export function untangled(
  lanes: readonly UnplacedLane[],
  journeys: readonly Journey[],
  { steps }: Trace,
): readonly UnplacedLane[] {
  if (lanes.length > maxLanes) return lanes
  const arrows = journeys
    .slice(0, maxJourneys)
    .flatMap((journey) => journey.arrivals.map(({ step }) => endsOf(journey, lanes, step)))
  // The wall of a partition is drawn only between neighbours, so a blocked link counts like two arrows.
  const blocked = steps.flatMap(({ action }) => (action.type === 'partition' ? action.blocked : []))
  const walls = blocked.slice(0, maxJourneys).map((link) => link.map((node) => lanes.find(({ id }) => id === node)))
  const links = [...arrows, ...walls, ...walls]
  const crossings = (order: readonly UnplacedLane[]) =>
    links.reduce((sum, [from, to]) => sum + (from && to ? Math.abs(order.indexOf(from) - order.indexOf(to)) : 0), 0)
  const cost = (order: readonly UnplacedLane[]) => crossings(order) + changesOfRole(order)
  let order = lanes
  for (;;) {
    const [best] = movesOf(order)
      .map((moved) => ({ moved, gain: cost(order) - cost(moved) }))
      .sort((a, b) => b.gain - a.gain)
    if (!best || best.gain < leastGain) return order
    order = best.moved
  }
}

/** A role is easier to find in one piece. The runs of a handler are rivals, and may stand apart. */
const changesOfRole = (order: readonly UnplacedLane[]): number =>
  order.filter(({ run }) => !run).filter(({ role }, at, all) => role !== all[at - 1]?.role).length

/** The orders in which one lane has passed some lanes of other roles. */
const movesOf = (order: readonly UnplacedLane[]): UnplacedLane[][] =>
  order.flatMap((lane, from) =>
    order.flatMap((_, to) => {
      const passed = from < to ? order.slice(from + 1, to + 1) : order.slice(to, from)
      const isAllowed = passed.length > 0 && passed.every(({ role }) => role !== lane.role)
      const others = order.filter((other) => other !== lane)
      return isAllowed ? [[...others.slice(0, to), lane, ...others.slice(to)]] : []
    }),
  )
