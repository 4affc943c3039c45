/**
 * Finds fewer actions that lead to the same violation, in the checker's semantics: without time, so that a timer may
 * fire and a message may arrive at any moment. The result may be impossible in the simulated world.
 */

import { kindsWithNode } from '../../wire/actionKinds.js'
import type { Happening } from '../record/eventLog.js'
import type { Effort } from './effort.js'
import { minimised } from './minimised.js'
import type { Schedule, Taken } from './schedule.js'

/** Leaves out all faults or inputs of a kind, then all actions of a node, then single actions. */
export function* withFewerActions(schedule: Schedule, all: Taken, effort: Effort): Generator<undefined, Taken> {
  let best = all
  effort.found(all.actions.length)
  const attempt = (actions: readonly Happening[]): boolean => {
    effort.spend(actions.length)
    const found = schedule.violating(actions)
    if (!found || found.actions.length > best.actions.length) return false
    best = found
    effort.found(found.actions.length)
    return true
  }
  const nodes = schedule.model.nodes.map((_, node) => node)
  const has = (node: number) => best.actions.some((action) => nodeOf(action) === node)
  const without: ((action: Happening) => boolean)[] = [
    ...['lose', ...kindsWithNode, 'duplicate', 'input', 'lie'].map(
      (type) => (action: Happening) => action.type === type,
    ),
    ...nodes.filter(has).map((node) => (action: Happening) => nodeOf(action) === node),
  ]
  for (const leaves of without) {
    if (effort.isHopeless) break
    const rest = best.actions.filter((action) => !leaves(action))
    if (rest.length < best.actions.length) attempt(rest)
    yield
  }
  const shrinking = minimised(best.actions)
  let next = shrinking.next()
  while (!effort.isHopeless && !next.done) {
    next = shrinking.next(attempt(next.value) ? best.actions : undefined)
    yield
  }
  // Fall back to the last action's causal past: in a long run, that removes far more than the budget allows one by one.
  if (effort.isHopeless && !effort.isOver) attempt(pastOf(schedule, best.actions))
  // A duplicate whose second copy has no effect can be an ordinary delivery.
  for (let place = 0; place < best.actions.length && !effort.isOver; place++) {
    const action = best.actions[place]
    if (action.type === 'duplicate') attempt(best.actions.with(place, { ...action, type: 'deliver' }))
    yield
  }
  return best
}

const nodeOf = (action: Happening): number => ('node' in action ? action.node : 'to' in action ? action.to : -1)

/** The last action and all actions that happened before it: at the same node, or by a message (Lamport 1978). */
function pastOf(schedule: Schedule, actions: readonly Happening[]): readonly Happening[] {
  const before: (readonly number[])[] = []
  const last = new Map<number, number>()
  const sent = new Map<number, number>()
  const { envelopes } = schedule.model
  schedule.follow(
    actions,
    {
      stepped: (_, step) => {
        for (const envelope of step.sent) sent.set(envelope, before.length - 1)
      },
    },
    (place, { a }) => {
      const action = actions[place]
      const node = nodeOf(action)
      const earlier = [last.get(node) ?? -1]
      if ('message' in action && action.type !== 'lie' && envelopes.all[a]) earlier.push(sent.get(a) ?? -1)
      before.push(earlier.filter((each) => each >= 0))
      last.set(node, place)
    },
  )
  const past = new Set<number>()
  const open = [actions.length - 1]
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (past.has(next)) continue
    past.add(next)
    open.push(...(before[next] ?? []))
  }
  return actions.filter((_, place) => past.has(place))
}
