/** Random handlers as the role p, and their service as the role q. */
import '../../../../server/features/handlers/index.js'
import { fromAsync, type HandlerOptions, service } from '../../../../protocols/library/index.js'
import type { Role } from '../../../../protocols/model/index.js'
import type { AnyView } from '../../reference/view.js'
import { dataOfStore, storeUses } from './stores.js'

const store = service(
  { data: 0, votes: new Set<string>() },
  {
    read: ({ data }) => data,
    write: (state, data: number) => (state.data = data % 3),
    vote({ votes }) {
      if (votes.has(this.caller)) throw new Error('twice')
      return votes.add(this.caller).size
    },
    take(state) {
      this.waitUntil(state.data > 0)
      return state.data--
    },
  },
  {
    client: (stubs) => ({
      ...stubs,
      update: async (next: (data: number) => number) => stubs.write(next(await stubs.read())),
    }),
  },
)

type Store = ReturnType<typeof store.client>

type Bodies = Record<string, (q: Store) => Promise<number>>

const sleep = () => new Promise<number>((resolve) => setTimeout(resolve, 10, 2))

/** The memory that the runs of a node share. */
const cache = new Map<string, { data: number }>()
let loading: Promise<number> | undefined
let turn = 0
let last: Promise<unknown> = Promise.resolve()

const withoutMemory = {
  write: (q) => q.write(2),
  update: (q) => q.update((data) => data + 1),
  vote: (q) => q.vote(),
  retry: (q) => q.vote().catch(() => sleep().then(() => q.read())),
  all: async (q) => (await Promise.all([q.take(), q.write(1)]))[0],
  race: (q) => Promise.race([q.write(1), sleep()]),
  finally: (q) => q.vote().finally(() => q.write(2)),
} satisfies Bodies

const withMemory = {
  async cache(q) {
    const known = cache.get('data')
    if (known) return known.data
    const entry = { data: 0 }
    cache.set('data', entry)
    return (entry.data = await q.write(1))
  },
  singleFlight: (q) => (loading ??= q.vote().finally(() => (loading = undefined))),
  turns: (q) => q.write((turn = (turn + 1) % 3)),
  mutex(q) {
    const mine = last.then(() => q.update((data) => data + 1))
    last = mine.catch(() => {})
    return mine
  },
} satisfies Bodies

export const bodies = { ...withoutMemory, ...withMemory }

export const usesMemory = ({ body }: HandlerSpec): boolean => body in withMemory

export interface HandlerSpec {
  readonly body: keyof typeof bodies
  /** A ready-made store and its handler, in the place of `body`. */
  readonly use?: keyof typeof storeUses
  readonly options: HandlerOptions
}

/** @param q name of the service's role */
export function asyncRolesOf({ body, use, options }: HandlerSpec, count: number, q: string): Role[] {
  if (use) return storeUses[use](options, count, q)
  const run = bodies[body]
  return [{ machine: fromAsync({ [q]: store }, (clients) => run(clients[q]), options), count }, { machine: store }]
}

/** Shows a handler or a service like a random machine, so that the same properties apply. */
export function asRandomNode({ context, up, status }: AnyView[string][number]): object {
  const { result = 0, error, runs, data = dataOfStore(Object(context)) ?? result, votes = new Set() } = Object(context)
  const place = `s${runs ? Math.min(runs.length, 2) : data}`
  const matches = (state: string) => state === place
  return { up, status, matches, children: {}, context: { data, votes, fired: error ? 'ut' : '' } }
}
