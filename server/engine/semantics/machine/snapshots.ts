/** Copies of snapshots that share their hidden classes. V8 gives the result of each spread a class of its own. */
import type { AnyMachineSnapshot } from 'xstate'

/** Has only XState's fields, in XState's order. */
export const withData = (like: AnyMachineSnapshot, context: object, children: object): AnyMachineSnapshot =>
  ({
    status: like.status,
    output: like.output,
    error: like.error,
    machine: like.machine,
    context,
    _nodes: like._nodes,
    value: like.value,
    tags: like.tags,
    children,
    historyValue: like.historyValue,
    matches: like.matches,
    hasTag: like.hasTag,
    can: like.can,
    getMeta: like.getMeta,
    toJSON: like.toJSON,
  }) as AnyMachineSnapshot

/** The fields that the engine adds. */
interface Extras {
  aliasing?: object | undefined
  tree?: object | undefined
}

/** @param extras those of the copy */
export function withContext(like: AnyMachineSnapshot, context: object, extras = like as Extras): AnyMachineSnapshot {
  const snapshot: AnyMachineSnapshot & Extras = withData(like, context, like.children)
  const { aliasing, tree } = extras
  if (aliasing) snapshot.aliasing = aliasing
  if (tree) snapshot.tree = tree
  return snapshot
}
