/** The one place where the actions of machines run. */

import { ImpureError } from '../values/purity.js'

/** An action as XState passes it to `actionExecutor`. */
export interface Action {
  readonly exec?: (info: unknown, params: unknown) => unknown
  readonly info: { readonly context: object }
  readonly params: unknown
  readonly type: string
}

export function runAction({ exec, info, params, type }: Action): void {
  const result = exec?.(info, params)
  if (result instanceof Promise) {
    result.catch(() => {}) // The promise is refused below, so its own error does not matter.
    throw new ImpureError(`The action "${type}" is asynchronous: nothing waits for it. Send a message instead.`)
  }
}
