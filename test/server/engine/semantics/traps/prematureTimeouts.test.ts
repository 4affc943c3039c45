/** Traps for each part of the rule by which a timeout is premature, and for liveness under that budget. */
import { assign, cancel, raise } from 'xstate'
import { choose, reply, send } from '../../../../../protocols/model/index.js'
import { type Claim, type Condition, events, isIn, node, trap } from '../../../../trap.js'

const answering = node({ on: { ask: { actions: reply({ type: 'answer' }) } } })
const asking = node({
  initial: 'waiting',
  states: {
    waiting: { entry: send('b1', { type: 'ask' }), after: { 100: 'timedOut' }, on: { answer: 'done' } },
    timedOut: {},
    done: {},
  },
})
const call = { nodes: { a: asking, b: answering } }

trap('a timeout is premature while a message can be delivered', {
  ...call,
  prematureTimeouts: 0,
  impossible: isIn('timedOut'),
})
trap('a premature timeout fires within its budget', { ...call, prematureTimeouts: 1, possible: isIn('timedOut') })
trap('a timeout after a loss is timely', {
  ...call,
  network: { loss: { max: 1 } },
  prematureTimeouts: 0,
  possible: isIn('timedOut'),
})
trap('a duplicate in a set does not keep the network from rest', {
  nodes: { a: asking, b: node() },
  network: { duplication: 'unbounded' },
  prematureTimeouts: 0,
  possible: isIn('timedOut'),
})

const counting = (delay: number, actions: object[] = []) =>
  node({
    context: { count: 0 },
    initial: 'on',
    states: {
      on: {
        entry: actions as never,
        after: {
          [delay]: {
            target: 'on',
            reenter: true,
            actions: assign({ count: ({ context }) => Math.min(context.count + 1, 3) }),
          },
        },
        on: { answer: 'off' },
      },
      off: {},
    },
  })
const retries =
  (count: number): Condition =>
  ({ a: [a] }) =>
    a.context.count === count
const retrying = { a: counting(100, [send('b1', { type: 'ask' })]), b: answering }

trap('each premature timeout spends the budget', {
  nodes: retrying,
  prematureTimeouts: 2,
  possible: retries(2),
  impossible: retries(3),
})
trap('timely timeouts spend nothing', {
  nodes: retrying,
  network: { loss: 'unbounded' },
  prematureTimeouts: 0,
  possible: retries(3),
})
trap('a retry does not pile up behind a partition', {
  nodes: retrying,
  faults: { partition: { max: 1, losesMessages: false } },
  prematureTimeouts: 0,
  holds: ({ always }) => always(({ messages }) => messages.length <= 2),
})
trap('a message to a crashed node is lost before a timely timeout', {
  ...call,
  faults: { crash: { max: 1, nodes: ['b'], restart: false } },
  prematureTimeouts: 0,
  possible: isIn('timedOut'),
  impossible: (state) => isIn('timedOut')(state) && state.messages.length > 0,
})

const follower = node({
  initial: 'following',
  states: {
    following: { after: { 100: 'candidate' }, on: { beat: { target: 'following', reenter: true } } },
    candidate: {},
  },
})
const leader = (period: number) =>
  node({
    initial: 'on',
    states: { on: { after: { [period]: { target: 'on', reenter: true, actions: send('a1', { type: 'beat' }) } } } },
  })
const stays: Claim = ({ stabilizes }) => stabilizes(isIn('following'))

trap('a timeout is premature if a shorter heartbeat would reset it', {
  nodes: { a: follower, b: leader(50) },
  prematureTimeouts: 0,
  impossible: isIn('candidate'),
  holds: stays,
})
trap('a heartbeat that is no shorter protects no timeout', {
  nodes: { b: leader(100), a: follower },
  prematureTimeouts: 0,
  possible: isIn('candidate'),
})
trap('a shorter timer protects only those that it resets', {
  nodes: { a: follower, b: counting(50) },
  prematureTimeouts: 0,
  possible: isIn('candidate'),
})
trap('a computed delay counts with its present value', {
  nodes: {
    a: node({
      context: { wait: 100 },
      initial: 'following',
      states: {
        following: {
          entry: raise({ type: 'late' }, { id: 'late', delay: ({ context }) => context.wait }),
          exit: cancel('late'),
          on: {
            late: 'candidate',
            beat: { target: 'following', reenter: true },
            hurry: { target: 'following', reenter: true, actions: assign({ wait: 10 }) },
          },
        },
        candidate: {},
      },
    }),
    b: leader(50),
  },
  inputs: { a: events(1, 'hurry') },
  prematureTimeouts: 0,
  possible: isIn('candidate'),
})

const beat = { target: 'on', reenter: true }
for (const options of [
  [true, false],
  [false, true],
]) {
  const sometimes = { ...beat, guard: () => choose(options), actions: send('a1', { type: 'beat' }) }
  trap(`a heartbeat that may be skipped protects no timeout, with the options ${options}`, {
    nodes: { a: follower, b: node({ initial: 'on', states: { on: { after: { 50: [sometimes, beat] } } } }) },
    prematureTimeouts: 0,
    possible: isIn('candidate'),
  })
}

/** Passes on the first message of a pair only if it is `wanted`. */
const relay = (wanted: string) =>
  node({
    initial: 'first',
    states: {
      first: { on: { [wanted]: { target: 'second', actions: send('a1', { type: 'beat' }) }, '*': 'second' } },
      second: { on: { '*': 'first' } },
    },
  })
for (const wanted of ['left', 'right']) {
  const actions = [send('c1', { type: 'left' }), send('c1', { type: 'right' })]
  const nodes = { a: follower, b: node({ initial: 'on', states: { on: { after: { 50: { ...beat, actions } } } } }) }
  trap(`a heartbeat that needs \`${wanted}\` to win a race protects no timeout`, {
    nodes: { ...nodes, c: relay(wanted) },
    prematureTimeouts: 0,
    possible: isIn('candidate'),
  })
}

const counter = node({
  context: { count: 0 },
  initial: 'on',
  states: {
    on: {
      on: { beat },
      after: { 100: { ...beat, actions: assign({ count: ({ context }) => Math.min(context.count + 1, 3) }) } },
    },
  },
})
trap('a timeout after a lost heartbeat is timely, once for each loss', {
  nodes: { a: counter, b: leader(60) },
  network: { loss: { max: 2 } },
  prematureTimeouts: 0,
  possible: retries(2),
  impossible: retries(3),
})
trap('unlimited losses allow any number of timely timeouts', {
  nodes: { a: counter, b: leader(60) },
  network: { loss: 'unbounded' },
  prematureTimeouts: 0,
  possible: retries(3),
})
trap('a heartbeat that a broken connection has lost protects no timeout', {
  nodes: { a: counter, b: leader(60) },
  network: { order: 'fifo', connections: { breaks: { max: 1 } } },
  prematureTimeouts: 0,
  possible: retries(1),
  impossible: retries(2),
})

const withDeadline = node({
  initial: 'trying',
  states: {
    trying: {
      after: { 350: 'timedOut' },
      on: { answer: 'done' },
      initial: 'on',
      states: { on: { entry: send('b1', { type: 'ask' }), after: { 100: beat } } },
    },
    timedOut: {},
    done: {},
  },
})
trap('a deadline above a retry is timely once the retries are lost', {
  nodes: { a: withDeadline, b: answering },
  network: { loss: { max: 3 } },
  prematureTimeouts: 0,
  possible: isIn('timedOut'),
})
trap('a deadline above a retry is premature after too few losses', {
  nodes: { a: withDeadline, b: answering },
  network: { loss: { max: 2 } },
  prematureTimeouts: 0,
  impossible: isIn('timedOut'),
})

const echo = (first: boolean) =>
  node({ ...(first && { entry: send('c1', { type: 'ping' }) }), on: { ping: { actions: reply({ type: 'ping' }) } } })
const sleeper = node({ initial: 'asleep', states: { asleep: { after: { 100: 'awake' } }, awake: {} } })

trap('a network that never rests neither makes liveness hold nor fail', {
  nodes: { a: sleeper, b: echo(true), c: echo(false) },
  prematureTimeouts: 0,
  unknown: [
    ({ eventually }) => eventually(isIn('awake')),
    ({ infinitelyOften }) => infinitelyOften(isIn('asleep')),
    ({ alwaysPossible }) => alwaysPossible(isIn('awake')),
  ],
})
trap('a fair run that needs a restart does not make liveness hold', {
  nodes: retrying,
  faults: { crash: { max: 1, nodes: ['b'], losesMessages: false } },
  prematureTimeouts: 0,
  unknown: ({ eventually }) => eventually(isIn('off')),
  options: { order: 'breadth-first', reductions: 'none' },
})
trap('retries reach their goal under the budget', {
  nodes: retrying,
  network: { loss: { max: 2 } },
  prematureTimeouts: 1,
  holds: [({ eventually }) => eventually(isIn('off')), ({ alwaysPossible }) => alwaysPossible(isIn('off'))],
})
