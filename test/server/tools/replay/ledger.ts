/** A protocol with one bug for each thing that a scenario may do beyond the declared model. */
import { isDeepStrictEqual } from 'node:util'
import { type AnyEventObject, assign, createMachine } from 'xstate'
import {
  type Protocol,
  protocol,
  type SimulationOptions,
  send,
  steady,
  workload,
} from '../../../../protocols/model/index.js'

/** What the server gets wrong. `none` is the fix for all of them. */
export type Bug = keyof typeof scenarios | 'none'

const requests = (event: (request: { number: number }) => AnyEventObject) =>
  workload.open({ to: 'client1', arrivals: steady(10), event, until: 450 })

const put = requests(() => ({ type: 'put', value: 0 }))

/** For each bug, a scenario that shows it. A check of the protocol finds none of them. */
export const scenarios = {
  crash: { workload: put, timeline: [{ at: 150, fault: 'crash', node: 'server1' }] },
  loss: { workload: put, network: { loss: 0.5 }, runs: 4 },
  duplication: { workload: put, network: { duplication: 0.5 }, runs: 2 },
  partition: {
    workload: put,
    network: { unreachable: 'lose' },
    timeline: [
      { at: 50, fault: 'cut', id: 'cut', links: [['client1', 'server1']] },
      { at: 150, fault: 'mend', id: 'cut' },
    ],
  },
  requests: { workload: put },
  payload: { workload: requests(({ number }) => ({ type: 'put', value: number })) },
  timer: {},
} satisfies Record<string, SimulationOptions>

/**
 * A client numbers its requests and passes them to a server.
 * @param poison the payload that the bug `payload` cannot bear
 * @param declared the payloads of the protocol's own inputs
 */
export function ledger(bug: Bug, [poison]: readonly [unknown] = [2], declared: readonly unknown[] = [0]): Protocol {
  const client = createMachine({
    context: { sent: 0 },
    on: {
      put: {
        actions: [
          send('server1', ({ context, event }) => ({
            type: 'store',
            number: context.sent,
            value: Object(event).value,
          })),
          assign({ sent: ({ context }) => context.sent + 1 }),
        ],
      },
    },
  })
  const isWrong = (next: number, { number, value }: AnyEventObject) =>
    ((bug === 'loss' || bug === 'partition') && number > next) ||
    (bug === 'duplication' && number < next) ||
    (bug === 'requests' && number === 2) ||
    (bug === 'payload' && isDeepStrictEqual(value, poison))
  const server = createMachine(
    {
      context: { next: 0, sweeps: 0, isBroken: false },
      initial: 'serving',
      states: {
        serving: {
          after: {
            sweep: {
              target: 'serving',
              reenter: true,
              actions: assign({ sweeps: ({ context }) => context.sweeps + 1 }),
            },
          },
        },
      },
      on: {
        store: {
          actions: assign(({ context, event }) => ({
            next: Math.max(context.next, event.number + 1),
            isBroken: context.isBroken || isWrong(context.next, event),
          })),
        },
      },
    },
    { delays: { sweep: 200 } },
  )
  return protocol({
    name: 'Ledger',
    nodes: { client: { machine: client }, server: { machine: server } },
    network: { order: 'fifo' },
    inputs: { client: declared.map((value) => ({ event: { type: 'put', value }, max: 1 })) },
    timers: { sweep: { max: 1 } },
    properties: ({ always }) => ({
      sound: always(
        ({ server: [{ up, context }] }) =>
          !context.isBroken && (up || bug !== 'crash') && (context.sweeps !== 3 || bug !== 'timer'),
      ),
    }),
  }) as unknown as Protocol
}
