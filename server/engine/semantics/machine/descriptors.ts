/** Events for which a machine has transitions in its active states. */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { memoize } from '../../code/syntax.js'
import type { AnyStateNode } from '../../confinement/effects/stateNodes.js'
import { type Tree, treeOf } from '../actors/tree.js'

/**
 * Is it certain that an event has no effect, because no active state has a transition for it? Then the step need not
 * run. The answer is false if an active state has eventless transitions, because these may depend on the event, too,
 * and if the event may concern the node's children.
 */
export const ignores = (snapshot: AnyMachineSnapshot, event: EventObject, isMessage = 'from' in event): boolean =>
  !mayConcern(treeOf(snapshot), isMessage) && ignoresType(snapshot._nodes, event)

/** By the list of active states, which snapshots share as long as the machine does not move. */
const ignoredTypes = memoize((_active: readonly AnyStateNode[]) => new Map<string, boolean>())

function ignoresType(active: readonly AnyStateNode[], event: EventObject): boolean {
  const known = ignoredTypes(active)
  let isIgnored = known.get(event.type)
  if (isIgnored === undefined) {
    const isDeaf = (node: AnyStateNode) => !node.always?.length && !hasTransition(node, event)
    isIgnored = !event.type.startsWith('xstate.') && active.every(isDeaf) && isWhole(active)
    known.set(event.type, isIgnored)
  }
  return isIgnored
}

/** Has a state a transition of its own for the event, whatever its guard says? */
export const hasTransition = (node: AnyStateNode, { type }: EventObject): boolean =>
  descriptors(node).some((own) => matches(own, type))

/** A message may be for a child, and any step may release generated names. */
const mayConcern = (tree: Tree | undefined, isMessage: boolean): boolean =>
  tree !== undefined && (isMessage || Object.keys(tree.floors).length > 0)

/** Event descriptors of a state node's own transitions. */
const descriptors = memoize((node: AnyStateNode): readonly string[] => [...node.transitions.keys()])

/** Does an XState event descriptor (`a`, `a.*`, `*`) match `type`, which may itself be a descriptor? */
export const matches = (descriptor: string, type: string): boolean =>
  descriptor === type ||
  descriptor === '*' ||
  (descriptor.endsWith('.*') && `${type}.`.startsWith(descriptor.slice(0, -1)))

/**
 * Is the list of active states complete? Then each active compound state has one active child, and each active parallel
 * state has all its regions.
 *
 * The list can be incomplete after a region returns to the history of its own parallel state. XState 5 then loses this
 * state, its descendants or all states, or keeps two active children of one state. It then takes events by the
 * snapshot's value. XState makes this value from the list in its order, and adds initial states where some are missing.
 *
 * Cached by the list of active states. XState reuses the list object while the active states do not change.
 *
 * @param active active states of a snapshot
 */
export const isWhole = memoize(
  (active: readonly AnyStateNode[]): boolean =>
    active.length > 0 &&
    active.every(
      (node) =>
        (!node.parent || active.includes(node.parent)) &&
        (node.type !== 'compound' || active.filter(({ parent }) => parent === node).length === 1) &&
        (node.type !== 'parallel' || regionsOf(node).every((region) => active.includes(region))),
    ),
)

const regionsOf = ({ states }: AnyStateNode): AnyStateNode[] =>
  Object.values(states as Record<string, AnyStateNode>).filter(({ type }) => type !== 'history')
