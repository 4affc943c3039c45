/** Ready-made stores as the role q, each with a handler as the role p. */
import '../../../../server/features/handlers/index.js'
import {
  fromAsync,
  type HandlerOptions,
  keyValueStore,
  messageQueue,
  rowStore,
  type Store,
  type TransactionIsolation,
} from '../../../../protocols/library/index.js'
import type { Role } from '../../../../protocols/model/index.js'

const using =
  <Contents, Client>(store: Store<Contents, Client>, run: (client: Client) => Promise<number>) =>
  (options: HandlerOptions, count: number, q: string): Role[] => [
    { machine: fromAsync({ [q]: store }, (clients) => run(clients[q]), options), count },
    { machine: store },
  ]

const db = rowStore({
  rows: [
    { id: 1, n: 0 },
    { id: 2, n: 0 },
  ],
})

const transactionAt = (isolation: TransactionIsolation) =>
  using(db, (q) =>
    q.transaction(async ({ rows }) => (await rows.update({ id: 1, n: 0 }, { n: 1 })).length, { isolation }),
  )

/** Each fault has a use of its own, because a law compares only searches that end. */
const queueWith = (duplicates: number, emptyPolls: number) =>
  messageQueue({ messages: [1], visibilityMs: 10, duplicates: { max: duplicates }, emptyPolls: { max: emptyPolls } })

export const storeUses = {
  lease: using(keyValueStore(), async (q) => ((await q.set('key', 1, { NX: true, PX: 10 })) ? 1 : 2)),
  queue: using(queueWith(0, 0), async (q) => {
    const message = await q.receive()
    await message.ack()
    return message.body
  }),
  duplicate: using(queueWith(1, 0), (q) => q.receive().then(({ ack }) => ack().then(() => 1))),
  emptyPoll: using(queueWith(0, 1), async (q) => (await q.poll())?.body ?? 2),
  extension: using(queueWith(0, 0), (q) =>
    q.receive().then(({ changeVisibility }) => changeVisibility(20).then(() => 1)),
  ),
  twoKeys: using(keyValueStore({ key: '1', other: '1' }), (q) => q.del('key', 'other')),
  // The row that is there keeps a handler that repeats from taking numbers forever.
  sequence: using(rowStore({ rows: [{ id: 1, n: 0 }] }, { columns: { rows: { n: 'number' } } }), (q) =>
    q.transaction(async ({ rows }) => {
      const [found] = await rows.select({ n: 1 })
      return Math.min((found ?? (await rows.insert({ n: 1 }))).id - 1, 2)
    }),
  ),
  deadlock: using(db, async (q) => (await q.rows.update({}, { n: 2 })).length),
  readCommitted: transactionAt('read committed'),
  repeatableRead: transactionAt('repeatable read'),
  serializable: transactionAt('serializable'),
}

interface Contents {
  readonly values?: { readonly key?: string }
  readonly messages?: readonly unknown[]
  readonly tables?: { readonly rows: readonly { readonly n: number }[] }
}

export const dataOfStore = ({ values, messages, tables }: Contents): number | undefined =>
  values ? Number(values.key ?? 0) : (messages?.length ?? tables?.rows[0].n)
