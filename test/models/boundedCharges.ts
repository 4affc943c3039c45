import { assign, createMachine } from 'xstate'
import { protocol } from '../../protocols/model/index.js'

const job = createMachine({
  context: { attempts: 0 },
  initial: 'running',
  states: {
    running: {
      after: {
        100: { target: 'running', reenter: true, actions: assign({ attempts: ({ context }) => context.attempts + 1 }) },
      },
    },
  },
})

/** Jobs that retry forever. The step that leaves the bound violates two properties, and makes a third one throw. */
export function boundedCharges(count: number, maxAttempts: number) {
  const prices = Array.from({ length: maxAttempts + 1 }, () => ({ cents: 50 }))
  return protocol({
    name: 'retries that charge',
    nodes: { job: { machine: job, count } },
    within: ({ job }) => job.every(({ context }) => context.attempts <= maxAttempts),
    properties: ({ always, step }) => ({
      priced: always(({ job }) => job.every(({ context }) => prices[context.attempts].cents > 0)),
      limit: always(({ job }) => job.every(({ context }) => context.attempts <= maxAttempts)),
      'last step': step((_, { job }) => job.every(({ context }) => context.attempts <= maxAttempts)),
    }),
  })
}
