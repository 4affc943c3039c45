import type { Tables } from '../tables/tables.js'
import type { LocalClass } from './classes.js'

/** A set of tuples of classes: all, none, or a decision by the class of one node. Equal parts are shared. */
export type Diagram = boolean | { readonly id: number; readonly node: number; readonly children: readonly Diagram[] }

/** Two nodes in ascending order, each with a class. */
export type Pair = readonly [node: number, end: number, otherNode: number, otherEnd: number]

/** A class of the ends of one node's paths. */
export interface End {
  readonly state: LocalClass
  /** For a `step` property: the node is about to take the last step of the run, into this class. */
  readonly next?: LocalClass
  /** The atoms that may be true meanwhile, as bits. */
  readonly fitting: Int32Array
}

/** A run reaches the goal if its nodes end in one of the pairs, or in a tuple of the diagram. */
export interface Goal {
  /** For a `step` property, they have one more vertex for each kind of last step. */
  readonly tables: Tables
  /** By node and class. */
  readonly ends: readonly (readonly End[])[]
  /** By node and vertex; `none` for vertex 0. */
  readonly classOf: readonly Int32Array[]
  readonly pairs: readonly Pair[]
  readonly diagram: Diagram
}
