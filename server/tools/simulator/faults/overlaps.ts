/** Keeps the end of one fault from ending another fault of the same kind on the same node. */
import type { Fault } from '../../../../protocols/model/index.js'
import type { FaultableWorld } from '../run/world.js'

type Slowdown = Extract<Fault, { readonly fault: 'slow' }>

export class Overlaps {
  /** By kind and node, the oldest first. */
  readonly #active = new Map<string, Fault[]>()

  constructor(readonly run: FaultableWorld) {}

  /**
   * Notes a fault that was just inflicted.
   *
   * @param isNew false if the node was in that condition already, as when it crashes while it is down
   * @returns whether the fault is in force
   */
  begin(fault: Fault, isNew: boolean): boolean {
    if (!('node' in fault) || !['crash', 'slow', 'join', 'leave'].includes(fault.fault)) return isNew
    const key = `${fault.fault} ${fault.node}`
    const earlier = isNew && fault.fault !== 'slow' ? [] : (this.#active.get(key) ?? [])
    if (!isNew && earlier.length === 0) return false
    this.#active.set(key, [...earlier, fault])
    return true
  }

  /** Inflicts the repair of a fault, unless another fault still holds. */
  end(fault: Fault, repair: Fault): void {
    const active = ('node' in fault && this.#active.get(`${fault.fault} ${fault.node}`)) || []
    if (active.includes(fault)) active.splice(active.indexOf(fault), 1)
    if (active.length === 0) this.run.inflict(repair)
    else if (fault.fault === 'slow') {
      // The latest slowdown applies, and to timers the latest that affects them.
      const latest = active.at(-1) as Slowdown
      if (fault.timers && !latest.timers)
        this.run.inflict((active as Slowdown[]).findLast(({ timers }) => timers) ?? repair)
      this.run.inflict(latest)
    }
  }
}
