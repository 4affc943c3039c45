/** A client that sends numbered messages once to a server that may crash. Any release can check it. */
import { assign, createMachine } from 'xstate'
import type * as Library from '../../../server/api.js'

/** @param isFifo in a FIFO network, the property is that the server sees no gap */
export function numberedPuts({ protocol, send }: typeof Library, isFifo: boolean) {
  const put = send('server1', ({ context }) => ({ type: 'put', n: context.n }))
  const client = createMachine({
    context: { n: 0 },
    on: { next: { actions: [assign(({ context }) => ({ n: context.n + 1 })), put] as never } },
  })
  const server = createMachine({
    context: { last: 0, hasGap: false },
    on: { put: { actions: assign(({ context, event }) => ({ hasGap: event.n > context.last + 1, last: event.n })) } },
  })
  return protocol({
    name: 'Numbered puts',
    nodes: { client: { machine: client }, server: { machine: server, durable: ['last', 'hasGap'] } },
    network: { order: isFifo ? 'fifo' : 'unordered' },
    inputs: { client: [{ event: { type: 'next' }, max: isFifo ? 40 : 8 }] },
    faults: { crash: { max: 1, nodes: ['server'] } },
    properties: ({ always }) => ({
      safe: always(({ client: [sender], server: [{ context }] }) =>
        isFifo ? !context.hasGap : context.last <= sender.context.n,
      ),
    }),
  })
}
