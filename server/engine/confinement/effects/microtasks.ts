/**
 * Lets a synchronous step run an async function, by draining Node's microtask queue. V8 does not drain it from inside a
 * microtask, which is where all code after an `await` runs. So work that takes steps starts with {@link inTask}.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { heedingRefusals } from '../../../../protocols/model/refusal.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { guard, ImpureError, unguarded } from '../values/purity.js'

const later = setImmediate

/** Global, because the handler and the check may come from two copies of the library. */
const areTasksNeeded = Symbol.for('protocol-notebook.areTasksNeeded')

export const requireTasks = (): void => void Reflect.set(globalThis, areTasksNeeded, true)

/** Runs synchronous work that may take steps: at once, unless this thread has made a machine with `fromAsync`. */
export function inTask<T>(work: () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    const run = (): void => {
      try {
        resolve(work())
      } catch (error) {
        reject(error)
      }
    }
    if (!(areTasksNeeded in globalThis)) return run()
    later(run)
  })
}

/** Runs all ticks and microtasks, and reports unhandled rejections, as Node does after each callback. */
export const drainMicrotasks = (): void => (process as unknown as { _tickCallback(): void })._tickCallback()

/** Runs what other code has left in the queue. An effect of a machine's callback is blocked, but is not that of this step. */
export function drainOthers(): void {
  unlessThrown(() => heedingRefusals(() => guard.bySchedulers(drainMicrotasks)), ImpureError)
}

/** Empties the queue, so that a replay finds only its own microtasks there. @throws ProtocolError inside a microtask */
export function prepareDraining(): void {
  let isDrained = false
  unguarded(() => Promise.resolve().then(() => (isDrained = true)))
  drainOthers()
  if (isDrained) return
  throw new ProtocolError(
    'A machine of fromAsync() cannot take a step in a synchronous call that follows an `await`, or at the top level ' +
      'of a module. Make this call in a callback of setImmediate().',
  )
}
