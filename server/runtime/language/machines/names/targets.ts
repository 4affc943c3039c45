/** Resolves targets to states, by the rules of XState 5. */
import type { StateNode, Target } from '../machine.js'
import type { Name } from '../reading/place.js'

/** Target of a transition: `sibling`, `.child` or `#id`, each optionally followed by a path. */
export function targetOf(source: StateNode, name: Name): Target {
  const text = name.name
  if (text.startsWith('#')) return byId(source.machine.root, name)
  if (text.startsWith('.')) return along(source, name, pathIn(text.slice(1)))
  // The root has no siblings.
  return source.parent ? along(source.parent, name, pathIn(text)) : { name, missing: true }
}

/** Target of `initial`, which names a child of the state. */
export function initialOf(state: StateNode, name: Name): Target {
  return along(state, name, [name.name])
}

/** State at a path from the root, in the format of `matches`: `ready`, `ready.waiting`. */
export function stateAt(root: StateNode, name: Name): Target {
  return along(root, name, pathIn(name.name))
}

function byId({ machine }: StateNode, name: Name): Target {
  const [first = '', ...path] = pathIn(name.name)
  const id = first.slice(1)
  const { root } = machine
  const state = machine.states.find((each) => each.id?.name === id)
  const found = state ?? (!root.id && id === '(machine)' ? root : undefined)
  if (found) return along(found, name, path)
  return { name, missing: machine.states.every(({ complete }) => complete) }
}

function along(from: StateNode, name: Name, path: readonly string[]): Target {
  let at = from
  for (const key of path) {
    if (key === '') break
    const child = at.children.find((each) => each.key === key)
    if (!child) return { name, missing: at.complete }
    at = child
  }
  return { name, state: at, missing: false }
}

/** Keys of a path. A dot after a backslash belongs to its key. */
function pathIn(text: string): string[] {
  const path = ['']
  for (let index = 0; index < text.length; index++) {
    const char = text[index]
    if (char === '\\') path[path.length - 1] += text[++index] ?? ''
    else if (char === '.') path.push('')
    else path[path.length - 1] += char
  }
  return path
}

/** A state and its ancestors, the nearest first. */
export const lineageOf = (state: StateNode | undefined): StateNode[] =>
  state ? [state, ...lineageOf(state.parent)] : []

/** True if a state is the other one or a descendant of it. */
export const isInside = (state: StateNode, outer: StateNode): boolean => lineageOf(state).includes(outer)
