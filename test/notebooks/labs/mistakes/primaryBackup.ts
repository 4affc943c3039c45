import type { Trials } from '../lab.js'

const wrong = /“like one server” is violated|Counterexample for “like one server”/
const stuck = /the goal “every operation is answered” is still not reached/
const endless = /The monitor waits forever/
const forward = "enqueue(send('server2', { type: 'forward'"
const countTries = 'const tries = context.job ? context.tries + 1 : 0; enqueue.assign({ tries })'
const getAtOnce =
  "if (event.operation.type === 'get') return enqueue(reply({ type: 'response', number: event.number, text: context.text }))"

export const primaryBackup: Trials = {
  solutions: {
    forwarding: [
      ['it executes a retry again', { stage: 1, trial: 1 }, wrong, { 'number > (answers[from]?.number ?? 0)': 'true' }],
      [
        'it takes any later request of a client for a retry',
        { stage: 1, trial: 2 },
        stuck,
        { 'number > (answers[from]?.number ?? 0)': '!answers[from]' },
      ],
      ['a retry gets no answer', { stage: 2, trial: 3 }, stuck, { 'return enqueue(answer(event.from))': 'return' }],
      [
        'it forwards an operation only once',
        { stage: 2, trial: 2 },
        endless,
        { [forward]: `if (!context.job) ${forward}` },
      ],
      [
        'it stops forwarding after a hundred tries',
        { stage: 2, trial: 6 },
        stuck,
        { [forward]: `${countTries}\nif (tries < 100) ${forward}` },
      ],
      [
        'it forgets its answers after twenty seconds without a request',
        { stage: 2, trial: 7 },
        wrong,
        {
          'request: {\n          actions: enqueueActions(({ context, event, enqueue }) => {\n            if (!isNew': `
            forget: { actions: assign({ answers: {} }) },
            request: { actions: enqueueActions(({ context, event, enqueue }) => {
              enqueue.cancel('forget')
              enqueue.raise({ type: 'forget' }, { id: 'forget', delay: 20_000 })
              if (!isNew`,
        },
      ],
      [
        'the backup executes a copy again',
        { stage: 3, trial: 1 },
        wrong,
        { 'if (event.index > context.executed) ': '' },
      ],
      [
        'the backup does not record its answers',
        { stage: 3, trial: 1 },
        wrong,
        { 'execute(context, event.job))': 'execute(context, event.job)), enqueue.assign({ answers: {} })' },
      ],
      ['any acknowledgement counts', { stage: 3, trial: 3 }, wrong, { ' && event.index === context.executed + 1': '' }],
      [
        'the numbers between the servers wrap at 8',
        { stage: 3, trial: 6 },
        wrong,
        { 'event.index > context.executed': 'event.index % 8 === (context.executed + 1) % 8' },
      ],
      [
        'the primary waits for a dead backup',
        { stage: 3, trial: 5 },
        stuck,
        { "alone: { target: 'single', actions: assign({ job: null }) },": '' },
      ],
      [
        'the primary answers a get by itself',
        { stage: 4, trial: 1 },
        wrong,
        { 'const job = context.job': `${getAtOnce}\nconst job = context.job` },
      ],
      [
        'the primary goes on alone after a hundred tries',
        { stage: 4, trial: 5 },
        wrong,
        { [forward]: `${countTries}\nif (tries > 100) enqueue.raise({ type: 'alone' })\n${forward}` },
      ],
      [
        'the backup answers a get',
        { stage: 4, trial: 1 },
        wrong,
        {
          "alone: 'single',": `alone: 'single', request: { actions: enqueueActions(({ context, event, enqueue }) => { ${getAtOnce} }) },`,
        },
      ],
    ],
    chain: [
      [
        'the head answers before the tail has the state',
        { stage: 3, trial: 1 },
        wrong,
        { 'if (context.isAlone) enqueue': 'enqueue', 'else enqueue': 'if (!context.isAlone) enqueue' },
      ],
      [
        'the head answers a retry from its own table',
        { stage: 3, trial: 1 },
        wrong,
        { 'if (context.isAlone) enqueue': 'if (context.isAlone || !isNew) enqueue' },
      ],
      [
        'the tail takes an older state',
        { stage: 3, trial: 2 },
        wrong,
        { 'if (store.version > context.store.version) ': '' },
      ],
      [
        'a tail that is alone still follows the head',
        { stage: 4, trial: 1 },
        wrong,
        { '=> !context.isAlone': '=> true' },
      ],
    ],
  },
  idle: 'export const server = idle',
  sharing: {
    'const jobOf': "let shared = ''\nconst jobOf",
    'const text = server.text + (': 'const text = (shared += ',
  },
}
