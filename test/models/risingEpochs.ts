/** Nodes whose epochs rise on a timer. One property fails at once, and no search can prove the other. */
import { assign, setup } from 'xstate'
import { type Protocol, protocol } from '../../protocols/model/index.js'

const counter = (last: number) =>
  setup({ types: { context: {} as { epoch: number } } }).createMachine({
    context: { epoch: 0 },
    initial: 'on',
    states: {
      on: {
        after: {
          10: {
            guard: ({ context }) => context.epoch < last,
            target: 'on',
            reenter: true,
            actions: assign({ epoch: ({ context }) => context.epoch + 1 }),
          },
        },
      },
    },
  })

/** @param last the highest epoch @param far an epoch that only a long run gets to */
export const risingEpochs = (count: number, last = Number.POSITIVE_INFINITY, far = 3): Protocol =>
  protocol({
    name: 'Epochs',
    nodes: { node: { machine: counter(last), count } },
    properties: ({ always, reachable }) => ({
      natural: always(({ node }) => node.every(({ context }) => context.epoch >= 0)),
      low: always(({ node }) => node[0].context.epoch < 2),
      near: always(({ node }) => node.every(({ context }) => context.epoch < far)),
      far: reachable(({ node }) => node[0].context.epoch === far),
    }),
  }) as unknown as Protocol
