/**
 * Takes back what guards, assigners and properties write outside of the model, because an array may be a queue that the
 * application sends later. Other code runs only between two stretches of guarded work. So each stretch ends by giving
 * the cells their real contents, and the next begins by restoring the model's, which keeps a cache warm.
 */
import { getOrMake } from '../../../common/util/collections.js'
import { type AnyFunction, isFunction } from '../../code/functions.js'
import { Closures } from '../../code/graph/closures.js'
import { areSame } from '../../code/graph/contents.js'
import { CodeGraph, graphOfCheck } from '../../code/graph/graph.js'
import { makerOf } from '../../code/graph/makers.js'
import { type Origin, writesIn } from '../../code/graph/summary.js'
import { closureOf, inOneSession, scopeWith } from '../../code/inspector.js'
import { isModule, isObject, refusesWrite } from '../../code/objects.js'
import { sinceIdle } from '../../code/perCheck.js'
import { pathOfScript } from '../../code/scripts.js'
import { type Cell, type Contents, isClosed, openByCalls } from './cells.js'
import { OutsideState } from './outsideState.js'
import { isTally } from './tallies.js'

/** Code that the check runs, and the constants that it gets. */
export interface Reach {
  readonly code: readonly unknown[]
  /** By the name under which the code gets them. */
  readonly constants?: readonly (readonly [name: string, values: readonly unknown[]])[]
  /** The stack at which the protocol was declared. */
  readonly declaredAt: string
  readonly judges?: readonly AnyFunction[]
}

/** The model's contents of a cell stop growing at about 5,000 items, because each stretch copies them. */
const maxKept = 20_000

class TakenBack {
  readonly #reaches = new Map<object, Reach>()
  readonly #known = new Map<object, Set<string>>()
  readonly #cells = new Map<Cell, Reach>()
  /** The functions that the code can reach, each with a test of whether a variable that it writes through is replaced. */
  readonly #functions = new Map<AnyFunction, { reach: Reach; isReplaced: (() => boolean) | undefined }>()
  readonly #ofModel = new Map<Cell, Contents>()
  /** The contents at the start of the latest stretch. */
  readonly #real = new Map<Cell, Contents>()
  #state = newState()
  isInside = false

  watch(key: object, reach: () => Reach): void {
    if (!this.#reaches.has(key)) this.#walk(getOrMake(this.#reaches, key, reach))
  }

  enter(): void {
    this.isInside = true
    const stale = new Set<Reach>()
    inOneSession(() => {
      for (const { reach, isReplaced } of this.#functions.values()) if (isReplaced?.()) stale.add(reach)
    })
    for (const [cell, reach] of this.#cells) {
      const contents = cell.get()
      if (!areSame(contents, this.#real.get(cell)!)) stale.add(reach)
      this.#real.set(cell, contents)
    }
    // Code that sends a queue often puts a new one in its place.
    if (stale.size > 0) {
      this.#state = newState(new CodeGraph(new Closures()))
      for (const [user, { reach }] of this.#functions) if (stale.has(reach)) this.#functions.delete(user)
      for (const reach of stale) this.#walk(reach)
    }
    for (const [cell, contents] of this.#ofModel) cell.set(contents)
  }

  /** @returns what has changed and cannot be taken back */
  leave(): Origin | undefined {
    try {
      return this.#takeBack()
    } finally {
      this.isInside = false
    }
  }

  #takeBack(): Origin | undefined {
    const changed = new Map<Cell, Contents>()
    for (const [cell, reach] of this.#cells) {
      const contents = cell.get()
      if (areSame(contents, this.#real.get(cell)!)) this.#ofModel.delete(cell)
      else if (!this.#ofModel.has(cell) && (isFrozen(cell) || isTally(cell.origin, (url) => declaresIn(url, reach))))
        this.#cells.delete(cell)
      else changed.set(cell, contents)
    }
    if ([...changed.keys()].some(isClosed))
      openByCalls([...changed.keys()], [...this.#cells.keys()], [...this.#functions.keys()])
    for (const [cell, contents] of changed) {
      if (isClosed(cell)) continue
      cell.set(this.#real.get(cell)!)
      if (contents.length <= maxKept || !this.#ofModel.has(cell)) this.#ofModel.set(cell, contents)
    }
    return [...changed.keys()].find(isClosed)?.origin
  }

  #walk(reach: Reach): void {
    const state = this.#state.add(reach.code)
    for (const [variable, values] of reach.constants ?? []) state.add(values, { variable })
    for (const cell of state.cellsOfUser) {
      const names = getOrMake(this.#known, cell.owner, () => new Set<string>())
      if (names.has(cell.name) || isFrozen(cell)) continue
      names.add(cell.name)
      this.#cells.set(cell, reach)
      this.#real.set(cell, cell.get())
    }
    for (const user of [...state.reached].filter(isFunction))
      if (!this.#functions.has(user))
        this.#functions.set(user, { reach, isReplaced: replacementTest(user, state.graph) })
  }
}

const newState = (graph = graphOfCheck()): OutsideState =>
  new OutsideState({ packageDepth: Number.POSITIVE_INFINITY, hasCells: true }, graph)

/** Does a file declare the protocol, or one of its properties? */
const declaresIn = (url: string, { declaredAt, judges = [] }: Reach): boolean =>
  [url, pathOfScript(url)].some((file) => declaredAt.includes(file)) ||
  judges.some((each) => makerOf(each).name === url)

const isFrozen = ({ name, owner }: Cell): boolean => name === '' && refusesWrite(owner)

/** A variable that only other code assigns has no cell, so it is read through the inspector. */
function replacementTest(user: AnyFunction, graph: CodeGraph): (() => boolean) | undefined {
  const { uses, maker } = graph.at(user).code
  const written = (maker?.kind === 'user' ? uses : []).filter(
    ({ variable, value, scope, node, read }) =>
      scope && !read && !isModule(variable, value) && writesIn(user).through.has(node),
  )
  if (written.length === 0) return undefined
  return () => {
    const { scopes } = closureOf(user)
    return written.some(({ variable, value }) => {
      const present = scopeWith(variable, scopes)?.[variable]
      return isObject(present) && present !== value
    })
  }
}

/** Checks that overlap share it, because they may share cells. */
export const takenBack = sinceIdle(() => new TakenBack())
