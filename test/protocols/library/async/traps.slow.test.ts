/** Traps for the replay of async functions, for calls that fail, and for services. */
import { fromAsync, service } from '../../../../protocols/library/index.js'
import { choose, synchronous } from '../../../../protocols/model/index.js'
import { type Condition, events, trap } from '../../../trap.js'
import { calling, endingIn } from '../ends.js'
import { connected, sleep } from '../stores/models.js'

const counter = service(
  { n: 0 },
  {
    read: (state) => state.n,
    write: (state, n: number) => void (state.n = n),
    add: (state) => (state.n = Math.min(state.n + 1, 3)),
    echo: (_state, value: unknown) => value,
    addAndThrow(state) {
      state.n++
      throw new Error('broken')
    },
    addAndWait(state, n: number) {
      state.n += 10
      this.waitUntil(state.n >= 10 + n)
    },
    addLater(_state, ms: number) {
      this.setTimer('later', ms, 'add')
    },
  },
)
type Counter = ReturnType<typeof counter.client>
const counts =
  (n: number): Condition =>
  ({ store: [store] }) =>
    store.context.n === n

async function increment(client: Counter): Promise<number> {
  const n = (await client.read()) + 1
  await client.write(n)
  return n
}

trap('others come between two calls, and each result has its own replay', {
  ...calling(counter, [increment, increment]),
  ...endingIn('1 1', '1 2', '2 1'),
})

trap('two runs of one node overlap', {
  nodes: {
    store: { machine: counter },
    api: {
      machine: fromAsync({ store: counter }, ({ store }) => store.read().then(async (n) => n === 0 && store.add())),
    },
  },
  network: { order: 'fifo' },
  inputs: { api: events(2, 'go') },
  possible: counts(2),
})

trap('each event has its own replay', {
  nodes: { api: { machine: fromAsync({}, async (_clients, { type }) => type) } },
  inputs: { api: events(1, 'x', 'y') },
  ...endingIn('x', 'y'),
})

trap('a choice has each outcome, and keeps it in later replays', {
  ...calling(counter, [
    async (client) => {
      const { n } = choose({ n: 1 }, { n: 2 })
      return `${await client.echo(n)}${n}`
    },
  ]),
  ...endingIn('11', '22'),
})

trap('calls that are open together are answered in any order, each with its own result', {
  ...calling(counter, [
    (client) => Promise.race([client.echo(1).then((n) => `a${n}`), client.echo(2).then((n) => `b${n}`)]),
  ]),
  ...endingIn('a1', 'b2'),
})

trap('what a function has not awaited goes on after its end', {
  ...calling(counter, [async (client) => void increment(client)]),
  possible: counts(1),
})

trap('a handler repeats', { ...calling(counter, [(client) => client.add()], { repeatMs: 10 }), possible: counts(3) })

trap('a method that throws rejects its call, and keeps its changes', {
  ...calling(counter, [
    (client) =>
      client.addAndThrow().then(
        () => 'resolved',
        () => client.read(),
      ),
  ]),
  ...endingIn('1'),
})

const addOrFail = (client: Counter) =>
  client.add().then(
    () => 'added',
    async () => `failed at ${await client.read()}`,
  )

trap('a failed call may have had its effect', {
  ...calling(counter, [addOrFail], { failures: { max: 1 } }),
  ...endingIn('added', 'failed at 0', 'failed at 1'),
})

trap('a failed call may never have its effect', {
  ...calling(counter, [addOrFail], { failures: { max: 1 } }),
  violated: ({ quiescent }) => quiescent(counts(1)),
})

trap('a call that times out may take effect before or after that', {
  ...calling(counter, [addOrFail], { timeoutMs: 10 }),
  ...endingIn('added', 'failed at 0', 'failed at 1', 'ETIMEDOUT'),
})

trap('a broken connection fails the open call', {
  ...calling(counter, [(client) => client.add()]),
  network: { order: 'fifo', connections: { breaks: { max: 1 } } },
  ...endingIn('1', 'ECONNRESET'),
})

trap('a call has its arguments as they were when it was made', {
  ...calling(counter, [
    async (client) => {
      const list = [1]
      const echoed = client.echo(list)
      list.push(2)
      return String(await echoed)
    },
  ]),
  ...endingIn('1'),
})

trap('with a timing, the shorter sleep ends first', {
  ...calling(counter, [() => Promise.race([sleep(20).then(() => 'long'), sleep(10).then(() => 'short')])]),
  timing: synchronous({ delta: 10 }),
  ...endingIn('short'),
})

trap('a timer that is cleared leaves nothing to wait for', {
  ...calling(counter, [async () => clearTimeout(setTimeout(() => {}, 10))]),
  impossible: ({ api: [api] }) => api.matches('running'),
})

trap('each tick of an interval counts', {
  ...calling(counter, [
    async (client) => {
      let ticks = 0
      const interval = setInterval(() => ++ticks === 2 && clearInterval(interval), 10)
      await client.read()
      clearInterval(interval)
      return ticks
    },
  ]),
  ...endingIn('0', '1', '2'),
})

trap('a rejection that nobody handles stops the node', {
  ...calling(counter, [async (client) => void client.addAndThrow()]),
  violated: ({ noUnhandledError }) => noUnhandledError(),
})

trap('a TypeError of a handler is no result', {
  ...calling(counter, [async (client) => Object(await client.read()).missing.field]),
  violated: ({ noUnhandledError }) => noUnhandledError(),
})

trap('a call that waits has no effect, until another lets it go on', {
  ...calling(counter, [(client) => client.addAndWait(1), (client) => client.write(1)]),
  impossible: counts(10),
  holds: ({ quiescent }) => quiescent(counts(11)),
})

trap('the timer of a service replaces that with the same id', {
  ...calling(counter, [(client) => client.addLater(30).then(() => client.addLater(30))]),
  timing: synchronous({ delta: 10 }),
  possible: counts(1),
  impossible: counts(2),
})

trap('the state of a service survives a crash', {
  ...calling(counter, [(client) => client.add()]),
  faults: { crash: { max: 1, nodes: ['store'] }, storage: { sync: 'explicit' } },
  holds: ({ step }) => step((before, after) => counts(0)(before) || counts(1)(after)),
})

const lock = service(
  { holder: '', restarts: 0 },
  {
    take(state) {
      this.waitUntil(state.holder === '')
      state.holder = this.caller
    },
    disconnected(state) {
      if (state.holder === this.caller) state.holder = ''
    },
    restarted: (state) => void state.restarts++,
  },
)
const locking = {
  nodes: {
    store: { machine: lock },
    api: { machine: fromAsync({ store: lock }, ({ store }) => store.take(), { atStart: true }), count: 2 },
  },
  network: connected,
}
const holderIn = ({ store: [store] }: Parameters<Condition>[0]): string => store.context.holder

trap('a waiting call ends with its connection', {
  ...locking,
  faults: { crash: { max: 2, nodes: ['api'], restart: false } },
  holds: ({ step }) =>
    step(
      (_before, { store: [store] }, action) =>
        action.type !== 'deliver' ||
        action.message.type !== 'disconnected' ||
        store.context.waitingCalls.every(({ from }: { from: string }) => from !== action.from),
    ),
})

trap('a service learns of its restart, and that all connections have broken', {
  ...locking,
  faults: { crash: { max: 1, nodes: ['store'] } },
  possible: ({ store: [store] }) => store.context.restarts === 1,
  holds: ({ step }) => step((_before, after, action) => action.type !== 'restart' || holderIn(after) === ''),
})
