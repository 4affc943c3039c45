/** The colours of states. */
import type { StateOutline } from '../outline.js'

/** By role: the paths of the machine's leaf states, such as `leader.leading`, in declaration order. */
export type StateOrder = { readonly [role: string]: readonly string[] }

/** Number of colours. They repeat only in a picture with more states. */
export const colours = 12

/** Index of each state's colour in one picture. */
export type Palette = ReadonlyMap<string, number>

/**
 * Gives each state of a picture a colour of its own. A state has the colour of its position in its machine, so that it
 * looks the same in other pictures, unless a state of an earlier machine has taken that colour. If there are enough
 * colours, the states that a picture lacks keep theirs, so that all runs of a protocol agree.
 *
 * @param states as `stateText` writes them
 */
export function paletteOf(states: Iterable<string>, order: StateOrder = {}): Palette {
  const wanted = new Set(states)
  const all = new Set([...wanted, ...Object.values(order).flat()])
  const shown = all.size <= colours ? all : new Set(wanted)
  const palette = new Map<string, number>()
  const uses = new Array<number>(colours).fill(0)
  const assign = (state: string, colour: number) => {
    palette.set(state, colour)
    uses[colour]++
    shown.delete(state)
  }
  for (const paths of Object.values(order)) {
    for (const [index, path] of paths.entries()) if (shown.has(path) && uses[index] === 0) assign(path, index)
  }
  // Sorted, so that pictures of the same machines agree. Without machines, the order of appearance counts.
  for (const state of Object.keys(order).length > 0 ? [...shown].sort() : shown)
    assign(state, uses.indexOf(Math.min(...uses)))
  return new Map([...palette].filter(([state]) => wanted.has(state)))
}

/** Paths of the leaf states. @param states all states of a machine, in declaration order */
export const orderOf = (states: readonly { readonly path: string; readonly type: string }[]): string[] =>
  states.flatMap(({ path, type }) => (path && (type === 'atomic' || type === 'final') ? [path] : []))

export const stateOrderOf = (machines: { readonly [role: string]: StateOutline }): StateOrder =>
  Object.fromEntries(Object.entries(machines).map(([role, root]) => [role, orderOf(statesIn(root, ''))]))

const statesIn = ({ type, states }: StateOutline, path: string): { path: string; type: string }[] => [
  { path, type },
  ...states.flatMap((inner) => statesIn(inner, path ? `${path}.${inner.key}` : inner.key)),
]
