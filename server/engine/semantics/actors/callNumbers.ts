/**
 * Reuses the numbers of calls. A node's step sees only that node, so after each action every caller is told which
 * numbers the global state still carries. That follows from the rest of the state, and so adds no states. A number is
 * never changed while it is carried, so fairness can follow a message as usual.
 */
import type { Protocol } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { copiedKeys } from '../../code/copiedKeys.js'
import { kindOf } from '../../code/nodeKind.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { componentBit } from '../../interning/tupleTree.js'
import { MovableNumbers } from '../displacement/movableNumbers.js'
import { MovedParts, type Parts, type VectorPair } from '../displacement/movedParts.js'
import type { LocalState } from '../locals/localStateTable.js'
import { callsKey, floorsIn, withCarriedCalls, withFloors, withoutFloors } from './names.js'
import { type Floors, treeOf } from './tree.js'

/** The keys under which a state may hold the number of a call; `undefined` if the numbers must not come again. */
export function carriersOf({ nodes, properties, within, inputs, faults }: Protocol): Set<string> | undefined {
  // A Byzantine node may answer with any number.
  if (faults.byzantine) return undefined
  const roles = Object.values(nodes).map((role) => kindOf(role.machine).eventReaders ?? role)
  return copiedKeys([roles, properties, within, inputs], [callsKey, '$answers'])
}

/** Finds the numbers of calls in a value. A promise holds that of its open call under `call`. */
export const numbersUnder = (carriers: readonly string[]): MovableNumbers =>
  new MovableNumbers((value) => value > 0, 0, new Set([...carriers, 'call']))

export const floorsOf = ({ chart, survivors }: LocalState): Floors | undefined =>
  chart ? treeOf(chart)?.floors : floorsIn(survivors?.[0].value as object)

export class CallNumbers {
  readonly #parts: MovedParts
  /** Local states with other carried numbers, by local state and by these numbers. */
  readonly #told: Map<string | undefined, number>[] = []

  constructor(
    readonly model: Parts & { readonly values: CanonicalValues },
    carriers: readonly string[],
  ) {
    this.#parts = new MovedParts(model, numbersUnder(carriers), false)
  }

  /** Frees the numbers that nothing in a state carries. @returns the components that it has changed, as bits */
  release({ configuration, network }: VectorPair): number {
    const count = network.length
    const untold = configuration.map((local, node) => (node < count ? this.#tell(local, undefined) : local))
    const carried = this.#parts.ofState({ configuration: untold, network }).toSorted((a, b) => a - b)
    let changed = 0
    for (let node = 0; node < count; node++) {
      const told = this.#tell(configuration[node], carried)
      if (told !== configuration[node]) changed |= componentBit(node)
      configuration[node] = told
    }
    return changed
  }

  /** Do two local states differ at most in what they were told? */
  areAlike(one: number, other: number): boolean {
    return this.#tell(one, undefined) === this.#tell(other, undefined)
  }

  #tell(local: number, carried: readonly number[] | undefined): number {
    this.#told[local] ??= new Map()
    return getOrMake(this.#told[local], carried?.join(), () => {
      const floors = floorsOf(this.model.localStates.all[local])
      // A node that has never called cannot get a stale answer.
      return floors?.[callsKey] ? this.#replaceFloors(local, withCarriedCalls(floors, carried)) : local
    })
  }

  #replaceFloors(local: number, floors: Floors): number {
    const { values, localStates } = this.model
    const { node, snapshot, context, survivors, timerList, shape, isAbsent } = localStates.all[local]
    if (snapshot) {
      const changed = Object.assign(snapshot, { tree: { ...treeOf(snapshot), floors } })
      return localStates.table.up(node, changed, timerList, survivors, shape.input)
    }
    const durable = values.of(withFloors(withoutFloors(survivors![0].value as object)!, floors))
    return localStates.table.down(node, durable, values.of(context), shape.input, timerList, isAbsent)
  }
}
