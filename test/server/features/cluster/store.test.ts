/** Checkpoints in the store, and what a check on many machines refuses. */
import assert from 'node:assert/strict'
import { closeSync, mkdirSync, openSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { TestContext } from 'node:test'
import { type CheckOptions, check } from '../../../../server/engine/checker/index.js'
import type { Store } from '../../../../server/features/cluster/checks/tasks.js'
import { openStore } from '../../../../server/features/cluster/workers/store.js'
import { longTest, test } from '../../../effort.js'
import { twoPhaseCommit } from '../../../models/twoPhaseCommit.js'
import { assertSame, NearMachines } from './nearMachines.js'

const commit = twoPhaseCommit(4)

/** Machines whose store has the first levels of a check that was interrupted. */
async function interrupted(context: TestContext, options: CheckOptions = {}): Promise<NearMachines> {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  const stop = new AbortController()
  const before = ({ parcels }: { readonly parcels: readonly unknown[] }) => parcels.length === 8 && stop.abort()
  const { verdict, limits, statistics } = await machines.check(commit, { ...options, signal: stop.signal }, { before })
  assert.deepEqual([verdict, limits.map(({ limit }) => limit), statistics.depth], ['unknown', ['cancelled'], 8])
  return machines
}

test('an interrupted check goes on from its last completed level, and leaves nothing behind', async (context) => {
  const machines = await interrupted(context)
  const levels = new Set<number>()
  const report = await machines.check(commit, {}, { before: ({ parcels }) => levels.add(parcels.length + 1) })
  assert.equal(Math.min(...levels), 9)
  assertSame(report, await check(commit))
  assert.deepEqual(machines.files, [])
})

longTest('a changed protocol begins anew, and a named folder of another protocol is refused', async (context) => {
  const other = twoPhaseCommit(3)
  assertSame(await (await interrupted(context)).check(other, {}), await check(other))
  const cluster = { folder: 'nightly' }
  const machines = await interrupted(context, { cluster })
  await assert.rejects(machines.check(other, { cluster }), /nightly" in the store is of another protocol/)
  await assert.rejects(machines.check(commit, { cluster, depth: 30 }), /or of a check with other limits/)
  await assert.rejects(
    machines.check(commit, { cluster: { ...cluster, partitions: 3 } }),
    /another number of partitions/,
  )
  assertSame(await machines.check(commit, { cluster }), await check(commit))
})

longTest('a file that is missing or damaged is an error, never a verdict', async (context) => {
  const machines = await interrupted(context)
  const shard = machines.files.find((file) => /[/\\]8-/.test(file))!
  writeFileSync(shard, '')
  await assert.rejects(machines.check(commit, {}), /8-\w+" in the store is damaged/)
  rmSync(shard)
  await assert.rejects(machines.check(commit, {}), /8-\w+" in the store is missing/)
  writeFileSync(machines.files.find((file) => file.endsWith('checkpoint'))!, '{}')
  await assert.rejects(machines.check(commit, {}), /checkpoint" in the store is damaged/)
})

longTest('the next check removes a folder that nobody has continued for a week, and nothing else', async (context) => {
  const machines = await interrupted(context)
  mkdirSync(join(machines.folder, 'own'))
  writeFileSync(join(machines.folder, 'own', 'notes'), '')
  const ageAndCheck = async (days: number) => {
    const time = Date.now() / 1000 - days * 24 * 3600
    for (const file of machines.files) utimesSync(file, time, time)
    await machines.check(twoPhaseCommit(1), {})
    return machines.files.map((file) => relative(machines.folder, file))
  }
  assert.ok((await ageAndCheck(6)).length > 8)
  assert.deepEqual(await ageAndCheck(8), [join('own', 'notes')])
})

const refuse = () => Promise.reject(new Error('Access denied'))

longTest('a store that deletes nothing, or takes no checkpoint, costs a warning, in each run', async (context) => {
  const machines = await interrupted(context)
  for (const file of machines.files) utimesSync(file, 0, 0)
  const small = twoPhaseCommit(2)
  const alone = await check(small)
  const warningsWith = async (through: (store: Store) => Store) => {
    const { warnings = [], ...report } = await machines.check(small, {}, { through })
    assertSame(report, alone)
    return warnings.join('\n')
  }
  const unremoved = /^Folders of abandoned .* Access denied\.\nThe folder ".*" could not be removed\. Access denied\.$/
  assert.match(await warningsWith((store) => ({ ...store, remove: refuse })), unremoved)
  assert.match(await warningsWith((store) => ({ ...store, list: refuse })), unremoved)
  assert.equal(
    await warningsWith((store) => ({
      ...store,
      put: (name, bytes) => (name.endsWith('checkpoint') ? refuse() : store.put(name, bytes)),
    })),
    'The checkpoint could not be written. Access denied.',
  )
  assert.deepEqual(machines.files, [])
})

longTest('a full store ends the check with the violations found, and the next check goes on', async (context) => {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  const two = commit.with({
    properties: ({ always }) => ({ wrong: always(({ tm }) => tm[0].matches('deciding')), right: always(() => true) }),
  })
  const through = (store: Store): Store => ({
    ...store,
    put: (name, bytes) => (/\/6-/.test(name) ? Promise.reject(new Error('ENOSPC')) : store.put(name, bytes)),
  })
  const { properties, limits, warnings } = await machines.check(two, {}, { through })
  assert.deepEqual([properties.wrong.verdict, properties.right.verdict], ['violated', 'unknown'])
  assert.deepEqual([limits.map(({ limit }) => limit), warnings], [['disk'], ['States could not be written. ENOSPC.']])
  assertSame(await machines.check(two, {}), await check(two))
})

longTest('a full partition ends the check without a verdict', async (context) => {
  const machines = await interrupted(context)
  const { verdict, limits } = await machines.check(commit, { memory: 1000 })
  assert.equal(verdict, 'unknown')
  assert.match(limits[0].advice, /`partitions`/)
  assert.equal((await machines.check(commit, {})).verdict, 'holds')
})

test('what a cluster cannot do is refused with the reason', async () => {
  const refused: [CheckOptions<never>, RegExp][] = [
    [{ order: 'hunt' }, /is breadth-first/],
    [{ storage: 'fingerprints' }, /stores states exactly/],
    [{ reductions: 'auto' }, /has no reductions/],
    [{ checkpoint: 'file' }, /keeps its checkpoints in the store/],
    [{ states: 10 }, /cannot stop at a number of states/],
    [{ cluster: { partitions: 0 } }, /a whole number from 1 to 256/],
    [{ cluster: { folder: '../other' } }, /a name of letters/],
  ]
  for (const [options, reason] of refused) await assert.rejects(check(commit, { cluster: true, ...options }), reason)
  const ending = commit.with({
    properties: ({ eventually }) => ({ ends: eventually(({ tm }) => !tm[0].matches('deciding')) }),
  })
  await assert.rejects(check(ending, { cluster: true }), /cannot judge "ends"/)
  await assert.rejects(
    check(commit.with({ network: { duplication: undefined }, capacity: { tm: { queue: 1 } } }), { cluster: true }),
    /cannot hold full queues/,
  )
})

test('a file is replaced although another worker has it open for a moment', async (context) => {
  const machines = new NearMachines()
  context.after(() => machines.remove())
  const store = await openStore(machines.folder, machines.folder)
  await store.put('level', Uint8Array.of(1))
  const reader = openSync(join(machines.folder, 'level'), 'r')
  setTimeout(() => closeSync(reader), 50)
  await store.put('level', Uint8Array.of(2))
  assert.deepEqual([...(await store.get('level'))!], [2])
})
