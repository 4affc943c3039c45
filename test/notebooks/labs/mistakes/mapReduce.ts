import type { Trials } from '../lab.js'

const wrong = /Partition \d is written as .*, but should be/
const early = /The job is done, but partition \d is not written/
const stuck = /the goal “the job is done” is still not reached/

export const mapReduce: Trials = {
  solutions: {
    pushing: [
      [
        'reducers begin when all chunks are handed out',
        { stage: 1, trial: 1 },
        wrong,
        { '(task < chunks || isMapped)': 'true' },
      ],
      [
        'a reducer reports before its file is written',
        { stage: 1, trial: 1 },
        early,
        {
          'reduce: {':
            "reduce: { actions: enqueueActions(({ context, event, enqueue }) => { enqueue(send('files1', { type: 'write', partition: event.partition, counts: reduce(event.inputs) })); enqueue(send('coordinator1', { type: 'finished', task: context.chunks + event.partition, result: [] })) }) }, unused: {",
        },
      ],
      [
        'a late result counts for the present task of its worker',
        { stage: 1, trial: 1 },
        /is written as|The job is done, but/,
        { 'results.with(task, result)': 'results.with(context.running[from] ?? task, result)' },
      ],
      [
        'one task runs at a time',
        { stage: 2, trial: 2 },
        stuck,
        { 'context.idle.length > 0': 'context.idle.length === context.workers.length' },
      ],
      [
        'no task is ever overdue',
        { stage: 3, trial: 2 },
        stuck,
        { "enqueue.raise({ type: 'overdue', worker }, { id: worker, delay: 2000 })": '' },
      ],
      [
        'it gives up after a hundred timeouts',
        { stage: 3, trial: 7 },
        stuck,
        {
          'overdue: {': 'overdue: { guard: ({ context }) => !(context.timeouts > 100),',
          'enqueue.assign(freed(context, event.worker))':
            'enqueue.assign({ ...freed(context, event.worker), timeouts: (context.timeouts ?? 0) + 1 })',
        },
      ],
      [
        'only map tasks can be overdue',
        { stage: 4, trial: 6 },
        stuck,
        { 'enqueue.raise(': 'if (partition < 0) enqueue.raise(' },
      ],
      [
        'an overdue task goes back to the same worker',
        { stage: 4, trial: 2 },
        stuck,
        { '[...idle, worker]': '[worker, ...idle]' },
      ],
      [
        'an overdue worker never gets work again',
        { stage: 4, trial: 2 },
        stuck,
        {
          'enqueue.assign(freed(context, event.worker))':
            'enqueue.assign({ ...freed(context, event.worker), idle: context.idle })',
        },
      ],
    ],
    pulling: [
      [
        'a second result of a chunk is added, too',
        { stage: 1, trial: 1 },
        wrong,
        { 'parts && context.unmapped.includes(chunk!)': 'parts' },
      ],
      [
        'a file counts as written when it is handed out',
        { stage: 1, trial: 1 },
        early,
        { 'rotated(unwritten)': 'unwritten.slice(1)' },
      ],
      [
        'an empty file is not written',
        { stage: 1, trial: 2 },
        early,
        { 'each !== partition)': 'each !== partition && (unmapped.length > 0 || Object.keys(sums[each]).length > 0))' },
      ],
      [
        'all workers get the first open chunk',
        { stage: 2, trial: 2 },
        stuck,
        { 'unmapped: rotated(unmapped)': 'unmapped' },
      ],
      [
        'a worker waits for the file server forever',
        { stage: 3, trial: 2 },
        stuck,
        { "after: { 2000: { target: 'asking', actions: ask } },": '' },
      ],
      [
        'any `written` confirms the present partition',
        { stage: 3, trial: 3 },
        early,
        {
          'import { enqueueActions,': 'import { assign, enqueueActions,',
          "({ event }) => ({ type: 'ready', partition: event.partition })":
            "({ context }) => ({ type: 'ready', partition: context.partition })",
          "actions: send('files1', ({ event: {": `actions: [assign({ partition: ({ event }) => event.partition }),
            send('files1', ({ event: {`,
          "'write', partition, counts })),": "'write', partition, counts }))],",
        },
      ],
      [
        'the coordinator waits until every worker has called',
        { stage: 4, trial: 4 },
        stuck,
        {
          'const isNew =': `const callers = { ...context.callers, [event.from]: true }
            enqueue.assign({ callers })
            if (Object.keys(callers).length < 2) return
            const isNew =`,
          'event: { chunk, parts': 'event, event: { chunk, parts',
        },
      ],
    ],
  },
  idle: 'export const [coordinator, worker] = [idle, idle]',
  sharing: {
    'type Job =': 'const read: string[][] = []\ntype Job =',
    'map(event.words,': 'map((read[event.chunk] ??= [...event.words]),',
  },
}
