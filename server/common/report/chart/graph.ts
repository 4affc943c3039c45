/** A graph to lay out, and its layout. Plain JSON; lengths are in CSS pixels. */
import type { Box } from './chart.js'

export interface GraphRequest {
  /** Boxes in the preferred order. The layout may change it because of the arrows. */
  readonly boxes: readonly { readonly width: number; readonly height: number }[]
  /** Arrows. `from` and `to` are indices of boxes. */
  readonly arrows: readonly {
    readonly from: number
    readonly to: number
    /** Size of the arrow's label. `undefined` if it has none. */
    readonly label?: { readonly width: number; readonly height: number }
  }[]
}

/** Layout of a graph, from top to bottom. Boxes and arrows have the same order as in the request. */
export interface LaidGraph {
  readonly width: number
  readonly height: number
  readonly boxes: readonly Box[]
  readonly arrows: readonly {
    /** Points of the arrow, at least two. The last one is its head. */
    readonly points: readonly (readonly [x: number, y: number])[]
    readonly label?: Box
  }[]
}
