/** Tests of a notebook, and their coverage. Plain JSON. */
import type { SourceRange } from '../report/places.js'

/** A check, or the replay of a run, in the text of a cell. */
export interface DeclaredTest {
  /** URI of the document of the cell that runs the test. */
  readonly cell: string
  /** Source range of the call that runs the test. */
  readonly place: SourceRange
  /** Name of a replay: the first line of its cell. */
  readonly name?: string
  /** Name of the protocol. `undefined` if the text does not show it. */
  readonly protocol?: string
  /** Index of the protocol among those that the call lists. */
  readonly row?: number
  readonly properties: readonly { readonly name: string; readonly kind?: string; readonly place: SourceRange }[]
}

/** Coverage of the last checks of some cells, for one text that contains machines. */
export interface CoveredText {
  /** URI of the cell's document, or of the file. */
  readonly uri: string
  readonly states: readonly CoveredPart[]
  readonly transitions: readonly CoveredTransition[]
}

export interface CoveredPart {
  /** Name of the part: `role of protocol: a.b`. */
  readonly name: string
  readonly range: SourceRange['range']
  /** Number of times that the part was taken; if it was not counted, whether it was taken. */
  readonly taken: number | boolean
}

/** Transitions of a state for one event. If there are several, each is a branch. */
export interface CoveredTransition extends CoveredPart {
  readonly branches: readonly CoveredPart[]
}
