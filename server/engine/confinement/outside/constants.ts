/** Refuses a change of an opaque constant. All states share it, so the change would leak into states of other runs. */
import { opaqueName } from '../../../common/util/instances.js'
import { classWith } from '../../code/graph/contents.js'
import { makerOf } from '../../code/graph/makers.js'
import { OutsideState, type WatchRules } from './outsideState.js'

/** V8's inspector is consulted after every step up to this count, and then after one step in 16. */
const maxInspected = 5000

const rules: WatchRules = {
  packageDepth: 2,
  // The classes of packages keep harmless state, such as the flags of a division. `machines.ts` names what changes.
  select(value) {
    const made = classWith(value)
    return made?.prototype === value && makerOf(made).kind !== 'user' ? undefined : value
  },
}

export class ConstantChanged extends Error {}

export class WatchedConstants {
  /** By the names of the constants. */
  readonly #states: (readonly [string, OutsideState])[] = []
  readonly #rules: WatchRules = {
    ...rules,
    select: (value) => (this.#reached.has(value) ? undefined : rules.select?.(value)),
  }
  readonly #reached = new Set<object>()
  #steps = 0

  add(constant: unknown): void {
    const name = opaqueName(constant) as string
    const state = new OutsideState(this.#rules).add([constant], { variable: name })
    for (const object of state.reached) this.#reached.add(object)
    this.#states.push([name, state])
  }

  /** @throws ConstantChanged if a constant has changed */
  check(): void {
    if (this.#states.length === 0) return
    const isQuick = this.#steps++ >= maxInspected && this.#steps % 16 !== 0
    const changed = this.#states.find(([, state]) => state.changes(isQuick).length > 0)
    if (!changed) return
    throw new ConstantChanged(
      `it changes something inside of [${changed[0]}]. All states share this object, so a check cannot follow the ` +
        'change. Keep that data in the context, or give the machine an immutable stub.',
    )
  }
}

/** All objects reachable from the given constants. */
export const objectsIn = (constants: readonly unknown[]): ReadonlySet<object> =>
  new OutsideState(rules).add(constants).reached
