import type { Picture } from './picture.js'
import type { NodeState, Trace } from './trace.js'

/** Returns the states of the nodes after the first `count` steps of a trace. */
export function nodesAfter({ initial, steps }: Trace, count: number): { readonly [id: string]: NodeState } {
  return Object.assign({}, initial.nodes, ...steps.slice(0, count).map(({ nodes }) => nodes))
}

/** Returns the picture after the first `count` steps of a trace; `undefined` if its protocol draws none. */
export function pictureAfter({ initial, steps }: Trace, count: number): Picture | undefined {
  for (let step = count; step > 0; step--) {
    const { picture } = steps[step - 1]
    if (picture) return picture
  }
  return initial.picture
}
