/** The functions of the author that a node's step runs. */

import type { AnyStateMachine } from 'xstate'
import { pairOf, pathTo, type Search } from '../../../search/index.js'
import {
  type CodePath,
  CodePathRecorder,
  type LocalEvent,
  type Model,
  type VectorPair,
} from '../../../semantics/index.js'
import { getOrMake } from '../../../wire/collections.js'

const known = new WeakMap<AnyStateMachine, CodePathRecorder>()

/** Guards and actions that a local state runs on an event; `undefined` if they do not determine the step. */
export function codePathOf({ localStates, nodes }: Model, local: number, { event }: LocalEvent): CodePath | undefined {
  const { node, snapshot } = localStates.all[local]
  const { stepper } = nodes[node]
  if (!snapshot) return undefined
  const recorder = getOrMake(known, stepper.machine, () => new CodePathRecorder(stepper.machine, 'timed'))
  return recorder.of(stepper, snapshot, event)
}

/** The last 400 states on the search's path to the state `last`. */
export const statesUpTo = (search: Search, last: number): VectorPair[] =>
  pathTo(search.states, last)
    .slice(-400)
    .map((state) => pairOf(search, state))
