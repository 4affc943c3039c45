/** Small protocols with one store. */
import assert from 'node:assert/strict'
import { check, fromAsync, type HandlerOptions, protocol, rowStore, type Store } from '../../../../server/api.js'

export const db = rowStore({
  rows: [
    { id: 1, n: 0 },
    { id: 2, n: 0 },
  ],
})
export type Db = ReturnType<typeof db.client>

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))
export const connected = { order: 'fifo', connections: {} } as const
/** A queue that repeats a delivery only after its timeout, and whose polls miss nothing. */
export const faultless = { duplicates: { max: 0 }, emptyPolls: { max: 0 } }

export function using<Contents, Client>(
  store: Store<Contents, Client>,
  run: (client: Client, node: string) => Promise<unknown>,
  count = 1,
  options?: HandlerOptions,
) {
  const machine = fromAsync({ store }, ({ store }, _, node) => run(store, node), {
    atStart: true,
    failures: { max: 0 },
    ...options,
  })
  return protocol({
    name: 'Store',
    nodes: { store: { machine: store as unknown as typeof db }, api: { machine, count } },
  })
}

/** What the handlers may end with. No end may leave a transaction open, or half done. */
export async function endsOf(model: ReturnType<typeof using>): Promise<string[]> {
  const ends = new Set<string>()
  const report = await check(
    model.with({
      properties: ({ quiescent }) => ({
        clean: quiescent(({ api, store: [store] }) => {
          if (!store.up) return true
          if (api.every(({ up }) => up))
            ends.add(
              api
                .map(({ context: { error, result } }) => (error ? (Object(error).code ?? 'error') : result))
                .sort()
                .join(' '),
            )
          const { tables, sessions } = Object(store.context)
          return !tables || (sessions.size === 0 && tables.rows[0].n === tables.rows[1].n)
        }),
      }),
    }),
  )
  assert.equal(
    report.verdict,
    'holds',
    Object.values(report.properties)
      .map(({ text }) => text)
      .join('\n'),
  )
  assert.deepEqual(
    report.vacuity.transitions.filter((each) => each.startsWith('store')),
    [],
  )
  return [...ends].sort()
}
