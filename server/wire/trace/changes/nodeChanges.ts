import type { Change, NodeState } from '../trace.js'
import { changesBetween } from './changes.js'

/** Returns the differences between two states of a node, for readers. */
export const nodeChanges = (before: NodeState, after: NodeState): Change[] => [
  ...changesBetween(shown(before), shown(after)),
  ...childChanges(before, after),
  ...changesBetween(before.error, after.error, 'error'),
]

function childChanges({ children: before = {} }: NodeState, { children: after = {} }: NodeState): Change[] {
  return Object.keys({ ...before, ...after }).flatMap((name): Change[] => {
    const [was, is, path] = [before[name], after[name], `actor ${name}`]
    if (!was || !is) return [was ? { path, before: was.kind } : { path, after: is.kind }]
    return changesBetween({ ...was }, { ...is }).map((change) => ({ ...change, path: `${path}: ${change.path}` }))
  })
}

const shown = ({ up, value, context, timers }: NodeState) => ({
  up,
  value,
  context,
  timers: timers.join(', ') || 'none',
})
