/** Pictures of states, as the protocol's `picture` draws them. Plain texts: a reader needs no protocol to show them. */

/** Picture of one state. */
export interface Picture {
  readonly figures: readonly Figure[]
  /** Reason why this state has no picture, with the place to fix. `undefined` if it has one. */
  readonly fault?: string
}

export type Figure = Ring | PictureTable | ItemRows

interface Titled {
  /** Heading of the figure. `undefined` if the picture has only one figure, without a title. */
  readonly title?: string
}

/** An entity in a figure: a node of the protocol, or anything else with an id. */
export interface Thing {
  readonly id: string
  /** State of the machine: `leader`. `undefined` for things that are not nodes, and for machines without states. */
  readonly state?: string
  readonly down?: true
}

/** Things on a circle, in this order. */
export interface Ring extends Titled {
  readonly kind: 'ring'
  readonly places: readonly (Thing & { readonly text: string })[]
  /** Messages in flight on the ring. `from` and `to` are indices into `places`. */
  readonly arrows: readonly { readonly from: number; readonly to: number; readonly text: string }[]
}

export interface PictureTable extends Titled {
  readonly kind: 'table'
  readonly columns: readonly string[]
  /** Each row has a cell for each column. */
  readonly rows: readonly (Thing & { readonly cells: readonly string[] })[]
}

/** A figure with a row of items per entity: unordered boxes, queues, or logs with a column for each index. */
export interface ItemRows extends Titled {
  readonly kind: 'boxes' | 'queue' | 'log'
  readonly rows: readonly ItemRow[]
  /** Number of first places of a log that are left out. `items` and `committed` count from there. */
  readonly skipped?: number
}

export interface ItemRow extends Thing {
  readonly items: readonly Item[]
  /** Number of entries at the beginning of a log that are committed. `undefined` if the log does not say so. */
  readonly committed?: number
}

export interface Item {
  readonly text: string
  /** Items with the same group have the same colour. `undefined` for items without a colour. */
  readonly group?: string
}
