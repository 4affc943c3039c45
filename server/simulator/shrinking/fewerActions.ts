/**
 * Finds fewer actions that lead to the same violation, in the checker's semantics: without time, so that a timer may
 * fire and a message may arrive at any moment. The result may be impossible in the simulated world.
 */

import { shorterLists } from '../../search/index.js'
import { isAboutMessage } from '../../semantics/index.js'
import { kindsWithNode } from '../../wire/actionKinds.js'
import type { Happening } from '../record/eventLog.js'
import type { Effort } from './effort.js'
import type { Schedule, Taken } from './schedule.js'

/** Leaves out all faults or inputs of a kind, then all actions of a node, then single actions. */
export function* withFewerActions(schedule: Schedule, all: Taken, effort: Effort): Generator<undefined, Taken> {
  let best = all
  effort.found(all.actions.length)
  const attempt = (actions: readonly Happening[]): void => {
    effort.spend(actions.length)
    const found = schedule.violating(actions)
    if (!found || found.actions.length > best.actions.length) return
    best = found
    effort.found(found.actions.length)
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
  for (const rest of shorterLists(() => best.actions, 'thorough')) {
    if (effort.isHopeless) break
    attempt(rest)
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
  schedule.start()
  for (const [place, action] of actions.entries()) {
    const { coded, step } = schedule.take(action)!
    const node = nodeOf(action)
    const earlier = [last.get(node), isAboutMessage(coded.kind) ? sent.get(coded.a) : undefined]
    before.push(earlier.filter((each) => each !== undefined))
    last.set(node, place)
    for (const envelope of step?.sent ?? []) sent.set(envelope, place)
  }
  const past = new Set<number>()
  const open = [actions.length - 1]
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (past.has(next)) continue
    past.add(next)
    open.push(...(before[next] ?? []))
  }
  return actions.filter((_, place) => past.has(place))
}
