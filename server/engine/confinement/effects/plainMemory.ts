/**
 * The variables and objects that a plain action can reach. Its writes are undone at once: they would leak into other
 * runs, and a list may be a queue that the application sends later.
 */
import { withCleanup } from '../../../../protocols/model/cleanups.js'
import type { Reading } from '../../code/effects/reader.js'
import { type AnyFunction, isFunction } from '../../code/functions.js'
import { areSame } from '../../code/graph/contents.js'
import { isDebuggerAttached } from '../../code/inspector.js'
import { isActorOf, isObject, isTrapped, refusesWrite } from '../../code/objects.js'
import { type Cell, cellOfObject, isClosed, openSlots } from '../outside/cells.js'
import { OutsideState } from '../outside/outsideState.js'

/** Each run copies the memory. This is about 5,000 fields. */
const maxContents = 20_000

/** @param isRepeatable may `work` run twice? */
export type Undoing = (work: () => void, isRepeatable: boolean) => void

/** `undefined` if the action reaches something that cannot be restored, such as a package, a proxy or a buffer. */
export function undoingFor(
  action: AnyFunction,
  { written }: Reading,
  system: unknown,
  isOfOneStep: boolean,
): Undoing | undefined {
  // A frozen object may still have private fields, and parts that are not frozen.
  const select = (value: object) => (isTrapped(value) || isActorOf(system, value) ? undefined : value)
  const state = new OutsideState({ hasCells: true, select }).add([action])
  const others = [...written].filter(isObject).map((each) => cellOfObject(each, { variable: '' }))
  if (!state.isRestorable || !others.every((cell) => cell !== undefined)) return undefined
  // A slot without accessors is slow to read, and other methods of an object may assign many.
  const isWritten = ({ name, owner }: Cell): boolean => written.has(name) || written.has(owner)
  const mayChange = (cell: Cell): boolean =>
    isClosed(cell) ? isWritten(cell) : cell.name !== '' || !refusesWrite(cell.owner)
  const cells = [...state.cells.filter(mayChange), ...others]
  if (cells.flatMap(({ first }) => first).length > maxContents) return undefined
  // Only the debugger can restore a variable of a closure, and it is too slow to ask in every step.
  if (cells.some(isClosed) && (isOfOneStep || isDebuggerAttached())) return undefined
  const functions = [...state.reached].filter(isFunction)
  return (work, isRepeatable) => {
    const before = cells.map((cell) => cell.get())
    const isChanged = (cell: Cell, at: number): boolean => !areSame(cell.get(), before[at])
    const undo = (): void => {
      for (const [at, cell] of cells.entries()) if (!isClosed(cell) && isChanged(cell, at)) cell.set(before[at])
    }
    const runOpening = (): void => withCleanup(() => openSlots(cells.filter(isClosed), functions, work), undo)
    if (!isRepeatable && cells.some(isClosed)) return runOpening()
    try {
      withCleanup(work, undo)
    } finally {
      if (cells.some((cell, at) => isClosed(cell) && isChanged(cell, at))) runOpening()
    }
  }
}
