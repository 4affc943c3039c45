/** A protocol that changes an entry in place, which is both in a log and in an index. Any release can check it. */
import { type AnyEventObject, assign, createMachine, enqueueActions, type MachineContext } from 'xstate'
import type * as Library from '../../../server/api.js'

/** @param resets does a step store a literal of the machine where an equal list was before? */
export function pendingEntries({ protocol, broadcast, reply }: typeof Library, resets: boolean) {
  const primary = createMachine({
    types: { events: {} as AnyEventObject },
    context: (): MachineContext => ({ log: [], pending: new Map(), other: [] }),
    on: {
      write: {
        actions: enqueueActions(({ context, enqueue }) => {
          const entry = { seq: context.log.length, last: '' }
          context.log.push(entry)
          context.pending.set(entry.seq, entry)
          enqueue(broadcast({ type: 'copy', seq: entry.seq }, { to: 'backup' }))
        }),
      },
      ack: { actions: enqueueActions(({ context, event }) => (context.pending.get(event.seq).last = event.from)) },
      reset: { actions: resets ? assign({ other: [] }) : [] },
    },
  })
  const backup = createMachine({ on: { copy: { actions: reply(({ event }) => ({ type: 'ack', seq: event.seq })) } } })
  return protocol({
    name: 'Pending entries',
    nodes: { primary: { machine: primary }, backup: { machine: backup, count: 2 } },
    inputs: {
      primary: [
        { event: { type: 'write' }, max: 3 },
        { event: { type: 'reset' }, max: 'unbounded' },
      ],
    },
    properties: ({ always }) => ({
      same: always(({ primary: [{ context }] }) =>
        context.log.every(({ seq, last }) => last === context.pending.get(seq).last),
      ),
    }),
  })
}

export const searches = {
  plain: {},
  'depth-first': { order: 'depth-first' },
  symmetry: { reductions: { symmetry: ['backup'] } },
  resets: {},
} as const
