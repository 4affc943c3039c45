/** Shared variables in one machine, so that no local step occurs twice: dials with six positions, turned one at a time. */
import { assign, setup } from 'xstate'
import { choose, type Protocol, protocol } from '../../protocols/model/index.js'

export function dials(count: number): Protocol {
  const board = setup({ types: { context: {} as { dials: number[] } } }).createMachine({
    context: () => ({ dials: Array.from({ length: count }, () => 0) }),
    on: {
      turn: {
        actions: assign({
          dials: ({ context: { dials } }) => {
            const turned = choose(dials.keys())
            return dials.with(turned, (dials[turned] + 1) % 6)
          },
        }),
      },
    },
  })
  return protocol({
    name: `${count} dials`,
    nodes: { board: { machine: board } },
    inputs: { board: [{ event: { type: 'turn' }, max: 'unbounded' }] },
    properties: ({ always }) => ({ low: always(({ board }) => board[0].context.dials.every((n) => n < 6)) }),
  }) as unknown as Protocol
}
