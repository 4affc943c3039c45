/**
 * SlateDB's log on object storage and its garbage collector, after https://github.com/slatedb/slatedb/issues/352. A new
 * writer fences the old one by taking the next slot of the log. The collector deletes slots that have been flushed, so
 * a stalled writer finds its slot free again. The fix here: after each put, see that the slot is still after the flush.
 */
// `fromAsync` needs the engine as soon as it is called.
import '../../../server/features/handlers/index.js'
import '../../../server/engine/semantics/index.js'
import { fromAsync, service } from '../../../protocols/library/index.js'
import { protocol } from '../../../protocols/model/index.js'

type Manifest = { id: number; epoch: number; flushedUpTo: number; table: string[] }
const bucket = service(
  { manifest: { id: 0, epoch: 0, flushedUpTo: 0, table: [] } as Manifest, wal: {} as Record<number, string> },
  {
    manifest: (state) => state.manifest,
    putManifest(state, next: Manifest) {
      if (next.id !== state.manifest.id + 1) return false
      state.manifest = next
      return true
    },
    list: (state) =>
      Object.keys(state.wal)
        .map(Number)
        .sort((a, b) => a - b),
    get: (state, slot: number) => state.wal[slot],
    putIfAbsent(state, slot: number, value: string) {
      if (slot in state.wal) return false
      state.wal[slot] = value
      return true
    },
    remove: (state, slot: number) => void delete state.wal[slot],
  },
)
const user = service(
  { acknowledged: [] as string[] },
  {
    acknowledge: (state, value: string) => void (state.acknowledged = [...state.acknowledged, value].sort()),
  },
)

const writer = (verifies: boolean, puts: number) =>
  fromAsync(
    { bucket, user },
    async ({ bucket, user }, _event, node) => {
      const old = await bucket.manifest()
      const mine = { ...old, id: old.id + 1, epoch: old.epoch + 1 }
      if (!(await bucket.putManifest(mine))) return 'fenced'
      const counts = async (slot: number) => !verifies || slot > (await bucket.manifest()).flushedUpTo

      let slot = Math.max(mine.flushedUpTo, ...(await bucket.list())) + 1
      while (!(await bucket.putIfAbsent(slot, ''))) {
        if ((await bucket.manifest()).epoch !== mine.epoch) return 'fenced'
        slot++
      }
      if (!(await counts(slot))) return 'fenced'
      const table = [...mine.table]
      for (let earlier = mine.flushedUpTo + 1; earlier < slot; earlier++) {
        const value = await bucket.get(earlier)
        if (value) table.push(value)
      }

      for (let i = 1; i <= puts; i++) {
        const value = `${node}.${i}`
        if (!(await bucket.putIfAbsent(++slot, value)) || !(await counts(slot))) return 'fenced'
        table.push(value)
        await user.acknowledge(value)
      }
      return (await bucket.putManifest({ ...mine, id: mine.id + 1, flushedUpTo: slot, table })) ? 'closed' : 'fenced'
    },
    { atStart: true },
  )

const collector = fromAsync(
  { bucket },
  async ({ bucket }) => {
    const { flushedUpTo } = await bucket.manifest()
    for (const slot of await bucket.list()) if (slot < flushedUpTo) await bucket.remove(slot)
  },
  { repeatMs: 60_000 },
)

export const slate = ({ verifies = true, writers = 2, puts = 1 }) =>
  protocol({
    name: `${writers} writers, ${puts} puts each${verifies ? '' : ', a free slot is trusted'}`,
    nodes: {
      writer: { machine: writer(verifies, puts), count: writers },
      collector: { machine: collector },
      bucket: { machine: bucket },
      user: { machine: user },
    },
    properties: ({ always }) => ({
      'an acknowledged write can be read': always(
        ({
          user: [user],
          bucket: [
            {
              context: { manifest, wal },
            },
          ],
        }) =>
          user.context.acknowledged.every(
            (value) =>
              manifest.table.includes(value) ||
              Object.entries(wal).some(([slot, held]) => held === value && Number(slot) > manifest.flushedUpTo),
          ),
      ),
    }),
  })
