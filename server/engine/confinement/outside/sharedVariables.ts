/**
 * Finds the variables outside of the machines that steps change, and on which a verdict may depend. They are no part of
 * a state, so what one run has written, all others have seen. Running a step twice does not reveal that.
 */
import type { Protocol, Role } from '../../../../protocols/model/index.js'
import type { Assumption } from '../../../common/report/assumptions.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isFunction } from '../../code/functions.js'
import { areSame } from '../../code/graph/contents.js'
import { consultedBy } from '../effects/sharedState.js'
import { pure } from '../values/purity.js'
import { type Cell, type Contents, isClosed, openByCalls } from './cells.js'
import { codeOf, constantsOf, judgesOf, writtenRoles } from './machines.js'
import { type Changed, OutsideState } from './outsideState.js'

/** Apart from the changes that are refused, because most of these are harmless caches. */
const changed: Changed = new WeakMap()

/** What an earlier check has left changed. The next one would start from there, and might see no further change. */
const spoilt = new WeakSet<object>()

export class SharedVariables {
  readonly #states: readonly (readonly [role: string, state: OutsideState])[]
  /** Have steps given the same results, whatever the variables held? `undefined` if none were tried. */
  #areCaches: boolean | undefined

  /** Begins to watch, so make it before the first step. */
  constructor(readonly protocol: Protocol) {
    this.#states = pure(() => writtenRoles(protocol).map(([name, role]) => [name, stateOutside(role)]))
  }

  /**
   * Takes steps again, with the first and with the latest contents of the variables. Neither matters for the cache of
   * a pure function, or for a log.
   *
   * @param repetitions each takes a step again, and returns whether the result is the same
   */
  *probe(repetitions: readonly (() => boolean)[]): Iterable<void> {
    const cells = repetitions.length === 0 || this.#areCaches === false ? [] : pure(() => this.#changedCells())
    if (cells.length === 0) return
    const latest = pure(() => cells.map((cell) => cell.get()))
    const fill = (contents: readonly Contents[]) => {
      for (const [at, cell] of cells.entries()) if (!areSame(cell.get(), contents[at])) cell.set(contents[at])
    }
    const isSameWith = (contents: readonly Contents[], repeat: () => boolean) => {
      fill(contents)
      const isSame = unlessThrown(repeat)
      fill(latest)
      return isSame === true
    }
    const versions = [cells.map(({ first }) => first), latest]
    // An interruption must leave them unproved.
    this.#areCaches = false
    if (cells.some(isClosed)) return
    for (const repeat of [...repetitions]) {
      if (!pure(() => versions.every((contents) => isSameWith(contents, repeat)))) return
      yield
    }
    this.#areCaches = true
  }

  /** What has changed or could not be watched, and the names of the variables on which verdicts may depend. */
  conclude(): { readonly assumed: Assumption[]; readonly shared: string[] } {
    const assumed = pure(() =>
      this.#states.flatMap(([role, state]): Assumption[] => {
        const names = [...new Set([...state.changes().map(({ variable }) => variable), ...state.unwatched])].sort()
        return names.length > 0 ? [{ kind: 'unwatchedState', role, names }] : []
      }),
    )
    const cells = assumed.length > 0 ? pure(() => this.#decisive()) : []
    for (const cell of cells) if (differs(cell)) spoilt.add(cell.owner)
    return { assumed, shared: [...new Set(cells.map(({ origin }) => origin.variable))].sort() }
  }

  #decisive(): Cell[] {
    const differing = this.#cells.filter(differs)
    const judged = differing.length > 0 ? consultedBy(judgesOf(this.protocol)).state : new Map()
    return [
      ...differing.filter(({ name, owner }) => judged.has(name || owner)),
      ...this.#readBySteps([
        ...(this.#areCaches ? [] : differing),
        ...this.#cells.filter(({ owner }) => spoilt.has(owner)),
      ]),
    ]
  }

  get #cells(): Cell[] {
    return this.#states.flatMap(([, state]) => state.cellsOfUser)
  }

  #readBySteps(cells: readonly Cell[]): Cell[] {
    if (cells.length === 0) return []
    const { state } = consultedBy(writtenRoles(this.protocol).flatMap(([, role]) => codeOf(role)))
    return cells.filter(({ origin }) => state.has(origin.variable))
  }

  /** All that has changed, if steps may read some of it. */
  #changedCells(): Cell[] {
    const cells = this.#cells.filter(differs)
    if (this.#readBySteps(cells).length === 0) return []
    const functions = this.#states.flatMap(([, { reached }]) => [...reached].filter(isFunction))
    if (cells.some(isClosed)) openByCalls(cells, this.#cells, functions)
    return cells
  }
}

const differs = (cell: Cell): boolean => !areSame(cell.get(), cell.first)

function stateOutside(role: Role): OutsideState {
  const state = new OutsideState({ packageDepth: Number.POSITIVE_INFINITY, changed, hasCells: true })
  state.add([...codeOf(role), role.input])
  for (const [variable, values] of constantsOf(role)) state.add(values, { variable })
  return state
}
