/**
 * In most states, guards refuse most inputs. A machine that changes its context in place would need a copy of that
 * context for each of them. So its guards are asked first, and only the other inputs take a step.
 */
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { inAnyOrder, unlessOrderIsRead } from '../../confinement/values/orders.js'
import { withCopies } from '../actors/changeable.js'
import { treeOf } from '../actors/tree.js'
import { unlessChoosing } from '../choices/outcomes.js'
import type { StepMaker } from './stepMaker.js'

/** @returns for each event, whether it certainly has no effect; nothing if only their steps can tell */
export function refusedAmong(maker: StepMaker, local: number, events: readonly EventObject[]): readonly boolean[] {
  const { node, snapshot, timerList } = maker.all[local]
  const { stepper, kind } = maker.nodes[node]
  const inPlace = stepper.inPlace!
  // Only a step notices that a guard has changed an opaque constant.
  if (!inPlace.isOn || kind.isGenerated || !maker.values.arePlain || treeOf(snapshot)) return []
  maker.setClock(node, timerList)
  let copy: AnyMachineSnapshot | undefined
  // The shared context refuses writes, and the copy has the true aliases. Two answers also reveal hidden state.
  const refuses = (_: number, event: EventObject): boolean => {
    if (!stepper.refuses(snapshot!, event)) return false
    copy ??= withCopies(inPlace, { snapshot: snapshot!, event, timers: [] }).snapshot
    return stepper.refuses(copy, inPlace.copyOfEvent(event)) && inPlace.kept.size === 0
  }
  const isRefused = (event: EventObject): boolean =>
    unlessOrderIsRead(() => unlessChoosing(refuses, undefined, local, event)) === true
  return inAnyOrder(() => events.map(isRefused))
}
