/**
 * Redis acknowledges a write before it is on disk, so it may restart with the data of any earlier moment. After each
 * write the store chooses whether to save, and a restart goes back to what it saved last.
 */
import { choose } from '../../model/index.js'
import { savedDataKey, unsavedWrite } from '../../model/roles/asyncRoles.js'
import { asyncRuntime } from '../../model/roles/asyncRuntime.js'
import type { ServiceCall, ServiceMethods } from '../async/service.js'

export interface Persisting {
  /** The data on disk, while it is older than the data in memory. */
  [savedDataKey]: object | undefined
}

export const nothingUnsaved: Persisting = { [savedDataKey]: undefined }

/** @param keys the parts of the state that are data */
export function losingWrites<State extends Persisting, Methods extends ServiceMethods<State>>(
  methods: Methods,
  keys: readonly (keyof State)[],
): Methods {
  const dataOf = (state: State): object => Object.fromEntries(keys.map((key) => [key, state[key]]))
  const wrap = (name: string) =>
    function (this: ServiceCall, state: State, ...args: unknown[]): unknown {
      const { copy, equalsStored, survivesCrash } = asyncRuntime()
      const run = () => methods[name].call(this, state, ...args)
      if (!survivesCrash(savedDataKey)) return run()
      if (name === 'restarted') Object.assign(state, state[savedDataKey], nothingUnsaved)
      const before = copy(dataOf(state))
      const result = run()
      const after = copy(dataOf(state))
      if (equalsStored(after, before)) return result
      const saved = state[savedDataKey] ?? before
      const isSaved = equalsStored(after, saved) || choose('saved to disk', unsavedWrite) !== unsavedWrite
      state[savedDataKey] = isSaved ? undefined : saved
      return result
    }
  return Object.fromEntries(Object.keys(methods).map((name) => [name, wrap(name)])) as unknown as Methods
}
