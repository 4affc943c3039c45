/** Source locations in the user's code, for messages in traces. */
import type { SourcePosition } from '../../common/report/sourcePosition.js'
import { type AnyFunction, syntaxOf } from '../code/functions.js'
import { positionIn, stackAt } from '../code/scripts.js'
import type { AnyNode } from '../code/syntax.js'

export interface SourcePlace {
  /** Human-readable location, such as `raft.protocol.md:44`. */
  readonly text: string
  /** Position for the editor to open; `undefined` outside a notebook. */
  readonly at?: SourcePosition
}

type FindPlace = (stack: string) => SourcePlace | undefined

/** Outside a notebook, use the first stack frame that is not in a built-in, in Node or in a package. */
let find: FindPlace = (stack) => {
  // A path may have parentheses of its own, as in `Program Files (x86)`.
  const places = [...stack.matchAll(/^\s+at (?:.*? \((.*)\)|(.*))$/gm)].map(([, named, bare]) => named ?? bare)
  const text = places.find((place) => !/^<anonymous>|^node:|node_modules/.test(place))
  return text === undefined ? undefined : { text }
}

/** Replaces the function that maps a stack trace to a source location. Only a notebook's kernel knows the cells. */
export function findPlacesWith(other: FindPlace): void {
  find = other
}

/** Location of the first stack frame in the user's code. */
export const placeOf = (stack: string | undefined): SourcePlace | undefined => (stack ? find(stack) : undefined)

/** The first location in the user's code that the stacks contain, as ` (raft.protocol.md:44)`. Empty if there is none. */
export function placeIn(...stacks: readonly (string | undefined)[]): string {
  const place = stacks.map(placeOf).find(Boolean)
  return place ? ` (${place.text})` : ''
}

export function placeOfFunction(value: AnyFunction): SourcePlace | undefined {
  const root = syntaxOf(value)
  return root && placeInFunction(value, root.body)
}

/** Location of a node of a function's syntax. */
export function placeInFunction(value: AnyFunction, node: AnyNode): SourcePlace | undefined {
  const position = positionIn(value, node)
  return position.url ? placeOf(stackAt(position)) : undefined
}
