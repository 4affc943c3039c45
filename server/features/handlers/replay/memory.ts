/** The variables and objects outside of a handler that its runs change. Between steps, they are as the user has left them. */

import type { Protocol, Role } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import type { SavedMemory } from '../../../../protocols/model/roles/asyncRuntime.js'
import { isFunction } from '../../../engine/code/functions.js'
import { areSame } from '../../../engine/code/graph/contents.js'
import { graphOfCheck } from '../../../engine/code/graph/graph.js'
import { pointingTo } from '../../../engine/code/graph/summary.js'
import { closureOf, scopeWith } from '../../../engine/code/inspector.js'
import { type Cell, isClosed, openSlots } from '../../../engine/confinement/outside/cells.js'
import { codeOf } from '../../../engine/confinement/outside/machines.js'
import { type Differences, OutsideState } from '../../../engine/confinement/outside/outsideState.js'
import { ImpureError } from '../../../engine/confinement/values/purity.js'
import { MemoryCodec } from './savedMemory.js'

export class Memory {
  #madeCodec: MemoryCodec | undefined
  /** The cells that no outsider can reach. */
  readonly #private = new Set<Cell>()

  constructor(readonly state: OutsideState) {}

  get #codec(): MemoryCodec {
    return (this.#madeCodec ??= new MemoryCodec(this.state.cells))
  }

  save(changed: readonly Cell[]): SavedMemory | undefined {
    return this.#codec.save(changed)
  }

  load(saved: SavedMemory): void {
    if (saved.cells.length > 0) this.#codec.load(saved)
  }

  /** @param runAgain repeats what has made the changes */
  undo(differences: Differences, runAgain: () => void): void {
    const { state } = this
    const { cells, canUndo } = differences
    const closed = cells.filter(isClosed)
    state.undo({ ...differences, cells: cells.filter((cell) => !isClosed(cell)) })
    if (!canUndo || closed.length === 0) return
    // Once all fields of an object are open, it is read without the inspector.
    const slots = state.cells.filter(isClosed).filter((slot) => closed.some(({ owner }) => owner === slot.owner))
    openSlots(slots, [...state.reached].filter(isFunction), runAgain)
    state.undo(state.differences())
  }

  /**
   * Other code would only ever see the first value, and its author would take that for the truth.
   * @throws ImpureError if an outsider can reach one of the cells, which must have their first contents again
   */
  refuseOutsiders(changed: readonly Cell[], protocol: Protocol | undefined): void {
    const cells = changed.filter((cell) => !this.#private.has(cell))
    for (const { name, functions, onlyIgnored } of protocol && cells.length > 0 ? outsidersOf(protocol) : []) {
      const concerned = cells.filter(({ origin }) => !onlyIgnored || onlyIgnored.includes(origin.variable))
      const cell = concerned.length > 0 && findReached(concerned, functions)
      if (!cell) continue
      const { variable } = cell.origin
      throw pointingTo(
        cell.origin,
        new ImpureError(
          `it changes "${variable}", which ${name} uses, too. Only the runs of a node see its memory. Return what a ` +
            'property needs, and keep what nodes share in a service. If the change never affects what the code does, ' +
            `add the option ignore: ['${variable}'].`,
          { kind: 'ignoreVariable', variable },
        ),
      )
    }
    for (const cell of cells) this.#private.add(cell)
  }
}

function findReached(cells: readonly Cell[], functions: readonly unknown[]): Cell | undefined {
  const { reached } = new OutsideState().add(functions)
  const uses = [...reached].filter(isFunction).flatMap((user) =>
    graphOfCheck()
      .at(user)
      .code.uses.map((use) => ({ user, ...use })),
  )
  return cells.find((cell) => {
    if (cell.name === '' || cell.name.startsWith('#')) return reached.has(cell.owner)
    // A variable may have a namesake, or another name where it is imported. Only a change identifies it.
    const mark = [{}]
    const suspects = uses.filter(({ value }) => Object.is(value, cell.first[0]))
    cell.set(mark)
    const isSeen = suspects.some(({ user, variable, read }) =>
      areSame(read?.() ?? [scopeWith(variable, closureOf(user).scopes)?.[variable]], mark),
    )
    cell.set(cell.first)
    return isSeen
  })
}

/** Code of a protocol that is no part of a handler's node. */
interface Outsider {
  /** Such as `the property "fresh"`. */
  readonly name: string
  readonly functions: readonly unknown[]
  /** Set for another handler. It has its own memory, but the variables that it ignores are really changed. */
  readonly onlyIgnored?: readonly string[]
}

/** All code of a protocol that must not use the memory of a handler. */
function outsidersOf({ nodes, properties, within, initially }: Protocol): Outsider[] {
  const outsider = (name: string, ...functions: unknown[]): Outsider => ({ name, functions })
  const ofRoles = Object.entries<Role>(nodes).flatMap(([name, role]): Outsider | [] => {
    const { handler, methods, store } = asyncTraitsOf(role.machine) ?? {}
    if (handler) return { ...outsider(name, ...handler.functions), onlyIgnored: handler.ignore }
    return store ? [] : outsider(name, ...(methods ?? codeOf(role)))
  })
  const ofProperties = Object.entries(properties).map(([name, each]) => outsider(`the property "${name}"`, each))
  return [...ofProperties, outsider('`within`', within), outsider('`initially`', initially), ...ofRoles]
}
