/** Holds the current implementation of `choose()`. One variable is enough, because only one machine runs at a time. */

import { ProtocolError } from '../../../protocols/model/index.js'
import { refusal } from '../../../protocols/model/refusal.js'
import { noteDraw } from '../values/draws.js'
import { itemsIn } from '../values/items.js'

export interface Chooser {
  /** Returns one of the options. @param probability see `drawnIndex` */
  choose(options: readonly unknown[], probability: number | undefined, isChance?: true): unknown
}

/** The active implementation of `choose()`; `undefined` while no step of a node runs. */
let current: Chooser | undefined

export const currentChooser = (): Chooser | undefined => current

/** Sets the chooser. @returns the previous chooser, which the caller must restore */
export function exchangeChooser(chooser: Chooser | undefined): Chooser | undefined {
  const before = current
  current = chooser
  return before
}

/** The chooser of checks, simulations and running nodes, for `choose()` and `toss()`. */
export function nodeChooser(
  options: readonly unknown[] | Set<unknown>,
  probability?: number,
  isChance?: true,
): unknown {
  if (!current) {
    throw refusal(
      new ProtocolError(
        'choose() and toss() are for the machines of nodes. Let a node choose, and read the result in its context or in ' +
          'what it emits. For several initial states, there is also `input: () => oneOf(...)`.',
      ),
    )
  }
  const list = Array.isArray(options) ? options : [...itemsIn(options as Set<unknown>)]
  const chosen = current.choose(list, probability, isChance)
  noteDraw(list.findIndex((option) => Object.is(option, chosen)))
  return chosen
}
