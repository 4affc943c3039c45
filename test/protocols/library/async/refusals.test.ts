import assert from 'node:assert/strict'
import { check, fromAsync, protocol, rowStore } from '../../../../server/api.js'
import { test } from '../../../effort.js'

/** Ways in which a handler may lose an error. */
const swallowers: ((work: () => Promise<unknown>) => Promise<unknown>)[] = [
  async (work) => {
    try {
      await work()
    } catch {}
  },
  (work) => work().catch(() => {}),
  (work) => Promise.allSettled([work()]).then(() => {}),
  async (work) => {
    try {
      await work()
    } finally {
      // biome-ignore lint/correctness/noUnsafeFinally: it swallows the error on purpose.
      return 500
    }
  },
  (work) => work().catch(() => Promise.reject(new Error('another error'))),
]

test("no handler can swallow a store's refusal", async () => {
  const db = rowStore({ items: [{ id: 1 }] })
  for (const swallow of swallowers) {
    const api = fromAsync({ db }, ({ db }) => swallow(async () => db.items.delete({ id: undefined })), {
      atStart: true,
    })
    const model = protocol({ name: 'Swallowed', nodes: { db: { machine: db }, api: { machine: api } } })
    await assert.rejects(check(model), /undefined/)
  }
})
