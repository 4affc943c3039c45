/** What the traps for handlers share. */
import '../../../server/features/handlers/index.js'
import type { AnyStateMachine } from 'xstate'
import { fromAsync, type HandlerOptions } from '../../../protocols/library/index.js'
import type { State, Trap } from '../../trap.js'

/** The service `store1`, and a node for each function, which runs it at its start. */
export function calling<Client>(
  store: AnyStateMachine & { readonly client: (stubs: never) => Client },
  runs: readonly ((client: Client) => Promise<unknown>)[],
  options?: HandlerOptions,
): Pick<Trap, 'nodes'> {
  const machine = fromAsync({ store }, ({ store }, _event, id) => runs[Number(id.at(-1)) - 1](store), {
    atStart: true,
    failures: { max: 0 },
    ...options,
  })
  return { nodes: { store: { machine: store }, api: { machine, count: runs.length } } }
}

/** The result of each node of `api`, or the code of its error; `undefined` until all have ended. */
function endIn({ api }: State): string | undefined {
  const ends = api.map(({ context: { error, result } }) => (error ? (error.code ?? error.message) : result))
  return ends.includes(undefined) ? undefined : ends.join(' ')
}

/** The handlers may end in each of these ways, and in no other. One engine is enough, since both ask the same code. */
export const endingIn = (...ends: string[]): Omit<Trap, 'nodes'> => ({
  possible: ends.map((end) => (state) => endIn(state) === end),
  impossible: (state) => ![undefined, ...ends].includes(endIn(state)),
  options: { order: 'breadth-first' },
})
