/** Keeps the ids of which a step has left a trace from being generated again: see nodeIds.ts. */
import type { AnyMachineSnapshot } from 'xstate'
import { raiseFloor } from '../actors/names.js'
import type { WithRefs } from '../actors/storing.js'
import { type ActorState, treeOf } from '../actors/tree.js'
import { withSameChoices } from '../choices/tape.js'
import { idsKey, type Substitute } from '../ids/nodeIds.js'
import { type NodeSources, randomKey } from '../ids/nodeSources.js'
import type { Pending } from '../timers/timers.js'
import { beyondContext, chartText } from './snapshotKey.js'

/** The parts of a local step that an id may influence. */
interface Result extends WithRefs {
  readonly handled: boolean
  readonly turned: number
}

export const dataIn = (snapshot: AnyMachineSnapshot): object => ({
  context: snapshot.context,
  ...beyondContext(snapshot),
})

/**
 * @param before the context before the step; `undefined` if the node starts
 * @param rerun takes the step again, with other ids in its arguments
 */
export function withIdFloor<Step extends Result>(
  step: Step,
  before: object | undefined,
  { ids, options: { syncedKeys } }: NodeSources,
  rerun: (substitute: Substitute) => Step,
): Step {
  const { snapshot, sent, observed, timers, synced = before } = step
  const durableOf = (context: object) => syncedKeys?.map((key) => context[key as never])
  const earlier = [synced!, ...(step.savePoints ?? []).map(({ context }) => context)]
  const floor = ids.floorAfter({
    result: resultOf(step),
    leaving: [sent, observed, timers.filter(isDelayedMessage)],
    storage: syncedKeys && { earlier: synced && earlier.map(durableOf), latest: durableOf(snapshot.context) },
    rerun: (substitute) => resultOf(withSameChoices(() => rerun(substitute))),
  })
  const tree = treeOf(snapshot) ?? { actors: [], children: [], floors: {} }
  const floors = raiseFloor(tree.floors, idsKey, floor)
  return floors === tree.floors ? step : { ...step, snapshot: { ...snapshot, tree: { ...tree, floors } } as never }
}

/** Number of ids and distinct random numbers that a node will not generate again. */
export function spentIdsIn(snapshot: AnyMachineSnapshot | undefined): number {
  const floors = treeOf(snapshot)?.floors
  return floors ? [idsKey, randomKey].reduce((sum, key) => sum + (floors[key] ?? 1) - 1, 0) : 0
}

const isDelayedMessage = ({ timer }: Pending): boolean => timer.to !== undefined

/** Like {@link resultOf}, without what is sorted by texts that may be ids: aliases, and the order of actors. */
export function unsortedResultOf(step: Result): unknown {
  const tree = treeOf(step.snapshot)
  const lists = [tree?.children, ...(tree?.actors ?? []).map(({ chart }) => chart?.children)]
  const placeOf = ({ ref }: ActorState): number[] =>
    ref.$actor.split('/').map((id) => Math.max(...lists.map((list = []) => list.findIndex(([own]) => own === id))))
  const actors = tree?.actors.toSorted((one, other) => `${placeOf(one)}`.localeCompare(`${placeOf(other)}`))
  // A compiled step marks its messages, and may take the place of XState's between two runs.
  const sent = step.sent.map((message) => ({ ...message, isOwn: false }))
  return resultOf({
    ...step,
    sent,
    snapshot: { ...step.snapshot, aliasing: undefined, tree: { ...tree, actors } } as never,
  })
}

function resultOf({ snapshot, sent, observed, timers, handled, synced, savePoints, turned }: Result): unknown {
  // A machine that fails at its start may have no states.
  const chart = snapshot._nodes && chartText(snapshot)
  return [snapshot.status, chart, dataIn(snapshot), sent, observed, timers, handled, synced, savePoints, turned]
}
