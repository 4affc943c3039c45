import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout } from 'node:timers/promises'
import { getHeapStatistics } from 'node:v8'
import { releaseMemory } from '../../../../server/common/threads/idleMemory.js'

test('an idle thread gives its garbage back, and keeps its values', async () => {
  const values = Array.from({ length: 2_000_000 }, (_, index) => ({ index }))
  const held = () => getHeapStatistics().total_physical_size
  const before = held()
  values.length = 2
  releaseMemory()
  // The collection is a task of its own. V8 by itself would begin one only after eight seconds.
  for (let turn = 0; turn < 20 && held() > before / 4; turn++) await setTimeout(50)
  assert.ok(held() < before / 4)
  assert.deepEqual(values, [{ index: 0 }, { index: 1 }])
})
