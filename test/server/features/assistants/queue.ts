/** A notebook with a queue that loses jobs: a worker that has waited too long ignores the job that it gets. */
export const queueNotebook = `# A queue for jobs

Producers put jobs into the queue, and workers take them out.

\`\`\`ts protocol
import { assign, setup } from 'xstate'
import { type Message, protocol, reply, send } from 'protocol-notebook'

const queue = setup({
  types: {
    context: {} as { added: readonly number[]; waiting: readonly number[] },
    events: {} as { type: 'add'; job: number } | Message<{ type: 'take' }>,
  },
}).createMachine({
  context: { added: [], waiting: [] },
  on: {
    add: {
      actions: assign({
        added: ({ context, event }) => [...context.added, event.job],
        waiting: ({ context, event }) => [...context.waiting, event.job],
      }),
    },
    take: {
      guard: ({ context }) => context.waiting.length > 0,
      actions: [
        reply(({ context }) => ({ type: 'job', job: context.waiting[0] })),
        assign({ waiting: ({ context }) => context.waiting.slice(1) }),
      ],
    },
  },
})
\`\`\`

\`\`\`ts protocol
const worker = setup({
  types: {
    context: {} as { jobs: readonly number[] },
    events: {} as Message<{ type: 'job'; job: number }>,
  },
  delays: { pause: 10, patience: 100, work: 50 },
}).createMachine({
  context: { jobs: [] },
  initial: 'idle',
  states: {
    idle: { after: { pause: { target: 'asking', actions: send('queue1', { type: 'take' }) } } },
    asking: {
      on: { job: { target: 'working', actions: assign({ jobs: ({ context, event }) => [...context.jobs, event.job] }) } },
      after: { patience: 'idle' },
    },
    working: { after: { work: 'idle' } },
  },
})
\`\`\`

\`\`\`ts protocol
const jobs = protocol({
  name: 'A queue for jobs',
  nodes: { queue: { machine: queue }, worker: { machine: worker, count: 2 } },
  inputs: { queue: [{ event: { type: 'add', job: 1 }, max: 1 }] },
  within: ({ messages }) => messages.length <= 2,
  properties: ({ always }) => ({
    'no job is lost': always(({ queue: [queue], worker, messages }) =>
      queue.context.added.every(
        (job) =>
          queue.context.waiting.includes(job) ||
          messages.some(({ message }) => message.type === 'job') ||
          worker.some(({ context }) => context.jobs.includes(job)),
      ),
    ),
  }),
})
\`\`\`
`

/** Line of a text in the notebook, from 1. */
export const lineOf = (text: string): number => queueNotebook.slice(0, queueNotebook.indexOf(text)).split('\n').length

/** The corrected notebook: workers wait for as long as it takes, and so do their questions. */
export const correctedNotebook = queueNotebook
  .replace("      after: { patience: 'idle' },\n", '')
  .replace('  within:', "  network: { unhandled: 'keep' },\n  within:")
