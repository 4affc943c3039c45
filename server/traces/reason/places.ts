/** Short names for the state of a node. For parallel states, only the relevant regions are named. */
import type { InnerNodeView } from '../../semantics/index.js'
import { stateText } from '../../wire/text/values.js'
import { code } from './words.js'

/** Splits the text of a state into one path per parallel region, such as `role.leader`. */
const pathsOf = (text: string): string[] => text.split(' | ')

/** The state of a crashed node. It is not in backticks, because no machine has it. */
export const down = 'down'

/** The names of states, keys and events that a text shows. */
export const namesIn = (text: string) => text.match(new RegExp(`\`.*?\`|\\b${down}\\b`, 'g'))

/** Comparison key of a node's state. Unlike {@link placeText}, it is never truncated. */
export const placeKey = ({ up, present, value }: InnerNodeView): string =>
  up ? `up ${stateText(value)}` : present ? down : 'absent'

/**
 * Names a node's state: "`leader`", "down".
 *
 * @param isOfInterest selects the parallel regions to name. If it selects none, all are named.
 */
export function placeText(node: InnerNodeView, isOfInterest: (path: string) => boolean = () => true): string {
  if (!node.up) return placeKey(node)
  const text = stateText(node.value)
  return text ? code(pathsOf(text).filter(isOfInterest).join(' | ') || text) : 'up'
}

/** A filter for the state paths in which the given nodes differ. */
export const differingIn =
  (nodes: readonly InnerNodeView[]) =>
  (path: string): boolean =>
    nodes.some(({ up, value }) => up && !pathsOf(stateText(value)).includes(path))

/** A filter for the paths in the same region as the given states: `role.follower` for `role.leader`. */
export const besides =
  (names: readonly string[]) =>
  (path: string): boolean =>
    names.flatMap(pathsOf).some((name) => path.startsWith(name.slice(0, name.lastIndexOf('.') + 1)))
