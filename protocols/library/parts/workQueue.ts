import { assign, enqueueActions, setup } from 'xstate'
import { type Message, type NodeId, reply, send, sync } from '../../model/index.js'

/** Context of a {@link workQueue}. */
export interface WorkQueueContext<Work> {
  /** Accepted jobs that are not done yet, oldest first. */
  readonly stored: readonly Work[]
  /** Jobs currently held by a worker. */
  readonly hidden: readonly Work[]
}

/**
 * A work queue that deletes a job when it is acknowledged, not when a worker takes it. A job is a unique string or
 * number.
 *
 * - `add` stores a job, and is answered by `added`. `take` is answered by `work` or `empty`. `done` deletes a job.
 * - Delay: `visibility`, the visibility timeout (100 ms). A job that is not done within it goes to the next worker.
 * - Guarantee: each job is done **at least once**, even if workers crash.
 * - Assumption: a queue that can crash has `durable: ['stored']`.
 * - A job may be done twice, unless `visibility` is longer than any worker needs and no worker crashes.
 */
export const workQueue = <Work extends string | number>() =>
  setup({
    types: {
      context: {} as WorkQueueContext<Work>,
      events: {} as Message<{ type: 'add' | 'done' | 'show'; work: Work } | { type: 'take' }>,
    },
    delays: { visibility: 100 },
    guards: { hasWork: ({ context: { stored, hidden } }) => stored.some((work) => !hidden.includes(work)) },
    actions: {
      store: assign(({ context: { stored }, event }) =>
        event.type === 'add' && !stored.includes(event.work) ? { stored: [...stored, event.work] } : {},
      ),
      persist: sync(),
      accept: enqueueActions(({ event, enqueue }) => {
        // Work from the protocol's inputs has no sender.
        if (event.type === 'add' && event.from) enqueue(send(event.from, { type: 'added', work: event.work }))
      }),
      handOut: enqueueActions(({ context: { stored, hidden }, event, enqueue }) => {
        const work = stored.find((each) => !hidden.includes(each))
        if (work === undefined) return
        enqueue(send(event.from, { type: 'work', work }))
        enqueue.assign({ hidden: [...hidden, work] })
        enqueue.raise({ type: 'show', work, from: '' }, { delay: 'visibility', id: `show ${work}` })
      }),
      delete: enqueueActions(({ context: { stored }, event, enqueue }) => {
        if (event.type !== 'done') return
        enqueue.cancel(`show ${event.work}`)
        enqueue.assign({ stored: stored.filter((work) => work !== event.work) })
      }),
      show: assign(({ context: { hidden }, event }) =>
        'work' in event ? { hidden: hidden.filter((work) => work !== event.work) } : {},
      ),
    },
  }).createMachine({
    context: { stored: [], hidden: [] },
    on: {
      add: { actions: ['store', 'persist', 'accept'] },
      take: [{ guard: 'hasWork', actions: 'handOut' }, { actions: reply({ type: 'empty' }) }],
      done: { actions: ['delete', 'show'] },
      show: { actions: 'show' },
    },
  })

/** Options of {@link queueWorker}. */
export interface QueueWorkerOptions {
  /** Node of the queue. Default: `queue1`. */
  readonly queue?: NodeId
}

/**
 * A worker for a {@link workQueue}. It takes a job, spends the delay `work` on it, performs it, and acknowledges it.
 *
 * - Action `perform`: the effect of the job in `context.work`. It does nothing by default; supply yours with `provide`.
 * - Delays: `work`, and `pause` after finding the queue empty (20 ms each).
 * - Assumptions: jobs are idempotent, because one may be performed twice. Neither `take` nor its answer is lost, by the
 *   network or by a crash of the queue: the worker would wait forever. `perform` does the job itself: a crash of the
 *   worker may lose a message that it sends, although `done` arrives.
 */
export const queueWorker = <Work extends string | number>({ queue = 'queue1' }: QueueWorkerOptions = {}) =>
  setup({
    types: {
      context: {} as { readonly work: Work | undefined },
      events: {} as Message<{ type: 'work'; work: Work } | { type: 'empty' }>,
    },
    delays: { work: 20, pause: 20 },
    actions: {
      take: send(queue, { type: 'take' }),
      begin: assign(({ event }) => (event.type === 'work' ? { work: event.work } : {})),
      perform: () => {},
      finish: send(queue, ({ context }) => ({ type: 'done', work: context.work })),
      forget: assign({ work: undefined }),
    },
  }).createMachine({
    context: { work: undefined },
    initial: 'taking',
    states: {
      taking: { entry: 'take', on: { work: { target: 'working', actions: 'begin' }, empty: 'resting' } },
      resting: { after: { pause: 'taking' } },
      working: { after: { work: { target: 'taking', actions: ['perform', 'finish', 'forget'] } } },
    },
  })
