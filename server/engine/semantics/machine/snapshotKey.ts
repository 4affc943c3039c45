import type { AnyMachineSnapshot } from 'xstate'
import { memoize } from '../../code/syntax.js'
import type { AnyStateNode } from '../../confinement/effects/stateNodes.js'
import type { Canonical } from '../../confinement/values/canonical.js'
import { canonicalAliasing } from '../../confinement/values/inPlace/aliasing.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { aliasingIn } from '../actors/changeable.js'
import { treeOf } from '../actors/tree.js'
import { isWhole, matches } from './descriptors.js'

/**
 * Key of a snapshot, and its canonical context. Snapshots of one machine are equal if and only if their keys are,
 * provided that their values come from the same table. The key consists of `before`, the name of the context, and
 * `after`.
 *
 * @throws NotPlainError if the context or the output is not a plain value
 */
export function snapshotKey(
  snapshot: AnyMachineSnapshot,
  values: CanonicalValues,
): { key: string; before: string; context: Canonical; after: string } {
  const context = values.of(snapshot.context, 'context')
  const output = values.of(snapshot.output, 'output').name
  const before = `${snapshot.status}|${statesText(snapshot._nodes)}|`
  let after = `|${historyText(snapshot.historyValue)}|${output}`
  const tree = treeOf(snapshot)
  if (tree) after += `|${values.of(tree, 'children').name}`
  if (snapshot.error !== undefined) after += `|error ${values.of(snapshot.error, 'error').name}`
  const aliasing = aliasingIn(snapshot)
  if (aliasing) after += `|aliasing ${canonicalAliasing(aliasing, values).name}`
  return { key: before + context.name + after, before, context, after }
}

/** The data of a snapshot apart from its context; `undefined` if it has none, which is the usual case. */
export function beyondContext(snapshot: AnyMachineSnapshot | undefined): object | undefined {
  const { output, error } = snapshot ?? {}
  const tree = treeOf(snapshot)
  const aliasing = aliasingIn(snapshot)
  if (aliasing) return { output, error, tree, aliasing }
  return output === undefined && error === undefined && !tree ? undefined : { output, error, tree }
}

/** Strips a snapshot down to its status, active states and history. */
export const withoutData = (snapshot: AnyMachineSnapshot): AnyMachineSnapshot =>
  ({
    ...snapshot,
    context: undefined,
    output: undefined,
    error: undefined,
    tree: undefined,
    aliasing: undefined,
  }) as never

/** Text of the active states and of the history of a snapshot. */
export const chartText = ({ _nodes, historyValue }: AnyMachineSnapshot): string =>
  `${statesText(_nodes)}|${historyText(historyValue)}`

function historyText(history: Record<string, readonly { id: string }[]>): string {
  const left = Object.keys(history)
  if (left.length === 0) return ''
  return left
    .sort()
    .map((id) => `${id}:${history[id].map((child) => child.id).sort()}`)
    .join(';')
}

/**
 * Text of the active state nodes. The snapshot's `value` is not enough, because XState can have one value for two
 * different sets of active state nodes.
 * Cached by the list of active states. XState reuses the list object while the active states do not change.
 */
export const statesText = memoize(
  (active: readonly AnyStateNode[]): string => `${active.map(({ id }) => id).sort()}${regionOrder(active)}`,
)

/**
 * Order in which XState moves parallel regions. It follows the order in which their states were entered, so two
 * snapshots with the same active states may behave differently.
 * Serialises the order of the active states, to the extent that it can affect later steps. Empty if they are in
 * declaration order.
 *
 * @param active active states in the order of the snapshot
 */
function regionOrder(active: readonly AnyStateNode[]): string {
  if (active.every(({ parent }, i) => i === 0 || parent === active[i - 1])) return ''
  if (!isWhole(active)) return `/${active.map(({ order }) => order)}`
  const onEvents = active.filter(sharesEvents).map((node) => orderText(active.filter(({ parent }) => parent === node)))
  return onEvents.join('') + orderText(movingAlone(active))
}

/** Text of the order of states; empty if it is the order of declaration. */
const orderText = (nodes: readonly AnyStateNode[]): string =>
  nodes.every(({ order }, i) => i === 0 || order > nodes[i - 1].order) ? '' : `/${nodes.map(({ order }) => order)}`

/**
 * Innermost active states with eventless transitions, one for each region that has any. XState tries these transitions
 * from the inside to the outside, region by region.
 */
function movingAlone(active: readonly AnyStateNode[]): AnyStateNode[] {
  const found = new Set<AnyStateNode>()
  for (const node of active) {
    if (node.type !== 'atomic' && node.type !== 'final') continue
    let at: AnyStateNode | undefined = node
    while (at && !at.always?.length) at = at.parent
    if (at) found.add(at)
  }
  return [...found]
}

/** Can one event trigger transitions in two regions of a parallel state? Only then does their order matter. */
const sharesEvents = memoize((node: AnyStateNode): boolean => {
  const regions =
    node.type === 'parallel' ? Object.values(node.states as Record<string, AnyStateNode>).map(eventsOf) : []
  return regions.some((events, i) =>
    regions.slice(i + 1).some((others) => events.some((a) => others.some((b) => matches(a, b) || matches(b, a)))),
  )
})

/** Events for which a state or its descendants have transitions. */
const eventsOf = (node: AnyStateNode): string[] => [
  ...node.ownEvents,
  ...Object.values(node.states as Record<string, AnyStateNode>).flatMap(eventsOf),
]
