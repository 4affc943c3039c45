/**
 * Caches the code paths of steps (see codePath.ts) by active states and event type. Unlike `FastPath`, it runs the
 * actions on timers again, so it also serves a machine whose timers are new in each step, such as one timeout for each
 * open request.
 */

import type { AnyMachineSnapshot, AnyStateMachine, EventObject } from 'xstate'
import { getOrMake } from '../../../../common/wire/collections.js'
import type { LocalState } from '../../locals/localStateTable.js'
import type { Node } from '../../locals/nodes.js'
import type { Pending, Timer } from '../../timers/timers.js'
import type { LocalStep } from '../localStep.js'
import { statesText } from '../snapshotKey.js'
import { type CodePath, recordCodePath, retrace } from './codePath.js'

interface CachedCodePath {
  readonly codePath: CodePath
  /** The XState step from which the code path was recorded. */
  readonly found: LocalStep
}

/** Cached code paths from the same active states on events of one type. */
interface Fork {
  readonly codePaths: CachedCodePath[]
  /** Goes up on each cache miss and down on each hit; never below 0. */
  misses: number
}

/** Limit on `misses`. Above it, cached code paths are not tried, because this costs more than it saves. */
const maxMisses = 20

export class CodePathCache {
  readonly #forks = new Map<AnyStateMachine, Map<string, Map<string, Fork>>>()

  /**
   * Runs a step of a node that is up, on a cached code path if one fits.
   *
   * @param timers timers that are pending before the step
   * @param fired the timer whose event this is, if any
   * @returns the step, with the cached code path if it followed one
   */
  step(
    { stepper, storage, breaksOff }: Node,
    local: LocalState,
    event: EventObject,
    timers: readonly Pending[],
    fired?: Timer,
  ): LocalStep & { readonly codePath?: CodePath } {
    const run = () => stepper.step(local.snapshot as AnyMachineSnapshot, event, timers, fired)
    // With `sync()` or mid-step crashes, the code path does not determine the whole step.
    if (storage || breaksOff) return run()
    const fork = this.#fork(stepper.machine, local.chart as AnyMachineSnapshot, event.type)
    if (fork.misses > maxMisses) return run()
    for (const { codePath, found } of fork.codePaths) {
      const step = retrace(stepper, codePath, local.context, event, timers)
      if (!step) continue
      if (fork.misses > 0) fork.misses--
      const { context, sent, observed, timersSet } = step
      const { transitions, handled } = found
      const snapshot = { ...found.snapshot, context } as AnyMachineSnapshot
      return {
        snapshot,
        sent,
        observed,
        timersSet,
        timers: step.timers,
        transitions,
        handled,
        synced: undefined,
        turned: 0,
        codePath,
      }
    }
    fork.misses++
    const found = run()
    const codePath =
      found.snapshot.status === 'active' && recordCodePath(stepper, local.snapshot as AnyMachineSnapshot, event)
    if (codePath) fork.codePaths.push({ codePath, found })
    return found
  }

  #fork(machine: AnyStateMachine, { _nodes }: AnyMachineSnapshot, type: string): Fork {
    const ofMachine = getOrMake(this.#forks, machine, () => new Map<string, Map<string, Fork>>())
    const ofStates = getOrMake(ofMachine, statesText(_nodes), () => new Map<string, Fork>())
    return getOrMake(ofStates, type, () => ({ codePaths: [], misses: 0 }))
  }
}
