import type { Trials } from '../lab.js'

const isNext = 'event.number === expectedOf(context, event)'
const stuck = /the goal “all are done” is still not reached/
const misdelivered = /The camp delivers “.*”, but|is done, but/
const endless = /The monitor waits forever/
const restless = /✗ violated nobody keeps sending/

/** After so many retries, the general goes to the state `target`. */
const givingUp = (retries: number, target: string, delay = '200') => ({
  'const general = setup({': `const general = setup({ delays: { retry: ({ context: { tries = 0 } }) => ${delay} },`,
  "after: { 200: { target: 'sending', reenter: true } },": `after: { retry: [
    { guard: ({ context }) => context.tries >= ${retries}, target: '${target}' },
    { target: 'sending', reenter: true, actions: assign({ tries: ({ context }) => (context.tries ?? 0) + 1 }) },
  ] },`,
  'done: { entry': 'silent: {}, done: { entry',
})

const wrappingAt = (limit: number) => ({
  'number: next }': `number: next % ${limit} }`,
  'event.number === context.next': `event.number === context.next % ${limit}`,
  'event.number + 1': `(event.number + 1) % ${limit}`,
})

export const exactlyOnce: Trials = {
  solutions: {
    stopAndWait: [
      [
        'it never sends again',
        { stage: 1, trial: 2 },
        endless,
        { "after: { 200: { target: 'sending', reenter: true } },": '' },
      ],
      ['the camp delivers every copy', { stage: 1, trial: 4 }, /no order is left/, { [isNext]: 'true' }],
      ['a copy gets no acknowledgement', { stage: 1, trial: 2 }, endless, { "{ actions: 'acknowledge' },": '' }],
      ['it falls silent after two retries', { stage: 1, trial: 2 }, endless, givingUp(2, 'silent')],
      [
        'it gives up after a timeout',
        { stage: 1, trial: 4 },
        /done, but “attack” is not/,
        { "target: 'sending', reenter: true": "target: 'done'" },
      ],
      ['it is done after ten retries', { stage: 1, trial: 5 }, /done, but “attack” is not/, givingUp(10, 'done')],
      ['it falls silent after a thousand retries', { stage: 1, trial: 5 }, stuck, givingUp(1000, 'silent')],
      [
        'it backs off, and is done after a hundred retries',
        { stage: 1, trial: 5 },
        /done, but “attack” is not/,
        givingUp(100, 'done', 'Math.min(100 * 2 ** tries, 2000)'),
      ],
      [
        'the camp calls until it hears a farewell, which is sent only once',
        { stage: 1, trial: 2 },
        restless,
        {
          "entry: emit({ type: 'done' })": "entry: [emit({ type: 'done' }), send('camp1', { type: 'farewell' })]",
          'context: { expected: {} },': `context: { expected: {} }, initial: 'calling', states: {
            calling: {
              after: { 200: { target: 'calling', reenter: true, actions: send('general1', { type: 'call' }) } },
              on: { farewell: 'resting' },
            },
            resting: {},
          },`,
        },
      ],
      [
        'any acknowledgement counts',
        { stage: 2, trial: 1 },
        /done, but “march” is not|done, but “wait” is not/,
        { 'event.number === context.next': 'true' },
      ],
      [
        'it numbers orders with one bit',
        { stage: 2, trial: 1 },
        /delivers “march”, but|done, but “march” is not/,
        wrappingAt(2),
      ],
      ['its numbers wrap at 4', { stage: 2, trial: 3 }, misdelivered, wrappingAt(4)],
      ['its numbers wrap at 64', { stage: 2, trial: 5 }, misdelivered, wrappingAt(64)],
      [
        'the camp remembers only the last eight numbers',
        { stage: 2, trial: 5 },
        misdelivered,
        { [isNext]: `${isNext} || event.number < expectedOf(context, event) - 8` },
      ],
      [
        'the camp stops answering five seconds after the last order',
        { stage: 2, trial: 6 },
        stuck,
        {
          'number: next }': 'number: next, isLast: next === orders.length - 1 }',
          'context: { expected: {} },': `context: { expected: {} }, initial: 'open', states: {
            open: { always: { guard: ({ context }) => context.hasAll, target: 'dallying' } },
            dallying: { after: { 5000: 'closed' } },
            closed: { on: { order: {} } },
          },`,
          '({ expected: { ...context.expected,': '({ hasAll: event.isLast, expected: { ...context.expected,',
        },
      ],
      [
        'the camp knows copies by their text',
        { stage: 2, trial: 1 },
        /done, but “march” is not/,
        { [isNext]: '!(event.order in context.expected)', '[event.from]: event.number + 1': '[event.order]: 1' },
      ],
      [
        'the camp has one counter for all generals',
        { stage: 3, trial: 1 },
        /is done, but|is next/,
        { 'expected[from]': 'expected.all', '[event.from]:': 'all:' },
      ],
      [
        'the camp knows copies by number and text, but not by sender',
        { stage: 3, trial: 2 },
        misdelivered,
        {
          [isNext]: '!(event.number + event.order in context.expected)',
          '[event.from]: event.number + 1': '[event.number + event.order]: 1',
        },
      ],
      [
        'a general starts over, and the camp acknowledges only the latest copy',
        { stage: 4, trial: 2 },
        stuck,
        {
          "{ actions: 'acknowledge' }": `{ guard: ({ context, event }) => ${isNext} - 1, actions: 'acknowledge' }`,
          "general: ['next']": 'general: []',
        },
      ],
      [
        'a restarted general waits for an old acknowledgement',
        { stage: 4, trial: 4 },
        endless,
        {
          "initial: 'choosing',\n  states: {": `initial: 'starting', states: {
            starting: {
              always: { guard: ({ context }) => context.next === 0, target: 'choosing' },
              on: { ack: 'choosing' },
            },`,
        },
      ],
      [
        'the counter of the camp is not durable',
        { stage: 4, trial: 1 },
        /delivers “march”, but|done, but “wait”/,
        { "camp: ['expected']": 'camp: []' },
      ],
    ],
    selectiveRepeat: [
      ['it never stops sending', { stage: 1, trial: 3 }, restless, { 'enqueue.cancel(`letter ${event.at}`)': '' }],
      [
        'the last acknowledgement stands for all',
        { stage: 2, trial: 1 },
        /done, but “march” is not/,
        { 'context.open.length === 1': 'event.at === context.orders.length - 1' },
      ],
      [
        'early orders are acknowledged, but not saved',
        { stage: 4, trial: 1 },
        /is done, but|is still not reached/,
        { "camp: ['letters', 'read']": "camp: ['read']" },
      ],
    ],
  },
  idle: 'export const [general, camp, durable] = [idle, idle, {}]',
  sharing: {
    'const expectedOf': 'const counters: Record<string, number> = {}\nconst expectedOf',
    'expected[from] ?? 0': '(counters[from] = expected[from] ?? 0)',
  },
}
