import assert from 'node:assert/strict'
import { test } from 'node:test'
import { interimText, progressText, statusText } from '../../../extension/notebook/progressText.js'
import type { CheckProgress } from '../../../server/common/report/report.js'

const progress = (
  counts: Pick<
    CheckProgress,
    'distinct' | 'depth' | 'queue' | 'statesPerSecond' | 'stage' | 'large' | 'workers' | 'searches'
  >,
) => progressText({ protocol: 'Raft', generated: 0, memoryBytes: 0, ...counts })

test('a running doubt lists its latest survivors', () => {
  const counts = { distinct: 9, generated: 9, depth: 0, queue: 0, statesPerSecond: 1, memoryBytes: 0 }
  const stage = { doing: 'doubting', done: 20, total: 30, survivors: [...'abcdefghijkl'] } as const
  const doubting = { protocol: 'Raft', ...counts, stage }
  assert.equal(progressText(doubting), '9 states, 20 of 30 mutants tried, 12 survived')
  assert.deepEqual(interimText(doubting).split('\n  '), ['Survived so far:', ...'cdefghijkl'])
  assert.equal(interimText({ protocol: 'Raft', ...counts }), '')
})

test('a long check says when it will end', () => {
  const counts = {
    protocol: 'Raft',
    distinct: 21_582,
    generated: 0,
    depth: 8,
    queue: 9,
    statesPerSecond: 0,
    memoryBytes: 0,
  }
  const statusOf = (more: Partial<CheckProgress>) => statusText({ ...counts, endsBy: {}, ...more })
  assert.equal(statusOf({}), 'The check is still running. No end is in sight yet, and the check has no time limit.')
  const estimate = { growth: 0.5, states: [1, 2], seconds: [10, 39.2] } as const
  const endings: [Partial<CheckProgress>, RegExp][] = [
    [{ estimate }, /should end within 40 s/],
    [{ estimate, endsBy: { seconds: 600 } }, /should end within 40 s/],
    [{ estimate, endsBy: { seconds: 12 } }, /time limit in 12 s/],
    [{ estimate, searches: ['hunt', 'allStates'] }, /No end is in sight/],
    [{ endsBy: { seconds: 550 } }, /time limit in 10 min/],
    [{ endsBy: { states: 30_000 } }, /limit of 30,000 states/],
    [{ endsBy: { givingUp: 95 } }, /gives up in 95 s/],
  ]
  for (const [more, ending] of endings) assert.match(statusOf(more), ending)
  assert.equal(statusOf({ queue: 0, stage: { doing: 'minimising' } }), 'The check is still running.')
  assert.equal(progressText(counts), '22 k states, depth 8, queue 9')
})

test('the line names the searches, and gives no queue while they take turns', () => {
  const counts = { distinct: 961_000, depth: 8, queue: 837_000, statesPerSecond: 10 }
  const searches = ['proofs', 'messageSets', 'hunt', 'allStates'] as const
  for (const stage of [undefined, { doing: 'proving' } as const])
    assert.equal(
      progress({ ...counts, searches, stage }),
      'trying a proof, any number of retries and random runs; 961 k states',
    )
  assert.equal(
    progress({ ...counts, searches: ['symmetry'] }),
    'trying symmetry; 961 k states, depth 8, queue 837 k, 10/s',
  )
})

test('a running check is one short line', () => {
  assert.equal(
    progress({ distinct: 1_234_567, depth: 14, queue: 30_120, statesPerSecond: 1_900_000 }),
    '1.2 M states, depth 14, queue 30 k, 1.9 M/s',
  )
  assert.equal(
    progress({ distinct: 950, depth: 3, queue: 0, statesPerSecond: 12.4 }),
    '950 states, depth 3, queue 0, 12/s',
  )
  const small = { distinct: 950, depth: 3, queue: 0, statesPerSecond: 12 }
  assert.equal(progress({ ...small, workers: 2 }), '950 states, depth 3, queue 0, 12/s; workers: 2')
  assert.equal(progress({ ...small, workers: 0 }), 'waiting for workers')
  const part = { kind: 'context', name: 'log', role: 'server', values: 40, factor: 9.1, error: 0.02 } as const
  assert.equal(
    progress({
      ...{ distinct: 950, depth: 3, queue: 0, statesPerSecond: 12 },
      large: { measured: 300, isSample: true, parts: [part] },
    }),
    '950 states, depth 3, queue 0, 12/s; mostly because of `log` of `server`',
  )
  const full = { distinct: 52_000_000, depth: 40, queue: 9, statesPerSecond: 0 }
  assert.equal(
    progress({ ...full, stage: { doing: 'storing', share: 0.349 } }),
    '52 M states, memory is full: storing fingerprints instead (34%)',
  )
  assert.equal(progress({ ...full, stage: { doing: 'paths' } }), '52 M states, checking liveness properties')
})

test('a count is never shown as a thousand of a unit', () => {
  const shown = (count: number) =>
    progress({ distinct: count, depth: 1, queue: 0, statesPerSecond: 0 }).split(' states')[0]
  assert.equal(shown(999), '999')
  assert.equal(shown(1000), '1.0 k')
  assert.equal(shown(9_960), '10 k')
  assert.equal(shown(999_499), '999 k')
  assert.equal(shown(999_999), '1.0 M')
  assert.equal(shown(20_000_000), '20 M')
  assert.equal(shown(3e12), '3,000 G')
})
