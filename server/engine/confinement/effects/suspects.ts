/** Remembers the latest actions of a step, so that a refusal can say which of them a model might do without. */
import type { Cure } from '../../../../protocols/model/cures.js'
import { running } from '../values/running.js'

export const skipSuspects = (why: string): Cure => ({
  kind: 'skipAction',
  why,
  suspects: [...new Set(running.actions.toReversed())],
})

interface Builtin {
  readonly name: string
  readonly type?: string
  resolve(...args: unknown[]): unknown
}

/** A copy of an assigner that notes when it runs. Any other action of XState is returned as it is. */
export function noting(action: object, name: string): object {
  const builtin = action as Builtin
  if (builtin.type !== 'xstate.assign') return action
  const resolve = (...args: unknown[]) => {
    running.actions.push(name)
    return builtin.resolve(...args)
  }
  return Object.assign(
    Object.defineProperty(() => {}, 'name', { value: builtin.name }),
    builtin,
    { resolve },
  )
}
