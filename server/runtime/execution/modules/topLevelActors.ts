/**
 * Holds back the actors that the top-level code of an imported file starts, through whatever functions. The compiler
 * removes only the statements that visibly do so (`withoutRuns.ts`).
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import type { AnyActor } from 'xstate'
import { clockOfNode } from '../../../../protocols/model/index.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { withoutEffects } from '../../../engine/checker/index.js'
import { ImpureError, loadingScope } from '../../../engine/confinement/index.js'

interface TopLevel {
  readonly path: string
  isLoading: boolean
  readonly warnings: Set<string>
}

/** The file whose top-level code is running, or has scheduled the running code. */
const current = new AsyncLocalStorage<TopLevel>()

export const isTopLevel = (): boolean => current.getStore() !== undefined

export async function asTopLevel(path: string, evaluate: () => Promise<void>): Promise<void> {
  const file: TopLevel = { path, isLoading: true, warnings: new Set() }
  loadingScope.file ??= () => current.getStore()?.path
  try {
    await current.run(file, evaluate)
  } finally {
    file.isLoading = false
  }
}

const intercepted = new WeakSet<object>()

/** Makes the actors of this copy of XState obey {@link asTopLevel}. */
export function interceptStarts(xstate: { readonly Actor?: unknown }): void {
  if (typeof xstate.Actor !== 'function' || intercepted.has(xstate.Actor)) return
  intercepted.add(xstate.Actor)
  const prototype: AnyActor = xstate.Actor.prototype
  const { start } = prototype
  prototype.start = function (this: AnyActor) {
    const file = current.getStore()
    // A check that the file itself runs is already guarded.
    if (!file || this._parent || clockOfNode in globalThis) return start.call(this)
    holdBack(this, file, () => start.call(this))
    return this
  }
}

/** Starts the actor only if the file needs it to finish loading: if the file reads its state, stops it, or waits. */
function holdBack(actor: AnyActor, file: TopLevel, start: () => void): void {
  warn(file, `Held back an actor that the top-level code of ${file.path} starts. To run it, start it in a cell.`)
  const guarded = (work: () => void) => {
    unlessThrown(() => withoutEffects(work), ImpureError)
  }
  const { getSnapshot, getPersistedSnapshot, send, stop } = actor
  let isStarted = false
  const startIfLoading = () => {
    if (isStarted || !file.isLoading) return
    isStarted = true
    warn(file, `${file.path} reads or awaits its actor, so that runs, but cannot write files or use the network.`)
    actor.subscribe({ error: (error) => warn(file, `The actor of ${file.path} has stopped: ${error}`) })
    guarded(start)
  }
  const reading =
    <Args extends unknown[], Result>(read: (...args: Args) => Result) =>
    (...args: Args) => {
      startIfLoading()
      return read.apply(actor, args)
    }
  actor.getSnapshot = reading(getSnapshot)
  actor.getPersistedSnapshot = reading(getPersistedSnapshot)
  // Stopping would discard the events that wait for the start, from which the file may compute a value.
  actor.stop = reading(() => {
    if (isStarted && current.getStore()) guarded(() => stop.call(actor))
    else stop.call(actor)
    return actor
  })
  actor.send = (event) => (isStarted && current.getStore() ? guarded(() => send(event)) : send(event))
  setImmediate(startIfLoading)
}

function warn({ warnings }: TopLevel, text: string): void {
  if (!warnings.has(text)) console.warn(text)
  warnings.add(text)
}
