/** The protocol of `fixtures/0.4.0-a9834776/feed.json`, which that release wrote with its own library. */
import type * as library from '../../../server/api.js'

/** The second of two single inserts may commit first. Release 0.4.0 missed that. */
export function feed({ fromAsync, protocol, rowStore }: typeof library) {
  const db = rowStore<{ events: { id: number } }>({ events: [] })
  const writer = fromAsync({ db }, ({ db }) => db.events.insert({}), { atStart: true })
  return protocol({
    name: 'A feed',
    nodes: { db: { machine: db }, writer: { machine: writer, count: 4 } },
    properties: ({ always }) => ({
      'no gap': always(({ db }) => db[0].context.tables.events.every(({ id }, at) => id === at + 1)),
    }),
  })
}
