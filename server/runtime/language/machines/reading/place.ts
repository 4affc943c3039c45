/** Source ranges in a cell or an imported file. Positions are UTF-16 units from the start of the text. */
import type ts from 'typescript'
import type { TextSpan } from '../../cell.js'

/** A range of one source's text. */
export interface Place extends TextSpan {
  /** Id of the cell or file. */
  readonly source: string
}

/** A syntax node with its source range. */
export interface Code extends Place {
  readonly node: ts.Node
}

/** A name in a text. The range has no quotes. */
export interface Name extends Place {
  readonly name: string
  /**
   * Form of the name: within quotes, as the key of an object, as a key that is also its value (`{ leader }`), or any
   * other, such as a number or an expression.
   */
  readonly form: 'string' | 'key' | 'shorthand' | 'other'
}

/** Code that the index cannot follow. Everything that depends on it is unknown, not absent. */
export interface Unfollowed extends Place {
  /** Part that cannot be read: `state`, `states`, `transition`, `actions`, `message`, ... */
  readonly what: string
  /** The reason, in words. */
  readonly reason: string
}

/** True if a range includes another one. */
export const encloses = (outer: Place, inner: Place): boolean =>
  inner.source === outer.source && outer.start <= inner.start && inner.end <= outer.end

/** True if two ranges begin at the same position. */
export const isAt = (one: Place, other: Place | undefined): boolean =>
  one.source === other?.source && one.start === other.start
