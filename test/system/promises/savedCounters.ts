/** A protocol whose servers save two counters in each step. Any release can check it. */
import { assign, createMachine } from 'xstate'
import type * as Library from '../../../server/api.js'

/** @param syncsTwice does each counter have a sync of its own? */
export function savedCounters({ protocol, sync }: typeof Library, syncsTwice: boolean) {
  const raise = (key: 'a' | 'b') => assign(({ context }) => ({ [key]: context[key] + 1 }))
  const actions = [raise('a'), ...(syncsTwice ? [sync()] : []), raise('b'), sync()]
  const machine = createMachine({ context: { a: 0, b: 0 }, on: { count: { actions: actions as never } } })
  return protocol({
    name: 'Saved counters',
    nodes: { server: { machine, count: 2, durable: ['a', 'b'] } },
    inputs: { server: [{ event: { type: 'count' }, max: 4 }] },
    faults: { crash: { max: 1 }, storage: { sync: 'explicit' } },
    properties: ({ always }) => ({
      equal: always(({ server }) => server.every(({ context }) => context.a === context.b)),
    }),
  })
}
