/** The primary forwards one operation at a time, and executes it when the backup has. Clients' retries drive it. */
import { type Message, type NodeId, type NodeInput, reply, send } from 'protocol-notebook'
import { assign, enqueueActions, setup } from 'xstate'

type Operation = { type: 'append'; letter: string } | { type: 'get' }
type Job = { client: NodeId; number: number; operation: Operation }
type Request = Message<{ type: 'request'; number: number; operation: Operation }>
type Event =
  Request | Message<{ type: 'forward'; index: number; job: Job } | { type: 'ack'; index: number }> | { type: 'alone' }

interface Server {
  readonly id: NodeId
  readonly text: string
  readonly executed: number
  readonly answers: Record<NodeId, { number: number; text: string }>
  readonly job: Job | null
}

const jobOf = ({ from, number, operation }: Request): Job => ({ client: from, number, operation })

const isNew = ({ answers }: Server, { from, number }: Request) => number > (answers[from]?.number ?? 0)

function execute(server: Server, { client, number, operation }: Job) {
  const text = server.text + (operation.type === 'append' ? operation.letter : '')
  return { text, executed: server.executed + 1, answers: { ...server.answers, [client]: { number, text } }, job: null }
}

const parts = setup({ types: { context: {} as Server, input: {} as NodeInput, events: {} as Event } })

const answer = (client: NodeId) =>
  send(client, ({ context }: { context: Server }) => ({ type: 'response', ...context.answers[client] }))

export const server = parts.createMachine({
  context: ({ input }) => ({ id: input.id, text: '', executed: 0, answers: {}, job: null }),
  initial: 'starting',
  states: {
    starting: { always: [{ guard: ({ context }) => context.id === 'server1', target: 'primary' }, 'backup'] },
    primary: {
      on: {
        alone: { target: 'single', actions: assign({ job: null }) },
        request: {
          actions: enqueueActions(({ context, event, enqueue }) => {
            if (!isNew(context, event)) return enqueue(answer(event.from))
            const job = context.job ?? jobOf(event)
            enqueue.assign({ job })
            enqueue(send('server2', { type: 'forward', index: context.executed + 1, job }))
          }),
        },
        ack: {
          guard: ({ context, event }) => context.job !== null && event.index === context.executed + 1,
          actions: enqueueActions(({ context, enqueue }) => {
            enqueue.assign(execute(context, context.job!))
            enqueue(answer(context.job!.client))
          }),
        },
      },
    },
    backup: {
      on: {
        alone: 'single',
        forward: {
          actions: enqueueActions(({ context, event, enqueue }) => {
            if (event.index > context.executed) enqueue.assign(execute(context, event.job))
            enqueue(reply({ type: 'ack', index: event.index }))
          }),
        },
      },
    },
    single: {
      on: {
        request: {
          actions: enqueueActions(({ context, event, enqueue }) => {
            if (isNew(context, event)) enqueue.assign(execute(context, jobOf(event)))
            enqueue(answer(event.from))
          }),
        },
      },
    },
  },
})
